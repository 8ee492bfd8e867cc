# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a machine's hosts file holds, for whoever wants to know from afar whether it is as it has to be."""

from __future__ import annotations

import os

from ansible_collections.aurora.cluster.plugins.module_utils._hosts import rewriters

HOSTS = "/etc/hosts"
# Of more than that, the machine itself has to say whether it is as it has to be.
LONGEST = 1 << 19


def read(path: str) -> bytes:
    """Return the bytes of a file, none where there is no file."""
    try:
        with open(path, "rb") as stream:
            return stream.read()
    except FileNotFoundError:
        return b""


def machine() -> str:
    """What this machine is told from others by: its id, where it has one, and its host name."""
    return f"{read('/etc/machine-id').decode('ascii', 'replace').strip()} {os.uname().nodename}"


def see(path: str = HOSTS, root: str = "/") -> dict[str, str] | None:
    """Return path, content, hostname and machine; None if the file is no short text. `warning` is added if another program writes the file."""
    try:
        content = read(path)
        text = content.decode("utf-8")
    except (OSError, UnicodeDecodeError):
        return None
    if not content or len(content) > LONGEST:
        return None
    found = {"path": os.path.realpath(path), "content": text, "hostname": os.uname().nodename, "machine": machine()}
    if warning := next(rewriters.warnings(content, path, path, "release", root), ""):
        found["warning"] = warning
    return found
