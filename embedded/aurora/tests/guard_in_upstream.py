# SPDX-License-Identifier: GPL-3.0-or-later
"""The guard compiles and works with Debian's Java, and with the Java on PATH, which is the checkout's.

It needs a build of the upstream scheduler, so pytest takes this file only by its name, as `make long-aurora` does:

    AURORA=aurora-scheduler-0.25.0.tar pytest embedded/aurora/tests/guard_in_upstream.py
"""

import json
import shutil
import subprocess
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.modules.security_report import check_vars
from aurora.common import mesos
from conftest import get, started, until
from reading_calls import find_mark
from served import JOB, TASK, ask
from teams import (
    ARGUMENT,
    CHALLENGED,
    DASHBOARD,
    LOGINS,
    MARK,
    MARKS,
    NEIGHBOUR,
    OPERATOR,
    OUTPUT,
    OWNER,
    PACKED,
    ROLE,
    SETTINGS,
    WEB,
    check_challenge,
    check_link,
    check_neighbour,
)
from upstream import start_upstream, unpack_upstream

FILES = Path(__file__).parents[3] / "roles/aurora_scheduler/files"
JAVAS = {Path(java).resolve() for java in ("/usr/lib/jvm/default-java/bin/java", shutil.which("java"))}
ZOOKEEPER_PASSWORD = "not-for-the-journal"
JOBS = f"""
serve = Process(name="serve", cmdline="sleep 900; : {ARGUMENT}")
task = SequentialTask(processes=[Unpack("app"), serve], resources=Resources(cpu=0.1, ram=64 * MB, disk=16 * MB))
job = Job(cluster="example", role="{ROLE}", environment="prod", task=task, update_config=UpdateConfig(watch_secs=1))
check = HealthCheckerConfig(shell=ShellHealthChecker(shell_command="echo {OUTPUT[::-1]} | rev; false"))
jobs = [
    job(name="web", service=True, instances=2),
    job(name="night", cron_schedule="0 0 1 1 *"),
    job(name="sick", health_check_config=HealthCheckConfig(health_checker=check, initial_interval_secs=0, interval_secs=1)),
]
"""


@pytest.fixture(scope="module", params=sorted(JAVAS), ids=lambda java: java.parents[1].name)
def guarded(installed, request):
    with started(installed) as cluster:
        starter, logins = cluster.base / "starter", cluster.base / "shiro.ini"
        shutil.copytree(FILES, starter / "bin")
        (starter / "bin/java").write_text(f"#!/usr/bin/python3 -IB\n{(FILES / 'start_java.py').read_text()}")
        (starter / "bin/java").chmod(0o755)
        logins.write_text(LOGINS)
        program = unpack_upstream(cluster) / "bin/aurora-scheduler"
        subprocess.run(
            ["/usr/bin/python3", "-B", starter / "bin/guard_compiler.py", request.param, program], check=True
        )
        cluster.url = start_upstream(
            cluster,
            "-http_authentication_mechanism=BASIC",
            "-shiro_realm_modules=INI_AUTHNZ",
            f"-shiro_ini_path={logins}",
            "-offer_filter_duration=0secs",
            f"-zk_digest_credentials=aurora:{ZOOKEEPER_PASSWORD}",
            JAVA_HOME=str(starter),
            AURORA_JAVA_HOME=str(request.param.parents[1]),
            AURORA_ADMIN_PAGES="closed",
            **SETTINGS,
        )
        yield cluster


@pytest.fixture(scope="module")
def url(guarded):
    return guarded.url


def run_as(cluster, login, *arguments):
    (cluster.base / ".netrc").write_text("machine 127.0.0.1 login {} password {}\n".format(*login))
    (cluster.base / ".netrc").chmod(0o600)
    return cluster.aurora(*arguments)


@pytest.fixture(scope="module")
def marked(guarded):
    """A running service with an update, a cron job, and a job whose check has failed."""

    def deploy(name, *command):
        done = run_as(guarded, OPERATOR, *command, f"example/{ROLE}/prod/{name}", "jobs.aurora")
        assert done[0] == 0, done

    def list_states():
        found = ask(guarded.url, "getTasksWithoutConfigs", OPERATOR, query={"role": ROLE})["result"]
        return sorted(task["status"] for task in found["scheduleStatusResult"]["tasks"])

    guarded.start_agent()
    (guarded.base / "app").mkdir()
    (guarded.base / "app/settings.py").write_text(f"{PACKED}\n")
    (guarded.base / "jobs.aurora").write_text(JOBS)
    deploy("night", "cron", "schedule")
    deploy("sick", "job", "create")
    until("the check has failed", lambda: list_states() == ["FAILED"], 200)
    # Our executor keeps a check's output out of the status. An older one does not, so two messages stand for it.
    deploy("web", "update", "start", "--wait", f"--message={OUTPUT}")
    ask(guarded.url, "killTasks", OPERATOR, job=JOB["key"], instances=[1], message=OUTPUT)
    until("one instance is killed", lambda: list_states() == ["FAILED", "KILLED", "RUNNING"], 200)
    return guarded


def test_the_guard_is_loaded(url):
    assert json.loads(get(f"{url}/vars.json")[1])["aurora_cluster_guard_loaded"] == 1


def test_the_log_has_the_flags_but_not_the_password(guarded):
    log = (guarded.base / "upstream.log").read_text()
    assert "-zk_endpoints: " in log
    assert ZOOKEEPER_PASSWORD not in log


def test_reading_needs_a_login(url):
    assert get(f"{url}/agents")[0] == 401
    assert get(f"{url}/agents", headers={"Authorization": mesos.basic(*OWNER)})[0] == 200


def test_nobody_stops_the_scheduler_through_a_page(url):
    assert get(f"{url}/quitquitquit", b"", {"Authorization": mesos.basic(*OWNER)})[0] == 403
    assert get(f"{url}/leaderhealth")[0] == 200


def test_a_member_creates_a_job_of_the_own_role(url):
    key = {**JOB["key"], "role": "shop"}
    job = {**JOB, "key": key, "taskConfig": {**TASK, "job": key}}
    assert ask(url, "createJob", OWNER, description=job)["responseCode"] == "OK"
    tasks = ask(url, "getTasksWithoutConfigs", OPERATOR, query={"role": "shop"})["result"]["scheduleStatusResult"]
    assert len(tasks["tasks"]) == JOB["instanceCount"]


def test_another_team_finds_no_mark(marked):
    check_neighbour(marked.url)
    assert find_mark(marked.url, *NEIGHBOUR, MARK, ROLE, changes=True) == []


@pytest.mark.parametrize("mark", MARKS)
def test_the_operator_and_the_owner_find_each_mark(marked, mark):
    found = {*find_mark(marked.url, *OPERATOR, mark, ROLE)}
    assert {"/api getTasksStatus (binary)", "/api getTasksStatus (JSON)", "/apibeta/getJobUpdateDetails"} <= found
    if mark != OUTPUT:
        assert {"/apibeta/getConfigSummary", "/apibeta/getJobUpdateDiff"} <= found
        assert {"/state", f"/structdump/cron/{ROLE}/prod/night"} <= found
    assert {*find_mark(marked.url, *OWNER, mark, ROLE)} == {place for place in found if place.startswith("/api")}


def test_a_login_that_may_read_all_gets_the_dumps(marked):
    assert ARGUMENT in get(f"{marked.url}/state", headers={"Authorization": mesos.basic(*DASHBOARD)})[1]
    assert get(f"{marked.url}/state", headers={"Authorization": mesos.basic(*NEIGHBOUR)})[0] == 403


def test_the_client_shows_a_hidden_job_and_does_not_copy_it(marked):
    code, out, err = run_as(marked, NEIGHBOUR, "job", "status", f"example/{ROLE}/prod/sick")
    assert (code, "FAILED: Hidden from this login" in out) == (0, True), err
    code, _out, err = run_as(marked, NEIGHBOUR, "job", "run", WEB, "--", "true")
    assert (code != 0, "hidden from your login" in err) == (True, True), err


@pytest.mark.parametrize("page", ["vars", "vars.json", "vars.json?pretty=true"])
def test_only_a_login_reads_the_environment(url, page):
    names = ("system_env_", "jvm_prop_", "jvm_input_arguments")
    for login, shown in ((None, False), (("operator", "guess"), False), (OPERATOR, True)):
        status, text, headers = get(f"{url}/{page}", headers={"Authorization": mesos.basic(*login)} if login else {})
        assert (status, headers["WWW-Authenticate"], "jvm_uptime_secs" in text) == (200, None, True)
        assert [name in text for name in names] == [shown] * len(names)


def test_the_audit_finds_no_environment(url):
    assert check_vars("127.0.0.1", int(url.rpartition(":")[2])) == []


def test_a_browser_gets_a_link_to_the_proxy(url):
    check_link(url)


@CHALLENGED
def test_all_else_gets_the_challenge(url, path, body, headers):
    check_challenge(url, path, body, headers)
