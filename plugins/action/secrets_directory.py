# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Marks a run that only reads, and does the work of playbooks/secrets.yml. The rules are in deployed_secrets.py and rotation.py of plugin_utils/_plan."""

from __future__ import annotations

from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import read
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import rotation
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.deployed_secrets import (
    Witnesses,
    compare_for_creation,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.secrets_owner import record_owner
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import join_names
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.needed_secrets import provide_secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.variables import RoleVariables
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import read_hosts_once
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.output import show_lines
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.warnings import warn
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import run_mode, vault
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.stored import StoredSecrets

Values = dict[str, Any]
OPTIONS = {"step": {"required": True, "choices": ["begin_reading", "end_reading", "create"]}}
PREPARED = "aurora.cluster.rotate installs the new passwords. Until then, other deployments refuse them."


def read_files(store: StoredSecrets) -> dict[str, bytes | None]:
    return {name: store.read_raw(name) for name in (".gitignore", vault.OWNER, *store.list_names())}


def describe_files(store: StoredSecrets, names: list[str], check_mode: bool) -> list[str]:
    """The advice is for the whole directory, because an interrupted run may have written other files."""
    if not names:
        return [f"{store.directory} needs no change."]
    paths = [f"  {store.path(name)}" for name in names]
    if check_mode:
        return ["These files would change:", *paths]
    if store.find_vault_password():
        return [f"Commit all of {store.directory}. This run has changed:", *paths]
    return [
        f"Keep a copy of {store.directory}. Git ignores its files, because they are not encrypted; see {vault.SETTING}.",
        "This run has changed:",
        *paths,
    ]


class ActionModule(Action):
    _requires_connection = False

    def run(self, tmp: None = None, task_vars: Values | None = None) -> Values:
        super().run(tmp, task_vars)
        step = self.validate_argument_spec(OPTIONS)[1]["step"]
        if step != "create":
            run_mode.set_marks(*([run_mode.READS] if step == "begin_reading" else []))
            return {"changed": False}
        variables = task_vars or {}
        self.hostvars, self.groups = read_hosts_once(variables["hostvars"]), variables["groups"]
        self.machines, self.common = self.groups["aurora_cluster"], RoleVariables("_common", variables, self._templar)
        try:
            return self.create()
        finally:
            run_mode.set_marks()

    def try_with_stand_ins(self, source: Values) -> str:
        """Return why the secrets must not be created, or ""."""
        provide_secrets(self.hostvars, self.groups, self.machines, self._templar)
        new = [name for name in run_mode.list_stand_ins() if name == "ca.key" or not name.endswith((".crt", ".key"))]
        return compare_for_creation(self.hostvars, self.groups, source, bool(new))

    def create(self) -> Values:
        run_mode.set_marks(run_mode.READS, run_mode.CREATES)
        source, options = plain(self.common["_common_secrets_source"]), plain(self.common["_common_secrets_options"])
        plan = rotation.plan_preparation(self.hostvars, self.groups, source, read(self.common, "secrets_rotate"))
        if refusal := self.try_with_stand_ins(source) or " ".join(plan["refusals"]):
            return {"changed": False, "failed": True, "msg": f"Nothing has been changed. {refusal}"}
        before = read_files(StoredSecrets(source["directory"]))
        if not self._task.check_mode:
            run_mode.set_marks(run_mode.CREATES)
            if source["level"] != "none":
                record_owner(self.hostvars, self.groups, source)
            provide_secrets(self.hostvars, self.groups, self.machines, self._templar)
        if plan["renew"]:
            rotation.replace_passwords(plan, options)
        store = Secrets(options["directory"], options["given"], options["encrypt"])
        store.review_vault()
        changed = [name for name, content in read_files(store).items() if content != before.get(name)]
        known = Witnesses(self.hostvars, self.groups)
        if silent := [host for host in self.machines if not known.get_answer(host)]:
            warn(f"{join_names(silent)} did not answer, so a new certificate has only the inventory's addresses.")
        lines = describe_files(store, changed, self._task.check_mode)
        if plan["renew"]:
            lines.insert(0, PREPARED)
        return {**show_lines(lines), "changed": bool(changed), "files": [*map(store.path, changed)]}
