# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps of playbooks/plays/tasks/hold_back.yml. The rules are in plugin_utils/_plan/held_back.py."""

from __future__ import annotations

from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import VariableLayer
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import DEPLOYED_PROXY
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import HELD_BACK, KEPT, LEVEL
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import held_back
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.deployed_secrets import list_team_writers
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import read_hosts_once

Values = dict[str, Any]
ANSWERS = "__aurora_cluster_answers"  # as an option, the result of a timeout would cause a deprecation warning
OPTIONS = {
    "step": {"required": True, "choices": ["choose", "ask", "decide", "record"]},
    "deploys": {"type": "bool", "default": False},
    "brings": {"type": "list", "elements": "str", "default": []},
    "survey": {"type": "dict"},
    "results": {"type": "list", "elements": "dict", "default": []},
    "timeout": {"type": "raw"},
    "facts": {"type": "dict"},
}


class ActionModule(Action):
    def run(self, tmp: None = None, task_vars: Values | None = None) -> Values:
        super().run(tmp, task_vars)
        _checked, options = self.validate_argument_spec(OPTIONS)
        steps = {"choose": self.choose, "ask": self.ask, "decide": self.decide, "record": self.record}
        return {"changed": False, **steps[options["step"]](options, task_vars or {})}

    def choose(self, options: Values, task_vars: Values) -> Values:
        groups, holds_level = task_vars["groups"], not options["deploys"]
        deployed = list_team_writers(options["brings"], task_vars["ansible_run_tags"], task_vars["ansible_skip_tags"])
        # The schedulers change together, because clients must reach whichever leads.
        if not set(groups.get(held_back.SCHEDULER, [])) <= set(task_vars["ansible_play_hosts_all"]):
            deployed = [component for component in deployed if component != held_back.SCHEDULER]
        level = self._templar.template(task_vars.get(LEVEL, ""))
        candidates = held_back.choose_candidates(groups, level, deployed, holds_level)
        machines = [*candidates[held_back.SCHEDULER], *candidates[held_back.AGENT]]
        return {"machines": machines, "candidates": candidates, "deployed": deployed, "holds_level": holds_level}

    def ask(self, options: Values, task_vars: Values) -> Values:
        answers = held_back.index_answers(options["results"])
        if self._task.delegate_to != held_back.find_next(task_vars["groups"], options["survey"]["candidates"], answers):
            return {"skipped": True}
        try:
            answer = self._execute_module("aurora.cluster.machine_info", {}, task_vars=task_vars)
        except AnsibleError as error:  # the next machine can tell, and the playbook reports this one later
            return {"msg": str(error)}
        # With the facts, Ansible keeps the Python that it has discovered.
        return {key: answer[key] for key in ("lacking", "protections", "proxy_port", "ansible_facts") if key in answer}

    def decide(self, options: Values, task_vars: Values) -> Values:
        survey, results = options["survey"], task_vars[ANSWERS].get("results", [])
        hostvars = read_hosts_once(task_vars["hostvars"])
        held = held_back.list_held_back(results, hostvars, survey["deployed"], survey["holds_level"])
        answers = held_back.index_answers(results)
        facts: dict[str, Values] = {}
        if held or task_vars.get(HELD_BACK):  # an earlier playbook of this command may have set it
            for host in task_vars["groups"]["aurora_cluster"]:
                facts[host] = {HELD_BACK: held, KEPT: answers.get(host, {}).get("protections", [])}
        for host, answer in answers.items():
            if answer.get("proxy_port") is not None:  # the inventory may name a port that is not deployed yet
                facts.setdefault(host, {})[DEPLOYED_PROXY] = answer["proxy_port"]
            if "timedout" in answer and options["timeout"] is not None:  # later plays do not wait for it again
                facts.setdefault(host, {})["_common_machine"] = {"exceeded": options["timeout"]}
        return {"facts": facts}

    def record(self, options: Values, _task_vars: Values) -> Values:
        self.register_host_variables(options["facts"], VariableLayer.EPHEMERAL_FACT)
        return {}
