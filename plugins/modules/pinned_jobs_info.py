#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: pinned_jobs_info
author: The aurora.cluster authors (!UNKNOWN)
version_added: 1.2.0
short_description: (internal) Warn of jobs that a drain stops, or moves away from their files
description:
  - Asks the leading scheduler and master. If they do not answer, the module warns and does not fail.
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
  - ansible.builtin.action_common_attributes
  - aurora.cluster.attributes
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
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._agents import job_data, maintenance, reconciliation
from ansible_collections.aurora.cluster.plugins.module_utils._agents.last_instance import ERRORS
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._leader import Leader


def list_notes(params: dict[str, Any]) -> list[str]:
    members, names = params["members"], params["agents"]
    query = {"slaveHosts": names, "statuses": reconciliation.ACTIVE}
    leader = Leader(members["aurora_scheduler"], 0)
    crons = [job for job in leader.call("getJobs").get("configs", []) if job.get("cronSchedule")]
    tasks = leader.call("getTasksWithoutConfigs", query=query).get("tasks", [])
    agents = maintenance.Mesos(members["mesos_master"]).state()["slaves"] if tasks or crons else []
    looks = {look["__agent"]["agent"]: look for look in params["looks"]}
    notes = []
    for name in names:
        leaving = names if params["together"] else [name]
        notes += job_data.describe_crons(name, leaving, crons, agents)
        notes += job_data.describe_drain(name, leaving, tasks, agents, looks.get(name))
    return notes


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
        notes = list_notes(module.params)
    except ERRORS as error:
        notes = [f"Cannot tell which jobs are pinned to the agents, or leave files behind. {error}"]
    for note in notes:
        module.warn(note)
    module.exit_json(changed=False, notes=notes)


if __name__ == "__main__":
    main()
