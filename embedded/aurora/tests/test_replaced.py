# SPDX-License-Identifier: GPL-3.0-or-later
"""What playbooks/replace_scheduler.yml does to this scheduler: another one takes its place and its tasks end, and it may come back later."""

import json

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import fetch, znodes
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.replacement import job_plan
from conftest import get, running_cluster, until

JOB = "example/www-data/prod/stays"
FILE = """
jobs = [Service(cluster='example', role='www-data', environment='prod', name='stays', task=Task(
  processes=[Process(name='wait', cmdline='while sleep 1; do date; done')], resources=Resources(cpu=0.1, ram=32*MB, disk=16*MB)))]
"""


@pytest.fixture(scope="module")
def cluster(installed):
    with running_cluster(installed) as found:
        (found.base / "stays.aurora").write_text(FILE)
        yield found


def start(cluster, name):
    url = cluster.start_scheduler(name, "127.0.0.11")
    until("the scheduler leads", lambda: get(f"{url}/leaderhealth")[0] == 200)
    return url


def test_its_tasks_end_when_another_one_has_taken_its_place(cluster):
    url = start(cluster, "first")
    assert cluster.aurora("job", "create", "--wait-until=RUNNING", JOB, "stays.aurora")[0] == 0
    assert get(f"{url}/apibeta/performBackup", b"{}", {"Content-Type": "application/json"})[0] == 200
    plan = job_plan(str(max((cluster.base / "backups").glob("scheduler-backup-*"))), "java")
    assert plan["lines"][1].split() == ["www-data/prod/stays", "move", "1", "task", "will", "be", "restarted"]
    cluster.stop("first")
    until("its session ends", lambda: get(f"http://127.0.0.2:{cluster.master_port}/state")[0] == 200)

    def frameworks(kind):
        state = json.loads(get(f"http://127.0.0.2:{cluster.master_port}/state")[1])
        return {framework["id"]: len(framework["tasks"]) for framework in state[kind]}

    assert frameworks("frameworks") == {plan["framework"]: 1}
    post = {"type": "TEARDOWN", "teardown": {"framework_id": {"value": plan["framework"]}}}
    asked = ("127.0.0.2", cluster.master_port, "/api/v1", 10, post)
    assert fetch.fetch(*asked)[0] in (200, 202)
    until("Mesos has ended its tasks", lambda: plan["framework"] in frameworks("completed_frameworks"))
    assert fetch.fetch(*asked)[0] == 400  # as after a run that was cut off


def test_it_begins_without_jobs_when_its_nodes_are_deleted(cluster):
    with znodes.connect(cluster.zk) as session:
        assert znodes.delete_below(session, "/aurora/replicated-log") > 0
        assert session.children("/aurora/replicated-log") == []
        assert znodes.delete_below(session, "/aurora/nothing") == 0
    start(cluster, "again")
    assert cluster.tasks(JOB) == []
    assert cluster.aurora("job", "create", "--wait-until=RUNNING", JOB, "stays.aurora")[0] == 0
