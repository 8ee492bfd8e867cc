# SPDX-License-Identifier: GPL-3.0-or-later
"""When a restore starts the ensembles before the rollout, and removes their dead znodes."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._components import ENSEMBLES
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.recovery_terms import Request
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.restoring import plan_restore
from members import GROUP, UNITS, fresh, member

HISTORY = {"votes": True, "written": True, "position": 50}
USUAL = ["zookeeper", "aurora_scheduler"]


def make_looks(components=ENSEMBLES):
    looks = {name: {host: member(name, history=HISTORY) for host in GROUP} for name in components}
    for seen in looks.get("aurora_scheduler", {}).values():
        seen["settings"]["native_log_quorum_size"] = "2"
    return looks


def list_units(looks, **request):
    recovery = plan_restore(looks, dict.fromkeys(looks, GROUP), Request(**{"components": USUAL, **request}))
    assert recovery.refusals == []
    return recovery.unchanged_units


@pytest.mark.parametrize("components", [ENSEMBLES, ENSEMBLES[:1], ENSEMBLES[1:]])
def test_members_that_serve_as_they_are_wanted_start_early(components):
    assert list_units(make_looks(components)) == {host: [UNITS[name] for name in components] for host in GROUP}


@pytest.mark.parametrize("component", ENSEMBLES)
@pytest.mark.parametrize(
    "changes",
    [
        {"unit_active": False},
        {"mode": "none"},
        {"state": False},
        {"unit_differs": {"/etc/x": "content"}},
        {"unit_unread": "has not loaded the current x"},
        {"differs": {"/etc/aurora-cluster/credentials.json": "content"}},
        {"packages": {"prog": "0.9-1"}},
        {"history": {"votes": False, "damaged": "/data/file"}},
    ],
    ids=str,
)
def test_one_other_member_leaves_all_starts_to_the_rollout(component, changes):
    looks = make_looks()
    looks[component]["b"] = member(component, **{"history": HISTORY, **changes})
    assert list_units(looks) == {}


@pytest.mark.parametrize("component", ENSEMBLES)
def test_so_does_a_new_machine(component):
    looks = make_looks()
    looks[component]["b"] = fresh(component, history={"votes": False})
    assert list_units(looks) == {}


@pytest.mark.parametrize("asked", [{"new_secrets": True}, {"components": list(ENSEMBLES)}], ids=str)
def test_so_do_new_secrets_and_an_older_registry(asked):
    assert list_units(make_looks(), **asked) == {}


def test_so_does_a_machine_that_is_gone():
    looks = make_looks()
    for members in looks.values():
        del members["c"]
    assert list_units(looks, survivor="a", components=[], gone=["c"], resumes=True) == {}
