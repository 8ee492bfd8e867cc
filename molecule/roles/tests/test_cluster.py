# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook of docs/own-playbooks.md, with TLS and secrets under Ansible Vault. The tests build on each other.

The first run is in a lasting checkout. Each other run is a job of ansible-runner in a fresh clone, as in AWX.
"""

from __future__ import annotations

import contextlib
import json
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from balancer import KazooClient
from conftest import MACHINES, NAMES, REACH, ask_zookeepers, read_play, read_samples, read_starts, write
from leaders import Daemons, Watch, wait_for
from scenario import PLAIN, ROOT, Run

pytestmark = pytest.mark.operation
HOME = MACHINES.state / "user"
CHECKOUT = HOME / "checkout"
ENVIRONMENT = {"ANSIBLE_VAULT_PASSWORD_FILE": f"{HOME}/password", "ANSIBLE_COLLECTIONS_PATH": f"{ROOT}/collections"}
ROLES = ("zookeeper", "mesos_master", "mesos_slave", "aurora_scheduler", "devtools")
UNITS = ("zookeeper", "mesos-master", "mesos-agent", "thermos", "aurora-scheduler")
CHANGES = {
    "zookeeper_sync_limit": 7,
    "mesos_master_options": {"max_completed_frameworks": 40},
    "mesos_slave_options": {"gc_delay": "3days"},
    "mesos_slave_observer_options": {"polling_interval_secs": 7},
    "aurora_scheduler_options": {"max_saved_backups": 40},
}


def commit():
    subprocess.run(["git", "add", "--all"], cwd=CHECKOUT, check=True)
    author = ["-c", "user.name=test", "-c", "user.email=test@example.org"]
    subprocess.run(["git", *author, "commit", "--quiet", "--allow-empty", "--message=change"], cwd=CHECKOUT, check=True)


@pytest.fixture(scope="module")
def run_job(tmp_path_factory):
    runner = tmp_path_factory.mktemp("runner")
    pip = [sys.executable, "-m", "pip", "install", "--quiet", "--no-deps", "--target", runner]
    subprocess.run([*pip, "--requirement", Path(__file__).parents[1] / "runner.txt"], check=True)

    def run(playbook="cluster.yml"):
        commit()
        with tempfile.TemporaryDirectory() as job:
            subprocess.run(["git", "clone", "--quiet", CHECKOUT, f"{job}/project"], check=True)
            shutil.copytree(f"{job}/project/inventory", f"{job}/inventory", ignore=shutil.ignore_patterns(".secrets"))
            done = subprocess.run(
                [sys.executable, "-m", "ansible_runner", "run", job, "--playbook", playbook],
                env={**PLAIN, **ENVIRONMENT, "PYTHONPATH": str(runner), "ANSIBLE_NOCOLOR": "1"},
                capture_output=True,
                text=True,
                check=False,
            )
            discarded = subprocess.check_output(["git", "status", "--short"], cwd=f"{job}/project", text=True)
        assert discarded == ""
        return Run.read(done.returncode, done.stdout + done.stderr)

    return run


def count_answers(daemons, path):
    count = 0
    for name in NAMES:
        with contextlib.closing(daemons.connect(name)) as connection:
            count += daemons.ask(connection, path) is not None
    return count


def read_outages(unit):
    """Return from when until when each member was last stopped, in this order."""
    asked = f"systemctl show --property=ActiveExitTimestampMonotonic --value {unit}"
    return sorted(
        (int(MACHINES.machine(name).check_output(asked)), end, name) for name, end in read_starts(unit).items()
    )


@contextlib.contextmanager
def record(*questions):
    """Ask each question again and again. Yield a list of answers for each."""
    done, answers = threading.Event(), [[] for _question in questions]

    def follow(question, found):
        while not done.wait(0.5):
            found.append(question())

    with ThreadPoolExecutor(len(questions)) as pool:
        threads = [pool.submit(follow, *pair) for pair in zip(questions, answers, strict=False)]
        try:
            yield answers
        finally:
            done.set()
        for thread in threads:
            thread.result()


def test_the_first_run_creates_the_cluster_and_its_encrypted_secrets():
    inventory, playbook = read_samples("docs/own-playbooks.md", "Use the roles")
    [paths] = read_samples("docs/ci.md", "AWX")
    write(HOME / "password", "open sesame\n")
    write(CHECKOUT / "ansible.cfg", "[defaults]\ninventory = inventory/hosts.yml\n[connection]\npipelining = true\n")
    write(CHECKOUT / "cluster.yml", playbook)
    write(CHECKOUT / "inventory/hosts.yml", inventory)
    write(CHECKOUT / "inventory/group_vars/all/secrets.yml", f"{paths}aurora_cluster_secrets_encrypted: true\n")
    write(CHECKOUT / "inventory/group_vars/all/reach.json", json.dumps(REACH))
    subprocess.run(["ln", "-sfn", ROOT / ".cache/packages", CHECKOUT / "packages"], check=True)
    subprocess.run(["git", "init", "--quiet", CHECKOUT], check=True)
    run = MACHINES.play("cluster.yml", cwd=CHECKOUT, timeout=3600, **ENVIRONMENT)
    assert run.status == 0, run.said
    commit()
    kept = subprocess.check_output(["git", "ls-files", "inventory/.secrets"], cwd=CHECKOUT, text=True).split()
    secrets = [name for name in kept if not name.endswith((".crt", ".gitignore", "/.inventory"))]
    assert (CHECKOUT / "inventory/.secrets/.inventory").read_text() == "hosts.yml\nexample\n"
    assert "inventory/.secrets/operator" in secrets
    assert [name for name in secrets if not (CHECKOUT / name).read_text().startswith("$ANSIBLE_VAULT")] == []


def test_a_job_runs():
    job = (ROOT / "playbooks/files/hello_world.aurora").read_text()
    node = MACHINES.machine("node1")
    node.check_output("printf %%s %s >hello.aurora && aurora job create example/www-data/prod/hello hello.aurora", job)
    masters = Daemons(MACHINES, "master")
    assert masters.trust
    wait_for("a task", lambda: masters.read_state()[0])


def test_a_setting_of_every_daemon_changes_while_a_quorum_serves(run_job):
    masters, schedulers = Daemons(MACHINES, "master"), Daemons(MACHINES, "scheduler")
    tasks_and_agents, before = masters.read_state(), {unit: read_starts(unit) for unit in UNITS}
    [leader] = [name for name, mode in ask_zookeepers().items() if mode == "leader"]
    write(CHECKOUT / "inventory/group_vars/all/changes.json", json.dumps(CHANGES))
    questions = ask_zookeepers, lambda: count_answers(masters, "/health"), lambda: count_answers(schedulers, "/health")
    with Watch(masters) as leading, record(*questions) as (modes, masters_up, schedulers_up):
        run = run_job()
    assert run.status == 0, run.said
    for unit in UNITS:
        moments = [moment for outage in read_outages(unit) for moment in outage[:2]]
        assert max(before[unit].values()) < moments[0], unit
        assert moments == sorted(moments), unit
    assert (read_outages("zookeeper")[-1][2], leading.find_overlaps()) == (leader, [])
    assert min(masters_up + schedulers_up) == 2
    # No ZooKeeper server serves during the one election, which follows the leader's restart.
    quorum = "".join("+" if sum(map(bool, found.values())) >= 2 else " " for found in modes)
    assert len(quorum.split()) in (1, 2), quorum
    print(
        f"ZooKeeper's election: {quorum.count(' ')} of {len(quorum)} samples. No leading master: {leading.list_gaps()} s"
    )
    assert tasks_and_agents[0]
    assert masters.read_state() == tasks_and_agents


def test_a_third_run_changes_nothing(run_job):
    before = [read_starts(unit) for unit in UNITS]
    run = run_job()
    assert (run.status, run.changes, [read_starts(unit) for unit in UNITS]) == (0, {}, before), run.said


def test_zookeeper_does_not_leave_the_port_that_the_masters_know():
    run = MACHINES.play("cluster.yml", variables={"zookeeper_client_port": 2182}, cwd=CHECKOUT, **ENVIRONMENT)
    assert (run.status, run.changes, "would lose ZooKeeper" in run.words) == (2, {}, True), run.said


def test_a_member_that_is_down_starts_first_and_the_leader_restarts_last(run_job):
    masters = Daemons(MACHINES, "master")
    tasks = masters.read_state()[0]
    with Watch(masters) as leading:
        leader = leading.terms[leading.find_leader()].machine
    follower, down = (name for name in NAMES if name != leader)
    MACHINES.machine(down).check_output("systemctl stop mesos-master")
    write(CHECKOUT / "inventory/group_vars/all/changes.json", json.dumps({**CHANGES, "mesos_master_options": {}}))
    write(CHECKOUT / "masters.yml", read_play("mesos_master"))
    run = run_job("masters.yml")
    assert (run.status, sorted(NAMES, key=read_starts("mesos-master").get)) == (0, [down, follower, leader]), run.said
    wait_for("the same tasks", lambda: masters.read_state()[0] == tasks)


CUT_TRANSACTION = """
import pathlib, struct
for log in pathlib.Path("/var/lib/zookeeper/version-2").glob("log.*"):
    data, at = log.read_bytes(), 16
    while at + 12 <= len(data) and (length := struct.unpack_from(">8xi", data, at)[0]):
        if b"/kept/10" in data[at : at + length + 13]:
            log.write_bytes(data[:at] + data[at + length + 13 :])
        at += length + 13
"""


@contextlib.contextmanager
def connect_to(name):
    known = json.loads(MACHINES.machine(name).check_output("cat /etc/aurora-cluster/credentials.json"))
    login = ("digest", f"super:{known['zookeeper']['super']}")  # the root node is closed
    client = KazooClient(f"{MACHINES.addresses[name]}:2181", timeout=60, auth_data=[login])
    client.start(200)
    with contextlib.closing(client):
        yield client
        client.stop()


def test_a_stopped_server_with_a_gap_gets_one_verdict_and_a_way_out():
    def play(*words):
        return MACHINES.play(*words, cwd=CHECKOUT, timeout=3600, **ENVIRONMENT)

    broken = next(name for name, mode in ask_zookeepers().items() if mode == "follower")
    with connect_to(broken) as client:
        for number in range(21):
            client.create(f"/kept/{number}", makepath=True)
    MACHINES.machine(broken).check_output("systemctl stop zookeeper && python3 -c %s", CUT_TRANSACTION)
    write(CHECKOUT / "inventory/group_vars/all/tick.yml", "zookeeper_tick_time: 2500\n")
    verdicts = set()
    for playbook in ("aurora.cluster.site", "cluster.yml"):
        run = play(playbook)
        verdict = re.search(
            rf"zookeeper on {broken}: would start .*? Run: .*?ansible-playbook (.*?reinit=\w+)", run.words
        )
        assert (run.status, run.changes, bool(verdict)) == (2, {}, True), run.said
        verdicts.add(verdict.group(0, 1))
    [(_text, command)] = verdicts
    for words in (shlex.split(command), ["cluster.yml"], ["aurora.cluster.hello_world"]):
        run = play(*words)
        assert run.status == 0, run.said
    for name in NAMES:
        with connect_to(name) as client:
            assert len(client.get_children("/kept")) == 21
        journal = MACHINES.machine(name).check_output(
            "journalctl --unit=zookeeper | grep 'tickTime set to' | tail -n 1"
        )
        assert journal.endswith("2500")


def test_the_sample_of_each_readme_runs_as_printed(run_job):
    services = {"cluster_balancer": "cluster-balancer", "cluster_monitoring": "cluster-prometheus"}
    groups = {role: {"hosts": {"node3": None}} for role in services}
    routes = {"cluster_balancer_routes": {"*": "www-data/prod/hello_web"}}
    write(CHECKOUT / "inventory/services.yml", json.dumps({"aurora_cluster": {"children": groups, "vars": routes}}))
    write(CHECKOUT / "samples.yml", "".join(map(read_play, [*ROLES, *services])))
    run = run_job("samples.yml")
    assert run.status == 0, run.said
    assert [
        unit for unit in (*UNITS, *services.values()) if not MACHINES.machine("node3").service(unit).is_running
    ] == []
