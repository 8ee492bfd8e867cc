#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: update_plan
version_added: 3.0.0
short_description: (internal) Plan the updates and reboots of machines
description:
  - Makes the decisions of the playbook C(update_machines). Each step reads what the playbook has registered of the steps before it.
options:
  step:
    description:
      - V(start) notes the time, and lists the deadlines that have just passed.
      - V(list) reads a machine's options, refreshes its package lists, and lists its updates.
      - V(plan) queries the cluster, and plans the turns of all machines.
      - V(next) decides after the installation whether the machine reboots. It fails if a program blocks the reboot.
      - V(wait) waits until all tasks run, apart from the tasks that a drain has found failing, or has reported.
    type: str
    choices: [start, list, plan, next, wait]
    required: true
  ignored:
    description: Further tasks that V(wait) ignores, as M(aurora.cluster.aurora_reconciliation) names them.
    type: list
    elements: str
    default: []
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Check for updates
  aurora.cluster.update_plan:
    step: list
  register: __aurora_cluster_waiting
"""

RETURN = r"""
rows:
  description: The plan for each machine, in the order of the updates.
  returned: by the step V(plan)
  type: dict
reboot:
  description: Whether the machine reboots.
  returned: by the step V(next)
  type: bool
"""
