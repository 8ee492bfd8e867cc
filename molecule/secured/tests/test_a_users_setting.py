# SPDX-License-Identifier: GPL-3.0-or-later
"""The cluster was deployed as the README says, with nothing that only a checkout has. These tests run first."""

from __future__ import annotations

import json
import re
import threading
import time
import urllib.request
from importlib.metadata import version

import pytest
from conftest import CLUSTER, NAMES, ONE, USER, agents, await_agents

ENSEMBLES = {"zookeeper": "zookeeper", "mesos_master": "mesos-master", "aurora_scheduler": "aurora-scheduler"}


def open_route() -> str:
    with urllib.request.urlopen(f"http://{CLUSTER.addresses[ONE]}/", timeout=60) as answer:
        return answer.read().decode()


def parse_version(text: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", text)[:2]]


def list_tasks() -> dict[str, str]:
    """Return id and status of each active task of www-data."""
    jobs = json.loads(CLUSTER.machine(ONE).check_output("aurora job status --write-json example/www-data"))
    return {task["assignedTask"]["taskId"]: task["status"] for job in jobs for task in job["active"]}


def list_starts() -> dict[tuple[str, str], str]:
    asked = "systemctl show --property=InvocationID --value %s"
    return {
        (name, unit): CLUSTER.machine(name).check_output(asked, unit) for name in NAMES for unit in ENSEMBLES.values()
    }


def test_an_ordinary_user_has_the_newest_ansible_without_settings():
    assert USER.run("id", "--user").strip() != "0"
    said = USER.run("ansible", "--version")
    assert parse_version(said.partition("[core ")[2]) >= parse_version(version("ansible-core")), said
    assert "config file = None" in said
    assert [name for name in USER.environment if name.startswith("ANSIBLE_")] == []
    installed = json.loads(USER.run("ansible-galaxy", "collection", "list", "--format=json").splitlines()[-1])
    places = [place for place, collections in installed.items() if "aurora.cluster" in collections]
    assert places == [f"{USER.home}/.ansible/collections/ansible_collections"]


def test_the_job_answers_at_the_readmes_route():
    assert open_route().startswith("Hello Web from ")


@pytest.mark.beyond_core
def test_three_of_each_restart_under_running_jobs():
    tasks, starts, known = list_tasks(), list_starts(), agents()
    assert [*tasks.values()] == ["RUNNING"] * 3
    answers, ended = [], threading.Event()

    def send_requests():
        while not ended.wait(0.5):
            try:
                answers.append(open_route().partition(" from ")[0])
            except OSError as error:
                answers.append(f"{time.strftime('%T')} {error}")

    sender = threading.Thread(target=send_requests)
    sender.start()
    try:
        run = CLUSTER.play("aurora.cluster.restart", variables={"restart_components": [*ENSEMBLES]})
    finally:
        ended.set()
        sender.join()
    assert run.status == 0, run.said
    assert [member for member, start in list_starts().items() if start == starts[member]] == []
    await_agents(known)
    assert list_tasks() == tasks
    assert {*answers} == {"Hello Web"}
