# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps of playbooks/plays/plan.yml and of the playbook plan. The rules are in plugin_utils/_plan."""

from __future__ import annotations

import time
from typing import Any

from ansible.plugins.action import VariableLayer
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import cluster_name
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.other_machines import find_given
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import cut_off, guards
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.deployed_secrets import list_team_writers
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.held_back import warn_of_held_back
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.plan import PLAN, cluster_plan
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.questions import has_pending_changes, report_plan
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import read_hosts_once
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.output import show_lines
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.result_files import clear_result, write_result

Values = dict[str, Any]
OPTIONS = {
    "step": {"required": True, "choices": ["begin", "make", "conclude"]},
    "file": {"type": "path"},
    "components": {"type": "list", "elements": "str", "default": []},
    "operation": {"type": "str", "default": ""},
    "recover": {"type": "dict", "default": {}},
    "changes": {"type": "bool"},
    **{name: {"type": "bool", "default": False} for name in ("restart", "gone", "writes_hosts", "tagged")},
    **{name: {"type": "bool", "default": True} for name in ("planned", "configures")},
}


class ActionModule(Action):
    _requires_connection = False

    def run(self, tmp: None = None, task_vars: Values | None = None) -> Values:
        super().run(tmp, task_vars)
        _checked, options = self.validate_argument_spec(OPTIONS)
        variables = task_vars or {}
        steps = {"begin": self.begin, "make": self.make, "conclude": self.conclude}
        return {"changed": False, **steps[options["step"]](options, read_hosts_once(variables["hostvars"]), variables)}

    def begin(self, options: Values, _hostvars: Any, _task_vars: Values) -> Values:
        return clear_result("plan_file", options["file"])

    def make(self, options: Values, hostvars: Any, task_vars: Values) -> Values:
        tags = task_vars["ansible_run_tags"], task_vars["ansible_skip_tags"]
        plan = cluster_plan(
            hostvars,
            task_vars["groups"],
            task_vars["ansible_play_hosts"],
            options["components"],
            restart=dict.fromkeys(options["components"], "requested") if options["restart"] else {},
            operation=options["operation"],
            gone=options["gone"],
            recover=options["recover"],
            writes_hosts=options["writes_hosts"] and (not options["tagged"] or cut_off.writes_hosts(*tags)),
        )
        has_work = plan["to_do"] if options["changes"] is None else options["changes"]
        configured = plan["configured"] if options["planned"] and options["configures"] else []
        then = {
            "locks": bool(has_work) and not self._task.check_mode,
            "refusals": plan["refusals"] if options["planned"] else [],
            "team_writers": list_team_writers(configured, *tags),
        }
        acts = has_work and options["planned"] and not plan["refusals"]
        restarts = acts and list_team_writers([guards.SCHEDULER], *tags)  # unless the tags leave out the schedulers
        facts = {
            guards.RESTARTING: guards.list_restarting(plan, hostvars) if restarts else [],
            PLAN: plain(plan),
            "__aurora_cluster_planned": time.time(),
            "__aurora_cluster_locks": any(then.values()),
        }
        self.register_host_variables(facts, VariableLayer.EPHEMERAL_FACT)
        if options["file"] and then["refusals"]:  # the run ends before the step conclude
            self.write(options["file"], plan, hostvars, task_vars)
        return then

    def conclude(self, options: Values, hostvars: Any, task_vars: Values) -> Values:
        if options["file"] and (plan := find_given(hostvars, hostvars, PLAN)):
            self.write(options["file"], plan, hostvars, task_vars)
        warnings = self.list_warnings(hostvars, task_vars)
        return {**(show_lines(warnings) if warnings else {}), "is_pending": has_pending_changes(hostvars)}

    def list_warnings(self, hostvars: Any, task_vars: Values) -> list[str]:
        first = (task_vars["groups"].get("aurora_cluster") or [task_vars["inventory_hostname"]])[0]
        return warn_of_held_back(hostvars[first])

    def write(self, file: str, plan: Values, hostvars: Any, task_vars: Values) -> None:
        result = {**report_plan(plain(plan)), "warnings": self.list_warnings(hostvars, task_vars)}
        write_result(file, cluster_name(task_vars["groups"], hostvars), result)
