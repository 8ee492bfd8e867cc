# SPDX-License-Identifier: GPL-3.0-or-later
"""The guard checks a cron run that waits for the end of the run before."""

from __future__ import annotations

import time

import pytest
from conftest import CLUSTER, NAMES, all_running, tasks

GONE, AGAIN, PLAIN = (f"example/www-data/prod/{name}" for name in ("gone", "again", "plain"))
AFTERWARDS = {
    GONE: "aurora cron deschedule $key",
    AGAIN: "aurora cron schedule $key late.aurora; aurora cron start $key",
    PLAIN: "true",
}
JOBS = """
slow = Process(name='slow', cmdline='trap "sleep 20; exit" TERM; while sleep 1; do :; done')
jobs = [Job(cluster='example', role='www-data', environment='prod', name=name, cron_schedule='0 0 29 2 *',
            task=Task(processes=[slow], resources=Resources(cpu=0.1, ram=16*MB, disk=16*MB))) for name in ('gone', 'again', 'plain')]
"""


def list_schedulers() -> list[str]:
    return [CLUSTER.machine(name).check_output("systemctl show --property=MainPID aurora-scheduler") for name in NAMES]


@pytest.fixture(scope="module")
def before():
    """Interrupt a run of each job, and wait until all late runs were due. Gives the former schedulers and tasks."""
    one, schedulers, running = CLUSTER.machine("one"), list_schedulers(), {}
    one.check_output("printf %%s %s >late.aurora", JOBS)
    for key, commands in AFTERWARDS.items():
        one.check_output(f"aurora cron schedule {key} late.aurora && aurora cron start {key}")
        running[key] = all_running(key, 1)
        one.check_output(f"set -e; key={key}; aurora cron start $key; sleep 1; {commands}")
    time.sleep(100)  # the task's stop, and the scheduler's longest delay
    yield schedulers, running
    for key in AFTERWARDS:
        one.check_output(f"aurora cron deschedule {key} && aurora job killall {key}")


@pytest.mark.usefixtures("before")
def test_no_run_starts_after_deschedule():
    assert tasks(GONE) == ({}, {"KILLED": 1})


@pytest.mark.parametrize("key", [PLAIN, AGAIN])
def test_one_run_follows_and_no_scheduler_crashes(before, key):
    schedulers, running = before
    assert list_schedulers() == schedulers
    assert len(all_running(key, 1).keys() - running[key].keys()) == 1
