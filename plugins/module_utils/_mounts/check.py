# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The check before each start of a daemon whose data is on a mount.

It is a drop-in, because a change of the unit itself would restart the daemon. With RequiresMountsFor, systemd would not try again after a failed mount.
"""

from __future__ import annotations

import glob
import hashlib
import os
from collections.abc import Collection
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.module_utils._mounts import record
from ansible_collections.aurora.cluster.plugins.module_utils._ownership import UNITS, is_mask

NAME = "aurora-cluster-mounts"
DROP_IN = """\
# Written by Ansible
[Service]
# The unit's own ExecStartPre comes before this file's. It may mount the disk, or fail without the disk. So the check runs twice, and its last result counts.
ExecCondition=-+/bin/sh {script}
ExecStartPre=+/bin/sh {script}
"""
# It judges as record.list_absent does, and needs no Python.
SCRIPT = r"""# Written by Ansible. It fails while a mount with the daemon's data is absent, and systemd then tries again.
PATH=$PATH:/usr/bin:/bin

find_device() {{
    findmnt --noheadings --raw --types noautofs --output MAJ:MIN "${{2:---mountpoint}}" "$1" | tail -n 1
}}

is_uncovered() {{
    case $(realpath -m "$1")/ in
        "$point"/*) [ "$(find_device "$1" --target)" = "$(find_device "$point" --target)" ] ;;
        *) false ;;
    esac
}}

# A link beneath the mount point that is older than the record was hidden by the mount, and leads to an old copy.
passes_old_link() (
    path=$1/.
    while parent=$(dirname "$path") && [ "$parent" != "$path" ]; do
        if [ -L "$path" ]; then
            is_uncovered "$parent" && [ -z "$(find "$path" -newer "$(ls -t {records} 2>/dev/null | head -n 1)")" ] && exit 0
            target=$(readlink "$path")
            case $target in /*) ;; *) target=$parent/$target ;; esac
            passes_old_link "$target" && exit 0
        fi
        path=$parent
    done
    exit 1
)

has_moved() {{
    (cd "$directory" && ls -d {state_files}) 2>/dev/null | grep -q . && ! is_uncovered "$directory" && ! passes_old_link "$directory"
}}

# systemd gives up on a disk after 90 s, and does not mount it when it comes later. A disk that somebody has unmounted stays unmounted.
repeat_mount_of_boot() {{
    {{ systemctl show --value --property=WantedBy "$1" && systemctl show --value --property=RequiredBy "$1" | grep -F .target; }} | grep -q . &&
        [ "$(systemctl show --value --property=ActiveEnterTimestampMonotonic "$1")" = 0 ] &&
        systemctl start --no-block "$1"
}}

fail() {{
    printf 'ERROR %s\n' "$1" >&2
    exit 1
}}

tab=$(printf '\t')
set --
for record in {records}; do
    [ -e "$record" ] || [ -L "$record" ] || continue
    if [ ! -f "$record" ] || [ ! -s "$record" ] || [ "$(tail -c 1 "$record" | wc -l)" = 0 ] ||
        LC_ALL=C grep -aqvE "^(disk|bind)$tab[^$tab]*$tab[^$tab]*\$" "$record"; then
        fail "{unreadable}"
    fi
    set -- "$@" "$record"
done
# No here-document, which may need room on a full disk.
absent=$(LC_ALL=C sort -u /dev/null "$@" | while IFS=$tab read -r kind point directory; do
    [ -e "$point/." ] # wakes an automount
    device=$(find_device "$point")
    if {{ [ -z "$device" ] || [ "$kind $device" = "disk $(find_device /)" ]; }} && ! has_moved; then
        printf '%s ' "{absent}"
        repeat_mount_of_boot "$point" </dev/null >/dev/null 2>&1
    fi
done)
[ -z "$absent" ] || fail "${{absent}}{ways_out}"
"""


def _list_paths(unit: str) -> tuple[str, str]:
    return f"{UNITS}/{unit}.d/{NAME}.sh", f"{UNITS}/{unit}.d/{NAME}.conf"


def _describe_file(content: str) -> dict[str, Any]:
    sha256 = hashlib.sha256(os.fsencode(content)).hexdigest()
    return {"content": content, "sha256": sha256, "owner": "root", "group": "root", "mode": "0644"}


def plan_files(component: str, units: Collection[str], entries: list[record.Entry]) -> tuple[dict[str, Any], list[str]]:
    """Return the files to have, and the existing files to delete. In this order, an interruption leaves no drop-in without its script."""
    paths = record.locate_records(component)
    contents = dict.fromkeys(paths, "".join("\t".join(entry) + "\n" for entry in entries))
    for script, drop_in in map(_list_paths, units):
        contents[script] = SCRIPT.format(
            records=" ".join(paths),
            state_files=" ".join(COMPONENTS[component].state_files),
            unreadable=record.name_records(record.UNREADABLE, component),
            absent=record.ABSENT.format(point="$point", directory="$directory"),
            ways_out=record.name_records(record.WAYS_OUT, component),
        )
        contents[drop_in] = DROP_IN.format(script=script)
    if not entries:
        return {}, [path for path in reversed(contents) if os.path.lexists(path)]
    return {path: _describe_file(content) for path, content in contents.items()}, []


def is_checked(unit: str) -> bool:
    return os.path.exists(_list_paths(unit)[1])


def list_orphans() -> list[str]:
    """Return the checks of units that were removed."""
    orphans = []
    for path in sorted(glob.glob(f"{UNITS}/*.service.d/{NAME}.*")):
        unit = os.path.dirname(path)[: -len(".d")]
        if not os.path.exists(unit) or is_mask(unit):
            orphans.append(path)
    return orphans
