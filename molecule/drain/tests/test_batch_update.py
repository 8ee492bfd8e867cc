# SPDX-License-Identifier: GPL-3.0-or-later
"""One batch of update_machines holds both instances of a service under load, and a running dump. A drain stops pipelines with data."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Callable
from pathlib import Path

import pytest
from scenario import ROOT, Scenario
from web_clients import lose_no_request, send_requests, wait_for_both_instances

pytestmark = pytest.mark.operation

CLUSTER = Scenario(os.environ.get("CLUSTER") or "mol-drain", Path(__file__).parents[1] / "inventory.yml")
FIRST, SECOND = ["agent1", "agent2"], ["agent3", "agent4"]
WEB, DUMP, QUEUE = (f"example/shop/prod/{name}" for name in ("hello_web", "dump", "queue"))
PLAYBOOK = "playbooks/update_machines.yml"
REBOOT = {"update_machines_only": FIRST + SECOND, "update_machines_reboot": "always"}
IN_TURN = "The batch with {}, {} is drained in turn"
PAUSE = 0.05  # seconds between two requests of each of the four clients
# The upload takes the end of its input for the end of the dump.
DUMP_JOB = '''
script = """set -eo pipefail
for row in $(seq 100000); do echo row $row; sleep 1; done |
  gzip |
  sh -c 'cat >/srv/shop/new.gz && mv /srv/shop/new.gz /srv/shop/latest.gz'
"""
task = Task(processes=[Process(name="dump", cmdline=script)], resources=Resources(cpu=0.2, ram=32 * MB, disk=32 * MB))
jobs = [Job(cluster="example", role="shop", environment="prod", name="dump", task=task, constraints={"host": "agent1"})]
'''
# The consumer acknowledges each message that it has printed. At SIGTERM, it finishes the 200 messages that it has fetched.
QUEUE_JOB = '''
script = """cd /srv/shop
send() { number=$((number + 1)); echo $number && echo $number >>acked; }
consume() { trap 'stop=1' TERM; until [ $stop ]; do send; sleep 0.2; done; for _ in $(seq 200); do send; done; touch saved; }
consume | while read message; do echo $message >>stored; sleep 0.02; done
"""
task = Task(processes=[Process(name="queue", cmdline=script)], resources=Resources(cpu=0.2, ram=32 * MB, disk=32 * MB))
jobs = [Service(cluster="example", role="shop", environment="prod", name="queue", task=task, constraints={"host": "agent1"})]
'''


def run_on(name: str, command: str, *values: str) -> str:
    return CLUSTER.machine(name).check_output(command, *values)


def wait_for(condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + 300
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(2)


def list_hosts(job: str, *kinds: str) -> dict[str, str]:
    """Return task id -> agent, of the job's tasks that are "active" or "inactive"."""
    [status] = json.loads(run_on("core", f"aurora job status --write-json {job}"))
    tasks = [task["assignedTask"] for kind in kinds for task in status[kind]]
    return {task["taskId"]: task.get("slaveHost", "") for task in tasks}


def read_boots() -> set[str]:
    return {run_on(name, "cat /proc/sys/kernel/random/boot_id") for name in FIRST + SECOND}


def create_job(job: str, text: str) -> None:
    run_on("core", f"printf %%s %s >job.aurora && aurora job create {job} job.aurora", text)


@pytest.fixture
def balancer(request: pytest.FixtureRequest):
    """The address of a service on the agents of the first batch. The parameter is a command that precedes the server."""
    text = (ROOT / "playbooks/files/hello_web.aurora").read_text().replace("www-data", "shop")
    text = text.replace("exec python3", f"{getattr(request, 'param', 'sleep 3')}; exec python3")
    text = text.replace("initial_interval_secs=20", "initial_interval_secs=120")  # for a busy computer
    run_on("core", f"aurora-admin host_drain --hosts={','.join(SECOND)} example")
    create_job(WEB, text)
    wait_for_both_instances(CLUSTER.addresses["core"])
    run_on("core", f"aurora-admin host_activate --hosts={','.join(SECOND)} example")
    assert sorted(list_hosts(WEB, "active").values()) == FIRST
    yield CLUSTER.addresses["core"]
    run_on("core", f"aurora job killall --no-batching {WEB}")


@pytest.fixture
def old_backup():
    """The rows of a backup that a running dump would replace."""
    run_on("agent1", "cd /srv/shop && rm -f new.gz && seq 1000 | gzip >latest.gz && chown shop: latest.gz")
    create_job(DUMP, DUMP_JOB)
    wait_for(lambda: CLUSTER.machine("agent1").file("/srv/shop/new.gz").exists)
    yield [str(row) for row in range(1, 1001)]
    run_on("core", f"aurora job killall --no-batching {DUMP}")


@pytest.fixture
def running_queue():
    run_on("agent1", "cd /srv/shop && rm -f acked stored saved")
    create_job(QUEUE, QUEUE_JOB)
    wait_for(lambda: CLUSTER.machine("agent1").file("/srv/shop/stored").exists)
    yield
    run_on("core", f"aurora job killall --no-batching {QUEUE}")


@pytest.fixture
def undrain_afterwards():
    yield
    assert CLUSTER.play("playbooks/undrain.yml", variables={"machines": ["agent1"]}).status == 0


def test_a_drain_loses_no_acknowledged_message_and_no_backup(undrain_afterwards, running_queue, old_backup):
    run = CLUSTER.play("playbooks/drain.yml", variables={"machines": ["agent1"]})
    assert run.status == 0, run.said
    assert "agent1" not in [*list_hosts(QUEUE, "active").values(), *list_hosts(DUMP, "active").values()]
    acked = run_on("agent1", "cat /srv/shop/acked").splitlines()
    assert CLUSTER.machine("agent1").file("/srv/shop/saved").exists
    assert len(acked) > 200
    assert run_on("agent1", "cat /srv/shop/stored").splitlines() == acked
    assert run_on("agent1", "zcat /srv/shop/latest.gz").splitlines() == old_backup


def test_an_update_in_batches_loses_no_request_and_no_backup(balancer, old_backup):
    boots, earlier, dumps = read_boots(), list_hosts(WEB, "active", "inactive"), list_hosts(DUMP, "active")
    plan = CLUSTER.play(PLAYBOOK, "--check", variables=REBOOT)
    assert (plan.status, plan.changes) == (0, {}), plan.said
    assert IN_TURN.format(*FIRST) in plan.words

    with lose_no_request(balancer, pause=PAUSE):
        run = CLUSTER.play(PLAYBOOK, variables=REBOOT, timeout=3600)
        assert run.status == 0, run.said
    assert IN_TURN.format(*SECOND) in run.words  # both instances have moved there
    assert "last healthy instance" not in run.words
    assert not read_boots() & boots
    # Each instance has moved once for each batch, so none has moved within a batch.
    moves = [host for task, host in list_hosts(WEB, "active", "inactive").items() if task not in earlier]
    assert sorted(moves) == FIRST + SECOND
    assert {*dumps} <= {*list_hosts(DUMP, "inactive")}
    assert run_on("agent1", "zcat /srv/shop/latest.gz").splitlines() == old_backup


@pytest.mark.parametrize(
    "balancer", ["case {{mesos.hostname}} in agent[34]) sleep 3600;; esac"], ids=["hangs"], indirect=True
)
def test_a_moved_instance_that_never_answers_stops_the_batch(balancer):
    try:
        with send_requests(balancer, pause=PAUSE) as answers:
            run = CLUSTER.play("playbooks/drain.yml", variables={"machines": FIRST, "mesos_slave_drain_timeout": 90})
        assert run.status != 0, run.said
        assert "The drain of agent2 has not begun" in run.words
        assert "open to tasks again: agent2. Still closed: agent1." in run.words
        assert not [text for text in answers if text.startswith("failed")]
        assert "Drained agent1. A drained agent" in CLUSTER.play("playbooks/status.yml").words.replace(":", "")
    finally:
        assert CLUSTER.play("playbooks/undrain.yml", variables={"machines": FIRST}).status == 0
