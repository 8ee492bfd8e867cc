# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan over every state a member can be in, and over what may not happen in passing."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import states, table
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import Row
from members import GROUP, SETTINGS, UNITS, fresh, member, reason, rows

ALONE = {
    "as it is wanted": ({}, "same", ""),
    "its unit is down": ({"unit_active": False}, "start", "start"),
    "systemd has just started it again": ({"unit_just_restarted": True}, "start", "start"),
    "it does not start at boot": ({"unit_enabled": False}, "start", "start"),
    "a file differs": ({"unit_differs": {"/etc/x": "content"}}, "restart", "roll"),
    "a file differs, and it is down": (
        {"unit_differs": {"/etc/x": "content"}, "unit_active": False},
        "restart",
        "start",
    ),
    # With it the machine asks the daemons. None of them reads it, and none restarts for it.
    "the machine's own credentials": (
        {"differs": {"/etc/aurora-cluster/credentials.json": "content"}},
        "repair",
        "roll",
    ),
    "nothing but an owner and a mode": ({"unit_differs": {"/a": "owner", "/b": "mode"}}, "repair", "roll"),
    "a mode differs, and it is down": ({"unit_differs": {"/a": "mode"}, "unit_active": False}, "start", "start"),
    "a mode and a file differ": ({"unit_differs": {"/a": "mode", "/etc/x": "content"}}, "restart", "roll"),
    "a mode differs, and it has not read a file": (
        {"unit_differs": {"/a": "mode"}, "unit_unread": "has not read x"},
        "restart",
        "roll",
    ),
    "it has not read a file": ({"unit_unread": "has not read x"}, "restart", "roll"),
    "a unit beside it is not masked": ({"unit_unmasked": ["y.service"]}, "restart", "roll"),
    "it has a unit that was switched off": ({"unwanted": ["y.service"]}, "restart", "roll"),
    "another version": ({"packages": {"prog": "0.99-1"}}, "install", "roll"),
    "no program": ({"packages": {}}, "install", "roll"),
    "another version, and it is down": ({"packages": {"prog": "0.99-1"}, "unit_active": False}, "install", "start"),
    "it cannot be read": ({"problems": ["/etc/x cannot be read"]}, "refused", ""),
    "it is busy and differs": (
        {"unit_differs": {"/etc/x": "content"}, "answer": {"mode": "silent", "healthy": False}},
        "restart",
        "roll",
    ),
    "it serves nobody and differs": (
        {"unit_differs": {"/etc/x": "content"}, "answer": {"mode": "none", "healthy": False}},
        "restart",
        "start",
    ),
}


@pytest.mark.parametrize("component", ["zookeeper", "mesos_master", "mesos_slave", "aurora_scheduler"])
@pytest.mark.parametrize("case", ALONE)
def test_the_state_of_one_member(component, case):
    changes, state, turn = ALONE[case]
    assert rows(component, a=member(component, **changes), b=member(component), c=member(component))["a"] == (
        state,
        turn,
    )


ROUTES = {"/etc/aurora-cluster/aurora-executor-routes.json": "content"}


@pytest.mark.parametrize(
    ("besides", "turn"),
    [
        ({}, "write"),
        ({"differs": {**ROUTES, "/etc/aurora-cluster/aurora-executor-zookeeper.json": "content"}}, "roll"),
        ({"job_roles": {"changes": ["shop: logins"]}}, "roll"),
        ({"unit_differs": {"/a": "mode"}}, "roll"),
        ({"unit_unread": "has not read x"}, "roll"),
        ({"unit_enabled": False}, "roll"),
        ({"unit_active": False}, "start"),
    ],
)
def test_only_a_harmless_change_goes_to_all_agents_at_once(besides, turn):
    assert rows("mesos_slave", a=member("mesos_slave", **{"differs": ROUTES, **besides}))["a"][1] == turn


@pytest.mark.parametrize("component", states.COMPONENTS)
def test_where_nothing_is_everything_is_new_and_starts_at_once(component):
    looks = {host: fresh(component) for host in GROUP}
    assert rows(component, **looks) == dict.fromkeys(GROUP, ("new", "start"))


def test_the_table_says_that_a_balancer_reloads():
    row = Row("cluster_balancer", "a", "restart", "changed: routes.map")
    assert table.table([row])[1:] == ["cluster_balancer  a        reload  changed: routes.map", "1 member: 1 reload."]


@pytest.mark.parametrize(
    ("haproxy", "watcher", "restarted"),
    [
        ({"differs": {"/etc/routes.map": "content"}}, {}, []),
        ({}, {"differs": {"/lib/watcher.py": "content"}}, ["cluster-balancer-watcher.service"]),
        ({}, {"unread": "has not read watcher.py"}, ["cluster-balancer-watcher.service"]),
        ({}, {"differs": {"/lib/watcher.py": "mode"}}, []),
        ({}, {"differs": {"/lib/watcher.py": "content"}, "active": False}, []),
        ({"hangs": "does not answer"}, {}, ["cluster-balancer.service"]),
    ],
)
def test_the_row_of_a_balancer_names_each_unit_that_restarts(haproxy, watcher, restarted):
    seen = member("cluster_balancer", settings={})
    unchanged = seen["daemons"]["cluster-balancer.service"]
    seen["daemons"] = {
        "cluster-balancer.service": unchanged | haproxy,
        "cluster-balancer-watcher.service": unchanged | watcher,
    }
    row = states.member_row("cluster_balancer", "a", seen, True, "")
    assert row.reason
    assert [part.split()[0] for part in row.reason.split("; ") if part.endswith(" will restart")] == restarted


def test_clients_have_no_daemon():
    assert rows("devtools", a=member("devtools"))["a"] == ("same", "")
    assert rows("devtools", a=member("devtools", differs={"/etc/aurora/clusters.json": "content"}))["a"][0] == "install"
    assert rows("devtools", a=member("devtools", packages={"prog": "0.9"}))["a"][0] == "install"


ONE = {"members": "", "ports": "", "dataDir": "/data"}


def test_new_zookeeper_servers_beside_one_that_has_the_data_are_refused():
    looks = {"a": member("zookeeper", "standalone", settings=ONE), "b": fresh("zookeeper"), "c": fresh("zookeeper")}
    assert {state for state, _turn in rows("zookeeper", **looks).values()} == {"refused"}
    said = reason("zookeeper", **looks)
    assert "the group zookeeper would change members from (none) to 1=a 2=b 3=c" in said
    assert "cannot add a new member while changes to the existing members (a) are refused" in said
    for item in looks["a"]["wanted"]["identity"]:
        item["none"] = "a alone"
    assert "would change members from a alone to 1=a 2=b 3=c" in reason("zookeeper", **looks)


@pytest.mark.parametrize("component", ["mesos_master", "aurora_scheduler"])
def test_new_members_beside_one_that_counts_itself_alone_are_refused(component):
    changed = {"settings": {**SETTINGS[component], "quorum": "1", "native_log_file_path": "/old"}}
    looks = {"a": member(component, "leader", **changed), "b": fresh(component), "c": fresh(component)}
    assert {state for state, _turn in rows(component, **looks).values()} == {"refused"}


@pytest.mark.parametrize("component", states.ENSEMBLES)
def test_a_machine_made_anew_joins_the_majority_last(component):
    looks = {"a": member(component, "leader"), "b": member(component), "c": fresh(component)}
    assert rows(component, **looks) == {"a": ("same", ""), "b": ("same", ""), "c": ("new", "join")}


def test_members_that_lost_their_state_are_as_new_ones():
    lost = member("zookeeper", state=False, unit_active=False)
    looks = {"a": member("zookeeper", "leader"), "b": member("zookeeper"), "c": lost}
    assert rows("zookeeper", **looks)["c"] == ("start", "join")
    assert "is down; will join a, b" in reason("zookeeper", **looks)
    looks["b"] = lost
    assert rows("zookeeper", **looks) == {"a": ("same", ""), "b": ("refused", ""), "c": ("refused", "")}


@pytest.mark.parametrize(
    ("component", "expected"),
    [("zookeeper", ("refused", "")), ("aurora_scheduler", ("refused", "")), ("mesos_master", ("new", "start"))],
)
def test_two_machines_made_anew_have_no_majority_to_copy_from(component, expected):
    """Mesos' registry recovers from no minority and loses nothing; a first deployment that was cut off looks the same."""
    looks = {"a": member(component, "none"), "b": fresh(component), "c": fresh(component)}
    assert rows(component, **looks)["b"] == expected


def test_a_first_deployment_that_was_cut_off_goes_on():
    started = member("zookeeper", "none", state=False)
    assert rows("zookeeper", a=started, b=fresh("zookeeper"), c=fresh("zookeeper")) == {
        "a": ("same", ""),
        "b": ("new", "start"),
        "c": ("new", "start"),
    }
    # Aurora's logs are initialised everywhere before anything else is written.
    initialised = fresh("aurora_scheduler", state=True)
    looks = {"a": initialised, "b": fresh("aurora_scheduler"), "c": fresh("aurora_scheduler")}
    assert set(rows("aurora_scheduler", **looks).values()) == {("new", "start")}


@pytest.mark.parametrize("component", states.ENSEMBLES)
def test_a_new_member_is_refused_where_nobody_looked_at_the_others(component):
    assert rows(component, c=fresh(component)) == {"c": ("refused", "")}
    assert "did not inspect a, b" in reason(component, c=fresh(component))
    assert rows("mesos_slave", c=fresh("mesos_slave")) == {"c": ("new", "start")}


@pytest.mark.parametrize("component", ["mesos_master", "aurora_scheduler"])
def test_nobody_joins_while_one_that_left_the_group_may_vote(component):
    """These settings count members and do not name them, so one that was exchanged for another changes none."""
    looks = {"a": member(component, "leader"), "b": member(component), "c": fresh(component)}
    agent = member("mesos_slave", units=["mesos-agent.service", UNITS[component]])
    groups = {component: GROUP, "mesos_slave": ["old"]}
    plan = states.plan({component: looks, "mesos_slave": {"old": agent}}, groups)
    found = {row.host: row for row in plan if row.component == component}
    assert {host: row.state for host, row in found.items()} == {
        "a": "same",
        "b": "same",
        "c": "refused",
        "old": "left",
    }
    assert "the ensemble still includes old (no longer in the group)" in found["c"].reason
    assert "run aurora.cluster.resize" in found["c"].reason
    # Its machine is not in the inventory, but the others see it.
    looks["a"]["answer"]["replicas"] = 2
    assert rows(component, **looks)["c"] == ("new", "join")
    looks["a"]["answer"]["replicas"] = 3
    assert rows(component, **looks)["c"] == ("refused", "")
    assert "3 members are already running, but the group lists only a, b" in reason(component, **looks)
    assert "wait a minute, and run this again" in reason(component, **looks)
    assert "wait a minute" not in found["c"].reason


def test_a_member_that_left_is_named():
    looks = {
        "zookeeper": {"a": member("zookeeper", settings={**SETTINGS["zookeeper"], "members": "1=a 2=gone"})},
        "mesos_master": {
            "a": member(
                "mesos_master", answer={"mode": "leader", "healthy": True, "agents": ["a", "old", "other-name"]}
            )
        },
        "mesos_slave": {"a": member("mesos_slave", units=["mesos-master.service", "aurora-scheduler.service"])},
    }
    looks["mesos_slave"]["a"]["wanted"]["hostname"] = "other-name"
    groups = {"zookeeper": ["a"], "mesos_master": ["a"], "mesos_slave": ["a"], "aurora_scheduler": []}
    left = {(row.component, row.host): row.reason for row in states.plan(looks, groups) if row.state == "left"}
    assert left == {
        ("zookeeper", "gone"): "still listed in the configuration on a",
        ("mesos_slave", "old"): "registered with the leading master",
    }
    looks["aurora_scheduler"] = {}
    left = [row for row in states.plan(looks, groups) if row.state == "left"]
    assert {(row.component, row.host) for row in left} >= {("aurora_scheduler", "a")}


@pytest.mark.parametrize(
    ("group", "looked_at", "registered", "left"),
    [
        ("ab", "ab", ["a.example.org", "b.example.org", "old"], {"old"}),
        (
            "ab",
            "a",
            ["a.example.org", "b.example.org"],
            set(),
        ),  # --limit leaves out b, who may be registered as anybody
        ("ab", "a", ["a.example.org", "b", "old"], {"old"}),
        ("a", "a", ["a.example.net"], set()),  # the name that is deployed, and changes
    ],
)
def test_no_agent_of_the_inventory_has_left_because_of_its_name(group, looked_at, registered, left):
    master = member("mesos_master", answer={"mode": "leader", "healthy": True, "agents": registered})
    agents = {host: member("mesos_slave", settings={"hostname": f"{host}.example.net"}) for host in looked_at}
    for host, seen in agents.items():
        seen["wanted"] = {"hostname": f"{host}.example.org"}
    groups = {"mesos_master": ["m"], "mesos_slave": list(group)}
    plan = states.plan({"mesos_master": {"m": master}, "mesos_slave": agents}, groups)
    assert {row.host for row in plan if row.state == "left"} == left


def test_the_table_and_its_totals():
    looks = {"mesos_slave": {f"agent{n}": member("mesos_slave") for n in range(9)}}
    looks["mesos_slave"]["late"] = fresh("mesos_slave")
    plan = states.plan(looks, {"mesos_slave": list(looks["mesos_slave"])})
    assert table.table(plan) == [
        "COMPONENT    MACHINE     STATE  WHY",
        "mesos_slave  late        new",
        "mesos_slave  9 machines  same",
        "10 members: 9 same, 1 new.",
    ]
    assert table.to_do(plan)
    assert states.in_states(plan, states.INSTALLED) == {f"agent{n}": ["mesos_slave"] for n in range(9)}
    assert not table.to_do(states.plan({"mesos_slave": {"x": member("mesos_slave")}}, {"mesos_slave": ["x"]}))


@pytest.mark.parametrize(
    ("reason", "said"),
    [
        ("from (none) to tls with the secrets a9729982_100170a1. Members", "from (none) to tls. Members"),
        (
            "from tls with the secrets a1_b2 (step accept from none) to tls with the secrets c3_b2. Members",
            "from tls to tls with different passwords. Members",
        ),
    ],
)
def test_a_refusal_has_no_digest(reason, said):
    rows = [Row("mesos_slave", "a").refuse(reason)]
    assert table.refusals(rows) == [f"mesos_slave on a: {said}"]
    assert table.grouped(rows) == [("mesos_slave", "a", "refused", said)]


def test_many_machines_with_one_reason_share_a_line():
    """A change of 500 agents was 500 lines, and the plan's other lines were lost above them."""
    rows = [Row("mesos_slave", f"a{n}", "restart", "changed: x") for n in range(9)]
    assert table.grouped(rows) == [("mesos_slave", "a0 and 8 more", "restart", "changed: x")]
    assert [row[1] for row in table.grouped(rows[:2])] == ["a0", "a1"]
    refused = [Row(name, row.host).refuse(row.reason) for row in rows[:2] for name in ("zookeeper", "devtools")]
    assert table.grouped(refused) == [("zookeeper, devtools", "a0, a1", "refused", "changed: x")]
    assert table.totals(rows[:1]) == "1 member: 1 restart."
    # Names in one column would push the others off the screen.
    assert table.hosts_files([f"a-machine-{number}" for number in range(4)])[0][1] == "4 machines"


def test_a_refusal_says_where_and_why():
    plan = states.plan(
        {"mesos_slave": {"a": member("mesos_slave", settings={"resources": "cpus:1"})}}, {"mesos_slave": ["a"]}
    )
    [said] = table.refusals(plan)
    assert said.startswith(
        "mesos_slave on a: mesos_slave_resources would change resources from cpus:1 to cpus:2;mem:512."
    )


@pytest.mark.parametrize(
    ("present", "wanted", "said"),
    [
        ("0.22.0+embedded10", "0.20.0-1", "Use 0.21 or later."),
        ("0.18.1-1", "0.22.0", "Upgrade to 0.19 first"),
        ("0.22.0+embedded10", "0.22.0+embedded4", ""),
        ("0.22.0+embedded10", "0.*", ""),
        ("0.20.0-1", "0.19.1-1", ""),
        ("0.19.1-1", "0.22.0+embedded10", ""),
        ("0.19.1-1", "0.22.*", ""),
        ("0.18.1-1", "0.2*", "Specify the major and minor version"),
        ("0.18.1-1", "1:[0-9].22.0", "Specify the major and minor version"),
        ("", "0.22.0", ""),
    ],
)
def test_no_version_of_aurora_comes_that_cannot_read_the_data(present, wanted, said):
    seen = member("aurora_scheduler", packages={"prog": present})
    seen["wanted"]["programs"] = [{"name": "prog", "version": wanted}]
    [row] = states.plan({"aurora_scheduler": {"a": seen}}, {"aurora_scheduler": ["a"]})
    assert (row.state == "refused") == bool(said)
    assert said in row.reason
    seen["state"] = False
    assert states.unreadable("aurora_scheduler", seen) == ""


@pytest.mark.parametrize(
    ("present", "wanted", "refused"),
    [
        ("aurora-scheduler-0.22.0.tar", "aurora-scheduler-0.20.0.tar.gz", True),
        ("aurora-scheduler-0.22.0.tar", "aurora-scheduler-0.23.0-SNAPSHOT.tar", False),
        ("", "aurora-scheduler-0.20.0.tar", False),
        ("aurora-scheduler-0.22.0.tar", "scheduler.tar", False),
    ],
)
def test_an_archive_says_its_version_by_its_name(present, wanted, refused):
    seen = member("aurora_scheduler", archives={"/opt/x": "a" * 12}, archive_names={"/opt/x": present})
    seen["wanted"]["programs"] = [{"directory": "/opt/x", "checksum": "b" * 64, "file": wanted}]
    [row] = states.plan({"aurora_scheduler": {"a": seen}}, {"aurora_scheduler": ["a"]})
    assert (row.state == "refused") == refused
    assert ("aurora_scheduler_archive_url would change the scheduler from 0.22.0 to 0.20.0" in row.reason) == refused


@pytest.mark.parametrize(
    ("present", "wanted", "said"),
    [
        ("aurora-scheduler-0.22.0.tar", "aurora-scheduler-0.25.0.tar.gz", "aurora 0.22.0 to 0.25.0"),
        ("aurora-scheduler-0.22.0.tar", "aurora-scheduler-0.22.0.tar", "aurora aaaaaaaaaaaa to bbbbbbbbbbbb"),
        ("", "aurora-scheduler-0.25.0.tar", "aurora aaaaaaaaaaaa to 0.25.0"),
    ],
)
def test_the_plan_calls_archives_by_their_versions(present, wanted, said):
    """Nobody can tell from the digits of a checksum whether it goes up or down."""
    seen = member("aurora_scheduler", archives={"/opt/aurora": "a" * 12}, archive_names={"/opt/aurora": present})
    seen["wanted"]["programs"] = [{"directory": "/opt/aurora", "checksum": f"sha256:{'b' * 64}", "file": wanted}]
    [row] = states.plan({"aurora_scheduler": {"a": seen}}, {"aurora_scheduler": ["a"]})
    assert said in row.reason


def test_a_restart_takes_members_as_they_are_in_their_turns():
    """What else the inventory wants of them waits for a run that is asked for it."""
    looks = {
        "mesos_master": {
            "a": member("mesos_master", unit_differs={"/etc/default/x": "content"}),
            "b": member("mesos_master", "leader", packages={"prog": "0.9"}),
            "c": member("mesos_master", unit_active=False),
        }
    }
    rows = states.plan(looks, {"mesos_master": GROUP}, restart={"mesos_master": "asked for"})
    assert [(row.state, row.reason, row.turn) for row in rows] == [
        ("restart", "asked for", "roll"),
        ("restart", "asked for", "roll"),
        ("restart", "asked for", "start"),
    ]


def test_what_is_not_deployed_is_not_restarted():
    looks = {"zookeeper": {"a": member("zookeeper", settings=None, unit_active=False)}}
    [row] = states.plan(looks, {"zookeeper": ["a"]}, restart={"zookeeper": "asked for"})
    assert (row.state, "aurora.cluster.site first" in row.reason) == ("refused", True)


@pytest.mark.parametrize("operation", ["restore", "rotate"])
@pytest.mark.parametrize("component", ["zookeeper", "mesos_slave", "cluster_balancer"])
def test_a_restore_deploys_the_only_agent_or_balancer(component, operation):
    row = Row(component, "a", "new")
    states.plan_full_restart(component, [row], operation)
    assert row.state == ("new" if operation == "restore" and component != "zookeeper" else "refused")


@pytest.mark.parametrize(
    ("unpacked", "checksum", "state"),
    [
        ("0123456789ab", "0123456789ab" + "c" * 52, "same"),
        ("0123456789ab", "0123456789AB" + "C" * 52, "same"),  # which is how some tools write it
        ("ba9876543210", "0123456789ab" + "c" * 52, "install"),
        ("", "0123456789ab" + "c" * 52, "install"),
    ],
)
def test_an_archive_is_known_by_its_checksum(unpacked, checksum, state):
    seen = member("mesos_master", archives={"/opt/mesos": unpacked})
    seen["wanted"]["programs"] = [{"directory": "/opt/mesos", "checksum": f"sha256:{checksum}"}]
    assert rows("mesos_master", a=seen)["a"][0] == state


@pytest.mark.parametrize(("replicas", "state"), [(3, "repair"), (5, "refused")])
def test_no_list_of_members_leaves_out_a_running_master(replicas, state):
    changed = {"differs": {"/etc/aurora-cluster/mesos-master-members": "content"}}
    looks = {host: member("mesos_master", **changed) for host in GROUP}
    looks["a"]["answer"]["replicas"] = replicas
    assert rows("mesos_master", **looks)["b"][0] == state
