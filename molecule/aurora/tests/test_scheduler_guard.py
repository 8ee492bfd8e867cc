# SPDX-License-Identifier: GPL-3.0-or-later
"""The guard in the upstream scheduler of a secured cluster. The tests build on each other."""

from __future__ import annotations

import base64
import time
import urllib.error
import urllib.request

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api import wire
from conftest import CLUSTER, JOB, NAMES, all_running, leader, play, wait_for_all_schedulers

ROLE, MEMBER, ADMIN = "guarded", "gil", "ada"
PAGES = ("/quitquitquit", "/abortabortabort", "/logconfig")
CALLS = {"createJob": "description", "scheduleCronJob": "description", "replaceCronTemplate": "config"}
OWN_MODULE = "com.google.inject.servlet.ServletModule"  # it does nothing, and every release has it
STARTER = "/usr/local/lib/aurora-cluster-java"
THRIFT = "application/vnd.apache.thrift.binary"
JOBS = f"""
task = Task(processes=[Process(name='main', cmdline='id -un')], resources=Resources(cpu=0.1, ram=16*MB, disk=16*MB))
job = Job(cluster='example', role='{ROLE}', environment='prod', task=task)
jobs = [job(name='once'), job(name='yearly', cron_schedule='0 0 1 1 *')]
"""


@pytest.fixture(scope="module", autouse=True)
def variables(tmp_path_factory) -> dict[str, object]:
    secrets = tmp_path_factory.getbasetemp() / "secrets"
    wanted = {
        "aurora_cluster_security": "tls",
        "aurora_cluster_secrets_directory": str(secrets),
        "aurora_cluster_logins": {MEMBER: f"password-of-{MEMBER}"},
        "aurora_cluster_colocated_agents": True,
        "aurora_cluster_job_roles": {ROLE: {"uid": 2009, "logins": [MEMBER]}},
        "aurora_scheduler_users": {ADMIN: f"password-of-{ADMIN}, admin"},
        "aurora_scheduler_options": {"thrift_method_interceptor_modules": OWN_MODULE},
    }
    said = play("site" if secrets.exists() else "secure", **wanted)
    assert "ithout the guard" not in said
    wait_for_all_schedulers()
    return wanted


def request(name: str, path: str, body: bytes | None = None, **headers: str) -> tuple[int, bytes]:
    asked = urllib.request.Request(f"http://{CLUSTER.addresses[name]}:8081{path}", body, headers)
    try:
        with urllib.request.urlopen(asked, timeout=120) as answer:
            return answer.status, answer.read()
    except urllib.error.HTTPError as error:
        with error:
            return error.code, b""


def call(login: str, name: str, **arguments: object) -> dict:
    """Call the leader as a changed client could. The collection's clients send no such requests."""
    token = base64.b64encode(f"{login}:password-of-{login}".encode()).decode()
    headers = {"Authorization": f"Basic {token}", "Content-Type": THRIFT, "Accept": THRIFT}
    status, body = request(leader(), "/api", wire.pack(wire.Message(name, wire.CALL, 1, arguments)), **headers)
    assert status == 200
    return wire.unpack(body).values["success"]


def submit_job(name: str, role: str, role_of_task: str) -> str:
    """Return the verdict on a member's call."""
    key = {"role": role, "environment": "prod", "name": "forged"}
    task = {
        "job": {**key, "role": role_of_task},
        "owner": {"user": MEMBER},
        "tier": "preemptible",
        "container": {"mesos": {}},
        "executorConfig": {"name": "AuroraExecutor", "data": "{}"},
        "resources": [{"numCpus": 1000.0}, {"ramMb": 16}, {"diskMb": 16}],  # it would never start
    }
    job = {"key": key, "owner": {"user": MEMBER}, "instanceCount": 1, "taskConfig": task}
    if name != "createJob":
        job |= {"cronSchedule": "0 0 1 1 *", "cronCollisionPolicy": "KILL_EXISTING"}
    return call(MEMBER, name, **{CALLS[name]: job})["responseCode"]


def list_tasks(**query: object) -> set[str]:
    found = call(ADMIN, "getTasksWithoutConfigs", query=query)["result"]["scheduleStatusResult"]["tasks"]
    return {task["assignedTask"]["taskId"] for task in found}


def run_as_member(command: str) -> None:
    netrc = "".join(f"machine {name} login {MEMBER} password password-of-{MEMBER}\n" for name in NAMES)
    prepare = "umask 077; mkdir -p member; cd member; printf %%s %s >.netrc; printf %%s %s >jobs.aurora"
    CLUSTER.machine("one").check_output(f"{prepare}; HOME=$PWD timeout 600 aurora {command}", netrc, JOBS)


def pass_leadership() -> None:
    former = leader()
    CLUSTER.machine(former).check_output("systemctl kill --kill-who=main --signal=KILL aurora-scheduler")
    time.sleep(2)
    wait_for_all_schedulers()


def check_guard() -> None:
    for name in NAMES:
        assert {request(name, page, body)[0] for page in PAGES for body in (None, b"")} == {403}
    for name in CALLS:
        assert submit_job(name, ROLE, "www-data") == "INVALID_REQUEST"
        assert submit_job(name, "www-data", "www-data") == "AUTH_FAILED"
    run_as_member(f"job create --wait-until FINISHED example/{ROLE}/prod/once jobs.aurora")
    run_as_member(f"cron schedule example/{ROLE}/prod/yearly jobs.aurora")
    run_as_member(f"cron deschedule example/{ROLE}/prod/yearly")

    running, before = all_running(JOB), list_tasks()
    for query in ({"role": "nobody"}, {"limit": 0}, {"role": "www-data", "jobName": "none", "statuses": []}):
        assert call(ADMIN, "pruneTasks", query=query)["responseCode"] == "OK"
    assert list_tasks() >= before
    assert call(MEMBER, "pruneTasks", query={"role": "nobody"})["responseCode"] == "AUTH_FAILED"
    assert list_tasks(role=ROLE)
    assert call(ADMIN, "pruneTasks", query={"statuses": []})["responseCode"] == "OK"
    assert (list_tasks(role=ROLE), all_running(JOB).keys()) == (set(), running.keys())


def audit(variables: dict[str, object]) -> str:
    return CLUSTER.play("playbooks/audit.yml", variables=variables).words


def test_the_guard_holds():
    check_guard()


def test_the_guard_holds_after_a_failover():
    pass_leadership()
    check_guard()


def test_reading_needs_a_login():
    for name in NAMES:
        pages = ("/", "/scheduler", "/state", "/structdump", "/cron", "/mname", "/threads", "/unknown", "/vars/")
        assert {request(name, page)[0] for page in pages} == {401}
        assert request(name, "/api", b" " * 20_000_000)[0] == 401  # more than the sockets can hold
        assert {request(name, page)[0] for page in ("/health", "/vars", "/vars.json")} == {200}
    login = {"Authorization": "Basic " + base64.b64encode(f"{MEMBER}:password-of-{MEMBER}".encode()).decode()}
    assert [request(leader(), page, **login)[0] for page in ("/cron", "/state", "/structdump")] == [200, 403, 403]
    assert request(leader(), "/scheduler", Accept="text/html")[0] == 403  # with a link to the proxy
    assert [b"system_env_" in request(leader(), "/vars", **who)[1] for who in ({}, login)] == [False, True]
    assert [request(leader(), "/apibeta/getJobs", b"{}", **who)[0] for who in ({}, login)] == [401, 200]
    assert request(leader(), "/apibeta/getJobs", b"{}", **login, Origin="https://example.org")[0] == 415


def test_a_large_call_gets_its_redirect_or_refusal():
    follower = next(name for name in NAMES if name != leader())
    for password, status in ((f"password-of-{MEMBER}", 307), ("wrong", 401)):
        login = "Basic " + base64.b64encode(f"{MEMBER}:{password}".encode()).decode()
        assert request(follower, "/api", b" " * 20_000_000, Authorization=login)[0] == status


def test_a_module_of_the_user_is_loaded_too():
    logged = CLUSTER.machine("one").check_output("journalctl -u aurora-scheduler -o cat -g interceptor_modules: -n 1")
    assert f"[class {OWN_MODULE}, class aurora.cluster.SchedulerGuard]" in logged


def test_the_audit_finds_the_guard_and_no_open_page(variables):
    said = audit(variables)
    assert all(f"{name}: aurora_scheduler on port 8081 has loaded the guard" in said for name in NAMES), said
    assert "can stop aurora_scheduler" not in said
    assert "shows all jobs" not in said


def test_a_scheduler_without_the_guard_warns_and_gives_members_no_more_rights(variables):
    """One machine gets a Java whose compiler fails. The others open their pages, and keep the rest of the guard."""
    for name in NAMES:
        CLUSTER.machine(name).check_output("mkdir -p /opt/java/bin && ln -sf /usr/bin/java /opt/java/bin/java")
    java = '#!/bin/sh\ncase "$*" in *jdk.compiler*) echo "no compiler" >&2; exit 1;; esac\nexec /usr/bin/java "$@"\n'
    CLUSTER.machine("three").check_output(
        f"rm -r /opt/java/bin/java {STARTER}/guard && printf %%s %s >/opt/java/bin/java && chmod 755 /opt/java/bin/java",
        java,
    )
    changed = {**variables, "aurora_scheduler_java_home": "/opt/java", "aurora_scheduler_open_admin_pages": True}
    changed["aurora_scheduler_allow_unguarded"] = True
    said = play("site", **changed)
    assert "three: the guard does not compile" in said
    assert "The reason: no compiler" in said
    assert "three: the Aurora scheduler runs without the guard" in said
    assert CLUSTER.play("playbooks/site.yml", variables=changed).changes == {}
    said = audit(changed)
    assert "three: aurora_scheduler on port 8081 has not loaded the guard" in said.partition("is not secure")[2]
    assert "one: aurora_scheduler on port 8081 has loaded the guard" in said
    assert request("one", "/logconfig")[0] == 200

    verdicts = {}
    for _attempt in range(8):
        verdicts[leader() == "three"] = submit_job("createJob", ROLE, "www-data")
        if len(verdicts) == 2:
            break
        pass_leadership()
    assert verdicts == {True: "AUTH_FAILED", False: "INVALID_REQUEST"}

    said = play("site", **variables)
    assert "ithout the guard" not in said.partition("TASK [Show the plan]")[2]  # before, it is the reason for a restart
    assert "TASK [Show the plan]" in said
    assert "Without the guard" not in said  # of each warning
    assert "ithout the guard" not in play("status", **variables)
    assert request("three", "/logconfig")[0] == 403
