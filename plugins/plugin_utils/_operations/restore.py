# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell the operator what a restore would cost, and what it has cost."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any


def list_running(hostvars: Mapping[str, Any], hosts: list[str], at_master: list[dict[str, str]]) -> list[str]:
    """The filter _running_tasks: return the names of the running tasks. Only a master knows those without checkpoints."""
    on_agents = [name for host in hosts for name in hostvars[host]["__got_running"].get("tasks", [])]
    return sorted({*on_agents, *(task["name"] for task in at_master)})


def list_missing_jobs(running: Iterable[str], jobs: list[str]) -> list[str]:
    """Return the running jobs that are not among the jobs. Aurora names its tasks ROLE/ENVIRONMENT/NAME."""
    return [name for name in running if name.count("/") == 2 and name not in jobs]


def describe_running(
    running: list[str], manifest: Mapping[str, Any], restored: list[str], lost: Collection[str] = ()
) -> str:
    """The filter _describe_running: return what the restore of a backup does to the running jobs; "" if it needs no consent.

    lost: the ensembles that have lost their majority.
    """
    if not running:
        return ""
    if "jobs" not in manifest:  # before 1.2.0, or the scheduler did not answer
        return f"These running tasks may be missing from the backup: {', '.join(running)}."
    is_embedded = manifest["components"].get("aurora_scheduler", {}).get("kind") == "embedded"
    holder = "zookeeper" if is_embedded else "aurora_scheduler"
    replaces_jobs = holder in restored
    if not (missing := list_missing_jobs(running, manifest["jobs"])):
        if holder in lost or (lost and not replaces_jobs):  # the restore takes nothing more from the jobs
            return ""
        return "Tasks are running. The backup has all their jobs, but not the changes since then."
    fate = "The restore ends their tasks." if replaces_jobs else "This restore does not replace the jobs."
    return f"The backup lacks these running jobs: {', '.join(missing)}. {fate}"


def describe_sources(sources: Mapping[str, str]) -> str:
    """The filter _describe_sources: return whose state a restore from survivors uses."""
    copies = ", ".join(f"{component} from {host}" for component, host in sources.items())
    return f"the state of {copies}" if sources else "the members' own state"


def remove_hosts(groups: Mapping[str, list[str]], gone: list[str]) -> dict[str, list[str]]:
    """The filter _without_hosts: return the groups without the machines that are gone."""
    return {name: [host for host in hosts if host not in gone] for name, hosts in groups.items()}
