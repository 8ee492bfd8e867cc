#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# run.sh [SUITE…]: whether the executor limits its tasks and keeps roles apart on a plain Debian, with systemd and cgroup version 2, in an emulated machine:
# first under a stand-in for the agent (inside.py), then in a whole cluster (cluster.py).
# Debian 12 and 13 (bookworm, trixie) unless told otherwise. Needs root, qemu-system-x86, mmdebstrap and e2fsprogs.
# A machine is made once, in .cache/limits/SUITE; that takes some minutes, and a run five to ten.
set -euo pipefail
here="$(dirname "$(realpath "$0")")"; cache="$(realpath -m "$here/../../../../.cache/limits")"
# The machine's own, and what Mesos, ZooKeeper, the scheduler and the tests need.
debian=systemd,systemd-sysv,dbus,python3,linux-image-cloud-amd64,initramfs-tools
debian+=,libapr1,libcurl4,libsasl2-modules,libsvn1,default-jre-headless,libzookeeper-java,python3-jinja2,python3-kazoo,python3-pytest

make_machine() { # SUITE DIRECTORY
  rm -rf "$2"; mkdir -p "$2/root"
  mmdebstrap --quiet --variant=minbase --include="$debian" "$1" - | tar -C "$2/root" -x
  cat >"$2/root/etc/systemd/system/inside.service" <<'UNIT'
[Service]
Type=oneshot
Environment=PYTHONPATH=/embedded/aurora/tests AURORA_CLUSTER_PACKAGES=/packages
ExecStart=/usr/bin/python3 /embedded/aurora/tests/limits/inside.py
ExecStart=/usr/bin/python3 -m pytest --noconftest -p no:cacheprovider -qs /embedded/aurora/tests/limits/cluster.py
ExecStopPost=/usr/bin/systemctl poweroff --force --force
StandardOutput=tty
StandardError=tty
TTYPath=/dev/ttyS0
[Install]
WantedBy=multi-user.target
UNIT
  systemctl --root="$2/root" --quiet enable inside.service
  systemctl --root="$2/root" --quiet mask serial-getty@ttyS0.service
  echo "$debian" >"$2/ready"
}

[ $# -gt 0 ] || set -- bookworm trixie
rm -f "$cache"/packages/aurora-*  # or another version may be left there
for build in "$here"/../../../*/build.py; do python3 "$build" "$cache/packages" >/dev/null; done
for suite; do
  work="$cache/$suite"
  grep -qsxF "$debian" "$work/ready" || make_machine "$suite" "$work"
  rm -rf "$work"/root/{embedded,packages}; mkdir -p "$work"/root/{embedded/aurora,packages,tests/support}
  cp -r "$here/.." "$work/root/embedded/aurora/tests"
  cp "$here/../../../../tests/support/ports.py" "$work/root/tests/support/"  # for conftest.py
  cp "$cache"/packages/mesos_*.deb "$work/root/packages/"
  for package in "$cache"/packages/aurora-*.deb; do dpkg-deb -x "$package" "$work/root"; done
  truncate --size=0 "$work/disk"; truncate --size=3G "$work/disk"
  mke2fs -q -t ext4 -d "$work/root" "$work/disk"
  echo "$suite:"
  timeout 1800 qemu-system-x86_64 -accel tcg,thread=multi -cpu max -m 2048 -smp 2 -nographic -no-reboot -nic none \
    -kernel "$work"/root/boot/vmlinuz-* -initrd "$work"/root/boot/initrd.img-* -drive "file=$work/disk,format=raw,if=virtio" \
    -append 'root=/dev/vda rw console=ttyS0 quiet systemd.show_status=0' </dev/null | tee "$work/log"
  grep -q 'LIMITS HOLD' "$work/log"
  grep -q '2 passed' "$work/log"
done
