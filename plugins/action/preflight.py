# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Fails with all problems that plugin_utils/_preflight finds in the options of a run, or on its machines."""

from __future__ import annotations

from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.deployed_secrets import compare_secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import machine_problems, option_problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.needed_secrets import describe_discarded
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.variables import RoleVariables
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import read_hosts_once
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.warnings import warn
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import run_mode

Values = dict[str, Any]


def list_problems(heading: str, problems: list[str], *advice: str) -> str:
    return "\n".join([heading, *(f"- {problem}" for problem in problems), *advice]) if problems else ""


class ActionModule(Action):
    _requires_connection = False

    def run(self, tmp: None = None, task_vars: Values | None = None) -> Values:
        super().run(tmp, task_vars)
        steps = {
            "options": self.check_options,
            "machines": self.check_machines,
            "builder": self.check_builder,
            "secrets": self.check_secrets,
        }
        _checked, options = self.validate_argument_spec({"step": {"required": True, "choices": [*steps]}})
        variables = task_vars or {}
        refusal = steps[options["step"]](read_hosts_once(variables["hostvars"]), variables)
        return {"changed": False, "failed": True, "msg": refusal} if refusal else {"changed": False}

    def check_options(self, hostvars: Any, task_vars: Values) -> str:
        problems = option_problems.find_option_problems(hostvars, task_vars["groups"], task_vars)
        return list_problems("Nothing has been changed. These variables are invalid:", problems)

    def check_secrets(self, hostvars: Any, task_vars: Values) -> str:
        problems = option_problems.find_secrets_problems(hostvars, task_vars["groups"])
        return list_problems("Nothing has been changed. The inventory is invalid:", problems)

    def check_machines(self, hostvars: Any, task_vars: Values) -> str:
        groups, heading = task_vars["groups"], "The machines do not meet the inventory's requirements:"
        problems = machine_problems.machine_problems(hostvars, groups, task_vars["ansible_play_hosts_all"])
        if not (refusal := list_problems(heading, problems)):
            # Machines that --limit leaves out are asked before the first change (roles/_common/tasks/security/check_secrets.yml).
            source = plain(RoleVariables("_common", task_vars, self._templar)["_common_secrets_source"])
            refusal = compare_secrets(hostvars, groups, source) or self.check_job(hostvars, task_vars)
        return refusal and f"Nothing has been changed. {refusal}"

    def check_job(self, hostvars: Any, task_vars: Values) -> str:
        problem = describe_discarded(hostvars, task_vars["groups"], task_vars["ansible_play_hosts"], self._templar)
        if problem and run_mode.is_reading():
            warn(f"A deployment would stop here. {problem}")
            return ""
        return problem

    def check_builder(self, hostvars: Any, task_vars: Values) -> str:
        host = task_vars["inventory_hostname"]
        return list_problems(
            f"Nothing has been built. {host} cannot build the packages:",
            machine_problems.find_build_machine_problems(hostvars[host]),
            "To use a different machine, set packages_build_machine to its name.",
        )
