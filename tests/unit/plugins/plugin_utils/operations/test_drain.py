# SPDX-License-Identifier: GPL-3.0-or-later
"""A drain lets work finish, and says what became of the moved tasks. Action and module run against simulated daemons and a simulated clock."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible import constants
from ansible_collections.aurora.cluster.plugins.action import agent_maintenance as action_plugin
from ansible_collections.aurora.cluster.plugins.action import update_plan
from ansible_collections.aurora.cluster.plugins.module_utils import _leader
from ansible_collections.aurora.cluster.plugins.module_utils._agents import drain_note, maintenance, moved_tasks, sla
from ansible_collections.aurora.cluster.plugins.modules import agent_maintenance
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import drain

START, NEVER = 100000, 10**9
LIMIT = {"name": "host", "constraint": {"limit": {"limit": 1}}}
PIN = {"name": "host", "constraint": {"value": {"negated": False, "values": ["a"]}}}


class Cluster:
    """Agents a, b and c. A job's `lasts` has the seconds after which its task ends, by agent: a service fails then, and other tasks finish."""

    def __init__(self) -> None:
        self.now, self.agents, self.tasks, self.lasts = float(START), ["a", "b", "c"], [], {}
        self.closed, self.drained, self.silent = set(), set(), set()
        self.lines, self.warnings, self.closed_at, self.drained_at, self.leads_until = [], [], None, None, NEVER

    def add(self, name, host, service=True, lasts=None, constraints=(), instance=0, age=1000):
        job = {"role": "shop", "environment": "prod", "name": name}
        self.lasts[name] = lasts or {}
        task = self.create({"job": job, "isService": service, "constraints": [*constraints]}, instance, None)
        task["taskEvents"] = []
        self.set_status(task, "RUNNING" if host else "PENDING", host, self.now - age)
        return task

    def create(self, config, instance, ancestor):
        assigned = {"taskId": f"task{len(self.tasks)}", "instanceId": instance, "task": config}
        self.tasks.append({"assignedTask": assigned, "ancestorId": ancestor, "taskEvents": []})
        self.set_status(self.tasks[-1], "PENDING")
        return self.tasks[-1]

    def set_status(self, task, status, host=None, when=None):
        task["status"] = status
        task["taskEvents"].append({"status": status, "timestamp": (when or self.now) * 1000, "message": "exit code 3"})
        task["assignedTask"].update({"slaveHost": host} if host else {})

    def replace(self, task, status):
        self.set_status(task, status)
        assigned = task["assignedTask"]
        self.create(assigned["task"], assigned["instanceId"], assigned["taskId"])

    def sleep(self, seconds):
        self.now += seconds
        for task in list(self.tasks):
            config, host = task["assignedTask"]["task"], task["assignedTask"].get("slaveHost")
            lasts = self.lasts[config["job"]["name"]].get(host, NEVER)
            if task["status"] == "RUNNING" and self.now >= task["taskEvents"][-1]["timestamp"] / 1000 + lasts:
                self.replace(task, "FAILED") if config["isService"] else self.set_status(task, "FINISHED")
            elif task["status"] == "PENDING":
                running = [other["assignedTask"] for other in self.tasks if other["status"] == "RUNNING"]
                taken = {other["slaveHost"] for other in running if other["task"] == config}
                free = {"a"} if PIN in config["constraints"] else {*self.agents}
                if free := free - self.closed - (taken if LIMIT in config["constraints"] else set()):
                    self.set_status(task, "RUNNING", max(free))

    def ask(self, _host, _port, call, arguments, _proxy):
        if self.now > self.leads_until:
            raise _leader.Absent("no leader")
        if call == "getPendingReason":
            waiting = [task["assignedTask"]["taskId"] for task in self.tasks if task["status"] == "PENDING"]
            return {"reasons": [{"taskId": name, "reason": "no place"} for name in waiting]}
        if call == "getTasksWithoutConfigs":
            assert all(arguments["query"].values()), "an empty list selects all"
            return {"tasks": [task for task in self.tasks if self.matches(task, arguments["query"])]}
        hosts = arguments["hosts"]["hostNames"]
        if call == "drainHosts":
            self.drained_at = self.now - START
            self.drained |= {*hosts}
            for task in list(self.tasks):
                if self.matches(task, {"slaveHosts": hosts, "statuses": ["RUNNING"]}):
                    self.replace(task, "KILLED")
        if call == "endMaintenance":
            self.drained -= {*hosts}
        return {"statuses": [{"host": host, "mode": "DRAINED" if host in self.drained else "NONE"} for host in hosts]}

    @staticmethod
    def matches(task, query):
        assigned = task["assignedTask"]
        has = {"statuses": task["status"], "slaveHosts": assigned.get("slaveHost"), "taskIds": assigned["taskId"]}
        return all({**has, "jobKeys": assigned["task"]["job"]}[name] in values for name, values in query.items())

    def state(self):
        agents = []
        for name in self.agents:
            agent = {"id": name, "hostname": name, "port": 5051, "resources": {}, "used_resources": {}}
            agent.update(active=name not in self.closed | self.silent, deactivated=name in self.closed)
            is_empty = name in self.drained & self.closed
            agents.append({**agent, "drain_info": {"state": "DRAINED"}} if is_empty else agent)
        return {"slaves": agents, "frameworks": []}

    def call_master(self, call, agent):
        if call == "REACTIVATE_AGENT":
            self.closed.discard(agent["id"])
            return
        self.closed.add(agent["id"])
        self.closed_at = self.now - START if self.closed_at is None else self.closed_at

    def execute(self, module_name, module_args, task_vars):
        if module_name.endswith("route_info"):
            return {"failed": True, "msg": "The route has lost an instance."}
        params = {"overload": False, "in_turn": False, "timeout": 600, **module_args}
        try:
            return agent_maintenance.change(SimpleNamespace(params=params, check_mode=False))
        except (maintenance.Refused, OSError) as error:
            return {"failed": True, "msg": str(error), "absent": isinstance(error, maintenance.Absent)}

    def act(self, state, agents="a", **options):
        action = object.__new__(action_plugin.ActionModule)
        daemons = {"masters": [], "schedulers": [{"host": "one", "ports": [8081]}]}
        action._task = SimpleNamespace(
            args={"state": state, "agents": [*agents], **daemons, **options}, check_mode=False
        )
        action._execute_module = self.execute
        return action.run()

    def roll(self, agents="a", **options):
        assert not self.act("drained", agents, rolling=True, **options).get("failed")
        self.sleep(2)
        self.act("active", agents)
        return self.act("settled", agents, **options)


@pytest.fixture
def cluster(monkeypatch, tmp_path):
    made = Cluster()
    clock = SimpleNamespace(time=lambda: made.now, monotonic=lambda: made.now, sleep=made.sleep)
    for user in (action_plugin, drain, moved_tasks):
        monkeypatch.setattr(user, "time", clock)
    monkeypatch.setattr(constants, "DEFAULT_LOCAL_TMP", str(tmp_path))
    monkeypatch.setattr(drain_note, "PATH", str(tmp_path / "moved.json"))
    monkeypatch.setattr(action_plugin.Action, "run", lambda *_given: {})
    monkeypatch.setattr(maintenance, "Mesos", lambda _members: SimpleNamespace(state=made.state, call=made.call_master))
    monkeypatch.setattr(maintenance, "ask", lambda _daemon, host, _ports: {"healthy": host not in made.silent})
    monkeypatch.setattr(_leader, "ask", made.ask)
    monkeypatch.setattr(sla, "find_policies", lambda *_given: {})
    monkeypatch.setattr(drain, "show_progress", made.lines.append)
    monkeypatch.setattr(drain, "Display", lambda: SimpleNamespace(warning=made.warnings.append))
    return made


def test_a_closed_agent_finishes_its_work_and_the_timeout_begins_afterwards(cluster):
    shard = cluster.add("shard", "a", service=False, lasts={"a": 1100})
    assert not cluster.act("drained", timeout=10).get("failed")
    assert (shard["status"], cluster.closed_at, cluster.drained_at, cluster.warnings) == ("FINISHED", 0, 100, [])
    [line] = cluster.lines
    assert "of 300 s" in line
    assert line.endswith("to finish: shop/prod/shard/0 on a (16 min old)")


@pytest.mark.parametrize(("options", "waited", "age"), [({}, 300, "6 min"), ({"wait": 0}, 0, "60 s")])
def test_unfinished_work_is_named_with_its_age(cluster, options, waited, age):
    cluster.add("shard", "a", service=False, age=60)
    assert not cluster.act("drained", **options).get("failed")
    assert cluster.drained_at == waited
    assert cluster.warnings == [
        f"The drain stops these one-off and cron tasks, and they start over: shop/prod/shard/0 on a ({age} old)."
    ]


@pytest.mark.parametrize(("closed", "silent", "waited"), [("", "a", 0), ("a", "a", 0), ("a", "", 300)])
def test_only_a_connected_agent_is_awaited(cluster, closed, silent, waited):
    cluster.add("shard", "a", service=False)
    cluster.closed, cluster.silent = {*closed}, {*silent}
    cluster.act("drained")
    assert cluster.drained_at == waited


def test_a_run_waits_only_once_for_a_task(cluster):
    cluster.add("shard", "a", service=False)
    cluster.roll("a")
    began = cluster.now - START
    cluster.roll("c")
    assert (cluster.drained_at, len(cluster.warnings)) == (began, 2)


def test_services_are_not_awaited_and_a_second_drain_changes_nothing(cluster):
    cluster.add("web", "a")
    assert (cluster.act("drained")["changed"], cluster.drained_at, cluster.warnings) == (True, 0, [])
    assert not cluster.act("drained")["changed"]


@pytest.mark.parametrize(("leads", "options"), [(20, {}), (NEVER, {"routes": {"routes": []}})])
def test_a_failure_during_or_after_the_wait_reopens_the_agents(cluster, leads, options):
    shard = cluster.add("shard", "a", service=False)
    cluster.leads_until = START + leads
    assert cluster.act("drained", **options)["msg"].endswith("Not drained, and open to tasks again: a.")
    assert (cluster.closed, shard["status"]) == (set(), "RUNNING")


def test_a_drain_names_what_does_not_run_and_succeeds(cluster):
    cluster.add("sound", "a")
    cluster.add("pinned", "a", constraints=[PIN])
    cluster.add("broken", "a", lasts={"c": 4})
    assert not cluster.act("drained").get("failed")
    [warning] = cluster.warnings
    assert "shop/prod/pinned/0 (PENDING: no place)" in warning
    assert ("broken/0 (" in warning, "ended on c after its move: exit code 3" in warning) == (True, True)
    assert ("sound" in warning, cluster.now - START < 40) == (False, True)


@pytest.mark.parametrize("constraint", [PIN, LIMIT])
def test_a_drain_does_not_wait_for_a_task_without_a_place(cluster, constraint):
    for instance, host in enumerate("a" if constraint is PIN else "abc"):
        cluster.add("web", host, constraints=[constraint], instance=instance)
    cluster.act("drained")
    assert (len(cluster.warnings), cluster.now - START < 5) == (1, True)


def test_a_rolling_operation_judges_after_the_return(cluster):
    for instance, host in enumerate("abc"):
        cluster.add("web", host, constraints=[LIMIT], instance=instance)
    assert (cluster.roll().get("failed"), cluster.warnings) == (None, [])
    assert cluster.tasks[-1]["status"] == "RUNNING"


def test_a_batch_is_judged_when_all_its_agents_are_back(cluster):
    cluster.add("web", "a", constraints=[PIN])
    cluster.act("drained", "ab", rolling=True)
    cluster.act("active", "b")
    assert not cluster.act("settled", "b").get("failed")
    assert cluster.act("settled", "a")["failed"]


@pytest.mark.parametrize("lasts", [4, 8])
def test_a_service_that_fails_after_its_move_stops_a_rolling_operation(cluster, lasts):
    cluster.add("web", "a", lasts={"c": lasts})
    result = cluster.roll(timeout=100)
    assert (result["failed"], 100 <= cluster.now - START < 110) == (True, True)
    assert "shop/prod/web/0 (" in result["msg"]


def test_a_crash_that_the_run_has_caused_is_no_excuse_later(cluster):
    cluster.add("web", "a", lasts={"c": 4})
    cluster.act("drained", rolling=True)
    cluster.sleep(4)
    cluster.agents.remove("c")
    assert not cluster.act("settled").get("failed")  # it has crashed on c, and runs on b
    cluster.agents.append("c")
    assert cluster.roll("b")["failed"]


@pytest.mark.parametrize("mended", [False, True])
def test_a_second_run_judges_the_service_that_stopped_the_first(cluster, mended, tmp_path):
    cluster.add("web", "a", lasts={"c": 4})
    assert cluster.roll(timeout=100)["failed"]

    (tmp_path / "drains.json").unlink()  # it lasts for one run
    cluster.lasts["web"] = {} if mended else {"c": 4}
    cluster.act("recalled", "b")
    answer = cluster.act("settled", "", timeout=30)
    assert ("before the drain of a have not recovered" in answer.get("msg", "")) is not mended


def test_a_second_run_waits_for_the_agent_that_the_first_left_drained(cluster, tmp_path):
    cluster.add("web", "a", constraints=[PIN])
    cluster.act("drained", rolling=True, overload=True)

    (tmp_path / "drains.json").unlink()
    cluster.act("recalled", "ab")
    assert (cluster.act("settled", ""), cluster.lines) == ({"changed": False}, [])
    assert not cluster.roll().get("failed")
    assert cluster.lines == ["Waiting up to 600 s until the moved services run"]


def test_a_drain_notes_again_what_is_still_awaited(cluster, tmp_path):
    cluster.add("web", "a")
    cluster.act("drained", "ab", rolling=True)
    (tmp_path / "drains.json").unlink()
    cluster.act("recalled", "ab")
    assert cluster.roll("a") == {"changed": False}

    (tmp_path / "moved.json").unlink()  # a's turn is over
    cluster.act("drained", "b", rolling=True)
    assert [task["name"] for batch in drain_note.read_batches() for task in batch["tasks"]] == ["shop/prod/web/0"]


def test_the_note_does_not_double_with_each_run(cluster, tmp_path):
    cluster.add("web", "a")
    for _run in range(4):
        cluster.act("drained", rolling=True)
        (tmp_path / "drains.json").unlink()
        assert cluster.act("recalled", "ab")["awaited"] == ["a"]
    assert [len(batch["tasks"]) for batch in drain_note.read_batches()] == [1, 1, 1, 1]


def test_nothing_moves_if_the_note_cannot_be_written(cluster, tmp_path):
    cluster.add("web", "a")
    (tmp_path / "moved.json").mkdir()
    assert (cluster.act("drained", rolling=True)["failed"], cluster.drained) == (True, set())


def test_a_silent_scheduler_is_no_proof_that_a_service_runs(cluster):
    cluster.add("web", "a")
    cluster.leads_until = START + 8
    assert "web/0 (unknown: No Aurora scheduler" in cluster.roll()["msg"]


@pytest.mark.parametrize("why", ["overload", "crashed before", "waited before", "no service"])
def test_other_failures_are_only_named_and_do_not_stop_update_machines(cluster, why, monkeypatch):
    if why == "crashed before":
        cluster.replace(cluster.add("web", "b", instance=1), "FAILED")
        cluster.sleep(2)
    if why == "waited before":
        cluster.add("web", "", constraints=[PIN], instance=1)
    cluster.add("web", "a", service=why != "no service", constraints=[PIN])
    cluster.act("drained", rolling=True, wait=0)
    assert not cluster.act("settled", overload=why == "overload").get("failed")
    assert "shop/prod/web/0 (PENDING: no place)" in cluster.warnings[-1]

    monkeypatch.setattr(update_plan, "members", lambda *_given: [])
    action = object.__new__(update_plan.ActionModule)
    action.options, action.hostvars = {"ignored": []}, {}
    action.groups = {"aurora_scheduler": [], "mesos_master": []}
    action.call = lambda _module, **arguments: {"waiting": [], **arguments}
    assert "shop/prod/web 0" in action.wait_for_tasks()["ignored"]


def test_a_job_that_is_killed_meanwhile_is_no_failure(cluster):
    cluster.add("web", "a")
    cluster.act("drained", rolling=True)
    cluster.set_status(cluster.tasks[-1], "KILLED")
    assert (cluster.act("settled").get("failed"), cluster.warnings) == (None, [])
