# SPDX-License-Identifier: GPL-3.0-or-later
"""Which steps a running cluster has yet to take on its way to be secured otherwise, and which ways there are not."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import secure, table
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.plan import cluster_plan, security_change
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import Row
from members import member

NEW, FORMER = "tls with the secrets new", "authentication with the secrets new"


def cluster(zookeeper: list[str], mesos_master: list[str], others: str = "") -> dict:
    every = {
        "zookeeper": zookeeper,
        "mesos_master": mesos_master,
        "mesos_slave": [others],
        "aurora_scheduler": [others],
    }
    return {component: {f"m{n}": mark for n, mark in enumerate(marks)} for component, marks in every.items()}


def way(former: str, accept: list[str], switch: list[str], to_do: bool = True) -> dict:
    return {"former": former, "accept": accept, "switch": switch, "to_do": to_do}


def step(name: str, former: str = "none") -> str:
    return f"{NEW} (step {name} from {former})"


BOTH, SWITCHING = ["zookeeper", "mesos_master"], ["zookeeper"]


@pytest.mark.parametrize(
    ("deployed", "expected"),
    [
        (cluster([""] * 3, [""] * 3), way("none", BOTH, SWITCHING)),
        (cluster([FORMER] * 3, [FORMER] * 3, FORMER), way("authentication", BOTH, SWITCHING)),
        (cluster([NEW] * 3, [NEW] * 3, NEW), way("tls", [], [], to_do=False)),
        # A single server of ZooKeeper authenticates to nobody, but the masters need its TLS port.
        (cluster([""], [""]), way("none", BOTH, [])),
        ({"zookeeper": {"m0": ""}}, way("none", [], [])),
        # Runs that were cut off: in the first step, in the second, and in the last.
        (cluster([step("accept"), "", ""], [""] * 3), way("none", BOTH, SWITCHING)),
        (
            cluster([step("switch"), *[step("accept")] * 2], [step("accept")] * 3),
            way("none", ["mesos_master"], SWITCHING),
        ),
        (cluster([NEW, *[step("switch")] * 2], [step("accept")] * 3, NEW), way("none", ["mesos_master"], [])),
        (cluster([NEW] * 3, [NEW, *[step("accept")] * 2], NEW), way("none", [], [])),
    ],
)
def test_the_steps_that_are_left(deployed, expected):
    assert secure.steps(deployed, "tls", "new") == expected


def test_without_tls_a_single_server_takes_no_step():
    assert secure.steps(cluster([""], [""]), "authentication", "new") == way("none", ["mesos_master"], [])


@pytest.mark.parametrize(
    ("mark", "level", "told"),
    [
        ("", "tls", ""),
        (FORMER, "tls", ""),
        ("tls with the secrets new_ca", "tls", ""),
        (
            "tls with the secrets new_other",
            "tls",
            "/here/ca.crt (aurora_cluster_secrets_directory) is not this cluster's CA certificate",
        ),
        (NEW, "authentication", "Cannot lower aurora_cluster_security from tls to authentication"),
        (f"{FORMER} (step switch from none)", "tls", "The switch to authentication is incomplete"),
        (f"{FORMER} (step accept from none)", "authentication", ""),
        (
            "tls with the secrets lost",
            "tls",
            "/here (aurora_cluster_secrets_directory) and in aurora_cluster_secrets do not match",
        ),
    ],
)
def test_ways_that_there_are_not(mark, level, told):
    said = secure.obstacle([secure.read(""), secure.read(mark)], level, "new_ca", "/here")
    assert told in said
    assert bool(said) == bool(told)


@pytest.mark.parametrize(
    ("marks", "level", "refused"),
    [
        ([NEW, "tls with the secrets former"], "tls", False),
        ([FORMER], "authentication", False),
        ([FORMER], "tls", True),
        ([step("accept"), NEW], "tls", True),
        ([""], "none", True),
    ],
)
def test_only_a_settled_cluster_gets_other_passwords(marks, level, refused):
    assert ("run aurora.cluster.secure first" in secure.unsettled([*map(secure.read, marks)], level)) == refused


def test_one_reason_for_many_is_told_once():
    rows = [Row(c, h).refuse("No.") for c in BOTH for h in ("one", "two")]
    assert table.refusals(rows) == ["zookeeper on one, two; mesos_master on one, two: No."]


def test_what_was_seen_of_the_machines_says_how_they_are_secured():
    seen = {
        "aurora_cluster_mesos_master": {"settings": {"security": FORMER}},
        "aurora_cluster_mesos_slave": {"settings": None},
    }
    hostvars = {"one": {"ansible_facts": seen}, "two": {"ansible_facts": {}}}
    found = security_change(hostvars, [*hostvars], "tls", "new", "/here")
    assert {**found, "unsettled": []} == {
        **way("authentication", ["mesos_master"], []),
        "refusals": [],
        "unsettled": [],
        "ending": [],
    }
    nothing = security_change(hostvars, ["two"], "tls", "new", "/here")
    for refusals in (nothing["refusals"], nothing["unsettled"]):  # for playbooks/secure.yml and rotate.yml
        assert "Run aurora.cluster.site" in refusals[0]
    assert nothing.keys() == found.keys()


@pytest.mark.parametrize(("difference", "ends"), [("content", True), ("missing", False)])
def test_tasks_would_end_where_their_agent_does_not_know_them_any_more(difference, ends):
    daemon = {"differs": {secure.EXECUTORS: difference, "/etc/aurora-cluster/mesos-agent.pem": "content"}}
    agent = {"settings": {"security": FORMER}, "daemons": {"mesos-agent.service": daemon}}
    hostvars = {name: {"ansible_facts": {"aurora_cluster_mesos_slave": agent}} for name in ("one", "two")}
    found = security_change(hostvars, [*hostvars], "authentication", "other", "/here")
    assert (found["unsettled"], found["to_do"], len(found["ending"])) == ([], True, ends)


def test_tasks_would_end_where_they_trust_another_authority_than_their_agent():
    agent = {"settings": {"security": "tls with the secrets new_ca"}, "differs": {secure.AUTHORITY: "content"}}
    found = security_change(
        {"one": {"ansible_facts": {"aurora_cluster_mesos_slave": agent}}}, ["one"], "tls", "new_other", "/here"
    )
    assert (found["unsettled"], found["to_do"]) == ([], True)
    assert f"/here/ca.crt differs from {secure.AUTHORITY}, which running tasks use" in found["ending"][0]


def test_agents_cannot_be_drained_without_masters():
    seen = {"ansible_facts": {"aurora_cluster_mesos_slave": {"settings": {"security": ""}}}}
    [refusal] = security_change({"a1": seen}, ["a1"], "tls", "new", "/here")["refusals"]
    assert "only Mesos masters can drain agents" in refusal


@pytest.mark.parametrize(
    ("operation", "master", "scheduler", "together"),
    [
        ("secure", "", "", ["All schedulers", "All masters"]),
        ("secure", step("accept"), "", ["All schedulers", "All masters"]),
        ("secure", FORMER, FORMER, ["All schedulers"]),
        ("secure", step("accept"), None, []),  # an interrupted run has switched the schedulers
        ("", "", "", []),
    ],
)
def test_the_plan_says_who_stops_together(operation, master, scheduler, together):
    facts = {}
    for component, mark in {"mesos_master": master, "aurora_scheduler": scheduler}.items():
        differs = {} if mark is None else {"/etc/settings": "content"}
        facts[f"aurora_cluster_{component}"] = seen = member(component, "leader", unit_differs=differs)
        seen["settings"]["security"] = "tls with the secrets new" if mark is None else mark
    groups = {name: ["a"] for name in ("aurora_cluster", "mesos_master", "aurora_scheduler")}
    plan = cluster_plan({"a": {"ansible_facts": facts}}, groups, ["a"], list(groups)[1:], operation=operation)
    assert [" ".join(line.split()[:2]) for line in plan["table"] if "together" in line] == together
