# SPDX-License-Identifier: GPL-3.0-or-later
"""From the answers of master, scheduler and balancers to the first lines."""

from __future__ import annotations

import uuid
from dataclasses import asdict

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils import _leader
from ansible_collections.aurora.cluster.plugins.module_utils._agents import routes, symptoms
from ansible_collections.aurora.cluster.plugins.module_utils._look.framework import find_crash_loops
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import verdict

NOW, JOB = 1_000_000, "www/prod/web"
ROUTE = {"name": "*", "job": JOB, "backend": "route:any", "health": "", "port": ""}
HEALTHY, SUFFERS = ["example is healthy"], "The daemons of example serve, but its work suffers:"


def make_id(name="web", instance=0):
    return f"www-prod-{name}-{instance}-{uuid.uuid4()}"


def make_waiting(seconds, message=None, name="web"):
    job = {"role": "www", "environment": "prod", "name": name}
    events = [{"timestamp": (NOW - seconds) * 1000, "message": message}]
    status = "THROTTLED" if message and seconds < 300 else "PENDING"
    return {"status": status, "assignedTask": {"taskId": make_id(name), "task": {"job": job}}, "taskEvents": events}


def make_task(state, *ages, instance=0):
    """ages: of the first and the last status, in seconds."""
    statuses = [{"timestamp": NOW - age} for age in ages]
    task = {"id": make_id(instance=instance), "name": JOB, "state": f"TASK_{state}", "statuses": statuses}
    return {**task, "agent_id": "S0"}


class Cluster:
    def __init__(self):
        self.waiting, self.tasks, self.ended, self.agents, self.calls = [], [], [], [], []
        self.servers = {"one": [], "two": []}  # balancer -> status and reason of each instance
        self.awaited = []
        self.error, self.running, self.has_master = None, 0, True

    def ask(self, _host, _port, call, arguments, _proxy_port):
        self.calls.append((call, arguments))
        if self.error:
            raise self.error  # pylint: disable=raising-bad-type  # tests set an exception
        return {"tasks": self.waiting}

    def fetch(self, host, _port, path, _timeout, known):
        if self.servers[host] is None:
            return 500, b""
        rows = [f"route:any,a:{number},{words}," for number, words in enumerate(self.servers[host])]
        table = "\n".join(["# pxname,svname,status,check_desc,check_code", *rows, "route:any,BACKEND,UP,,"])
        return 200, table.encode() if path == routes.TABLE else b""

    def examine(self):
        leader = {"port": 8081, "running": self.running, "waiting": {"PENDING": len(self.waiting), "THROTTLED": 0}}
        answers = {host: {"mode": "follower"} for host in self.servers}
        seen = {
            "members": {"aurora_scheduler": {"follower": {}, "leader": leader}, "cluster_balancer": answers},
            "agents": self.agents,
            "tasks": self.tasks,
            "awaited": self.awaited,
            "crash_loops": find_crash_loops({"tasks": self.tasks, "completed_tasks": self.ended}, NOW),
        }
        members = {"cluster_balancer": [{"host": host, "ports": [8190]} for host in self.servers]}
        work = symptoms.examine_work(
            {**members, "mesos_master": []} if self.has_master else members, [ROUTE], seen, NOW
        )
        return asdict(work)

    def judge(self):
        return verdict.write_first_lines("example", self.examine(), verdict.Verdict())


@pytest.fixture
def new(monkeypatch):
    made = Cluster()
    monkeypatch.setattr(_leader, "ask", made.ask)
    monkeypatch.setattr(routes, "fetch", made.fetch)
    return made


@pytest.fixture
def sound(new):
    new.servers = {"one": ["UP,", "UP,"], "two": ["UP,", "UP,"]}
    return new


def test_a_cluster_without_jobs_is_healthy_and_its_scheduler_is_not_asked(new):
    assert (new.judge(), new.calls, new.examine()["empty_routes"]) == (HEALTHY, [], ["*", "*"])


def test_a_rolling_update_is_healthy(sound):
    sound.servers = {"one": ["UP,", "MAINT,"], "two": ["DOWN,Layer4 connection problem", "UP 1/2,"]}
    sound.waiting, sound.tasks = [make_waiting(65)], [make_task("RUNNING", 900, instance=1)]
    sound.ended = [make_task("KILLED", age + 50, age) for age in (70, 200, 400)]
    assert sound.judge() == HEALTHY
    assert sound.calls == [("getTasksWithoutConfigs", {"query": {"statuses": ["PENDING", "THROTTLED"]}})]


def test_the_balancer_without_a_healthy_instance_is_named_with_its_reason(sound):
    sound.servers["two"] = ["DOWN,Layer4 timeout"] * 2
    head, line = sound.judge()
    assert (head, line.startswith("- two: the route * has"), ": Layer4 timeout (" in line) == (SUFFERS, True, True)


@pytest.mark.parametrize("where", ["tasks", "waiting"])
def test_a_route_counts_if_its_job_has_a_task_but_no_announcement(new, where):
    getattr(new, where).append(make_task("RUNNING", 900) if where == "tasks" else make_waiting(5))
    found = [(one["kind"], one["machine"], one["route"], one["job"]) for one in new.examine()["symptoms"]]
    assert found == [("route", "one", "*", JOB), ("route", "two", "*", JOB)]


def test_without_masters_an_empty_route_is_unknown_once_tasks_run(new):
    new.has_master = False
    assert new.judge() == HEALTHY
    new.running = 1
    assert new.judge()[1].endswith(f"Whether {JOB} has tasks is unknown")


@pytest.mark.parametrize("error", [OSError("timed out"), _leader.Declined("timed out"), _leader.Absent("timed out")])
def test_a_failed_call_is_neither_healthy_nor_a_symptom(sound, error):
    sound.waiting, sound.error = [make_waiting(900)], error
    head, line = sound.judge()
    assert (head.endswith("the state of its work is unknown:"), line.endswith("timed out")) == (True, True)
    assert (sound.examine()["symptoms"], len(sound.calls)) == ([], 2)


def test_a_table_that_cannot_be_read_is_unknown(sound):
    sound.servers["one"] = None
    assert sound.judge()[1:] == ["- one: the balancer's routes are unknown: one:8190: HTTP 500"]
    assert "routes are unknown" in verdict.conclude_run("example", sound.examine(), True)[0]


@pytest.mark.parametrize(
    ("seconds", "message", "kinds"),
    [
        (119, None, []),
        (121, None, ["waiting"]),
        (5, "Rescheduled, penalized for 28123 ms for flapping", []),
        (5, "Rescheduled, penalized for 151000 ms for flapping", ["crashing"]),
        (5, "Rescheduled, penalized for 60 seconds for flapping", []),
        (200, "Rescheduled, penalized for 300 seconds for flapping", ["crashing"]),
        (3 * 86400, "Rescheduled, penalized for 300 seconds for flapping", ["waiting"]),
    ],
)
def test_a_task_must_wait_or_crash_for_minutes(sound, seconds, message, kinds):
    sound.waiting = [make_waiting(seconds, message)]
    assert [symptom["kind"] for symptom in sound.examine()["symptoms"]] == kinds


def test_a_delay_is_no_proof_of_crashes(sound):
    """Upstream gave this penalty for a lost machine, half an hour after the instance's last crash."""
    sound.waiting = [make_waiting(30, "Rescheduled, penalized for 122695 ms for flapping")]
    assert sound.judge()[1:] == [f"- {JOB}: Aurora delays 1 task by minutes for flapping"]
    sound.waiting[0]["status"] = "PENDING"
    assert sound.judge() == HEALTHY


@pytest.mark.parametrize(
    ("ended", "present", "is_crashing"),
    [
        ({150: "FAILED", 100: "LOST", 20: "FAILED"}, [3], True),
        ({150: "FAILED", 100: "FAILED", 20: "FAILED"}, [], True),  # it has no status yet
        ({150: "FAILED", 100: "FAILED", 20: "FAILED"}, None, False),  # the job was killed
        ({300: "FAILED", 200: "FAILED", 100: "FAILED"}, [60], False),  # the job was corrected
        ({100: "FAILED", 60: "FAILED", 20: "FAILED"}, [3], False),
        ({150: "FAILED", 20: "FAILED"}, [3], False),
        ({9000: "FAILED", 5000: "FAILED", 20: "FAILED"}, [3], False),
        ({300: "FAILED", 200: "FAILED", 100: "FINISHED", 20: "FAILED"}, [3], False),
    ],
)
def test_crashes_count_also_while_the_next_task_starts(sound, ended, present, is_crashing):
    sound.ended = [make_task(state, age + 2, age) for age, state in ended.items()]
    sound.tasks = [] if present is None else [make_task("STARTING", *present)]
    crashing = [SUFFERS, f"- {JOB}: 1 task kept crashing in the last minutes"]
    assert sound.judge() == (crashing if is_crashing else HEALTHY)


@pytest.mark.parametrize(("busy", "drained", "count"), [("S0", False, 1), ("S0", True, 0), ("S1", False, 0)])
def test_only_tasks_of_the_inactive_agent_count(sound, busy, drained, count):
    sound.agents = [
        {"name": "a", "id": "S0", "active": False, "drained": drained},
        {"name": "a", "id": "S1", "active": True, "drained": False},
    ]
    sound.tasks = [{**make_task("RUNNING", 900), "agent_id": busy}]
    assert sound.judge()[1:] == ["- a: the master lists 1 task on the inactive agent S0"] * count


def test_an_empty_route_is_not_healthy_while_the_master_lacks_the_tasks_of_an_old_agent(new):
    new.running, new.awaited = 2, [{"name": "a", "id": "S0", "lacking": 2}]
    assert new.judge()[:3] == [
        SUFFERS,
        "- a: the master still waits for the agent S0. In all, it lacks 2 tasks that the scheduler calls running",
        f"- one: the route * has no healthy instance at this balancer. Whether {JOB} has tasks is unknown",
    ]


def test_a_thousand_jobs_get_a_short_list_and_scripts_get_all(sound):
    sound.waiting = [make_waiting(600, name=f"job{number}") for number in range(1000)]
    lines = sound.judge()
    assert (len(lines), lines[-1]) == (7, "- jobs with waiting tasks: 995 more")
    assert lines[1] == "- www/prod/job0: 1 task waiting to start, the oldest for 10 minutes"
    assert len(sound.examine()["symptoms"]) == 1000


def test_site_says_the_same_and_a_partial_run_has_no_verdict(sound):
    assert verdict.conclude_run("example", sound.examine(), False) == [*HEALTHY, ""]
    assert verdict.conclude_run("example", sound.examine(), True) == []
    sound.waiting = [make_waiting(600)]
    assert verdict.conclude_run("example", sound.examine(), False) == [*sound.judge(), ""]
    assert verdict.conclude_run("example", sound.examine(), True)[0].startswith(f"Warning: {JOB}: ")


def test_symptoms_follow_the_advice_for_an_unhealthy_cluster(sound):
    sound.waiting = [make_waiting(600)]
    lines = verdict.write_first_lines("example", sound.examine(), verdict.Verdict(["a: down"], ["Start a."]))
    assert lines[:5] == ["example is unhealthy:", "- a: down", "What to do:", "- Start a.", "Also, its work suffers:"]
