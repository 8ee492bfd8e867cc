# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The option of the modules that tell the collection's files from the user's."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  claim:
    description: What a component uses on the machine, to compare with the machine's record of what this collection installed. It follows from O(role).
    type: dict
    version_added: 1.0.0
    suboptions:
      component:
        description: The name under which the machine records the files.
        type: str
        required: true
      files:
        description: The files and units of the component.
        type: list
        elements: str
        default: []
      replaces:
        description: The paths that may be replaced even if the user created them.
        type: list
        elements: str
        default: []
      links:
        description: Links to programs in the archives.
        type: list
        elements: str
        default: []
      archives:
        description: The directories of unpacked archives.
        type: list
        elements: str
        default: []
      packages:
        description: The packages that are removed with the component.
        type: list
        elements: str
        default: []
"""
