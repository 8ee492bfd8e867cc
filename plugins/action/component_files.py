# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes, or removes, the files of a component as its role describes it; which units are too many, component_facts has seen."""

from __future__ import annotations

from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._component_action import ComponentAction


class ActionModule(ComponentAction):
    def run(self, tmp: None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        super().run(tmp, task_vars)
        self.deprecate("about", "machine")
        task_vars = task_vars or {}
        component, options = self.build_component(self._task.args, task_vars)
        if component is None:
            return self._execute_module("aurora.cluster.component_files", options, task_vars=task_vars)
        fact = f"aurora_cluster_{component.about['component']}"
        facts = {name: seen for name, seen in task_vars["ansible_facts"].items() if name == fact}
        if not facts:  # else a play has looked at it
            answer = self.look_at(component, {"others": options.get("others", {})}, task_vars)
            if answer.get("failed"):
                return answer
            facts = answer["ansible_facts"]
        if options.get("state") != "absent":
            there = component.to_write(facts[fact])
        else:
            there = {"claim": component.claim()} if "paths" in options else component.to_remove(facts[fact])
        result = self._execute_module("aurora.cluster.component_files", {**there, **options}, task_vars=task_vars)
        return {**result, "ansible_facts": facts}
