#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: aurora_unfinished_tasks
version_added: 3.0.0
short_description: (internal) Follow one-off and cron tasks from a backup to its restore
description:
  - Calls the leading Aurora scheduler. Only the step V(hold) changes something.
options:
  schedulers:
    description: The Aurora schedulers, as returned by the filter P(aurora.cluster.members#filter).
    type: list
    elements: dict
    required: true
  step:
    description:
      - V(jobs) returns the C(job_keys), and the machine's C(time) in milliseconds.
      - V(list) returns the C(tasks) that were unfinished at some moment since O(since).
      - V(results) returns the C(finished_ids) among O(ids), and the last C(runs) of their jobs.
      - V(hold) ends the tasks O(finished) and O(ids), so that they do not start. No agent may be running.
    type: str
    choices: [jobs, list, results, hold]
    required: true
  since:
    description: The C(time) of the step V(jobs).
    type: int
  ids:
    description: The ids of tasks.
    type: list
    elements: str
    default: []
  finished:
    description: The ids of tasks that have finished.
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds to wait for a leader.
    type: int
    default: 2
extends_documentation_fragment:
  - aurora.cluster.common
attributes:
  check_mode:
    details: In check mode, no task is ended.
"""

EXAMPLES = r"""
- name: Ask for the jobs
  aurora.cluster.aurora_unfinished_tasks:
    schedulers: "{{ groups['aurora_scheduler'] | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
    step: jobs
"""

RETURN = r""" # """

import time
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._agents.reconciliation import list_job_keys
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._jobs import unfinished_tasks
from ansible_collections.aurora.cluster.plugins.module_utils._leader import Absent, Declined, Leader


def run_step(options: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    leader = Leader(options["schedulers"], options["timeout"])
    if options["step"] == "jobs":
        return {"job_keys": list_job_keys(leader), "time": int(time.time() * 1000)}
    if options["step"] == "list":
        return {"tasks": unfinished_tasks.list_unfinished(leader, options["since"])}
    if options["step"] == "results":
        return unfinished_tasks.find_results(leader, options["ids"])
    if check_mode:
        return {}
    return {"changed": unfinished_tasks.hold_back(leader, set(options["finished"]), set(options["ids"])) > 0}


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "schedulers": {"type": "list", "elements": "dict", "required": True},
            "step": {"type": "str", "choices": ["jobs", "list", "results", "hold"], "required": True},
            "since": {"type": "int"},
            "ids": {"type": "list", "elements": "str", "default": []},
            "finished": {"type": "list", "elements": "str", "default": []},
            "timeout": {"type": "int", "default": 2},
        },
        required_if=[("step", "list", ["since"])],
        supports_check_mode=True,
    )
    try:
        module.exit_json(**run_step(module.params, module.check_mode))
    except (Absent, Declined, OSError, ValueError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
