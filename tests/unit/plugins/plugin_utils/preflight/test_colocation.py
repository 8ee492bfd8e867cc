# SPDX-License-Identifier: GPL-3.0-or-later
"""Agents on the machines of masters and schedulers, in a cluster with teams."""

from __future__ import annotations

import pytest
from ansible import context
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.template import trust_as_template
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import option_problems, role_place
from preflight import problems_in

ACCEPTED = "aurora_cluster_colocated_agents"
AS_SITE = {"imported": "{_run_refuses_colocation: true}"}


def add_agent(host, logins=("ann",), **variables):
    def change(groups):
        groups["mesos_slave"]["hosts"][host] = variables
        for group in groups.values():
            group["vars"] = {
                "aurora_cluster_logins": {"ann": "password-of-ann"},
                "aurora_cluster_job_roles": {"shop": {"uid": 2001, "logins": list(logins)}},
            }

    return change


def select(lines):
    return [line for line in lines if ACCEPTED in line]


@pytest.mark.ansible
@pytest.mark.parametrize("playbook", ["site", pytest.param("plan", marks=pytest.mark.beyond_core)])
def test_site_and_plan_refuse(preflight, playbook):
    only_inventory = ("--skip-tags", "preflight_machines")
    (line,) = problems_in(preflight(add_agent("mesos-master"), *only_inventory, playbook=f"playbooks/{playbook}.yml"))
    assert line.startswith("host mesos-master: aurora_cluster_job_roles has logins")
    assert f"{ACCEPTED}: true" in line


@pytest.mark.parametrize("host", ["mesos-master", "aurora-scheduler"])
def test_other_playbooks_warn_of_what_site_refuses(checked, host):
    (line,) = checked(add_agent(host), **AS_SITE).problems
    other = checked(add_agent(host))
    assert (line.partition(":")[0], other.problems, select(other.warnings)) == (f"host {host}", [], [line])


@pytest.mark.parametrize(
    "change",
    [add_agent("mesos-master", **{ACCEPTED: "yes"}), add_agent("mesos-master", logins=()), add_agent("zookeeper")],
    ids=["accepted", "no logins", "only ZooKeeper"],
)
def test_other_layouts_pass_in_silence(checked, change):
    found = checked(change, **AS_SITE)
    assert (found.problems, select(found.warnings)) == ([], [])


@pytest.mark.parametrize(("value", "words"), [("false", "has logins"), ("perhaps", "perhaps")])
def test_only_true_accepts(checked, value, words):
    (line,) = checked(add_agent("mesos-master", **{ACCEPTED: value}), **AS_SITE).problems
    assert words in line


def test_a_playbook_without_preflight_warns_and_reads_no_secret(monkeypatch):
    warnings = []
    monkeypatch.setattr(option_problems, "warn", warnings.append)
    monkeypatch.setattr(context, "CLIARGS", {"args": ["aurora.cluster.remove"]})
    loader = DataLoader()
    inventory = InventoryManager(loader=loader, sources=["a,"])
    shop = {"logins": ["ann"], "secrets": {"database": trust_as_template("{{ 1 / 0 }}")}}
    inventory.get_host("a").set_variable("aurora_cluster_job_roles", {"shop": shop})
    hostvars = HostVars(inventory, VariableManager(loader=loader, inventory=inventory), loader)
    groups = {"mesos_master": ["a"], "mesos_slave": ["a"]}
    assert option_problems.find_option_problems(hostvars, groups, {}) == []
    assert len(select(warnings)) == 1


def test_a_role_in_a_user_s_play_warns():
    groups, roles = {"aurora_scheduler": ["a"], "mesos_slave": ["a"]}, {"shop": {"logins": ["ann"]}}
    task_vars = {"inventory_hostname": "a", "groups": groups, "aurora_cluster_job_roles": roles}
    assert len(select(role_place.describe_colocation(task_vars, {}))) == 1
    assert role_place.describe_colocation(task_vars, {ACCEPTED: True}) == []
