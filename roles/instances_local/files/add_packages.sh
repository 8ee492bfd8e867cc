#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Makes a copy of an image that has more Debian packages. Usage: add_packages.sh IMAGE COPY PACKAGE...
set -eu
umask 022
image=$1 target=$2
shift 2
[ ! -d "$target" ] || exit 0
new=$(mktemp -d "${target%/*}/.new-XXXXXX")
root=$new/root
trap 'umount --quiet --lazy "$root/proc" "$root/dev" || true; rm -rf --one-file-system "$new"' EXIT INT TERM

cp --archive --reflink=auto "$image" "$root"
mount --types proc proc "$root/proc"
mount --bind /dev "$root/dev"
# No package may start its daemon on this computer.
printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d"
chmod 755 "$root/usr/sbin/policy-rc.d"

in_image() { chroot "$root" env --ignore-environment PATH=/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive "$@"; }
# apt's own time limits do not end every hang.
refresh() { in_image timeout --foreground --kill-after=10 600 apt-get update --quiet; }
if ! refresh && ! refresh; then
  echo "apt-get update in the image $image failed or took over 600 s, in two tries." >&2
  exit 1
fi
if ! in_image apt-get install --quiet --yes --no-install-recommends -- "$@"; then
  echo "Cannot install instances_local_packages ($*). See apt's error above, and fix the variable." >&2
  exit 1
fi
rm -f "$root/usr/sbin/policy-rc.d" "$root"/var/cache/apt/archives/*.deb
in_image apt-cache gencaches

umount "$root/proc" "$root/dev"
sync --file-system "$root" # no run repairs an image that a power cut has emptied
mv "$root" "$target"
