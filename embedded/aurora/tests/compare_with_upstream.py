# SPDX-License-Identifier: GPL-3.0-or-later
"""The same calls go to the embedded and to the upstream scheduler, on loopback. Their verdicts, and what they then hold, must agree.

It needs a build of the upstream scheduler, so pytest takes this file only by its name, as `make long-aurora` does:

    AURORA=aurora-scheduler-0.25.0.tar pytest embedded/aurora/tests/compare_with_upstream.py

Only the test of releases has an agent. Elsewhere, tasks stay PENDING, and nothing changes between two calls.
"""

import json
import time

import pytest
from conftest import get, started, until
from seeded_calls import NAMES, UPDATE_CHANGES, Calls
from served import JOB, TASK, ask
from test_no_effect import CHECKS
from upstream import start_upstream

SEEDS, LENGTH = range(12), 80
ENDED_BY_ITSELF = ("ROLLED_FORWARD", "ROLLED_BACK")
SERVICE = """
task = Task(processes=[Process(name="main", cmdline="true")], resources=Resources(cpu=0.1, ram=16 * MB, disk=16 * MB))
jobs = [Service(cluster="example", role="twice", environment="prod", name="web", task=task)]
"""
RELEASE = """
main = Process(name="main", cmdline="sleep {{version}}")
task = Task(processes=[main], resources=Resources(cpu=0.1, ram=64 * MB, disk=16 * MB))
pace = UpdateConfig(watch_secs="{{watch}}", batch_size=3)
jobs = [Service(cluster="example", role="nobody", environment="prod", name="web", task=task, instances="{{count}}", update_config=pace)]
"""


@pytest.fixture(scope="module")
def upstream(installed):
    with started(installed) as cluster:
        cluster.url = start_upstream(cluster, "-cron_start_initial_backoff=10ms")
        yield cluster


def read_amounts(resources):
    return {name: amount for resource in resources for name, amount in resource.items() if amount}


def read_config(config):
    return config["tier"], config["isService"], read_amounts(config["resources"]), config["executorConfig"]["data"]


def read_groups(groups):
    spans = [span for group in groups for span in group["instances"]]
    return sorted(i for span in spans for i in range(span["first"], span["last"] + 1))


class Side:
    """One of the two schedulers, and what it holds for one role."""

    def __init__(self, url, role):
        self.url, self.role = url, role
        self.latest = {}  # job name -> the id of its latest update
        self.born = {}  # task id -> the number of the call that made the task

    def read(self, call, **arguments):
        answer = ask(self.url, call, **arguments)
        assert answer["responseCode"] == "OK", answer
        (result,) = answer["result"].values()
        return result

    def judge(self, call, arguments):
        """Make a call, and return its verdict. The words of a refusal may differ."""
        if call in UPDATE_CHANGES:
            arguments = {"key": {**arguments, "id": self.latest.get(arguments["job"]["name"], "none")}}
        answer = ask(self.url, call, **arguments)
        self.said = answer["details"]
        verdict, result = answer["responseCode"], answer.get("result") or {}
        if verdict == "OK" and "startJobUpdateResult" in result:
            key = result["startJobUpdateResult"]["key"]
            self.latest[key["job"]["name"]] = key["id"]
        if diff := result.get("getJobUpdateDiffResult"):
            return verdict, {name: read_groups(groups) for name, groups in diff.items()}
        return verdict, [*result]

    def look(self, number):
        found = {}
        for task in self.read("getTasksStatus", query={"role": self.role})["tasks"]:
            assigned = task["assignedTask"]
            born = self.born.setdefault(assigned["taskId"], number)
            name = f"task {assigned['task']['job']['name']}/{assigned['instanceId']} {task['status']}"
            found[name] = born, read_config(assigned["task"])
        for job in self.read("getJobs", ownerRole=self.role)["configs"]:
            if job.get("cronSchedule"):
                template = job["cronSchedule"], job["cronCollisionPolicy"], job["instanceCount"]
                found[f"cron {job['key']['name']}"] = template, read_config(job["taskConfig"])
        for update in self.read("getJobUpdateSummaries", jobUpdateQuery={"role": self.role})["updateSummaries"]:
            if update["key"]["id"] in self.latest.values():
                found[f"update {update['key']['job']['name']}"] = update["state"]["status"]
        for name, amounts in self.read("getQuota", ownerRole=self.role).items():
            found[name] = read_amounts(amounts["resources"])
        return found


def count_triggers(url):
    return json.loads(get(f"{url}/vars.json")[1]).get("cron_job_triggers", 0)


@pytest.mark.parametrize("seed", SEEDS)
def test_both_schedulers_give_the_same_verdicts(server, upstream, seed):
    calls = Calls(seed)
    ours, theirs = Side(server.url, calls.role), Side(upstream.url, calls.role)
    held = {}
    for number, (call, arguments) in enumerate(calls.make_sequence(LENGTH)):
        triggers = count_triggers(upstream.url) if call == "startCronJob" else None
        verdict, wanted = ours.judge(call, arguments), theirs.judge(call, arguments)
        print(number, call, json.dumps(arguments), wanted)
        if call == "abortJobUpdate" and held.get(f"update {arguments['job']['name']}") in ENDED_BY_ITSELF:
            assert (verdict[0], wanted[0]) == ("OK", "INVALID_REQUEST")  # 1.0.0 accepted this, and it changes nothing
        else:
            assert verdict == wanted, f"{call}: {ours.said}, but upstream: {theirs.said}"
        # The upstream scheduler starts runs and changes instances after its answer.
        if triggers is not None and wanted[0] == "OK":
            until("the trigger", lambda before=triggers: count_triggers(upstream.url) > before)
        for _step in range(4):
            with server.scheduler.changing():
                server.scheduler.tick()
        held, deadline = ours.look(number), time.monotonic() + 60
        while (wanted := theirs.look(number)) != held and time.monotonic() < deadline:
            time.sleep(0.05)
        assert held == wanted, f"after {call}"


def test_only_the_upstream_scheduler_limits_a_role_without_a_quota(server, upstream):
    job = {**JOB, "taskConfig": {**TASK, "tier": "preferred"}}
    verdicts = [ask(url, "createJob", description=job)["responseCode"] for url in (server.url, upstream.url)]
    assert verdicts == ["OK", "INVALID_REQUEST"]


def test_our_client_does_not_prune_running_tasks(upstream):
    """This scheduler has no guard, so it takes a pruning without matches for one of all tasks."""
    key = {"role": "other", "environment": "prod", "name": NAMES[0]}
    job = {**JOB, "key": key, "taskConfig": {**TASK, "job": key}}
    assert ask(upstream.url, "createJob", description=job)["responseCode"] == "OK"
    said = upstream.aurora("prune_tasks", "--role=blog", "example", command="usr/bin/aurora-admin")
    assert said[:2] == (0, "No tasks to prune.\n"), said
    assert len(upstream.tasks(f"example/other/prod/{NAMES[0]}")) == JOB["instanceCount"]


def test_an_update_that_is_asked_for_again_is_not_called_done(server, upstream, tmp_path):
    """The schedulers differ here, and the embedded one keeps the refusal of 1.0.0. Our client fails with both."""
    config = {**TASK, "job": {"role": "twice", "environment": "prod", "name": NAMES[0]}}
    request = {"taskConfig": config, "instanceCount": 1, "settings": {"updateGroupSize": 1}}
    verdicts = []
    for url in (server.url, upstream.url):
        assert ask(url, "startJobUpdate", request=request)["responseCode"] == "OK"
        with server.scheduler.changing():
            server.scheduler.tick()
        until("its task", lambda url=url: Side(url, "twice").read("getTasksStatus", query={"role": "twice"})["tasks"])
        verdicts.append(ask(url, "startJobUpdate", request=request)["responseCode"])
    assert verdicts == ["INVALID_REQUEST", "OK"]

    (tmp_path / "job.aurora").write_text(SERVICE)
    start = ("update", "start", "example/twice/prod/web", tmp_path / "job.aurora")
    assert upstream.aurora(*start)[0] == 0
    until("its task", lambda: upstream.tasks("example/twice/prod/web"))
    code, _out, err = upstream.aurora(*start, "--wait")
    assert (code, "is being updated" in err) == (10, True), err


@pytest.fixture
def with_agent(installed):
    with started(installed) as cluster:
        cluster.start_agent()
        place = ["--ip=127.0.0.3", f"--port={cluster.observer_port}", f"--mesos-root={cluster.base}/agent"]
        cluster.spawn("observer", cluster.root / "usr/sbin/thermos_observer", *place)
        start_upstream(cluster)
        yield cluster


def test_releases_can_be_named(with_agent):
    key, file, aurora = "example/nobody/prod/web", with_agent.base / "release.aurora", with_agent.aurora
    file.write_text(RELEASE)

    def bind(version, count, watch=1):
        return file, f"--bind=version={version}", f"--bind=count={count}", f"--bind=watch={watch}"

    def ok(*words):
        code, out, err = aurora(*words)
        assert code == 0, out + err
        return out + err

    assert "fresh\n" in ok("job", "run", key, "--config", *bind(901, 2), "--", "echo", "fresh")
    for only, version, count in [("", 901, 2), ("/0", 902, 2), ("", 903, 1)]:
        ok("update", "start", "--wait", "-m", f"v{version}", key + only, *bind(version, count))
    file.write_text(RELEASE.replace("cpu=0.1", "cpu=100"))  # no agent has room, so the update cannot end first
    ok("update", "start", key, *bind(904, 1))
    file.write_text(RELEASE)
    ok("update", "rollback", "--wait", key)
    assert '("v903")' in ok("job", "run", key, "--", "true")
    ok("update", "start", key, *bind(905, 3, watch=600))
    until("its tasks", lambda: [task["status"] for task in with_agent.tasks(key)] == ["RUNNING"] * 3, 200)
    ok("update", "abort", "-m", "not this one", key)
    rows = json.loads(aurora("update", "list", key, "--write-json")[1])
    assert [row["message"] for row in rows] == ["", "", "v903", "v902", "v901"]
    aborted, rolled_back, _shrunk, canary, _first = (row["id"] for row in rows)
    assert [aurora("job", "revert", key, "--to", name)[0] for name in (aborted, rolled_back, "unknown")] == [6, 6, 6]
    ok("job", "revert", key, "--to", canary)
    asked = [("/0", 902), ("/1", 901), ("", 901)]
    codes = [aurora("job", "diff", "--exit-code", key + only, *bind(version, 2))[0] for only, version in asked]
    assert (codes, len(with_agent.tasks(key))) == ([0, 0, 1], 2)
    assert "is already as" in ok("job", "revert", key, "--to", canary)


@pytest.mark.parametrize("check", CHECKS)
def test_commands_without_their_effect_say_so(upstream, tmp_path, check):
    check(upstream.aurora, lambda *words: upstream.aurora(*words, command="usr/bin/aurora-admin"), tmp_path)
