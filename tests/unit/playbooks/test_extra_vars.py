# SPDX-License-Identifier: GPL-3.0-or-later
"""What is typed behind -e arrives whole, or no playbook begins."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
import yaml
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.extra_vars import remedy
from run_ansible import run_ansible

ROOT = Path(__file__).parents[3]
CALLED = sorted(path.stem for path in ROOT.glob("playbooks/[a-z]*.yml"))


@pytest.mark.parametrize(
    "argument",
    [
        "",
        "machines=agent3,agent4",
        "backup_keep=3 backup_schedule=daily",
        "backup_schedule='*-*-* 03:00'",
        'machines="a, b" backup_keep=3',
        "aurora_cluster_confirm=",
        "build-id=7",
        "my.var=1 build-id=7 2nd=x",
        "team:name=a",
        "@my file.yml",
        '{"machines": "a, b"}',
        "[a, b]",
    ],
)
def test_nothing_is_said_of_what_arrives_whole(argument):
    assert remedy(argument) == ""


@pytest.mark.parametrize(
    ("argument", "form"),
    [
        ("backup_schedule=*-*-* 03:00", """-e '{"backup_schedule": "*-*-* 03:00"}'."""),
        ("machines=a, b", """-e '{"machines": "a, b"}'."""),
        ("zookeeper_java_options=-Xms1g -Dx=y -Xmx1g", """-e '{"zookeeper_java_options": "-Xms1g -Dx=y -Xmx1g"}'."""),
        ("backup_keep=3 machines='a,' b", """-e '{"backup_keep": "3", "machines": "a, b"}'."""),
        ("my_password=zwei Wörter", """-e '{"my_password": "…"}'."""),
        ("reset_data", "reset_data has no value. Use -e reset_data=VALUE."),
    ],
)
def test_the_form_that_works_is_told(argument, form):
    assert remedy(argument).endswith(form)


def first_play(playbook: str) -> dict:
    first = yaml.safe_load((ROOT / f"playbooks/{playbook}.yml").read_text(encoding="utf-8"))[0]
    imported = first.get("ansible.builtin.import_playbook")
    return first_play(str(Path(playbook).parent / imported).removesuffix(".yml")) if imported else first


@pytest.mark.parametrize("playbook", CALLED)
def test_every_playbook_begins_with_the_check(playbook):
    """Its first play takes its hosts through the filter _with_whole_values."""
    assert "| aurora.cluster._with_whole_values" in first_play(playbook)["hosts"]


@pytest.mark.ansible
@pytest.mark.parametrize("playbook", ["drain", "plan", "bundle"])
def test_a_run_is_refused_before_it_begins(tmp_path, playbook):
    (tmp_path / "inventory.yml").write_text("aurora_cluster: {hosts: {here: {ansible_connection: local}}}\n")
    done = run_ansible(
        ["ansible-playbook", "-i", "inventory.yml", ROOT / f"playbooks/{playbook}.yml", "-e", "machines=a, b"],
        cwd=tmp_path,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
    )
    assert done.returncode != 0
    assert (
        """Nothing has been changed. Ansible truncates a key=value argument at the first space. Use -e '{"machines": "a, b"}'."""
        in done.stderr
    )
    assert "TASK" not in done.stdout
