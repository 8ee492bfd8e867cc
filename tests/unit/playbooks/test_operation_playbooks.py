# SPDX-License-Identifier: GPL-3.0-or-later
"""Operations refuse what can be told before any machine is asked: a part of a cluster, a missing confirmation, a backup that is none."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from needs import can_mount
from run_ansible import run_ansible

ROOT = Path(__file__).parents[3]
CONFIRMED = ["-e", "aurora_cluster_confirm=example"]
AWAY = ["-e", "ansible_connection=ssh", "-e", "ansible_host=127.0.0.1", "-e", "ansible_port=1"]
DRILL = ["drill", "-e", "drill_failures=scheduler"]


HERE = f"{{ansible_connection: local, ansible_python_interpreter: {sys.executable}}}"


def play(
    directory: Path, playbook: str, *arguments: str, groups: str = "{}", host: str = HERE
) -> subprocess.CompletedProcess:
    """Run a playbook in a directory, with this computer as the only machine."""
    (directory / "inventory.yml").write_text(f"aurora_cluster: {{hosts: {{here: {host}}}, children: {groups}}}\n")
    return run_ansible(
        ["ansible-playbook", "-i", "inventory.yml", ROOT / "playbooks" / f"{playbook}.yml", *arguments],
        cwd=directory,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
        own_run=can_mount(),
    )


@pytest.mark.ansible
@pytest.mark.parametrize(
    ("arguments", "refusal"),
    [
        (DRILL, "This drill deliberately injects failures into the cluster: scheduler."),
        ([*DRILL, *CONFIRMED], "here is the controller. Run drills only on remote machines that are safe to disrupt."),
        (
            [*DRILL, "-e", '{"aurora_cluster_name": 7}', "-e", "aurora_cluster_confirm=7"],
            "here is the controller.",
        ),
        (["reset"], "ZooKeeper, Mesos and Aurora would be removed from here, and all tasks would be killed."),
        (["restore"], "restore_from is not set. Specify a directory"),
        (
            ["restore", "-e", "restore_from=/nowhere"],
            "restore_from (/nowhere) is not a readable backup. Specify a directory",
        ),
        (
            ["drill", "-e", "drill_failures=agent,disc"],
            "drill_failures has invalid entries (disc). Set it to one or more of zookeeper-leader,",
        ),
        (
            ["restart", "-e", '{"restart_components": []}'],
            "restart_components is empty. Set it to one or more of zookeeper,",
        ),
        (
            ["restart", "-e", "restart_components=mesos_master,mesos"],
            "restart_components has invalid entries (mesos). Set it to",
        ),
        pytest.param(
            ["backup_schedule", "-e", "backup_schedule=nightly"],
            'backup_schedule (nightly) is invalid. Set it to "never" or to a systemd.time(7) calendar expression',
            marks=pytest.mark.system,
        ),
        pytest.param(
            ["backup_schedule"],
            'backup_schedule is not set. Set it to "never" or to a systemd.time(7) calendar expression',
            marks=pytest.mark.system,
        ),
        pytest.param(
            ["backup_schedule", "-e", "backup_schedule=2026-12-20"],
            "backup_schedule (2026-12-20) is in the past",
            marks=pytest.mark.system,
        ),
        (
            ["restore", "-e", '{"restore_from": "backups/x "}'],
            'restore_from ("backups/x ") is not a readable backup',
        ),
        pytest.param(
            ["backup_schedule", "-e", "backup_schedule=daily", "-e", "backup_keep=0"],
            "Invalid backup_keep (0). Set it to",
            marks=pytest.mark.system,
        ),
        (
            ["reset", *CONFIRMED, "-e", "reset_dta=true"],
            "reset_dta is not an option of any playbook: did you mean reset_data?",
        ),
        (["reset", *CONFIRMED, "-e", "reset_data=ja"], "reset_data: must be true or false, not the string 'ja'"),
        (["jobs", "-e", "jobs_from=.", "-e", "jobs_onyl=www-data"], "did you mean jobs_only?"),
        (["backup_schedule", "-e", "backup_schedule=never", "-e", "backup-keep=3"], "did you mean backup_keep?"),
        (["hosts_absent", "--check", "-e", "hosts_blokc=blue"], "did you mean hosts_block?"),
        (["drill", "-e", "drill_failures=,"], "drill_failures is empty, so it selects nothing"),
        (
            ["drill", "-e", '{"drill_failures": "Agent, disk,agent,"}'],
            "injects failures into the cluster: agent, disk. ",
        ),
        pytest.param(
            ["backup", *AWAY],
            "No backup was made because all machines are unreachable (here).",
            marks=pytest.mark.system,
        ),
        (["reset", "--limit", "here", *CONFIRMED], "Run the playbook without --limit."),
    ],
    ids=lambda value: " ".join(value) if isinstance(value, list) else "",
)
def test_it_is_refused(tmp_path, arguments, refusal):
    result = play(tmp_path, *arguments)
    said = " ".join(result.stdout.split())
    assert (result.returncode, refusal in said) == (2, True), said
    assert "Nothing has been changed." in said
    assert "changed=1" not in said


@pytest.mark.ansible
@pytest.mark.system
def test_status_works_beside_the_backup_directory_of_another_role(tmp_path):
    result = play(tmp_path, "status", *AWAY, host='{backup_directory: "/srv/{{ ansible_hostname }}"}')
    assert "is unhealthy: here: unreachable" in result.stdout, result.stdout


@pytest.mark.ansible
def test_an_option_counts_if_only_the_cluster_s_machines_have_it(tmp_path):
    """The first plays run on localhost, which is in no group."""
    result = play(tmp_path, "drill", host=f"{HERE[:-1]}, drill_failures: disk}}")
    assert "injects failures into the cluster: disk. " in " ".join(result.stdout.split())


@pytest.mark.ansible
def test_the_confirmation_of_a_reset_has_each_machine_s_own_value(tmp_path):
    result = play(tmp_path, "reset", groups="{zookeeper: {hosts: {there: {reset_data: y}}}}")
    assert "would be permanently deleted on there. " in " ".join(result.stdout.split())


@pytest.mark.ansible
@pytest.mark.parametrize("arguments", [["backup_schedule", "-e", "backup_schedule=never"], ["hosts_absent"]])
def test_nothing_to_remove_is_a_note(tmp_path, arguments):
    result = play(tmp_path, *arguments, "--check", "-e", "aurora_cluster_name=never-deployed ansible_become=false")
    assert (result.returncode, "Nothing to remove: " in result.stdout) == (0, True), result.stdout


@pytest.mark.ansible
def test_a_new_member_is_made_known_whichever_component_a_tag_names():
    """An agent that was deployed with --tags mesos_slave did not start, or no other machine could resolve its name."""
    plays = yaml.safe_load((ROOT / "playbooks/site.yml").read_text())
    [hosts] = [play for play in plays if play.get("ansible.builtin.import_playbook") == "hosts.yml"]
    assert {"zookeeper", "mesos_master", "mesos_slave", "aurora_scheduler", "devtools"} <= {*hosts["tags"]}


@pytest.mark.ansible
@pytest.mark.system
def test_nothing_is_planned_without_a_machine(tmp_path):
    """Machines look by themselves; one that cannot must end the run for all."""
    there = "{ansible_connection: local, ansible_python_interpreter: /no/python}"
    result = play(tmp_path, "plays/plan", groups=f"{{zookeeper: {{hosts: {{here: , there: {there}}}}}}}")
    said = " ".join(result.stdout.split())
    assert result.returncode == 2
    assert "Could not inspect there; see the error above." in said
    assert "[Show the plan]" not in said


@pytest.mark.ansible
@pytest.mark.system
def test_components_of_a_fact_may_be_on_other_machines(tmp_path):
    """Such a fact does not exist when Ansible chooses the play's machines (secure.yml)."""
    set_fact = {"hosts": "all", "gather_facts": False, "tasks": [{"ansible.builtin.set_fact": {"found": ["devtools"]}}]}
    look = {
        "ansible.builtin.import_playbook": str(ROOT / "playbooks/plays/plan.yml"),
        "vars": {"_run_components": "{{ found }}"},
    }
    (tmp_path / "look.yml").write_text(json.dumps([set_fact, look]))
    result = play(
        tmp_path,
        tmp_path / "look",
        groups=f"{{devtools: {{hosts: {{here: }}}}, zookeeper: {{hosts: {{there: {HERE}}}}}}}",
    )
    assert result.returncode == 0, result.stdout
    assert "devtools" in result.stdout


@pytest.mark.ansible
@pytest.mark.system
def test_a_machine_whose_python_ansible_finds_is_looked_at(tmp_path, monkeypatch):
    """Ansible then puts a fact of its own beside those of the module."""
    # Without pyenv's links, which are there for Pythons that are not in use.
    monkeypatch.setenv("PATH", f"{Path(sys.executable).parent}:/usr/sbin:/usr/bin:/sbin:/bin")
    result = play(tmp_path, "plays/plan", groups="{zookeeper: {hosts: {here: }}}", host="{ansible_connection: local}")
    assert result.returncode == 0, result.stdout
    assert "zookeeper" in result.stdout


@pytest.mark.ansible
@pytest.mark.parametrize(
    "name",
    [
        "audit",
        "backup",
        "collect",
        "backup_schedule",
        "drain",
        "firewall",
        "hello_world",
        "hosts",
        "install",
        "remove",
        "reset",
        "status",
        "undrain",
        "verify",
    ],
)
def test_nothing_is_done_to_nobody(tmp_path, name):
    """With another inventory than the user's, they all did nothing and ended well."""
    result = run_ansible(
        ["ansible-playbook", "-i", "localhost,", ROOT / f"playbooks/{name}.yml"],
        cwd=tmp_path,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
        own_run=can_mount(),
    )
    said = " ".join(result.stdout.split())
    assert (result.returncode, "The aurora_cluster group has no hosts." in said) == (2, True), said


@pytest.mark.ansible
@pytest.mark.parametrize("name", ["backup", "drill", "reset", "resize", "restore", "rotate", "secure", "upgrade"])
def test_what_concerns_the_whole_cluster_refuses_a_part_of_it_first(tmp_path, name):
    result = play(tmp_path, name, "--limit", "here")
    said = " ".join(result.stdout.split())
    assert (result.returncode, "Nothing has been changed." in said, "Run the playbook without --limit." in said) == (
        2,
        True,
        True,
    ), said
    assert said.count("PLAY [") <= 2, said


@pytest.mark.ansible
@pytest.mark.parametrize("name", ["backup_schedule", "build", "bundle", "packages"])
def test_work_on_the_controller_is_not_skipped_by_a_limit(tmp_path, name):
    result = play(tmp_path, name, "--limit", "here")
    said = " ".join(result.stdout.split())
    assert (result.returncode, "runs on localhost, which --limit leaves out" in said) == (2, True), said


@pytest.mark.ansible
def test_a_restore_of_nothing_is_none(tmp_path):
    """A name that is none was left out, so that everything was stopped and began anew as it was."""
    (tmp_path / "saved").mkdir()
    (tmp_path / "saved/manifest.json").write_text('{"cluster": "example", "made": "", "components": {}, "files": {}}')
    arguments = ["-e", "restore_from=saved", "-e", "restore_components=zookeper"]
    result = play(tmp_path, "restore", *arguments, groups="{zookeeper: {hosts: {here: }}}")
    said = " ".join(result.stdout.split())
    assert (
        "restore_components has invalid entries (zookeper). Set it to one or more of zookeeper, separated by commas"
        in said
    )


@pytest.mark.ansible
@pytest.mark.system
def test_a_relative_path_is_one_of_the_directory_that_the_command_is_given_in(tmp_path):
    """Ansible's modules take it for one of the playbook's directory."""
    result = play(tmp_path, "status", "-e", "status_page=page.html")
    assert "</html>" in (tmp_path / "page.html").read_text(), result.stdout


@pytest.fixture
def systemd(tmp_path_factory, monkeypatch):
    """Have a script say that systemd runs this computer, which may be a container."""
    script = tmp_path_factory.mktemp("bin") / "systemctl"
    script.write_text("#!/bin/sh\necho running\n")
    script.chmod(0o755)
    monkeypatch.setenv("PATH", f"{script.parent}:{os.environ['PATH']}")
    return script


@pytest.mark.ansible
@pytest.mark.system
def test_without_systemd_a_timer_is_refused_with_the_command_for_another_one(tmp_path, systemd):
    systemd.write_text("#!/bin/sh\necho offline\nexit 1\n")
    result = play(tmp_path, "backup_schedule", "-e", "backup_schedule=daily", "-e", "ansible_become=false", "--check")
    said = " ".join(result.stdout.split())
    assert (
        result.returncode,
        "Nothing has been changed. Cannot create a timer because systemd is not running" in said,
    ) == (2, True), said
    assert "Use cron or a similar tool to run this command in" in said
    assert "ansible-playbook --inventory=" in said
    assert "ANSIBLE_CONFIG=" in said
    assert "aurora.cluster.backup" in said


@pytest.mark.ansible
@pytest.mark.system
def test_a_timer_backs_up_the_same_set_with_the_same_vault(tmp_path, monkeypatch, systemd):
    """In check mode, which failed where no timer was yet."""
    monkeypatch.setenv("CLUSTER", "blue%h")
    monkeypatch.setenv("PWD", f"{tmp_path}/100%h")  # %h would be somebody's home to systemd
    (tmp_path / "vault").write_text("hush")
    monkeypatch.setenv("ANSIBLE_VAULT_PASSWORD_FILE", "vault")
    asked = ["-e", "backup_schedule=daily", "-e", "ansible_become=false", "--check", "--diff"]
    result = play(tmp_path, "backup_schedule", *asked)
    assert result.returncode == 0, result.stdout
    assert '+Environment="CLUSTER=blue%%h"' in result.stdout
    assert f"+WorkingDirectory={tmp_path}/100%%h" in result.stdout
    assert '+Environment="ANSIBLE_VAULT_PASSWORD_FILE=vault"' in result.stdout


@pytest.mark.ansible
@pytest.mark.system  # with its own /run, so that it cannot reach a timer of this computer
def test_a_timer_that_is_not_there_is_removed_already(tmp_path):
    """Without systemd too, which this computer may not have."""
    result = play(tmp_path, "backup_schedule", "-e", "backup_schedule=never", "-e", "ansible_become=false")
    assert (result.returncode, "changed=0" in result.stdout) == (0, True), result.stdout


def tasks(value: object) -> list[dict]:
    """Return the tasks of a playbook or a task file, those in blocks too."""
    found = []
    for item in value if isinstance(value, list) else []:
        found += [item, *(task for part in item.values() for task in tasks(part))] if isinstance(item, dict) else []
    return found


@pytest.mark.parametrize(
    "path", sorted([*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/tasks/**/*.yml")]), ids=lambda path: path.stem
)
def test_what_is_included_in_a_loop_can_have_loops_of_its_own(path):
    """Ansible warns of unexpected behaviour where both loop over `item`."""
    includes = {"ansible.builtin.include_role", "ansible.builtin.include_tasks"}
    loops = [task for task in tasks(yaml.safe_load(path.read_text())) if includes & task.keys() and "loop" in task]
    assert [task["name"] for task in loops if "loop_var" not in task.get("loop_control", {})] == []


@pytest.mark.ansible
@pytest.mark.parametrize("form", ["json", "yaml"])
def test_tables_can_be_read_in_each_form_of_output(tmp_path, monkeypatch, form):
    """A text was one line with \\n in it, and in a list rows had quotes."""
    monkeypatch.setenv("ANSIBLE_CALLBACK_RESULT_FORMAT", form)
    rows = ["COMPONENT  MACHINE  WHY", "zookeeper  one      changed: zoo.cfg", f"{'x' * 200}  two  y"]
    shown = [
        task
        for playbook in ("plays/plan", "status")
        for task in tasks(yaml.safe_load((ROOT / "playbooks" / f"{playbook}.yml").read_text()))
        if task.get("name") in ("Show the plan", "Show the status table")
    ]
    told = {
        "__aurora_cluster_plan": {"table": rows},
        "__aurora_cluster_status": {"text": rows},
        "__components": ["zookeeper"],
    }
    (tmp_path / "play.yml").write_text(
        yaml.safe_dump([{"hosts": "localhost", "gather_facts": False, "vars": told, "tasks": shown}])
    )
    command = ["ansible-playbook", "-i", "here,", tmp_path / "play.yml"]
    lines = run_ansible(command, cwd=ROOT).stdout.splitlines()
    assert [lines.count(row) for row in rows] == [2, 2, 2], lines


@pytest.mark.ansible
@pytest.mark.parametrize(
    ("playbook", "title", "variable"),
    [
        ("plays/take_backup", "Create the backup directory", "__part"),
        ("collect", "Create a directory for the machines' reports", "__aurora_cluster_report"),
    ],
)
def test_only_what_is_secret_is_closed_to_others(tmp_path, playbook, title, variable):
    """Each new directory on the way to a backup was closed, whoever else needed it."""
    [task] = [
        task
        for task in tasks(yaml.safe_load((ROOT / "playbooks" / f"{playbook}.yml").read_text()))
        if task.get("name") == title
    ]
    place = tmp_path / "new/shared/example-1"
    told = {"__directory": str(place.parent), variable: str(place)}
    (tmp_path / "play.yml").write_text(
        yaml.safe_dump([{"hosts": "localhost", "gather_facts": False, "vars": told, "tasks": [task]}])
    )
    command = ["ansible-playbook", "-i", "here,", tmp_path / "play.yml"]
    result = run_ansible(command, cwd=ROOT, umask=0o022)
    modes = [path.stat().st_mode & 0o777 for path in (place, place.parent, place.parent.parent)]
    assert modes == [0o700, 0o755, 0o755], result.stdout


def names(value: object, given: set[str], results: set[str]) -> None:
    """Collect the variables that plays and tasks are given, and those that a task's result or set_fact makes."""
    for item in value if isinstance(value, list) else [value] if isinstance(value, dict) else []:
        if not isinstance(item, dict):
            continue
        given |= set(item.get("vars") or {})
        results |= {item["register"]} if "register" in item else set()
        results |= set(item.get("ansible.builtin.set_fact") or {})
        for inner in item.values():
            names(inner, given, results)


@pytest.mark.parametrize("path", sorted(ROOT.glob("playbooks/**/*.yml")), ids=lambda path: path.stem)
def test_no_variable_has_the_name_of_a_result(path):
    """Ansible takes the result, whatever is given later: each backup said that it was made {'changed': True}."""
    given, results = set(), set()
    names(yaml.safe_load(path.read_text()), given, results)
    assert given & results == set()


@pytest.mark.ansible
def test_versions_that_the_inventory_does_not_know_are_told(tmp_path):
    """After an upgrade with versions on the command line, the next `site` went back without a word."""
    shown = {"ansible.builtin.debug": {"msg": "{{ '_package_version$' | aurora.cluster._given_for_this_run }}"}}
    (tmp_path / "play.yml").write_text(
        yaml.safe_dump([{"hosts": "localhost", "gather_facts": False, "tasks": [shown]}])
    )
    given = ["-e", "mesos_master_package_version=1.10.0-1", "-e", "other=1"]
    command = ["ansible-playbook", "-i", "localhost,", tmp_path / "play.yml", *given]
    result = run_ansible(command, cwd=ROOT)
    assert "- mesos_master_package_version" in result.stdout, result.stdout
    assert "other" not in result.stdout
    last = yaml.safe_load((ROOT / "playbooks/upgrade.yml").read_text())[-1]["tasks"][-1]
    assert "given_for_this_run" in last["vars"]["__given"]


AGENTS = "{mesos_slave: {vars: {mesos_slave_master: 'zk://192.0.2.11:2181/mesos'}, hosts: {here: }}}"


@pytest.mark.ansible
@pytest.mark.parametrize("name", ["drain", "undrain", "remove", "reconfigure"])
def test_agents_of_other_peoples_masters_are_not_drained(tmp_path, name):
    result = play(tmp_path, name, "-e", "machines=here", groups=AGENTS)
    said = " ".join(result.stdout.split())
    assert (
        result.returncode,
        "The mesos_master group has no hosts, but draining agents requires a Mesos master." in said,
    ) == (
        2,
        True,
    ), said


@pytest.mark.ansible
def test_an_audit_needs_no_zookeeper(tmp_path):
    result = play(tmp_path, "audit", "-e", "ansible_become=false", groups=AGENTS)
    assert "here: mesos_slave on port 5051" in result.stdout, result.stdout


@pytest.mark.ansible
def test_agents_run_again_where_a_scheduler_does_not_come_back_secured(tmp_path):
    """Mesos gives up agents, and with them their tasks, that stay away for ten minutes. The play runs with other modules in the place of its own."""
    plays = yaml.safe_load((ROOT / "playbooks/secure.yml").read_text())
    [play] = [one for one in plays if one["name"].startswith("Switch the Aurora schedulers")]
    introduce, end, *_rest = play["tasks"]
    for task in introduce["block"] + introduce["always"]:
        name, ends = task["name"], task["name"] == "Start the Aurora schedulers"
        module = {"ansible.builtin.fail": {"msg": "it does not come back"}} if ends else {"ansible.builtin.debug": {}}
        task.clear()
        task.update(name=name, when=f"inventory_hostname == '{'scheduler' if ends else 'agent'}'", **module)
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    hosts = {"aurora_cluster": {"hosts": {"scheduler": local, "agent": local}}}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump(hosts))
    (tmp_path / "play.yml").write_text(yaml.safe_dump([{**play, "become": False, "tasks": [introduce, end]}]))
    result = run_ansible(
        ["ansible-playbook", "-i", "inventory.yml", "play.yml"],
        cwd=tmp_path,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1"},
    )
    said = " ".join(result.stdout.split())
    assert "ok: [agent]" in said.partition("TASK [Start the Mesos agents again]")[2], said
    assert (result.returncode, "scheduler failed; see the error above." in said) == (2, True), said


def test_each_removal_holds_the_lock():
    texts = [path.read_text() for path in ROOT.glob("playbooks/**/*.yml")]
    removals = [text for text in texts if "tasks/plan_removal.yml" in text]
    assert removals
    for text in removals:
        assert (
            text.index("tasks/lock.yml") < text.index("tasks_from: uninstall") < text.rindex("tasks/release_lock.yml")
        )
