#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: secrets_directory
version_added: 3.0.0
short_description: (internal) Create a cluster's secrets, or keep a run from writing them
description:
  - Works only on the controller. Run it once for all hosts.
options:
  step:
    description:
      - From V(begin_reading) to V(end_reading), the lookups return stand-ins for the secrets that they would write.
      - V(create) serves the playbook C(secrets), and reads the answers that this playbook has registered.
    type: str
    choices: [begin_reading, end_reading, create]
    required: true
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Write no secrets
  aurora.cluster.secrets_directory:
    step: begin_reading
"""

RETURN = r"""
files:
  description: The files that have changed.
  returned: by V(create)
  type: list
  elements: str
"""
