# SPDX-License-Identifier: GPL-3.0-or-later
"""Notes in a file whose variables a run of Ansible reads through hostvars, and in which task."""

from __future__ import annotations

import multiprocessing
from collections import Counter
from pathlib import Path

VARIABLE = "VARIABLE_READS"  # of the environment; it names the file


def note_reads(path: str) -> None:
    """Make this process and its forks write a line for each read."""
    from ansible.vars.hostvars import HostVars

    read = HostVars.raw_get

    def note(hostvars, host):
        task = getattr(multiprocessing.current_process(), "_task", None)
        with open(path, "a", encoding="utf-8") as notes:
            notes.write(f"{host} {task.get_path() if task else 'between the tasks'}\n")
        return read(hostvars, host)

    HostVars.raw_get = note


def count_reads(path: Path, host: str) -> Counter[str]:
    """Return task -> how often it has read the variables of a host."""
    notes = (line.split(" ", 1) for line in path.read_text().splitlines())
    return Counter(task for name, task in notes if name == host)
