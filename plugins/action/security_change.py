# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps of playbooks/secure.yml and rotate.yml on the controller. The rules are in secure.py and rotation.py of plugin_utils/_plan."""

from __future__ import annotations

from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import rotation
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.plan import PLAN, security_change
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.variables import RoleVariables
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import read_hosts_once
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.output import show_lines
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import run_mode

Values = dict[str, Any]
CHANGE, ROTATION = "_common_change", "_common_rotation"  # the registered results
OPTIONS = {
    "step": {"required": True, "choices": ["plan", "check_rotation", "plan_rotation", "replace", "report"]},
    "over_tasks": {"type": "bool", "default": False},
}
UNCHANGED = "All passwords are set in aurora_cluster_secrets, and none of them has changed. Change them there, then run this playbook again."


class ActionModule(Action):
    _requires_connection = False

    def run(self, tmp: None = None, task_vars: Values | None = None) -> Values:
        super().run(tmp, task_vars)
        _checked, options = self.validate_argument_spec(OPTIONS)
        self.variables, self.over_tasks = task_vars or {}, options["over_tasks"]
        self.hostvars, self.hosts = read_hosts_once(self.variables["hostvars"]), self.variables["ansible_play_hosts"]
        self.common = RoleVariables("_common", self.variables, self._templar)
        self.source = plain(self.common["_common_secrets_source"])
        steps = {
            "plan": self.plan,
            "check_rotation": self.check_rotation,
            "plan_rotation": self.plan_rotation,
            "replace": self.replace,
            "report": self.report,
        }
        return {"changed": False, **steps[options["step"]]()}

    def plan(self) -> Values:
        identity = plain(self.common["_common_secrets"]).get("identity", "")
        return security_change(self.hostvars, self.hosts, self.source["level"], identity, self.source["directory"])

    def check_rotation(self) -> Values:
        change = self.plan()
        generated = rotation.list_generated(self.variables["groups"], self.source["given"])
        refusals = list(change["unsettled"])
        if not (generated or change["to_do"] or self.variables[PLAN]["resumes"]):
            refusals.append(UNCHANGED)
        if not self.over_tasks:
            refusals += change["ending"]
        return {"refusals": refusals, "generated": generated, "differs": change["to_do"]}

    def plan_rotation(self) -> Values:
        generated, differs = self.variables[CHANGE]["generated"], self.variables[CHANGE]["differs"]
        plan = rotation.plan_rotation(self.hostvars, self.hosts, self.source, generated, differs, self.over_tasks)
        if plan["renew"] and run_mode.discards_files(self.hostvars[self.variables["inventory_hostname"]]):
            remedy = "aurora.cluster.secrets -e secrets_rotate=all"
            plan["refusals"] = [run_mode.describe_discarding(plan["renew"], remedy)]
        return plan

    def replace(self) -> Values:
        if not self._task.check_mode:
            rotation.replace_passwords(self.variables[ROTATION], plain(self.common["_common_secrets_options"]))
        return {"changed": True}

    def report(self) -> Values:
        return show_lines(rotation.describe_rotation(self.variables[ROTATION], self._task.check_mode))
