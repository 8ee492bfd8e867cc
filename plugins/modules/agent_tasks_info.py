#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: agent_tasks_info
version_added: 1.2.0
short_description: (internal) List the tasks that run on a Mesos agent
description:
  - Reads the agent's checkpoints, so it works without a master, and while the agent is stopped.
options:
  directory:
    description: The agent's work directory.
    type: path
    required: true
  ids:
    description: The ids of tasks to look for.
    type: list
    elements: str
    default: []
    version_added: 3.0.0
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Find the running tasks
  aurora.cluster.agent_tasks_info:
    directory: /var/lib/mesos/agent
"""

RETURN = r"""
tasks:
  description: The name of each running task. Aurora names a task after its job.
  returned: success
  type: list
  elements: str
  sample: [www-data/prod/shop]
running_ids:
  description: Those of O(ids) that run.
  returned: success
  type: list
  elements: str
  version_added: 3.0.0
finished_ids:
  description: Those of O(ids) that have finished. The agent forgets a task with its sandbox.
  returned: success
  type: list
  elements: str
  version_added: 3.0.0
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._stored.agent import (
    find_running_tasks,
    list_finished_tasks,
)


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "directory": {"type": "path", "required": True},
            "ids": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    directory, ids = module.params["directory"], set(module.params["ids"])
    try:
        running = find_running_tasks(directory)
        finished = list_finished_tasks(directory, ids)
    except OSError as error:
        module.fail_json(msg=f"Cannot tell which tasks run: {error}")
    module.exit_json(
        changed=False, tasks=sorted(running.values()), running_ids=sorted(ids & {*running}), finished_ids=finished
    )


if __name__ == "__main__":
    main()
