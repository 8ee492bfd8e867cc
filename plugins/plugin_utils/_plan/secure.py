# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plan a change of a running cluster's security level (playbooks/secure.yml). Pure, like the rest of the plan.

An ensemble changes in steps. Each step is compatible only with the previous and the next step. So after an interruption, a run continues with
the step that any member has begun. A member's settings record its step, in the comment that roles/_common/vars/main.yml writes.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from typing import NamedTuple

from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import Row

LEVELS = ("none", "authentication", "tls")
# The components that take the first step. Agents and schedulers take no steps: they stop, and start again with the new settings.
ACCEPT = ("zookeeper", "mesos_master")
# Only ZooKeeper's servers authenticate to each other. That takes both steps.
# A single server takes only the first, and only to get its TLS port before the first login.
AMONG_THEMSELVES = "zookeeper"
# The key with which an agent signs the tokens of its tasks' executors.
EXECUTORS = "/etc/aurora-cluster/mesos-agent-executors"
# The certificate authority that agents and executors use to trust each other. Executors read it when they start.
AUTHORITY = "/etc/aurora-cluster/ca.crt"
MARK = re.compile(
    r"(?P<level>\w+) with the secrets (?P<secrets>[^\W_]+)(?:_(?P<authority>\w+))?(?: \(step (?P<step>\w+) from (?P<former>\w+)\))?"
)


class Mark(NamedTuple):
    """The deployed level and secrets. During a change, it also has the step and the former level."""

    level: str = "none"
    secrets: str = ""
    authority: str | None = None
    step: str | None = None
    former: str | None = None


def read(mark: str) -> Mark:
    found = MARK.fullmatch(mark)
    return Mark(**found.groupdict()) if found else Mark()


def wanted(level: str, secrets: str) -> Mark:
    """Return the mark of a cluster that is secured as it should be. secrets: `identity` of the lookup aurora.cluster.secrets."""
    return read(f"{level} with the secrets {secrets}")


def obstacle(marks: Collection[Mark], level: str, secrets: str, directory: str) -> str:
    """Return why a cluster with these marks cannot be secured as wanted; "" if it can."""
    highest = max((mark.level for mark in marks), key=LEVELS.index)
    if LEVELS.index(level) < LEVELS.index(highest):
        return (
            f"Cannot lower aurora_cluster_security from {highest} to {level}: this would expose a cluster that relies on that protection. "
            f"Set the variable back to {highest}."
        )
    if [mark for mark in marks if mark.step and mark.level != level]:
        return (
            f"The switch to {highest} is incomplete, and the members that have already switched do not accept {level} yet. "
            f"Set aurora_cluster_security to {highest}, run this again, and then change the variable to {level}."
        )
    there = wanted(level, secrets)
    if [mark for mark in marks if mark.authority not in (None, there.authority)]:
        return (
            f"{directory}/ca.crt (aurora_cluster_secrets_directory) is not this cluster's CA certificate, and machines with different CAs do not trust each "
            "other. Restore the original file. To replace the CA, run aurora.cluster.rotate first."
        )
    if [mark for mark in marks if mark.secrets not in ("", there.secrets)]:
        return (
            f"The passwords in {directory} (aurora_cluster_secrets_directory) and in aurora_cluster_secrets do not match the deployed passwords, so logins "
            f"would fail. Restore the original passwords. To change them, first run aurora.cluster.rotate with aurora_cluster_security: {highest}."
        )
    return ""


def unsettled(marks: Collection[Mark], level: str) -> str:
    """Return why the passwords of a cluster with these marks cannot be changed; "" if they can."""
    if level != "none" and {(mark.level, mark.step) for mark in marks} == {(level, None)}:
        return ""
    why = (
        "there are no passwords to change at that level"
        if level == "none"
        else "not all daemons are running at that level"
    )
    return f"aurora_cluster_security is {level}, but {why}. Revert the setting, or run aurora.cluster.secure first."


def ending(differs: Mapping[str, str], directory: str) -> list[str]:
    """Return a message for each changed file of an agent that would end its running tasks."""
    return [
        f"{directory}/{name} differs from {path}, which running tasks use to authenticate with their agent, so those tasks would be killed. "
        f"Copy the file from the agent to {directory}/{name}. If the change is intended, add -e rotate_over_tasks=true; Aurora will restart the tasks."
        for path, name in ((EXECUTORS, "executors"), (AUTHORITY, "ca.crt"))
        if differs.get(path) == "content"
    ]


def find_former(marks: Collection[Mark], default: str) -> str:
    """Return the level that a cluster with these marks is leaving."""
    return min((mark.former or mark.level for mark in marks), key=LEVELS.index, default=default)


def describe_stops(rows: list[Row], looks: Mapping[str, Mapping[str, dict]]) -> list[str]:
    """Return the plan's lines for the members that playbooks/secure.yml stops together, without a check of their quorum."""
    if not any(row.turn and row.component == "aurora_scheduler" for row in rows):
        return []
    lines = ["All schedulers stop together. Meanwhile, nothing is scheduled."]
    deployed = [seen["settings"] for found in looks.values() for seen in found.values() if seen["settings"] is not None]
    if find_former([read(settings["security"]) for settings in deployed], "") == "none":
        lines.append("All masters restart together at that time, while all agents are stopped. Tasks keep running.")
    return lines


def steps(deployed: Mapping[str, Mapping[str, str]], level: str, secrets: str) -> dict:
    """Return former, the level that the cluster is leaving, and for each step the components that have yet to take it.

    deployed: component -> host -> the mark in its settings.
    """
    marks = {component: [read(mark) for mark in found.values()] for component, found in deployed.items()}
    there = wanted(level, secrets)
    former = find_former([mark for found in marks.values() for mark in found], level)
    ahead = {component for component, found in marks.items() if set(found) - {there}}
    result: dict = {"former": former, "accept": [], "switch": [], "to_do": bool(ahead)}
    for component, found in marks.items() if ahead else ():
        is_alone = component == AMONG_THEMSELVES and len(found) == 1
        if is_alone and (level != "tls" or "mesos_master" not in marks):
            continue
        if component in ACCEPT and not [mark for mark in found if mark == there or mark.step == "switch"]:
            result["accept"].append(component)
        if component == AMONG_THEMSELVES and not is_alone and there not in found:
            result["switch"].append(component)
    return result
