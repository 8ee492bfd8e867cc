#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_secrets
version_added: 3.0.0
short_description: (internal) Refuse a controller that lacks the cluster's secrets
description:
  - Compares the controller's secrets with the deployed secrets. It runs in the role C(_common), and reads the answers that this role has registered.
  - Without C(run_once), each host compares only itself and the machines that were asked.
options:
  step:
    description:
      - V(choose) lists the machines to ask. V(compare) fails if the secrets differ. Otherwise it records the inventory in the secrets directory.
      - V(choose_for_teams) and V(compare_teams) do the same for the teams' passwords, and record nothing.
    type: str
    choices: [choose, compare, choose_for_teams, compare_teams]
    required: true
  writers:
    description: The components whose files get the teams' passwords in this run.
    type: list
    elements: str
    default: []
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Choose the machines to ask
  aurora.cluster.cluster_secrets:
    step: choose
"""

RETURN = r"""
machines:
  description: The machines that have yet to be asked.
  returned: by the steps that choose
  type: list
  elements: str
"""
