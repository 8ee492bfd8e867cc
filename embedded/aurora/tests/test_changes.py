# SPDX-License-Identifier: GPL-3.0-or-later
"""Updates and limits on a real Mesos, over a change of the leader."""

import json
import re
import signal

import pytest
from conftest import get, running_cluster, until
from served import ask

KEY = "example/www-data/test/rolling"
JOBS = """
def job(name, command, **more):
    task = Task(processes=[Process(name=name, cmdline=command)], resources=Resources(cpu=0.1, ram=32*MB, disk=16*MB))
    return Job(cluster='example', role='www-data', environment='test', name=name, task=task, **more)

jobs = [
    job('rolling', '{command}', service=True, instances=3, update_config=UpdateConfig(batch_size=1, watch_secs=3)),
    job('alone', 'sleep 300', instances=2, constraints={{'host': 'limit:1'}}),
]
"""


@pytest.fixture(scope="module")
def cluster(installed):
    """One of its own, whose history no other test counts."""
    with running_cluster(installed) as found:
        yield found


@pytest.fixture(scope="module")
def leaders(cluster):
    """Two schedulers, of which the first leads."""
    first = cluster.start_scheduler("leader", "127.0.0.16")
    until("the first scheduler leads", lambda: get(f"{first}/leaderhealth")[0] == 200)
    return first, cluster.start_scheduler("heir", "127.0.0.17")


@pytest.fixture
def run(cluster, leaders):
    def call(*arguments):
        code, out, err = cluster.aurora(*arguments)
        assert code == 0, out + err
        return out

    def write(command):
        path = cluster.base / "changes.aurora"
        path.write_text(JOBS.format(command=command))
        return path

    call.write = write
    return call


def make_first_command(cluster):
    """An instance does not end while its file `held` exists, so that a slow client still finds the update half done."""
    held = f"{cluster.base}/held" + "{{mesos.instance}}"
    return f'trap "while [ -e {held} ]; do sleep 0.2; done; exit" TERM; sleep 300 & wait'


def running(cluster, key=KEY):
    return {
        t["assignedTask"]["instanceId"]: t["assignedTask"]["taskId"]
        for t in cluster.tasks(key)
        if t["status"] == "RUNNING"
    }


def test_job_of_another_client_runs_and_is_updated(cluster, leaders):
    """With the least that a client may say of it."""
    leader, _heir = leaders
    key = {"role": "www-data", "environment": "devel", "name": "foreign"}

    def config(command):
        text = {"task": {"processes": [{"name": "say", "cmdline": command}]}}
        data = {"name": "AuroraExecutor", "data": json.dumps(text)}
        resources = [{"numCpus": 0.1}, {"ramMb": 32}, {"diskMb": 16}]
        return {"job": key, "isService": True, "executorConfig": data, "resources": resources}

    def says(text):
        answer = ask(leader, "getTasksWithoutConfigs", query={"jobKeys": [key], "statuses": ["RUNNING"]})
        ids = [task["assignedTask"]["taskId"] for task in answer["result"]["scheduleStatusResult"]["tasks"]]
        return ids and text in cluster.sandbox(ids[0], "sandbox/.logs/say/0/stdout")

    job = {"key": key, "taskConfig": config("echo hello; sleep 300"), "instanceCount": 1}
    assert ask(leader, "createJob", description=job)["responseCode"] == "OK"
    until("it says hello", lambda: says("hello"))
    request = {"taskConfig": config("echo bye; sleep 300"), "instanceCount": 1, "settings": {"updateGroupSize": 1}}
    started = ask(leader, "startJobUpdate", request=request)["result"]["startJobUpdateResult"]["key"]
    until("it says bye", lambda: says("bye"))

    def status():
        found = ask(leader, "getJobUpdateDetails", key=started)["result"]["getJobUpdateDetailsResult"]["details"]
        return found["update"]["summary"]["state"]["status"]

    until("the update is over", lambda: status() == "ROLLED_FORWARD")
    assert ask(leader, "killTasks", job=key)["responseCode"] == "OK"


def test_update_goes_on_under_another_leader(cluster, run, leaders):
    run("job", "create", "--wait-until=RUNNING", "--timeout=60", KEY, run.write(make_first_command(cluster)))
    before = running(cluster)
    (cluster.base / "held1").touch()
    said = run("update", "start", KEY, run.write("sleep 301"))
    page = re.search(r"http://\S+", said)[0]
    assert get(page.rpartition("/update/")[0])[0] == 200
    until("one instance is over", lambda: "instances done: [0]" in run("update", "info", KEY))
    cluster.stop("leader", signal.SIGKILL)
    (cluster.base / "held1").unlink()
    assert run("update", "wait", KEY).endswith("Current state ROLLED_FORWARD\n")  # the client finds the new leader
    assert get(f"{leaders[1]}/leaderhealth")[0] == 200
    after = running(cluster)
    assert (sorted(after), {*after.values()} & {*before.values()}) == ([0, 1, 2], set())
    assert "not change instances: [0-2]" in run("job", "diff", KEY, run.write("sleep 301"))


def test_update_to_what_does_not_run_is_rolled_back(cluster, run):
    code, out, err = cluster.aurora("update", "start", "--wait", KEY, run.write("exit 7"))
    assert (code, "is ROLLED_BACK\nInstance " in err) == (4, True), out + err
    until("all run again", lambda: sorted(running(cluster)) == [0, 1, 2])
    assert "not change instances: [0-2]" in run("job", "diff", KEY, run.write("sleep 301"))


def test_revert_returns_to_the_version_before(cluster, run):
    assert run("job", "revert", KEY).endswith("reverted successfully\n")
    assert "not change instances: [0-2]" in run("job", "diff", KEY, run.write(make_first_command(cluster)))


def test_instances_are_added_and_killed(cluster, run):
    run("job", "add", "--wait-until=RUNNING", f"{KEY}/0", 1)
    assert sorted(running(cluster)) == [0, 1, 2, 3]
    run("job", "kill", f"{KEY}/1-3", "--batch-size=3")
    assert sorted(running(cluster)) == [0]
    run("job", "killall", KEY)


def test_limit_keeps_tasks_apart(cluster, run):
    key = "example/www-data/test/alone"
    run("job", "create", key, run.write("sleep 300"))
    until("one runs", lambda: len(running(cluster, key)) == 1)
    (waiting,) = (task for task in cluster.tasks(key) if task["status"] == "PENDING")
    assert waiting["assignedTask"]["instanceId"] not in running(cluster, key)
    run("job", "killall", key)
