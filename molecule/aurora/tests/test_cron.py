# SPDX-License-Identifier: GPL-3.0-or-later
"""The upstream scheduler starts a due run even after the job is descheduled."""

from __future__ import annotations

import time

from conftest import CLUSTER, all_running, tasks

KEY = "example/www-data/prod/late"
JOBS = """
slow = Process(name='slow', cmdline='trap "sleep 20; exit" TERM; while sleep 1; do :; done')
jobs = [Job(cluster='example', role='www-data', environment='prod', name='late', cron_schedule='0 0 29 2 *',
            task=Task(processes=[slow], resources=Resources(cpu=0.1, ram=16*MB, disk=16*MB)))]
"""


def test_nothing_runs_after_deschedule_and_killall():
    one = CLUSTER.machine("one")
    one.check_output(f"printf %%s %s >late.aurora && aurora cron schedule {KEY} late.aurora", JOBS)
    one.check_output(f"aurora cron start {KEY}")
    all_running(KEY, 1)
    said = one.check_output(f"aurora cron start {KEY} && sleep 1 && aurora cron deschedule {KEY} 2>&1")
    assert "One more run is due" in said
    one.check_output(f"aurora job killall {KEY}")
    time.sleep(70)  # the scheduler's longest delay
    assert tasks(KEY)[0] == {}
