#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_restore
version_added: 3.0.0
short_description: (internal) Check a restore, and report its result
description:
  - Each step reads what the playbook C(restore) has registered before it. It runs on the controller, and changes nothing.
options:
  step:
    description:
      - V(read) returns a backup's C(path) and C(manifest), a C(survivor), or a C(refusal).
      - V(check) returns the C(components) that get the backup, the C(loss) to confirm, the C(work) to hold back, and the C(options) that resume the run.
      - V(report) returns the C(summary), and any C(failure).
    type: str
    choices: [read, check, report]
    required: true
  source:
    description: For V(read), the value of C(restore_from).
    type: str
  over_tasks:
    description: For V(check), the value of C(restore_over_tasks).
    type: bool
  start_unfinished:
    description: For V(check), the value of C(restore_start_unfinished).
    type: bool
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Read the backup
  aurora.cluster.cluster_restore:
    step: read
    source: backups/example-20261217T100000Z
"""

RETURN = r"""
refusals:
  description: Why the backup must not be restored.
  returned: by the step V(check)
  type: list
  elements: str
"""
