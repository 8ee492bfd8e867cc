#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: role_plan
version_added: 1.2.0
short_description: (internal) Plan the changes of a role in a user's play
description:
  - Makes the plan of the playbook C(site) for one component, and fails if the plan refuses a change. It changes nothing.
  - Each step reads what the role C(_common) has registered of the steps before it.
options:
  role:
    description: The component.
    type: str
    required: true
  step:
    description:
      - V(check) checks the host's group and variables, V(look) inspects the host, and V(peer) inspects another member of its ensemble.
      - V(first_start) decides without a plan whether a ZooKeeper ensemble is new.
      - V(compare) fails if a ZooKeeper server may have another history than the servers outside the run.
      - V(plan) makes the plan.
      - V(batches) divides the members into batches, also by the plan of a playbook. V(pause) waits after a batch.
    type: str
    choices: [check, look, peer, first_start, compare, plan, batches, pause]
    required: true
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Check the group and the variables
  aurora.cluster.role_plan:
    role: zookeeper
    step: check
  register: _common_checked
"""

RETURN = r"""
is_new:
  description: Whether all servers were inspected, and none has data.
  returned: by the step V(first_start)
  type: bool
phases:
  description: The phase of the rollout, by component and host. It is empty for a host without changes.
  returned: by the step V(plan)
  type: dict
batches:
  description: The hosts that join or restart, with one list for each batch.
  returned: by the step V(batches)
  type: list
  elements: list
"""
