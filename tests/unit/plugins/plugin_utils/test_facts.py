# SPDX-License-Identifier: GPL-3.0-or-later
"""The collection's facts are not taken for the user's variables, whether or not Ansible makes variables of facts."""

from __future__ import annotations

import json

import pytest

pytestmark = pytest.mark.ansible

INVENTORY_ONLY = ("--skip-tags", "preflight_machines")
FACT = {"answer": {"mode": "leader"}}
EXTERNAL = "zk1.example.org:2181"


def write_play(path, **task):
    path.write_text(json.dumps([{"hosts": "aurora_cluster", "gather_facts": False, "tasks": [task]}]))
    return str(path)


@pytest.fixture(params=["true", "false"], ids="inject_facts_as_vars={}".format)
def cached(request, monkeypatch, tmp_path, preflight):
    """Give each machine the fact about ZooKeeper, in a fact cache."""
    monkeypatch.setenv("ANSIBLE_INJECT_FACT_VARS", request.param)
    monkeypatch.setenv("ANSIBLE_CACHE_PLUGIN", "jsonfile")
    monkeypatch.setenv("ANSIBLE_CACHE_PLUGIN_CONNECTION", str(tmp_path / "facts"))
    play = write_play(tmp_path / "cache.yml", set_fact={"aurora_cluster_zookeeper": FACT, "cacheable": True})
    assert preflight(playbook=play).returncode == 0


def use_external_zookeeper(value):
    def change(groups):
        del groups["zookeeper"]
        for group in groups.values():
            group["vars"] = {"aurora_cluster_zookeeper": value, "servers": EXTERNAL, "aurora_cluster_security": "none"}

    return change


def test_preflight_accepts_the_fact_and_a_later_playbook_can_read_it(cached, preflight, tmp_path):
    that = "ansible_facts.aurora_cluster_zookeeper.answer.mode == 'leader'"
    result = preflight(None, write_play(tmp_path / "read.yml", **{"assert": {"that": that}}), *INVENTORY_ONLY)
    assert result.returncode == 0, result.stdout + result.stderr
    assert "All assertions passed" in result.stdout


def test_the_fact_does_not_hide_an_external_zookeeper(cached, preflight, tmp_path):
    that = f"[] | aurora.cluster.zk_endpoints(hostvars) == '{EXTERNAL}'"
    play = write_play(tmp_path / "read.yml", **{"assert": {"that": that}})
    result = preflight(use_external_zookeeper("{{ servers }}"), play, *INVENTORY_ONLY)
    assert result.returncode == 0, result.stdout + result.stderr
    assert "All assertions passed" in result.stdout


def test_a_dictionary_in_the_inventory_is_refused(cached, preflight):
    result = preflight(use_external_zookeeper({"zk1": 2181}), *INVENTORY_ONLY)
    assert result.returncode != 0
    assert "aurora_cluster_zookeeper: must be a string, not the dictionary {'zk1': 2181}" in " ".join(
        result.stdout.replace('"', "'").split()
    )
