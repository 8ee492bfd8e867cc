# SPDX-License-Identifier: GPL-3.0-or-later
"""Two inventories in one directory: a new cluster does not take the other's secrets unasked."""

from __future__ import annotations

import os
import shutil

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.deployed_secrets import compare_secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.secrets_owner import record_owner
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets

GROUPS = {"aurora_cluster": ["zk1", "zk2"], "zookeeper": ["zk1", "zk2"]}


@pytest.fixture
def source(tmp_path):
    return {"level": "tls", "directory": f"{tmp_path}/.secrets", "is_named": False, "given": {}, "replacing": False}


@pytest.fixture
def describe(tmp_path):
    def list_hostvars(inventory, name="example", **marks):
        (file := tmp_path / inventory).touch()
        place = {"inventory_dir": str(file.parent), "inventory_file": str(file), "aurora_cluster_name": name}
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
    assert Secrets(source["directory"]).read(".inventory") == "production.yml\nexample\n"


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


def test_a_copy_is_refused_for_another_name_and_a_clone_is_not(describe, source, tmp_path):
    record_owner(describe("hosts.yml", "production"), GROUPS, source)
    copy = {**source, "directory": shutil.copytree(source["directory"], f"{tmp_path}/copy/.secrets")}
    assert compare_secrets(describe("copy/hosts.yml", "production"), GROUPS, copy) == ""
    staging = describe("copy/hosts.yml", "staging")
    assert "of the cluster production, and the cluster staging has none" in compare_secrets(staging, GROUPS, copy)
    assert compare_secrets(staging, GROUPS, {**copy, "is_named": True}) == ""
    mark = f"tls with the secrets {Secrets(copy['directory']).identity()}"
    assert compare_secrets(describe("copy/hosts.yml", "staging", zookeeper=mark), GROUPS, copy) == ""


def test_a_record_without_a_name_gets_it_from_its_own_inventory(describe, source):
    Secrets(source["directory"]).record_owner("production.yml")
    assert compare_secrets(describe("production.yml", "any"), GROUPS, source) == ""
    assert not record_owner(describe("staging.yml", "staging"), GROUPS, source)
    assert record_owner(describe("production.yml", "production"), GROUPS, source)
    assert not record_owner(describe("production.yml", "renamed"), GROUPS, source)
    assert Secrets(source["directory"]).read(".inventory") == "production.yml\nproduction\n"


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can give a directory away")
@pytest.mark.parametrize("is_link", [False, True])
def test_a_new_cluster_is_refused_the_directory_of_another_user(describe, source, tmp_path, is_link):
    if is_link:
        os.symlink(tmp_path, source["directory"])
    mark = f"tls with the secrets {Secrets(source['directory']).identity()}"
    os.lchown(source["directory"], 4242, 4242)
    assert f"{source['directory']} belongs to uid 4242" in compare_secrets(describe("hosts.yml"), GROUPS, source)
    assert compare_secrets(describe("hosts.yml"), GROUPS, {**source, "is_named": True}) == ""
    assert compare_secrets(describe("hosts.yml", zookeeper=mark), GROUPS, source) == ""
    os.chown(tmp_path / "hosts.yml", 4242, 4242)
    assert compare_secrets(describe("hosts.yml"), GROUPS, source) == ""
