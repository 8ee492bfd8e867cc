# SPDX-License-Identifier: GPL-3.0-or-later
"""Where a playbook takes and releases the lock. tests/layouts/test_lock.py runs the playbooks."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import COLLECTION
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.lock_holders import (
    EARLY_LOCK,
    LOCK,
    list_early_holders,
    list_hosts_to_unlock,
    list_other_holders,
    lock_hosts,
)

GROUPS = {"aurora_cluster": ["a1", "m1", "a2"], "mesos_master": ["m1"], "mesos_slave": ["a1", "a2"]}
HELD = {LOCK: {"acquired": True}}


def test_few_machines_keep_the_lock():
    locks = {"locks": True}
    assert lock_hosts({"m1": locks, "a1": locks, "a2": locks}, GROUPS, "locks") == ["m1"]
    assert lock_hosts({"m1": {}, "a1": locks, "a2": locks}, GROUPS, "locks") == ["a1", "a2"]
    assert lock_hosts({"m1": {"locks": False}}, GROUPS, "locks") == []


def test_a_waiting_run_locks_the_first_machine_first():
    assert list_early_holders({}, GROUPS) == ["a1", "m1"]


def test_agents_that_hold_it_release_it_too():
    assert list_hosts_to_unlock({"m1": HELD, "a2": HELD}, GROUPS) == ["m1", "a2"]


@pytest.mark.parametrize(("present", "others"), [(["m1", "a1"], ["a2", "a1"]), ([], ["m1", "a2", "a1"])])
def test_one_machine_releases_it_for_those_outside_the_play(present, others):
    assert list_other_holders({"m1": HELD, "a2": HELD}, GROUPS, present) == others


def test_a_run_releases_only_the_locks_that_its_wait_has_taken():
    answers = [{"__holder": "a1", "acquired": False}, {"__holder": "m1", "acquired": True}]
    assert list_other_holders({"a2": {EARLY_LOCK: {"results": answers}}}, GROUPS, ["a2"]) == ["m1"]
    assert list_other_holders({}, GROUPS, []) == []


def list_imports(path):
    found = []
    for name in re.findall(r"(?:import_playbook|_tasks): ([\w./]+)", path.read_text()):
        found += [name.removeprefix("plays/"), *list_imports(path.parent / name)]
    return found


@pytest.mark.parametrize("path", sorted(Path(COLLECTION, "playbooks").glob("*.yml")), ids=lambda path: path.stem)
def test_a_playbook_that_locks_waits_before_it_inspects(path):
    names = list_imports(path)
    assert ("await_lock.yml" in names) == ("tasks/lock.yml" in names and path.stem != "plan")
    if "await_lock.yml" in names:
        assert not {"hold_back.yml", "preflight.yml", "plan.yml"} & set(names[: names.index("await_lock.yml")])
