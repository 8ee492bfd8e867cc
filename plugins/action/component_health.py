# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Shows on the terminal that a daemon is still waited for, which a module cannot do while it runs."""

from __future__ import annotations

from collections.abc import Mapping

from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.output import progress


class ActionModule(Action):
    """Runs the module of its own name."""

    def run(self, tmp: str | None = None, task_vars: Mapping | None = None) -> dict[str, object]:
        result = super().run(tmp, task_vars)
        host = (task_vars or {}).get("inventory_hostname")
        with progress(f"{host}: waiting for {self._task.args.get('daemon')} to become healthy", at_once=False):
            result.update(self._execute_module(task_vars=task_vars))
        return result
