# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Hold a drain back while it would take the last healthy instance of a route. The parameters are the options of the module route_info."""

from __future__ import annotations

import http.client
import time
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils import _leader
from ansible_collections.aurora.cluster.plugins.module_utils._agents import maintenance, reconciliation, routes
from ansible_collections.aurora.cluster.plugins.module_utils._agents.capacity import open_to_tasks

PAUSE = 1
TAKING_OVER = 120  # seconds in which another master or scheduler has to lead
ERRORS = (maintenance.Refused, _leader.Absent, _leader.Declined, OSError, ValueError, http.client.HTTPException)


def look_ahead(params: dict[str, Any], waited: float) -> list[tuple[str, routes.Outlook]]:
    """Return the outlook of each drain for each route, with the words for a last instance."""
    members = params["members"]
    servers, errors = routes.ask_balancers(members["cluster_balancer"])
    if not servers:
        raise ValueError(f"No balancer answers: {'; '.join(errors)}")
    agents = maintenance.Mesos(members["mesos_master"]).state()["slaves"]
    open_agents = {agent["hostname"] for agent in agents if open_to_tasks(agent)}
    jobs: dict[str, list[dict[str, Any]]] = {}
    for task in reconciliation.wanted(_leader.Leader(members["aurora_scheduler"], 0)):
        jobs.setdefault("{role}/{environment}/{name}".format_map(task["assignedTask"]["task"]["job"]), []).append(task)
    since = time.time() - params["timeout"]
    return [
        (
            f"Draining {', '.join(leaving)} takes the last healthy instance of the route {route['name']} ({route['job']}).",
            routes.foresee(tasks, servers.get(route["backend"], ()), leaving, open_agents, since, waited),
        )
        for route in params["routes"]
        if (tasks := jobs.get(route["job"]))
        for leaving in ([params["agents"]] if params["together"] else [[agent] for agent in params["agents"]])
    ]


def prepare_drain(module: AnsibleModule) -> None:
    params, began = module.params, time.monotonic()
    timeout = 0 if module.check_mode else params["timeout"]
    while True:
        waited = time.monotonic() - began
        try:
            outlooks = look_ahead(params, waited)
            if waited >= timeout or not any(outlook.wait for _words, outlook in outlooks):
                break
        except ERRORS as error:
            if waited >= min(timeout, TAKING_OVER) or not isinstance(error, (maintenance.Absent, _leader.Absent)):
                module.warn(f"Cannot tell whether a drain takes the last instance of a route. {error}")
                return
        time.sleep(PAUSE)
    for words, outlook in outlooks:
        if outlook.last and outlook.coming and timeout and not params["overload"]:
            module.fail_json(
                msg=f"{words} These instances do not answer after {waited:.0f} s: {', '.join(outlook.coming)}. The drain has not begun. "
                "Find the reason with `aurora job status`, or drain anyway with -e mesos_slave_drain_overload=true."
            )
        if outlook.last:
            module.warn(f"{words} Its requests fail unless an instance answers on another agent.")
