# SPDX-License-Identifier: GPL-3.0-or-later
"""Values as people type them: preflight, Python and templates get the same answer from an inventory that Ansible has read."""

from __future__ import annotations

import textwrap

import pytest
from ansible.errors import AnsibleError
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultLib, VaultSecret, VaultSecretsContext
from ansible.template import Templar, trust_as_template
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import reader, roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain_hosts
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.variables import check_types
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.variables import RoleVariables

KNOWN = roles.load_roles()
GROUPS = {"aurora_cluster": ["a"]}


class Machine:
    def __init__(self, directory, text):
        file = directory / "hosts.yml"
        file.write_text(f"all:\n  hosts:\n    a:\n{textwrap.indent(text, ' ' * 6)}\n")
        loader = DataLoader()
        inventory = InventoryManager(loader=loader, sources=[str(file)])
        self.hostvars = HostVars(inventory, VariableManager(loader=loader, inventory=inventory), loader)
        self.variables = {**self.hostvars.raw_get("a"), "hostvars": self.hostvars}
        self.templar = Templar(loader, self.variables)

    def check(self):
        problems = Problems()
        check_types(plain_hosts(self.hostvars, GROUPS, KNOWN)[0], GROUPS, KNOWN, problems)
        return problems.lines()

    def render(self, expression):
        return self.templar.template(trust_as_template(f"{{{{ {expression} }}}}"))

    def list_readers(self, name):
        return [
            lambda: reader.read(self.hostvars["a"], name),
            lambda: self.render(f"'{name}' | aurora.cluster._read"),
            lambda: self.render(f"'{name}' | aurora.cluster._read(hostvars['a'])"),
        ]


@pytest.mark.parametrize(
    ("name", "typed", "meant"),
    [
        *(("update_machines_security", word, True) for word in ("y", "'Yes'", "T", "on", "1", "'1'", "' true '")),
        *(("update_machines_security", word, False) for word in ("n", "'No'", "'false'", "off", "0", "'0'", None)),
        *(("reset_data", word, False) for word in ("''", "", None)),
        ("reset_data", "\"{{ 'y' }}\"", True),
        ("hosts_manage", None, True),
        *(("machines", text, ["a", "b"]) for text in ("a, b", "a,b,", "',a,,b, a'", "[' a', [b], '']")),
        ("machines", "7", ["7"]),
        ("jobs_from", "['my jobs, old', new]", ["my jobs, old", "new"]),
        ("jobs_remove", "''", []),
        ("jobs_remove", "false", []),
        ("jobs_only", None, None),
        ("jobs_timeout", "'30'", 30),
        ("jobs_timeout", None, 300),
        ("jobs_bind", "{version: '1.10', n: 2}", {"version": "1.10", "n": 2}),
        ("jobs_bind", """'{"version": 1.10}'""", {"version": "1.10"}),
        ("aurora_cluster_proxy", "{https_proxy: 'proxy:3128'}", {"https_proxy": "http://proxy:3128"}),
        (
            "aurora_cluster_proxy",
            "{all_proxy: 'socks5://p:1', no_proxy: 'a, b,'}",
            {"all_proxy": "socks5://p:1", "no_proxy": "a,b"},
        ),
        ("aurora_cluster_name", "7", "7"),
        ("cluster_monitoring_retention", "30d12h", "30d12h"),
        ("cluster_monitoring_receiver", "{text: !unsafe '{{ .Status }}'}", {"text": "{{ .Status }}"}),
        ("mesos_master_package_name", None, "mesos"),
    ],
)
def test_everybody_gets_what_was_meant(tmp_path, name, typed, meant):
    machine = Machine(tmp_path, "other: 1" if typed is None else f"{name}: {typed}")
    assert machine.check() == []
    assert [repr(read()) for read in machine.list_readers(name)] == [repr(meant)] * 3


@pytest.mark.parametrize(
    ("name", "typed", "said"),
    [
        ("reset_data", "ja", "must be true or false, not the string 'ja'"),
        ("reset_data", "2", "must be true or false, not the number 2"),
        ("jobs_only", "''", "is empty, so it selects nothing"),
        ("jobs_only", "' , '", "is empty, so it selects nothing"),
        ("machines", "{a: b}", "must be a string, not the dictionary"),
        ("machines", "010", "is 010, which Ansible reads as 8"),
        ("jobs_bind", "{version: 1.10}", "version is 1.10, which Ansible reads as 1.1: put it in quotes"),
        ("jobs_bind", "{debug: yes}", "debug is yes, which Ansible reads as true: put it in quotes"),
        ("jobs_timeout", "5m", "must be an integer"),
        ("cluster_monitoring_retention", "6m", "m means minutes; for 6 months, use 180d"),
        ("cluster_monitoring_retention", "12h30d", "largest unit first"),
        ("cluster_monitoring_retention", "0d", "must be at least"),
        ("cluster_monitoring_interval", "0s", "must be at least"),
        ("cluster_monitoring_interval", "15", "must be a duration"),
        ("update_machines_until", "23:30", "is 23:30, which Ansible reads as 1410: put it in quotes"),
        ("update_machines_until", "'24:00'", "a time from 00:00 to 23:59"),
        ("mesos_master_package_version", "1.10", "put it in quotes"),
    ],
)
def test_everybody_refuses_with_the_same_words(tmp_path, name, typed, said):
    machine = Machine(tmp_path, f"{name}: {typed}")
    (line,) = machine.check()
    assert line.startswith(f"host a: {name}")
    assert said in line
    for read in machine.list_readers(name):
        with pytest.raises(AnsibleError) as error:
            read()
        assert line in str(error.value)


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("aurora_scheduler_release: 0.25", "must be a full release number, such as 0.25.0"),
        ("aurora_scheduler_release: 0.20", "must be a full release number, such as 0.25.0, not '0.20'"),
        ("update_machines_reboot: no", "must be one of needed, always, never"),
        ("update_machines_release: 13", "must be one of trixie"),
        ("aurora_cluster_security: yes", "must be one of none, authentication, tls"),
        ("zookeeper_data_dir: 2024-01-02", "must be an absolute path"),
    ],
)
def test_quotes_are_not_advised_if_they_would_not_help(tmp_path, line, said):
    (problem,) = Machine(tmp_path, line).check()
    assert said in problem
    assert "in quotes" not in problem


def test_a_value_from_a_vault_is_plain_text(tmp_path, monkeypatch):
    secrets = [("default", VaultSecret(b"open"))]
    monkeypatch.setattr(VaultSecretsContext, "_current", VaultSecretsContext(secrets))
    encrypted = textwrap.indent(VaultLib(secrets).encrypt("hush").decode(), " " * 6)
    machine = Machine(tmp_path, f"cluster_monitoring_receiver:\n  all:\n  - url: !vault |\n{encrypted}")
    assert machine.render("'cluster_monitoring_receiver' | aurora.cluster._read | to_yaml") == "all:\n- {url: hush}\n"


def test_a_role_s_templates_can_read_outside_of_the_role(tmp_path):
    machine = Machine(tmp_path, "hosts_manage: n")
    variables = RoleVariables("hosts", machine.variables, machine.templar)
    assert variables._evaluate("{{ 'hosts_manage' | aurora.cluster._read }}") is False
    assert variables._evaluate("{{ 'reset_data' | aurora.cluster._read }}") is False
