# SPDX-License-Identifier: GPL-3.0-or-later
"""The directory in which a task works, who owns it, and what a command run there gets to know."""

from __future__ import annotations

import os
import pwd
from pathlib import Path
from typing import Any

from ..common.job_roles import OWN_UMASK, PRIVATE
from .job import JobError
from .role import Declared


def executors() -> dict[str, str]:
    """Return this program's environment, but for what proves to the agent who it is."""
    return {name: value for name, value in os.environ.items() if name != "MESOS_EXECUTOR_AUTHENTICATION_TOKEN"}


def find_work_directory(run: Path) -> Path:
    """Agents keep tasks in WORK_DIR/slaves/ID/frameworks/ID/executors/ID/runs/ID."""
    above = [parent.parent for parent in run.absolute().parents if parent.name == "slaves"]
    return above[-1] if above else Path("/var/lib/mesos/agent")


class Sandbox:
    """RUN/sandbox is its user's alone; the directory above it lets that user's group through, and no one else."""

    image: Path | None = None  # whose files its commands see instead of the agent's

    def __init__(self, run: str, role: str, preserve_env: bool = False, declared: Declared | None = None) -> None:
        """role is the name of the user; an empty one stands for who runs this program."""
        try:
            self.user = pwd.getpwnam(role) if role else pwd.getpwuid(os.geteuid())
        except KeyError:
            raise JobError(f"Task started with unknown user. User {role} does not exist on this agent.") from None
        self.run, self.path = Path(run), Path(run) / "sandbox"
        self.declared = declared
        is_separated = declared and declared.is_separated
        # All roles share /tmp. Even the group gets nothing, because adopted users can have a group in common.
        self.umask = 0o077 if is_separated else 0o022
        self.places = [self.path]  # where the task writes
        self.inherited = executors() if preserve_env else {"PATH": os.environ.get("PATH", os.defpath)}
        try:
            self.path.mkdir(mode=0o700 if role else 0o755, exist_ok=True)  # without a role, the job's reads it at least
            if self.user.pw_uid != os.geteuid():
                os.chown(self.path, self.user.pw_uid, self.user.pw_gid)
                os.chown(self.run, -1, self.user.pw_gid)
            self.run.chmod(0o750 if role else 0o755)
            (self.run / "checkpoints").mkdir(exist_ok=True)
            if declared:
                (self.run / PRIVATE).touch()
            if is_separated:
                (self.run / OWN_UMASK).touch()
        except OSError as error:
            raise JobError(f"Failed to initialize sandbox: {error}") from None

    def environment(self) -> dict[str, str]:
        name = self.user.pw_name
        own = {"HOME": str(self.path), "USER": name, "LOGNAME": name, "MESOS_SANDBOX": str(self.run)}
        secrets = {"AURORA_SECRETS": str(self.declared.secrets)} if self.declared else {}
        return {**self.inherited, **own, **secrets}

    def identity(self) -> dict[str, Any]:
        """Return what makes subprocess run a command as the task's user."""
        if self.user.pw_uid == os.geteuid():
            return {"umask": self.umask}
        groups = os.getgrouplist(self.user.pw_name, self.user.pw_gid)
        return {"umask": self.umask, "user": self.user.pw_uid, "group": self.user.pw_gid, "extra_groups": groups}

    def command(self, words: list[str]) -> list[str]:
        """Return a shell's command line, [SHELL, -c, SCRIPT, SHELL, …], as it is run for the task."""
        return words

    def close(self) -> None:
        """Nothing of the task runs any more."""
