# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Says which run this is, and whether one that holds the lock has ended: only the computer that it ran on can tell."""

from __future__ import annotations

import hashlib
import multiprocessing
import os
import socket
import time
from datetime import datetime
from pathlib import Path
from typing import Any

from ansible import context
from ansible.errors import AnsibleConnectionFailure
from ansible_collections.aurora.cluster.plugins.module_utils._computer import computer
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.output import show_progress
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.steps import repeat_command
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.user_name import find_user_name

Values = dict[str, Any]
OPTIONS = {
    "state": {"required": True, "choices": ["held", "released"]},
    "take_over": {"type": "bool", "default": False},
    "instead_of": {"type": "str", "default": ""},
    "timeout": {"type": "int", "default": 0},
}
POLL_SECONDS = 3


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
    # Runners from one image can have the same name, and start the same process at the same tick.
    boot = hashlib.sha256(computer().encode()).hexdigest()[:8]
    return {
        "id": f"{host}-{pid}-{started(pid)}-{boot}",
        "who": f"{find_user_name()}@{host}",
        "computer": computer(),
        "pid": pid,
        "started": started(pid),
        "playbook": " ".join(os.path.basename(name) for name in context.CLIARGS.get("args") or ()),
        "since": datetime.now().astimezone().isoformat(" ", "seconds"),
    }


def describe_holder(run: Values) -> str:
    return (
        f"{run['who']} has been changing this cluster since {run['since']} ({run['playbook']}, process {run['pid']})."
    )


def sentence(run: dict) -> str:
    """Say who holds the lock, and what to do; nothing where nobody does."""
    if not run:
        return ""
    return (
        f"{describe_holder(run)} Wait for that run to finish, then run this again. If that run has ended, take over its lock. "
        + repeat_command(aurora_cluster_take_over_from=run["id"])
    )


class ActionModule(Action):
    def run(self, tmp=None, task_vars=None):
        result = super().run(tmp, task_vars)
        _checked, options = self.validate_argument_spec(OPTIONS)
        result.update(self._ask(options, task_vars))
        if result.get("other") and options["timeout"] > 0:
            result.update(self._wait(result, options, task_vars))
        result["refusal"] = sentence(result.get("other"))
        return result

    def _wait(self, answer: Values, options: Values, task_vars: Values) -> Values:
        show_progress(f"Waiting up to {options['timeout']} s for the lock. {describe_holder(answer['other'])}")
        deadline = time.monotonic() + options["timeout"]
        while answer.get("other") and (left := deadline - time.monotonic()) > 0:
            time.sleep(min(left, POLL_SECONDS))
            # The holder may be rebooting this machine. That removes the lock, although the holder goes on. So the refusal stands.
            try:
                latest = self._ask(options, task_vars)
            except AnsibleConnectionFailure:
                break
            if "other" not in latest:
                break
            answer = latest
        return answer

    def _ask(self, options: Values, task_vars: Values) -> Values:
        arguments = {"state": options["state"], "run": this_run(), "instead_of": options["instead_of"]}
        answer = self._call(arguments, task_vars)
        other = answer.get("other")
        if other and (ended(other) or options["take_over"]):
            return self._call({**arguments, "instead_of": other["id"]}, task_vars)
        return answer

    def _call(self, arguments: Values, task_vars: Values) -> Values:
        return dict(self._execute_module("aurora.cluster.cluster_lock", dict(arguments), task_vars=task_vars))
