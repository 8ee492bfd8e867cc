# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings of a unit as people write them, and whether systemd 252 was seen to take them (systemd-analyze verify)."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import units
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems

TAKEN = {
    "MemoryMax": ["2G", "1.5G", "50%", "2 G", 0, "infinity", ""],
    "CPUQuota": ["150%"],
    "CPUWeight": [200],
    "LimitNOFILE": [65536, "infinity", "1024:65536"],
    "LimitCORE": ["1G"],
    "TasksMax": ["infinity", 100],
    "TimeoutStopSec": [90, "5 min", "5 minutes", "1min 30s"],
    "RestartSec": ["3s"],
    "Restart": [False, "always", "on-failure"],
    "Nice": [-20, 19, 5],
    "ProtectSystem": ["full"],
}
PASSED_OVER = {
    "MemoryMax": ["2GB", "2g"],
    "CPUQuota": [50, "50"],
    "CPUWeight": ["high"],
    "IOWeight": [1000000],
    "LimitNOFILE": ["64k", "unlimited"],
    "TasksMax": ["10k", "max"],
    "TimeoutStopSec": ["5mins", "90secs"],
    "Restart": [True],
    "Nice": ["high", -25],
    "OOMScoreAdjust": [-2000],
}


def pairs(table: dict[str, list]) -> list[tuple[str, object]]:
    return [(name, value) for name, values in table.items() for value in values]


@pytest.mark.parametrize(("name", "value"), pairs(TAKEN))
def test_what_systemd_takes(name, value):
    assert units.missed_form(name, value) == ""


@pytest.mark.parametrize(("name", "value"), pairs(PASSED_OVER))
def test_what_systemd_passes_over(name, value):
    assert units.missed_form(name, value)


def test_it_is_told_with_its_machine():
    hosts = {"a": {"zookeeper_unit_options": {"MemoryMax": "2GB", "Environment": ["A=1"]}}}
    problems = Problems(hosts)
    units.check_unit_options(hosts, {"zookeeper": ["a"]}, roles.load_roles(), problems)
    (line,) = problems.lines()
    assert (
        "zookeeper_unit_options: systemd would ignore the invalid value '2GB' for MemoryMax: expected a number with a K, M, G or T"
        in line
    )
