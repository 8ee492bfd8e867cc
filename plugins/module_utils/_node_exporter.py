# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Inspect the node exporter of the local machine, and compose the settings for Debian's unit."""

from __future__ import annotations

import http.client
import json
import os
import re
from collections.abc import Iterable

from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import fetch

PACKAGE = "prometheus-node-exporter"
UNIT = f"{PACKAGE}.service"
ANSWER = 30  # seconds; a busy machine takes long to collect its metrics
# Unlike Debian's defaults, these include /mnt, /media and a root that is an overlay. The file systems of containers stay out.
SKIPPED_MOUNTS = (
    "^/(dev|proc|run|sys|var/lib/(docker|containerd|containers/storage)/.+|.+/provisioner/containers/.+)($|/)"
)
SKIPPED_TYPES = (
    "^(autofs|binfmt_misc|bpf|cgroup2?|configfs|debugfs|devpts|devtmpfs|erofs|fusectl|hugetlbfs|iso9660|mqueue|nsfs|proc|procfs|pstore"
    "|rpc_pipefs|securityfs|selinuxfs|squashfs|sysfs|tracefs)$"
)
FORMER_FLAGS = {
    "collector.filesystem.mount-points-exclude": "collector.filesystem.ignored-mount-points",
    "collector.filesystem.fs-types-exclude": "collector.filesystem.ignored-fs-types",
}
# Since Linux 6.15, ext4 shows `emergency_ro` instead of `ro` after an error, and Debian's exporter does not know that word.
# So a loop in its unit writes a metric for its collector of text files. The file is in /run, because the root may be the broken disk.
RUNTIME = "cluster-node-exporter"
LINK = "/var/lib/prometheus/node-exporter/aurora-cluster.prom"
LIST_BROKEN = (
    r'$4 ~ /,emergency_ro(,|$)/ && !seen[$1]++ { gsub(/\\040/, " ", $2); gsub(/[^ -~]|["\\]/, "?", $2);'
    r' print "node_filesystem_emergency_ro{mountpoint=\"" $2 "\"} 1" }'
)
WATCH = (
    f"cd /run/{RUNTIME} && while :; do LC_ALL=C awk '{LIST_BROKEN}' /proc/mounts >new && mv new disks; sleep 30; done"
)


def choose_flags(port: int, defaults_file: str) -> list[str]:
    """Return the collection's flags, without the flags that the user has set in /etc/default. The exporter refuses a repeated flag."""
    flags = {
        "web.listen-address": f":{port}",
        "collector.filesystem.mount-points-exclude": SKIPPED_MOUNTS,
        "collector.filesystem.fs-types-exclude": SKIPPED_TYPES,
    }
    given = re.findall(r"--([\w.-]+)", re.sub(r"(?m)^\s*[#;].*", "", defaults_file))
    return [f"--{name}={value}" for name, value in flags.items() if not {name, FORMER_FLAGS.get(name)} & {*given}]


def render_drop_in(flags: list[str]) -> str:
    command = " ".join([f"/usr/bin/{PACKAGE}", *(flag.replace("$", "$$") for flag in flags), "$ARGS"])
    return (
        "# Written by Ansible; a change by hand is undone by the next run.\n"
        f"# To override a flag, set it in /etc/default/{PACKAGE} and run aurora.cluster.monitoring.\n"
        f"[Service]\nExecStart=\nExecStart={command}\n"
        f"RuntimeDirectory={RUNTIME}\n"
        f"ExecStartPost=-/usr/bin/setsid --fork /bin/sh -c {json.dumps(WATCH).replace('$', '$$')}\n"
        f"ExecStartPost=-+/bin/ln --symbolic --force --no-target-directory /run/{RUNTIME}/disks {LINK}\n"
        f"ExecStopPost=-+/bin/rm --force {LINK}\n"
    )


def read_metrics(host: str, port: int) -> tuple[str, str]:
    """Request the metrics as Prometheus does. Return the metrics, or the reason for their absence."""
    try:
        status, body = fetch(host, port, "/metrics", ANSWER, known={})
    except (OSError, http.client.HTTPException) as error:
        return "", str(getattr(error, "reason", error))
    text = body.decode("utf-8", "replace")
    if status != 200:
        return "", f"HTTP {status}"
    return (text, "") if re.search(r"^node_\w+", text, re.MULTILINE) else ("", "the response has no node_* metrics")


def find_unwatched(metrics: str, directories: Iterable[str]) -> dict[str, str]:
    """Return each directory whose file system has no metrics, by mount point."""
    watched = re.findall(r'^node_filesystem_avail_bytes\{.*\bmountpoint="([^"]*)"', metrics, re.MULTILINE)
    found: dict[str, str] = {}
    for directory in directories:
        mount = os.path.realpath(directory)
        while not os.path.ismount(mount):
            mount = os.path.dirname(mount)
        if mount not in watched:
            found.setdefault(mount, directory)
    return found
