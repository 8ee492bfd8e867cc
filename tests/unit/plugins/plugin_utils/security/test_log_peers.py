# SPDX-License-Identifier: GPL-3.0-or-later
"""The masters' list of members, and when the upstream scheduler may ask for a client certificate."""

import subprocess

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import log_peers

GROUPS = {"mesos_master": ["two", "one"], "aurora_scheduler": ["three"]}


@pytest.mark.parametrize(
    ("options", "environment", "line"),
    [
        ({}, {}, "two"),
        ({"advertise_ip": "192.0.2.9", "ip": "192.0.2.8"}, {}, "two 192.0.2.9"),
        ({}, {"LIBPROCESS_ADVERTISE_IP": "192.0.2.9"}, "two 192.0.2.9"),
        ({"ip": "192.0.2.8", "ip_discovery_command": None}, {}, "two 192.0.2.8"),
        ({"ip": log_peers.ANY}, {}, "two ?"),
        ({"ip_discovery_command": "find-address"}, {}, "two ?"),
    ],
)
def test_a_line_has_the_name_and_the_address_that_the_user_has_chosen(options, environment, line):
    hostvars = {"one": {}, "two": {"mesos_master_options": options, "mesos_master_environment": environment}}
    assert log_peers.format_members(hostvars, GROUPS) == f"one\n{line}\n.\n"


@pytest.mark.parametrize(
    ("name", "extension", "allowed"),
    [
        ("ca", "extendedKeyUsage=serverAuth,clientAuth", True),
        ("ca", "extendedKeyUsage=serverAuth", False),
        ("two", "extendedKeyUsage=serverAuth", False),
        ("three", "extendedKeyUsage=serverAuth", False),
        ("agent", "extendedKeyUsage=serverAuth", True),
        ("two", "subjectAltName=DNS:two", True),
    ],
)
def test_one_certificate_without_client_use_leaves_the_check_out(tmp_path, name, extension, allowed):
    command = f"openssl req -x509 -newkey ed25519 -nodes -subj /CN=a -addext {extension} -keyout key -out {name}.crt"
    subprocess.run(command.split(), cwd=tmp_path, check=True, capture_output=True)
    assert log_peers.allow_client_use(GROUPS, str(tmp_path)) == allowed


def test_other_peoples_masters_leave_the_check_out(tmp_path):
    assert not log_peers.allow_client_use({"aurora_scheduler": ["three"]}, str(tmp_path))
