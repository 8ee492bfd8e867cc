# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether what was typed behind -e arrives whole: Ansible ends a value at its first blank, and keeps the rest without a word."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Iterable

from ansible import context
from ansible.errors import AnsibleError
from ansible.parsing.quoting import unquote
from ansible.parsing.splitter import split_args

# Ansible takes any name, such as build-id. After another value, a word such as -Dx=y or --port=1 is still a part of that value.
ASSIGNMENT = re.compile(r"(\w[\w.-]*)=(.*)", re.DOTALL)
FIRST_ASSIGNMENT = re.compile(r"([^=]+)=(.*)", re.DOTALL)
SECRET = re.compile("pass|secret|token|key", re.IGNORECASE)


def remedy(argument: str) -> str:
    """Return the form that works for an argument of -e of which Ansible would lose a part; empty where it takes all."""
    if not argument.strip() or argument[0] in "@/.[{":  # a file, or YAML
        return ""
    meant: dict[str, str] = {}
    lost = False
    for word in split_args(argument):
        if assignment := (ASSIGNMENT if meant else FIRST_ASSIGNMENT).fullmatch(word):
            name, value = assignment.groups()
            meant[name] = unquote(value)
        elif not meant:
            return f"{word} has no value. Use -e {word}=VALUE."
        else:
            lost = True
            meant[name] = f"{meant[name]} {word}"
    if not lost:
        return ""
    shown = {name: "…" if SECRET.search(name) else value for name, value in meant.items()}
    return f"Ansible truncates a key=value argument at the first space. Use -e {shlex.quote(json.dumps(shown, ensure_ascii=False))}."


def require_whole(arguments: Iterable[str] | None = None) -> None:
    """Raise an error if a part of what stands behind -e on the command line would be lost."""
    given = context.CLIARGS.get("extra_vars") or () if arguments is None else arguments
    if found := list(filter(None, (remedy(str(argument)) for argument in given))):
        raise AnsibleError(f"Nothing has been changed. {' '.join(found)}")
