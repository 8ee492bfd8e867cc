#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A whole cluster in one container, with Docker or Podman. Nothing else is installed on this computer.
# container.sh up      start or update the cluster; AURORA=0.25.0 gives it the upstream scheduler
# container.sh shell   a shell on the machine with the clients
# container.sh down    remove the container and its volume
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/.."

name=aurora-cluster
image="${CONTAINER_IMAGE:-docker.io/library/debian:12}"
read -ra options <<<"${CONTAINER_OPTIONS:-}" # for the engine's `run`, such as --env http_proxy=http://proxy:3128

# On this computer at 127.0.0.1, and in the container: port, machine, the machine's port.
interfaces=("5050 mesos-master 5050" "8443 aurora-scheduler 8443" "1338 mesos-slave1 1338" "1339 mesos-slave2 1338")
# The cluster works without this port, so it may be taken.
balancer="18080 devtools1 80"

stop() {
  echo "container: $1" >&2
  exit 1
}

find_engine() {
  engine="${CONTAINER_ENGINE:-$(command -v docker || command -v podman || true)}"
  [ -n "$engine" ] || stop "install Docker or Podman"
  [ "$(uname -s) $(uname -m)" = "Linux x86_64" ] || stop "this needs Linux on amd64"
  "$engine" info >/dev/null || stop "$engine does not answer (see above); start it, or run this as root"
  # Machines need mounts and cgroups that no container of an ordinary user gets.
  # Podman has a field for this, and Docker has a security option.
  local rootless
  rootless="$("$engine" info --format '{{.Host.Security.Rootless}}' 2>/dev/null || "$engine" info --format '{{.SecurityOptions}}')"
  [[ "$rootless" != true && "$rootless" != *name=rootless* ]] || stop "run this as root, because rootless containers cannot have machines"
}

create() {
  local publish=() port
  for port in "${interfaces[@]}" "$@"; do publish+=(--publish "127.0.0.1:${port%% *}:${port%% *}"); done
  "$engine" run --detach --name "$name" --hostname "$name" --privileged --cgroupns host \
    --volume /sys/fs/cgroup:/sys/fs/cgroup --volume "$name:/var/lib/aurora-cluster" --volume "$PWD:/checkout:ro" \
    "${publish[@]}" "${options[@]}" "$image" sleep infinity >/dev/null
}

# An engine reports only at the start of a container whether its ports are free. The machines are in the volume, and survive a new container.
start() {
  local said
  if said="$({ "$engine" container inspect "$name" >/dev/null 2>&1 || create "$balancer"; } 2>&1 && "$engine" start "$name" 2>&1)"; then return; fi
  [[ "$said" = *":${balancer%% *}"* ]] || stop "$said"
  echo "container: port ${balancer%% *} is taken, so the balancer is not published" >&2
  "$engine" rm --force "$name" >/dev/null
  create
}

# The machines' cgroups are in this computer's trees, and survive the container. A cgroup with processes belongs to a cluster outside it.
remove_cgroups() {
  local group
  for group in /sys/fs/cgroup/{,*/}aurora-cluster/aurora; do
    [[ -d "$group" && -z "$(find "$group" -name cgroup.procs -exec cat {} +)" ]] || continue
    find "$group" -depth -type d -exec rmdir {} + || stop "run this as root to remove the empty cgroups in $group"
    rmdir --ignore-fail-on-non-empty "${group%/*}" 2>/dev/null || true # other sets may use it
  done
}

# In the container, as root.
inside() {
  local port scheme
  export DEBIAN_FRONTEND=noninteractive
  if ! command -v socat >/dev/null; then
    echo "container: installing make and socat"
    { apt-get update && apt-get install --yes --no-install-recommends ca-certificates make socat; } >/tmp/apt.log 2>&1 || { cat /tmp/apt.log >&2; exit 1; }
  fi
  # A copy, because the tools write to the checkout, as root and for Debian.
  mkdir -p /root/cluster
  tar --create --exclude=./.cache --exclude=./.git --directory=/checkout . | tar --extract --no-same-owner --directory=/root/cluster
  make --directory=/root/cluster --no-print-directory up "AURORA=${AURORA:-}"
  echo "On this computer:"
  for port in "${interfaces[@]}"; do
    read -r port machine target <<<"$port"
    if ! grep -q ":$(printf %04X "$port") " /proc/net/tcp; then
      setsid socat "TCP-LISTEN:$port,fork,reuseaddr" "TCP:$machine:$target" </dev/null >/dev/null 2>&1 &
    fi
    [ "$target" = 80 ] && scheme=http || scheme=https
    echo "  $scheme://localhost:$port  port $target of $machine"
  done
}

case "${1:-}" in
  up)
    find_engine
    start
    published="$("$engine" container inspect --format '{{json .HostConfig.PortBindings}}' "$name")"
    [[ "$published" = *"${balancer%% *}/tcp"* ]] || balancer=""
    "$engine" exec --env "AURORA=${AURORA:-}" "$name" /checkout/tools/container.sh inside ${balancer:+"$balancer"}
    ;;
  inside)
    interfaces+=("${@:2}")
    inside
    ;;
  shell)
    find_engine
    "$engine" exec --interactive --tty "$name" /checkout/tools/ssh.sh devtools1
    ;;
  down)
    find_engine
    if "$engine" container inspect "$name" >/dev/null 2>&1; then "$engine" rm --force "$name" >/dev/null; fi
    if "$engine" volume inspect "$name" >/dev/null 2>&1; then "$engine" volume rm "$name" >/dev/null; fi
    remove_cgroups
    ;;
  *)
    sed -n 's/^# \(container.sh .*\)/\1/p' "$0" >&2
    exit 2
    ;;
esac
