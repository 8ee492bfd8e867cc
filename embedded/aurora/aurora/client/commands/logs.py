# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora task logs`: choose the tasks, read their output from the observers, and print it safely."""

import collections
import concurrent.futures
import functools
import io
import itertools
import queue
import sys
import threading
import time
from collections.abc import Callable, Iterator
from typing import Any

from ...common.log_files import LARGE_PIECE, LOST_OUTPUT, PIECE, Log
from ...common.reasons import summarize_reason
from ...common.states import TERMINAL
from ..exit_codes import AUTH, BAD_CONFIG, BAD_PARAMETER, FAILED, Exit, tell
from ..observers import CONNECTIONS, Observer
from .command import (
    ACTIVE,
    Command,
    Task,
    created,
    group_by_instance,
    id_of,
    instance_of,
    is_service,
    last_event,
    spans,
)
from .terminal import Lines, make_safe
from .updates import GOING, summaries

PAUSE = 1.0  # seconds between two requests for news
AHEAD = 64 * 1024  # characters of an instance that are fetched before its turn
BRIEF = 60_000  # milliseconds: a retry that is killed this early may not have crashed yet
CRASHES = ("FAILED", "FINISHED")  # of a service, which must not end
MOST_ADDED = 4000  # instances that one update can add: the default of -max_tasks_per_job


def describe(task: Task) -> str:
    reason = summarize_reason(task)
    return f"{task['status']}{f' ({reason})' if reason else ''}"


def is_placed(task: Task) -> bool:
    return bool(task["assignedTask"].get("slaveHost"))


def was_cut_short(task: Task, before: Task) -> bool:
    """Return whether task retried a crash and was killed early, as in a rollback."""
    if task.get("ancestorId") != id_of(before) or before["status"] not in CRASHES or task["status"] != "KILLED":
        return False
    times = {event["status"]: event["timestamp"] for event in reversed(task["taskEvents"])}
    return times.get("KILLING", last_event(task)["timestamp"]) - times.get("ASSIGNED", created(task)) < BRIEF


def has_started(task: Task) -> bool:
    """A task that is killed on its way to the executor has no output. Other ends without a start have a reason worth showing."""
    states = {event["status"] for event in task["taskEvents"]}
    return is_placed(task) and (task["status"] != "KILLED" or bool(states & {"STARTING", "RUNNING"}))


def find_previous(tasks: list[Task]) -> Task | None:
    """Return the task for --previous, among the tasks of one instance."""
    current = tasks[-1]
    if current["status"] in CRASHES and is_service(current):
        return current  # it has no successor, because a rollback has removed the instance
    ended = [task for task in tasks[:-1] if has_started(task)]
    if len(ended) > 1 and was_cut_short(ended[-1], ended[-2]):
        return ended[-2]
    return ended[-1] if ended else None


class Reader:
    """The output of one task."""

    def __init__(self, job: "Job", task: Task, tail: int | None) -> None:
        self.job, self.task, self.tail = job, task, tail
        self.logs: dict[str, tuple[Log, Lines]] = {}
        self.said: set[str] = set()
        self.is_alone = not job.several  # otherwise many readers hold a piece each

    @functools.cached_property
    def observer(self) -> Observer:
        return Observer(self.job.command.cluster, self.task["assignedTask"]["slaveHost"], self.job.scheduler)

    def note(self, text: str, once: bool = False) -> None:
        if not (once and text in self.said):
            self.job.note(instance_of(self.task), text)
        self.said.add(text)

    def list_processes(self) -> dict[str, Any]:
        """Return name -> latest run of the wanted processes."""
        found = (self.observer.ask("j", "processes", id_of(self.task)) or {}).get(id_of(self.task))
        if found is None and self.task["status"] in ("ASSIGNED", "STARTING"):
            self.note(f"the task is {self.task['status']} and has no output yet", once=True)
            return {}
        if found is None:
            text = (
                f"agent {self.observer.host} has no sandbox of task {id_of(self.task)}, which is {describe(self.task)}"
            )
            raise Exit(FAILED, f"{text}. The task never started, or the agent has removed the sandbox")
        wanted = self.job.options.process
        if wanted and wanted not in found:
            raise Exit(BAD_PARAMETER, f"the task has no process {wanted}; its processes: {', '.join(found)}")
        return {wanted: found[wanted]} if wanted else found

    def open_log(self, name: str, last_run: int, several: bool) -> tuple[Log, Lines]:
        def mark() -> str:
            parts = [str(instance_of(self.task))] * self.job.several + [name] * several
            return make_safe(f"[{' '.join(parts)}] ") if parts else ""

        ask = functools.partial(self.observer.ask, "filedata", id_of(self.task), ".logs", name, raw=1)
        log = Log(ask, self.job.stream, lambda text: self.note(f"process {name}: {text}"))
        if self.tail is not None:
            log.seek_tail(last_run, self.tail)
        return log, Lines(mark)

    def read(self, processes: dict[str, Any], last: bool) -> Iterator[str]:
        """Yield what is new. last says that no call follows."""
        for name, run in processes.items():
            if run["state"] == "WAITING" and not run["process_run"]:
                continue
            if name not in self.logs:
                self.logs[name] = self.open_log(name, run["process_run"], len(processes) > 1)
            (log, lines), ended, idle = self.logs[name], last or run["state"] != "RUNNING", True
            for text in log.read(run["process_run"], ended):
                log.piece_size = LARGE_PIECE if self.is_alone else PIECE
                idle = idle and not text
                yield lines.end() if text is None else lines.add(text)
            if ended:
                yield lines.end()
            elif idle and not lines.mark():
                yield lines.flush()
            if self.job.stream in run.get("lost_streams", ()):
                self.note(f"process {name}: {LOST_OUTPUT.format(self.job.stream)}", once=True)
            if ended and not log.file:
                self.note(f"process {name} has no file {self.job.stream}: check the destination of its Logger", True)
        self.tail = None if processes else self.tail  # a process that starts later is new as a whole

    def close(self) -> None:
        if "observer" in vars(self):
            self.observer.close()

    def read_once(self) -> Iterator[str | Exit]:
        """Yield the present output, and then the error that has cut it short, if any."""
        try:
            yield from self.read(self.list_processes(), last=True)
        except Exit as error:
            yield "".join(lines.end() for _log, lines in self.logs.values())
            yield error
        finally:
            self.close()

    def read_ahead(self) -> Iterator[str | Exit]:
        """Fetch the beginning of read_once now, and the rest when it is asked for."""
        items, fetched, length = self.read_once(), [], 0
        for item in items:
            fetched.append(item)
            length += len(str(item))
            if length >= AHEAD:
                break
        return itertools.chain(fetched, items)


class Job:
    """The tasks of the job, as the scheduler last listed them."""

    def __init__(self, command: Command) -> None:
        self.command, self.options = command, command.options
        self.stream = "stderr" if self.options.stderr else "stdout"
        self.code, self.several = 0, False
        self.note: Callable[[int, str], None] = self.print_note
        self.noting = threading.Lock()
        self.update = self.fetch_update() if self.options.follow else []
        if self.options.task:
            self.keep(self.fetch_named())
        elif self.options.previous:
            self.keep(self.fetch_previous())
        else:
            self.keep(self.fetch_all() if self.options.follow else self.fetch_newest())

    def print_note(self, instance: int, text: str) -> None:
        with self.noting:
            tell(make_safe(f"Instance {instance}: {text}"))

    def keep(self, tasks: list[Task]) -> None:
        self.tasks = {id_of(task): task for task in sorted(tasks, key=created)}
        self.scheduler = self.command.api.leader()

    def fetch_update(self) -> list[Any]:
        """Return the summary of the job's latest update, if there is one."""
        return summaries(self.command, jobKey=self.command.job, limit=1)

    def fetch_all(self) -> list[Task]:
        return self.command.tasks(instanceIds=self.command.instances or [])

    def fetch_named(self) -> list[Task]:
        if tasks := self.command.tasks(instanceIds=self.command.instances or [], taskIds=[self.options.task]):
            return tasks
        remedy = f"To see the tasks that the scheduler remembers, run `aurora job status {self.command.name} --history`"
        raise Exit(BAD_PARAMETER, make_safe(f"Found no task {self.options.task} of {self.options.key}. {remedy}"))

    def fetch_active(self) -> list[Task]:
        return self.command.tasks(instanceIds=self.command.instances or [], statuses=ACTIVE)

    def fetch_again(self, tasks: list[Task], instances: set[int]) -> list[Task]:
        """Return the tasks, with the whole history in place of what they have of these instances."""
        history = self.command.tasks(instanceIds=sorted(instances)) if instances else []  # none would mean all
        return [task for task in tasks if instance_of(task) not in instances] + history

    def fetch_newest(self) -> list[Task]:
        """Return the active tasks, and the ended tasks of those instances whose newest output may be in one of them."""
        active = self.fetch_active()
        if not self.command.instances and not any(map(is_service, active)):
            return self.fetch_all()  # only the ended tasks tell which instances the job has
        shown = {*(self.command.instances or map(instance_of, active))}
        return self.fetch_again(active, shown - {instance_of(task) for task in active if has_started(task)})

    def fetch_ancestors(self, tasks: list[Task]) -> list[Task]:
        """Return the tasks that these have replaced after a crash or a restart. The scheduler may have forgotten some."""
        names = [task["ancestorId"] for task in tasks if task.get("ancestorId")]
        return self.command.tasks(taskIds=names) if names else []  # none would mean all

    def list_absent(self, active: set[int]) -> set[int]:
        """Return the wanted instances that could exist and have no active task. A query cannot exclude instances."""
        return {*(self.command.instances or range(max(active) + 1 + MOST_ADDED))} - active

    def fetch_removed(self, active: set[int]) -> set[int]:
        """Return the instances without an active task that --previous may show."""
        absent = self.list_absent(active)
        if self.command.instances:
            return absent
        return {*map(instance_of, self.command.tasks(instanceIds=sorted(absent), statuses=["FAILED"]))}

    def fetch_previous(self) -> list[Task]:
        """Return the tasks that find_previous needs. A task of an update names no ancestor, so only the instance's history has its predecessor."""
        active = self.fetch_active()
        if not any(map(is_service, active)):
            return self.fetch_all()
        ended: list[Task] = []
        searching = active
        while found := self.fetch_ancestors(searching):
            ended += found
            searching = [task for task in found if not has_started(task)]
        started = [*filter(has_started, ended)]
        ended += self.fetch_ancestors([task for task in started if task["status"] == "KILLED"])  # for was_cut_short
        instances = {*map(instance_of, active)}
        unknown = instances - {*map(instance_of, started)}
        return self.fetch_again(active + ended, unknown | self.fetch_removed(instances))

    def refresh(self) -> None:
        """Ask for ended tasks only where one may have ended since the last look."""
        if self.options.task:
            self.keep(self.command.tasks(taskIds=[self.options.task]))
            return
        before, self.update = self.update, self.fetch_update()
        is_updating = any(update["state"]["status"] in GOING for update in self.update)
        active = self.fetch_active()
        was = {(instance_of(task), name) for name, task in self.tasks.items() if task["status"] not in TERMINAL}
        changed = {instance for instance, _name in was ^ {(instance_of(task), id_of(task)) for task in active}}
        is_new_run = changed and not any(map(is_service, active))
        # A cron schedule or an update can start an instance that has ended again by the next look.
        if is_new_run or not (active or (is_updating and before == self.update)):
            self.keep(self.fetch_all())
            return
        if before != self.update:  # an update removes such an instance only when it rolls back
            changed |= self.list_absent({*map(instance_of, active)})
        ended = [task for task in self.tasks.values() if task["status"] in TERMINAL]
        self.keep(self.fetch_again(ended + active, changed))

    def fail(self, instance: int, error: Exit) -> None:
        self.note(instance, str(error))
        self.code = self.code or error.code

    def choose(self) -> dict[int, Task | None]:
        """Return instance -> the task to begin with, or None if no task of the instance has reached an agent."""
        by_instance = group_by_instance([*self.tasks.values()], removed=bool(self.command.instances))
        if self.options.previous:  # also the instances that crashed in an update that added them
            for instance, tasks in group_by_instance([*self.tasks.values()], removed=True).items():
                if (previous := find_previous(tasks)) and previous["status"] == "FAILED":
                    by_instance.setdefault(instance, tasks)
        pruned = "The scheduler forgets ended tasks after some time"
        if not by_instance:
            raise Exit(BAD_PARAMETER, f"Found no tasks of {self.options.key}. {pruned}")
        if (unknown := {*(self.command.instances or ())} - {*by_instance}) and not self.options.task:
            tell(f"Found no tasks of instances {spans(unknown)}. {pruned}")
            self.code = BAD_PARAMETER
        chosen: dict[int, Task | None] = {}
        for instance, tasks in by_instance.items():
            current = tasks[-1]
            newest = next(filter(has_started, reversed(tasks)), None)
            chosen[instance] = find_previous(tasks) if self.options.previous else newest
            if shown := chosen[instance]:
                if shown["status"] in TERMINAL:
                    self.note(instance, f"task {id_of(shown)} is {describe(shown)}")
            elif self.options.previous:
                self.note(instance, f"found no previous task. {pruned}")
            else:
                self.note(instance, f"the task is {describe(current)} and has no output yet")
        if self.options.previous and not any(chosen.values()):
            self.code = BAD_PARAMETER
        self.several = len(chosen) > 1 or len(self.command.instances or ()) > 1
        return chosen

    def print_once(self, chosen: dict[int, Task | None]) -> None:
        readers = [Reader(self, task, self.options.tail) for task in chosen.values() if task]
        pool = concurrent.futures.ThreadPoolExecutor(16)  # so that the time-outs of silent agents do not add up
        try:
            requests = (pool.submit(reader.read_ahead) for reader in readers)
            begun = collections.deque(itertools.islice(requests, CONNECTIONS))
            for reader in readers:
                items, reader.is_alone = begun.popleft().result(), True
                for item in items:
                    if isinstance(item, Exit):
                        self.fail(instance_of(reader.task), item)
                    else:
                        print(item, end="", flush=True)
                begun.extend(itertools.islice(requests, 1))
        finally:
            pool.shutdown(wait=False, cancel_futures=True)


class Follower:
    """One thread asks the scheduler, one for each instance asks observers, and the main thread prints."""

    def __init__(self, job: Job) -> None:
        self.job = job
        self.hopeful: set[int] = set()  # instances without an error that waiting cannot cure
        self.work: queue.Queue[Callable[[], object] | BaseException | None] = queue.Queue(16)
        self.instances: dict[int, tuple[threading.Thread, queue.Queue[Reader | None]]] = {}
        note = job.note
        job.note = lambda instance, text: self.work.put(functools.partial(note, instance, text))

    def start(self, function: Callable[..., None], *arguments: Any) -> threading.Thread:
        def run() -> None:
            try:
                function(*arguments)
            except Exception as error:
                self.work.put(error)

        thread = threading.Thread(target=run, daemon=True)
        thread.start()
        return thread

    def show(self, text: str) -> None:
        if text:
            self.work.put(functools.partial(print, text, end="", flush=True))

    def follow_task(self, reader: Reader) -> None:
        silent, instance = False, instance_of(reader.task)
        was_over = reader.task["status"] in TERMINAL
        while True:
            now = self.job.tasks.get(id_of(reader.task))  # None if the scheduler has pruned the task
            reader.task, last = now or reader.task, not now or now["status"] in TERMINAL
            try:
                for text in reader.read(reader.list_processes(), last):
                    self.show(text)
                self.hopeful.add(instance)
                if silent:
                    reader.note(f"agent {reader.observer.host} responds again")
                silent = False
            except Exit as error:
                if error.code in (AUTH, BAD_CONFIG, BAD_PARAMETER):
                    self.hopeful.discard(instance)
                    if not self.hopeful:
                        raise Exit(error.code, make_safe(f"Instance {instance}: {error}")) from None
                if last:
                    self.job.fail(instance, error)
                    break
                if not silent:
                    reader.note(f"{error}; retrying")
                silent = True
            if last:
                break
            if len(self.instances) > CONNECTIONS:
                reader.close()
            time.sleep(PAUSE)
        reader.close()
        self.show("".join(lines.end() for _log, lines in reader.logs.values()))
        if now and last and not was_over:
            reader.note(f"task {id_of(now)} is {describe(now)}")

    def follow_instance(self, readers: "queue.Queue[Reader | None]") -> None:
        while reader := readers.get():
            self.follow_task(reader)

    def add(self, task: Task, tail: int | None) -> None:
        if (instance := instance_of(task)) not in self.instances:
            readers: queue.Queue[Reader | None] = queue.Queue()
            self.instances[instance] = self.start(self.follow_instance, readers), readers
        self.job.several = self.job.several or len(self.instances) > 1
        self.instances[instance][1].put(Reader(self.job, task, tail))

    def watch_job(self, chosen: dict[int, Task | None]) -> None:
        job, idle = self.job, 0
        self.hopeful |= {instance for instance, task in chosen.items() if task}
        known = {name for name, task in job.tasks.items() if is_placed(task)}
        for task in filter(None, chosen.values()):
            self.add(task, job.options.tail)
        while idle < 2:  # twice, because an update may end between the two requests
            active = any(task["status"] not in TERMINAL for task in job.tasks.values())
            if not (active or job.options.task):
                active = bool(summaries(job.command, jobKey=job.command.job, updateStatuses=GOING))
            idle = 0 if active else idle + 1
            time.sleep(0 if idle else 2 * PAUSE)
            job.refresh()
            for name, task in job.tasks.items():
                if is_placed(task) and name not in known:
                    host = task["assignedTask"]["slaveHost"]
                    job.note(instance_of(task), f"new task {name} on {host}")
                    known.add(name)
                    self.add(task, None)
                    idle = 0
        for thread, readers in self.instances.values():
            readers.put(None)
            thread.join()
        self.work.put(None)

    def run(self, chosen: dict[int, Task | None]) -> None:
        self.start(self.watch_job, chosen)
        while step := self.work.get():
            if isinstance(step, BaseException):
                raise step
            step()


def logs(command: Command) -> None:
    if command.options.follow and command.options.previous:
        raise Exit(BAD_PARAMETER, "--follow and --previous cannot be combined: a previous task writes nothing new")
    if command.options.task and command.options.previous:
        raise Exit(BAD_PARAMETER, "--task and --previous cannot be combined: each of them selects the task")
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(errors="backslashreplace")
    job = Job(command)
    chosen = job.choose()
    if command.options.follow:
        Follower(job).run(chosen)
    else:
        job.print_once(chosen)
    if job.code:
        sys.exit(job.code)
