# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The author and the attributes of the modules. A module's own `attributes` name what differs."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
author: The aurora.cluster authors (!UNKNOWN)
attributes:
  check_mode:
    description: With C(--check), the module reports what it would change, and changes nothing. Without this support, Ansible skips the task.
    support: full
  diff_mode:
    description: With C(--diff), the module shows its changes.
    support: none
  platform:
    description: The systems on which the module runs.
    support: N/A
    platforms: linux
"""
