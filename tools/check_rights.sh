#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Print which right root lacks to create machines on this computer, and fail then. Root in a container often lacks them.
# It needs no program that a minimal system lacks, so it can run before anything is installed.
set -euo pipefail

refuse() {
  echo "$1"
  exit 1
}

said="$(unshare --mount --pid --fork --uts --ipc --net --cgroup mount --types tmpfs trial /proc 2>&1)" ||
  refuse "root may not create namespaces and mounts here, which needs CAP_SYS_ADMIN (${said%%$'\n'*})"

net_admin=12
capabilities="$(sed -n 's/^CapEff:\s*//p' /proc/self/status)"
((0x$capabilities >> net_admin & 1)) || refuse "root may not create a network here, which needs CAP_NET_ADMIN"

for cgroups in /sys/fs/cgroup/cgroup.procs /sys/fs/cgroup/systemd; do
  [[ ! -e "$cgroups" || -w "$cgroups" ]] || refuse "root may not create cgroups here, because /sys/fs/cgroup is read-only"
done
