# SPDX-License-Identifier: GPL-3.0-or-later
"""Many real tasks on two agents, one of which is drained, and many ends of the leader. tests/bench/embedded_aurora.py prints the figures."""

import json
import signal
import time

import pytest
from conftest import get, started, until

pytestmark = pytest.mark.slow
JOB = """
sleep = Process(name='sleep', cmdline='sleep 3600')
task = Task(processes=[sleep], resources=Resources(cpu=0.01, ram=1*MB, disk=1*MB))
jobs = [Service(cluster='example', role='www-data', environment='prod', name='many', task=task, instances=300)]
"""
KEY = "example/www-data/prod/many"
ADDRESSES = {"a": "127.0.0.16", "b": "127.0.0.17"}


@pytest.fixture(scope="module")
def pair(installed):
    """One scheduler and two agents."""
    with started(installed) as found:
        found.start_agent(size=64)
        found.start_agent("agent2", "127.0.0.4", size=64)
        (found.base / "many.aurora").write_text(JOB)
        found.urls = {name: found.start_scheduler(name, ip) for name, ip in ADDRESSES.items()}
        yield found


def health(pair, name):
    """One whose session has ended, as may happen on a busy machine, has left and is started again, as systemd does."""
    if pair.processes[name].poll() is not None:
        log = (pair.base / f"{name}.log").read_text()
        assert "exiting: Lost leadership: the ZooKeeper session is" in log.splitlines()[-1], log[-3000:]
        pair.urls[name] = pair.start_scheduler(name, ADDRESSES[name])
    try:
        return get(f"{pair.urls[name]}/leaderhealth")[0]
    except OSError:
        return None  # it does not listen yet


def leader(pair):
    return next((name for name in ADDRESSES if health(pair, name) == 200), None)


def states(pair):
    values = json.loads(get(f"{pair.urls[leader(pair)]}/vars.json")[1])
    return {name.removeprefix("task_store_"): n for name, n in values.items() if name.startswith("task_store_") and n}


def test_three_hundred_tasks_start_without_a_failure(pair):
    until("a scheduler leads", lambda: leader(pair))
    begun = time.monotonic()
    code, out, err = pair.aurora("job", "create", KEY, "many.aurora")
    assert code == 0, out + err
    created = time.monotonic()
    until("all run", lambda: states(pair).get("RUNNING") == 300 or "FAILED" in states(pair), 600)
    assert states(pair) == {"RUNNING": 300}
    print(
        f"figure: 300 tasks on two agents, none FAILED: created in {created - begun:.1f} s, running {time.monotonic() - created:.1f} s later"
    )
    assert hosts_of(pair) == {"127.0.0.3", "127.0.0.4"}


def admin(pair, command, *arguments):
    return pair.aurora(command, *arguments, "example", command="usr/bin/aurora_admin")


def hosts_of(pair):
    return {task["assignedTask"].get("slaveHost") for task in pair.tasks(KEY)}


def test_hosts_are_refused_before_anything_is_changed(pair):
    for arguments, said in (
        ([], "Please specify either --filename or --hosts"),
        (["--hosts=127.0.0.4", "--filename=x"], "Please specify either --filename or --hosts"),
        (["--filename=missing"], "No such file or directory: 'missing'"),
        (["--hosts=127.0.0.4,elsewhere"], "Unknown host elsewhere: the scheduler has received no offers"),
        (["--hosts=,"], "No hosts specified"),
        (
            ["--hosts=127.0.0.4", "--post_drain_script=missing"],
            "Post-drain script not found or not executable: missing",
        ),
    ):
        code, out, err = admin(pair, "host_drain", *arguments)
        assert (code, out, said in err) == (6, "", True), err
    assert admin(pair, "host_status", "--hosts=127.0.0.4, 127.0.0.3") == (
        0,
        "",
        "127.0.0.3 is in state: NONE\n127.0.0.4 is in state: NONE\n",
    )


def test_drained_host_gives_all_its_tasks_to_the_other_one(pair):
    (pair.base / "hosts").write_text("127.0.0.4\n")
    script = pair.base / "drained"
    script.write_text(f"#!/bin/sh\necho $1 >>{pair.base}/drained.log\n")
    script.chmod(0o755)
    assert admin(pair, "host_deactivate", "--filename=hosts") == (0, "", "127.0.0.4 is in state: SCHEDULED\n")
    begun = time.monotonic()
    code, _out, err = admin(pair, "host_drain", "--hosts=127.0.0.4", "--post_drain_script", script)
    assert (code, err.splitlines()[-1]) == (0, "127.0.0.4 is in state: DRAINED"), err
    drained = time.monotonic()
    assert (pair.base / "drained.log").read_text() == "127.0.0.4\n"
    assert hosts_of(pair) <= {"127.0.0.3", None}
    until("all run elsewhere", lambda: states(pair).get("RUNNING") == 300 and hosts_of(pair) == {"127.0.0.3"}, 120)
    print(
        f"figure: an agent of them drained in {drained - begun:.1f} s, all tasks running elsewhere {time.monotonic() - drained:.1f} s later"
    )
    assert {"FAILED", "LOST"}.isdisjoint(states(pair))
    assert admin(pair, "host_activate", "--hosts=127.0.0.4") == (0, "", "127.0.0.4 is in state: NONE\n")


def test_twenty_kills_of_the_leader_lose_nothing(pair):
    before, taken = {t["assignedTask"]["taskId"] for t in pair.tasks(KEY)}, []
    for _round in range(20):
        until("one leads and the other one waits", lambda: {health(pair, name) for name in "ab"} == {200, 503})
        name = leader(pair)
        pair.stop(name, signal.SIGKILL)
        begun = time.monotonic()
        other = {"a": "b", "b": "a"}[name]
        until("the other one leads", lambda other=other: health(pair, other) == 200, 60)
        taken.append(time.monotonic() - begun)
        pair.urls[name] = pair.start_scheduler(name, ADDRESSES[name])
    times = f"{min(taken):.1f} to {max(taken):.1f} s, {sum(taken) / 20:.1f} on average"
    print(f"figure: another scheduler leads after {times}, in twenty kill -9 (session 4 s)")
    assert {t["assignedTask"]["taskId"] for t in pair.tasks(KEY)} == before
    assert states(pair)["RUNNING"] == 300
