#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: pinned_jobs_info
version_added: 1.2.0
short_description: (internal) Find the jobs that a drain stops, repeats, or moves away from their files
description:
  - Asks the leading scheduler and master. The module does not fail if they do not answer.
options:
  agents:
    description: The names under which the agents are registered.
    type: list
    elements: str
    required: true
  looks:
    description: The results of a loop over M(aurora.cluster.job_directories_info).
    type: list
    elements: dict
    required: true
  members:
    description: The result of the filter P(aurora.cluster.cluster_members#filter).
    type: dict
    required: true
  together:
    description: Whether all agents are drained at the same time.
    type: bool
    default: false
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Warn of jobs that a drain stops, or moves away from their files
  aurora.cluster.pinned_jobs_info:
    agents: [agent3]
    looks: []
    members: "{{ groups | aurora.cluster.cluster_members(hostvars) }}"
"""

RETURN = r"""
notes:
  description: The warnings.
  returned: success
  type: list
  elements: str
refusals:
  description: The reasons why the agents must not be drained.
  returned: success
  type: list
  elements: str
  version_added: 3.0.0
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._agents import (
    job_data,
    maintenance,
    moved_tasks,
    reconciliation,
)
from ansible_collections.aurora.cluster.plugins.module_utils._agents.last_instance import ERRORS
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported


def judge_drain(params: dict[str, Any]) -> tuple[list[str], list[str]]:
    """Return the warnings and the refusals."""
    members, names = params["members"], params["agents"]
    aurora = maintenance.Aurora(members["aurora_scheduler"])
    jobs = aurora.ask("getJobs").get("configs", [])
    crons = [job for job in jobs if job.get("cronSchedule")]
    tasks = aurora.list_tasks(slaveHosts=names, statuses=reconciliation.ACTIVE) if names else []
    agents = maintenance.Mesos(members["mesos_master"]).state()["slaves"] if tasks or crons else []
    notes, refusals = [], []
    for name in names:
        leaving = names if params["together"] else [name]
        notes += job_data.describe_crons(name, leaving, crons, agents)
        notes += job_data.describe_pinned(name, leaving, tasks, agents)
    for look in params["looks"]:
        warnings, reasons = job_data.judge_files(look, tasks, jobs, agents)
        notes += warnings
        refusals += reasons
    moving = [moved_tasks.summarize(task) for task in tasks if task["status"] in moved_tasks.MOVING]
    if unfinished := [task for task in moving if not task["service"]]:
        notes.append(
            "These one-off and cron tasks start over, unless they finish while the drain waits (mesos_slave_drain_wait): "
            f"{moved_tasks.describe_ages(unfinished)}."
        )
    return notes, refusals


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "agents": {"type": "list", "elements": "str", "required": True},
            "looks": {"type": "list", "elements": "dict", "required": True},
            "members": {"type": "dict", "required": True},
            "together": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    try:
        notes, refusals = judge_drain(module.params)
    except ERRORS as error:
        notes, refusals = [f"Cannot tell which jobs are pinned to the agents, or leave files behind. {error}"], []
        if any(map(job_data.list_guarded, module.params["looks"])):
            notes, refusals = [], [f"{notes[0].rstrip('.')}. Find the reason with aurora.cluster.status."]
    for note in notes:
        module.warn(note)
    module.exit_json(changed=False, notes=notes, refusals=refusals)


if __name__ == "__main__":
    main()
