# SPDX-License-Identifier: GPL-3.0-or-later
"""Agents are emptied, changed, removed and added, while the job runs on."""

from __future__ import annotations

import json
import time

import pytest
from conftest import CLUSTER, NAMES

pytestmark = pytest.mark.operation


def agents() -> dict[str, dict]:
    """name -> what the master tells of an agent."""
    return {agent["hostname"]: agent for agent in CLUSTER.get("one", 5050, "/slaves")["slaves"]}


def host() -> str:
    """Where Hello World runs, awaited: it may just be moving."""
    deadline = time.monotonic() + 60
    while True:
        said = CLUSTER.machine("one").check_output("aurora job status --write-json example/www-data/prod/hello")
        [active] = json.loads(said)[0]["active"]
        if active["status"] == "RUNNING":
            return active["assignedTask"]["slaveHost"]
        assert time.monotonic() < deadline, active
        time.sleep(1)


def play(name: str, machine: str = "", **variables) -> str:
    run = CLUSTER.play(f"playbooks/{name}.yml", variables={**variables, **({"machines": machine} if machine else {})})
    assert run.status == 0, run.said
    return run.words


@pytest.mark.parametrize(
    ("machines", "said"),
    [
        (
            "one,two,three",
            "Cannot drain one, two, three: the remaining agents do not have enough resources for 1 of the tasks. "
            "These tasks would stay pending: www-data/prod/hello",
        ),
        ("two,four", "Nothing has been changed. This run cannot continue: - four: no such agent."),
    ],
)
def test_a_drain_that_cannot_be_is_refused(machines, said):
    run = CLUSTER.play("playbooks/drain.yml", "-e", f"machines={machines}")
    assert (run.status != 0, run.changes) == (True, {}), run.said
    assert said in run.words
    assert not any(agent["deactivated"] for agent in agents().values())


def test_a_drained_agent_is_empty_and_gets_nothing_until_it_is_undrained():
    busy = host()
    assert f"{busy}: 1 task left (www-data/prod/hello)" in play("drain", busy)
    assert host() != busy
    assert agents()[busy]["drain_info"]["state"] == "DRAINED"
    play("undrain", busy)
    assert not agents()[busy]["deactivated"]


def test_an_agent_is_changed_removed_and_added_while_its_job_runs_elsewhere():
    before, busy = agents(), host()
    wanted = {"mesos_slave_attributes": f"{{{{ {{'host': 'a'}} if inventory_hostname == '{busy}' else {{}} }}}}"}
    play("reconfigure", **wanted)
    after = agents()
    assert after[busy]["attributes"] == {"host": "a"}
    # Only where they change: the others keep their ids.
    assert {name for name in NAMES if after[name]["id"] != before[name]["id"]} == {busy}
    assert host() != busy

    CLUSTER.cut("Stop and disable the Mesos agent", "playbooks/remove.yml", variables={"machines": busy})
    play("remove", busy)
    assert {*agents()} == {*NAMES} - {busy}
    assert not CLUSTER.machine(busy).service("mesos-agent").is_running

    play("site")
    assert {name: agent["attributes"] for name, agent in agents().items()} == {name: {"host": name} for name in NAMES}
