# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook secrets, and deployments in a job that keeps no file. The tests tell one story, in this order."""

from __future__ import annotations

import json
import re
import shutil
import subprocess

import pytest
from layouts.cluster import crashes
from layouts.inventories import Layout

LAYOUT = Layout("one machine", security="tls", facts="fact cache")
pytestmark = [
    pytest.mark.beyond_core,
    pytest.mark.xdist_group("secrets"),
    pytest.mark.parametrize("cluster", [LAYOUT], indirect=True, ids=str),
]
SHOP = {"uid": 2001, "secrets": {"database": "{{ lookup('aurora.cluster.password', 'shop-database') }}"}}
VARIABLES = {
    "aurora_cluster_secrets_encrypted": True,
    "aurora_cluster_colocated_agents": True,
    "aurora_cluster_job_roles": {"shop": SHOP},
}
DEPLOYED = "find /etc/aurora-cluster -type f -exec md5sum {} + 2>/dev/null | sort"


class Project:
    def __init__(self, cluster):
        self.cluster, self.secrets = cluster, cluster.home / ".secrets"
        (cluster.home / "password").write_text("of the vault")
        (cluster.home / "group_vars").mkdir(exist_ok=True)
        (cluster.home / "group_vars/all.json").write_text(json.dumps(VARIABLES))

    def play(self, playbook, *options, fails=False, ci="true"):
        words = (f"aurora.cluster.{playbook}", *options, "--vault-password-file=password")
        done = self.cluster.machines.play(self.cluster.inventory, *words, **self.cluster.environment, CI=ci)
        said = done.stdout + done.stderr
        assert (done.returncode != 0, crashes(said)) == (fails, []), done.stdout[-3000:] + done.stderr
        return " ".join(said.split())

    def read(self):
        return {
            str(path.relative_to(self.secrets)): path.read_bytes() for path in self.secrets.rglob("*") if path.is_file()
        }

    def play_without_change(self, playbook, *options, **more):
        before = self.read(), self.cluster.run_command("one", DEPLOYED)
        said = self.play(playbook, *options, **more)
        assert (self.read(), self.cluster.run_command("one", DEPLOYED)) == before
        return said

    def list_named(self, said):
        listed = said.partition("This run has changed:")[2].partition("PLAY")[0]
        return set(re.findall(rf"{self.secrets}/(\S+)", listed))


@pytest.fixture
def project(cluster):
    return Project(cluster)


@pytest.fixture
def deployed(project):
    if "credentials.json" not in project.cluster.run_command("one", DEPLOYED):
        project.play("site", ci="")
    return project


def test_a_job_stops_until_the_secrets_are_there(project):
    said = project.play_without_change("site", fails=True)
    assert ("Run aurora.cluster.secrets" in said, "aurora_cluster_write_secrets: true" in said) == (True, True)
    assert "one did not answer" in project.play_without_change(
        "secrets", "-e", "ansible_python_interpreter=/none", fails=True
    )
    assert f"{project.secrets}/one.key" in project.play_without_change("secrets", "--check")
    assert not project.secrets.exists()

    named = project.list_named(project.play("secrets"))
    assert {"operator", "ca.key", "one.crt", "shop-database", ".inventory", ".gitignore"} < named == {*project.read()}
    assert project.cluster.run_command("one", DEPLOYED) == ""
    assert "needs no change" in project.play_without_change("secrets")
    before = project.read()
    project.play("site")
    assert project.read() == before


def test_a_plan_in_a_read_only_project_shows_the_restarts_of_a_new_certificate(deployed, tmp_path):
    place = deployed.secrets
    shutil.move(place / "one.crt", tmp_path)
    subprocess.run(["mount", "--bind", "--options", "ro", place, place], check=True)
    try:
        said = deployed.play_without_change("plan")
    finally:
        subprocess.run(["umount", place], check=True)
        shutil.move(tmp_path / "one.crt", place)
    assert re.search(r"mesos_master (one )?restart", said), said
    assert "A deployment would stop here. This run needs to write secrets (one.crt, one.key)" in said


def test_a_job_stops_at_a_certificate_that_lacks_a_name(deployed):
    assert "(one.crt, one.key)" in deployed.play_without_change("site", "-e", "hosts_domain=example.net", fails=True)


def test_a_deployment_after_a_plan_gets_no_stand_in(deployed):
    roles = {
        "shop": {**SHOP, "secrets": {**SHOP["secrets"], "cache": "{{ lookup('aurora.cluster.password', 'cache') }}"}}
    }
    options = ("-e", json.dumps({"aurora_cluster_job_roles": roles, "aurora_cluster_write_secrets": True}))
    deployed.play("plan", "aurora.cluster.mesos_slave", *options)
    view = ["ansible-vault", "view", "--vault-password-file=password", ".secrets/cache"]
    kept = subprocess.check_output(view, cwd=deployed.cluster.home, stdin=subprocess.DEVNULL, text=True)
    assert deployed.cluster.run_command("one", "cat /etc/aurora-cluster/job-roles/secrets/shop/cache") == kept.strip()


@pytest.mark.parametrize(
    ("names", "refusal"),
    [
        (["agent"], "lacks the passwords agent"),
        (["ca.crt", "ca.key"], "lacks the CA certificate"),
        (["shop-database"], "would replace the secret"),
    ],
)
def test_a_running_cluster_gets_nothing_in_place_of_a_missing_file(deployed, names, refusal, tmp_path):
    for name in names:
        shutil.move(deployed.secrets / name, tmp_path)
    try:
        assert refusal in deployed.play_without_change("secrets", fails=True, ci="")
    finally:
        for name in names:
            shutil.move(tmp_path / name, deployed.secrets)


def test_stand_ins_reach_no_machine(deployed):
    play = {"hosts": "one", "gather_facts": False, "become": True, "check_mode": False}
    task = {"include_role": {"name": "aurora.cluster.mesos_master", "tasks_from": "configure"}}
    (deployed.cluster.home / "own.yml").write_text(json.dumps([{**play, "tasks": [task]}]))
    before = deployed.cluster.run_command("one", DEPLOYED)
    options = ("--check", "-e", "hosts_domain=example.net", "--vault-password-file=password")
    done = deployed.cluster.machines.play(deployed.cluster.inventory, "own.yml", *options)
    assert "has only stand-ins" in done.stdout, done.stdout[-3000:]
    assert deployed.cluster.run_command("one", DEPLOYED) == before


def test_rotate_installs_what_secrets_has_prepared(deployed):
    assert "secrets -e secrets_rotate=all" in deployed.play_without_change("rotate", fails=True)
    before = deployed.cluster.run_command("one", DEPLOYED)
    assert deployed.list_named(deployed.play("secrets", "-e", "secrets_rotate=agent")) == {"agent"}
    named = deployed.list_named(deployed.play("secrets", "-e", "secrets_rotate=all"))
    assert named == {"operator", "framework", "zookeeper_servers", "zookeeper_mesos", "zookeeper_aurora"}
    assert deployed.cluster.run_command("one", DEPLOYED) == before
    assert "needs no change" in deployed.play_without_change("secrets", "-e", "secrets_rotate=all")

    shutil.rmtree(next(deployed.secrets.glob("passwords-*.old")))  # git ignores it
    committed = deployed.read()
    said = deployed.play("rotate")
    assert "Changed passwords: operator, agent, framework, zookeeper_servers," in said
    assert deployed.read() == committed
