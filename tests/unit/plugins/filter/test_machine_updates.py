# SPDX-License-Identifier: GPL-3.0-or-later
"""Until when machines are begun, and which versions the inventory allows."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.machine_updates import (
    deadline,
    machine_turns,
    package_versions,
)


def test_a_time_of_day_is_the_next_one():
    assert deadline("05:00", "2026-12-23T04:10:00.5") == "2026-12-23T05:00:00"
    assert deadline("5:00", "2026-12-23T23:10:00.5") == "2026-12-24T05:00:00"
    assert deadline("", "2026-12-23T23:10:00") == ""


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
    assert machine_turns(hostvars, "agents") == ["b", "a"]
    assert machine_turns({"a": {}}, "agents") == "all:!all"
