# SPDX-License-Identifier: GPL-3.0-or-later
"""Text of an inventory that Ansible took for a number or a truth value, read from a file as Ansible reads it."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import roles, written
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain_hosts
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import variables as preflight
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime import ansible_private

KNOWN = roles.load_roles()
GROUPS = {"aurora_cluster": ["a"], "mesos_slave": ["a"]}


@pytest.fixture
def said_of(tmp_path):
    """Return what tells the problems of an inventory's text, without the host and the variable that it begins with."""

    def check(text, name="hosts.yml"):
        file = tmp_path / name
        file.write_text(text)
        loader = DataLoader()
        inventory = InventoryManager(loader=loader, sources=[str(file)])
        hostvars = HostVars(inventory, VariableManager(loader=loader, inventory=inventory), loader)
        hosts, _names = plain_hosts(hostvars, GROUPS, KNOWN)
        problems = Problems()
        preflight.check_types(hosts, GROUPS, KNOWN, problems)
        return [line.removeprefix("host a: ") for line in problems.lines()]

    return check


def yaml_with(line):
    return f"all:\n  hosts:\n    a:\n      rack: 1.10\n      full: 'yes'\n      {line}\n"


@pytest.mark.parametrize(
    ("written", "taken"),
    [
        *(("1.10", "1.1"), ("00123", "83"), ("12:30", "750"), ("1_000", "1000"), ("0x1F", "31"), ("1.0e+3", "1000.0")),
        *(("yes", "true"), ("No", "false"), ("on", "true"), ("&b off", "false"), ("&n 010", "8")),
    ],
)
@pytest.mark.parametrize("form", ["{{a: 1, is: {}, b: x}}", "\n        a: 1\n        is: {}  # so\n        b: x"])
def test_an_attribute_is_what_somebody_wrote(said_of, written, taken, form):
    (line,) = said_of(yaml_with("mesos_slave_attributes: " + form.format(written)))
    text = written.rpartition(" ")[2]
    assert line.startswith(f"mesos_slave_attributes: is is {text}, which Ansible reads as {taken}: put it in quotes")
    assert ("prefix it with a letter" in line) is (text in ("1.10", "00123", "1.0e+3", "010"))


@pytest.mark.parametrize(
    "value",
    [
        *("12", "-3", "0", "1.5", "true", "False", "a b", "'1.10'", '"yes"', "'00123'", "08", "1.2.3"),
        # What a template makes has no other spelling, whatever is in the template.
        *("'{{ 5 / 4 }}'", "\"{{ full == 'yes' }}\"", "'{{ 010 if false else 2 * 4 }}'"),
    ],
)
def test_an_attribute_that_stays_what_it_is(said_of, value):
    assert said_of(yaml_with(f"mesos_slave_attributes: {{is: {value}}}")) == []


def test_a_value_is_followed_to_where_it_is_written(said_of):
    (line,) = said_of(yaml_with("mesos_slave_attributes: {rack: '{{ rack }}'}"))
    assert "rack is 1.10, which Ansible reads as 1.1" in line


@pytest.mark.parametrize("value", ["{'rack': 1.10}", '{"rack": 1.10, "n": 2}'])
def test_an_inventory_in_the_form_of_ini(said_of, value):
    (line,) = said_of(f"a\n[all:vars]\nmesos_slave_attributes={value}\n", "hosts.ini")
    assert line.startswith("mesos_slave_attributes: rack is 1.10, which Ansible reads as 1.1")


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("zookeeper_id: 010", "zookeeper_id is 010, which Ansible reads as 8"),
        ("mesos_slave_port: 05051", "mesos_slave_port is 05051, which Ansible reads as 2601"),
        ("mesos_slave_port: 5051", ""),
        ("mesos_slave_port: '05051'", ""),
        ("aurora_cluster_name: 0123", "aurora_cluster_name is 0123, which Ansible reads as 83"),
        ("mesos_slave_package_version: 1.10", "mesos_slave_package_version is 1.10, which Ansible reads as 1.1"),
        ("hosts_aliases: [0123]", "hosts_aliases: a list item is 0123, which Ansible reads as 83"),
        ("mesos_slave_resources: {mem: 01024, cpus: 1.50}", "mesos_slave_resources: mem is 01024, which"),
        ("mesos_slave_unit_options: {UMask: 0027, PrivateTmp: no}", "mesos_slave_unit_options: UMask is 0027, which"),
        (
            "mesos_slave_environment: {V: 1.10, LIBPROCESS_SSL_ENABLED: yes}",
            "mesos_slave_environment: V is 1.10, which",
        ),
        (
            "mesos_slave_options: {registration_backoff_factor: 1:30}",
            "mesos_slave_options: registration_backoff_factor is",
        ),
        ("mesos_slave_options: {oversubscribed_resources_interval: 15secs, hadoop_home: ''}", ""),
        (
            "mesos_slave_attributes: {no: a}",
            "mesos_slave_attributes: Ansible reads a key (yes, no, on or off) as the boolean",
        ),
        ("mesos_slave_attributes: {010: a}", "mesos_slave_attributes: a key is 010, which Ansible reads as 8"),
        ("mesos_slave_files: {/etc/x: {content: a, mode: 0644}}", ""),
        ("aurora_cluster_security: none", ""),
    ],
)
def test_every_place_where_text_became_a_number(said_of, line, said):
    lines = said_of(yaml_with(line))
    assert [one.startswith(said) and one.endswith("put it in quotes") for one in lines] == [True] * bool(said), lines


def test_a_secret_is_not_shown(said_of):
    lines = said_of(yaml_with("aurora_cluster_secrets: {operator: 012345}"))
    assert len(lines) == 1
    assert "12345" not in lines[0]


@pytest.mark.parametrize(
    ("text", "said"),
    [
        (
            "1.10",
            "which Mesos reads as 1.1, so job constraints match only 1.1: prefix the value with a letter, as in r1.10",
        ),
        ("00123", "which Mesos reads as 123, so job constraints"),
        ("1e3", "which Mesos reads as 1000, so job constraints"),
        ("ssd (new)", "which Mesos reads as ssd(new), so job constraints match only ssd(new): remove the spaces"),
        *((text, "") for text in ("1.1", "12", "yes", "12:30", "r1.10", "1.2.3", "1_000", "[1 - 5]")),
        *((number, "") for number in (12, 1.5, True)),
    ],
)
def test_text_that_mesos_takes_for_another(text, said):
    warnings = Problems()
    written.check_attributes({"a": {"mesos_slave_attributes": {"rack": text}}}, GROUPS, warnings)
    wanted = f"host a: mesos_slave_attributes: rack is {text!r}, {said}"
    assert [line.startswith(wanted) for line in warnings.lines()] == [True] * bool(said), warnings.lines()


@pytest.mark.parametrize(
    "name", ["mesos_slave_attributes: {rack: '{{ shop_rack }}'}", "aurora_cluster_name: '{{ shop_rack }}'"]
)
def test_a_variable_of_the_user_s_own_is_looked_into_where_it_is_used(said_of, name):
    """By itself it may be anybody's, and 1.10 may be a number there."""
    (line,) = said_of(f"all:\n  hosts:\n    a:\n  vars:\n    shop_rack: 1.10\n    {name}\n")
    assert "is 1.10, which Ansible reads as 1.1: put it in quotes" in line


@pytest.mark.parametrize(
    "tag",
    [
        None,
        SimpleNamespace(),
        SimpleNamespace(path="/nowhere", line_num=1, col_num=1),
        SimpleNamespace(path=7, line_num="1", col_num="a"),
        SimpleNamespace(path=__file__, line_num=10**6, col_num=3),
    ],
)
def test_an_ansible_that_remembers_something_else_refuses_nothing(monkeypatch, tag):
    """What it remembers is no interface, and says where a value is from in error messages only."""
    for origin in (None, SimpleNamespace(get_tag=lambda _value: tag)):
        monkeypatch.setattr(ansible_private, "Origin", origin)
        assert written.spelling(1.1) is None
