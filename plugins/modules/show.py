#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: show
version_added: 0.4.0
short_description: (internal) Show lines of text as they are
description:
  - Prints lines, for example of a table, without the quotes and brackets that M(ansible.builtin.debug) puts around them.
  - It runs on the controller and changes nothing.
options:
  lines:
    description: A list of lines, or one text.
    type: raw
    required: true
extends_documentation_fragment:
  - aurora.cluster.common
attributes:
  platform:
    platforms: posix
"""

EXAMPLES = r"""
- name: Show a table
  aurora.cluster.show:
    lines:
      - "MACHINE  STATE"
      - "node1    running"
  run_once: true
"""

RETURN = r"""
msg:
  description: The lines.
  returned: always
  type: list
  elements: str
"""
