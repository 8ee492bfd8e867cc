# SPDX-License-Identifier: GPL-3.0-or-later
"""What a release offered goes on working: tests/released has the records, which tools/record_release.py writes."""

from __future__ import annotations

import fnmatch
import json
import os
import runpy
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from doubles import cloudstack, exoscale
from run_ansible import run_ansible

ROOT = Path(__file__).parents[3]
RELEASES = {file.stem: json.loads(file.read_text("utf-8")) for file in sorted(ROOT.glob("tests/released/*.json"))}
GONE = yaml.safe_load((ROOT / "tests/released/gone.yml").read_text("utf-8")) or {}


@pytest.fixture(scope="module")
def now():
    command = [sys.executable, "tools/record_release.py", "--print"]
    offered = json.loads(subprocess.run(command, cwd=ROOT, check=True, stdout=subprocess.PIPE).stdout)
    # In an inventory, this may be another role's variable, of any type: test_preflight_options.py.
    offered["variables"] += [f"machines is {kind}" for kind in ("bool", "dict", "float")]
    return offered


def within(text, texts):
    """Whether it is a key or a value of an option that takes anything now, and so does not list them."""
    if "=" in text:
        option = text.partition("=")[0]
        return f"{option} is str" in texts and not any(one.startswith(f"{option}=") for one in texts)
    option = text.rpartition(".")[0]
    return {f"{option} is {kind}" for kind in ("bool", "dict", "list")} <= texts


def missing(then, now):
    """Return (text, sentence) of each thing that was offered and is not taken now."""
    found = [
        (text, f"{kind}: {text} is no longer there")
        for kind, texts in then.items()
        if kind != "required"
        for text in sorted({*texts} - {*now[kind]})
        if not within(text, {*now[kind]})
    ]
    plugins = {text.partition(" ")[0] for kind in ("module options", "plugin options") for text in then[kind]}
    owners = plugins.union(then["entry points"])
    for text in sorted({*now["required"]} - {*then["required"]}):
        owner, _space, option = text.rpartition(" ")
        if owner in owners:
            found.append((text, f"{owner} did without {option}, which is required now"))
    return found


@pytest.mark.parametrize("version", RELEASES)
def test_what_a_release_offered_is_still_taken(version, now):
    told = [
        f"{sentence}, though {version} offered it"
        for text, sentence in missing(RELEASES[version], now)
        if not any(fnmatch.fnmatchcase(text, pattern) for pattern in GONE)
    ]
    assert not told, "\n".join(told)


def test_what_is_known_to_be_gone_is_gone(now):
    gone = {text for then in RELEASES.values() for text, _sentence in missing(then, now)}
    assert [pattern for pattern in GONE if not fnmatch.filter(gone, pattern)] == []


def test_each_kind_of_loss_is_seen(now):
    """Taking away any one thing, or requiring one more, is told in one sentence."""
    for kind, texts in now.items():
        if kind != "required":
            less = {**now, kind: texts[1:]}
            assert missing(now, less) == [(texts[0], f"{kind}: {texts[0]} is no longer there")]
    more = {**now, "required": [*now["required"], "hosts_file backup"]}
    assert missing(now, more) == [("hosts_file backup", "hosts_file did without backup, which is required now")]


def test_a_new_record_promises_nothing_new_of_internal_modules(now, tmp_path):
    shutil.copytree(ROOT / "tests/released", tmp_path / "tests/released")
    tool = runpy.run_path(shutil.copy(ROOT / "tools/record_release.py", tmp_path / "tests"))  # it writes beside itself
    added = ["component_files novelty", "hosts_file novelty"]
    offered = {**now, "module options": [*now["module options"], *added]}
    tool["record"]("1.99.0", tool["omit_internal"](ROOT, offered))
    records = [json.loads(file.read_text("utf-8")) for file in tmp_path.glob("tests/released/*.json")]
    promised = {text for then in records for kind in ("module options", "returned keys") for text in then[kind]}
    assert promised & {*added} == {"hosts_file novelty"}
    assert promised >= {"component_files masked is list", "component_files.written"}, "1.0.0 promised them"


INVENTORIES = sorted(
    path.relative_to(ROOT)
    for path in ROOT.glob("tests/released/*/inventory/**/*.yml")
    if "group_vars" not in path.parts
)
CLOUDS = {
    "cloudstack": (cloudstack.Double, "add_machine", "tags"),
    "exoscale": (exoscale.Double, "add_instance", "labels"),
}
PACKAGES = json.dumps(
    {"aurora_packages": {}, "aurora_cluster_packages": {}}
)  # a checkout has them only once they are built


def run(*command, **environment):
    """Run Ansible's command as a person does here; return all that it said."""
    done = run_ansible(
        command,
        cwd=ROOT,
        env={**{name: value for name, value in os.environ.items() if name != "CLUSTER"}, **environment},
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout + done.stderr


@pytest.fixture
def machines(inventory):
    """How to reach a cloud with the machines that the sample of that release made, where the inventory is one of a cloud."""
    if inventory.stem not in CLOUDS:
        yield {}
        return
    double, add, tags = CLOUDS[inventory.stem]
    wanted = yaml.safe_load((ROOT / inventory.parent / "group_vars/all/cloud.yml").read_text("utf-8"))
    with double() as cloud:
        for machine in wanted[f"instances_{inventory.stem}_machines"]:
            told = {"aurora_cluster": "aurora", "aurora_role": machine["groups"][0]}
            getattr(cloud, add)(machine["name"].partition("{{")[0], **{tags: told})
        yield cloud.environment()


@pytest.mark.ansible
@pytest.mark.parametrize("inventory", INVENTORIES, ids=lambda path: "-".join(path.parts[2:]))
def test_an_inventory_of_a_release_passes_preflight(inventory, machines):
    given = [] if inventory.name == "own.yml" else ["-e", PACKAGES]
    playbook = ["ansible-playbook", "-i", inventory, "playbooks/preflight.yml", "--skip-tags", "preflight_machines"]
    run(*playbook, *given, **machines)


@pytest.mark.ansible
@pytest.mark.parametrize("playbook", sorted(ROOT.glob("tests/released/*/own.yml")), ids=lambda path: path.parent.name)
def test_a_playbook_of_a_release_is_understood(playbook):
    run("ansible-playbook", "-i", playbook.parent / "inventory/own.yml", playbook, "--syntax-check")
