#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Run make in a minimal Debian that has none of this computer's tools, on a copy of the checkout in /root/cluster. The system is removed afterwards.
# fresh.sh 12|13 TARGET...      run make with these arguments
# fresh.sh 12|13 -c COMMAND     run a shell command instead
# The system has its own processes, mounts and network, with its own firewall. It shares the cgroups of this computer, so a set of machines
# must not have the same name inside and outside.
set -euo pipefail
script="$(realpath "$0")"
cd "$(dirname "$script")/.."

# Only apt's sources and what is needed to reach the registries come from this computer.
create_system() {
  local release=$1 options
  mapfile -t options < <(apt-config dump | sed -nE 's/^(Acquire::(Check-|https?::Proxy).*);$/--aptopt=\1/p')
  PYTHONPATH=collections:roles/instances_local/files .cache/venv/bin/python -B - "$release" >"$place/sources.list" <<'END'
import sys
from ansible_collections.aurora.cluster.plugins.plugin_utils._local.machines import local_apt_sources
from check_host import find_archives
for source in local_apt_sources(find_archives(""), sys.argv[1]):
    print("deb", source["upstream"], source["suite"], *source["components"])
END
  unshare --mount mmdebstrap --quiet --mode=root --variant=minbase --include=ca-certificates,make --dpkgopt=force-unsafe-io \
    --keyring=/usr/share/keyrings/debian-archive-keyring.gpg "${options[@]}" "$release" "$root" "$place/sources.list" </dev/null
  local file
  for file in /etc/hosts /etc/pip.conf /usr/local/share/ca-certificates; do
    [ ! -e "$file" ] || cp --recursive --dereference --parents "$file" "$root"
  done
  # With it, Python comes from a registry. Without it, uv downloads one from GitHub.
  ! file="$(command -v micromamba)" || cp --dereference "$file" "$root/usr/bin"
  rm -f "$root/etc/resolv.conf"
  echo "nameserver 10.0.2.3" >"$root/etc/resolv.conf" # slirp4netns passes requests on to this computer's name server
  chroot "$root" /usr/sbin/update-ca-certificates >/dev/null
  git clone --quiet --no-hardlinks --no-checkout . "$root/root/cluster"
  git -C "$root/root/cluster" reset --quiet
  git ls-files --cached --others --exclude-standard -z | tar --create --null --ignore-failed-read --files-from=- |
    tar --extract --no-same-owner --directory="$root/root/cluster"
}

# The first process of the new namespaces. When it ends, all other processes end too.
enter_system() {
  mount --bind "$root" "$root"
  mount --types proc proc "$root/proc"
  mount --types sysfs sysfs "$root/sys"
  mount --rbind /sys/fs/cgroup "$root/sys/fs/cgroup"
  mount --rbind /dev "$root/dev"
  mount --types tmpfs --options mode=755 tmpfs "$root/run"
  touch "$place/entered"
  until [ -s "$place/connected" ]; do sleep 0.1; done
  cd "$root"
  pivot_root . mnt
  hash -r
  umount --lazy /mnt
  cd /root/cluster
  local passed
  mapfile -t passed < <(env | grep -iE '^((https?|no)_proxy|PIP_INDEX_URL|TERM)=' || true)
  # The shell stays, because the first process must collect the orphans.
  env --ignore-environment HOME=/root LANG=C.UTF-8 PATH=/usr/sbin:/usr/bin "${passed[@]}" "$@"
}

if [ "${1:-}" = --enter ]; then
  place=$2 root=$2/root
  enter_system "${@:3}"
  exit
fi

declare -A releases=([12]=bookworm [13]=trixie)
if [[ "$#" -lt 2 || -z "${releases[$1]:-}" ]]; then
  sed -n 's/^# \(fresh.sh .*\)/\1/p' "$script" >&2
  exit 2
fi
[ "$(id -u)" -eq 0 ] || { echo "fresh: this needs root. Run: sudo tools/fresh.sh $*" >&2; exit 1; }
command=(make "${@:2}")
[ "$2" != -c ] || command=(bash -euo pipefail "${@:2}")
tools/setup.sh test

place="$(mktemp --directory /var/tmp/aurora-cluster-fresh.XXXXXX)"
root=$place/root
remove_system() {
  jobs -pr | xargs --no-run-if-empty kill -KILL
  wait 2>/dev/null
  rm -rf --one-file-system "$place"
}
trap remove_system EXIT
chmod 755 "$place" # apt downloads as another user

echo "fresh: creating a minimal Debian $1"
create_system "${releases[$1]}"
# Background commands of a script ignore SIGINT, and tests need this signal.
env --default-signal unshare --mount --net --pid --uts --ipc --kill-child "$script" --enter "$place" "${command[@]}" &
system=$!
until [ -e "$place/entered" ]; do kill -0 "$system" && sleep 0.1 || exit; done
slirp4netns --configure --mtu=65520 --disable-host-loopback --ready-fd=3 "$system" tap0 3>"$place/connected" >"$place/network.log" 2>&1 &
network=$!
until [ -s "$place/connected" ]; do
  kill -0 "$network" 2>/dev/null || { cat "$place/network.log" >&2; exit 1; }
  sleep 0.1
done
wait "$system"
