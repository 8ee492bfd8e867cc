# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists the tasks that change something in the file CHANGING_TASKS, and kills the run before the task KILL_BEFORE.

A task is named `NUMBER NAME`, because a run can come to a name several times.
"""

from __future__ import annotations

import os
import signal
from collections import Counter

from ansible.plugins.callback import CallbackBase


class CallbackModule(CallbackBase):
    CALLBACK_VERSION, CALLBACK_TYPE, CALLBACK_NAME = 2.0, "aggregate", "interruption"

    def __init__(self):
        super().__init__()
        self.counts, self.task = Counter(), ""

    def v2_playbook_on_task_start(self, task, is_conditional):
        self.counts[task.get_name()] += 1
        self.task = f"{self.counts[task.get_name()]} {task.get_name()}"
        if self.task == os.environ.get("KILL_BEFORE"):
            os.kill(os.getpid(), signal.SIGKILL)

    def v2_runner_on_ok(self, result):
        if result.is_changed() and "CHANGING_TASKS" in os.environ:
            with open(os.environ["CHANGING_TASKS"], "a", encoding="utf-8") as tasks:
                tasks.write(f"{self.task}\n")
