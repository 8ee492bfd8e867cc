# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps of playbooks/verify.yml: ask the daemons, check each machine's units, and show the result."""

from __future__ import annotations

from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, DAEMONS
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.routes import cluster_routes
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import (
    cluster_members,
    cluster_name,
    setting,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.other_machines import list_looks
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import read_level
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import verdict
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.summary import interfaces
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.deployed_secrets import (
    advise_keeping,
    describe_login,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.held_back import describe_new_proxy
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_of_plays import silent_daemons
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.asked import find_executor
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import read_hosts_once
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.output import show_lines

Values = dict[str, Any]
OPTIONS = {
    "step": {"required": True, "choices": ["daemons", "units", "report"]},
    "components": {"type": "list", "elements": "str"},
    "gone": {"type": "list", "elements": "str", "default": []},
    "unverified": {"type": "list", "elements": "str", "default": []},
    "allow_stale": {"type": "bool", "default": False},
    "election": {"type": "int", "default": 0},
}
HEALTH = "__aurora_cluster_health"  # the registered result of the step daemons
START = "aurora_scheduler_health_timeout"  # the upstream scheduler ends itself, and starts again, when it has lost ZooKeeper
MOST_LOGS = 5  # most others give the same reason
NO_HOSTS = "The aurora_cluster group has no hosts. Run the command in the directory of your ansible.cfg, or specify your inventory with -i."
UNKNOWN_FRAMEWORK = "Whether Aurora's framework is active is unknown, because no master of this inventory shows it."
OPEN = (
    "This cluster has no passwords: anyone who can reach its ports can run programs as root. "
    "Set aurora_cluster_security: tls in the inventory and run aurora.cluster.secure."
)
EMBEDDED = (
    "This cluster uses the embedded scheduler, which is meant for evaluation. To switch to the upstream scheduler and keep your jobs, "
    "set aurora_scheduler_release: 0.25.0 in the inventory and run aurora.cluster.replace_scheduler."
)


class ActionModule(Action):
    def run(self, tmp: None = None, task_vars: Values | None = None) -> Values:
        super().run(tmp, task_vars)
        _checked, options = self.validate_argument_spec(OPTIONS)
        self.variables = task_vars or {}
        self.hostvars, self.groups = read_hosts_once(self.variables["hostvars"]), self.variables["groups"]
        self.host = self.variables["inventory_hostname"]
        steps = {"daemons": self.ask_daemons, "units": self.check_units, "report": self.report}
        return {"changed": False, **steps[options["step"]](options)}

    def ask_daemons(self, options: Values) -> Values:
        if not self.groups.get("aurora_cluster"):
            return {"problems": [NO_HOSTS]}
        if self._task.check_mode:
            return {"skipped": True}
        components = DAEMONS if options["components"] is None else options["components"]
        groups = {
            name: [host for host in self.groups.get(name, []) if host not in options["gone"]] for name in components
        }
        start = int(str(setting(self.hostvars, self.groups, START)))
        arguments = {
            "members": cluster_members(groups, self.hostvars),
            "routes": cluster_routes(self.hostvars, self.groups),
            "work": True,
            "allow_stale": options["allow_stale"],
            "timeout": max(options["election"], start if "aurora_scheduler" in components else 0),
            "registry_timeout": start,
        }
        state = self._execute_module("aurora.cluster.cluster_state", arguments, task_vars=self.variables)
        return {**state, "silent": silent_daemons(state.get("members", {}))[:MOST_LOGS]}

    def check_units(self, options: Values) -> Values:
        is_whole, own = options["components"] is None, self.variables["group_names"]
        with_units = {*own, "cluster_monitoring"} - {*options["unverified"]}  # monitoring has units outside its group
        arguments = {
            "components": [name for name in (COMPONENTS if is_whole else options["components"]) if name in with_units],
            "executor": find_executor(self.hostvars, self.groups, self.host) if is_whole else "",
            "proxy": True,
            "timeout": setting(self.hostvars, self.groups, START),
        }
        if "mesos_slave" in own:
            arguments["work_dir"] = setting(self.hostvars, self.groups, "mesos_slave_work_dir", self.host)
        return dict(self._execute_module("aurora.cluster.component_units", arguments, task_vars=self.variables))

    def report(self, options: Values) -> Values:
        state, pages = self.variables.get(HEALTH, {}), interfaces(self.groups, self.hostvars)
        is_partial = self._task.check_mode or options["components"] is not None or bool(options["gone"])
        notes = [*verdict.warn_of_proxies(self.hostvars, self.groups), *state.get("failed_launches", [])]
        if state.get("framework") == "unknown" and not is_partial:
            notes.append(UNKNOWN_FRAMEWORK)
        if pages:
            notes.append(describe_login(self.hostvars, self.host))
        if not self._task.check_mode:
            notes.append(advise_keeping(self.hostvars, self.groups, self.host))
            notes.append(describe_new_proxy(self.hostvars, self.groups))
        if read_level(self.variables, self._templar) == "none" and self.groups.get("mesos_slave"):
            notes.append(OPEN)
        wanted = [look.get("wanted", {}) for look in list_looks(self.hostvars, self.groups, "aurora_scheduler")]
        if "embedded" in str(next((one["programs"] for one in wanted if "programs" in one), "")):
            notes.append(EMBEDDED)
        lines = [*verdict.conclude_run(cluster_name(self.groups, self.hostvars), state, is_partial), *pages]
        notes = list(filter(None, notes))
        return show_lines([*lines, "", *notes] if notes else lines)
