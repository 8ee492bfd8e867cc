# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runs the module, unless YAML has made another value of one that the job file is to get. Only the controller knows what was written."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.plugins.action.normal import ActionModule as Normal
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.written import spelling


def changed_values(bind: object) -> list[str]:
    """Return what is no longer what somebody wrote, such as 1.10."""
    found = []
    for name, value in bind.items() if isinstance(bind, Mapping) else ():
        written = spelling(value, name)
        if written and written.lower() != str(value).lower():
            found.append(f"{name} is {written}, which Ansible reads as {value} (put the value in quotes)")
    return found


class ActionModule(Action, Normal):
    def run(self, tmp: None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        if problems := changed_values(self._task.args.get("bind")):
            return {"failed": True, "msg": f"{self._task.args.get('key')}: bind: {'; '.join(problems)}"}
        return super().run(tmp, task_vars)
