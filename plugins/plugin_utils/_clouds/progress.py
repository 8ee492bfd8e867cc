# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Shows on the terminal what a module that runs on this computer tells of its progress, while it runs.

A module's only word to Ansible is its last. So it appends sentences to a file, its option `progress_file`, and this side
of the connection follows the file. For a module that runs elsewhere, or in the background, there is the system's log.
"""

from __future__ import annotations

import os
import tempfile
import threading

from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.output import show_progress

INTERVAL = 0.5


class Follower(threading.Thread):
    """Calls `show` with each new line of the file `path`, until `finish`."""

    def __init__(self, path, show):
        super().__init__(daemon=True)
        self._path = path
        self._show = show
        self._end = threading.Event()
        self._seen = os.path.getsize(path) if os.path.exists(path) else 0

    def run(self):
        while not self._end.wait(INTERVAL):
            self._look()

    def finish(self):
        self._end.set()
        self.join()
        self._look()

    def _look(self):
        try:
            with open(self._path, encoding="utf-8", errors="replace") as stream:
                stream.seek(self._seen)
                text = stream.read()
        except OSError:
            return
        # The last line may be half written.
        whole = text[: text.rfind("\n") + 1]
        self._seen += len(whole.encode())
        for line in whole.splitlines():
            self._show(line)


class ProgressAction(Action):
    """Runs the module of its own name."""

    def run(self, tmp=None, task_vars=None):
        result = super().run(tmp, task_vars)
        del tmp
        wrap_async = bool(self._task.async_val) and not self._connection.has_native_async
        local = getattr(self._connection, "transport", "") == "local"
        # Another user could not write to the file.
        if wrap_async or not local or self._task.become or self._task.check_mode:
            result.update(self._execute_module(task_vars=task_vars, wrap_async=wrap_async))
            return result
        host = (task_vars or {}).get("inventory_hostname", "")
        with tempfile.TemporaryDirectory() as directory:
            path = self._task.args.get("progress_file") or os.path.join(directory, "progress")
            follower = Follower(path, lambda line: show_progress(f"{host}: {line}"))
            follower.start()
            try:
                arguments = {**self._task.args, "progress_file": path}
                result.update(self._execute_module(module_args=arguments, task_vars=task_vars))
            finally:
                follower.finish()
        return result
