# SPDX-License-Identifier: GPL-3.0-or-later
"""Names of settings as people misspell them. ZooKeeper and systemd start without the setting."""

from __future__ import annotations

import subprocess

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import variables as preflight
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems

KNOWN = roles.load_roles()


def problems_of(**variables):
    hosts, problems = {"a": variables}, Problems()
    preflight.check_role_variables(hosts, {"zookeeper": ["a"]}, KNOWN, problems)
    return problems.lines()


@pytest.mark.parametrize(
    ("variable", "name", "wanted"),
    [
        ("zookeeper_options", "maxclientcnxns", "maxClientCnxns"),
        ("zookeeper_options", "maxClientCnxs", "maxClientCnxns"),
        ("zookeeper_options", "autopurge.purgeinterval", "autopurge.purgeInterval"),
        ("zookeeper_unit_options", "LimitNoFile", "LimitNOFILE"),
        ("zookeeper_unit_options", "MemMax", "MemoryMax"),
        ("zookeeper_unit_section", "RequireMountsFor", "RequiresMountsFor"),
    ],
)
def test_a_misspelt_name(variable, name, wanted):
    (line,) = problems_of(**{variable: {name: 1}})
    assert line.startswith(f"host a: {variable}: {name} has no effect. Did you mean {wanted}?")


@pytest.mark.parametrize(
    ("variable", "name"),
    [
        *(
            ("zookeeper_options", name)
            for name in (
                "maxClientCnxns",
                "my.own.plugin",
                "ssl.quorum.keyStore.password",
                "weight.1",
                "authProvider.1",
            )
        ),
        *(("zookeeper_unit_options", name) for name in ("MemoryMax", "MemoryZSwapMax", "LimitNOFILE")),
        ("zookeeper_unit_section", "After"),
    ],
)
def test_a_name_that_counts(variable, name):
    assert problems_of(**{variable: {name: 1}}) == []


@pytest.mark.parametrize(("value", "refused"), [(True, True), ("true", True), (False, False), ("false", False)])
def test_a_server_that_would_write_its_own_settings(value, refused):
    lines = problems_of(zookeeper_options={"reconfigEnabled": value})
    assert len(lines) == refused
    assert all("use aurora.cluster.resize to add or remove members" in line for line in lines)


def test_what_the_roles_and_the_tables_of_types_name_is_known():
    types = {name for names in KNOWN.flag_types["zookeeper"].values() for name in names}
    assert types - set(KNOWN.settings["zookeeper_options"]) == set()


@pytest.mark.system
def test_what_this_computer_s_systemd_knows():
    told = subprocess.run(
        ["/lib/systemd/systemd", "--dump-configuration-items"], capture_output=True, text=True, check=False
    ).stdout
    sections = dict(part.split("]\n", 1) for part in told.split("\n[") if "]\n" in part)
    names = {
        line.partition("=")[0]
        for line in sections["Service"].splitlines()
        if "=" in line and "=NOTSUPPORTED" not in line
    }
    assert names - set(KNOWN.settings["unit_options"]) == set()
