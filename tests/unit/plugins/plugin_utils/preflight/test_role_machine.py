# SPDX-License-Identifier: GPL-3.0-or-later
"""A role is refused only if a daemon could not listen, as on the public address of a machine behind NAT."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.role_machine import judge_machine
from members import member
from test_preflight_machines import MACHINE, NGINX


@pytest.mark.parametrize(
    ("role", "more", "refused"),
    [
        ("zookeeper", {}, False),
        ("zookeeper", {"ansible_check_mode": True, "__hosts_written": {"changed": True}}, True),
        ("mesos_master", {}, False),
        ("devtools", {}, False),
        ("mesos_slave", {}, True),
        ("mesos_slave", {"mesos_slave_observer": False}, False),
        ("mesos_slave", {"mesos_slave_observer_options": {"ip": "10.0.0.1"}}, False),
        ("aurora_scheduler", {}, True),
        ("aurora_scheduler", {"aurora_scheduler_options": {"ip": "10.0.0.1"}}, False),
        ("cluster_balancer", {}, True),
        ("cluster_monitoring", {}, True),
    ],
)
def test_a_public_address(role, more, refused):
    variables = {
        "inventory_hostname": "a",
        "ansible_host": "198.51.100.7",
        "ansible_check_mode": False,
        "groups": {role: ["a"], "aurora_scheduler": ["a"]},
        "_common_machine": MACHINE,
        **more,
    }
    refusals = judge_machine(role, variables, variables, None).refusals
    assert ["(198.51.100.7) is not assigned to any interface" in line for line in refusals] == [True] * refused


@pytest.mark.parametrize(
    ("lacking", "port", "more", "refused"),
    [
        (["reading", "proxy"], 8443, {}, True),
        (["reading", "proxy"], 8443, {"aurora_scheduler_tls_port": 0}, False),
        (["reading", "proxy"], 8443, {"aurora_cluster_security": "authentication"}, False),
        (["reading", "proxy"], 8081, {}, False),
        (["reading"], 8443, {}, False),
    ],
)
def test_a_serving_scheduler_gets_no_proxy_on_a_taken_port(lacking, port, more, refused):
    variables = {
        "inventory_hostname": "a",
        "ansible_host": "10.0.0.1",
        "ansible_check_mode": False,
        "groups": {"aurora_scheduler": ["a"]},
        "_common_machine": {**MACHINE, "lacking": lacking, "listening": [{**NGINX, "port": port}]},
        **more,
    }
    refusals = judge_machine("aurora_scheduler", variables, variables, member("aurora_scheduler", "leader")).refusals
    assert ["(aurora_scheduler_tls_port) is already in use" in line for line in refusals] == [True] * refused
