# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps in which the role _common checks the controller's secrets. The rules are in plugin_utils/_plan/deployed_secrets.py."""

from __future__ import annotations

from typing import Any

from ansible.vars.hostvars import HostVarsVars
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import deployed_secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.secrets_owner import record_owner
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import read_hosts_once
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import run_mode
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.stored import StoredSecrets

Values = dict[str, Any]
OPTIONS = {
    "step": {"required": True, "choices": ["choose", "compare", "choose_for_teams", "compare_teams"]},
    "writers": {"type": "list", "elements": "str", "default": []},
}


def refuse(reason: str) -> Values:
    return {"failed": True, "msg": f"Nothing has been changed. {reason}"} if reason else {}


class ActionModule(Action):
    """Secrets are read from the variables, because a callback may log a task's options."""

    _requires_connection = False

    def run(self, tmp: None = None, task_vars: Values | None = None) -> Values:
        super().run(tmp, task_vars)
        _checked, options = self.validate_argument_spec(OPTIONS)
        self.variables = task_vars or {}
        self.hostvars, self.groups = read_hosts_once(self.variables["hostvars"]), self.variables["groups"]
        self.source = self._templar.template(self.variables["_common_secrets_source"])
        self.writers = options["writers"]
        self.only_for = "" if self._task.run_once else self.variables["inventory_hostname"]
        # The teams as this task sees them, because hostvars lacks the variables of a user's play.
        self.own = HostVarsVars(self.variables, self._loader, self.variables["inventory_hostname"])
        steps = {
            "choose": self.choose,
            "compare": self.compare,
            "choose_for_teams": self.choose_for_teams,
            "compare_teams": self.compare_teams,
        }
        return {"changed": False, **steps[options["step"]]()}

    def choose(self) -> Values:
        return {"machines": deployed_secrets.list_witnesses(self.hostvars, self.groups, self.source)}

    def compare(self) -> Values:
        answers = self.variables["_common_witnesses"].get("results", [])
        reason = deployed_secrets.compare_secrets(self.hostvars, self.groups, self.source, answers, self.only_for)
        if reason or self.source["level"] == "none" or self._task.check_mode:
            return refuse(reason)
        store = StoredSecrets(self.source["directory"], self.source["given"])
        # A role's entry point has no preflight, and may install software before it needs a secret.
        if self.only_for and not run_mode.is_reading() and run_mode.discards_files(self.own) and store.missing():
            return refuse(f"{run_mode.describe_discarding(store.missing())}.")
        record_owner(self.hostvars, self.groups, self.source)
        return {}

    def choose_for_teams(self) -> Values:
        asker = self.only_for, self.own
        return {"machines": deployed_secrets.list_unasked_for_teams(self.hostvars, self.groups, self.writers, *asker)}

    def compare_teams(self) -> Values:
        answers = self.variables["_common_team_answers"].get("results", [])
        cluster = self.hostvars, self.groups, self.source
        return refuse(deployed_secrets.compare_teams(*cluster, self.writers, answers, self.only_for, self.own))
