# SPDX-License-Identifier: GPL-3.0-or-later
"""A run takes no agent with tasks out of the firewalls or hosts files. tests/layouts/test_missing_agent.py runs the playbooks."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml
from ansible_collections.aurora.cluster.plugins.module_utils._look.firewall import WRITTEN, list_admitted
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import cut_off
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.plan import cluster_plan
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import LEFT, REFUSED, Row

PLAYBOOKS = Path(__file__).parents[5] / "playbooks"
MASTER = {"master": "192.0.2.1"}
DEPLOYED = {**MASTER, "agent": "192.0.2.2"}
BUSY = {"busy_agents": {"agent": "192.0.2.2"}}


def write_entries(machines):
    return "\n".join(f"{address}\t{name}" for name, address in machines.items())


def write_hosts(machines, block="example"):
    return f"# BEGIN aurora.cluster hosts: {block}\n{write_entries(machines)}\n# END aurora.cluster hosts: {block}\n"


def write_rules(addresses):
    return "".join(f"    ip saddr {address} accept\n" for address in addresses)


# pylint: disable-next=dangerous-default-value  # the defaults are only read
def look(wanted, deployed=DEPLOYED, answer=BUSY, managed=("hosts", "firewall"), admins=()):
    """Return hostvars and groups after preflight has seen the master, which was deployed with other machines than are wanted."""
    machine = {}
    if "hosts" in managed:
        content = write_hosts({"other": "192.0.2.9"}, "example2") + write_hosts(deployed)
        machine["dropped_entries"] = cut_off.find_dropped_entries(content, "example", write_entries(wanted))
    if "firewall" in managed:
        admitted = " ".join(list_admitted(write_rules(deployed.values())))
        files = {WRITTEN[0]: {"content": write_rules([*wanted.values(), *admins])}}
        dropped = cut_off.find_dropped_addresses(admitted, files)
        machine["firewall"] = {"state": "repair", "reason": "", "open": False, "dropped": dropped}
    hostvars = {name: {} for name in wanted}
    facts = {"aurora_cluster_mesos_master": {"answer": answer}}
    hostvars["master"] = {"_common_machine": machine, "ansible_facts": facts}
    return hostvars, {"aurora_cluster": [*wanted], "mesos_master": ["master"], "mesos_slave": [*wanted][1:]}


def find(*args, **options):
    return cut_off.find_cut_off(*look(*args, **options), ["master"])


@pytest.mark.parametrize("managed", [["hosts"], ["firewall"], ["hosts", "firewall"]])
@pytest.mark.parametrize("name", ["agent", "Agent.example.org", "192.0.2.2"])
def test_a_missing_agent_with_tasks_is_found_under_its_name_in_mesos(managed, name):
    assert find(MASTER, answer={"busy_agents": {name: "192.0.2.2"}}, managed=managed) == [name]


def test_an_agent_that_advertises_another_address_is_found_by_its_name():
    assert find(MASTER, answer={"busy_agents": {"agent": "198.51.100.2"}}) == ["agent"]


@pytest.mark.parametrize(
    "case",
    [
        pytest.param({"wanted": DEPLOYED}, id="nothing is missing"),
        pytest.param({"wanted": MASTER, "answer": {"agents": ["agent"], "busy_agents": {}}}, id="empty or dead"),
        pytest.param({"wanted": MASTER, "answer": {"mode": "silent"}}, id="a silent master"),
        pytest.param({"wanted": MASTER, "answer": None}, id="a stopped master"),
        pytest.param({"wanted": {**MASTER, "agent": "192.0.2.7"}}, id="a new address"),
        pytest.param({"wanted": {**MASTER, "agent": "192.0.2.7"}, "managed": ["firewall"]}, id="a new address in DNS"),
        pytest.param(
            {"wanted": {**MASTER, "agent": "192.0.2.7"}, "answer": {"busy_agents": {"192.0.2.2": "192.0.2.2"}}},
            id="a new address, named by the old one",
        ),
        pytest.param({"wanted": {**MASTER, "renamed": "192.0.2.2"}}, id="a new name"),
        pytest.param({"wanted": MASTER, "deployed": MASTER}, id="never admitted, or shut out"),
        pytest.param({"wanted": MASTER, "answer": {"busy_agents": {"other": "192.0.2.9"}}}, id="in another block"),
        pytest.param({"wanted": MASTER, "managed": []}, id="no file of ours"),
        pytest.param({"wanted": MASTER, "managed": ["firewall"], "admins": ["192.0.2.0/24"]}, id="still admitted"),
    ],
)
def test_all_else_passes(case):
    assert find(**case) == []


def test_an_agent_with_a_new_name_and_a_new_address_is_known_by_its_settings():
    hostvars, groups = look({**MASTER, "renamed": "192.0.2.7"})
    hostvars["renamed"]["ansible_facts"] = {"aurora_cluster_mesos_slave": {"settings": {"hostname": "agent"}}}
    assert cut_off.find_cut_off(hostvars, groups, [*hostvars]) == []


@pytest.mark.parametrize(("managed", "found"), [(["hosts"], []), (["hosts", "firewall"], ["agent"])])
def test_a_zookeeper_server_stays_in_the_hosts_files_but_not_in_the_firewalls(managed, found):
    hostvars, groups = look(MASTER, managed=managed)
    hostvars["master"]["ansible_facts"]["aurora_cluster_zookeeper"] = {"settings": {"members": "1=master 2=agent"}}
    assert cut_off.find_cut_off(hostvars, groups, ["master"]) == found


def test_only_the_machines_of_the_run_count():
    hostvars, groups = look({**MASTER, "second": "192.0.2.3"})
    assert cut_off.find_cut_off(hostvars, groups, ["second"]) == []


def test_only_a_plan_that_writes_the_files_refuses():
    hostvars, groups = look(MASTER)
    assert cluster_plan(hostvars, groups, ["master"], [])["refusals"] == []
    [refusal] = cluster_plan(hostvars, groups, ["master"], [], writes_hosts=True)["refusals"]
    assert refusal.startswith("mesos_slave on agent: the agent runs tasks")
    assert "fix the source" in refusal
    assert "If the machine is dead, wait 75 s" in refusal
    assert "put the machine back, and run aurora.cluster.remove" in refusal


def test_the_refusal_replaces_the_row_of_the_agent_that_has_left():
    rows = cut_off.refuse_cut_off([Row("mesos_slave", "a", LEFT), Row("mesos_slave", "b", LEFT)], ["a"])
    assert [(row.host, row.state) for row in rows] == [("b", LEFT), ("a", REFUSED)]


def test_the_tags_are_those_of_site():
    plays = yaml.safe_load((PLAYBOOKS / "site.yml").read_text())
    [writing] = [play for play in plays if play.get("ansible.builtin.import_playbook") == "hosts.yml"]
    for tag in {tag for play in plays for tag in play.get("tags", [])} | {"preflight"}:
        writes = tag in writing["tags"]
        assert cut_off.writes_hosts([tag], []) == writes, tag
        assert cut_off.writes_hosts(["all"], [tag]) != writes, tag


def test_each_playbook_that_plans_and_writes_hosts_files_is_guarded():
    texts = {path.stem: path.read_text() for path in PLAYBOOKS.rglob("*.yml")}
    writers = {name for name, text in texts.items() if "plan.yml\n" in text and re.search(r"[ /]hosts.yml\n", text)}
    assert {name for name in writers if "_run_writes_hosts:" not in texts[name]} == {"remove", "restore"}
