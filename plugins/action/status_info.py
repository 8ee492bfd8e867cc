# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Asks one machine about the whole cluster, or a machine about its own view of an outage. Also writes status_file."""

from __future__ import annotations

from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.routes import cluster_routes
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import cluster_members, cluster_name
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import answers
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import read_hosts_once
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.result_files import clear_result, write_result

Values = dict[str, Any]
# The documented keys of the filter cluster_status.
FIELDS = (
    *("headline", "problems", "advice", "symptoms", "unchecked", "warnings"),
    *("machines", "components", "agents", "routes", "certificates", "backup_problem", "text"),
)


class ActionModule(Action):
    def run(self, tmp: None = None, task_vars: Values | None = None) -> Values:
        super().run(tmp, task_vars)
        steps = {
            "cluster": self.ask_cluster,
            "routes": self.ask_routes,
            "outage": self.examine_outage,
            "ensembles": self.try_ensembles,
            "begin": self.begin,
            "write": self.write,
        }
        options = {"step": {"required": True, "choices": [*steps]}, "file": {"type": "path"}}
        _checked, given = self.validate_argument_spec(options)
        self.file = given["file"]
        variables = task_vars or {}
        return steps[given["step"]](read_hosts_once(variables["hostvars"]), variables)

    def call(self, module: str, task_vars: Values, **options: object) -> Values:
        return dict(self._execute_module(f"aurora.cluster.{module}", options, task_vars=task_vars))

    def ask_cluster(self, hostvars: Any, task_vars: Values) -> Values:
        members, routes = cluster_members(task_vars["groups"], hostvars), cluster_routes(hostvars, task_vars["groups"])
        return self.call("cluster_state", task_vars, members=members, routes=routes, work=True)

    def ask_routes(self, hostvars: Any, task_vars: Values) -> Values:
        members, routes = cluster_members(task_vars["groups"], hostvars), cluster_routes(hostvars, task_vars["groups"])
        return self.call("route_info", task_vars, members=members, routes=routes) if routes else {}

    def examine_outage(self, hostvars: Any, task_vars: Values) -> Values:
        host, examined = task_vars["inventory_hostname"], task_vars["ansible_play_hosts"]
        members = answers.list_members_to_reach(hostvars, task_vars["groups"], host, examined)
        return self.call("outage_info", task_vars, members=members, units=answers.list_units_to_examine(hostvars, host))

    def try_ensembles(self, hostvars: Any, task_vars: Values) -> Values:
        members = answers.list_members_to_reach(hostvars, task_vars["groups"], task_vars["inventory_hostname"])
        return self.call("outage_info", task_vars, members=members)

    def begin(self, _hostvars: Any, _task_vars: Values) -> Values:
        return clear_result("status_file", self.file)

    def write(self, hostvars: Any, task_vars: Values) -> Values:
        status = plain(task_vars["__aurora_cluster_status"])
        result = {"healthy": not status["problems"], **{field: status[field] for field in FIELDS}}
        write_result(self.file, cluster_name(task_vars["groups"], hostvars), result)
        return {"changed": False}
