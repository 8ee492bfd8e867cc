# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The controller's part of the module: packs its directories, and refuses values for the job file that YAML has changed."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleFileNotFound
from ansible.plugins.action.normal import ActionModule as Normal
from ansible.utils.display import Display
from ansible_collections.aurora.cluster.plugins.module_utils._packing import PackingError
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import split_list
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.written import spelling
from ansible_collections.aurora.cluster.plugins.plugin_utils._jobs.files import pack_within
from ansible_collections.aurora.cluster.plugins.plugin_utils._jobs.reach import build_reach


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
        try:
            if directories := split_list(self._task.args.get("directories")):
                self._task.args["archives"] = self.pack_directories(directories, task_vars or {})
        except (AnsibleFileNotFound, PackingError) as error:
            return {"failed": True, "msg": f"{self._task.args.get('key')}: directories: {error}"}
        return super().run(tmp, task_vars)

    def pack_directories(self, directories: list[str], task_vars: dict[str, Any]) -> dict[str, str]:
        """Return the archive of each directory, by the last part of its path."""
        archives = {}
        hidden = [str(name) for name in split_list(self._task.args.get("hidden"))]
        for directory in map(str, directories):
            path, name = self._find_needle("files", directory), os.path.basename(os.path.normpath(directory))
            if name in archives or name == "..":
                raise PackingError(f"{directory} must end in a name that no other directory has")
            packed = pack_within(build_reach([path], [], task_vars), path, hidden)
            for warning in packed.list_warnings(name):
                Display().warning(warning)
            archives[name] = packed.archive
        return archives
