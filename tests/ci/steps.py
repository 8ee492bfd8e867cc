# SPDX-License-Identifier: GPL-3.0-or-later
"""What a team does with its cluster. Each step builds on the repository and the machines of the steps before it."""

from __future__ import annotations

import shutil
import subprocess
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta

from outages.certificates import sign_again

from ci.runners import DIRECTORY, NAME, ORIGIN, Runner, find_address, run_provider, ssh

SECRETS = "inventory/.secrets"
JOB = "www-data/prod/hello_web"


def run_workflow(step: str, status: int = 0, playbook: str = "site") -> tuple[Runner, str]:
    """Run the workflow on a new runner, which must leave no file that would be lost, and no lock."""
    runner = Runner().prepare()
    said = runner.run_step(step, status, playbook)
    assert runner.run("git status --porcelain; git status --porcelain --ignored inventory") == ""
    assert ssh("node1", "cat /run/aurora-cluster/lock 2>&-; :") == ""
    return runner, " ".join(said.split())


def plan() -> dict[tuple[str, str], str]:
    rows = run_workflow("Plan")[0].read("plan.json")["rows"]
    return {(row["component"], row["machine"]): row["state"] for row in rows if row["state"] != "same"}


def deploy(playbook: str = "site") -> dict:
    status = run_workflow("Deploy", playbook=playbook)[0].read("status.json")
    assert (status["healthy"], status["symptoms"]) == (True, [])
    assert "aurora.cluster.site would make no changes" in " ".join(status["text"])
    return status


def commit_secrets(options: str = "") -> str:
    operator = Runner(is_ci=False).prepare()
    said = operator.run(f"ansible-playbook aurora.cluster.secrets {options}")
    operator.push()
    return said


def commit_settings(**settings: object) -> None:
    operator = Runner(is_ci=False).clone()
    inventory = operator.read("inventory/settings.yml")
    inventory["all"]["vars"] |= settings
    operator.write("inventory/settings.yml", inventory)
    operator.push()


def commit_route() -> str:
    """Replace the route by one with a new name, and return the name."""
    name = f"shop{time.time_ns()}.example.org"
    commit_settings(cluster_balancer_routes={name: JOB})
    return name


def commit_machine(operator: Runner, name: str, group: str) -> None:
    inventory = operator.read("inventory/hosts.yml")
    inventory["aurora_cluster"]["children"][group]["hosts"][name] = {
        "ansible_host": find_address(name),
        "ansible_user": "root",
        "mesos_slave_resources": {"cpus": 1, "mem": 512, "disk": 2048},
    }
    operator.write("inventory/hosts.yml", inventory)
    shutil.copy(DIRECTORY / "known_hosts", operator.project)
    operator.push()


def check_answer(host: str) -> None:
    request = urllib.request.Request(f"http://{find_address('node1')}/", headers={"Host": host})
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as answer:
        assert answer.read().startswith(b"Hello Web")


def try_with_molecule() -> None:
    assert not ORIGIN.exists(), "the scenario has its own machine, so destroy the kept ones"
    runner = Runner().copy_sample()
    # The package cache that this starts must outlive the command.
    said = runner.run("molecule test", is_isolated=False, CLUSTER=NAME)
    assert "example is healthy" in said
    assert not DIRECTORY.exists()
    assert not (runner.project / SECRETS).exists()


def deploy_first() -> None:
    run_provider("provision", ["node1"])
    shutil.rmtree(ORIGIN, ignore_errors=True)
    subprocess.run(["git", "init", "--quiet", "--bare", "--initial-branch=main", ORIGIN], check=True)
    operator = Runner(is_ci=False).copy_sample()
    operator.run(f"git remote add origin {ORIGIN}")
    commit_machine(operator, "node1", "zookeeper")

    assert plan()["zookeeper", "node1"] == "new"
    assert "aurora.cluster.secrets" in run_workflow("Deploy", status=2)[1]
    assert ssh("node1", "ls -d /etc/aurora-cluster 2>&-; :") == ""
    commit_secrets()
    deploy()


def start_a_job() -> None:
    Runner().prepare().run("ansible-playbook aurora.cluster.hello_world")
    check_answer("any.example.org")


def change_a_route() -> None:
    name = commit_route()
    assert plan()["cluster_balancer", "node1"] == "reload"
    deploy()
    check_answer(name)


def add_a_machine() -> None:
    run_provider("provision", ["node1", "node2"])
    commit_machine(Runner(is_ci=False).clone(), "node2", "mesos_slave")
    assert "aurora.cluster.secrets" in run_workflow("Deploy", status=2)[1]
    assert "node2.crt" in commit_secrets()
    assert len(deploy()["agents"]) == 2


def count_days_left(status: dict) -> int:
    expires = datetime.fromisoformat(status["certificates"][0]["expires"])
    return (expires.date() - datetime.now(UTC).date()).days


def renew_a_certificate() -> None:
    operator = Runner(is_ci=False).prepare()
    operator.run(f'ansible-vault decrypt --output "$HOME/ca.key" {SECRETS}/ca.key && cp {SECRETS}/node2.crt ~')
    aged = sign_again(operator.top / "home/node2.crt", datetime.now(UTC) + timedelta(days=200))
    (operator.project / SECRETS / "node2.crt").write_bytes(aged)
    operator.push()

    runner, said = run_workflow("Deploy")
    assert "aurora.cluster.secrets" in said  # a warning
    assert count_days_left(runner.read("status.json")) <= 200
    assert "node2.crt" in commit_secrets()
    assert count_days_left(deploy()) > 700


def rotate_the_passwords() -> None:
    commit_secrets("-e secrets_rotate=all")
    new = Runner(is_ci=False).prepare().run(f"ansible-vault view {SECRETS}/operator").strip()
    assert new not in ssh("node1", "cat /root/.netrc")
    status = deploy("rotate")
    assert new in ssh("node1", "cat /root/.netrc")
    check_answer(next(iter(status["routes"])).replace("*", "any"))


def fail_and_correct() -> None:
    commit_settings(cluster_balancer_backend_lines=["http-request set-headr X-A b"])
    assert "failed to update cluster_balancer" in run_workflow("Deploy", status=2)[1]
    commit_settings(cluster_balancer_backend_lines=["http-request set-header X-A b"])
    deploy()


def run_two_at_once() -> None:
    name = commit_route()
    runners = [Runner().prepare(), Runner().prepare()]
    with ThreadPoolExecutor() as pool:
        said = list(pool.map(lambda runner: runner.run_step("Deploy"), runners))
    # The run that has waited finds nothing left to do.
    found = sorted(("s for the lock." in text, " reload " in text) for text in said)
    assert found == [(False, True), (True, False)], found
    assert ssh("node1", "cat /run/aurora-cluster/lock") == ""
    check_answer(name)


STEPS = {
    "molecule": try_with_molecule,
    "first": deploy_first,
    "job": start_a_job,
    "change": change_a_route,
    "machine": add_a_machine,
    "certificate": renew_a_certificate,
    "rotation": rotate_the_passwords,
    "failure": fail_and_correct,
    "two": run_two_at_once,
}
