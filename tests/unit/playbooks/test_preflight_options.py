# SPDX-License-Identifier: GPL-3.0-or-later
"""Misspelt options of playbooks, and options that have one value for the whole run."""

from __future__ import annotations

import os
import re
from pathlib import Path

import pytest
import yaml
from ansible import context
from ansible.errors import AnsibleError
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import load_roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import option_problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.options import list_options, list_users

PLAYBOOKS = Path(__file__).parents[3] / "playbooks"
OPTIONS = list_options(load_roles())


def set_on_agents(**variables):
    return lambda groups: groups["mesos_slave"].update(vars=variables)


@pytest.mark.parametrize(
    ("name", "meant"),
    [
        ("update_machines_security_only", "update_machines_security"),
        ("jobs_onyl", "jobs_only"),
        ("job_only", "jobs_only"),
        ("rest_data", "reset_data"),
        ("backup_keep_days", "backup_keep"),
        ("restore_component", "restore_components"),
        ("JOBS_ONLY", "jobs_only"),
        ("restore_only_components", "restore_components"),
        ("reset_all_data", "reset_data"),
        ("restore_tasks_over", "restore_over_tasks"),
    ],
)
def test_a_misspelt_option_is_refused_on_the_command_line_and_a_warning_in_the_inventory(checked, name, meant):
    playbook = f"playbooks/{list_users(meant)[0]}.yml"
    (line,) = checked(None, "-e", f"{name}=true", playbook=playbook).problems
    assert f"{name} is not" in line
    assert line.endswith(f"did you mean {meant}?")
    found = checked(set_on_agents(**{name: True}), playbook=playbook)
    assert found.problems == []
    assert f"host mesos-slave: {name} is not an option of any playbook: did you mean {meant}?" in found.warnings


def test_a_playbook_without_preflight_warns_of_names_like_its_own_options(monkeypatch):
    warnings = []
    monkeypatch.setattr(option_problems, "warn", warnings.append)
    monkeypatch.setattr(context, "CLIARGS", {"args": ["aurora.cluster.backup"]})
    loader = DataLoader()
    inventory = InventoryManager(loader=loader, sources=["a,"])
    for name, value in {"backup_keep_days": 30, "jobs_onyl": "x", "machines": {"a": 1}}.items():
        inventory.get_host("a").set_variable(name, value)
    hostvars = HostVars(inventory, VariableManager(loader=loader, inventory=inventory), loader)
    assert option_problems.find_option_problems(hostvars, {"aurora_cluster": ["a"]}, {}) == []
    assert warnings == ["backup_keep_days is not an option of any playbook: did you mean backup_keep?"]


@pytest.mark.parametrize("value", [{"a": {"rack": 1}}, True, 1.5, "{{ ansible_facts.of_another_role }}"])
def test_an_option_is_checked_only_by_the_playbooks_that_use_it(checked, value):
    change = set_on_agents(
        machines=value, jobs_timeout="5 minutes", backup_schedule={"hour": 3}, build_command=["make"]
    )
    for playbook in ("aurora.cluster.site", "playbooks/backup.yml"):
        assert checked(change, playbook=playbook).problems == []
    (line,) = checked(change, playbook="aurora.cluster.drain").problems
    assert "machines" in line


def test_variables_beside_a_user_s_playbook_are_named_unless_the_inventory_is_there(checked, tmp_path):
    for directory, name in {tmp_path / "plays": "zookeeper_java_options", tmp_path: "mesos_slave_port"}.items():
        (directory / "group_vars").mkdir(parents=True)
        (directory / "group_vars/all.yml").write_text(f"{name}: 5052\nshop_version: 1\n")
        (directory / "own.yml").write_text("- import_playbook: aurora.cluster.site\n")
    apart, beside = (" ".join(checked(playbook=str(tmp_path / name)).warnings) for name in ("plays/own.yml", "own.yml"))
    assert "has no effect on the collection's playbooks, although it sets zookeeper_java_options: keep" in apart
    assert "has no effect" not in beside


def test_variables_beside_the_collection_s_playbooks_are_refused(checked, tmp_path, monkeypatch):
    """The shared plays would deploy without them."""
    monkeypatch.setattr(
        "ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.run.PLAYBOOKS", tmp_path / "playbooks"
    )
    (tmp_path / "playbooks/group_vars").mkdir(parents=True)
    (tmp_path / "playbooks/group_vars/all.yml").write_text("mesos_slave_port: 5052\nshop_version: 1\n")
    (line,) = checked(playbook=str(tmp_path / "playbooks/site.yml")).problems
    assert "sets mesos_slave_port for only some plays of a run" in line


def test_only_our_variables_must_not_depend_on_playbook_dir(checked):
    """The shared plays would use another directory, such as one with new secrets."""
    theirs = {"top": "{{ playbook_dir }}/..", "nginx_root": "{{ top }}/www"}
    assert checked(set_on_agents(**theirs), playbook="aurora.cluster.site").problems == []
    change = set_on_agents(**theirs, mesos_slave_work_dir="{{ top | realpath }}/work")
    (line,) = checked(change, playbook="aurora.cluster.site").problems
    assert "mesos_slave_work_dir depends on playbook_dir" in line


def test_the_imports_of_a_user_s_playbook_count(checked, tmp_path):
    (tmp_path / "own.yml").write_text("# - import_playbook: aurora.cluster.drain\n- import_playbook: 'reset.yml'\n")
    (tmp_path / "reset.yml").write_text("- {ansible.builtin.import_playbook: aurora.cluster.upgrade}\n")
    change = set_on_agents(machines={"a": 1}, reset_data="ja", backup_keep="all")
    (line,) = checked(change, playbook=str(tmp_path / "own.yml")).problems
    assert "backup_keep: must be" in line


@pytest.mark.parametrize("option", OPTIONS)
def test_each_playbook_that_reads_an_option_is_known_to_use_it(option):
    files = {
        path: path.relative_to(PLAYBOOKS) for pattern in ("*.yml", "plays/*.yml") for path in PLAYBOOKS.glob(pattern)
    }
    readers = {
        str(name.with_suffix("")) for path, name in files.items() if f"'{option}'" in path.read_text(encoding="utf-8")
    }
    assert list_users(option)
    assert readers - {"plays/plan"} <= {*list_users(option)}  # it reads resize_gone only in a resize


def list_imports(name: str) -> set[str]:
    plays = yaml.safe_load((PLAYBOOKS / name).read_text(encoding="utf-8"))
    imported = [play["ansible.builtin.import_playbook"] for play in plays if "ansible.builtin.import_playbook" in play]
    return {name}.union(*(list_imports(os.path.normpath(Path(name).parent / one)) for one in imported))


@pytest.mark.parametrize("path", sorted(PLAYBOOKS.glob("[a-z]*.yml")), ids=lambda path: path.stem)
def test_every_playbook_checks_the_options(path):
    imports = list_imports(path.name)
    if path.stem in ("hosts", "hosts_controller", "verify"):  # site imports them after preflight
        assert not re.search(rf"['\"]({'|'.join(OPTIONS)})['\"]", path.read_text(encoding="utf-8"))
    else:
        assert imports & {
            "plays/check_options.yml",
            "plays/require_hosts.yml",
            "plays/preflight.yml",
            "plays/former.yml",
        }


@pytest.fixture
def read_on(tmp_path):
    """Return what reads an option on one of the hosts a, b and localhost."""

    def read(host, name, a=None, b=None, **of_play):
        hosts = {one: {} if value is None else {name: value} for one, value in (("a", a), ("b", b))}
        (tmp_path / "hosts.yml").write_text(yaml.safe_dump({"aurora_cluster": {"hosts": hosts}}))
        loader = DataLoader()
        inventory = InventoryManager(loader=loader, sources=[str(tmp_path / "hosts.yml")])
        hostvars = HostVars(inventory, VariableManager(loader=loader, inventory=inventory), loader)
        variables = {**hostvars.raw_get(host), "hostvars": hostvars, **of_play}
        return Templar(loader, variables).template(trust_as_template(f"{{{{ '{name}' | aurora.cluster._read }}}}"))

    return read


@pytest.mark.parametrize("host", ["localhost", "a", "b"])
def test_every_play_gets_the_same_value_of_an_option_for_the_run(read_on, host):
    assert read_on(host, "backup_directory") == "backups"
    assert read_on(host, "restart_components", b="zookeeper,") == ["zookeeper"]
    assert read_on(host, "restore_over_tasks", a="y", b=True) is True
    assert read_on(host, "backup_directory", a="{{ inventory_dir | length > 0 and 'here' }}") == "here"
    assert read_on(host, "backup_keep", a=3, backup_keep=5) == 5
    with pytest.raises(AnsibleError, match="backup_keep applies to the whole run, but it is 3 on a and 30 on b"):
        read_on(host, "backup_keep", a=3, b=30)


def test_members_agree_on_a_boolean_in_any_spelling(checked):
    assert checked(set_on_agents(hosts_manage="y")).problems == []


@pytest.mark.parametrize(
    ("argument", "said"),
    [
        ('{"jobs_bind": {"old": 1.1, "version": 1.10}}', "version is 1.10, which Ansible reads as 1.1"),
        ("{jobs_bind: {debug: yes}}", "debug is yes, which Ansible reads as true"),
        ('{"jobs_timeout": 0300}', "jobs_timeout is 0300, which Ansible reads as 192"),
        ("@FILE", "version is 1.10, which Ansible reads as 1.1"),
        ('{"jobs_bind": {"version": "1.10", "share": 1.5, "debug": true}, "jobs_timeout": 300}', ""),
    ],
)
def test_a_number_that_json_changed_is_refused(checked, tmp_path, argument, said):
    file = tmp_path / "values.json"
    file.write_text('{\n\t"jobs_bind": {"version": 1.10}\n}')
    problems = checked(None, "-e", argument.replace("FILE", str(file)), playbook="playbooks/jobs.yml").problems
    assert [said in line for line in problems] == [True] * bool(said), problems
