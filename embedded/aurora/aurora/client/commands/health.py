# SPDX-License-Identifier: GPL-3.0-or-later
"""The last health check of tasks, from the observers. A scheduler hears of a check only when it starts or ends a task."""

import queue
import threading
import time
from typing import Any

from ...common.reasons import CHECK_FAILED, UNCHECKED, summarize_reason
from ..exit_codes import Exit
from ..observers import CONNECTIONS, Observer
from .command import Command, Task, group_by_instance, id_of, moment

Check = dict[str, Any]
PATIENCE = 2  # seconds for all observers together


def make_unknown(why: str) -> Check:
    return {"state": "unknown", "result": why}


def was_ended_by_check(task: Task) -> bool:
    return task["status"] == "FAILED" and summarize_reason(task).startswith(CHECK_FAILED)


def ask_agent(command: Command, host: str, names: list[str]) -> dict[str, Check]:
    """Return task -> its last check. No task is left out."""
    found: dict[str, Check | None] = {}
    absent = make_unknown("The agent has recorded no check. Its executor or observer may be too old")
    try:
        observer = Observer(command.cluster, host, command.api.leader(), PATIENCE)
        try:
            found = observer.ask("j", "health", task_id=",".join(names)) or {}
        finally:
            observer.close()
    except Exit as error:
        absent = make_unknown(str(error))
    return {name: found.get(name) or absent for name in names}


def fetch_checks(command: Command, tasks: list[Task]) -> dict[str, Check]:
    """Return task -> its last check. The threads are daemons, because no time-out covers the lookup of a name."""
    by_host: dict[str, list[str]] = {}
    for task in tasks:
        by_host.setdefault(task["assignedTask"]["slaveHost"], []).append(id_of(task))
    checks = {id_of(task): make_unknown(f"The observer did not respond within {PATIENCE} s") for task in tasks}
    hosts: queue.Queue[str] = queue.Queue()
    threads, deadline = [], time.monotonic() + PATIENCE

    def work() -> None:
        while (host := hosts.get()) and time.monotonic() < deadline:
            checks.update(ask_agent(command, host, by_host[host]))

    for host in by_host:
        hosts.put(host)
    for _number in range(min(len(by_host), CONNECTIONS)):
        hosts.put("")  # ends one thread
        threads.append(threading.Thread(target=work, daemon=True))
        threads[-1].start()
    for thread in threads:
        thread.join(max(deadline - time.monotonic(), 0))
    return checks.copy()


def add_health(command: Command, tasks: list[Task]) -> None:
    """Set `health` of the tasks that run, and of each instance's last task that its check has ended."""
    wanted = []
    for found in group_by_instance(tasks).values():
        wanted += [*filter(was_ended_by_check, found)][-1:]
        if summarize_reason(found[-1]).startswith(UNCHECKED):
            found[-1]["health"] = {"state": "unchecked"}
        elif found[-1]["status"] in ("STARTING", "RUNNING"):
            wanted.append(found[-1])
    checks = fetch_checks(command, wanted)
    for task in wanted:
        task["health"] = checks[id_of(task)]


def describe_health(task: Task) -> str:
    """Return an empty string if there is nothing to say."""
    check = task.get("health", {"state": "unchecked"})
    if check["state"] == "unchecked" or (check["state"] == "unknown" and task["status"] != "RUNNING"):
        return ""
    since = f" since {moment(check['since'] * 1000)}" if check.get("since") else ""
    return f"{check['state']}{since}" + (f": {check['result']}" if check.get("result") else "")
