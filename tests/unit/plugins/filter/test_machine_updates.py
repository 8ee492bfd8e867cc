# SPDX-License-Identifier: GPL-3.0-or-later
"""Until when machines are begun, and which versions the inventory allows."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml
from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.machine_updates import (
    deadline,
    list_passed_deadlines,
    machine_turns,
    package_versions,
    read_options,
)

PLAYBOOKS = Path(__file__).parents[4] / "playbooks"
# A variable of the user that is read, as opposed to a key that is set. The proxy is no order, and may contain a password.
OPTION = re.compile(
    r"\b(?:update_machines|mesos_slave|aurora_cluster(?!_proxy))_\w+|\bhostvars\[|__aurora_cluster_waiting"
)


def list_values(node):
    if isinstance(node, dict):
        return [value for key, each in node.items() if key not in ("name", "msg") for value in list_values(each)]
    return [value for each in node for value in list_values(each)] if isinstance(node, list) else [str(node)]


def test_the_work_reads_no_option():
    plays = yaml.safe_load((PLAYBOOKS / "update_machines.yml").read_text())
    work = [(play["vars"], play["tasks"]) for play in plays if "'machine_updates'" in play.get("hosts", "")]
    files = [yaml.safe_load(path.read_text()) for path in PLAYBOOKS.glob("plays/tasks/update*.yml")]
    assert work
    assert files
    assert OPTION.findall(" ".join(list_values([[*map(list, work)], files]))) == []
    assert OPTION.findall(" ".join(list_values([{"when": "update_machines_reboot == 'always'"}])))


def test_options_are_those_of_each_machine():
    hostvars = {
        "a": {"ansible_facts": {}},
        "b": {"ansible_facts": {}, "update_machines_security": "y", "update_machines_release": "trixie"},
    }
    wishes = [read_options(variables, "2026-12-23T04:10:00") for variables in hostvars.values()]
    assert [(wish["only_security"], wish["release"]) for wish in wishes] == [(False, ""), (True, "trixie")]


def test_a_time_of_day_is_the_next_one():
    assert deadline("05:00", "2026-12-23T04:10:00.5") == "2026-12-23T05:00:00"
    assert deadline("5:00", "2026-12-23T23:10:00.5") == "2026-12-24T05:00:00"
    assert deadline("", "2026-12-23T23:10:00") == ""


@pytest.mark.parametrize(("until", "now"), [("05:00", "2026-12-23T05:02:10"), ("23:59", "2026-12-24T00:01:00")])
def test_a_late_start_is_refused(until, now):
    hostvars = {"a": {"update_machines_until": until}, "b": {}, "c": {"update_machines_until": "12:00"}}
    clock = f"The controller's clock shows {now[11:16]}."
    assert list_passed_deadlines(["a"], hostvars, now) == [f"update_machines_until ({until}) passed 2 min ago. {clock}"]
    assert list_passed_deadlines([*hostvars], hostvars, now) == [
        f"update_machines_until ({until}) passed 2 min ago for a. {clock}"
    ]
    assert list_passed_deadlines(["b", "c"], hostvars, now) == []


def test_a_late_start_is_refused_before_the_machines_are_checked():
    plays = (PLAYBOOKS / "update_machines.yml").read_text()
    before, _preflight, after = plays.partition("preflight.yml")
    assert "step: start" in before
    assert "step: list" in after


@pytest.mark.parametrize("text", ["300", "25:00", "5 o'clock"])
def test_another_time_is_refused(text):
    with pytest.raises(AnsibleError, match="update_machines_until"):
        deadline(text, "2026-12-23T04:10:00")


def test_versions_are_those_of_packages():
    programs = [
        {"name": "mesos", "version": "1.11.0-3"},
        {"name": "default-jre-headless"},
        {"directory": "/opt/a", "checksum": "b"},
    ]
    facts = {
        "aurora_cluster_mesos_master": {"wanted": {"programs": programs}},
        "discovered_interpreter_python": "/usr/bin/python3",
    }
    assert package_versions(facts) == {"mesos": "1.11.0-3"}


def test_hosts_of_a_turn():
    rows = {"b": {"turn": "agents"}, "a": {"turn": "agents"}, "c": {"turn": "members"}}
    hostvars = {"a": {}, "b": {"__aurora_cluster_updates": {"rows": rows}}}
    assert machine_turns(hostvars, {}, "agents") == ["b", "a"]
    assert machine_turns({"a": {}}, {}, "agents") == []


def test_no_for_the_reboot_is_answered_with_the_right_form():
    with pytest.raises(AnsibleError, match="never") as error:
        read_options({"ansible_facts": {}, "update_machines_reboot": False}, "2026-12-23T04:10:00")
    assert "quotes" not in str(error.value)
