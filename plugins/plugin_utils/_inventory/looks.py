# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The facts about components that this command has gathered.

A fact cache also has the facts of earlier commands: about machines outside --limit, about components that have left a machine, and about the
time before the last change. They stay there for users' playbooks, but nothing is decided by them.
"""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any

from ansible import constants

PREFIX = "aurora_cluster_"
MARK = "gathered_by"


def name_command() -> str:
    """Return a name that all processes of this command share. Ansible makes a temporary directory with a random name for each command."""
    return os.path.basename(constants.DEFAULT_LOCAL_TMP)


def select_looks(facts: Mapping[str, Any]) -> dict[str, Any]:
    """The filter _looks: return this command's facts about components. A fact without the mark, such as one of set_fact, counts as current."""
    command = name_command()
    looks = {name: facts[name] for name in facts if name.startswith(PREFIX)}
    return {
        name: seen for name, seen in looks.items() if isinstance(seen, Mapping) and seen.get(MARK, command) == command
    }


def find_look(variables: Mapping[str, Any], component: str) -> dict[str, Any]:
    """Return what this command has seen of a component on the machine with these variables, or {}."""
    return select_looks(variables.get("ansible_facts", {})).get(f"{PREFIX}{component}", {})


def find_look_at(hostvars: Any, host: str, component: str) -> dict[str, Any]:
    """Return the same for a host, without templating. In an action, Ansible would search all of the host's facts for templates."""
    return find_look(hostvars.raw_get(host) if hasattr(hostvars, "raw_get") else hostvars[host], component)
