# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Drains agents step by step, and shows on the terminal how many of their tasks are left, which a module cannot do while it runs."""

from __future__ import annotations

import time
from typing import Any

from ansible.utils.display import Display
from ansible_collections.aurora.cluster.plugins.module_utils._agents.maintenance_options import OPTIONS
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.drain import Drain
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.drain_progress import (
    Deadline,
    Progress,
    describe_timeout,
)

PAUSE = 2  # seconds between two steps
TAKING_OVER = 120  # seconds in which another master or scheduler has to lead, or the only one again
REGISTERING = 20  # seconds that an agent which was just started may take until its master knows it, and what runs there


class ActionModule(Action):
    def run(self, tmp: None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result = super().run(tmp, task_vars)
        self.task_vars = task_vars
        _checked, self.options = self.validate_argument_spec(OPTIONS)
        state, agents = self.options["state"], self.options["agents"]
        drain = Drain(self.options, self.reach_state, self.check_routes)
        if state == "recalled":
            return {**result, **drain.recall_services()}
        if state == "settled":
            return {**result, **drain.wait_for_services()}
        if state == "drained" and not self._task.check_mode:
            return {**result, **drain.run(), "agents": agents}
        return {**result, **self.reach_state(state, agents), "agents": agents}

    def check_routes(self, agents: list[str], **more: object) -> dict[str, Any]:
        limits = {name: self.options[name] for name in ("timeout", "overload")}
        return self._execute_module(
            module_name="aurora.cluster.route_info",
            module_args={**self.options["routes"], **limits, "agents": agents, **more},
            task_vars=self.task_vars,
        )

    def reach_state(self, state: str, agents: list[str], **more: object) -> dict[str, Any]:
        result: dict[str, Any] = {}
        drains = state == "drained" and not self._task.check_mode
        deadline = Deadline(self.options["timeout"])
        self.progress = Progress()
        self.began = self.last_answer = time.monotonic()
        while True:
            answer, waited = self.take_step({"state": state, "agents": agents, "overdue": deadline.overdue, **more})
            result.update(answer, changed=result.get("changed", False) or answer.get("changed", False))
            unknown = answer.get("unknown") or []
            may_register = unknown and drains and waited < REGISTERING
            if answer.get("failed") or not (answer.get("left") or may_register):
                if unknown:
                    Display().warning(
                        f"No agent is registered as {', '.join(unknown)}, so there is nothing to change in Mesos."
                    )
                break
            held = answer.get("held") or []
            deadline.note_held(held, waited)
            if answer["left"] and deadline.has_passed(waited):
                result.update(failed=True, msg=describe_timeout(deadline.timeout, answer["left"]))
                break
            self.progress.show_tasks(answer["left"], held, waited, deadline)
            time.sleep(PAUSE)
        if deadline.overridden:
            result["overridden"] = deadline.overridden
        if drains:
            result["waited"] = round(time.monotonic() - self.began, 1)
        return result

    def take_step(self, step: dict[str, Any]) -> tuple[dict[str, Any], float]:
        """Run the module, and repeat it while no master or scheduler leads. Return its answer, and the seconds since the start."""
        while True:
            answer = self._execute_module(
                module_name="aurora.cluster.agent_maintenance",
                module_args={**self._task.args, **step},
                task_vars=self.task_vars,
            )
            waited = time.monotonic() - self.began
            if not answer.pop("absent", False) or time.monotonic() - self.last_answer >= TAKING_OVER:
                self.last_answer = time.monotonic()
                return answer, waited
            self.progress.show_no_leader(answer["msg"], waited, TAKING_OVER)
            time.sleep(PAUSE)
