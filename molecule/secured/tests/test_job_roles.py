# SPDX-License-Identifier: GPL-3.0-or-later
"""Job roles on a running cluster: added, changed, in conflict and removed. The tests build on each other."""

from __future__ import annotations

import base64
import json
import shlex

import pytest
from conftest import AGENTS, CLUSTER, MASTERS, ONE, OPERATOR, PASSWORDS, SCHEDULERS, ask, make_directory, task

pytestmark = pytest.mark.operation

KEY, SECRETS = "example/mill/prod/wheel", "/etc/aurora-cluster/job-roles/secrets"
FIRST, SECOND, OTHER = 'oats,"of": mia=ü', "second-of-mia", "only-of-max"
BYTES = b"grain-4711 {{ 1 }}\x00\xff\r\n"
PASSWORDS.update({("mia", FIRST.encode()), ("mia", SECOND.encode()), ("max", OTHER.encode()), ("key", BYTES)})
JOB = """
show = Process(name='show', cmdline='id -un; echo kept >/srv/mill/data; exec sleep 86400')
task = Task(processes=[show], resources=Resources(cpu=0.1, ram=32*MB, disk=16*MB))
jobs = [Service(cluster='example', role='ROLE', environment='prod', name='wheel', task=task, update_config=UpdateConfig(watch_secs=1))]
"""
INVENTORY = """
aurora_cluster_logins: {logins}
aurora_cluster_job_roles:
  mint: {{uid: 2102, logins: [max]}}
  www-data: {{uid: 33}}
"""
MILL = "  mill: {{uid: {uid}, logins: mia, directories: [/srv/mill], secrets: {{key: !!binary {key}}}}}\n"


@pytest.fixture(scope="module")
def play():
    """Run a playbook with the role mill as given, or without that role. Afterwards the scenario's own roles are back."""
    path = make_directory() / "roles.yml"

    def run(*arguments, password=FIRST, key=BYTES, uid=2101, status=0):
        logins = {"max": OTHER, **({"mia": password} if uid else {})}
        mill = MILL.format(uid=uid, key=base64.b64encode(key).decode()) if uid else ""
        path.write_text(INVENTORY.format(logins=json.dumps(logins)) + mill)
        done = CLUSTER.play(*(arguments or ["aurora.cluster.site"]), f"--extra-vars=@{path}")
        assert bool(done.status) == bool(status), done.said[-4000:]
        assert [secret for secret in ("grain-", "oats,", SECOND, OTHER) if secret in done.said] == []
        return done

    yield run
    CLUSTER.machine(ONE).run(f"aurora job killall --no-batching {KEY}")
    assert CLUSTER.play("aurora.cluster.site").status == 0
    on_agents("userdel --force mill; userdel mint; rm -rf /srv/mill")


def on_agents(command: str) -> list[str]:
    return [CLUSTER.machine(name).check_output(command) for name in AGENTS]


def list_starts() -> list[str]:
    return on_agents("systemctl show --property=InvocationID mesos-agent thermos")


def run_as(login: str, password: str, words: str):
    """Run the client with a member's login."""
    quoted = password.replace('"', '\\"')
    netrc = "".join(f'machine {name} login {login} password "{quoted}"\n' for name in SCHEDULERS)
    files = f"printf %s {shlex.quote(netrc)} >.netrc; printf %s {shlex.quote(JOB.replace('ROLE', 'mill'))} >job.aurora"
    return CLUSTER.machine(ONE).run(
        f"umask 077; mkdir -p /root/{login}; cd /root/{login}; {files}; HOME=$PWD aurora {words}"
    )


def observe(running: dict, login: str) -> int:
    return ask(running["slaveHost"], 1338, f"/task/{running['taskId']}", login)[0]


def observe_locally(running: dict, user: str) -> str:
    program = f"import http.client as h; c = h.HTTPConnection('127.0.0.1', 1338); c.request('GET', '/task/{running['taskId']}'); print(c.getresponse().status)"
    return CLUSTER.machine(running["slaveHost"]).check_output(f"cd /; runuser -u {user} -- python3 -c %s", program)


def test_the_plan_of_jobs_names_a_role_without_a_user(tmp_path):
    for role in ("nomad", "www-data"):
        (tmp_path / f"{role}.aurora").write_text(JOB.replace("ROLE", role))
    run = CLUSTER.play("aurora.cluster.jobs", "--check", variables={"jobs_from": str(tmp_path)})
    assert "the role nomad has no user on" in run.words, run.said
    assert "the role www-data" not in run.words


def test_a_new_role_restarts_no_agent_and_is_apart(play):
    starts = list_starts()
    words = play("aurora.cluster.site", "--diff", "-vvv").words
    for change in (
        "new user mill (2101)",
        "adopts the user www-data (33)",
        "new directory /srv/mill",
        "new: secret mill/key",
    ):
        assert change in words
    assert list_starts() == starts
    assert {*on_agents(f"runuser -u mill -- base64 {SECRETS}/mill/key")} == {base64.b64encode(BYTES).decode()}
    assert {*on_agents(f"runuser -u mint -- cat {SECRETS}/mill/key /srv/mill/data 2>&1 | grep -c denied")} == {"2"}

    assert run_as("max", OTHER, f"update start {KEY} job.aurora").rc != 0
    started = run_as("mia", FIRST, f"update start --wait {KEY} job.aurora")
    assert started.rc == 0, started.stderr
    running = task(KEY)
    assert [observe(running, login) for login in (f"mia:{FIRST}", f"max:{OTHER}", OPERATOR, "")] == [200, 403, 200, 401]
    assert [observe_locally(running, user) for user in ("mint", "root")] == ["401", "200"]
    assert ask(running["slaveHost"], 5051, "/state", f"mia:{FIRST}")[0] == 401


def test_a_changed_secret_restarts_nothing(play):
    starts, running = list_starts(), task(KEY)
    run = play(key=b"grain-4712")
    assert "changed: secret mill/key" in run.words
    assert {*run.changes} <= {*AGENTS}
    assert {*on_agents(f"cat {SECRETS}/mill/key")} == {"grain-4712"}
    assert (list_starts(), task(KEY)["taskId"]) == (starts, running["taskId"])
    assert play(key=b"grain-4712").changes == {}


def test_a_changed_password_takes_effect_in_one_run(play):
    starts, running = list_starts(), task(KEY)
    play(password=SECOND)
    assert (list_starts(), task(KEY)["taskId"]) == (starts, running["taskId"])
    assert [observe(running, f"mia:{password}") for password in (FIRST, SECOND)] == [401, 200]
    assert [run_as("mia", one, f"update start {KEY} job.aurora").rc == 0 for one in (FIRST, SECOND)] == [False, True]


def test_a_conflict_of_ids_is_refused_before_any_change(play):
    run = play(uid=34, status=1)
    assert "the user mill has the id 2101, not 34" in run.words
    assert run.changes == {}


def test_a_removed_login_does_not_stay_at_an_agent_unnoticed(play, tmp_path):
    running, silent = task(KEY), tmp_path / "silent.json"
    agent = running["slaveHost"]
    silent.write_text(json.dumps({"all": {"hosts": {agent: {"ansible_port": 2222}}}}))
    run = play("aurora.cluster.site", f"--inventory={silent}", uid=0, status=1)
    # Preflight already refuses a silent machine that is also a member of an ensemble.
    refusal = f"host {agent}: does not answer" if agent in MASTERS + SCHEDULERS else f"[{agent}]: UNREACHABLE"
    assert (refusal in run.words, run.changes) == (True, {}), run.said

    run = play("aurora.cluster.site", f"--limit=!{agent}", uid=0)
    assert f"logins have changed, but this run leaves out mesos_slave on {agent}" in run.words, run.said
    assert observe(running, f"mia:{SECOND}") == 200


def test_a_removed_role_loses_logins_and_secrets_and_keeps_its_data(play):
    running = task(KEY)
    assert "job role mill is removed" in play(uid=0).words
    assert {*on_agents(f"ls {SECRETS}; id -u mill")} == {"mint\nwww-data\n2101"}
    assert CLUSTER.machine(running["slaveHost"]).check_output("cat /srv/mill/data") == "kept"
    assert (observe(running, f"mia:{SECOND}"), observe_locally(running, "mint")) == (401, "401")
    assert run_as("mia", SECOND, f"job killall --no-batching {KEY}").rc != 0
    assert task(KEY)["taskId"] == running["taskId"]
