#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: security_change
version_added: 3.0.0
short_description: (internal) Plan a change of a running cluster's security, and replace its passwords
description:
  - Serves the playbooks C(secure) and C(rotate). It changes no machine. Each step reads the registered results of the steps before it.
options:
  step:
    description:
      - V(plan) returns the steps to the wanted level of security.
      - V(check_rotation) returns whether the passwords can change, and V(plan_rotation) which of them change.
      - V(replace) generates the new passwords in the secrets directory, and keeps the old ones. V(report) names the changed passwords.
    type: str
    choices: [plan, check_rotation, plan_rotation, replace, report]
    required: true
  over_tasks:
    description: Whether a rotation may end running tasks.
    type: bool
    default: false
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Plan the change
  aurora.cluster.security_change:
    step: plan
"""

RETURN = r"""
refusals:
  description: Why the run must stop.
  returned: by the steps that check or plan
  type: list
  elements: str
"""
