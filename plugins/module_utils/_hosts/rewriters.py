# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Other programs that are going to write the hosts file anew, without what was added to it."""

from __future__ import annotations

import glob
import os
import re
from collections.abc import Iterator

from ansible_collections.aurora.cluster.plugins.module_utils._hosts.lines import to_text

# Comments above the first entry.
HEADER = re.compile(rb"(?:\xef\xbb\xbf)?((?:[ \t\r]*(?:#[^\n]*)?\n)*)")
SAYS_SO = re.compile(
    rb"^.*(?:generated (?:automatically )?by|auto(?:matically)?[- ]?generated|(?:managed|controlled) by|-managed"
    rb"|ansible managed(?! block)|do not (?:edit|modify)|be (?:lost|overwritten)).*",
    re.IGNORECASE | re.MULTILINE,
)
KEPT_BY_WSL = re.compile(r"^[ \t]*generateHosts\s*=\s*[\"']?false\b", re.IGNORECASE | re.MULTILINE)
# The marker of the section that Proxmox keeps in a container's hosts file, as blockinfile would have it.
PROXMOX = "# --- {mark} PVE ---"
# What cloud-init reads, what outranks the others last.
CLOUD_INIT = (
    "etc/cloud/cloud.cfg",
    "etc/cloud/cloud.cfg.d/*.cfg",
    "run/cloud-init/cloud.cfg",
    "var/lib/cloud/instance/vendor-cloud-config.txt",
    "var/lib/cloud/instance/vendor2-cloud-config.txt",
    "var/lib/cloud/instance/cloud-config.txt",
)
# At the beginning of a line or, in a file that is one mapping in braces, behind one of these or a comma.
SETTING = r"[\"']?manage_etc_hosts[\"']?[ \t]*:[ \t]*[\"']?([A-Za-z0-9]*)"
COMMENT = re.compile(r"^[ \t]*#.*$", re.MULTILINE)
# Every other value means that cloud-init leaves the file alone.
ON = ("true", "1", "yes", "on", "template", "localhost")


def warnings(content: bytes, path: str, hosts: str, loopback: str, root: str = "/") -> Iterator[str]:
    """What is going to undo a change of the file at path, in words; hosts is the machine's own hosts file."""
    said = SAYS_SO.search(HEADER.match(content)[1])
    remedy = "add the names to that program's configuration as well"
    if said and b"WSL" in said[0]:
        remedy = "set generateHosts = false in the [network] section of /etc/wsl.conf"
        said = None if KEPT_BY_WSL.search(_text(root, "etc/wsl.conf")) else said
    if said:
        yield (
            f"{path} appears to be managed by another program ({to_text(said[0]).strip().strip('# ')!r}), which may "
            f"overwrite this block; {remedy}"
        )
    if path != hosts:
        return
    if f" {hosts} " in _text(root, "proc/self/mounts"):
        yield (
            f"{hosts} is a mount point, probably managed by a container engine that will overwrite this block on the next "
            "start; pass the names to the engine as well (--add-host, extra_hosts)"
        )
    if PROXMOX.replace("{mark}", "BEGIN").encode() in content and not os.path.exists(
        os.path.join(root, "etc/.pve-ignore.hosts")
    ):
        yield (
            f"Proxmox rewrites its section of {hosts} every time this container starts, restoring the entry for the machine's own name; "
            "create /etc/.pve-ignore.hosts to prevent this"
        )
    value, origin = manage_etc_hosts(root) or (None, "")
    if value and (value != "localhost" or loopback == "release"):
        undone = f"regenerate {hosts} without this block"
        if value == "localhost":
            undone = "map the machine's own name to a loopback address again"
        # The files of /etc/cloud are outranked by all others.
        place = "in that file or in" if origin.startswith(os.path.join(root, "etc/")) else "in"
        yield (
            f"cloud-init will {undone} on the next boot because {origin} sets manage_etc_hosts: {value}. "
            f"Set manage_etc_hosts: false {place} the machine's user data"
        )


def manage_etc_hosts(root: str = "/") -> tuple[str, str] | None:
    """Return (value, file) of cloud-init's setting in force, or None where it leaves the hosts file alone."""
    found = ("", "")
    for pattern in CLOUD_INIT:
        for path in sorted(glob.glob(os.path.join(glob.escape(root), pattern))):
            text = COMMENT.sub("", _text(root, path))
            before = r"(?:^|[{,]\s*)" if text.lstrip("- \n").startswith("{") else "^"
            for value in re.findall(before + SETTING, text, re.MULTILINE):
                found = value.lower(), path
    off = os.path.exists(os.path.join(root, "etc/cloud/cloud-init.disabled"))
    return found if found[0] in ON and not off else None


def _text(root: str, name: str) -> str:
    try:
        with open(os.path.join(root, name), encoding="utf-8", errors="replace") as stream:
            return stream.read()
    except OSError:
        return ""
