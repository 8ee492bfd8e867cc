#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: preflight
version_added: 3.0.0
short_description: (internal) Fail with all problems of a run's options or machines
description:
  - Reports all problems in one message, before anything is changed. It runs on the controller.
options:
  step:
    description:
      - V(options) checks the names of the variables, and the options of the playbooks. V(secrets) checks the inventory for the playbook C(secrets).
      - V(machines) checks the play's machines and the controller's secrets, and V(builder) the machine that builds the packages.
        Both read the registered result of M(aurora.cluster.machine_info).
    type: str
    choices: [options, machines, builder, secrets]
    required: true
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Check the options
  aurora.cluster.preflight:
    step: options
"""

RETURN = r"""
msg:
  description: The problems, one on each line.
  returned: failure
  type: str
"""
