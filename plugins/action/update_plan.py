# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The decisions of the playbook update_machines, which registers the result of each step for the next."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from ansible.utils.display import Display
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import (
    cluster_members,
    cluster_name,
    members,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.drain_record import open_record
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import machine_updates, machines
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import read_hosts_once

Values = dict[str, Any]
CHOSEN, STARTED = "__aurora_cluster_chosen", "__aurora_cluster_started"


class ActionModule(Action):
    def run(self, tmp: None = None, task_vars: Values | None = None) -> Values:
        result = super().run(tmp, task_vars)
        steps = {
            "start": self.start,
            "list": self.list_updates,
            "plan": self.plan,
            "next": self.find_next_step,
            "wait": self.wait_for_tasks,
        }
        _checked, self.options = self.validate_argument_spec(
            {"step": {"choices": list(steps), "required": True}, "ignored": {"type": "list", "default": []}}
        )
        self.variables = task_vars or {}
        self.host, self.groups = self.variables["inventory_hostname"], self.variables["groups"]
        self.hostvars = read_hosts_once(self.variables["hostvars"])
        return {**result, **steps[self.options["step"]]()}

    def call(self, module: str, **arguments: object) -> Values:
        return self._execute_module(f"aurora.cluster.{module}", plain(arguments), task_vars=self.variables)

    def start(self) -> Values:
        now = datetime.now().isoformat()
        return {
            "time": now,
            "passed": machine_updates.list_passed_deadlines(self.variables[CHOSEN], self.hostvars, now),
        }

    def list_updates(self) -> Values:
        options = machine_updates.read_options(self.hostvars[self.host], self.variables[STARTED]["time"])
        if "hosts_block" in self.variables:
            block = self._templar.template(self.variables["hosts_block"])
        else:
            block = cluster_name(self.groups, self.hostvars)
        selection = {name: options[name] for name in ("only_security", "versions", "release")}
        return {**self.call("machine_updates", refresh=True, hosts_block=block, **selection), "options": options}

    def plan(self) -> Values:
        state = self.call("cluster_state", members=cluster_members(self.groups, self.hostvars))
        if state.get("failed"):
            return state
        return machine_updates.machine_plan(self.variables[CHOSEN], self.hostvars, self.groups, state)

    def find_next_step(self) -> Values:
        row = self.variables[machine_updates.PLAN]["rows"][self.host]
        selection = {name: row["wish"][name] for name in ("only_security", "versions")}
        if row["packages"] is not None:
            selection["packages"] = row["packages"]
        facts = self.call("machine_updates", release=row["release"], **selection)
        if facts.get("failed"):
            return facts
        step = machines.next_step(row, facts)
        if step["reboot"] and facts["inhibitors"]:
            return {"failed": True, "msg": f"{self.host}: {' '.join(facts['inhibitors'])}"}
        return {**step, "boot_id": facts["computer"][:36]}

    def wait_for_tasks(self) -> Values:
        with open_record() as record:
            excused = [" ".join(name.rsplit("/", 1)) for name in record.excused]  # as aurora_reconciliation names them
        daemons = {
            option: members(self.groups[component], self.hostvars, component)
            for option, component in (("schedulers", "aurora_scheduler"), ("masters", "mesos_master"))
        }
        answer = self.call("aurora_reconciliation", ignored=[*self.options["ignored"], *excused], **daemons)
        if answer.get("failed") or not answer["waiting"]:
            return answer
        message = f"These tasks do not run after the update: {', '.join(answer['waiting'])}."
        rows = [self.variables[machine_updates.PLAN]["rows"][host] for host in self.variables["ansible_play_batch"]]
        drained = [row for row in rows if row["drain"]]
        if not (drained and all(row["wish"]["overload"] for row in drained)):
            return {**answer, "failed": True, "msg": message}
        Display().warning(message)
        return answer
