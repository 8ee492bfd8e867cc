# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compute once what each machine's task would compute from the inventory of all machines.

Each task has its own process on the controller. So the first task of a play leaves the result in the command's temporary directory.
"""

from __future__ import annotations

import fcntl
import hashlib
import json
import os
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Any, TypeVar

from ansible import constants
from ansible.vars.hostvars import HostVars
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import find_play

PLAYBOOKS = Path(__file__).resolve().parents[3] / "playbooks"
Result = TypeVar("Result")


def compute_once(
    function: Callable[..., Result], hosts: Iterable[str], hostvars: Mapping[str, Any], *arguments: str
) -> Result:
    """Return function(hosts, hostvars, *arguments), which runs once in each play of this collection.

    The function must read no facts or results, because a play changes them. It must return JSON's types, and no secret.
    A user's play may change any variable between two tasks, so nothing is shared there.
    """
    names, play = list(hosts), find_play()
    if not (play and isinstance(hostvars, HostVars) and Path(play.path).resolve().is_relative_to(PLAYBOOKS)):
        return function(names, hostvars, *arguments)
    question = json.dumps([play.identity, function.__module__, function.__qualname__, names, arguments])
    path = os.path.join(constants.DEFAULT_LOCAL_TMP, f"shared-{hashlib.sha256(question.encode()).hexdigest()}")
    with open(path, "a+", encoding="utf-8") as file:
        fcntl.lockf(file, fcntl.LOCK_EX)  # the other tasks wait for the first
        file.seek(0)
        if not (answer := file.read()):
            answer = json.dumps(function(names, hostvars, *arguments))
            file.write(answer)
    return json.loads(answer)
