# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps in which a role in a user's play gets its plan. roles/_common/tasks/rollout/standalone.yml registers the result of each step for the next.

Each host checks and describes itself, because hostvars lacks a role's parameters. The step `plan` reports the errors of all hosts together.
"""

from __future__ import annotations

import time
from typing import Any

from ansible.errors import AnsibleActionFail, AnsibleConnectionFailure
from ansible.utils.display import Display
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, DAEMONS, ENSEMBLES
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import members, setting
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.groups import LEAVING_GROUP
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.looks import find_look
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.client_ports import cuts_off_ensembles
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.first_start import explain_unseen_servers
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import expect_restarts
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.losses import is_new_ensemble, judge_ensemble
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.own_play import Play, plan_play
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.plan import is_confirmed
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rollout import list_batches
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import read_rows
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import join_names
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.unfinished import refuse_other_runs
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.ways_out import CHOOSE_HISTORY
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.role_machine import (
    build_questions,
    judge_machine,
    would_get_names,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.role_parameters import (
    list_bad_values,
    list_unshared_settings,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.role_place import (
    check_group,
    check_names,
    compare_check_modes,
    describe_colocation,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.component_action import (
    ComponentAction,
    component_looks,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.variables import RoleVariables

Values = dict[str, Any]
CHECKED, LOOKED, PEERS, PLAN = "_common_checked", "_common_looked", "_common_peers", "_common_plan"
ELECTION, PAUSE = 30, 3  # seconds
MOST_LOCKS = 5  # playbooks lock every machine of their run, so a few machines of a large group are enough


def select_companions(hosts: list[str], task_vars: Values) -> list[str]:
    """Return those of the hosts that have begun this call of the role together with this host. A `when` may leave out others."""
    checked, hostvars = task_vars[CHECKED], task_vars["hostvars"]
    if not checked["in_step"]:
        return [host for host in hosts if host == task_vars["inventory_hostname"]]
    return [host for host in hosts if hostvars[host].get(CHECKED, {}).get("call") == checked["call"]]


def list_peers(role: str, task_vars: Values) -> list[str]:
    """Return the members of an ensemble that do not describe themselves now."""
    groups = task_vars["groups"]
    if role not in ENSEMBLES or task_vars["inventory_hostname"] not in groups.get(role, []):
        return []
    companions = select_companions(
        [host for host in groups[role] if host in task_vars["ansible_play_batch"]], task_vars
    )
    return [host for host in dict.fromkeys([*groups[role], *groups.get(LEAVING_GROUP, [])]) if host not in companions]


def list_members(role: str, group: list[str], looks: Values, hostvars: Any) -> list[Values]:
    """Return where an ensemble answers. The deployed port may have come from a role's parameter."""
    found: list[Values] = members(group, hostvars, role)
    for member in found:
        settings = looks.get(member["host"], {}).get("settings") or {}
        port = settings.get(COMPONENTS[role].port_setting) or ""
        if port.isdigit() and int(port) not in member["ports"]:
            member["ports"].insert(0, int(port))
    return found


def is_waiting(seen: Values) -> bool:
    return seen["answer"] is not None and not seen["answer"]["healthy"]


def find_first_looks(role: str, peers: list[str], hostvars: Any) -> Values:
    """Return the looks by which a quicker host has begun a new ensemble. Its state must not count as that of a survivor."""
    for peer in peers:
        if looks := hostvars[peer].get(PLAN, {}).get("founds", {}).get(role):
            return {host: plain(looks[host]) for host in peers if host in looks}
    return {}


def is_bare(seen: Values) -> bool:
    return seen["settings"] is None and seen["state"] is False


def list_objections(hosts: list[str], dropped: list[str], task_vars: Values) -> list[str]:
    """Return each error of the earlier steps once, with its hosts."""
    found = {"cannot be inspected; see the error above": select_companions(dropped, task_vars)}
    for host in hosts:
        for objection in task_vars["hostvars"][host][LOOKED]["objections"]:
            found.setdefault(objection, []).append(host)
    return [f"{join_names(names)}: {objection}" for objection, names in found.items() if names]


def refuse(role: str, reasons: list[str]) -> None:
    if reasons:
        lines = "".join(f"\n- {reason}" for reason in reasons)
        raise AnsibleActionFail(
            f"Nothing has been changed by the role {role} on these hosts. It cannot continue:{lines}"
        )


class ActionModule(ComponentAction):
    def run(self, tmp: None = None, task_vars: Values | None = None) -> Values:
        super().run(tmp, task_vars)
        steps = {
            "check": self.check_host,
            "look": self.inspect_host,
            "peer": self.inspect_peer,
            "first_start": self.judge_first_start,
            "compare": self.compare_histories,
            "plan": self.make_plan,
            "batches": self.make_batches,
            "pause": self.pause,
        }
        spec = {"role": {"required": True, "choices": [*COMPONENTS]}, "step": {"required": True, "choices": [*steps]}}
        _checked, given = self.validate_argument_spec(spec)
        return {"changed": False, **steps[given["step"]](given["role"], task_vars or {})}

    def check_host(self, role: str, task_vars: Values) -> Values:
        variables = RoleVariables(role, task_vars, self._templar)
        errors = check_group(role, variables) or list_bad_values(role, task_vars, variables)
        errors += compare_check_modes(self._task.check_mode, variables)
        for warning in [*list_unshared_settings(role, task_vars), *describe_colocation(task_vars, variables)]:
            Display().warning(warning)
        if not errors and role in DAEMONS and role not in task_vars["group_names"]:
            Display().warning(
                f"{task_vars['inventory_hostname']} is not in the group {role}, so other roles and playbooks ignore this daemon"
            )
        strategy = self._templar.template(self._task.get_play().strategy)
        return {
            "call": self._task._uuid,
            "in_step": strategy.endswith(("linear", "debug")),
            "errors": errors,
            "questions": {} if errors else build_questions(role, variables),
        }

    def inspect_host(self, role: str, task_vars: Values) -> Values:
        machine, errors = task_vars["_common_machine"], list(task_vars[CHECKED]["errors"])
        if machine["problem"]:
            errors.append(
                f"cannot be inspected. Fix that, or leave it out with --limit: {machine['problem']['reason']}"
            )
        elif refusal := refuse_other_runs({task_vars["inventory_hostname"]: machine.get("deployed_with", {})}):
            errors.append(refusal)
        variables = RoleVariables(role, task_vars, self._templar)
        if not errors and machine["user"]["id"] != 0:  # another user can neither inspect nor change a member
            errors = judge_machine(role, task_vars, variables, None).refusals
        if not errors and not would_get_names(task_vars):
            errors = check_names(role, variables, machine)
        if errors:
            return {"objections": errors, "peers": []}
        answer = self.look_after_election(role, task_vars)
        host = task_vars["inventory_hostname"]
        for seen in component_looks(answer) if would_get_names(task_vars) else []:
            expect_restarts({host: seen}, task_vars["hostvars"])
        verdict = judge_machine(role, task_vars, variables, next(iter(component_looks(answer)), None))
        for warning in verdict.warnings:
            Display().warning(warning)
        if verdict.refusals:  # these also explain a look that has failed
            return {"objections": verdict.refusals + answer.get("objections", []), "peers": []}
        return {**answer, "peers": list_peers(role, task_vars)}

    def look_after_election(self, role: str, task_vars: Values) -> Values:
        component, options = self.build_component({"role": role}, task_vars)
        answer = self.look_at(component, options, task_vars)
        # The role before may just have restarted a leader. Members that do not serve would all restart together.
        deadline = time.monotonic() + (ELECTION if COMPONENTS[role].needs else 0)
        while any(map(is_waiting, component_looks(answer))) and time.monotonic() < deadline:
            time.sleep(PAUSE)
            answer = self.look_at(component, options, task_vars)
        return answer

    def inspect_peer(self, role: str, task_vars: Values) -> Values:
        """Look at the delegate with this host's description. So only what all members share counts as wanted, and no fact is set."""
        component, options = self.build_component({"role": role}, task_vars)
        ask = {
            **(component.about["ask"] if component else {}),
            "host": task_vars["__peer"],
            "address": task_vars["__peer"],
        }
        try:
            answer = self.look_at(component, {**options, "ask": ask}, task_vars)
        except AnsibleConnectionFailure as error:
            answer = {"msg": str(error)}
        for seen in component_looks(answer):
            seen["wanted"]["identity"] = [item for item in seen["wanted"]["identity"] if "operation" in item]
            return {"seen": seen}
        return {"reason": f"{task_vars['__peer']} cannot be inspected: {answer.get('msg')}"}

    def judge_first_start(self, role: str, task_vars: Values) -> Values:
        peers = plain(task_vars["__zookeeper_peers"]["results"])
        if warning := explain_unseen_servers(task_vars["inventory_hostname"], peers):
            Display().warning(warning)
        looks = [plain(find_look(task_vars, role)), *(peer["seen"] for peer in peers if "seen" in peer)]
        return {"is_new": is_new_ensemble(looks, task_vars["groups"][role])}

    def compare_histories(self, role: str, task_vars: Values) -> Values:
        host, peers = task_vars["inventory_hostname"], plain(task_vars["_common_outsiders"].get("results", []))
        looks = {peer["__peer"]: peer["seen"] for peer in peers if "seen" in peer}
        looks[host] = plain(find_look(task_vars, role))
        if doubt := judge_ensemble(role, looks, plain(task_vars["groups"][role])).doubted.get(host):
            raise AnsibleActionFail(f"{host}: {role} was not started, because it {doubt}. {CHOOSE_HISTORY}")
        return {}

    def make_plan(self, role: str, task_vars: Values) -> Values:
        hostvars, groups = task_vars["hostvars"], dict(task_vars["groups"])
        hosts = select_companions(task_vars["ansible_play_batch"], task_vars)
        dropped = sorted(set(task_vars["ansible_play_hosts_all"]).difference(task_vars["ansible_play_hosts"]))
        refuse(role, list_objections(hosts, dropped, task_vars))

        if not set(hosts) <= set(groups.get(role, [])):  # see role_place.py
            groups[role] = hosts if role in ENSEMBLES else list(task_vars["ansible_play_batch"])
        group, peers = groups[role], plain(task_vars[PEERS].get("results", []))
        looks = {host: plain(find_look(hostvars[host], role)) for host in hosts}
        for peer in peers:
            if "seen" in peer and (peer["__peer"] in group or peer["seen"]["settings"] is not None):
                looks[peer["__peer"]] = peer["seen"]
        if role not in ENSEMBLES:  # no quorum depends on a host that left the play before our roles
            dropped = [host for host in dropped if CHECKED in hostvars[host]]
        play = Play(role, hosts, dropped=[host for host in dropped if host in group])
        play.confirmed = is_confirmed(hostvars, groups, hosts)
        if not task_vars[CHECKED]["in_step"]:
            play.unordered = sorted(set(task_vars["ansible_play_batch"]).intersection(group).difference(hosts))
            if role in ENSEMBLES and is_bare(looks[hosts[0]]):
                looks |= find_first_looks(role, play.unordered, hostvars)
        if role == "zookeeper" and role in task_vars["group_names"]:
            play.cuts_off = cuts_off_ensembles(looks, self.read_client_ports(task_vars), groups)
        plan = plan_play(play, looks, groups)
        if plan["refusals"]:
            refuse(role, plan["refusals"] + [peer["reason"] for peer in peers if "reason" in peer])
        ensemble = group if role in ENSEMBLES else []
        return {
            **plan,
            "locked": sorted(looks)[:MOST_LOCKS],
            "founds": {role: looks} if ensemble and play.unordered and all(map(is_bare, looks.values())) else {},
            "members": list_members(role, ensemble, looks, hostvars) if ensemble else [],
            "looks": [looks[host] for host in ensemble if host in looks],
        }

    def read_client_ports(self, task_vars: Values) -> Values:
        """Return the wanted port of each ZooKeeper server. A role's parameter holds for all servers."""
        name, groups = "zookeeper_client_port", task_vars["groups"]
        ports = {host: setting(task_vars["hostvars"], groups, name, host) for host in groups["zookeeper"]}
        own = RoleVariables("zookeeper", task_vars, self._templar)[name]
        return ports if own == ports[task_vars["inventory_hostname"]] else dict.fromkeys(ports, own)

    def make_batches(self, role: str, task_vars: Values) -> Values:
        serial = 1
        if role == "mesos_slave":
            if "_run_rollout" in task_vars:  # the play has `serial`, or each agent would skip each other batch
                return {"batches": [list(task_vars["ansible_play_batch"])]}
            serial = plain(RoleVariables(role, task_vars, self._templar)["mesos_slave_serial"])
        facts = plain(self._templar.template(task_vars["__aurora_cluster_plan"])["rows"])
        rows = read_rows(fact for fact in facts if fact["component"] == role)
        return {"batches": list_batches(rows, task_vars["hostvars"], serial)}

    def pause(self, _role: str, task_vars: Values) -> Values:
        """Ansible's module pause does not work with the strategy free, and wait_for would need a connection."""
        time.sleep(int(self._templar.template(task_vars["aurora_cluster_pause_between_members"])))
        return {}
