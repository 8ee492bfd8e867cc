# SPDX-License-Identifier: GPL-3.0-or-later
"""Two inventories in one directory: a new cluster does not take the other's secrets unasked."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.deployed_secrets import compare_secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.secrets_owner import record_owner
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets

GROUPS = {"zookeeper": ["zk1", "zk2"]}


@pytest.fixture
def source(tmp_path):
    return {"level": "tls", "directory": f"{tmp_path}/.secrets", "is_named": False, "given": {}, "replacing": False}


@pytest.fixture
def describe(tmp_path):
    def list_hostvars(inventory, **marks):
        (tmp_path / inventory).touch()
        place = {"inventory_dir": str(tmp_path), "inventory_file": str(tmp_path / inventory)}
        return {host: {**place, "_common_machine": {"deployed_with": {"marks": marks}}} for host in GROUPS["zookeeper"]}

    return list_hostvars


@pytest.mark.parametrize("replacing", [False, True])
def test_a_new_cluster_of_another_inventory_is_refused_with_both_ways(describe, source, replacing):
    assert record_owner(describe("production.yml"), GROUPS, source)
    said = compare_secrets(describe("staging.yml"), GROUPS, {**source, "replacing": replacing})
    assert "has the secrets of the inventory production.yml" in said
    assert f"such as {source['directory']}-staging. " in said
    assert said.endswith(f"name {source['directory']}.")


def test_the_owner_a_named_directory_an_open_cluster_and_a_running_cluster_pass(describe, source):
    record_owner(describe("production.yml"), GROUPS, source)
    running = describe("staging.yml", zookeeper=f"tls with the secrets {Secrets(source['directory']).identity()}")
    assert compare_secrets(describe("production.yml"), GROUPS, source) == ""
    assert compare_secrets(describe("staging.yml"), GROUPS, {**source, "is_named": True}) == ""
    assert compare_secrets(describe("staging.yml"), GROUPS, {**source, "level": "none"}) == ""
    assert compare_secrets(running, GROUPS, source) == ""
    assert not record_owner(running, GROUPS, source)
    assert Secrets(source["directory"]).read(".inventory") == "production.yml\n"


def test_a_member_that_has_not_been_asked_may_have_these_secrets(describe, source):
    record_owner(describe("production.yml"), GROUPS, source)
    hostvars = describe("staging.yml")
    del hostvars["zk2"]["_common_machine"]
    assert compare_secrets(hostvars, GROUPS, source) == ""
    assert "production.yml" in compare_secrets(hostvars, GROUPS, source, [{"__witness": "zk2"}])


def test_a_directory_without_a_record_refuses_nobody(describe, source):
    Secrets(source["directory"]).identity()
    assert compare_secrets(describe("staging.yml"), GROUPS, source) == ""


def test_only_a_directory_beside_an_inventory_file_gets_a_record(describe, source, tmp_path):
    assert not record_owner(describe("production.yml"), GROUPS, {**source, "directory": str(tmp_path / "other")})
    assert not record_owner({"zk1": {"inventory_dir": str(tmp_path), "inventory_file": "zk1,"}}, GROUPS, source)
    assert [path.name for path in tmp_path.iterdir()] == ["production.yml"]
