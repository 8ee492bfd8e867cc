# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings by which the scheduler and the observer ask readers for a login."""

from __future__ import annotations

import pytest
from test_security import value


@pytest.mark.parametrize(("given", "reading"), [(False, "closed"), ("no", "closed"), (True, "open"), ("yes", "open")])
def test_one_variable_opens_reading(given, reading):
    found = value("aurora_scheduler", "__aurora_scheduler_reading", aurora_scheduler_open_reading=given)
    assert found == {"AURORA_READING": reading}


@pytest.mark.parametrize(
    ("options", "login"), [({}, "required"), ({"ip": "127.0.0.1"}, "required"), ({"ip": "0.0.0.0"}, "optional")]
)
def test_only_an_address_for_others_opens_the_observer(options, login):
    found = value("mesos_slave", "__mesos_slave_observer_local", mesos_slave_observer_options=options)
    assert found == {"OBSERVER_LOCAL_LOGIN": login}


@pytest.mark.parametrize(("scheduler", "port"), [({}, 8443), ({"aurora_scheduler_tls_port": "9443"}, 9443)])
def test_observer_links_to_the_port_of_the_proxy(scheduler, port):
    inventory = {"groups": {"aurora_scheduler": ["one"]}, "hostvars": {"one": scheduler}}
    assert value("mesos_slave", "__mesos_slave_observer_links", **inventory) == {"OBSERVER_SCHEDULER_TLS_PORT": port}


@pytest.mark.parametrize(
    ("roles", "port", "secured", "wanted"),
    [
        ({}, 0, True, {}),
        ({"shop": {"uid": 2001}}, 0, False, {}),
        ({"shop": {"uid": 2001}}, "9443", True, {"AURORA_OTHER_ROLES": "hidden", "AURORA_TLS_PORT": 9443}),
    ],
)
def test_the_scheduler_learns_of_declared_roles_and_of_its_proxy(roles, port, secured, wanted):
    given = {"aurora_cluster_job_roles": roles, "aurora_scheduler_tls_port": port, "_common_held_back": []}
    given |= {"_common_secured": secured, "_common_tls": secured}
    assert value("aurora_scheduler", "__aurora_scheduler_access | combine", **given) == wanted
