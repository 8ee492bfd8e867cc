# SPDX-License-Identifier: GPL-3.0-or-later
"""The archive in an empty environment: with what it declares and nothing else, for a user without rights, in a path with a blank."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest
from doubles import cloudstack, exoscale
from installed import installed
from preflight import kept_release

pytestmark = [pytest.mark.ansible, pytest.mark.system]

ROOT = Path(__file__).parents[3]


@pytest.fixture(scope="module")
def user():
    needed = ("ansible-core", "--requirement", "../ee-requirements.txt", "--constraint", "../constraints.txt")
    with installed(*needed, files=[ROOT / "meta/ee-requirements.txt", ROOT / "constraints.txt"]) as user:
        shutil.copytree(ROOT / "inventory/production", user.project / "inventory")
        yield user


def test_preflight_takes_the_sample_inventory(user):
    arguments = ("--skip-tags", "preflight_machines", "-e", '{"aurora_cluster_packages": {}}', *kept_release(user.home))
    user.run("ansible-playbook", "-i", "inventory", "aurora.cluster.preflight", *arguments)


def test_every_playbook_is_found_by_its_name(user):
    names = [f"aurora.cluster.{path.stem}" for path in ROOT.glob("playbooks/*.yml")]
    user.run("ansible-playbook", "-i", "inventory", "--syntax-check", *names)


def test_the_hosts_module_answers_by_its_name(user):
    file = user.project / "hosts"
    user.run("sh", "-c", "echo 127.0.0.1 localhost >hosts")
    entries = [{"address": "192.0.2.1", "names": ["somebody"]}]
    arguments = json.dumps({"path": str(file), "block": "example", "entries": entries})
    here = ("-i", "localhost,", "-c", "local", "-e", "ansible_python_interpreter=/usr/bin/python3")
    user.run("ansible", "localhost", *here, "-m", "aurora.cluster.hosts_file", "-a", arguments)
    assert "192.0.2.1" in file.read_text()


@pytest.mark.parametrize("cloud", [cloudstack, exoscale])
def test_an_inventory_asks_its_cloud(user, cloud):
    name = cloud.__name__.rpartition(".")[2]
    file = user.project / f"{name}.yml"
    file.write_text(f"plugin: aurora.cluster.{name}\n")
    with cloud.Double() as double:
        said = user.run("ansible-inventory", "-i", file, "--graph", **double.environment())
    assert "@all:" in said


@pytest.mark.beyond_core
def test_packages_are_made_in_the_present_directory_and_only_once(user):
    packages = user.project / "packages"
    user.run("install", "-D", "/dev/null", packages / "aurora_tools-0.22.0+embedded13-py3-none-any.whl")  # it must go
    assert "changed=1" in user.run("ansible-playbook", "-i", "localhost,", "aurora.cluster.packages")
    assert {path.name.partition("_")[0] for path in packages.glob("*.deb")} == {
        "aurora-executor",
        "aurora-scheduler",
        "aurora-tools",
        "mesos",
    }
    assert "changed=0" in user.run("ansible-playbook", "-i", "localhost,", "aurora.cluster.packages")
    assert list((user.home / ".ansible/collections").rglob("embedded/**/__pycache__")) == []

    collection = user.home / ".ansible/collections/ansible_collections/aurora/cluster"
    user.run("pip", "wheel", "--quiet", "--no-deps", collection, PYTHONDONTWRITEBYTECODE="1")
    [by_pip], [by_playbook] = (directory.glob("*.whl") for directory in (user.project, packages))
    assert by_pip.read_bytes() == by_playbook.read_bytes()


def test_missing_compilers_are_named_in_one_message(user):
    programs = user.home / "programs"
    user.run("mkdir", programs)
    for name in ("sh", "chmod", "mkdir", "rm", "sleep", "python3", "dpkg-deb"):
        user.run("ln", "-s", shutil.which(name, path="/usr/bin"), programs)
    said = user.run(
        *(user.home / "venv/bin/ansible-playbook", "-i", "localhost,", "aurora.cluster.packages"),
        *("-e", '{"aurora_cluster_packages": {"directory": "others"}}'),
        status=2,
        PATH=str(programs),
    )
    assert "g++, gcc, nm, objdump, strip not found; run: apt-get install binutils g++ gcc" in said
    assert "set packages_build_machine" in said
    assert not (user.project / "others").exists()
