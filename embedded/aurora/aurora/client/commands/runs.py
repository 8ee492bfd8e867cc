# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora job run`: start a copy of a job's task with one command, pass on its output, and end as the command does."""

import concurrent.futures
import contextlib
import functools
import os
import signal
import sys
import time
from typing import Any, NoReturn

from ...common.copies import PROCESS
from ...common.log_files import LOST_OUTPUT, Log
from ...common.reasons import summarize_reason
from ...common.states import KEY, TERMINAL, WAITING
from ..copies import describe_copy
from ..exit_codes import BAD_PARAMETER, FAILED, NETWORK, TIMEOUT, Exit, tell, wait
from ..observers import Observer
from . import failures
from .command import ACTIVE, BRIEF, Command, Task, created, has_been, id_of, instance_of, moment
from .history import describe_release
from .jobs import KILL_LIMIT, gone
from .standard_input import REMEDY, InputWatch, refuse_data
from .terminal import make_safe

PAUSE = 0.5  # seconds between two requests for news
PENDING_LIMIT = 120  # seconds
# With its own defaults, upstream preempts for a task after three to four minutes, and its victims must stop.
PRODUCTION_LIMIT = 360  # seconds
LAST_OUTPUT = 30  # seconds that a silent observer has after the task's end
# After these states, the scheduler starts another task, unless somebody has asked it to kill this one.
INTERRUPTIONS = ("DRAINING", "RESTARTING", "PREEMPTING", "LOST", "KILLED")


def read_words(command: Command) -> list[str]:
    """Return the words after the first --. argparse would drop a second one, and take -v for its own without any."""
    words = sys.argv[sys.argv.index("--") + 1 :] if "--" in sys.argv else []
    parsed = [word for word in command.options.words if word != "--"]
    if not parsed or parsed != [word for word in words if word != "--"] or words[0].startswith("-"):
        raise Exit(BAD_PARAMETER, f"Write -- right before the command: aurora job run {command.name} -- COMMAND")
    return words


def find_config(command: Command) -> tuple[dict[str, Any], str]:
    """Return the TaskConfig to copy, and words for it: a cron job's next one, the first instance's, or the last task's."""
    tasks = command.tasks()
    active = [task for task in tasks if task["status"] in ACTIVE]
    is_service = any(task["assignedTask"]["task"].get("isService") for task in active)
    if not is_service and (cron := command.find_cron()):
        return cron["taskConfig"], "the release that is scheduled"
    chosen = min(active, key=lambda task: (task["status"] != "RUNNING", instance_of(task)), default=None)
    if chosen := chosen or max(tasks, key=created, default=None):
        for task in command.tasks(call="getTasksStatus", taskIds=[id_of(chosen)]):
            config = task["assignedTask"]["task"]
            source = f"the task of instance {instance_of(task)} from {moment(created(task))}"
            return config, f"{source}, with {describe_release(command, config)}" if config.get("isService") else source
    jobs = f"aurora job list {command.cluster}/{command.job['role']}"
    remedy = f"Name its file with --config. To see the jobs of its role, run `{jobs}`"
    raise Exit(BAD_PARAMETER, f"Job {command.name} has no task to copy. {remedy}")


def choose_config(command: Command) -> dict[str, Any]:
    """Return the TaskConfig of the job file, or else the scheduler's, which may be older than the user thinks."""
    if command.file:
        return command.configuration(command.read())["taskConfig"]
    if command.options.bind or command.file == "":
        raise Exit(BAD_PARAMETER, "Nothing has been started: name the job file with --config, which --bind needs too")
    config, source = find_config(command)
    tell(make_safe(f"Copying {source}. For the code of a job file, add --config FILE"))
    return config


class Output:
    """Passes on both streams of the command, byte for byte."""

    def __init__(self, command: Command, task: Task) -> None:
        self.observer = Observer(command.cluster, task["assignedTask"]["slaveHost"], command.api.leader())
        self.task_id = id_of(task)
        self.logs = {name: Log(self.fetch, name, self.note_gap) for name in ("stdout", "stderr")}
        self.run: dict[str, Any] = {}  # the command's process, as the observer last described it
        self.error: Exit | None = None  # of the last request
        self.has_gap = False
        # A silent agent or a slow reader must not keep the client from seeing a replacement.
        self.thread = concurrent.futures.ThreadPoolExecutor(1)
        self.reading = self.thread.submit(self.read)

    def fetch(self, *path: object, **query: int) -> Any:
        """An observer of 1.5.0 replaces bytes that are not UTF-8, which would damage a dump."""
        piece = self.observer.ask("filedata", self.task_id, ".logs", PROCESS, *path, exact=1, **query)
        if piece and len(piece.get("data", "").encode(errors="surrogateescape")) != piece["length"]:
            raise self.observer.fail(FAILED, "is too old for binary output. Ask the operator to upgrade the agent")
        return piece

    def note_gap(self, text: str) -> None:
        self.has_gap = True
        tell(f"WARNING: {text}")

    def check_whole(self) -> None:
        """Call it after the last read. The executor creates both files first, so the command has removed a missing one."""
        for name, log in self.logs.items():
            if name in self.run.get("lost_streams", ()):
                self.note_gap(LOST_OUTPUT.format(name))
            elif "return_code" in self.run and not log.file:
                self.note_gap(f"the sandbox has no file .logs/{PROCESS}/0/{name}")

    def read(self) -> None:
        """Print what is new. The command goes on if the observer does not answer."""
        try:
            self.run = self.observer.ask("j", "process", self.task_id, PROCESS, 0) or {}
            for name, log in self.logs.items() if "start_time" in self.run else ():
                for text in log.read_run(ended="return_code" in self.run):
                    print(text, end="", file=getattr(sys, name), flush=True)
            self.error = None
        except Exit as error:
            if not self.error:
                tell(f"WARNING: cannot read the output: {error}")
            self.error = error

    def keep_reading(self) -> None:
        if self.reading.done():
            self.reading.result()
            self.reading = self.thread.submit(self.read)

    def finish(self, patience: float) -> None:
        self.reading.result()
        end = time.monotonic() + patience
        self.read()
        while self.error and self.error.code == NETWORK and time.monotonic() < end:
            time.sleep(PAUSE)
            self.read()


class Run:
    """One copy. The command's job is the copy."""

    def __init__(self, command: Command) -> None:
        self.command, self.begun = command, time.monotonic()
        self.output: Output | None = None
        self.reason = ""  # why it waits, as last printed
        self.input = InputWatch()

    def check_waiting(self, task: Task) -> None:
        config = task["assignedTask"]["task"]
        usual = PRODUCTION_LIMIT if config.get("production") or config.get("tier") == "preferred" else PENDING_LIMIT
        waited, limit = time.monotonic() - self.begun, self.command.options.pending_timeout or usual
        if waited < min(BRIEF, limit):
            return
        reason = self.command.reasons().get(id_of(task)) or self.reason or "no agent has offered its resources"
        if waited >= limit:
            raise Exit(TIMEOUT, f"The copy did not start within {limit} s (--pending-timeout): {reason}")
        if reason != self.reason:
            tell(f"The copy is {task['status']}: {reason}")
        self.reason = reason

    def follow(self) -> Task:
        """Return the task once it has ended by itself. Raises Exit if it cannot."""
        while True:
            tasks = self.command.tasks()
            self.input.look()
            if not (task := next((task for task in tasks if not task.get("ancestorId")), None)):
                raise Exit(FAILED, "The copy was killed, and the scheduler has no record of it")
            if not self.output and task["assignedTask"].get("slaveHost"):
                self.output = Output(self.command, task)
            if state := next((state for state in INTERRUPTIONS if has_been(task, state)), None):
                why = f" ({reason})" if (reason := summarize_reason(task)) else ""
                raise Exit(
                    FAILED, f"The copy was interrupted: {state}{why}. The command may have done a part of its work"
                )
            if task["status"] in TERMINAL:
                return task
            if task["status"] in WAITING:
                self.check_waiting(task)
            elif self.output:
                self.output.keep_reading()
            time.sleep(PAUSE)

    def kill(self) -> None:
        """End the copy, and the task that the scheduler has started in its place."""
        command = self.command
        try:
            answer = command.api.request(
                "killTasks", job=command.job, instances=[0], message="aurora job run has ended"
            )
            if not gone(command, [0]):
                command.api.accept(answer)
                tell(f"Killing {command.name}")
                wait("It has not ended", functools.partial(gone, command, [0]), KILL_LIMIT)
        except Exit as error:
            tell(f"{error}\nThe copy may still run. To end it, run: aurora job killall {command.name}")
        if self.output and not self.output.error:
            self.output.finish(0)

    def conclude(self, task: Task) -> NoReturn:
        """Exit with the command's code. Success needs the whole output, because a script may save it."""
        code, output = 0, self.output
        if output:
            output.finish(LAST_OUTPUT)
            if output.error:
                logs = f"For its output, run: aurora task logs {self.command.name}"
                raise Exit(output.error.code, f"{failures.describe_failure(task)}\n{logs}")
            output.check_whole()
            code = output.run.get("return_code", 0)
        reason = summarize_reason(task)
        if task["status"] == "FINISHED":
            if not output or output.has_gap or "return_code" not in output.run:
                remedy = "Check that the job has enough disk, and that the agent's disk is not full"
                raise Exit(FAILED, f"The command succeeded, but its output is incomplete. {remedy}")
            if self.input.has_warned:  # too late to refuse, and a kill could leave half of the work done
                raise Exit(FAILED, f"The command succeeded, but without the data on standard input. {REMEDY}")
        elif not code:
            raise Exit(FAILED, "\n".join(["The copy failed.", *failures.explain(self.command, [task])]))
        elif not reason.startswith(f"Failed processes: {PROCESS} "):  # such as the memory
            tell(f"The copy failed: {reason}")
        sys.exit(128 - code if code < 0 else code)  # a signal, as shells say it


def run(command: Command) -> None:
    if not sys.stderr:  # the shell has closed it, and print would take stdout in its place
        sys.stderr = open(os.devnull, "w")  # noqa: SIM115 - until the program ends
    words = read_words(command)
    description = describe_copy(choose_config(command), words, command.options.kept)
    refuse_data()
    command.job = description["key"]
    command.name = "/".join([command.cluster, *(command.job[part] for part in KEY)])
    for stream in (sys.stdout, sys.stderr):
        with contextlib.suppress(AttributeError):  # the shell has closed it
            stream.reconfigure(encoding="utf-8", errors="surrogateescape")  # type: ignore[union-attr]
    for number in (signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(number) != signal.SIG_IGN:  # as with nohup
            signal.signal(number, lambda number, _frame: sys.exit(128 + number))
    copy = Run(command)
    with contextlib.ExitStack() as on_failure:
        on_failure.callback(copy.kill)  # before the call, whose answer may get lost
        answer = command.api.request("createJob", description=description)
        if answer.get("responseCode") != "OK":
            on_failure.pop_all()
        command.api.accept(answer, FAILED)
        tell(f"Starting {command.name}")
        task = copy.follow()
        on_failure.pop_all()
    copy.conclude(task)
