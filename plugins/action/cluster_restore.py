# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The decisions of playbooks/restore.yml. Each step reads what the playbook has registered before it."""

from __future__ import annotations

import json
import os
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import cluster_name
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import match_names
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import backup, restore
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import read_hosts_once

Values = dict[str, Any]
OPTIONS = {
    "step": {"required": True, "choices": ["read", "check", "report"]},
    "source": {},
    "over_tasks": {"type": "bool"},
}
OVER_TASKS = "To restore anyway, add -e restore_over_tasks=true: only tasks that are in the backup will keep running."


class ActionModule(Action):
    _requires_connection = False

    def run(self, tmp: None = None, task_vars: Values | None = None) -> Values:
        super().run(tmp, task_vars)
        options, variables = self.validate_argument_spec(OPTIONS)[1], task_vars or {}
        self.groups, self.hostvars = variables["groups"], read_hosts_once(variables["hostvars"])
        self.cluster = cluster_name(self.groups, self.hostvars)
        if options["step"] == "read":
            return self.read_source(options["source"] or "")
        if options["step"] == "check":
            return self.check(variables, options["over_tasks"])
        return self.report(variables)

    def read_source(self, source: str) -> Values:
        path, machines = os.path.realpath(os.path.expanduser(source)), self.groups["aurora_cluster"]
        if source and (manifest := backup.backup_contents(path)):
            return {"path": path, "manifest": manifest, "survivor": ""}
        if (survivor := match_names([source.strip()], machines)[0]) in machines:
            return {"manifest": {}, "survivor": survivor}
        named = source if source == source.strip() else json.dumps(source)  # a blank at its end is seen only in quotes
        problem = f"({named}) is not a readable backup" if source else "is not set"
        return {
            "refusal": f"restore_from {problem}. Specify a directory created by aurora.cluster.backup, for example "
            f"-e restore_from=backups/{self.cluster}-20261217T100000Z, or the inventory's name of a surviving machine."
        }

    def check(self, variables: Values, over_tasks: bool) -> Values:
        source, recovery = variables["__aurora_cluster_source"], variables["__aurora_cluster_plan"]["recovery"]
        manifest = source["manifest"]
        running = restore.list_running(self.hostvars, variables["ansible_play_hosts"], variables["__state"]["tasks"])
        components, refusals, notes = [], [], []
        if manifest:
            components = backup.backup_components(variables["__aurora_cluster_chosen"], self.groups, self.hostvars)
            files = backup.compute_checksums(source["path"], manifest["files"])
            refusals = backup.backup_problems(manifest, files, self.groups, self.hostvars, self.cluster, components)
            if cost := restore.describe_running(running, manifest, components, recovery["lost"]):
                notes.append(cost)
                refusals += [] if over_tasks else [f"{cost} {OVER_TASKS}"]
        return {
            "components": components,
            "running": running,
            "refusals": refusals,
            "notes": notes,
            "loss": restore.describe_loss(manifest, components, recovery),
            "options": {
                "restore_from": source["survivor"] or source["path"],
                "restore_components": ",".join(components),
                # After the stop, no majority looks lost any more, and the run would ask for this option.
                "restore_over_tasks": bool(components and running),
            },
        }

    def report(self, variables: Values) -> Values:
        saved = variables["__aurora_cluster_source"]["manifest"] or variables["__aurora_cluster_plan"]["recovery"]
        jobs = next((answer.get("json") for answer in variables["__got_jobs"].get("results", [])), None)
        tasks, running = variables["__got_tasks"], variables["__aurora_cluster_restore"]["running"]
        return {
            "summary": backup.restored(saved, variables["__got_there"]["members"], jobs, tasks, running),
            "failure": restore.describe_failure(tasks, self.cluster),
        }
