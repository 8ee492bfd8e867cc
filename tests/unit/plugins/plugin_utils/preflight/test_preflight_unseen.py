# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight checks the values that the roles get, also the values that hostvars lacks: values with a role's default, and variables of an import."""

from __future__ import annotations

import pytest
from preflight import ROOT, problems_in


def setting(group, **variables):
    return lambda groups: groups[group].update(vars=variables)


@pytest.mark.parametrize(
    ("group", "options", "said"),
    [
        ("zookeeper", {"dataDir": "{{ zookeeper_data_dir }}/data"}, "set zookeeper_data_dir instead"),
        ("mesos_master", {"offer_timeot": "5mins", "log_dir": "{{ mesos_master_work_dir }}/log"}, "offer_timeout"),
        ("mesos_master", {"offer_timeout": "{{ mesos_master_port }}"}, "invalid value '5050' for offer_timeout"),
        ("zookeeper", {"tickTime": 0}, "zookeeper_options.tickTime"),
        ("zookeeper", {"syncLimit": "{{ zookeeper_sync_limit * -1 }}"}, "zookeeper_options.syncLimit"),
    ],
)
def test_options_are_checked_with_the_defaults_and_limits_of_their_role(checked, group, options, said):
    [problem] = checked(setting(group, **{f"{group}_options": options})).problems
    assert said in problem


def test_a_key_may_be_omitted(checked):
    options = {"maxClientCnxns": "{{ limit | default(omit) }}", "tickTime": 3000}
    assert checked(setting("zookeeper", zookeeper_options=options)).problems == []


@pytest.mark.parametrize(
    ("imported", "said"),
    [
        ("{zookeeper_options: {dataDir: /srv/zookeeper}}", "set zookeeper_data_dir instead"),
        ("{tick: 0, zookeeper_tick_time: '{{ tick }}'}", "zookeeper_tick_time"),
        ("{firewall_enabled: true}", "firewall_enabled is set in vars of import_playbook"),
        ("{zookeeper_client_port: 2182}", "zookeeper_client_port is set in vars of import_playbook"),
    ],
)
def test_variables_of_an_import_are_checked(checked, imported, said):
    [problem] = checked(imported=imported).problems
    assert said in problem


def test_an_import_may_set_a_role_s_variable_with_a_warning(checked):
    found = checked(
        imported="{zookeeper_tick_time: 3000, zookeeper_client_port: 2181, aurora_cluster_confirm: x, mine: 1}"
    )
    assert found.problems == []
    assert [warning.split()[0] for warning in found.warnings] == ["zookeeper_tick_time"]


def test_extra_vars_and_the_inventory_are_no_import(checked):
    found = checked(setting("zookeeper", zookeeper_tick_time=3000), "-e", "zookeeper_client_port=2182")
    assert (found.problems, found.warnings) == ([], [])


@pytest.mark.ansible
def test_a_real_import_is_seen(preflight, tmp_path):
    (own := tmp_path / "own.yml").write_text(
        f"- import_playbook: {ROOT}/playbooks/preflight.yml\n  vars: {{cluster_address: 192.0.2.9}}\n"
    )
    said = problems_in(preflight(None, "--skip-tags", "preflight_machines", playbook=str(own)))
    assert any(line.startswith("cluster_address is set in vars of import_playbook") for line in said)
