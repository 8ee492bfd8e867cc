# SPDX-License-Identifier: GPL-3.0-or-later
"""Which task files a run has used, from the output of `ansible-playbook -vv` with Ansible's default callback."""

from __future__ import annotations

import os
import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PLAY = re.compile(r"^PLAY (?:\[|RECAP)", re.MULTILINE)
TASK = re.compile(r"^(?:TASK|RUNNING HANDLER) \[", re.MULTILINE)
PATH = re.compile(r"^task path: (.*):\d+$", re.MULTILINE)
RAN = re.compile(r"^(ok|changed|included): ", re.MULTILINE)
VALIDATION = "Validating arguments against arg spec"  # Ansible adds this task to a role


def list_task_files(said: str) -> set[str]:
    """Return the files of the tasks that ran in the plays that changed something, relative to the collection."""
    files = set()
    for play in PLAY.split(said)[1:]:
        if "changed" not in RAN.findall(play):
            continue
        for task in TASK.split(play)[1:]:
            if RAN.search(task) and VALIDATION not in task.partition("\n")[0]:
                [path] = PATH.findall(task)
                files.add(os.path.relpath(os.path.realpath(path), ROOT))
    return files


def compare_task_files(role: str, of_site: str, of_own_play: str) -> list[str]:
    """Return each way in which `site` has not changed the members through the role, as a user's play does."""
    site, own = list_task_files(of_site), list_task_files(of_own_play)
    main = f"roles/{role}/tasks/main.yml"
    problems = [
        f"{way} did not run {main}" for way, files in {"site": site, "the play": own}.items() if main not in files
    ]
    problems += [f"site ran {file}, which is in no role" for file in sorted(site) if not file.startswith("roles/")]
    return problems + [f"only site ran {file}" for file in sorted(site - own) if file.startswith("roles/")]
