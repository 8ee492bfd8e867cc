# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes, or removes, the files of a component as its role describes it; which units are too many, component_facts has seen."""

from __future__ import annotations

from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._look.certificates import DIRECTORY, is_certificate_file
from ansible_collections.aurora.cluster.plugins.module_utils._new_address import names_address
from ansible_collections.aurora.cluster.plugins.plugin_utils._component import Component, Files, packed
from ansible_collections.aurora.cluster.plugins.plugin_utils._component_action import ComponentAction
from ansible_collections.aurora.cluster.plugins.plugin_utils._looks import select_looks

AUTHORITY = f"{DIRECTORY}/ca.crt"


def list_files_with_address(component: Component, seen: dict[str, Any]) -> Files:
    """Return the daemons' files that have changed and that name the machine's address, each with that address."""
    address = component.about["ask"]["address"]
    # Peers would reject a certificate of another authority than the deployed one.
    trusted = AUTHORITY in component.own_files and seen["differs"].get(AUTHORITY) not in ("content", "missing")
    found = {}
    for unit, files in component.files.items():
        for path, file in files.items():
            changed = seen["daemons"][unit]["differs"].get(path) == "content"
            if changed and (trusted or not is_certificate_file(path)) and names_address(str(file["content"]), address):
                found[path] = {**file, "address": address}
    return found


class ActionModule(ComponentAction):
    def run(self, tmp: None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        super().run(tmp, task_vars)
        self.deprecate("about", "machine")
        task_vars = task_vars or {}
        component, options = self.build_component(self._task.args, task_vars)
        if component is None:
            return self._execute_module("aurora.cluster.component_files", options, task_vars=task_vars)
        fact = f"aurora_cluster_{component.about['component']}"
        facts = {name: seen for name, seen in select_looks(task_vars["ansible_facts"]).items() if name == fact}
        if not facts:  # else a play has looked at it
            answer = self.look_at(component, {"others": options.get("others", {})}, task_vars)
            if answer.get("failed"):
                return answer
            facts = answer["ansible_facts"]
        if options.get("address_only"):
            if not (files := list_files_with_address(component, facts[fact])):
                return {"changed": False, "written": []}
            there: dict[str, Any] = {"files": packed(files)}
        elif options.get("state") != "absent":
            there = component.to_write(facts[fact])
        else:
            there = {"claim": component.claim()} if "paths" in options else component.to_remove(facts[fact])
        result = self._execute_module("aurora.cluster.component_files", {**there, **options}, task_vars=task_vars)
        return {**result, "ansible_facts": facts}
