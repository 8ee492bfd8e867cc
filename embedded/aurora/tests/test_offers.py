# SPDX-License-Identifier: GPL-3.0-or-later
"""What an offer of Mesos has room for, and which constraints it meets."""

import pytest
from aurora.scheduler import offers
from test_scheduler import limit, offer, value


@pytest.mark.parametrize(
    ("constraints", "attributes", "reasons"),
    [
        ([], {}, []),
        ([value("rack", "a", "b")], {"rack": "b"}, []),
        ([value("rack", "a", "b")], {"rack": "c"}, ["Constraint not satisfied: rack"]),
        ([value("rack", "a")], {}, ["Constraint not satisfied: rack"]),
        ([value("rack", "a", negated=True)], {"rack": "a"}, ["Constraint not satisfied: rack"]),
        ([value("rack", "a", negated=True)], {}, []),
        ([value("rack", "2")], {"rack": 2.0}, []),
        ([value("rack", "2.0")], {"rack": 2.0}, []),
        ([value("rack", "2.0", negated=True)], {"rack": 2.0}, ["Constraint not satisfied: rack"]),
        ([value("rack", "20240115")], {"rack": 20240115.0}, []),
        ([value("rack", "a.0")], {"rack": "a"}, ["Constraint not satisfied: rack"]),
        ([value("host", "h1")], {}, []),
        ([value("host", "h2")], {}, ["Constraint not satisfied: host"]),
        ([limit("host", 1)], {}, []),
        ([limit("rack", 1)], {}, ["Limit not satisfied: rack"]),
        ([], {"dedicated": "www"}, ["Host is dedicated"]),
        ([value("dedicated", "www")], {"dedicated": "www"}, []),
    ],
)
def test_constraints(constraints, attributes, reasons):
    assert offers.Offer(offer(**attributes)).vetoes(constraints, {}, 0) == reasons


def test_offer_gives_until_something_is_short():
    given = offers.Offer(offer(cpus=1.5))
    assert given.vetoes([], {"cpus": 1.2, "mem": 100}, 2) == []
    taken, _numbers = given.take({"cpus": 1.2, "mem": 100})
    assert [(r["name"], r["scalar"]["value"]) for r in taken] == [("cpus", 1.2), ("mem", 100)]
    assert given.vetoes([], {"cpus": 0.3}, 0) == []
    short = ["Insufficient: CPU", "Insufficient: RAM", "Insufficient: ports"]
    assert given.vetoes([], {"cpus": 0.31, "mem": 5000}, 7) == short


def test_ports_are_distinct_and_offered():
    given = offers.Offer(offer(ports=(31000, 31002)))
    resources, first = given.take({}, 2)
    _resources, second = given.take({}, 1)
    assert sorted(first + second) == [31000, 31001, 31002]
    assert resources[0]["ranges"]["range"] == [{"begin": n, "end": n} for n in first]
    assert given.vetoes([], {}, 1) == ["Insufficient: ports"]


def test_revocable_resources_are_left_alone():
    revocable = offer()
    for resource in revocable["resources"]:
        resource["revocable"] = {}
    assert offers.Offer(revocable).vetoes([], {"cpus": 0.1}, 1) == ["Insufficient: CPU", "Insufficient: ports"]


def test_attributes_of_other_types_than_text_and_scalar_are_passed_over():
    scalar = {"name": "weight", "type": "SCALAR", "scalar": {"value": 2.0}}
    ranges = {"name": "slots", "type": "RANGES", "ranges": {"range": [{"begin": 1, "end": 3}]}}
    disks = {"name": "disks", "type": "SET", "set": {"item": ["a", "b"]}}
    shown = offer(rack="a")
    shown["attributes"] += [scalar, ranges, disks]
    assert offers.Offer(shown).attributes == {"host": ["h1"], "rack": ["a"], "weight": ["2"]}
