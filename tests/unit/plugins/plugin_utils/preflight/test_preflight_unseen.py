# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight checks the values that the roles get, also the values that hostvars lacks: values with a role's default, and variables of an import."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.typed_flags import list_bypassing_flags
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
        ("{jobs_from: '{{ playbook_dir }}/jobs'}", "jobs_from depends on playbook_dir"),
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


@pytest.mark.parametrize(
    ("variables", "refused"),
    [
        ({"mesos_slave_environment": {"MESOS_WORK_DIR": "/srv", "HOSTNAME": "a"}}, ["mesos_slave_work_dir"]),
        ({"mesos_slave_observer_options": {"port": 1}}, ["mesos_slave_observer_port"]),
        ({"mesos_slave_options": {"gc_delay": "2days"}, "mesos_slave_environment": {"MESOS_GC_DELAY": "2days"}}, []),
    ],
)
def test_a_role_finds_the_flags_that_bypass_its_variables(variables, refused):
    assert [error.split()[-2] for error in list_bypassing_flags("mesos_slave", variables)] == refused


@pytest.mark.ansible
def test_a_playbook_without_preflight_checks_the_options_of_its_import(preflight, tmp_path):
    (own := tmp_path / "own.yml").write_text(
        "- import_playbook: aurora.cluster.jobs\n  vars: {jobs_from: '{{ playbook_dir }}/jobs', jobs_onyl: shop}\n"
    )
    done = preflight(None, playbook=str(own))
    assert [line.split(",")[0] for line in problems_in(done)] == ["jobs_from depends on playbook_dir"]
    assert "did you mean jobs_only?" in done.stdout + done.stderr
