# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find machines that were cloned from an agent's disk. Their settings have the original's name, so a drain by that name would hit the original."""

from __future__ import annotations

import shlex
from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError

from .endpoints import Groups, Hostvars, agent_names
from .looks import find_look, find_look_at

AGENT = "mesos_slave"


def name_id_file(settings: Mapping[str, Any]) -> str:
    """Return the quoted path of the link to an agent's id. Without the link, the agent registers as a new agent."""
    return shlex.quote(f"{settings['work_dir']}/meta/slaves/latest")


def _list_owners(hostvars: Hostvars, groups: Groups) -> dict[str, list[str]]:
    """Return name -> the machines whose agents may have it. A machine that was not inspected counts with the inventory's name."""
    owners: dict[str, list[str]] = {}
    agents = groups.get(AGENT, [])
    for machine, name in zip(agents, agent_names(agents, hostvars), strict=True):
        seen = find_look_at(hostvars, machine, AGENT)
        if not seen or seen.get("settings") is not None or seen.get("problems"):
            owners.setdefault(name.lower(), []).append(machine)
    return owners


def _is_working_elsewhere(name: str, seen: Mapping[str, Any], hostvars: Hostvars, groups: Groups) -> bool:
    """Return whether the leading master has an active agent of this name, although no agent runs on the inspected machine."""
    daemon = seen.get("daemons", {}).get("mesos-agent.service", {})
    # Without an id, the agent has left in this run, after the master was asked.
    if not seen.get("member") or (daemon.get("active") and not daemon.get("just_restarted")):
        return False
    answers = (
        find_look(hostvars[master], "mesos_master").get("answer") or {} for master in groups.get("mesos_master", [])
    )
    return any(name in answer.get("agents", []) for answer in answers)


def _find_renamed(machines: list[str], hostvars: Hostvars) -> dict[str, dict[str, Any]]:
    """Return machine -> look of each agent whose deployed name is not that of the inventory."""
    renamed = {}
    for machine in (machine for machine in machines if machine in hostvars):
        seen = find_look_at(hostvars, machine, AGENT)
        deployed = (seen.get("settings") or {}).get("hostname")
        if deployed and deployed != seen["wanted"].get("hostname"):
            renamed[machine] = seen
    return renamed


def find_copies(machines: list[str], hostvars: Hostvars, groups: Groups) -> dict[str, str]:
    """Return machine -> refusal of each machine whose deployed name is not its own, but that of another machine's agent."""
    renamed = _find_renamed(machines, hostvars)
    owners, found = _list_owners(hostvars, groups) if renamed else {}, {}
    for machine, seen in renamed.items():
        name = seen["settings"]["hostname"]
        others = [other for other in owners.get(name.lower(), []) if other != machine]
        if others or _is_working_elsewhere(name, seen, hostvars, groups):
            found[machine] = (
                f"its settings have the name {name}, which belongs to the agent on {others[0] if others else 'another machine'}. "
                f"If {machine} is a clone of that machine, make it a new agent: run "
                f"`systemctl stop mesos-agent && rm -f {name_id_file(seen['settings'])}` on {machine}, and then aurora.cluster.site."
            )
    return found


def find_unprepared_copies(machines: list[str], hostvars: Hostvars, groups: Groups) -> dict[str, str]:
    """Return the copies that the plan refuses. A copy without the original's id only needs its own settings, and no drain."""
    copies = find_copies(machines, hostvars, groups)
    return {
        machine: why for machine, why in copies.items() if find_look(hostvars[machine], AGENT)["state"] is not False
    }


def find_taken_names(machines: list[str], hostvars: Hostvars) -> dict[str, str]:
    """Return machine -> refusal of each machine that would get a name before its agent gives it up. A drain could not tell the two apart."""
    renamed, found = _find_renamed(machines, hostvars), {}
    holders = {seen["settings"]["hostname"]: machine for machine, seen in renamed.items() if seen.get("member")}
    for machine in machines if holders else ():
        seen = find_look_at(hostvars, machine, AGENT)
        name = seen["wanted"].get("hostname")
        if name in holders and (machine in renamed or not seen.get("settings")):
            found[machine] = (
                f"the agent on {holders[name]} still has the name {name}. Set mesos_slave_hostname of {machine} to an unused name, "
                f"and run aurora.cluster.reconfigure. Then set it to {name}, and run that again."
            )
    return found


def select_agents(machines: list[str], hostvars: Any) -> list[str]:
    """The filter agent_names: return the names by which a task selects the machines' agents. Refuse a name that would select another machine's."""
    if known := [machine for machine in machines if machine in hostvars]:
        for machine, refusal in find_copies(known, hostvars, hostvars[known[0]].get("groups", {})).items():
            raise AnsibleError(f"Cannot select the agent of {machine}: {refusal}")
    return agent_names(machines, hostvars)
