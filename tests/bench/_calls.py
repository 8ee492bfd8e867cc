# SPDX-License-Identifier: GPL-3.0-or-later
"""Counts Ansible's calls to the machines."""

from __future__ import annotations

from pathlib import Path

# Stands before ssh and sftp. With pipelining, a module is a call that starts nothing but Python. Only an older ansible-core adds the sleep.
COUNTER = """#!/bin/sh
case "$*" in
  *"/usr/bin/python3 && sleep 0"* | *" /usr/bin/python3" | *" /usr/bin/python3'") echo module ;;
  *) echo other ;;
esac >>{calls}
exec {program} "$@"
"""


class Calls:
    """The calls of the runs that have `environment`."""

    def __init__(self, directory: Path) -> None:
        self.file = directory / "calls"
        self.file.write_text("")
        self.environment = {}
        for program in ("ssh", "sftp"):
            (directory / program).write_text(COUNTER.format(calls=self.file, program=program))
            (directory / program).chmod(0o755)
            self.environment[f"ANSIBLE_{program.upper()}_EXECUTABLE"] = str(directory / program)

    def take(self, *, has_modules: bool) -> tuple[int, int]:
        """Return the module calls and all calls since the last time."""
        calls = self.file.read_text().split()
        self.file.write_text("")
        if has_modules and "module" not in calls:
            raise SystemExit("No module call was counted. Adapt COUNTER to the command of this ansible-core.")
        return calls.count("module"), len(calls)
