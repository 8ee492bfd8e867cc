# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster that runs is secured, and gets other passwords, while its job runs on. The last of the scenario, for it stays secured."""

from __future__ import annotations

import itertools
import json
import time
from pathlib import Path

import pytest
from conftest import NAMES, THREE, leader, task

pytestmark = pytest.mark.operation

JOB = "example/www-data/prod/hello"


# What a machine with kazoo may change in ZooKeeper with a password.
MAY_CHANGE = """
import sys
from kazoo.client import KazooClient
from kazoo.exceptions import NoAuthError
name, password, *paths = sys.argv[1:]
zk = KazooClient(hosts="one:2181", auth_data=[("digest", f"{name}:{password}")])
zk.start()

def may_change(path):
    try:
        zk.delete(zk.create(path + "/try"))
    except NoAuthError:
        return False
    return True

print(" ".join(path for path in paths if may_change(path)))
zk.stop()
"""


@pytest.fixture(scope="module")
def wanted(tmp_path_factory) -> dict[str, str]:
    return {
        "aurora_cluster_security": "tls",
        "aurora_cluster_secrets_directory": str(tmp_path_factory.mktemp("secrets")),
    }


def tasks() -> tuple[list[str], set[str]]:
    """The states of the tasks that are wanted, and of those that have been."""
    [job] = json.loads(THREE.machine("one").check_output(f"aurora job status --write-json {JOB}"))
    return [task["status"] for task in job["active"]], {task["status"] for task in job["inactive"]}


def passwords(wanted: dict[str, str]) -> dict[str, str]:
    """What the secrets directory has now, without certificates and their keys."""
    files = Path(wanted["aurora_cluster_secrets_directory"]).iterdir()
    return {file.name: file.read_text() for file in files if "." not in file.name}


def settled(wanted: dict[str, str]) -> None:
    """Nothing is left to do, and nothing is open."""
    again = THREE.play("site.yml", "playbooks/audit.yml", variables=wanted)
    assert (again.status, again.changes) == (0, {}), again.said


def lets_in(name: str, port: int, password: str) -> bool:
    """Whether a daemon knows the operator by this password."""
    # This call is not complete enough to change anything.
    scheme, asked = ("http", "/apibeta/killTasks --json {}") if port == 8081 else ("https", "/state")
    status = THREE.machine("one").check_output(
        "curl --silent --cacert /etc/aurora-cluster/ca.crt --output /dev/null --write-out '%{http_code}'"
        f" --user operator:{password} {scheme}://{name}:{port}{asked}"
    )
    return status != "401"


def test_a_cluster_that_runs_is_secured_by_its_own_playbook_alone(wanted):
    refused = THREE.play("site.yml", variables=wanted)
    assert (refused.status != 0, refused.changes) == (True, {}), refused.said
    # Ansible says an error twice, and this one is for all members.
    assert refused.words.count("Run aurora.cluster.secure to make the change on the running cluster") == 2

    before = tasks()[1]
    run = THREE.play("playbooks/secure.yml", variables=wanted, timeout=2400)
    assert run.status == 0, run.said
    active, ended = tasks()
    assert active == ["RUNNING"]
    assert ended - before <= {"KILLED"}  # by the drain of its agent, and started on another
    settled(wanted)


def test_a_secured_cluster_gets_other_passwords_while_its_task_runs_on(wanted):
    former, running = passwords(wanted), task()
    run = THREE.play("playbooks/rotate.yml", variables=wanted, timeout=2400)
    assert run.status == 0, run.said
    assert task()["assignedTask"]["taskId"] == running["assignedTask"]["taskId"]

    now = passwords(wanted)
    assert [name for name in former if now[name] == former[name]] == ["executors"]
    for name, port in [*itertools.product(NAMES, (5050, 5051)), (leader("aurora-scheduler"), 8081)]:
        assert [lets_in(name, port, known["operator"]) for known in (former, now)] == [False, True], (name, port)
    for login, paths in {"mesos": ["/mesos"], "aurora": ["/aurora", "/aurora/scheduler"]}.items():
        tried = [
            THREE.machine("one").check_output(
                "/usr/bin/python3 -c %s %s %s " + " ".join(paths), MAY_CHANGE, login, known[f"zookeeper_{login}"]
            )
            for known in (former, now)
        ]
        assert tried == ["", " ".join(paths)]
    settled(wanted)


def test_another_authority_comes_by_rotate_alone(wanted):
    former = passwords(wanted)
    for name in ("ca.crt", "ca.key"):
        (Path(wanted["aurora_cluster_secrets_directory"]) / name).unlink()
    for playbook in ("site.yml", "playbooks/rotate.yml"):
        refused = THREE.play(playbook, variables=wanted)
        assert (refused.status != 0, refused.changes) == (True, {}), refused.said
    run = THREE.play("playbooks/rotate.yml", variables={**wanted, "rotate_over_tasks": True}, timeout=2400)
    assert run.status == 0, run.said
    assert passwords(wanted) == former
    deadline = time.monotonic() + 300
    while tasks()[0] != ["RUNNING"]:
        assert time.monotonic() < deadline, tasks()
        time.sleep(1)
    settled(wanted)
