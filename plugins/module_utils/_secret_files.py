# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Recognise files that hold secrets. The client has this file too, by a link."""

from __future__ import annotations

import contextlib
import json
import os
import re

# The default directories of secrets and members' settings, also those of other clusters. A CI keeps its token in git's settings, also in a submodule's.
PRIVATE_NAMES = r"\.secrets|client-settings|\.git/(.+/)?config(\.worktree)?|\.git-credentials"
BACKUP = re.compile(r".+-\d{8}T\d{6}Z.*")
MOST_SETTINGS_BYTES = 1 << 16
# The files of a secrets directory, which plugin_utils/_security/secrets.py writes.
PASSWORDS = ("operator", "agent", "framework", "executors", "zookeeper_servers", "zookeeper_mesos", "zookeeper_aurora")
USUAL_NAME = re.compile(r"(?is).*\.(env|key|p12|pfx|jks)|(secrets?|credentials)(\.(ya?ml|json|toml|ini|txt))?")
COPY_ENDING = re.compile(r"(?i)[~#]$|[ ._-](bak|backup|copy|old|orig|save|swp|tmp|~?\d+|\(\d+\))(?=(\.\w+)?$)")
# With the start of the key itself, because a program may mention the first line. JSON has \n for a line break.
PRIVATE_KEY = re.compile(rb"PRIVATE KEY( BLOCK)?-----(\s|\\[rn])+([A-Za-z0-9+/]{40}|Proc-Type|Version|Comment)")


def holds_secrets(directory: str) -> bool:
    """Recognise the secrets directory or a backup of any cluster by its files, because the user chooses the place."""
    if BACKUP.fullmatch(os.path.basename(directory)) and os.path.isfile(f"{directory}/manifest.json"):
        return True
    if os.path.isfile(f"{directory}/ca.key") and os.path.isfile(f"{directory}/.gitignore"):
        with contextlib.suppress(OSError), open(f"{directory}/.gitignore", "rb") as stream:
            if stream.read(3) == b"*\n":
                return True
    return sum(os.path.isfile(f"{directory}/{name}") for name in PASSWORDS) > len(PASSWORDS) // 2


def holds_login(path: str) -> bool:
    """Recognise a member's settings by their content, because the user chooses the place."""
    with contextlib.suppress(OSError, ValueError, RecursionError):
        if path.endswith(".json") and os.path.isfile(path) and os.path.getsize(path) <= MOST_SETTINGS_BYTES:
            with open(path, "rb") as stream:
                entries = json.load(stream)
            for entry in entries if isinstance(entries, list) else []:
                if isinstance(entry, dict) and {"slave_root", "login", "password"} <= entry.keys():
                    return True
    return False


def has_secret_name(path: str) -> bool:
    """Return whether a name is usual for secrets, or for a copy of them. A Python package of that name is code."""
    name, endings = os.path.basename(path).removeprefix("#"), 1
    while endings:
        name, endings = COPY_ENDING.subn("", name)
    return bool(USUAL_NAME.fullmatch(name)) and not os.path.isfile(f"{path}/__init__.py")


def is_cluster_secret(path: str) -> bool:
    return bool(re.fullmatch(PRIVATE_NAMES, os.path.basename(path))) or holds_secrets(path) or holds_login(path)


def holds_key(content: bytes) -> bool:
    """Return whether a file has a private key, or is an Ansible vault."""
    text = content.replace(b"\0", b"")  # also of UTF-16
    return b"$ANSIBLE_VAULT;" in text[:20] or bool(PRIVATE_KEY.search(text))
