# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook build on this computer: a checkout whose build command is tar, and builds that come to nothing."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._packages import archives
from run_ansible import run_ansible

pytestmark = [pytest.mark.ansible, pytest.mark.beyond_core]

ROOT = Path(__file__).parents[3]
PACK = "mkdir -p dist top/bin && touch top/bin/{program} && tar -cf dist/aurora-{version}.tar top"


@pytest.fixture
def build(tmp_path):
    """Run the playbook with a build command in an empty checkout whose path has a blank."""
    checkout, file = tmp_path / "my checkout", tmp_path / "inventory.yml"
    checkout.mkdir()

    def run(command: str, *arguments: str, inventory=None, **more: object) -> subprocess.CompletedProcess:
        variables = {
            "aurora_cluster_builds": str(tmp_path / "builds"),
            "build_checkout": str(checkout),
            "build_command": command,
            "build_archives": {"aurora-scheduler": "dist/aurora-*.tar"},
            **more,
        }
        file.write_text(json.dumps({"all": {"vars": variables, **(inventory or {})}}))
        return run_ansible(["ansible-playbook", "-i", file, "playbooks/build.yml", *arguments], cwd=ROOT)

    run.builds = tmp_path / "builds"
    return run


def test_what_is_built_is_kept_for_the_roles(build):
    first = build(PACK.format(program="aurora-scheduler", version=1))
    assert first.returncode == 0, first.stdout
    place = archives.built(str(build.builds), "aurora-scheduler", "url")
    assert place.endswith("/aurora-1.tar")
    assert Path(place).is_file()
    # Mesos, from another checkout, comes beside it.
    mesos = {"build_archives": {"mesos": "mesos.tgz"}}
    command = (
        "mkdir -p m/bin m/sbin && touch m/sbin/mesos-master m/sbin/mesos-agent m/bin/mesos-log && tar -czf mesos.tgz m"
    )
    assert build(command, **mesos).returncode == 0
    assert set(archives.builds(str(build.builds))) == {"aurora-scheduler", "mesos"}
    again = build("true", **mesos)
    assert "changed=0" in again.stdout, again.stdout


@pytest.mark.parametrize(
    ("command", "said"),
    [
        ("echo no such task; exit 3", "`echo no such task; exit 3` (build_command) failed in"),
        ("true", "build_archives.aurora-scheduler (dist/aurora-*.tar) matches no files"),
        (
            f"{PACK.format(program='aurora-scheduler', version=1)} && cp dist/aurora-1.tar dist/aurora-2.tar",
            "(dist/aurora-*.tar) matches aurora-1.tar and aurora-2.tar: remove old archives",
        ),
        (
            PACK.format(program="scheduler", version=1),
            "which is missing bin/aurora-scheduler under its top-level directory: rebuild the archive with all required files",
        ),
    ],
)
def test_a_build_that_comes_to_nothing_gets_one_message(build, command, said):
    run = build(command)
    assert run.returncode == 2
    assert said in " ".join(run.stdout.replace("\\n", " ").split())
    assert archives.builds(str(build.builds)) == {}


def test_check_mode_builds_nothing(build):
    run = build("touch built", "--check")
    assert "would run `touch built`" in run.stdout
    assert not build.builds.exists()


def test_the_machine_that_builds_is_read_from_the_inventory(build):
    """Ansible has no machine's variables yet when it chooses the first play's machines, and built here without a word."""
    run = build("true", "--check", build_machine="a1")
    assert run.returncode == 2
    assert "build_machine (a1) is not in the inventory" in " ".join(run.stdout.split())
    groups = {"hosts": {"a1": {"ansible_connection": "local"}}}
    run = build("touch built", "--check", build_machine="a1", inventory=groups)
    assert "a1: would run `touch built`" in run.stdout, run.stdout


def test_an_archive_may_be_named_by_its_whole_path(build, tmp_path):
    pattern = f"{tmp_path}/elsewhere/aurora-*.tar"
    command = f"mkdir -p top/bin ../elsewhere && touch top/bin/aurora-scheduler && tar -cf {tmp_path}/elsewhere/aurora-1.tar top"
    run = build(command, build_archives={"aurora-scheduler": pattern})
    assert run.returncode == 0, run.stdout
    assert set(archives.builds(str(build.builds))) == {"aurora-scheduler"}


def test_a_command_without_quotes(build):
    run = build(True)
    assert run.returncode == 2
    said = (
        'build_command must be a string, but Ansible parsed it as a boolean (true). Quote the value, for example "true"'
    )
    assert said in " ".join(run.stdout.split())
