# SPDX-License-Identifier: GPL-3.0-or-later
"""A controller with other secrets, or with none, changes nothing. `make layouts` runs one case of each way to the check."""

from __future__ import annotations

import base64
import json
import re
import shutil
import subprocess

import pytest
import yaml
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from layouts.cluster import crashes
from layouts.inventories import Layout
from layouts.runs import RUNS, Run

LAYOUT = Layout("some together", security="tls")
pytestmark = [
    pytest.mark.beyond_core,
    pytest.mark.xdist_group(str(LAYOUT)),
    pytest.mark.parametrize("cluster", [LAYOUT], indirect=True, ids=str),
]
REFUSAL = "Nothing has been changed. This controller does not have the secrets that are deployed on one: "
CREDENTIALS = "/etc/aurora-cluster/credentials.json"
# The last three remove or replace the secrets, so they do not run here.
UNCHECKED = {"audit", "backup", "client_settings", "collect", "hosts", "status", "verify"}
LEFT_OUT = {"backup_schedule", "build", "bundle", "hosts_controller", "packages", "hosts_absent", "rotate", "reset"}
# These end earlier on this cluster, or never reach a machine.
OTHER_ERROR = {"destroy", "drill", "import_jobs", "jobs", "provision"}


@pytest.fixture
def deployed(cluster):
    if not (cluster.home / ".secrets").exists():
        done = cluster.play("site", Run())
        assert done.returncode == 0, done.stdout[-3000:] + done.stderr
    shutil.rmtree(cluster.home / "second", ignore_errors=True)
    return cluster


def use_second_directory(cluster, generated=False):
    if generated:
        store = Secrets(str(cluster.home / "second"))
        store.identity()
        store.authority()
    return "-e", f"aurora_cluster_secrets_directory={cluster.home}/second"


def check_refusal(done, words=REFUSAL):
    assert words in " ".join(done.stdout.split()), done.stdout[-3000:] + done.stderr
    assert (done.returncode != 0, re.findall(r"changed=[1-9]", done.stdout), crashes(done.stdout)) == (True, [], [])


def test_a_controller_without_secrets_generates_none(deployed):
    done = deployed.play("monitoring", Run(), *use_second_directory(deployed))
    check_refusal(done)
    assert f"{deployed.home}/second (aurora_cluster_secrets_directory) lacks the passwords" in done.stdout
    assert not (deployed.home / "second").exists()


def test_the_status_names_the_missing_secrets_and_generates_none(deployed):
    done = deployed.play("status", Run(), *use_second_directory(deployed))
    assert "would refuse to run. This controller does not have the secrets" in " ".join(done.stdout.split())
    assert ("different cluster" in done.stdout, (deployed.home / "second").exists()) == (False, False)


def test_limit_and_tags_do_not_hide_the_ensembles(deployed):
    options = ("--limit", "two", "--tags", "devtools", "--skip-tags", "preflight")
    check_refusal(deployed.play("site", Run(), *options, *use_second_directory(deployed, generated=True)))


def test_a_role_in_a_users_playbook_checks_too(deployed):
    own = deployed.home / "own.yml"
    role = {"role": "aurora.cluster.devtools", "tags": ["tools"]}
    own.write_text(yaml.safe_dump([{"hosts": "two", "gather_facts": False, "strategy": "free", "roles": [role]}]))
    options = ("--tags", "tools", *use_second_directory(deployed, generated=True))
    done = deployed.machines.play(deployed.inventory, own, *options)
    check_refusal(done)
    assert "run_once" not in done.stderr


def test_what_has_a_secret_stays_out_of_git(deployed):
    done = deployed.play("backup", Run("aurora.cluster.client_settings -e client_settings_login=operator"))
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr
    assert json.loads((deployed.home / "client-settings/operator/example.json").read_text())[0]["password"]
    assert [*deployed.home.glob("backups/*/manifest.json")]
    subprocess.run(["git", "init", "--quiet"], cwd=deployed.home, check=True)
    status = ["git", "status", "--short", ".secrets", "backups", "client-settings"]
    assert subprocess.check_output(status, cwd=deployed.home, text=True) == ""


@pytest.mark.operation
@pytest.mark.parametrize("playbook", [name for name in RUNS if name not in LEFT_OUT])
def test_no_playbook_changes_a_machine(deployed, playbook):
    def read_machines():
        listing = "find /etc /root -type f ! -path '/root/.ansible/*' ! -path '/etc/ssl/*' -exec md5sum {} + | sort"
        ssh = [deployed.machines.directory / "stand_in.py", "-o", "User=root"]
        environment = {"MACHINES": str(deployed.machines.directory / "machines")}
        hosts = deployed.addresses.values()
        return [subprocess.check_output([*ssh, host, listing], env=environment, text=True) for host in hosts]

    if playbook == "restore":
        deployed.play("backup", Run())
    before = read_machines()
    assert all("/etc/aurora-cluster/credentials.json" in listing for listing in before)
    done = deployed.play(playbook, RUNS[playbook], *use_second_directory(deployed, generated=True))
    assert read_machines() == before
    if playbook not in UNCHECKED | OTHER_ERROR:
        check_refusal(done)


@pytest.mark.operation
def test_after_rotate_the_old_secrets_are_refused(deployed):
    shutil.copytree(deployed.home / ".secrets", deployed.home / "second")
    assert deployed.play("rotate", Run()).returncode == 0
    again = deployed.play("site", Run())
    assert (again.returncode, re.findall(r"changed=[1-9]", again.stdout)) == (0, []), again.stdout
    check_refusal(deployed.play("devtools", Run(), *use_second_directory(deployed)))


@pytest.mark.operation
def test_rotate_shows_a_callback_no_password(deployed):
    def read_password():
        return json.loads(deployed.run_command("two", f"cat {CREDENTIALS}"))["logins"][0][1]

    # Only without skipped hosts does a task's title have the templated arguments.
    shown = {"ANSIBLE_DISPLAY_ARGS_TO_STDOUT": "true", "ANSIBLE_DISPLAY_SKIPPED_HOSTS": "false"}
    former = read_password()
    environment = {**deployed.environment, **shown, "ANSIBLE_STDOUT_CALLBACK": "default"}
    done = deployed.machines.play(deployed.inventory, "aurora.cluster.rotate", **environment)
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr
    packed = re.findall(r"\beyIv[A-Za-z0-9+/]+=*", done.stdout)  # Base64 of JSON that begins with a path
    assert re.search(r"TASK \[Record the rotation .*files=(eyIv|\$REDACTED)", done.stdout)  # the titles are templated
    said = done.stdout + "".join(base64.b64decode(text).decode() for text in packed)
    assert [password for password in (former, read_password()) if password in said] == []


@pytest.mark.operation
def test_rotate_says_why_it_cannot_write_the_credentials(deployed):
    deployed.run_command("two", f"mount --bind --options ro {CREDENTIALS} {CREDENTIALS}")
    done = deployed.play("rotate", Run())
    deployed.run_command("two", f"umount {CREDENTIALS}")
    assert done.returncode != 0
    assert crashes(done.stdout) == []
    assert re.findall(r"^(\w+) +: ok=.* failed=1", done.stdout, re.MULTILINE) == ["two"], done.stdout[-3000:]
    assert f"Cannot write {CREDENTIALS}: " in " ".join(done.stdout.split()), done.stdout[-3000:]
    # The simulated daemons write as root.
    deployed.run_command("one", "chown -R mesos /var/lib/mesos/master; chown -R aurora /var/lib/aurora/scheduler")
    again = deployed.play("rotate", Run())
    assert again.returncode == 0, again.stdout[-3000:]


SHOP = {"uid": 2001, "secrets": {"database": "{{ lookup('aurora.cluster.password', 'shop-database') }}"}}
DATABASE = "/etc/aurora-cluster/job-roles/secrets/shop/database"
REPLACE = "aurora_cluster_replace_passwords=shop-database"


def check_success(done):
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr


def play_agent(cluster, *options):
    """Apply the agent's role in a user's second play, whose own variables declare the shop."""
    play = {"hosts": "two", "gather_facts": False, "roles": ["aurora.cluster.mesos_slave"]}
    check = {
        "include_role": {"name": "aurora.cluster._common", "tasks_from": "security/check_secrets"}
    }  # as any role does
    earlier = {"hosts": "two", "gather_facts": False, "tasks": [check]}
    plays = [earlier, {**play, "vars": {"aurora_cluster_job_roles": {"shop": SHOP}}}]
    (cluster.home / "own.yml").write_text(yaml.safe_dump(plays))
    return cluster.machines.play(cluster.inventory, cluster.home / "own.yml", *options)


@pytest.fixture
def with_shop(deployed):
    """Deploy a job's password that the second controller lacks, and return the options that declare it."""
    shutil.copytree(deployed.home / ".secrets", deployed.home / "second", ignore=shutil.ignore_patterns("shop-*"))
    (deployed.home / "shop.yml").write_text(yaml.safe_dump({"aurora_cluster_job_roles": {"shop": SHOP}}))
    check_success(play_agent(deployed))
    return "-e", f"@{deployed.home}/shop.yml"


def test_an_older_copy_changes_no_deployed_password(deployed, with_shop):
    def read_passwords():
        listing = "find /etc/aurora-cluster -type f -exec md5sum {} + | sort"
        return [deployed.run_command(host, listing) for host in deployed.addresses]

    second = use_second_directory(deployed)
    before = read_passwords()
    check_refusal(deployed.play("site", Run(), *with_shop, *second), f"would replace the secret {DATABASE} on two.")
    assert (deployed.home / "second/shop-database").exists()  # so the next run finds no file missing
    check_refusal(play_agent(deployed, *second), REPLACE)
    assert read_passwords() == before

    shutil.copy(deployed.home / ".secrets/shop-database", deployed.home / "second")
    check_success(deployed.play("rotate", Run(), *with_shop))
    rotated = read_passwords()
    check_refusal(deployed.play("rotate", Run(), *with_shop, *second), "has retired the passwords in")
    assert read_passwords() == rotated != before
    assert deployed.run_command("two", f"cat {DATABASE}") == (deployed.home / ".secrets/shop-database").read_text()


@pytest.mark.operation
def test_a_missing_password_refuses_only_the_runs_that_would_write_it(deployed, with_shop):
    options, before = (*with_shop, *use_second_directory(deployed)), deployed.run_command("two", f"cat {DATABASE}")
    for playbook in ("drain", "undrain", "aurora_scheduler"):
        check_success(deployed.play(playbook, RUNS[playbook], *options))
    check_success(deployed.play("restart", Run("-e restart_components=mesos_slave"), *options))
    check_refusal(deployed.play("plan", Run(), *options), REPLACE)

    entries = [{"name": "aurora.cluster.mesos_slave", "tasks_from": entry} for entry in ("service", "configure")]
    own = [{"hosts": "two", "gather_facts": False, "become": True, "tasks": [{"include_role": one} for one in entries]}]
    (deployed.home / "own.yml").write_text(yaml.safe_dump(own))
    done = deployed.machines.play(deployed.inventory, deployed.home / "own.yml", *options)
    assert (done.returncode != 0, REPLACE in done.stdout) == (True, True), done.stdout[-3000:]
    assert deployed.run_command("two", f"cat {DATABASE}") == before


@pytest.mark.operation
def test_passwords_change_on_purpose_and_after_a_loss(deployed, with_shop):
    file = deployed.home / ".secrets/shop-database"
    file.unlink()
    check_success(deployed.play("site", Run(), *with_shop, "-e", REPLACE))
    assert deployed.run_command("two", f"cat {DATABASE}") == file.read_text()
    file.write_text("edited\n")
    check_success(play_agent(deployed))
    assert deployed.run_command("two", f"cat {DATABASE}") == "edited"

    shutil.rmtree(file.parent)
    file.parent.mkdir()
    for name, path in {"executors": "/etc/aurora-cluster/mesos-agent-executors", file.name: DATABASE}.items():
        file.with_name(name).write_text(deployed.run_command("two", f"cat {path}"))
    check_success(deployed.play("rotate", Run(), *with_shop, "-e", "rotate_over_tasks=true"))
    assert deployed.run_command("two", f"cat {DATABASE}") == "edited"
