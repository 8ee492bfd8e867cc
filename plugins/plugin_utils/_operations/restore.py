# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell the operator what a restore would cost, and what it has cost."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any


def list_running(hostvars: Mapping[str, Any], hosts: list[str], at_master: list[dict[str, str]]) -> list[str]:
    """Return the names of the running tasks. Only a master knows those without checkpoints."""
    on_agents = [name for host in hosts for name in hostvars[host]["__got_running"].get("tasks", [])]
    return sorted({*on_agents, *(task["name"] for task in at_master)})


def list_missing_jobs(running: Iterable[str], jobs: list[str]) -> list[str]:
    """Return the running jobs that are not among the jobs. Aurora names its tasks ROLE/ENVIRONMENT/NAME."""
    return [name for name in running if name.count("/") == 2 and name not in jobs]


def find_job_holder(manifest: Mapping[str, Any]) -> str:
    """Return the ensemble whose state has the jobs of a backup."""
    is_embedded = manifest["components"].get("aurora_scheduler", {}).get("kind") == "embedded"
    return "zookeeper" if is_embedded else "aurora_scheduler"


def describe_running(
    running: list[str], manifest: Mapping[str, Any], restored: list[str], lost: Collection[str] = ()
) -> str:
    """Return what the restore of a backup does to the running jobs; "" if it needs no consent.

    lost: the ensembles that have lost their majority.
    """
    if not running:
        return ""
    if "jobs" not in manifest:  # before 1.2.0, or the scheduler did not answer
        return f"These running tasks may be missing from the backup: {', '.join(running)}."
    holder = find_job_holder(manifest)
    replaces_jobs = holder in restored
    if not (missing := list_missing_jobs(running, manifest["jobs"])):
        if holder in lost or (lost and not replaces_jobs):  # the restore takes nothing more from the jobs
            return ""
        return "Tasks are running. The backup has all their jobs, but not the changes since then."
    fate = "The restore ends their tasks." if replaces_jobs else "This restore does not replace the jobs."
    return f"The backup lacks these running jobs: {', '.join(missing)}. {fate}"


def describe_sources(sources: Mapping[str, str]) -> str:
    """Return whose state a restore from survivors uses."""
    copies = ", ".join(f"{component} from {host}" for component, host in sources.items())
    return f"the state of {copies}" if sources else "the members' own state"


def describe_loss(manifest: Mapping[str, Any], restored: list[str], recovery: Mapping[str, Any]) -> str:
    """Return what the operator confirms."""
    if recovery["only_finishes"]:
        return (
            "All ensembles serve, so no state would be replaced. "
            "This run would finish an earlier restore, and end the tasks that Aurora does not know."
        )
    aside = "The replaced state would be moved aside on the machines."
    if manifest:
        return (
            f"The state of {' and '.join(restored)} would be replaced with the backup from {manifest['made']}. {aside}"
        )
    return (
        f"All ensembles and agents would stop, and start again with {describe_sources(recovery['sources'])}. "
        "A survivor can lag: jobs and changes that it has missed would be lost. "
        f"Machines that were replaced or are gone must never start again. {aside}"
    )


def describe_failure(reconciled: Mapping[str, Any], cluster: str) -> str:
    """Return why a restore ends with an error, or "". reconciled: the result of aurora_reconciliation."""
    if reconciled.get("skipped"):
        return ""
    if "tasks" not in reconciled:
        problem = f"its tasks could not be checked: {reconciled.get('msg', '')}"
    elif reconciled["strays"]:
        problem = f"these tasks still run although Aurora does not know them: {', '.join(reconciled['strays'])}"
    elif 0 < reconciled["tasks"] == len(reconciled["waiting"]):
        return (
            f"The state was restored, but after {int(reconciled['waited'])} s none of the cluster's {reconciled['tasks']} tasks is running. "
            "See the report above for details. Check that the agents are registered and have free capacity (aurora.cluster.status). "
            "Aurora will start the tasks as soon as it can; you do not need to run the restore again."
        )
    else:
        return ""
    return (
        f"The state was restored, but {problem}. An instance may run twice. "
        f"When aurora.cluster.status shows no fault, run aurora-admin reconcile_tasks --type=implicit {cluster}."
    )
