# SPDX-License-Identifier: GPL-3.0-or-later
"""Three members of each component: they elect, they roll one at a time, and they stand the loss of the machine that leads."""

from __future__ import annotations

import json
import threading
import time
import urllib.request

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.mesos import DEFAULT, DISTRIBUTIONS
from conftest import MEMBERS, NAMES, THREE, leader, modes, starts, task
from task_files import compare_task_files

# unit -> its playbook and a setting to change
CHANGES = {
    "zookeeper": ("playbooks/zookeeper.yml", {"zookeeper_sync_limit": 6}),
    "mesos-master": ("playbooks/mesos_master.yml", {"mesos_master_options": {"offer_timeout": "5mins"}}),
    "aurora-scheduler": ("playbooks/aurora_scheduler.yml", {"aurora_scheduler_options": {"max_tasks_per_job": 3000}}),
}
PLAYBOOKS = [playbook for playbook, _variables in CHANGES.values()]


@pytest.mark.parametrize("unit", MEMBERS)
def test_one_member_leads_and_two_follow(unit):
    assert sorted(modes(unit).values()) == ["follower", "follower", "leader"]


def test_every_member_counts_the_whole_group():
    for name in NAMES:
        assert THREE.get(name, 5050, "/flags")["flags"]["quorum"] == "2"
        assert (
            "-native_log_quorum_size=2"
            in THREE.machine(name).file("/etc/default/aurora-scheduler-cluster").content_string
        )
        servers = THREE.machine(name).check_output("grep ^server /etc/zookeeper/cluster/zoo.cfg").splitlines()
        assert sorted(servers) == ["server.1=one:2888:3888", "server.2=two:2888:3888", "server.3=three:2888:3888"]


def test_a_follower_sends_a_person_to_the_leader():
    leading = leader("aurora-scheduler")
    for name in NAMES:
        with urllib.request.urlopen(f"http://{THREE.addresses[name]}:8081/health", timeout=60) as answer:
            assert answer.status == 200
        asked = f"curl -s -o /dev/null -w '%{{http_code}} %{{redirect_url}}' http://{name}:8081/scheduler"
        expected = "200" if name == leading else f"307 http://{leading}:8081/scheduler"
        assert THREE.machine("one").check_output(asked).strip() == expected


def test_a_limit_does_not_change_the_quorum():
    run = THREE.play(*PLAYBOOKS, "--limit", "two")
    assert (run.status, run.changes) == (0, {}), run.said


def registered(name: str) -> bool | None:
    """Whether a scheduler is Mesos' framework, or None while it starts again, because it lost ZooKeeper with the machine."""
    try:
        return THREE.get(name, 8081, "/vars.json")["framework_registered"] == 1
    except OSError:
        return None


def test_the_loss_of_the_machine_that_leads_is_stood_and_made_good():
    running, lost = task(), leader("aurora-scheduler")
    rest = [name for name in NAMES if name != lost]
    host = THREE.machine(lost)
    host.check_output("systemctl stop aurora-scheduler mesos-master zookeeper")
    for unit in MEMBERS:
        assert leader(unit) in rest
    deadline = time.monotonic() + 300
    while sorted(map(registered, rest), key=str) != [False, True]:
        assert time.monotonic() < deadline
        time.sleep(0.5)
    survivor = task()
    assert (survivor["status"], survivor["assignedTask"]["taskId"]) == ("RUNNING", running["assignedTask"]["taskId"])

    before = {unit: starts(unit) for unit in MEMBERS}
    run = THREE.play(*PLAYBOOKS)
    assert run.status == 0, run.said
    assert {name: run.changed[name] for name in NAMES} == {name: 3 * (name == lost) for name in NAMES}
    for unit, was in before.items():
        assert sorted(modes(unit).values()) == ["follower", "follower", "leader"]
        assert {name for name, when in starts(unit).items() if when != was[name]} == {lost}
    assert task()["assignedTask"]["taskId"] == running["assignedTask"]["taskId"]


@pytest.mark.operation
def test_a_member_that_is_too_busy_to_answer_is_not_taken_for_down():
    """It would be restarted together with those that are down, beside a member that is busy for the same reason."""
    busy = {unit: next(name for name, mode in modes(unit).items() if mode == "follower") for unit in MEMBERS}
    for unit, name in busy.items():
        THREE.machine(name).check_output(f"systemctl kill --signal=STOP {unit}")
    try:
        # A changed setting for each, so that each has a turn.
        changes = {name: value for _playbook, variables in CHANGES.values() for name, value in variables.items()}
        run = THREE.play("molecule/ha/turns.yml", variables=changes)
    finally:
        for unit, name in busy.items():
            THREE.machine(name).check_output(f"systemctl kill --signal=CONT {unit}")
    assert run.status == 0, run.said
    for unit, name in busy.items():
        assert f"{unit.replace('-', '_')} {name} roll." in run.said
    deadline = time.monotonic() + 300
    while any(sorted(modes(unit).values()) != ["follower", "follower", "leader"] for unit in MEMBERS):
        assert time.monotonic() < deadline
        time.sleep(0.5)


@pytest.mark.operation
def test_nothing_is_restarted_where_a_machine_did_not_get_its_packages():
    before = {unit: starts(unit) for unit in MEMBERS}
    version = "{{ '9.9.9' if inventory_hostname == 'two' else '" + DISTRIBUTIONS[DEFAULT].version + "' }}"
    variables = {"mesos_master_package_version": version, "mesos_master_options": {"offer_timeout": "4mins"}}
    # Preflight would find that the package is not there.
    playbooks = ["playbooks/install.yml", "playbooks/mesos_master.yml"]
    run = THREE.play(*playbooks, "--limit", "one,two,three", "--skip-tags", "preflight", variables=variables)
    assert run.status != 0
    assert "two: failed to install the mesos_master package mesos 9.9.9 (mesos_master_package_name" in run.words
    assert (run.changed["one"], run.changed["three"]) == (0, 0)
    assert {unit: starts(unit) for unit in MEMBERS} == before


LOG = "/var/lib/aurora/scheduler/db"


def test_a_member_without_its_log_copies_that_of_a_quorum_and_of_no_fewer():
    leading = leader("aurora-scheduler")
    first, second = (name for name in NAMES if name != leading)
    for name in (first, second):
        THREE.machine(name).check_output(f"systemctl stop aurora-scheduler && mv {LOG} {LOG}.away")
    restore = f"systemctl stop aurora-scheduler; rm -df {LOG}; mv {LOG}.away {LOG}"  # -d: only while it is empty
    try:
        refused = THREE.play("playbooks/aurora_scheduler.yml")
        assert refused.status != 0
        assert set(refused.changed.values()) == {0}
        emptied = f"aurora_scheduler on {first}, {second}: no quorum holds the cluster's data"
        assert f"{emptied}: {first} has lost its state, {second} has lost its state" in refused.words
        assert f"restore_from={leading}" in refused.words
        THREE.machine(second).check_output(restore)
        run = THREE.play("playbooks/aurora_scheduler.yml")
        assert run.status == 0, run.said
        THREE.machine(first).check_output(f"test -e {LOG}/CURRENT && rm -r {LOG}.away")
    finally:
        for name in (first, second):
            THREE.machine(name).check_output(f"[ ! -e {LOG}.away ] || {{ {restore}; }}")
    assert sorted(modes("aurora-scheduler").values()) == ["follower", "follower", "leader"]


class Watch(threading.Thread):
    """Asks the members of a unit all the time, and keeps the fewest that answered at once."""

    def __init__(self, unit: str) -> None:
        super().__init__(daemon=True)
        self.unit, self.fewest, self.asked, self.over = unit, len(NAMES), 0, threading.Event()

    def run(self) -> None:
        while not self.over.wait(0.2):
            self.fewest = min(self.fewest, sum(mode != "down" for mode in modes(self.unit).values()))
            self.asked += 1

    def __enter__(self) -> Watch:
        self.start()
        return self

    def __exit__(self, *_error) -> None:
        watching = self.is_alive()
        self.over.set()
        self.join()
        assert watching, "the watch failed before the run ended"


def roll(unit: str, *arguments, **options) -> str:
    """Run a playbook that must restart the members one at a time, with the leader last. Return its output."""
    leading, before, running = leader(unit), starts(unit), task()
    with Watch(unit) as watch:
        run = THREE.play(*arguments, **options)
    assert run.status == 0, run.said
    after = starts(unit)
    asked = f"systemctl show --property=ActiveExitTimestampMonotonic --value {unit}"
    stops = {name: int(THREE.machine(name).check_output(asked)) for name in NAMES}
    sequence = sorted(NAMES, key=after.get)
    moments = [max(before.values()), *(moment for name in sequence for moment in (stops[name], after[name]))]
    assert moments == sorted(moments), "each member stops after the start of the member before it"
    assert sequence[-1] == leading
    assert (watch.fewest, watch.asked > 10) == (2, True)
    assert leader(unit)
    assert task()["assignedTask"]["taskId"] == running["assignedTask"]["taskId"]
    return run.said


@pytest.mark.operation
@pytest.mark.parametrize("unit", MEMBERS)
def test_site_and_a_play_of_roles_roll_through_the_same_task_files(unit, tmp_path):
    """`site` changes a setting, and the user's play brings back that of the inventory."""
    role = unit.replace("-", "_")
    playbook = tmp_path / "own.yml"
    playbook.write_text(
        json.dumps([{"hosts": role, "gather_facts": False, "become": True, "roles": [f"aurora.cluster.{role}"]}])
    )
    of_site = roll(unit, "site.yml", "-vv", variables=CHANGES[unit][1])
    of_own_play = roll(unit, playbook, "-vv")
    assert compare_task_files(role, of_site, of_own_play) == []


@pytest.mark.parametrize(
    "unit",
    [
        "zookeeper",
        # Rolled by the same plays.
        pytest.param("mesos-master", marks=pytest.mark.operation),
        pytest.param("aurora-scheduler", marks=pytest.mark.operation),
    ],
)
def test_a_changed_setting_rolls_through_the_ensemble_with_the_leader_last(unit):
    playbook, variables = CHANGES[unit]
    # A person's ansible.cfg may say free, which would not stop at the first member that fails.
    roll(unit, playbook, variables=variables, ANSIBLE_STRATEGY="free")
