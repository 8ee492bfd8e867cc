# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Replace the embedded scheduler by Aurora's own, or the other way round (playbooks/replace_scheduler.yml): where a run begins, and what it does to jobs.

The old scheduler's tasks run until the new one leads. Its jobs are saved on the schedulers' machines, in a file that has the old one's name. A second
file there, ENDED, says that the old one's tasks have ended. Both go when all jobs are there. So a run that was cut off goes on, or back.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api import wire
from ansible_collections.aurora.cluster.plugins.module_utils._jobs import saved
from ansible_collections.aurora.cluster.plugins.module_utils._look.scheduler_program import EMBEDDED, JAVA
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.backup import backup_sources
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import aligned

COMPONENT = "aurora_scheduler"
ENDED = "ended"
NAMES = {EMBEDDED: "the embedded scheduler", JAVA: "the upstream scheduler"}
# Aurora's own takes a policy for drains only of jobs with as many instances.
INSTANCES_OF_SLA = 20


def begin(
    hostvars: Mapping[str, Any], groups: Mapping[str, list[str]], found: Mapping[str, list[str]]
) -> dict[str, str]:
    """Return the old and the new kind, the machine that has the jobs, and the step that a run begins with; or a refusal.

    found: the names of the files that an earlier run has left on each machine. The steps are `save` the jobs, `start` the new scheduler, which has no jobs yet,
    `import` the jobs, and go `back` to the old scheduler, which still has them.
    """
    seen = [hostvars[host]["ansible_facts"][f"aurora_cluster_{COMPONENT}"] for host in groups[COMPONENT]]
    kinds = [look["kind"] for look in seen if look["settings"] is not None and look["kind"]]
    wanted = [item["value"] for look in seen for item in look["wanted"]["identity"] if item["setting"] == "kind"]
    files = {name for names in found.values() for name in names}
    former = next(iter(files - {ENDED}), "")
    holder = next((host for host, names in found.items() if former in names), "")
    leader = backup_sources(groups, hostvars).get(COMPONENT, "")
    about = {"new": wanted[0] if wanted else "", "old": former or (kinds[0] if kinds else ""), "machine": holder}
    if not kinds:
        return {
            **about,
            "refusal": "No Aurora scheduler is deployed, so there is nothing to replace. Run aurora.cluster.site.",
        }
    if not groups.get("mesos_master"):
        return {
            **about,
            "refusal": "The group mesos_master is empty, but a Mesos master is needed to kill the old tasks. Add the masters to the inventory.",
        }
    if not wanted:
        return {
            **about,
            "refusal": "Cannot determine the scheduler type from the inventory. Set aurora_scheduler_release and unset aurora_scheduler_replace.",
        }
    if len(set(wanted)) > 1:  # the plan has one kind, and each machine would install its own
        return {
            **about,
            "refusal": "The inventory specifies both scheduler types. Set aurora_scheduler_release for the whole group aurora_scheduler, or for none of it.",
        }
    if former == wanted[0]:
        if ENDED in files:
            refusal = (
                f"An earlier run killed the tasks of {NAMES[former]} and was interrupted while creating the jobs on the new scheduler. "
                "Switch the inventory back to the new scheduler and run this again to finish. You can then replace the scheduler again."
            )
            return {**about, "refusal": refusal}
        return {**about, "step": "back"}
    if former and ENDED in files:
        return {**about, "step": "import"}
    if kinds[0] == wanted[0] and not former:
        there = f"The cluster already runs {NAMES[wanted[0]]}, as specified in the inventory."
        more = (
            " To switch to the upstream scheduler, set aurora_scheduler_release: 0.25.0."
            if wanted[0] == EMBEDDED
            else ""
        )
        return {**about, "refusal": f"{there}{more}"}
    if leader and kinds[0] == about["old"]:
        return {**about, "machine": leader, "step": "save"}
    if former:
        return {**about, "step": "start"}
    return {
        **about,
        "refusal": "The Aurora schedulers have no leader, so the jobs cannot be saved. Start the schedulers with aurora.cluster.site first.",
    }


def framework_of(data: bytes) -> str:
    """Return by which name Mesos knows the scheduler that wrote a backup."""
    if data[:1] == b"{":
        return str(json.loads(data).get("frameworkId") or "")
    return str(wire.unpack_structure("Snapshot", data).get("schedulerMetadata", {}).get("frameworkId") or "")


def _refused_by_embedded(job: saved.Job) -> str:
    """Return what of a job the embedded scheduler cannot do (embedded/aurora/aurora/scheduler/configs.py)."""
    config = job.description["taskConfig"]
    container, resources = config.get("container") or {}, config.get("resources") or []
    executor = (config.get("executorConfig") or {}).get("name")
    asked = {
        "Docker containers": "docker" in container,
        "container images": (container.get("mesos") or {}).get("image"),
        "container volumes": (container.get("mesos") or {}).get("volumes"),
        "mesosFetcherUris": config.get("mesosFetcherUris"),
        "GPUs": any(resource.get("numGpus") for resource in resources),
        "IP address resources (ipAddr)": any(resource.get("ipAddr") for resource in resources),
        f"the executor {executor}": executor not in (None, "AuroraExecutor"),
    }
    refused = [name for name, wanted in asked.items() if wanted]
    return f"the embedded scheduler does not support {', '.join(refused)}" if refused else ""


def _refused_by_java(job: saved.Job) -> str:
    """Return what of a job that the embedded scheduler has taken Aurora's own does not take."""
    config = job.description["taskConfig"]
    policy = config.get("slaPolicy") or {}
    if policy and config.get("tier") != "preferred":
        return "its SLA policy requires the preferred tier"
    if policy and "coordinatorSlaPolicy" not in policy and job.description["instanceCount"] < INSTANCES_OF_SLA:
        return f"its SLA policy requires at least {INSTANCES_OF_SLA} instances"
    return ""


def job_plan(path: str, new: str) -> dict[str, Any]:
    """Return what becomes of each job in a backup: lines for a person, the refused jobs with the reason, and the old scheduler's framework."""
    try:
        backup = saved.read_file(path)
    except saved.NoBackup as error:
        raise AnsibleError(f"Nothing has been changed. The scheduler's backup {error}.") from None
    data = Path(path).read_bytes()
    refusal = _refused_by_embedded if new == EMBEDDED else _refused_by_java
    refused = {job.path: reason for job in backup.jobs if (reason := refusal(job))}
    rows = []
    for job in backup.jobs:
        count = len(job.instances)
        again = "keeps its schedule" if job.cron else f"{count} task{'s' if count > 1 else ''} will be restarted"
        rows.append((job.path, "refused" if job.path in refused else "move", refused.get(job.path, again)))
    lines = aligned([("JOB", "STATE", "WHY"), *rows]) if rows else ["There are no jobs."]
    quotas = [f"The role {role} keeps its quota." for role in sorted(backup.quotas)]
    quotas += [
        f"The role {role} has no limit now, and will get the quota that its jobs of the tier preferred need."
        for role in sorted(backup.needed)
    ]
    return {"lines": [*lines, *backup.remarks, *quotas], "refused": refused, "framework": framework_of(data)}
