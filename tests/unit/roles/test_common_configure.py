# SPDX-License-Identifier: GPL-3.0-or-later
"""What the settings and units of a daemon become, and what `--diff` shows of them; on this computer in check mode."""

from __future__ import annotations

import json
import os
import sys
from pathlib import Path

import pytest
from run_ansible import run_ansible

pytestmark = [pytest.mark.ansible, pytest.mark.system]

ROOT = Path(__file__).parents[3]
ADDRESS = "zk://aurora:hush@zk1:2181/mesos"


@pytest.fixture
def shown(tmp_path):
    def run(environment: dict, *arguments: str, **more) -> str:
        daemon = {
            "unit": "aurora-cluster-unit-test.service",
            "description": "None",
            "user": "root",
            "group": "root",
            "exec_start": "/bin/true",
            "unit_section": {},
            "service_section": {},
            "environment_file": f"{tmp_path}/environment",
            "environment": environment,
            "programs": [
                {"name": "mesos", "version": "1"},
                {"name": "jre"},
                {"directory": "/opt/mesos", "checksum": "a"},
            ],
            **more,
        }
        about = {"component": "mesos_master", "title": "the test", "daemons": [daemon]}
        role = {"name": "aurora.cluster._common", "tasks_from": "daemon/configure"}
        python = {"ansible_python_interpreter": sys.executable}
        play = {"hosts": "localhost", "gather_facts": False, "vars": {**python, "_common_about": about}}
        play["tasks"] = [{"name": "Write settings", "ansible.builtin.import_role": role}]
        (tmp_path / "play.yml").write_text(json.dumps([play]))
        (hosts := tmp_path / "hosts.ini").write_text("[mesos_master]\nlocalhost\n")
        command = ["ansible-playbook", "-i", hosts, "-c", "local", "--check", *arguments, tmp_path / "play.yml"]
        environ = {**os.environ, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_FORCE_COLOR": "0"}
        done = run_ansible(command, cwd=ROOT, env=environ)
        assert done.returncode == 0, done.stdout + done.stderr
        assert "changed=1" in done.stdout
        return done.stdout + done.stderr

    return run


def test_diff_shows_settings_but_no_secret(shown, tmp_path):
    assert '+MESOS_ZK="zk://zk1:2181/mesos"' in shown({"MESOS_ZK": "zk://zk1:2181/mesos"}, "--diff")
    brought = {
        f"{tmp_path}/credentials": {"content": "hush-hush\n"},
        f"{tmp_path}/acls": {"content": "public\n", "mode": "0644"},
    }
    secret = shown({"MESOS_ZK": ADDRESS, "MESOS_QUORUM": 1}, "--diff", "-v", user_files=brought)
    assert "hush" not in secret
    assert "+MESOS_QUORUM=1" in secret
    assert "+public" in secret  # what every user of the machine may read is shown as ever
    assert "+Description=None" in secret


def test_without_diff_nothing_is_shown(shown):
    assert "MESOS_ZK" not in shown({"MESOS_ZK": "zk://zk1:2181/mesos"})


def test_a_list_becomes_a_line_for_each_of_its_values(shown):
    unit = shown(
        {},
        "--diff",
        unit_section={"RequiresMountsFor": ["/data", "/log"]},
        service_section={"Environment": ["A=1", "B=2"], "LimitNOFILE": 99, "ProtectClock": True},
    )
    for line in (
        "RequiresMountsFor=/data",
        "RequiresMountsFor=/log",
        "Environment=A=1",
        "Environment=B=2",
        "ProtectClock=yes",
    ):
        assert f"+{line}\n" in unit


def test_a_unit_notes_the_versions_of_what_it_runs_and_of_nothing_else(shown):
    unit = shown({}, "--diff")
    assert (
        "{ dpkg-query --show mesos; realpath /opt/mesos; true; } >/run/aurora-cluster/aurora-cluster-unit-test.service.versions"
        in unit
    )


def test_a_file_to_bring_along_may_be_no_text(shown, tmp_path):
    """It ended in an error of a filter, which named neither the file nor the variable."""
    keystore = tmp_path / "keystore.jks"
    keystore.write_bytes(b"\xfe\xed\xfe\xed\0" + bytes(range(256)))
    (tmp_path / "latin1.properties").write_bytes(b"log.dir=/var/log/b\xfcro\n")
    brought = {
        f"{tmp_path}/to/{path.name}": {"src": str(path), "mode": "0644"}
        for path in tmp_path.glob("*.*")
        if path.is_file()
    }
    assert len(brought) == 2
    said = shown({}, "--diff", user_files=brought)
    assert "keystore.jks" in said
    assert "DEPRECATION" not in said
