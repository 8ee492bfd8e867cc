# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan and written files use _roles/quick_templates.py, and tasks use Ansible: both give the same value for every variable of the roles."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.role_defaults import read_role_files
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.description import expand_files
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.quick_templates import (
    compile_template,
    render_template,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.variables import RoleVariables
from jinja2 import UndefinedError

NO_VALUE = "no value"
EVERYTHING = {
    "aurora_cluster_security": "tls",
    "aurora_cluster_mesos_distribution": "clusterd",
    "aurora_cluster_logins": {"ann": "password of ann"},
    "aurora_cluster_job_roles": {"shop": {"uid": 2001, "logins": ["ann"], "secrets": {"database": "hush"}}},
    "aurora_scheduler_release": "0.25.0",
    "aurora_scheduler_tls_port": 8443,
    "cluster_balancer_routes": {"shop.example.org": "shop/prod/web"},
    "cluster_balancer_certificates": {"shop.example.org": "authority"},
    "cluster_monitoring_alerts_to": ["https://hooks.example.org/alerts"],
    "firewall_admin_cidrs": ["198.51.100.0/24"],
    "mesos_master_acls": {"permissive": True},
    "mesos_slave_images": "executor",
    "zookeeper_package_version": trust_as_template("{{ '3.' ~ 8 }}"),
}


@pytest.fixture(scope="module")
def secrets_directory(tmp_path_factory):
    return str(tmp_path_factory.mktemp("secrets"))


def list_templates(value):
    if isinstance(value, (dict, list)):
        for item in value.values() if isinstance(value, dict) else value:
            yield from list_templates(item)
    elif isinstance(value, str) and ("{{" in value or "{%" in value):
        yield value


def attempt(evaluate, *arguments):
    try:
        return plain(evaluate(*arguments))
    except (AnsibleError, UndefinedError):
        return NO_VALUE


def describe_machine(settings):
    hosts = {name: {"ansible_host": f"192.0.2.{number}", "zookeeper_id": number} for number, name in enumerate("ab", 1)}
    groups = {name: list(hosts) for name in ("aurora_cluster", *COMPONENTS)}
    hostvars = {name: {**own, **settings, "inventory_hostname": name} for name, own in hosts.items()}
    machine = {"cgroup_controllers": [], "system": {"id": "debian", "version": "12"}}
    shared = {"groups": groups, "group_names": list(groups), "hostvars": hostvars, "_common_machine": machine}
    return {**hostvars["a"], **shared, "ansible_facts": {}}


@pytest.mark.slow
@pytest.mark.parametrize("settings", [{}, EVERYTHING], ids=["defaults", "everything with tls"])
@pytest.mark.parametrize("role", ["_common", "firewall", "hosts", *COMPONENTS])
def test_every_variable_is_the_same_outside_of_tasks(role, settings, secrets_directory):
    given = describe_machine({**settings, "aurora_cluster_secrets_directory": secrets_directory})
    outside = RoleVariables(role, given, Templar(DataLoader()))
    ansible = Templar(DataLoader(), variables=dict(outside.all))
    # Otherwise Ansible would check the certificate for each mention.
    ansible.available_variables["_common_secrets"] = ansible.template(outside.all["_common_secrets"])
    own = [read_role_files(role, kind) for kind in ("defaults", "vars")]
    quick = [text for text in list_templates(own) if compile_template(text)]
    expected = {text: attempt(ansible.template, text) for text in quick}
    found = {text: attempt(render_template, text, outside) for text in quick}
    # Ansible cannot finish a list in which an unwanted entry has no value. Its entries are compared one by one.
    whole = [text for text in quick if "'when': False" not in repr(found[text])]
    assert {text: repr(found[text]) for text in whole} == {text: repr(expected[text]) for text in whole}
    assert list(expected.values()).count(NO_VALUE) <= len(expected) / 2


@pytest.mark.parametrize(
    "text",
    [
        "{{ 'yes' if ['a'] | select('equalto', 'b') else 'no' }}",
        "{{ ['a', 'b'] | select | length }}",
        "{{ ['a'] + ['b'] | map('upper') }}",
        "{{ absent.key[0] | default('none') }}",
        "{{ 7 }}\n",
        "{{ '7' }}\n",
        "a{{ none }}b",
        "{% if false %}a{% endif %}",
    ],
)
def test_idioms_of_ansible_mean_the_same(text):
    assert render_template(text, {}) == Templar(DataLoader()).template(trust_as_template(text))


@pytest.mark.parametrize(
    "text",
    ["{{ 'zk1:2181' | regex_replace('(.*):.*', '\\1') }}", "{{ query('items', [1]) }}", "{{ lookup('env', 'A') }}"],
)
def test_backslashes_and_lookups_are_left_to_ansible(text):
    assert compile_template(text) is None


@pytest.mark.parametrize(
    "settings",
    [
        {"aurora_cluster_secrets": {"operator": trust_as_template("{{ nobody_set_this }}")}},
        {"aurora_cluster_secrets": {"operator": "no spaces"}},
        {"awx_job_id": 7},
    ],
    ids=["an undefined password", "an invalid password", "a job that would discard them"],
)
def test_no_password_is_generated_in_spite_of_an_error(settings, tmp_path):
    given = {"aurora_cluster_security": "passwords", "aurora_cluster_secrets_directory": str(tmp_path), **settings}
    variables = RoleVariables("_common", describe_machine(given), Templar(DataLoader()))
    assert attempt(variables.__getitem__, "_common_secrets") == NO_VALUE
    assert not (tmp_path / "operator").exists()


def test_a_second_machine_compiles_nothing_for_its_secrets(secrets_directory, monkeypatch):
    given = describe_machine({**EVERYTHING, "aurora_cluster_secrets_directory": secrets_directory})
    variables = RoleVariables("_common", given, Templar(DataLoader()))
    expected = Templar(DataLoader(), variables=variables.all).template(variables.all["_common_secrets"])
    assert variables["_common_secrets"] == expected
    monkeypatch.setattr("jinja2.Environment.compile", None)
    assert RoleVariables("_common", given, Templar(DataLoader()))["_common_secrets"] == expected


REDIS = {"job": "shop/prod/redis", "protocol": "tcp", "listen": 6379, "networks": ["203.0.113.0/24", "2001:db8:2::/48"]}
TLS = {"aurora_cluster_security": "tls"}


@pytest.mark.parametrize("group_names", [["aurora_scheduler", "cluster_balancer"], ["mesos_slave"]], ids=" ".join)
@pytest.mark.parametrize(
    ("settings", "is_valid"),
    [
        ({}, True),
        ({**TLS, "aurora_scheduler_tls_port": "8443", "firewall_team_cidrs": ["192.0.2.0/24", "2001:db8::/48"]}, True),
        ({**TLS, "firewall_public_ports": [8081, "31000-32000"], "cluster_balancer_routes": {"redis": REDIS}}, True),
        ({"office": "2001:DB8:1::/48", "firewall_admin_cidrs": [trust_as_template("{{ office }}"), "192.0.2.1"]}, True),
        ({"firewall_public_ports": ["http!"]}, False),
        ({"firewall_admin_cidrs": trust_as_template("{{ nobody_set_this }}")}, False),
    ],
)
def test_the_plan_compares_the_firewall_files_that_ansible_writes(settings, is_valid, group_names, monkeypatch):
    given = {**describe_machine(settings), "group_names": group_names}
    variables = RoleVariables("firewall", given, Templar(DataLoader()))
    written = attempt(expand_files, variables["__firewall_files"], variables.lookup)
    monkeypatch.delattr(RoleVariables, "lookup")  # no template may fall back to Ansible
    assert attempt(expand_files, variables["__firewall_files"], variables.look_up_quickly) == written
    assert (written != NO_VALUE) == is_valid
