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

LEVELS = ("none", "authentication", "tls")
# The components that take the first step. Agents and schedulers take no steps: they stop, and start again with the new settings.
ACCEPT = ("zookeeper", "mesos_master")
# Only ZooKeeper's servers authenticate to each other. That takes both steps, or no step for a single server.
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
            f"aurora_cluster_security would go from {highest} back to {level}, which would open a cluster that relies on being closed. "
            f"Set it to {highest} again."
        )
    if [mark for mark in marks if mark.step and mark.level != level]:
        return (
            f"The cluster is half way to {highest}, and the members that have reached it do not accept {level} yet. Set aurora_cluster_security "
            f"to {highest}, run this again, and change to {level} after that."
        )
    there = wanted(level, secrets)
    if [mark for mark in marks if mark.authority not in (None, there.authority)]:
        return (
            f"{directory}/ca.crt (aurora_cluster_secrets_directory) is not the certificate authority of this cluster. Machines that trust one do not "
            "trust the other. "
            "Restore the right file. To replace it, run aurora.cluster.rotate first."
        )
    if [mark for mark in marks if mark.secrets not in ("", there.secrets)]:
        return (
            f"The passwords in {directory} (aurora_cluster_secrets_directory) and in aurora_cluster_secrets are not those of this cluster, and "
            "nobody can log in without the right ones. Restore those. To change them, run aurora.cluster.rotate first, with "
            f"aurora_cluster_security: {highest}."
        )
    return ""


def unsettled(marks: Collection[Mark], level: str) -> str:
    """Return why the passwords of a cluster with these marks cannot be changed; "" if they can."""
    if level != "none" and {(mark.level, mark.step) for mark in marks} == {(level, None)}:
        return ""
    why = "that level has no passwords" if level == "none" else "not every daemon is secured like that"
    return f"aurora_cluster_security is {level}, and {why}. Put it back to what it was, or run aurora.cluster.secure first."


def ending(differs: Mapping[str, str], directory: str) -> list[str]:
    """Return a message for each changed file of an agent that would end its running tasks."""
    return [
        f"Running tasks recognize their agent by {path}. They would end, because {directory}/{name} is a different file. Copy the agent's file there. "
        "If it has to change, add -e rotate_over_tasks=true, and Aurora starts the tasks again."
        for path, name in ((EXECUTORS, "executors"), (AUTHORITY, "ca.crt"))
        if differs.get(path) == "content"
    ]


def steps(deployed: Mapping[str, Mapping[str, str]], level: str, secrets: str) -> dict:
    """Return former, the level that the cluster is leaving, and for each step the components that have yet to take it.

    deployed: component -> host -> the mark in its settings.
    """
    marks = {component: [read(mark) for mark in found.values()] for component, found in deployed.items()}
    there = wanted(level, secrets)
    former = min(
        (mark.former or mark.level for found in marks.values() for mark in found), key=LEVELS.index, default=level
    )
    ahead = {component for component, found in marks.items() if set(found) - {there}}
    result: dict = {"former": former, "accept": [], "switch": [], "to_do": bool(ahead)}
    for component, found in marks.items() if ahead else ():
        if component == AMONG_THEMSELVES and len(found) == 1:
            continue
        if component in ACCEPT and not [mark for mark in found if mark == there or mark.step == "switch"]:
            result["accept"].append(component)
        if component == AMONG_THEMSELVES and there not in found:
            result["switch"].append(component)
    return result
