# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Says which run this is, and whether one that holds the lock has ended: only the computer that it ran on can tell."""

from __future__ import annotations

import multiprocessing
import os
import socket
from datetime import datetime
from pathlib import Path

from ansible import context
from ansible.module_utils.parsing.convert_bool import boolean
from ansible_collections.aurora.cluster.plugins.module_utils._computer import computer
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.user_name import find_user_name


def hidden(pid: int) -> bool:
    """Tell whether a process runs that this user may not look at: /proc can be mounted with hidepid."""
    try:
        os.kill(pid, 0)
    except PermissionError:
        return not os.access(f"/proc/{pid}/stat", os.R_OK)
    except OSError:
        pass
    return False


def started(pid: int) -> str:
    """Return when a process was started, in ticks of the kernel's clock; empty where none of that number can be seen."""
    try:
        state, *numbers = Path(f"/proc/{pid}/stat").read_text(encoding="utf-8").rpartition(")")[2].split()
    except OSError:
        return ""
    # One that was killed keeps its number until whoever started it has asked what became of it.
    return "" if state == "Z" else numbers[18]


def ended(run: dict) -> bool:
    """Tell whether a run has ended. One of another computer, or of a user whose processes are hidden, cannot be seen, and is taken to go on."""
    here = bool(run["computer"]) and run["computer"] == computer()
    return here and started(run["pid"]) != run["started"] and not hidden(run["pid"])


def this_run() -> dict:
    """Describe the process of ansible-playbook, which each task's process comes from."""
    pid = (multiprocessing.parent_process() or multiprocessing.current_process()).pid
    host = socket.gethostname()
    return {
        "id": f"{host}-{pid}-{started(pid)}",
        "who": f"{find_user_name()}@{host}",
        "computer": computer(),
        "pid": pid,
        "started": started(pid),
        "playbook": " ".join(os.path.basename(name) for name in context.CLIARGS.get("args") or ()),
        "since": datetime.now().astimezone().isoformat(" ", "seconds"),
    }


def sentence(run: dict) -> str:
    """Say who holds the lock, and what to do; nothing where nobody does."""
    if not run:
        return ""
    return (
        f"{run['who']} has been changing this cluster since {run['since']} ({run['playbook']}, process {run['pid']}). "
        "Wait for that run to finish, then run this again. If that run was interrupted, take over the lock with -e aurora_cluster_take_over=true."
    )


class ActionModule(Action):
    def run(self, tmp=None, task_vars=None):
        result = super().run(tmp, task_vars)
        arguments = {"state": self._task.args.get("state"), "run": this_run()}
        result.update(self._lock(arguments, task_vars))
        other = result.get("other")
        if other and (ended(other) or boolean(self._task.args.get("take_over", False))):
            result.update(self._lock({**arguments, "instead_of": other["id"]}, task_vars))
        result["refusal"] = sentence(result.get("other"))
        return result

    def _lock(self, arguments, task_vars):
        return self._execute_module(
            module_name="aurora.cluster.cluster_lock", module_args=arguments, task_vars=task_vars
        )
