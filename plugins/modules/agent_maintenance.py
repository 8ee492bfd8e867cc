#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: agent_maintenance
version_added: 0.2.0
short_description: (internal) Drain, reactivate or deregister Mesos agents
description:
  - Runs on any machine that can reach the masters and schedulers.
  - A drain first closes the agents, and waits for their one-off and cron tasks. In the end, it warns of moved tasks that do not run.
  - To drain agents, the module has Aurora move its tasks (C(drainHosts)), if there are O(schedulers), and then has Mesos kill the remaining tasks
    (C(DRAIN_AGENT)). It waits until the agents have no tasks, and shows on the terminal how many are left.
  - With the upstream scheduler, an agent that runs a job with an SLA policy is drained with C(slaDrainHosts). If a policy still protects a task after
    O(timeout), the module warns, overrides the policy, and waits for O(timeout) again.
  - If the time runs out otherwise, the agents continue to drain. Run the same task again to continue waiting, or use V(active) to cancel the draining.
options:
  state:
    description:
      - With V(drained), the agents have no tasks and get no new ones.
      - With V(active), they get tasks again.
      - With V(gone), they are deregistered from Mesos. Stop the agents first, because an agent that is V(gone) can never register again under its id.
      - With V(settled), the services run that this run has moved off the agents. Use it after the agents' return.
      - V(recalled) lets V(settled) also wait for the services that an unfinished run has noted on this machine. This run will bring O(agents) back.
      - The action plugin uses the other values. V(checked) checks the free resources, and lists the tasks. V(noted) notes O(moved) on this machine.
        With V(closed), the agents keep their tasks and get no new ones. V(open) undoes V(closed).
    type: str
    choices: [drained, active, gone, settled, recalled, checked, closed, open, noted]
    required: true
  agents:
    description: The names under which the agents are registered. Names unknown to Mesos are skipped with a warning.
    type: list
    elements: str
    required: true
  masters:
    required: true
  schedulers:
    description: The Aurora schedulers, in the same form. Leave it empty if the cluster has no Aurora.
    default: []
  timeout:
    description: Seconds to wait until the agents are drained, or V(settled).
    type: int
    default: 600
  wait:
    description: Seconds to wait for one-off and cron tasks, before O(timeout) begins.
    type: int
    default: 300
    version_added: 3.0.0
  rolling:
    description: Whether V(settled) follows, so that the drain does not wait for the moved tasks.
    type: bool
    default: false
    version_added: 3.0.0
  overload:
    description: Whether to drain the agents even if the others lack the resources for all of their tasks. Some then stay pending, and V(settled) only warns.
    type: bool
    default: false
  strict_sla:
    description: Whether to fail after O(timeout) instead of overriding an SLA policy.
    type: bool
    default: false
    version_added: 1.0.0
  in_turn:
    description:
      - Whether to drain one agent after another.
      - All O(agents) are closed first. Each turn waits until the instances that have moved answer.
      - After a failure, the agents whose drain has not begun are reopened.
    type: bool
    default: false
    version_added: 1.3.0
  routes:
    description: The options C(routes) and C(members) of M(aurora.cluster.route_info), which runs before each turn and after O(wait).
    type: dict
    version_added: 3.0.0
  moved:
    description: Internal. The tasks that the action plugin has seen before the drain.
    type: list
    elements: dict
    version_added: 3.0.0
  overdue:
    description: Internal. The action plugin sets it when O(timeout) is over.
    type: bool
    default: false
    version_added: 1.0.0
extends_documentation_fragment:
  - ansible.builtin.action_common_attributes.flow
  - aurora.cluster.members
  - aurora.cluster.common
attributes:
  action:
    support: full
  async:
    support: none
  bypass_host_loop:
    support: none
"""

EXAMPLES = r"""
- name: Drain the agent
  aurora.cluster.agent_maintenance:
    state: drained
    agents: [agent3]
    masters: "{{ groups['mesos_master'] | aurora.cluster.members(hostvars, 'mesos_master') }}"
    schedulers: "{{ groups['aurora_scheduler'] | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
"""

RETURN = r"""
left:
  description: The agents that are not drained, each with the names of its tasks.
  returned: when O(state=drained)
  type: dict
unknown:
  description: Agents that the leading master does not know. Mesos was not asked to change them.
  returned: success
  type: list
  elements: str
  version_added: 0.3.0
held:
  description: The jobs whose SLA policy protected a task on the agents in the last step.
  returned: when O(state=drained)
  type: list
  elements: str
  version_added: 1.0.0
overridden:
  description: The jobs whose SLA policy was overridden after O(timeout).
  returned: when a policy was overridden
  type: list
  elements: str
  version_added: 1.0.0
waited:
  description: Seconds until the agents were drained, without O(wait).
  returned: when O(state=drained), except in check mode
  type: float
"""

import http.client

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._agents import drain_note, maintenance, moved_tasks, sla
from ansible_collections.aurora.cluster.plugins.module_utils._agents.maintenance_options import OPTIONS
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported


def drain(mesos: maintenance.Mesos, aurora: maintenance.Aurora, state: dict, wanted: dict, only_tell: bool) -> dict:
    """Take one step. The action plugin takes the next, until none is left."""
    names = wanted["agents"]
    begins = maintenance.to_begin(state, names)
    if begins and not wanted["overload"]:
        maintenance.refuse_overload(state, names)
    left = {} if only_tell else maintenance.drain(mesos, aurora, state, names)
    held = aurora.find_policies(list(left)) if left else {}
    if overriding := bool(held and wanted["overdue"]):
        maintenance.override_policies(aurora, held, wanted["strict_sla"])
    # Its tasks are not known before it is back, and it must not be taken for empty.
    left.update({} if only_tell else {name: [] for name in maintenance.returning(state, names)})
    unfinished = any(not maintenance.drained(agent) for agent in maintenance.registered(state, names).values())
    return {"changed": unfinished or overriding, "left": left, "held": sla.list_jobs(held)}


def check(aurora: maintenance.Aurora, state: dict, wanted: dict) -> dict:
    names = wanted["agents"]
    still_open = maintenance.check_batch(state, names, wanted["overload"], wanted["in_turn"])
    busy = [name for name, agent in maintenance.registered(state, names).items() if not maintenance.drained(agent)]
    tasks = moved_tasks.list_tasks(aurora, busy + maintenance.returning(state, names))
    failing = moved_tasks.list_failing(aurora) if tasks else []
    connected = maintenance.list_connected(state, names) if tasks else []
    return {"open": still_open, "tasks": tasks, "failing": failing, "connected": connected}


def change(module: AnsibleModule) -> dict:
    wanted, only_tell = module.params, module.check_mode
    if wanted["state"] == "recalled":
        return {"batches": drain_note.read_batches()}
    if wanted["state"] == "noted":
        drain_note.add_batch(wanted["agents"], wanted["moved"])
        return {"changed": True}
    mesos, aurora = maintenance.Mesos(wanted["masters"]), maintenance.Aurora(wanted["schedulers"])
    state = mesos.state()
    known = {*maintenance.registered(state, wanted["agents"]), *maintenance.returning(state, wanted["agents"])}
    unknown = sorted({*wanted["agents"]} - known)
    if wanted["state"] == "drained":
        return {"unknown": unknown, **drain(mesos, aurora, state, wanted, only_tell)}
    if wanted["state"] == "checked":
        return {"changed": False, **check(aurora, state, wanted)}
    if wanted["state"] == "settled":
        return {"problems": moved_tasks.Watch(aurora, wanted["moved"], state["slaves"], wanted["timeout"]).wait()}
    if wanted["state"] == "open":
        return {"changed": maintenance.set_closed(mesos, state, wanted["agents"], False, only_tell)}
    if wanted["state"] == "closed":
        changed = maintenance.set_closed(mesos, state, wanted["agents"], True, only_tell)
        return {"changed": changed, "tasks": moved_tasks.list_tasks(aurora, wanted["agents"])}
    step = {"active": maintenance.reopen, "gone": maintenance.forget}[wanted["state"]]
    return {"unknown": unknown, "changed": step(mesos, aurora, state, wanted["agents"], only_tell), "left": {}}


@reported
def main() -> None:
    module = AnsibleModule(argument_spec=OPTIONS, supports_check_mode=True)
    try:
        module.exit_json(**change(module))
    except maintenance.Refused as error:
        module.fail_json(msg=str(error), absent=isinstance(error, maintenance.Absent))
    except (OSError, ValueError, http.client.HTTPException) as error:
        module.fail_json(msg=f"{', '.join(module.params['agents'])}: {error}")


if __name__ == "__main__":
    main()
