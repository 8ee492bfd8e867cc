# SPDX-License-Identifier: GPL-3.0-or-later
"""Wishes that cannot be fulfilled: one clear error, before anything is changed."""

from __future__ import annotations

import random

import pytest
from doubles.cloudstack.wishes import machine, wish, writes

RANDOM = random.Random(1).randbytes(800000).hex()


def refused(run, double, text, **options):
    result = run(**options)
    assert result["failed"], result
    assert text in result["msg"]
    assert writes(double) == []


@pytest.mark.parametrize(
    ("fields", "text"),
    [
        ({"offering": "Smal"}, "Offering 'Smal' not found or not visible to this API key. Similar names: Small"),
        ({"template": "Debian"}, "Template 'Debian' not found or not visible to this API key. Similar names: Debian 1"),
        ({"zone": "basics"}, "Zone 'basics' not found or not visible to this API key. Similar names: basic"),
        ({"zone": "advanced", "networks": ["clusters"]}, "Network 'clusters' not found"),
        ({"zone": None, "template": ""}, "a: missing zone, template"),
        (
            {"least_memory": 1500},
            "has only 1024 MB of memory, but 1500 MB is required. Offerings with enough memory: Huge, Large, Medium",
        ),
        ({"networks": ["cluster"]}, "uses Basic networking, so networks cannot be selected"),
        ({"zone": "advanced"}, "does not support security groups"),
        ({"security_groups": ["web"]}, "Security group 'web' not found"),
        (
            {"affinity_groups": ["apart"]},
            "Affinity group 'apart' not found or not visible to this API key. None are available.",
        ),
        ({"key_pair": "laptop"}, "Key pair 'laptop' not found"),
        ({"user_data": RANDOM}, "which exceeds the 1048576-byte limit for POST requests"),
        ({"name": "mesos_master"}, "invalid machine name. Use up to 63 letters"),
        ({"tags": {"aurora_role": "x"}}, "Remove these two tags from `tags`"),
        ({"tags": {"owner": ""}}, "tag 'owner' is empty"),
        (
            {"tags": {"owner": "x" * 256}},
            "a: tag 'owner': too long (256 characters): CloudStack allows at most 255 in a tag",
        ),
        (
            {"tags": {"Rack": "1", "rack": "2"}},
            "tags Rack and rack differ only in case, but CloudStack tag keys are case-insensitive. Keep only one",
        ),
        ({"groups": ["all"]}, "a: groups: 'all' is not a valid inventory group name. Use a different name"),
        ({"groups": ["mesos_slave", "2nd"]}, "a: groups: '2nd' is not a valid inventory group name"),
        ({"root_disk": 1}, "root_disk (1 GB) is too small: template Debian 12 requires at least 2 GB"),
        ({"root_disk": -5}, "root_disk (-5 GB) is too small"),
    ],
)
def test_bad_machines(run, double, fields, text):
    refused(
        run,
        double,
        text,
        **{**wish(), "machines": [machine("a", **fields) if "name" not in fields else {**machine("a"), **fields}]},
    )


def test_all_problems_at_once(run, double):
    machines = [machine("a", offering="Giant"), machine("b", offering="Giant"), machine("c", template="BSD")]
    result = run(**{**wish(), "machines": machines})
    assert "a, b: Offering 'Giant' not found" in result["msg"]
    assert "c: " in result["msg"]


@pytest.mark.parametrize(
    ("options", "text"),
    [
        ({"machines": []}, "the list is empty"),
        ({"cluster": "my cluster"}, "is not a valid name"),
        ({"machines": [machine("a"), machine("a")]}, "duplicate name"),
        ({"machines": [machine("a"), machine("A")]}, "duplicate name"),
        ({"security_group": {"name": "blue"}}, "admin_cidrs is empty"),
        ({"security_group": {"name": "blue", "admin_cidrs": ["203.0.113.7/24"]}}, "is not a valid network"),
        (
            {"security_group": {"name": "blue", "admin_cidrs": ["::/0"], "admin_ports": ["0"]}},
            "'0' is not a valid port",
        ),
        (
            {"security_group": {"name": "default", "admin_cidrs": ["203.0.113.7"]}},
            "already exists and does not belong to this cluster",
        ),
        ({"key_pair": {"name": "blue", "public_key": "not a key"}}, "not an SSH public key"),
        ({"key_pair": {"name": "blue"}}, "public_key is not set"),
    ],
)
def test_bad_options(run, double, options, text):
    refused(run, double, text, **{**wish("a"), **options})


def test_a_template_of_an_ambiguous_name(run, double):
    twin = dict(double.cloud.by_name("template", "Debian 12"), id="another-id")
    double.cloud.rows["template"].append(twin)
    refused(
        run, double, "is ambiguous, and the newest match cannot be determined. Specify one of these IDs", **wish("a")
    )
    assert run(**{**wish(), "machines": [machine("a", template="another-id")]})["deployed"] == ["a"]


def test_a_name_that_a_stranger_has(run, double):
    double.add_machine("a")
    refused(run, double, "does not belong to this cluster", **wish("a"))


def test_two_of_ours_with_one_name(run, double):
    for _time in range(2):
        double.add_machine("a", tags={"aurora_cluster": "blue"})
    refused(run, double, "2 machines in this cluster have this name", **wish("a"))
