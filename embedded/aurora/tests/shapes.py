# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs pipelines of many shapes as tasks, and judges each run by the four properties of docs/pipelines.md.

A complaint about the end of a task first becomes a shape here. As root: shapes.py [--match REGEX] [--sample NUMBER] [--source DIRECTORY]
The exit code is 1 if a run has a fault that no exception allows.
"""

import argparse
import ctypes
import itertools
import json
import multiprocessing
import os
import random
import re
import sys
import tempfile
import threading
import time
import zlib
from collections import Counter
from multiprocessing.connection import wait
from pathlib import Path
from typing import NamedTuple

# Seconds after SIGTERM. Most shapes end long before, so a busy computer cannot fail them. A shape that uses up its time gets little.
GRACE, SHORT_GRACE = 120, 24
SLACK = 60  # seconds after the grace, before a stop counts as overdue
MOMENT = 3  # for each of the executor's waits of one second, which a busy computer could outlast
PARALLEL = 20

# It acknowledges each row after the write has succeeded.
WRITE = """import os, signal, sys, time
mode, stop, acked = sys.argv[1], [], os.open("acked", os.O_WRONLY | os.O_CREAT)
signal.signal(signal.SIGPIPE, signal.SIG_DFL)
def write(rows, pause):
    for _ in range(rows):
        os.write(1, b"row" + b"." * 96 + b"\\n"); os.write(acked, b"."); pause and time.sleep(pause)
def mark(name): open(name, "w").close()
if mode == "all":
    while not os.path.exists("stored"): time.sleep(0.05)
    write(40, 0); mark("complete"); sys.exit()
if mode != "dies": signal.signal(signal.SIGTERM, lambda *_: os._exit(1) if mode == "aborts" else stop.append(1))
write(10, 0)
while not stop:
    if os.path.exists("stored"): mark("up")
    write(1, 0.1)
write(3000, 0) if mode == "floods" else write(15, 0.1)
if len(stop) > 1: mark("twice")
mark("saved")
"""
READ = """import signal, sys
mode, rows = sys.argv[1], open(sys.argv[2], "rb") if sys.argv[2:] else sys.stdin.buffer
if mode == "handler": signal.signal(signal.SIGTERM, lambda *_: (open("handled", "w").close(), sys.exit()))
if mode == "deaf_lingers": signal.signal(signal.SIGTERM, signal.SIG_IGN)
stored = open("stored", "wb", buffering=0)
for row in rows: stored.write(row)
if mode.endswith("lingers"): signal.pause()
if mode == "commits": open("committed", "w").close()
"""
W, R = "/usr/bin/python3 -IS ../write.py", "/usr/bin/python3 -IS ../read.py"
WRITERS = {
    "dies": f"{W} dies",
    "aborts": f"{W} aborts",  # like pg_dump
    "graceful": f"{W} graceful",
    "floods": f"{W} floods",
    "forwards": f"""bash -c 'trap "kill \\$!; wait \\$!" TERM; {W} graceful & wait'""",
    "deaf": f"""bash -c 'trap "rm -f lock" TERM; {W} dies; true'""",  # a wrapper that passes no signal on
}
LOOP = (
    'while read -r -u {} row; do echo "$row"; read -t 0.05 -u 9 || :; done >stored 9<>../idle'  # waits without a fork
)
READERS = {
    "tee": "tee stored >/dev/null",
    "sed": "sed s/row/ROW/ >stored",
    "gzip": "gzip >stored",
    "loader": f"{R} plain",
    "handler": f"{R} handler",
    "commits": f"{R} commits",
    "slow": LOOP.format(0),
    "trapped": "(trap '' TERM; gzip >stored)",  # the manual's way to ask for the end of input
}
# The name of the input follows.
READERS_BY_NAME = {name: READERS[name] for name in ("sed", "loader", "handler", "commits")}
READERS_BY_NAME["slow"] = LOOP.format(3) + " 3<"
# They read everything, and then work for longer than a filter may.
LINGERING = {name: f"{R} {name}" for name in ("lingers", "deaf_lingers")}
READERS_BY_NAME |= LINGERING
# The command of the main process, and that of a second process.
CONNECTIONS = {
    "pipe": ["{w} | {r}"],
    "three": ["{w} | grep --line-buffered row | {r}"],
    "output": ["exec > >({r}); {background} {w}"],
    "output_copied": ["exec > >({r}); exec > >(tee copy); {w}"],
    "input": ["{r} < <({w})"],
    "fifo": ["{r} <../fifo & exec >../fifo; {background} {w}"],
    "argument": ["{r} <({w})"],
    "fifo_by_name": ["{r} ../fifo & {w} >../fifo; true"],
    "both_ways": ["exec 3<>../fifo; {r} <../fifo & {w} >../fifo; true"],
    "both_ways_by_name": ["exec 3<>../fifo; {r} ../fifo & {w} >&3 & wait"],
    "console": ["exec 3<>../fifo; {w} <../fifo | {r}"],
    "console_three": ["exec 3<>../fifo; {w} <../fifo | grep --line-buffered row | {r}"],
    "exit_trap": ["trap 'kill $(jobs -p)' EXIT; {w} | {r}"],
    "waiting_trap": ["trap 'kill $(jobs -p); wait' TERM; {w} | {r} & wait"],
    "process": ["{w} >../fifo", "{r} <../fifo"],
    "process_by_name": ["{w} >../fifo", "{r} ../fifo"],
    "process_supervised": ["trap 'kill $!; wait $!' TERM; {w} >../fifo & wait", "{r} <../fifo"],
    "process_trap": ["{w} >../fifo", "trap 'echo draining' TERM; {r} <../fifo"],
}
BY_NAME = ["argument", "fifo_by_name", "both_ways_by_name", "process_by_name"]
IN_ONE_SHELL = ["pipe", "three", "output", "input", "fifo"]
AWAIT = "until [ -e up ]; do sleep 0.1; done"


class Ending(NamedTuple):
    state: str
    tail: str = ""  # of the main command
    background: str = ""  # a program that inherits the pipe
    other: str = ""  # one more process
    stop_at: str = ""  # the task is killed when this file exists


ENDINGS = {
    "stopped": Ending("KILLED", stop_at="up"),
    "stopped_late": Ending("KILLED", stop_at="complete"),
    "neighbour": Ending("FAILED", other=f"{AWAIT}; exit 1"),
    "abandoned": Ending("FAILED", f" & {AWAIT}; exit 1"),
    "forgotten": Ending("SUCCESS", f" & {AWAIT}"),
    "forgotten_step": Ending("SUCCESS", f" & {AWAIT}", other="true"),
    "itself": Ending("SUCCESS"),
    "outlasted": Ending("FAILED"),
    "outlasted_step": Ending("FAILED", other="true"),
    "background": Ending("SUCCESS", background="sleep 600 &"),
    "step": Ending("SUCCESS", background="sleep 600 &", other="true"),
    "fails": Ending("FAILED", "; exit 1"),
    "fails_background": Ending("FAILED", "; exit 1", "sleep 600 &"),
    "fails_retried": Ending("FAILED", "; exit 1", "sleep 600 &"),
}


class Shape(NamedTuple):
    ending: str
    writer: str  # "all" writes everything and exits
    connection: str
    reader: str

    def __str__(self):
        return "/".join(self)


class Excuse(NamedTuple):
    """A named exception. No exception allows a silent loss."""

    pattern: str
    faults: set
    reason: str
    uses_up_time: bool = False


EXCEPTIONS = {
    "parent ends only the writer": Excuse(
        "stopped/.*/waiting_trap/commits",
        {"false_end"},
        "A supervisor does the same in order to let `gzip` finish. The status names the reader.",
    ),
    "buffer": Excuse(
        "(stopped|neighbour|fails_background|background/|step/).*/(sed|gzip)",
        {"named_loss"},
        "The reader would need the end of its input, which an upload must not get.",
    ),
    "reader stays behind": Excuse(
        "stopped/floods/.*/slow", {"named_loss", "shutdown_cut", "sigkill"}, "The stop must end in time.", True
    ),
    "deaf wrapper": Excuse(
        ".*/deaf/.*", {"named_loss", "sigkill"}, "Only the wrapper may end its child, and it does not.", True
    ),
    "reader below the deaf wrapper": Excuse(
        ".*/deaf/(output|fifo)/handler", {"reader_not_told"}, "The reader is a child of the wrapper too."
    ),
    "deaf parent of the reader": Excuse(
        "stopped/.*/process_trap/.*",
        {"named_loss", "shutdown_cut", "sigkill"},
        "The reader gets its signal only after half the time.",
        True,
    ),
    "process substitution": Excuse(
        "(stopped|neighbour|abandoned|forgotten).*/argument/.*",
        {"named_loss", "shutdown_cut"},
        "Such a reader looks like a supervisor, which must get its signal first.",
    ),
    "writer has ended": Excuse(
        "stopped_late/.*",
        {"named_loss"},
        "The reader looks like a server that leaves its input unread, and that must stop at once.",
    ),
    "filter does not end": Excuse("outlasted.*/deaf_lingers", {"sigkill"}, "The task must end in time."),
    "remains of a run": Excuse(
        "(forgotten_step|fails_retried)/.*",
        {"named_loss"},
        "They could disturb the next run, so they are killed at once.",
    ),
}


def list_shapes():
    def combine(endings, writers, connections, readers=READERS):
        for shape in itertools.starmap(Shape, itertools.product(endings, writers, connections, readers)):
            if shape.reader in READERS_BY_NAME or shape.connection not in BY_NAME:
                yield shape

    yield from combine(["stopped"], WRITERS, [*IN_ONE_SHELL, "argument", "process", "process_by_name"])
    yield from combine(["stopped"], ["aborts", "graceful"], ["process_supervised", "process_trap"])
    # With the FIFO open both ways, the input of "trapped" would never end.
    mortal = [reader for reader in READERS if reader != "trapped"]
    yield from combine(["stopped"], ["aborts", "graceful"], ["fifo_by_name", "both_ways", "both_ways_by_name"], mortal)
    yield from combine(["stopped"], ["aborts", "graceful"], ["console", "console_three"], ["loader", "commits"])
    yield from combine(["stopped"], ["dies", "aborts"], ["exit_trap", "waiting_trap"])
    yield from combine(["stopped_late"], ["all"], ["pipe", "argument", "process"], ["slow"])
    yield from combine(["neighbour"], ["aborts", "graceful"], ["pipe", "process"])
    left_behind = ["abandoned", "forgotten", "forgotten_step"]
    yield from combine(left_behind, ["dies"], [*IN_ONE_SHELL, "argument"], ["loader", "commits", "slow"])
    yield from combine(["forgotten", "forgotten_step"], ["dies"], ["output_copied"], ["loader", "commits"])
    yield from combine(["forgotten", "forgotten_step"], ["dies"], ["process", "process_by_name"], ["commits"])
    yield from combine(["itself"], ["all"], [*IN_ONE_SHELL, "argument", "process", "process_by_name"])
    yield from combine(
        ["background", "step", "fails", "fails_background", "fails_retried"], ["all"], ["output", "fifo"]
    )
    yield from combine(
        ["outlasted", "outlasted_step"], ["all"], ["output", "fifo", "process", "process_by_name"], LINGERING
    )
    yield from combine(["fails"], ["all"], ["process", "process_by_name"])


def find_excuses(shape):
    return [excuse for excuse in EXCEPTIONS.values() if re.fullmatch(excuse.pattern, str(shape))]


def choose_grace(shape):
    uses_up_time = shape.reader in LINGERING or any(excuse.uses_up_time for excuse in find_excuses(shape))
    return SHORT_GRACE if uses_up_time else GRACE


def compose_task(shape):
    ending = ENDINGS[shape.ending]
    writer = WRITERS.get(shape.writer, f"{W} all")
    reader = (READERS_BY_NAME if shape.connection in BY_NAME else READERS | LINGERING)[shape.reader]
    main, *second = [
        line.format(w=writer, r=reader, background=ending.background) for line in CONNECTIONS[shape.connection]
    ]
    processes = [{"name": "main", "cmdline": main + ending.tail}]
    if shape.ending == "fails_retried":
        processes[0].update(cmdline=f"[ ! -e acked ] || exit 1; {main}{ending.tail}", max_failures=2, min_duration=0)
    if shape.ending == "stopped_late":
        processes.append({"name": "server", "cmdline": "exec sleep 600"})
    if second:
        processes.append({"name": "reader", "cmdline": second[0], "ephemeral": True})
    if ending.other:
        processes.append({"name": "other", "cmdline": ending.other})
    processes.append({"name": "final", "cmdline": "touch final", "final": True})
    order = [{"order": ["main", "other"]}] if shape.ending.endswith("step") else []
    return {"processes": processes, "constraints": order, "finalization_wait": choose_grace(shape)}


def isolate():
    """Give the run its own /proc. That makes the executor's looks cheap, and leaves no process behind."""
    libc = ctypes.CDLL(None)
    assert libc.unshare(0x20020000) == 0, "needs root"  # processes and mounts
    for is_first in (True, False):
        if pid := os.fork():
            os._exit(os.waitpid(pid, 0)[1] != 0)
        if is_first:
            assert libc.mount(None, b"/", None, 0x44000, None) == 0  # recursively private
            assert libc.mount(b"proc", b"/proc", b"proc", 0, None) == 0


def run_shape(shape, place):
    from aurora.executor import job, reports, settings, stopping, task, termination
    from aurora.protocol import wire

    os.dup2(os.open(place / "log", os.O_WRONLY | os.O_CREAT), 2)
    os.dup2(2, 1)
    isolate()
    (place / "write.py").write_text(WRITE)
    (place / "read.py").write_text(READ)
    os.mkfifo(place / "idle")
    os.mkfifo(place / "fifo")
    data = json.dumps({"task": compose_task(shape), "lifecycle": {}})
    config = {"executorConfig": {"data": data}, "job": {"role": "root", "environment": "e", "name": "n"}}
    assigned = {"taskId": "t", "slaveHost": "h", "instanceId": 0, "assignedPorts": {}, "task": config}
    stopping.GRACE, termination.DRAIN, termination.REACTION = 0, MOMENT, MOMENT
    given = job.read(wire.pack_structure("AssignedTask", assigned), "h")
    made = task.Task(given, str(place), settings.Settings(), print)

    def finish(state, message):
        (place / "end").write_text(json.dumps([state, message]))
        os._exit(0)

    def watch():
        stop_at, deadline = ENDINGS[shape.ending].stop_at, time.monotonic() + GRACE
        while stop_at and not (made.sandbox.path / stop_at).exists() and time.monotonic() < deadline:
            time.sleep(0.05)
        if stop_at:
            made.stop(task.Stop(reports.KILLED, "Killed."))
        made.runner.over.wait(GRACE)
        time.sleep(choose_grace(shape) + SLACK)
        finish("HANGS", "")

    threading.Thread(target=watch, daemon=True).start()
    finish(*made.run()[:2])


def is_filter_held(shape):
    """Return whether the script succeeds, and a program that does not end holds the pipe of a filter that may commit."""
    if shape.ending not in ("forgotten", "forgotten_step", "background", "step") or shape.reader in ("tee", "trapped"):
        return False
    if shape.connection.startswith("process"):  # at the task's end, the reader is stopped like any process
        return shape.ending == "forgotten_step"
    return shape.connection in ("output", "output_copied", "fifo")


def find_faults(shape, state, message, files):
    stored = files.get("stored", b"")
    if shape.reader in ("gzip", "trapped"):
        stored = zlib.decompressobj(31).decompress(stored)
    has_lost = len(files["acked"]) > stored.count(b"\n")
    is_named = bool(re.search("Stopped before the end of their input: program|Killed with SIGKILL", message))
    is_whole = "complete" in files
    is_held = is_filter_held(shape)
    has_succeeded = shape.ending in ("itself", "background", "step") and not is_held
    # Nothing is lost, and no reader buffers.
    is_plain = shape.ending == "itself" or (shape.reader == "tee" and shape.connection != "three" and not has_lost)
    faults = {
        # Property 1
        "false_end": "committed" in files and not is_whole,
        "silent_false_end": "committed" in files
        and not is_whole
        and not re.search("background, so|normal end", message),
        # Property 2
        "silent_loss": has_lost and not is_named,
        "named_loss": has_lost and is_named,
        "false_alarm": is_plain and "Stopped before" in message and not find_excuses(shape),
        # Property 3
        "no_end": has_succeeded and shape.reader == "commits" and "committed" not in files,
        "wrong_state": state not in ("FAILED" if is_held else ENDINGS[shape.ending].state, "HANGS"),
        "wrong_advice": is_held != ("`wait $!`" in message),
        # Property 4
        "overdue": state == "HANGS",
        "sigkill": "SIGKILL" in message or "final" not in files,
        "shutdown_cut": shape.writer in ("graceful", "floods", "forwards") and "saved" not in files,
        "reader_not_told": (shape.writer, shape.reader) == ("deaf", "handler") and "handled" not in files,
        "signalled_twice": "twice" in files,
    }
    return {name for name, is_found in faults.items() if is_found}


def run_shapes(shapes):
    """Yield each shape with its faults and the task's status."""
    shapes, running = sorted(shapes, key=choose_grace, reverse=True), {}
    with tempfile.TemporaryDirectory() as top:
        while shapes or running:
            while shapes and len(running) < PARALLEL:
                shape, place = shapes.pop(), Path(tempfile.mkdtemp(dir=top))
                (run := multiprocessing.get_context("fork").Process(target=run_shape, args=[shape, place])).start()
                running[run.sentinel] = run, shape, place
            for sentinel in wait(running):
                run, shape, place = running.pop(sentinel)
                run.join()
                assert run.exitcode == 0, f"{shape}: {(place / 'log').read_text()}"
                state, message = json.loads((place / "end").read_text())
                files = {file.name: file.read_bytes() for file in (place / "sandbox").iterdir() if file.is_file()}
                yield shape, find_faults(shape, state, message, files), message


def choose_sample(shapes, number, seed):
    """Return at least this many shapes, with each pair of an ending and a connection, and each pair of a writer and a reader."""
    shuffled = random.Random(seed).sample(shapes, len(shapes))
    chosen, seen = [], set()
    for shape in shuffled:
        pairs = {(shape.ending, shape.connection), (shape.writer, shape.reader)}
        if pairs - seen:
            chosen.append(shape)
            seen |= pairs
    return chosen + [shape for shape in shuffled if shape not in chosen][: max(0, number - len(chosen))]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--source", default=str(Path(__file__).parents[1]), help="embedded/aurora of 1.3.0 or later")
    parser.add_argument("--match", default="")
    parser.add_argument("--sample", type=int)
    parser.add_argument("--seed", type=int, default=1)
    given = parser.parse_args()
    sys.path.insert(0, given.source)
    import aurora.executor.task  # noqa: F401 - once for all runs

    shapes = [shape for shape in list_shapes() if re.search(given.match, str(shape))]
    if given.sample:
        shapes = choose_sample(shapes, given.sample, given.seed)
    failed, excused = 0, Counter()
    for shape, faults, message in run_shapes(shapes):
        allowed = {fault for excuse in find_excuses(shape) for fault in excuse.faults}
        excused.update(faults & allowed)
        if faults - allowed:
            failed += 1
            print(f"{shape}: {', '.join(sorted(faults - allowed))}. Status: {message}", flush=True)
    print(f"{len(shapes)} shapes, {failed} failed. Allowed by exceptions: {dict(excused)}")
    sys.exit(failed > 0 or not shapes)


if __name__ == "__main__":
    main()
