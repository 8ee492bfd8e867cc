# SPDX-License-Identifier: GPL-3.0-or-later
"""What a failed update or restart reports: the instance, the reason, and the end of the task's standard error."""

import functools
import textwrap

from ...common.log_files import Log
from ...common.reasons import summarize_reason, word_update_failure
from ..exit_codes import Exit
from ..observers import Observer
from .command import Command, Task, id_of, instance_of, is_service, spans
from .health import was_ended_by_check
from .terminal import make_safe

MOST_INSTANCES, MOST_PROCESSES, MOST_LINES, MOST_BYTES = 3, 3, 10, 4096


def describe_failure(task: Task) -> str:
    host, reason = task["assignedTask"].get("slaveHost"), summarize_reason(task) or "no reason given"
    if task["status"] == "FINISHED" and is_service(task):
        reason = "the task exited with code 0, but a service must keep running"
    return f"Instance {instance_of(task)} {task['status']}{f' on {host}' if host else ''}: {reason}"


def read_end(log: Log, run: int) -> str:
    """Return the last lines of a run. The newest file is empty right after a rotation."""
    for number, file in log.list_files(run):
        if file["size"]:
            piece = log.fetch(run, number, max(0, file["size"] - MOST_BYTES), MOST_BYTES) or {}
            return "\n".join(piece.get("data", "").rstrip().split("\n")[-MOST_LINES:])
    return ""


def read_errors(command: Command, task: Task) -> list[str]:
    """Return paragraphs: a failed check, and the standard error of the processes that failed, or of all if none did."""
    observer = Observer(command.cluster, task["assignedTask"]["slaveHost"], command.api.leader())
    processes = (observer.ask("j", "processes", id_of(task)) or {}).get(id_of(task))
    if not processes:
        return [f"Agent {observer.host} has no output of this task."]
    failed = {name: run for name, run in processes.items() if run["state"] == "FAILED"}
    paragraphs = []
    for name, run in (failed or processes).items():
        log = Log(functools.partial(observer.ask, "filedata", id_of(task), ".logs", name), "stderr", lambda _note: None)
        if text := read_end(log, run["process_run"]):
            paragraphs.append(f"The end of the standard error of process {name}:\n{textwrap.indent(text, '  ')}")
        if len(paragraphs) == MOST_PROCESSES:
            break
    check = (observer.ask("j", "health", id_of(task)) or {}).get(id_of(task)) if was_ended_by_check(task) else None
    results = [f"Its last health check: {check['result']}"] if check and check["state"] == "failing" else []
    return results + (paragraphs or ["The task wrote nothing to its standard error."])


def pick_first(tasks: list[Task]) -> dict[int, Task]:
    by_instance: dict[int, Task] = {}
    for task in tasks:
        by_instance.setdefault(instance_of(task), task)
    return by_instance


def drop_repeats(messages: list[str], tasks: list[Task]) -> list[str]:
    """Return the messages of an update's events, without those whose reason explain prints for these tasks."""
    printed = [word_update_failure(task) for task in pick_first(tasks).values()][:MOST_INSTANCES]
    return [message for message in messages if not any(words in message for words in printed)]


def explain(command: Command, tasks: list[Task]) -> list[str]:
    """Return the lines about failed tasks. The first task of each instance counts, and the very first shows its output."""
    by_instance = pick_first(tasks)
    lines = [describe_failure(task) for task in [*by_instance.values()][:MOST_INSTANCES]]
    if others := [*by_instance][MOST_INSTANCES:]:
        lines.append(f"Instances {spans(others)} failed too.")
    if tasks and tasks[0]["assignedTask"].get("slaveHost"):
        try:
            output = read_errors(command, tasks[0])
        except Exit as error:  # the failure of the job stays the result
            output = [f"Cannot read its standard error: {error}"]
        previous = " --previous" if is_service(tasks[0]) else ""
        output.append(
            f"For its whole output, run: aurora task logs {command.name}/{instance_of(tasks[0])}{previous} --stderr"
        )
        lines[1:1] = output
    return [make_safe(line) for line in lines]
