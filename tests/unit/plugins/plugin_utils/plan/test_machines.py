# SPDX-License-Identifier: GPL-3.0-or-later
"""Which machines are updated in which order, and which of them reboot."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import machine_updates, machines
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.machines import Wish

CORE, AGENTS = ["core1", "core2", "core3"], ["agent1", "agent2"]
GROUPS = {
    "zookeeper": CORE,
    "mesos_master": CORE,
    "aurora_scheduler": CORE,
    "mesos_slave": AGENTS,
    "devtools": ["tools"],
}
UPDATE = {"name": "libssl3", "old": "1", "new": "2", "security": True}
KERNEL = {"name": "linux-image-6.1.0-40-amd64", "old": "", "new": "6.1", "security": True}


def seen(**more):
    """A machine without anything to do."""
    return {
        "updates": [], "held": [], "interrupted": False, "lacking": [], "reboot": [], "daemons": {}, "container": "", "codename": "bookworm", "begun": {},
        "computer": "another", "missed_fixes": {}, "hosts_rewritten": False,
        "releases_ahead": 0, "obstacles": [], "cautions": [], "stopped": [], "inhibitors": [], **more,
    }  # fmt: skip


def plan(looks=None, leaders=None, drained=(), groups=None, controller="here", local=(), **wish):
    looks = looks or {host: seen(updates=[UPDATE]) for host in [*CORE, "tools", *AGENTS]}
    return machines.plan(
        looks, groups or GROUPS, leaders or {}, drained, dict.fromkeys(looks, Wish(**wish)), controller, local
    )


def test_agents_come_first_and_leaders_last():
    found = plan(leaders={"core1": 2, "core2": 1})
    assert list(found["rows"]) == ["agent1", "agent2", "tools", "core3", "core2", "core1"]
    assert [row["turn"] for row in found["rows"].values()] == ["agents"] * 3 + ["members"] * 3
    assert found["rows"]["core1"]["needs"] == ["zookeeper", "mesos_master", "aurora_scheduler"]
    assert found["to_do"]
    assert found["refusals"] == []


def test_load_balancers_go_one_at_a_time():
    rows = plan(groups={**GROUPS, "cluster_balancer": ["tools", "agent2"]})["rows"]
    assert [host for host, row in rows.items() if row["turn"] == "agents"] == ["agent1"]


def test_an_agent_with_a_local_balancer_stays_in_the_batches_and_loses_no_connection():
    groups = {**GROUPS, "cluster_balancer": ["tools", *AGENTS]}
    found = plan(groups=groups, local=AGENTS, reboot="always")
    assert [host for host, row in found["rows"].items() if row["turn"] == "agents"] == AGENTS
    assert found["balancers"] == ["tools"]
    assert plan(groups=groups, local=AGENTS, reboot="never")["balancers"] == []


def test_a_blocked_reboot_is_refused():
    looks = {"agent1": seen(updates=[UPDATE], inhibitors=["flash blocks the reboot"])}
    assert plan(looks)["refusals"] == []
    assert plan(looks, reboot="always")["refusals"] == ["agent1: flash blocks the reboot"]


def test_nothing_to_do():
    found = plan({"agent1": seen(), "core1": seen()})
    assert not found["to_do"]
    assert found["table"][-1] == "2 machines: 0 to update, restart or reboot."


@pytest.mark.parametrize(
    ("look", "wish", "does", "reboot"),
    [
        (seen(updates=[UPDATE]), {}, "update", False),
        (seen(updates=[KERNEL]), {}, "update, reboot", True),
        (seen(updates=[KERNEL], container="systemd-nspawn"), {}, "update", False),
        (seen(updates=[KERNEL]), {"reboot": "never"}, "update", False),
        (seen(reboot=["asked for by libc6"]), {}, "reboot", True),
        (seen(reboot=["asked for by libc6"]), {"reboot": "never"}, "", False),
        (seen(), {"reboot": "always"}, "reboot", True),
        (seen(daemons={"mesos-agent.service": ["/usr/lib/libssl.so.3"]}), {}, "restart", False),
        (seen(interrupted=True), {}, "update", False),
        (seen(), {"release": "trixie"}, "update, reboot", True),
        (seen(codename="trixie"), {"release": "trixie"}, "", False),
        (seen(begun={"release": "", "installed": ""}), {}, "finish", False),
        (seen(begun={"release": "trixie", "installed": ""}), {}, "update, reboot", True),
        (seen(computer="here", reboot=["asked for by libc6"]), {}, "no reboot", False),
    ],
)
def test_what_a_machine_needs(look, wish, does, reboot):
    row = plan({"agent1": look}, **wish)["rows"]["agent1"]
    assert (row["does"], row["reboot"], bool(row["turn"])) == (does, reboot, bool(does))


@pytest.mark.parametrize(("begun", "returns"), [({}, False), ({"drained": False}, False), ({"drained": True}, True)])
def test_only_an_agent_that_the_playbook_drained_is_returned(begun, returns):
    row = plan({"agent1": seen(updates=[KERNEL], begun=begun)}, drained=["agent1"])["rows"]["agent1"]
    assert (row["drain_first"], machines.next_step(row, seen(begun=begun))["undrain"]) == (returns, returns)


def test_a_resumed_machine_comes_first_and_gets_every_check():
    looks = {"agent1": seen(updates=[UPDATE]), "core1": seen(begun={"drained": True, "waiting": ["a task"]})}
    first, second = plan(looks)["rows"].values()
    assert (first["host"], first["turn"], first["waiting"], second["waiting"]) == (
        "core1",
        "resumed members",
        ["a task"],
        None,
    )
    assert machines.next_step(first, looks["core1"])["entries"] == [
        [name, entry] for name in first["needs"] for entry in ("service", "health")
    ]
    assert machines.next_step(second, seen())["entries"] == [["mesos_slave", "health"]]


def test_an_upgrade_is_drained_without_a_reboot_too():
    assert plan({"agent1": seen()}, release="trixie", reboot="never")["drains"] == ["agent1"]


def test_an_outage_has_to_be_accepted():
    groups = {**GROUPS, "zookeeper": ["core1"], "aurora_scheduler": ["core1", "core2"]}
    [refusal] = plan(groups=groups)["refusals"]
    assert "zookeeper on core1; aurora_scheduler on core1, core2." in refusal
    assert plan(groups=groups, outage=True)["refusals"] == []
    assert plan(groups=groups, outage=True)["rows"]["core1"]["needs"] == ["mesos_master"]
    assert plan({"agent1": seen(updates=[UPDATE]), "core1": seen()}, groups=groups)["refusals"] == []


def test_the_tasks_of_a_single_agent_have_nowhere_to_go():
    groups = {**GROUPS, "mesos_slave": ["agent1"]}
    [refusal] = plan({"agent1": seen(updates=[UPDATE])}, groups=groups)["refusals"]
    assert refusal.startswith(
        "agent1 is the only Mesos agent. If the machine reboots, its tasks will be down until the reboot completes."
    )
    assert plan({"agent1": seen(updates=[UPDATE])}, groups=groups, outage=True)["refusals"] == []


def test_the_old_release_is_updated_first_unless_the_sources_are_new():
    def prepares(**look):
        return plan({"agent1": seen(updates=[UPDATE], **look)}, release="trixie")["rows"]["agent1"]["prepare"]

    assert [prepares(), prepares(releases_ahead=1), prepares(begun={"release": "trixie"})] == [True, False, False]


@pytest.mark.parametrize(
    ("installed", "does"), [("", "update, reboot"), ("another", "update, reboot"), ("an earlier boot", "update")]
)
def test_an_interrupted_upgrade_is_checked_and_rebooted_once(installed, does):
    row = plan({"agent1": seen(codename="trixie", begun={"release": "trixie", "installed": installed})})["rows"][
        "agent1"
    ]
    assert (row["does"], row["release"]) == (does, "trixie")


def test_obstacles_are_refusals_and_cautions_are_shown():
    found = plan({"agent1": seen(obstacles=["No source."], cautions=["Move it."])}, release="trixie")
    assert (found["refusals"], found["table"][-1]) == (["agent1: No source."], "agent1: Move it.")


def test_daemons_restart_after_the_names_are_written_again():
    look = seen(hosts_rewritten=True)
    assert "rewrites /etc/hosts on agent1" in plan({"agent1": look}, reboot="always")["table"][-1]
    assert step(look, look, reboot="always")["entries"] == [["mesos_slave", "restart"]]
    assert not plan({"agent1": look}, reboot="always", names=False)["rows"]["agent1"]["names"]


def test_a_stopped_daemon_is_announced_and_started():
    look = seen(updates=[UPDATE], stopped=["thermos.service", "zookeeper.service"])
    assert plan({"agent1": look})["table"][-1] == "Stopped on agent1, and started after its update: mesos_slave."
    assert step(look, look)["entries"] == [["mesos_slave", "service"], ["mesos_slave", "health"]]
    assert not plan({"agent1": {**look, "updates": []}})["to_do"]


def test_the_plan_shows_the_day_of_the_deadline():
    found = plan({"agent1": seen()}, reboot="always", deadline="2026-12-24T05:00:00")
    assert found["table"][-1] == "No update starts on agent1 after 2026-12-24 05:00."


def test_a_machine_without_room_is_refused():
    assert plan({"agent1": seen(updates=[UPDATE], lacking=["too full."])})["refusals"] == ["agent1: too full."]


def step(before, after, **wish):
    return machines.next_step(plan({"agent1": before}, **wish)["rows"]["agent1"], after)


def test_the_step_after_the_updates():
    before = seen(updates=[UPDATE])
    outdated = {"daemons": {"thermos.service": ["/usr/bin/python3.11"], "zookeeper.service": ["/usr/lib/jvm"]}}
    restarts = [["zookeeper", "restart"], ["mesos_slave", "restart"]]
    assert step(before, seen(**outdated)) == {
        "host": "agent1",
        "reboot": False,
        "drain": False,
        "undrain": False,
        "entries": restarts,
    }
    starts = [["mesos_slave", "service"], ["mesos_slave", "health"]]
    rebooted = step(before, seen(**outdated, reboot=["a kernel"]))
    assert rebooted == {"host": "agent1", "reboot": True, "drain": True, "undrain": True, "entries": starts}
    assert step(seen(computer="here"), seen(reboot=["a kernel"]), reboot="always")["reboot"] is False
    assert step(before, seen(reboot=["a kernel"]), reboot="never")["reboot"] is False
    assert step(seen(updates=[KERNEL]), seen())["reboot"] is True  # as the plan showed


def test_each_machine_is_planned_with_its_own_options():
    looks = {host: seen(updates=[UPDATE]) for host in ["tools", *AGENTS]}
    looks["tools"]["reboot"] = ["a kernel"]
    wishes = {"tools": Wish(reboot="never"), "agent1": Wish(reboot="always"), "agent2": Wish(release="trixie")}
    rows = machines.plan(looks, GROUPS, {}, [], wishes, "here")["rows"]
    assert {host: (row["does"], row["release"]) for host, row in rows.items()} == {
        "tools": ("update", ""),
        "agent1": ("update, reboot", ""),
        "agent2": ("update, reboot", "trixie"),
    }
    assert rows["agent2"]["why"] == "Debian bookworm to trixie; first 1 update, 1 for security (libssl3)"


def test_one_machine_cannot_accept_the_outage_of_another():
    looks = {host: seen(updates=[UPDATE]) for host in ("agent1", "core1")}
    wishes = {"agent1": Wish(outage=True), "core1": Wish()}
    assert machines.plan(looks, {**GROUPS, "zookeeper": ["core1"]}, {}, [], wishes, "here")["refusals"]


def test_the_table_tells_containers_held_packages_and_the_controller():
    looks = {
        "agent1": seen(
            updates=[UPDATE], container="lxc", held=["zookeeper"], missed_fixes={"zookeeper": "it is on hold"}
        ),
        "core1": seen(reboot=["a kernel"], computer="here"),
    }
    said = "\n".join(plan(looks)["table"])
    assert "1 update, 1 for security (libssl3)" in said
    assert "Containers: agent1." in said
    assert "kept back by apt (not updated): zookeeper." in said
    assert "The security update of zookeeper is not installed on agent1: it is on hold." in said
    assert "core1 will not be rebooted because this playbook is running on it" in said


def test_batches_count_machines_that_are_not_drained():
    agents = [f"agent{number}" for number in range(1, 8)]
    looks = {host: seen() for host in [*CORE, "tools", *agents]}
    looks["agent7"] = seen(begun={"release": "", "installed": "", "drained": True, "waiting": None})
    found = plan(looks, drained=["agent2"], groups={**GROUPS, "mesos_slave": [*agents, *CORE[:2]]}, reboot="always")
    batches = machine_updates.list_drain_batches(found, [1, "30%"])
    assert batches == [["agent7"], ["agent1"], ["agent3"], ["agent4", "agent5"], ["agent6"], ["core1"], ["core2"]]


@pytest.mark.parametrize(
    ("reboot", "ours", "refused"), [("always", False, True), ("never", False, False), ("always", True, False)]
)
def test_a_closed_agent_is_not_rebooted_with_its_tasks(reboot, ours, refused):
    begun = {"release": "", "installed": "", "drained": True, "waiting": None} if ours else {}
    found = plan({"agent1": seen(updates=[UPDATE], begun=begun)}, drained=["agent1"], reboot=reboot)
    assert bool(machine_updates.refuse_unfinished_drains(found, ["agent1"])) is refused
