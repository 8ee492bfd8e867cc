# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the jobs whose SLA policy can delay a drain. Only the upstream scheduler enforces these policies."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils import _leader
from ansible_collections.aurora.cluster.plugins.module_utils._agents.reconciliation import ACTIVE
from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import fetch_json

# A task in these states is already stopping, so no policy protects it.
PROTECTED = sorted({*ACTIVE} - {"DRAINING", "KILLING", "PREEMPTING", "RESTARTING"})
# Arguments of slaDrainHosts. The default policy lets every job without a policy go. After timeoutSecs, the scheduler would override policies without
# a word. So that time is ten years, and the playbook decides.
DRAIN = {
    "defaultSlaPolicy": {"percentageSlaPolicy": {"percentage": 0.0, "durationSecs": 0}},
    "timeoutSecs": 10 * 365 * 86400,
}


def describe_policy(policy: Mapping[str, Any]) -> str:
    if "coordinatorSlaPolicy" in policy:
        return "its coordinator must agree"  # the coordinator's URL may contain a secret
    [terms] = policy.values()
    if "countSlaPolicy" in policy:
        needed = f"{terms.get('count', 0)} of its instances"
    else:
        needed = f"{terms.get('percentage', 0):g}% of its instances"
    return f"{needed} must have run for {terms.get('durationSecs', 0)} s"


def group_policies(tasks: Iterable[Mapping[str, Any]]) -> dict[str, list[str]]:
    """Return agent -> its jobs that have a policy, each as 'www-data/prod/shop (1 of its instances must have run for 3600 s)'."""
    found: dict[str, set[str]] = {}
    for assigned in (task["assignedTask"] for task in tasks):
        if policy := assigned["task"].get("slaPolicy"):
            job = "{role}/{environment}/{name}".format_map(assigned["task"]["job"])
            found.setdefault(assigned["slaveHost"], set()).add(f"{job} ({describe_policy(policy)})")
    return {agent: sorted(jobs) for agent, jobs in sorted(found.items())}


def find_policies(host: str, port: int, agents: list[str], proxy_port: int | None) -> dict[str, list[str]]:
    """Ask the leading scheduler which jobs on the agents have a policy that it enforces. Raises the errors of _leader.ask and fetch_json."""
    # The embedded scheduler stores policies too, but has no JVM to report on.
    if not agents or "jvm_available_processors" not in fetch_json(host, port, "/vars.json", _leader.TIMEOUT):
        return {}
    query = {"slaveHosts": agents, "statuses": PROTECTED}
    return group_policies(
        _leader.ask(host, port, "getTasksWithoutConfigs", {"query": query}, proxy_port).get("tasks", [])
    )


def list_jobs(policies: Mapping[str, list[str]]) -> list[str]:
    """Return one text for each job, with the agents that it runs on."""
    agents: dict[str, list[str]] = {}
    for agent, jobs in sorted(policies.items()):
        for job in jobs:
            agents.setdefault(job, []).append(agent)
    return [
        f"{job} on {', '.join(names[:5])}{f' and {len(names) - 5} more' if names[5:] else ''}"
        for job, names in sorted(agents.items())
    ]
