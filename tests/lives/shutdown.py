# SPDX-License-Identifier: GPL-3.0-or-later
"""An orderly shutdown without a drain, while the shapes of shapes.sh run."""

from __future__ import annotations

import time

from outages.cluster import Failed

from . import jobs
from .life import HERE, Life

SERVICES = ("plain", "batch", "list", "hanging")
SHAPES = (*SERVICES, "once")
LONGEST_DELAY = 5  # seconds from the stop of a task's scope to the SIGTERM of a plain program
WHOLE_LINE = len("/srv/shop/customers/000001")


def wait_for_starts(life: Life, shapes: tuple[str, ...], count: int) -> None:
    for shape in shapes:
        life.wait_for(f"[ $(wc -l <{jobs.DIRECTORY}/{shape}.up) -ge {count} ]", f"start {count} of the job {shape}")


def read_lines(life: Life, file: str) -> list[str]:
    return life.shell(f"cat {jobs.DIRECTORY}/{file} || true").split()


def find_stop_of_scope(life: Life, shape: str) -> float:
    journal = "journalctl --boot=-1 --output=short-unix _PID=1"
    return float(life.shell(f"{journal} | grep 'Stopping thermos-.*life_{shape}'").split()[0])


def list_losses(life: Life) -> list[str]:
    losses = []
    if len(batched := read_lines(life, "batched")) < 28:
        losses.append(f"the reader of a slow writer stored {len(batched)} of 28 rows")
    if cut := [line for line in read_lines(life, "handled") if len(line) != WHOLE_LINE]:
        losses.append(f"the worker got half a line: {cut}")
    if read_lines(life, "network")[:1] != ["1"]:
        losses.append("the network stopped before the task")
    delay = float(read_lines(life, "signalled")[0]) - find_stop_of_scope(life, "plain")
    life.note(f"a plain program got SIGTERM after {delay:.1f} s")
    if delay > LONGEST_DELAY:
        losses.append(f"a plain program got SIGTERM after {delay:.1f} s")
    if not life.find_failure("journalctl --boot=-1 _PID=1 | grep 'thermos-.*timed out'"):
        losses.append("a task held the shutdown until systemd killed it")
    return losses


def shut_down_under_pipelines(life: Life) -> None:
    life.shell(f"cd {jobs.DIRECTORY}; rm --force *.up batched handled network signalled")
    life.write(f"{jobs.DIRECTORY}/shapes.sh", (HERE / "shapes.sh").read_text())
    for shape in SHAPES:
        jobs.submit_job(life, "job create", shape)
    wait_for_starts(life, SHAPES, 1)
    began = time.monotonic()
    life.reboot()
    life.note(f"the reboot took {time.monotonic() - began:.0f} s")
    losses = list_losses(life)
    wait_for_starts(life, SERVICES, 2)
    # It is KILLED, and runs again, only if its end has reached the agent in time.
    life.wait_for(f"aurora job status {jobs.PREFIX}once | grep -E 'FAILED|KILLED|FINISHED'", "after the boot")
    if "FINISHED" in life.shell(f"aurora job status {jobs.PREFIX}once"):
        losses.append("the one-off job was cut short, and counts as finished")
    life.shell(f"printf '{jobs.PREFIX}%s\\n' {' '.join(SHAPES)} | xargs -n1 -P6 aurora job killall --no-batching")
    if losses:
        raise Failed("; ".join(losses))
