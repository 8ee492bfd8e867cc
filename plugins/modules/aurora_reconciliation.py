#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: aurora_reconciliation
version_added: 0.3.0
short_description: (internal) Trigger task reconciliation in Aurora and wait until all tasks are running
description:
  - Makes the leading Aurora scheduler compare its tasks with the tasks in Mesos immediately. By itself, the scheduler does so only a minute after
    its start. Until then, it considers lost tasks to be running.
  - Then waits until all tasks of its jobs are running.
  - The module does not fail if some tasks are still not running when the timeout expires. RV(waiting) lists them.
options:
  schedulers:
    required: true
  masters:
    required: true
  timeout:
    description:
      - Seconds to wait.
      - The wait is longer while Aurora considers tasks on lost agents to be running, as in a cluster that was restored on new machines. The Mesos
        master gives up on such agents only after its C(agent_reregister_timeout), 10 minutes.
    type: int
    default: 300
  ignored:
    description: Tasks that need not run, as returned in RV(waiting) by an earlier task.
    type: list
    elements: str
    default: []
    version_added: 0.4.0
  end_strays_of:
    description: The host names under which the schedulers register with Mesos. Their tasks are ended if Aurora does not know them.
    type: list
    elements: str
    default: []
    version_added: 1.2.0
extends_documentation_fragment:
  - aurora.cluster.members
  - aurora.cluster.common
attributes:
  check_mode:
    details: The module neither starts the comparison nor waits. It only reports which tasks run.
"""

EXAMPLES = r"""
- name: Wait until the tasks of all jobs run
  aurora.cluster.aurora_reconciliation:
    schedulers: "{{ groups['aurora_scheduler'] | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
    masters: "{{ groups['mesos_master'] | aurora.cluster.members(hostvars, 'mesos_master') }}"
  register: aurora
  run_once: true
"""

RETURN = r"""
tasks:
  description: The number of tasks that the jobs should have.
  returned: always
  type: int
waiting:
  description: One message for each task that is not running.
  returned: always
  type: list
  elements: str
  sample: ["www-data/prod/web 0 (PENDING: Insufficient: CPU)"]
jobs:
  description: The number of jobs, by role.
  returned: always
  type: dict
job_keys:
  description: Role, environment and name of each job.
  returned: always
  type: list
  elements: str
  version_added: 1.2.0
strays:
  description: The ids of the tasks that still run although Aurora does not know them. Empty without O(end_strays_of).
  returned: always
  type: list
  elements: str
  version_added: 1.2.0
waited:
  description: How many seconds the module waited.
  returned: always
  type: float
"""

import http.client
import time

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._agents import maintenance, reconciliation, strays
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._leader import MEMBER, Absent, Declined, Leader

PAUSE = 2
AGAIN = 15  # seconds until Aurora is to compare again; a master that has not heard of all agents yet answers for the others alone
REPLACED = 60  # seconds in which Aurora replaces tasks once it knows that they are lost


def others(waiting: list, ignored: set) -> list:
    """Return the waiting tasks without those that are ignored, whatever their states are."""
    return [task for task in waiting if task.partition(" (")[0] not in ignored]


def wait(leader: Leader, masters: list, timeout: float, ignored: set, hostnames: list[str] | None = None) -> dict:
    """Return how many tasks there are, and which do not run when all do or the time is up. Raises what kept it from asking until then."""
    began, compared, ended = time.monotonic(), -AGAIN, -AGAIN
    while True:
        waited = time.monotonic() - began
        last = waited + PAUSE > timeout
        try:
            tasks, mesos = reconciliation.wanted(leader), maintenance.Mesos(masters)
            state = mesos.state()
            # Aurora is asked again, because it may have started a task meanwhile.
            unknown = strays.list_strays(state, hostnames, tasks + reconciliation.wanted(leader)) if hostnames else []
            if timeout and unknown and waited - ended >= AGAIN:
                strays.end_strays(leader, mesos, state, hostnames, unknown)
                ended = waited
            there = reconciliation.running(state)
            if timeout and reconciliation.forgotten(tasks, there):
                last = waited + PAUSE > max(timeout, reconciliation.gives_up_after(state) + REPLACED)
                if waited - compared >= AGAIN:
                    leader.call("triggerExplicitTaskReconciliation", settings={})
                    compared = waited
            left = others(reconciliation.waiting(tasks, there, {}), ignored)
            if left and last:
                left = others(reconciliation.waiting(tasks, there, reconciliation.reasons(leader)), ignored)
            if last or not (left or unknown):
                return {"tasks": len(tasks), "waiting": left, "strays": unknown, "waited": round(waited, 1)}
        except (
            Absent,
            OSError,
            ValueError,
            http.client.HTTPException,
            maintenance.Refused,
        ):  # one may just be taking over
            if last:
                raise
        time.sleep(PAUSE)


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "schedulers": {"type": "list", "elements": "dict", "required": True, "options": MEMBER},
            "masters": {"type": "list", "elements": "dict", "required": True, "options": MEMBER},
            "timeout": {"type": "int", "default": 300},
            "ignored": {"type": "list", "elements": "str", "default": []},
            "end_strays_of": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    ignored = {task.partition(" (")[0] for task in module.params["ignored"]}
    timeout = 0 if module.check_mode else module.params["timeout"]
    try:
        leader = Leader(module.params["schedulers"], PAUSE)
        found = wait(leader, module.params["masters"], timeout, ignored, module.params["end_strays_of"])
        found["jobs"] = reconciliation.jobs(leader)
        found["job_keys"] = reconciliation.list_job_keys(leader)
    except (Absent, Declined, OSError, ValueError, http.client.HTTPException, maintenance.Refused) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, **found)


if __name__ == "__main__":
    main()
