# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Shows lines as they are, where the module debug would show JSON or YAML."""

from __future__ import annotations

from collections.abc import Mapping

from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.output import show_lines


class ActionModule(Action):
    TRANSFERS_FILES = False
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: Mapping | None = None) -> dict[str, object]:
        result = super().run(tmp, task_vars)
        _checked, given = self.validate_argument_spec({"lines": {"type": "raw", "required": True}})
        lines = given["lines"].splitlines() if isinstance(given["lines"], str) else list(map(str, given["lines"]))
        return {**result, **show_lines(lines)}
