# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The decisions of playbooks/plays/take_backup.yml."""

from __future__ import annotations

import glob
import os
from datetime import UTC, datetime
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import cluster_name
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import backup
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.failures import describe_faults
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import read_hosts_once

Values = dict[str, Any]
OPTIONS = {
    "step": {"required": True, "choices": ["check", "plan", "manifest"]},
    "directory": {},
    "keep": {"type": "int"},
}


class ActionModule(Action):
    _requires_connection = False

    def run(self, tmp: None = None, task_vars: Values | None = None) -> Values:
        super().run(tmp, task_vars)
        options, variables = self.validate_argument_spec(OPTIONS)[1], task_vars or {}
        self.groups, self.hostvars = variables["groups"], read_hosts_once(variables["hostvars"])
        self.cluster = cluster_name(self.groups, self.hostvars)
        self.sources = backup.backup_sources(self.groups, self.hostvars)
        if options["step"] == "check":
            return {"refusals": backup.list_damaged_sources(self.sources, self.hostvars)}
        if options["step"] == "plan":
            return self.plan(options["directory"], options["keep"])
        return {"manifest": self.make_manifest(options["directory"], variables)}

    def plan(self, directory: str, keep: int | None) -> Values:
        if keep is not None and keep < 1:
            return {"refusals": [f"Invalid backup_keep ({keep}). Set it to the number of backups to keep (1 or more)."]}
        if leaderless := ", ".join(component for component, host in self.sources.items() if not host):
            reason = "no unique leader found, and only the leader is guaranteed to have the complete state."
            advice = describe_faults(self.hostvars, self.groups) or "Start the members with aurora.cluster.site first."
            return {"refusals": [f"{leaderless}: {reason} {advice}"]}
        # Modules would read a relative path from the playbook's directory.
        directory = os.path.realpath(os.path.expanduser(directory))
        path = f"{directory}/{self.cluster}-{datetime.now(UTC):%Y%m%dT%H%M%SZ}"
        new = [] if self._task.check_mode else [path]
        outdated = sorted({*backup.cluster_backups(directory, self.cluster), *new})[:-keep] if keep else []
        return {"refusals": [], "path": path, "sources": self.sources, "outdated": outdated}

    def make_manifest(self, directory: str, variables: Values) -> Values:
        files = backup.compute_checksums(directory, glob.glob("*.tar.gz", root_dir=directory))
        made = f"{datetime.now(UTC):%Y-%m-%dT%H:%M:%SZ}"
        manifest: Values = backup.backup_manifest(self.sources, self.hostvars, files, self.cluster, made)
        if "job_keys" in (answer := variables["__got_saved_jobs"]):
            manifest["jobs"] = answer["job_keys"]
        if "tasks" in (answer := variables["__got_saved_tasks"]):
            manifest["unfinished_tasks"] = answer["tasks"]
        return manifest
