# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook jobs with the packaged client, which asks a scheduler's HTTP; Mesos is a double that obeys."""

import json
import os
import sys
import threading
from types import SimpleNamespace

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret
from aurora.scheduler import flags, security
from conftest import REPO, words
from run_ansible import run_ansible
from test_commands import World
from test_scheduler import SERVICE, Memory

JOB = """
run = Process(name='run', cmdline='sleep {seconds} # {{{{version}}}}')
task = Task(processes=[run], resources=Resources(cpu=0.1, ram=1*MB, disk=1*MB))
jobs = [
    Service(cluster='{cluster}', role='www-data', environment='prod', name='{name}', instances=2, task=task,
            update_config=UpdateConfig(watch_secs=0))
]
"""


@pytest.fixture
def world(aurora):
    from aurora.common import web

    options = flags.parse(words(initial_flapping_task_delay="1ms"))[0]
    made = World(aurora.scheduler.Scheduler(options, Memory(), None, "h", "http://h/scheduler"))
    program = SimpleNamespace(state="ACTIVE", scheduler=made.scheduler, flags=options, realm=None)
    made.program = program
    server = web.Server(("127.0.0.1", 0), type("Handler", (aurora.api.Api,), {"program": program}))
    made.url = program.url = f"http://127.0.0.1:{server.server_port}"
    ended = threading.Event()

    def turn():
        while not ended.wait(0.1):
            with made.scheduler.changing():
                made.turn()

    for target in (server.serve_forever, turn):
        threading.Thread(target=target, daemon=True).start()
    yield made
    ended.set()
    server.shutdown()


@pytest.fixture
def play(installed, world, tmp_path):
    """aurora.cluster.jobs with the files in tmp_path/jobs, on a scheduler that wants a login: (exit code, what it said)."""
    (tmp_path / "shiro.ini").write_text("[users]\nann = secret, all\n[roles]\nall = *\n")
    options = words(http_authentication_mechanism="BASIC", shiro_ini_path=tmp_path / "shiro.ini")
    world.program.realm = security.realm(flags.parse(options)[0])
    (tmp_path / ".netrc").write_text("machine 127.0.0.1 login ann password secret\n")
    (tmp_path / "clusters.json").write_text(json.dumps([{"name": "example", "scheduler_uri": world.url}]))
    host = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable, "ansible_become": False}
    host["aurora_scheduler_options"] = {"max_tasks_per_job": 10, "backup_dir": "{{ aurora_scheduler_data_dir }}/b"}
    groups = {name: {"hosts": {"here": host}} for name in ("devtools", "aurora_scheduler")}
    (tmp_path / "inventory.json").write_text(json.dumps({"aurora_cluster": {"children": groups}}))
    (tmp_path / "jobs").mkdir()
    environment = {**os.environ, "AURORA_CONFIG_ROOT": str(tmp_path), "ANSIBLE_NOCOLOR": "1", "HOME": str(tmp_path)}
    environment["ANSIBLE_STDOUT_CALLBACK"] = "ansible.builtin.default"  # with what each task did
    environment |= {"ANSIBLE_CONFIG": str(REPO / "ansible.cfg"), "PATH": f"{installed}/usr/bin:{os.environ['PATH']}"}

    def run(*arguments, playbook=REPO / "playbooks/jobs.yml", **variables):
        given = {"jobs_from": "jobs", "jobs_bind": "version=1", "jobs_user": "root", **variables}
        command = ["ansible-playbook", "-i", "inventory.json", playbook, "-e", json.dumps(given), *arguments]
        done = run_ansible(command, cwd=tmp_path, env=environment)
        return done.returncode, done.stdout + done.stderr

    def write(name="web", file=None, seconds=60, cluster="example"):
        text = JOB.format(name=name, seconds=seconds, cluster=cluster)
        (tmp_path / "jobs" / f"{file or name}.aurora").write_text(text)

    run.write, run.directory = write, tmp_path / "jobs"
    return run


@pytest.mark.beyond_core
def test_a_hidden_job_is_listed_and_not_deployed(play, world):
    play.write("web")
    for name in ("web", "other"):
        world.scheduler.create({**SERVICE, "job": {**SERVICE["job"], "name": name}}, 1)
    realm = world.program.realm
    realm.closes_reading = realm.hides_other_roles = True
    realm.permissions["ann"] = []
    code, said = play()
    assert (code != 0, "hidden from your login" in said, "not in any job file" in said) == (True, True, True), said


def test_a_plan_is_shown_and_then_carried_out(play, world, tmp_path):
    play.write("web")
    play.write("west", cluster="west")
    code, said = play("--check", jobs_detailed_exitcode=True, jobs_plan_file="plan.json", jobs_bind="version=a=1,b=2")
    assert ("no job file has {{b}}" in said, "no job file has {{version}}" in said) == (True, False), said
    assert (code, world.states("web")) == (2, {}), said
    assert "www-data/prod/web  service  create" in said
    assert "skipped 1 job for cluster west" in said
    kept = json.loads((tmp_path / "plan.json").read_text())
    assert [(row["key"], row["state"], row["file"]) for row in kept["plan"]] == [
        ("www-data/prod/web", "create", "web.aurora")
    ]
    code, said = play()
    assert (code, world.states("web")) == (0, {0: "RUNNING", 1: "RUNNING"}), said
    assert "www-data/prod/web  service  done   running, 2 of 2" in said
    code, said = play("--check", jobs_detailed_exitcode=True)
    assert (code, "1 in total: 1 same." in said) == (0, True), said


def test_a_quota_and_a_cron_job_are_deployed(play, world):
    (play.directory / "quota.aurora").write_text("quotas = {'www-data': Resources(cpu=4, ram=2 * GB, disk=10 * GB)}\n")
    night = JOB.format(name="night", seconds=1, cluster="example")
    night = night.replace("Service(", "Job(cron_schedule='0 3 29 2 *', tier='preferred', ")
    (play.directory / "night.aurora").write_text(night)
    code, said = play()
    assert code == 0, said
    assert world.scheduler.quotas.known == {"www-data": {"numCpus": 4, "ramMb": 2048, "diskMb": 10240}}
    assert [*world.scheduler.crons.known] == ["www-data/prod/night"]
    (play.directory / "more.aurora").write_text(night.replace("night", "more").replace("cpu=0.1", "cpu=2"))
    code, said = play()
    assert (code, "exceeds the quota of www-data: CPU 4.2 of 4" in said, "2 same" in said) == (2, True, True), said


def test_nothing_changes_with_an_error_in_one_file(play, world):
    play.write("web")
    (play.directory / "other.aurora").write_text("jobs = []\njobs += unknown\n")
    code, said = play()
    assert (code, world.states("web")) == (2, {}), said
    assert "- other.aurora, line 2: NameError: name 'unknown' is not defined" in said
    code, said = play(jobs_from="nowhere")
    assert (
        code,
        f"Nothing has been changed. {play.directory.parent}/nowhere not found on the controller." in said,
    ) == (2, True)


@pytest.mark.beyond_core
def test_a_secret_is_hidden_after_a_job_file_has_changed_it(play, tmp_path):
    play.write("web")
    assert play()[0] == 0
    text = JOB.format(name="web", seconds="%s %s", cluster="example")
    text = text.replace("}}')", "}}' % (base64.b64encode(url.encode()).decode(), url[9:16]))")
    (play.directory / "web.aurora").write_text(f"import base64, os\nurl = os.environ['DATABASE']\n{text}")
    given = {"jobs_environment": {"DATABASE": "db://ann:hunter2@host"}, "jobs_bind": "version=beta"}
    code, said = play("--check", "-v", jobs_plan_file="plan.json", **given)
    assert (code, '"sleep (hidden) (hidden) # beta"' in said, '"sleep 60 # 1"' in said) == (0, True, True), said
    assert "hunter2" not in said + (tmp_path / "plan.json").read_text()


def test_secrets_are_hidden_and_an_old_plan_does_not_stay(play, tmp_path):
    def write_secrets(word):
        (tmp_path / "vault.yml").write_bytes(vault.encrypt(f"kept: in-file-{word}\n"))
        inline = json.dumps(vault.encrypt(f"inline-{word}").decode())
        (tmp_path / "bind.yml").write_text(
            f"jobs_bind: {{a: '{{{{ kept }}}}', b: !vault {inline}, token: named-{word}, version: '{{{{ v }}}}'}}"
        )

    vault = VaultLib([("default", VaultSecret(b"password"))])
    (tmp_path / "password").write_text("password")
    options = ("--vault-password-file=password", "-e", "@vault.yml", "-e", "@bind.yml")
    text = JOB.format(name="web", seconds="{{a}} {{b}} {{token}}", cluster="example")
    (play.directory / "web.aurora").write_text(text)
    write_secrets("s3cret")
    code, said = play(*options, v="1.0")
    assert code == 0, said
    for word, old in (("s3cret", '"sleep (secret) (secret) (secret) # 1.0"'), ("s3cret-2", '"cmdline": (secret)')):
        write_secrets(word)
        code, said = play(*options, "--check", "-v", v="1.1", jobs_plan_file="plan.json")
        assert (code, old in said, "(secret) (secret) (secret) # 1.1" in said) == (0, True, True), said
        assert "s3cret" not in said + (tmp_path / "plan.json").read_text()
    assert (tmp_path / "plan.json").stat().st_mode & 0o777 == 0o600
    (play.directory / "web.aurora").write_text(text.replace("instances=2", "instances='{{token}}'"))
    code, said = play(*options, v="1.1", jobs_plan_file="plan.json")
    assert (code, "(secret)" in said, "s3cret" in said, (tmp_path / "plan.json").exists()) == (2, True, False, False), (
        said
    )
    code, said = play(jobs_plan_file="out/plan.json")
    assert (code, "jobs_plan_file: cannot write out/plan.json" in said) == (2, True), said


def test_a_failed_job_fails_the_next_run_too(play, world):
    world.fate = lambda _task: "TASK_FAILED"
    (play.directory / "a.aurora").write_text(
        JOB.format(name="a", seconds=1, cluster="example").replace("Service", "Job")
    )
    for expected in ("2 of 2 instances failed", "Nothing has been changed. These jobs have failed"):
        code, said = play()
        assert (code, expected in said) == (2, True), said
