# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The options of the module agent_maintenance, which its action reads too."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._leader import MEMBER

OPTIONS = {
    "state": {
        "type": "str",
        "choices": ["drained", "active", "gone", "settled", "recalled", "checked", "closed", "open", "noted"],
        "required": True,
    },
    "agents": {"type": "list", "elements": "str", "required": True},
    "masters": {"type": "list", "elements": "dict", "required": True, "options": MEMBER},
    "schedulers": {"type": "list", "elements": "dict", "default": [], "options": MEMBER},
    "timeout": {"type": "int", "default": 600},
    "overload": {"type": "bool", "default": False},
    "strict_sla": {"type": "bool", "default": False},
    "wait": {"type": "int", "default": 300},
    "rolling": {"type": "bool", "default": False},
    "in_turn": {"type": "bool", "default": False},
    "routes": {"type": "dict"},
    "moved": {"type": "list", "elements": "dict"},
    "overdue": {"type": "bool", "default": False},
}
