#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_backup
version_added: 3.0.0
short_description: (internal) Plan and describe a backup
description:
  - Decides from the facts about the ensembles. It runs on the controller, and changes nothing.
options:
  step:
    description:
      - V(check) refuses leaders whose files are damaged.
      - V(plan) returns the backup's C(path), its C(sources), and the C(outdated) backups.
      - V(manifest) returns the C(manifest) of the saved files.
    type: str
    choices: [check, plan, manifest]
    required: true
  directory:
    description: For V(plan), the directory of all backups. For V(manifest), the directory of the new backup.
    type: str
  keep:
    description: For V(plan), how many backups stay.
    type: int
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Plan the backup
  aurora.cluster.cluster_backup:
    step: plan
    directory: backups
"""

RETURN = r"""
refusals:
  description: Why no backup can be taken.
  returned: by the steps V(check) and V(plan)
  type: list
  elements: str
"""
