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
from aurora.common import mesos
from conftest import get, started
from served import JOB, TASK, ask
from upstream import start_upstream, unpack_upstream

FILES = Path(__file__).parents[3] / "roles/aurora_scheduler/files"
JAVAS = {Path(java).resolve() for java in ("/usr/lib/jvm/default-java/bin/java", shutil.which("java"))}
OPERATOR, MEMBER = ("operator", "first"), ("ann", "second")
LOGINS = """[users]
operator = first, admin
ann = second, shop
[roles]
admin = *
shop = thrift.AuroraSchedulerManager:createJob:shop
"""


@pytest.fixture(scope="module", params=sorted(JAVAS), ids=lambda java: java.parents[1].name)
def url(installed, request):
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
        yield start_upstream(
            cluster,
            "-http_authentication_mechanism=BASIC",
            "-shiro_realm_modules=INI_AUTHNZ",
            f"-shiro_ini_path={logins}",
            JAVA_HOME=str(starter),
            AURORA_JAVA_HOME=str(request.param.parents[1]),
            AURORA_READING="closed",
            AURORA_ADMIN_PAGES="closed",
        )


def test_the_guard_is_loaded(url):
    assert json.loads(get(f"{url}/vars.json")[1])["aurora_cluster_guard_loaded"] == 1


def test_reading_needs_a_login(url):
    assert get(f"{url}/agents")[0] == 401
    assert get(f"{url}/agents", headers={"Authorization": mesos.basic(*MEMBER)})[0] == 200


def test_nobody_stops_the_scheduler_through_a_page(url):
    assert get(f"{url}/quitquitquit", b"", {"Authorization": mesos.basic(*MEMBER)})[0] == 403
    assert get(f"{url}/leaderhealth")[0] == 200


def test_a_member_creates_a_job_of_the_own_role(url):
    key = {**JOB["key"], "role": "shop"}
    job = {**JOB, "key": key, "taskConfig": {**TASK, "job": key}}
    assert ask(url, "createJob", MEMBER, description=job)["responseCode"] == "OK"
    tasks = ask(url, "getTasksWithoutConfigs", OPERATOR, query={"role": "shop"})["result"]["scheduleStatusResult"]
    assert len(tasks["tasks"]) == JOB["instanceCount"]
