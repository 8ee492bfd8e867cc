# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which of the collection's playbooks belong to this run: those on the command line, and their imports. Also what lies beside a user's playbook."""

from __future__ import annotations

import functools
import os
import re
from collections.abc import Iterator, Set
from pathlib import Path
from typing import Any

from ansible import context
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.facts import read_raw_variables
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import COLLECTION
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.templates import refers_to

PLAYBOOKS = Path(COLLECTION, "playbooks").resolve()
IMPORT = re.compile(r"""^[^#\n]*\bimport_playbook["']?:\s*["']?([^\s"',}]+)""", re.MULTILINE)
VARIABLE = re.compile(r"^(\w+):", re.MULTILINE)


def _locate(name: str, directory: Path) -> Path:
    if name.startswith("aurora.cluster."):
        return PLAYBOOKS / f"{name.removesuffix('.yml').rpartition('.')[2]}.yml"
    return Path(os.path.realpath(directory / os.path.expanduser(name)))


@functools.cache
def _follow_imports(called: tuple[str, ...]) -> frozenset[str]:
    waiting, found = [_locate(name, Path()) for name in called], set()
    while waiting:
        file = waiting.pop()
        if file not in found and os.path.isfile(file):
            found.add(file)
            text = file.read_text(encoding="utf-8", errors="replace")
            waiting += [_locate(name, file.parent) for name in IMPORT.findall(text)]
    return frozenset(str(file.relative_to(PLAYBOOKS).with_suffix("")) for file in found if PLAYBOOKS in file.parents)


def list_running_playbooks() -> frozenset[str]:
    """Return the names of the playbooks. An import by a template is not followed; that playbook checks an option when it reads the option."""
    return _follow_imports(tuple(context.CLIARGS.get("args") or ()))


def describe_unread_variables(wanted: Set[str]) -> Iterator[str]:
    """Yield a warning for each file beside a user's playbook that sets a wanted name. Ansible gives its variables only to that playbook's own plays."""
    directories = {_locate(name, Path()).parent for name in context.CLIARGS.get("args") or ()} - {PLAYBOOKS}
    for directory in sorted(directories):
        for file, names in _find_variables(directory, wanted):
            yield (
                f"{file} has no effect on the collection's playbooks, although it sets {names}: "
                "keep group_vars and host_vars beside the inventory, and not beside the playbook"
            )


def describe_partly_read_variables(wanted: Set[str]) -> Iterator[str]:
    """Yield a problem for each such file beside the collection's own playbooks. The shared plays would not get its variables."""
    for file, names in _find_variables(PLAYBOOKS, wanted):
        yield f"{file} sets {names} for only some plays of a run: keep group_vars and host_vars beside the inventory"


def list_playbook_relative(hostvars: Any, host: str, wanted: Set[str]) -> list[str]:
    """Return the wanted variables of a host that depend on playbook_dir, if that is another directory in some plays of this run."""
    if "plays/plan" not in list_running_playbooks():
        return []
    raw = {**read_raw_variables(hostvars, host), "playbook_dir": ""}
    return [name for name in raw if name in wanted and refers_to(raw, name, "playbook_dir")]


def _find_variables(directory: Path, wanted: Set[str]) -> Iterator[tuple[Path, str]]:
    """Yield each file of a directory's group_vars and host_vars that sets wanted names, with these names."""
    for file in sorted([*directory.glob("group_vars/**/*"), *directory.glob("host_vars/**/*")]):
        if file.suffix not in ("", ".yml", ".yaml") or not file.is_file() or not os.access(file, os.R_OK):
            continue
        names = wanted & set(VARIABLE.findall(file.read_text(encoding="utf-8-sig", errors="replace")))
        if names:
            yield file, ", ".join(sorted(names))
