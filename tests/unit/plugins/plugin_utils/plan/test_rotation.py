# SPDX-License-Identifier: GPL-3.0-or-later
"""Which passwords a rotation replaces, also after an interruption, and what it keeps."""

from __future__ import annotations

import itertools
import json
import shutil
from pathlib import Path

import pytest
from ansible.parsing.vault import VaultSecret
from ansible_collections.aurora.cluster.plugins.module_utils._look import secret_marks
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import rotation, unfinished
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.deployed_secrets import FINISHES, compare_secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import vault
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.stored import PASSWORDS

GENERATED = [name for name in PASSWORDS if name != "executors"]
GROUPS = {"aurora_cluster": ["one", "two"], "zookeeper": ["one"], "mesos_master": ["two"]}


def read_set(store):
    return {name: store.password(name) for name in PASSWORDS}


class Cluster:
    def __init__(self, store):
        self.store = store
        self.hostvars = {host: {"_common_machine": {"deployed_with": {}}} for host in GROUPS["aurora_cluster"]}
        self.answers = {host: found["_common_machine"]["deployed_with"] for host, found in self.hostvars.items()}
        self.deploy("one", "two")

    @property
    def source(self):
        store = self.store
        return {"level": "authentication", "directory": store.directory, "given": store.given, "encrypt": store.encrypt}

    def deploy(self, *hosts):
        for host in hosts:
            component = "zookeeper" if host == "one" else "mesos_master"
            self.answers[host]["marks"] = {component: f"authentication with the secrets {self.store.identity()}"}
            digests = {name: rotation.digest_password(value) for name, value in read_set(self.store).items()}
            self.hostvars[host][rotation.DEPLOYED] = {"passwords": digests}

    def record(self, differs=False):
        marks = [mark for answer in self.answers.values() for mark in answer["marks"].values()]
        differs = differs or any(self.store.identity() not in mark for mark in marks)
        generated = [name for name in GENERATED if name not in self.store.given]
        plan = rotation.plan_rotation(self.hostvars, [*self.hostvars], self.source, generated, differs, False)
        for answer in self.answers.values():
            answer["former"] = plan["files"][secret_marks.FORMER]["content"].split()
            answer["unfinished"] = {"rotate": json.loads(plan["files"][secret_marks.UNFINISHED["rotate"]]["content"])}
        return plan

    def begin(self, differs=False):
        plan = self.record(differs)
        if plan["renew"]:
            rotation.replace_passwords(plan, self.source)
        return plan

    def rotate(self, differs=False):
        plan = self.begin(differs)
        self.deploy("one", "two")
        for answer in self.answers.values():
            del answer["unfinished"]
        return plan

    def compare(self, running=""):
        for variables in self.hostvars.values():
            variables[FINISHES] = running
        source = {**self.source, "is_named": True, "replacing": running == "rotate"}
        return compare_secrets(self.hostvars, GROUPS, source)


@pytest.fixture(autouse=True)
def quick_digest(monkeypatch):
    monkeypatch.setattr(rotation, "digest_password", lambda password: password[::-1])


@pytest.fixture
def cluster(tmp_path):
    return Cluster(Secrets(str(tmp_path / "secrets")))


@pytest.mark.parametrize("deployed", [(), ("one",), ("one", "two")])
@pytest.mark.parametrize("count", [0, 1, 5, 6])
def test_any_part_of_the_old_set_is_replaced_and_the_new_part_stays(cluster, count, deployed):
    old = read_set(cluster.store)
    cluster.begin()
    cluster.deploy(*deployed)
    first = read_set(cluster.store)
    for name in GENERATED[:count]:
        Path(cluster.store.path(name)).write_text(old[name])
    assert cluster.compare("rotate") == ""
    plan, new = cluster.rotate(), read_set(cluster.store)
    assert plan["differing"] == GENERATED == [name for name in PASSWORDS if new[name] != old[name]]
    assert [name for name in PASSWORDS if new[name] != first[name]] == GENERATED[:count]
    assert unfinished.find_retired(cluster.answers) == ([], False)
    assert {file.name: file.read_text() for file in Path(cluster.store.directory).glob("*.old/*")} == {
        name: old[name] for name in GENERATED
    }


def test_a_file_that_was_deleted_after_the_record_is_not_the_users_change(cluster):
    old = read_set(cluster.store)
    cluster.record()
    Path(cluster.store.path("operator")).unlink()
    assert cluster.rotate()["differing"] == GENERATED
    assert set(old.values()) & set(read_set(cluster.store).values()) == {old["executors"]}


def test_only_the_users_change_is_installed_and_named(cluster):
    cluster.store.given["operator"] = "chosen"
    wanted = read_set(cluster.store)
    cluster.begin()
    cluster.deploy("one", "two")
    [line] = rotation.describe_rotation(cluster.rotate(), False)
    assert line.startswith("Changed passwords: operator. Unchanged: agent, framework, executors, ")
    assert read_set(cluster.store) == wanted


def test_a_new_authority_retires_no_password(cluster):
    assert cluster.rotate(differs=True)["differing"] == []
    assert unfinished.find_retired(cluster.answers) == ([], False)


def test_a_rotation_that_an_earlier_release_began_does_not_go_back(cluster):
    old = read_set(cluster.store)
    cluster.begin()
    cluster.deploy("one")
    for answer, name in itertools.product(cluster.answers.values(), GENERATED):
        answer.pop("unfinished", None)
        Path(cluster.store.path(name)).write_text(old[name])
    assert (unfinished.find_retired(cluster.answers), unfinished.list_unfinished(cluster.answers)) == (
        (["two"], True),
        ["rotate"],
    )
    assert (cluster.compare("rotate"), cluster.rotate()["renew"]) == ("", GENERATED)


def test_another_cluster_gets_its_passwords_back(cluster, tmp_path):
    other = Cluster(cluster.store)
    plan = cluster.rotate()
    kept = Path(cluster.store.path(plan["kept"]))
    assert f"copy the files of {kept} over" in other.compare()
    assert f"copy the files of {kept} over" in rotation.describe_rotation(plan, False)[1]
    assert [path.stat().st_mode & 0o077 for path in (kept, *kept.iterdir())] == [0] * 7
    shutil.copytree(cluster.store.directory, tmp_path / "copy")
    shutil.copytree(kept, tmp_path / "copy", dirs_exist_ok=True)
    other.store = Secrets(str(tmp_path / "copy"))
    assert other.compare() == ""


def test_replaced_passwords_stay_encrypted(tmp_path, monkeypatch):
    passwords = (("default", VaultSecret(b"sesame")),)
    monkeypatch.setattr(vault, "list_vault_passwords", lambda: passwords)
    cluster = Cluster(Secrets(str(tmp_path / "secrets"), encrypt=True))
    old, cluster.store.encrypt = read_set(cluster.store), False
    kept = cluster.rotate()["kept"]
    for name in GENERATED:
        assert vault.is_encrypted(cluster.store.read_raw(name))
        assert vault.is_encrypted(cluster.store.read_raw(f"{kept}/{name}"))
        assert cluster.store.read(f"{kept}/{name}") == old[name]


@pytest.mark.parametrize(
    ("recorded", "passing"),
    [(["rotate"], ["rotate", "restore"]), (["restore"], ["restore"]), (["rotate", "restore"], ["restore"])],
)
def test_only_a_run_that_finishes_the_work_passes(cluster, recorded, passing):
    cluster.answers["two"]["unfinished"] = {playbook: {} for playbook in recorded}
    said = {running: cluster.compare(running) for running in ("", "rotate", "restore")}
    assert [running for running in said if not said[running]] == passing
    assert f"aurora.cluster.{recorded[-1]} has not finished" in said[""]


def test_an_unfinished_restore_installs_other_secrets_only_on_request(cluster, tmp_path):
    cluster.store, cluster.hostvars["one"]["rotate_over_tasks"] = Secrets(str(tmp_path / "empty")), True
    assert "lacks the passwords" in cluster.compare("restore")
    cluster.answers["one"]["unfinished"] = {"restore": {}}
    assert cluster.compare("restore") == ""
    cluster.hostvars["one"]["rotate_over_tasks"] = False
    assert "-e rotate_over_tasks=true" in cluster.compare("restore")


def test_a_damaged_record_still_counts(tmp_path, monkeypatch):
    (tmp_path / "record").write_text("{")
    paths = {"rotate": str(tmp_path / "record"), "restore": str(tmp_path / "none")}
    monkeypatch.setattr(secret_marks, "UNFINISHED", paths)
    assert secret_marks.read_marks()["unfinished"] == {"rotate": {}}


def test_rotate_keeps_given_passwords_and_those_of_a_foreign_zookeeper():
    own = ["zookeeper_servers", "zookeeper_mesos", "zookeeper_aurora"]
    assert rotation.list_generated({"zookeeper": ["one"]}, {}) == ["operator", "agent", "framework", *own]
    assert rotation.list_generated({"zookeeper": []}, {"operator": "given"}) == ["agent", "framework"]


def prepare(cluster, *wanted):
    for found in cluster.hostvars.values():
        found["_common_machine"].update(found[rotation.DEPLOYED])
    plan = rotation.plan_preparation(cluster.hostvars, GROUPS, cluster.source, [*wanted])
    if not plan["refusals"]:
        rotation.replace_passwords(plan, cluster.source)
    return " ".join(plan["refusals"])


def test_a_prepared_rotation_stays_until_rotate_installs_it(cluster):
    old = read_set(cluster.store)
    assert prepare(cluster, "Agent") == ""
    first = read_set(cluster.store)
    assert [name for name in PASSWORDS if first[name] != old[name]] == ["agent"]
    prepare(cluster, "all")
    prepared = read_set(cluster.store)
    assert (prepare(cluster, "all"), prepared["agent"]) == ("", first["agent"])
    assert "prepared a rotation, run aurora.cluster.rotate" in cluster.compare()
    plan = cluster.rotate()
    assert (plan["renew"], plan["differing"], read_set(cluster.store)) == ([], GENERATED, prepared)


def test_what_cannot_be_prepared_is_refused(cluster):
    old = read_set(cluster.store)
    assert "secrets_rotate names agnet. Use all," in prepare(cluster, "agnet", "operator")
    cluster.store.given["operator"] = old["operator"]
    assert "is set in aurora_cluster_secrets" in prepare(cluster, "operator")
    for answer in cluster.answers.values():
        answer.clear()
    assert "needs a secured cluster that runs" in prepare(cluster, "all")
    assert read_set(cluster.store) == old
