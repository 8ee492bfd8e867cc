# SPDX-License-Identifier: GPL-3.0-or-later
"""The states of tasks, with tasks kept in memory and a Mesos that does what the test says."""

import contextlib
import json
import socket
import struct
import threading
import time
from types import SimpleNamespace

import pytest
from aurora.common import mesos
from aurora.scheduler import flags, main, updates
from aurora.scheduler.task_table import TaskTable
from conftest import words


def offer(hostname="h1", cpus=2.0, mem=1024.0, ports=(31000, 31002), disk=100.0, **attributes):
    scalars = [
        {"name": n, "type": "SCALAR", "scalar": {"value": v}} for n, v in (("cpus", cpus), ("mem", mem), ("disk", disk))
    ]
    ranges = {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": ports[0], "end": ports[1]}]}}
    kinds = {str: "text", float: "scalar"}
    shown = [{"name": n, "type": kinds[type(v)].upper(), kinds[type(v)]: {"value": v}} for n, v in attributes.items()]
    ids = {"id": {"value": "o1"}, "agent_id": {"value": hostname}, "hostname": hostname}
    return {**ids, "resources": [*scalars, ranges], "attributes": shown}


def value(name, *values, negated=False):
    return {"name": name, "constraint": {"value": {"negated": negated, "values": list(values)}}}


def limit(name, most):
    return {"name": name, "constraint": {"limit": {"limit": most}}}


KEY = {"role": "www-data", "environment": "prod", "name": "hello"}
SERVICE = {
    "job": KEY,
    "isService": True,
    "constraints": [],
    "resources": [{"numCpus": 0.1}, {"ramMb": 32}, {"diskMb": 16}],
    "executorConfig": {"name": "AuroraExecutor", "data": "{}"},
}


class Memory:
    framework_id, size, due = "framework", 0, 0.0

    def __init__(self):
        self.tasks = TaskTable()
        self.tables = {"tasks": self.tasks, "hosts": {}, "updates": {}, "history": {}, "crons": {}, "quotas": {}}
        self.tables["runs"], self.sizes = {}, {}

    def path(self, table, name):
        return f"{table}/{name}"

    def put(self, name, value, table="tasks"):
        self.tables[table][name] = value

    def add(self, tasks, lock):
        with lock:  # as the real one: a test's own thread may be looking at them
            self.tasks.add({task["assignedTask"]["taskId"]: task for task in tasks})

    def delete(self, name, table="tasks"):
        del self.tables[table][name]

    def flush(self):
        pass


@pytest.fixture
def scheduler(aurora):
    """Of one service with one instance, which is pending."""
    made = aurora.scheduler.Scheduler(flags.parse(words())[0], Memory(), None, "h", "http://h/scheduler")
    made.create(SERVICE, 1)
    return made


def report(scheduler, state, *statuses):
    for task in scheduler.tasks(*statuses):
        scheduler.update({"task_id": {"value": task["assignedTask"]["taskId"]}, "state": state})


def launch(scheduler):
    scheduler.place([offer()])
    report(scheduler, "TASK_RUNNING", "ASSIGNED")
    (task,) = scheduler.tasks("RUNNING")
    return task


def end_penalty(scheduler):
    for task in scheduler.tasks("THROTTLED"):
        task["penalty"] = 0
    scheduler.tick()


def test_penalty_doubles_up_to_its_maximum(scheduler):
    for penalty in (30, 60, 120, 240, 300, 300):
        launch(scheduler)
        report(scheduler, "TASK_FAILED", "RUNNING")
        scheduler.tick()
        (task,) = scheduler.tasks("THROTTLED")
        assert f"penalized for {penalty} seconds" in task["taskEvents"][-1]["message"]
        assert task["penalty"] == penalty
        end_penalty(scheduler)
        assert len(scheduler.tasks("PENDING")) == 1


def test_no_penalty_after_a_long_run_or_a_loss(scheduler):
    launch(scheduler)
    report(scheduler, "TASK_FAILED", "RUNNING")
    end_penalty(scheduler)
    task = launch(scheduler)
    for event in task["taskEvents"]:
        event["timestamp"] -= 301 * 1000  # a second more than -flapping_task_threshold
    report(scheduler, "TASK_FAILED", "RUNNING")
    assert [task["flaps"] for task in scheduler.tasks("PENDING")] == [0]
    launch(scheduler)
    report(scheduler, "TASK_LOST", "RUNNING")
    assert len(scheduler.tasks("PENDING")) == 1


@pytest.mark.parametrize(("one", "other"), [("a", "b"), (20240115.0, 20240116.0)])
def test_limit_counts_the_tasks_of_the_job_on_hosts_alike(scheduler, one, other):
    limited = {**SERVICE, "job": {**KEY, "name": "limited"}, "constraints": [limit("rack", 2)]}
    scheduler.create(limited, 5)
    racks = ("h1", one), ("h2", one), ("h3", other)
    for _round in range(2):  # the limit holds for what was placed before as well
        scheduler.place([offer(name, cpus=8.0, rack=rack) for name, rack in racks])
        hosts = [t["assignedTask"]["slaveHost"] for t in scheduler.tasks("ASSIGNED", job=limited["job"])]
        assert sorted(host == "h3" for host in hosts) == [False, False, True, True]
    assert [*scheduler.reasons.values()] == ["Limit not satisfied: rack"]


@pytest.mark.parametrize(
    ("constraint", "allowed"),
    [
        (value("dedicated", "www-data/web"), True),
        (value("dedicated", "*/web"), True),
        (value("dedicated", "db/store"), False),
        (value("dedicated", "www-data/web", "db/store"), False),
        (value("dedicated", "www-data/web", negated=True), False),
        (limit("dedicated", 1), False),
    ],
)
def test_hosts_dedicated_to_another_role_are_refused(aurora, scheduler, constraint, allowed):
    config = {**SERVICE, "job": {**KEY, "name": "more"}, "constraints": [constraint]}
    with (
        contextlib.nullcontext()
        if allowed
        else pytest.raises(aurora.scheduler.Refused, match="dedicated to other roles")
    ):
        scheduler.create(config, 1)
    aurora.scheduler.tasks.check_config(config)  # what is stored is kept


@pytest.mark.parametrize(("most", "runs"), [(1, 1), (3, 3), (-1, 5)])
def test_task_that_may_fail_is_started_again(scheduler, most, runs):
    scheduler.stop_tasks(KEY, None, "KILLING")
    scheduler.create({**SERVICE, "isService": False, "maxTaskFailures": most}, 1)
    for _run in range(5):
        end_penalty(scheduler)
        scheduler.place([offer()])
        report(scheduler, "TASK_RUNNING", "ASSIGNED")
        report(scheduler, "TASK_FAILED", "RUNNING")
    assert len(scheduler.tasks("FAILED")) == runs


# --- maintenance -----------------------------------------------------------------------------------------------------


def mode(aurora, scheduler, call, *hosts):
    found = aurora.api.CALLS[call](scheduler, hosts=[*hosts])
    assert found == aurora.api.CALLS["maintenanceStatus"](scheduler, hosts={"hostNames": [*hosts]})  # as upstream's
    return {host["host"]: host["mode"] for host in found}


def hosts_of(scheduler, *states):
    return {task["assignedTask"]["slaveHost"] for task in scheduler.tasks(*states)}


def test_deactivated_host_is_the_last_choice(aurora, scheduler):
    scheduler.create({**SERVICE, "job": {**KEY, "name": "more"}}, 3)
    scheduler.place([offer("h1", cpus=0.0), offer("h2", cpus=0.0)])
    assert mode(aurora, scheduler, "startMaintenance", "h1", "unknown") == {"h1": "SCHEDULED"}
    scheduler.place([offer("h1", cpus=8.0), offer("h2", cpus=1.06)])  # room for three, the executors' share included
    assert [t["assignedTask"]["slaveHost"] for t in scheduler.tasks("ASSIGNED")].count("h2") == 3
    assert hosts_of(scheduler, "ASSIGNED") == {"h1", "h2"}


def test_drained_host_gives_its_tasks_away_and_gets_no_others(aurora, scheduler):
    launch(scheduler)
    assert mode(aurora, scheduler, "drainHosts", "h1") == {"h1": "DRAINING"}
    (leaving,) = scheduler.tasks("DRAINING")
    report(scheduler, "TASK_KILLED", "DRAINING")
    scheduler.tick()
    assert mode(aurora, scheduler, "maintenanceStatus", "h1") == {"h1": "DRAINED"}
    (waiting,) = scheduler.tasks("PENDING")  # at once and without a penalty, although it ran for a moment only
    assert waiting["ancestorId"] == leaving["assignedTask"]["taskId"]
    scheduler.place([offer("h1")])
    assert [*scheduler.reasons.values()] == ["Host is in maintenance"]
    scheduler.place([offer("h1"), offer("h2")])
    assert hosts_of(scheduler, "ASSIGNED") == {"h2"}
    assert mode(aurora, scheduler, "endMaintenance", "h1") == {"h1": "NONE"}


def test_host_that_runs_nothing_is_drained_at_once(aurora, scheduler):
    scheduler.place([offer("h1", cpus=0.0)])
    assert mode(aurora, scheduler, "drainHosts", "h1") == {"h1": "DRAINED"}
    assert mode(aurora, scheduler, "startMaintenance", "h1") == {"h1": "DRAINED"}


@pytest.mark.parametrize("hosts", [None, "h1", [1], {}])
def test_malformed_hosts_are_refused(aurora, scheduler, hosts):
    with pytest.raises(aurora.scheduler.Refused, match="Malformed"):
        aurora.api.CALLS["drainHosts"](scheduler, hosts=hosts)


# --- secrets ---------------------------------------------------------------------------------------------------------


def test_notes_show_no_secret():
    address = "zk://aurora:hush@zk1:2181,zk2:2181/mesos"
    _options, notes = flags.parse(words(mesos_master_address=address, zk_digest_credentials="aurora:hush"))
    assert notes == []  # which are logged


# --- one task's trouble ----------------------------------------------------------------------------------------------


def changed(path, new):
    config = json.loads(json.dumps(SERVICE))
    at = config
    for step in path[:-1]:
        at = at[step]
    at[path[-1]] = new
    return config


@pytest.mark.parametrize(
    ("config", "reason"),
    [
        (None, "Malformed task: None instead of dict"),
        ({}, "Malformed task.job: None instead of dict"),
        (changed(["job"], "hello"), "Malformed task.job: 'hello' instead of dict"),
        (changed(["job", "name"], 1), "Malformed task.job.name: 1 instead of str"),
        (changed(["job", "name"], "a/b"), "Invalid job key 'www-data/prod/a/b'"),
        (changed(["job", "name"], "ü"), "Invalid job key 'www-data/prod/ü'"),
        (
            changed(["job", "name"], "x" * 200),
            "up to 200 characters in total",
        ),  # Mesos refuses what the executor would be called
        (changed(["job", "more"], "x"), "Invalid job key"),
        (changed(["isService"], "yes"), "Malformed task.isService: 'yes' instead of bool"),
        (changed(["resources"], {}), "Malformed task.resources: {} instead of list"),
        (changed(["resources"], [1]), "Malformed item of task.resources: 1 instead of dict"),
        (changed(["resources", 0], {"numCpus": "0.1"}), "Malformed numCpus: '0.1' instead of float"),
        (changed(["resources", 0], {"numCpus": True}), "Malformed numCpus: True instead of int"),
        (
            changed(["resources", 0], {"numCpus": float("nan")}),
            "numCpus must be a finite number of at least 0.001, got nan",
        ),
        (
            changed(["resources", 0], {"numCpus": float("inf")}),
            "numCpus must be a finite number of at least 0.001, got inf",
        ),
        (
            changed(["resources", 0], {"numCpus": 0.0001}),
            "numCpus must be a finite number of at least 0.001, got 0.0001",
        ),
        (changed(["resources", 1], {"ramMb": -1}), "ramMb must be a finite number of at least 0.001, got -1"),
        (changed(["resources", 1], {"ramMb": 10**400}), "Malformed ramMb"),
        (changed(["resources", 2], {"namedPort": "http"}), "diskMb must be a finite number of at least 0.001, got 0"),
        (changed(["resources", 2], {"namedPort": 80}), "Malformed namedPort: 80 instead of str"),
        (
            changed(["constraints"], [{"name": "x"}]),
            "Malformed item of task.constraints.constraint: None instead of dict",
        ),
        (
            changed(["constraints"], [{"name": "x", "constraint": {}}]),
            "Malformed constraint x.value: None instead of dict",
        ),
        (changed(["constraints"], [value("x", 1)]), "Malformed item of constraint x.value.values: 1 instead of str"),
        (changed(["executorConfig", "data"], {}), "Malformed task.executorConfig.data: {} instead of str"),
    ],
)
def test_malformed_task_is_refused_when_it_comes(aurora, scheduler, config, reason):
    with pytest.raises(aurora.scheduler.Refused) as refusal:
        scheduler.create(config, 1)
    assert reason in str(refusal.value)
    assert len(scheduler.store.tasks) == 1


@pytest.mark.parametrize("instances", ["1", None, True, 1.5])
def test_malformed_number_of_instances_is_refused(aurora, scheduler, instances):
    with pytest.raises(aurora.scheduler.Refused, match="Malformed number of instances"):
        scheduler.create({**SERVICE, "job": {**KEY, "name": "more"}}, instances)


def test_job_that_zookeeper_cannot_hold_is_refused(aurora, scheduler):
    large = {**SERVICE, "job": {**KEY, "name": "large"}, "executorConfig": {"name": "x", "data": "x" * 50000}}
    with pytest.raises(aurora.scheduler.Refused, match=r"would take 209\.\d MB .* at most 32 MB of jobs"):
        scheduler.create(large, 4000)
    scheduler.create(large, 10)


def test_task_grows_by_no_more_than_its_margin(aurora, scheduler):
    """Whatever is said on its way, in whichever script; a job that has no room could not be killed."""
    (task,) = scheduler.store.tasks.values()
    task_id, size, said = task["assignedTask"]["taskId"], len(json.dumps(task)), "\N{GRINNING FACE}" * 9999
    scheduler.place([offer()])
    for state in ("TASK_STARTING", "TASK_RUNNING"):
        scheduler.update({"task_id": {"value": task_id}, "state": state, "message": said})
    scheduler.stop_tasks(KEY, None, "KILLING", said)
    scheduler.update({"task_id": {"value": task_id}, "state": "TASK_KILLED", "message": said})
    assert scheduler.store.tasks[task_id]["status"] == "KILLED"
    assert len(json.dumps(scheduler.store.tasks[task_id])) - size < aurora.scheduler.MARGIN


def test_name_of_an_environment_is_matched_as_a_whole(aurora):
    options = flags.parse(words(allowed_job_environments="prod|test"))[0]
    made = aurora.scheduler.Scheduler(options, Memory(), None, "h", "http://h/scheduler")
    made.create(SERVICE, 1)
    for environment in ("production", "preprod"):
        with pytest.raises(aurora.scheduler.Refused, match=f"Job environment {environment} doesn't match"):
            made.create({**SERVICE, "job": {**KEY, "environment": environment}}, 1)


@pytest.mark.parametrize("key", [None, {}, "www-data/prod/hello"])
def test_malformed_key_stops_nothing(aurora, scheduler, key):
    with pytest.raises(aurora.scheduler.Refused, match="Malformed job"):
        aurora.api.CALLS["killTasks"](scheduler, job=key, instances=None)
    assert len(scheduler.tasks("PENDING")) == 1


def test_update_of_odd_words_can_be_read_by_the_next_leader(scheduler):
    settings = {"batch_size": 1, "watch_secs": 1, "max_per_shard_failures": 0, "max_total_failures": 0}
    settings |= {"rollback_on_failure": True, "wait_for_batch_completion": False}
    config = {**changed(["resources", 0], {"numCpus": 0.2}), "owner": {"user": ["me"]}}
    description = {"taskConfig": config, "instanceCount": 2, "settings": settings}
    scheduler.updates.start(description, instances=[0, 0.5, -1, 7, "1"], message={"why": 1})
    (path, update), *_more = scheduler.updates.known.items()
    updates.check(json.loads(json.dumps(update)), path)
    assert update["instances"] == [0]


def poison(scheduler):
    """A second pending task, of which no code can make sense."""
    task = scheduler.make_task({**SERVICE, "constraints": 7}, 1)
    scheduler.set_status(task, "PENDING")
    return task["assignedTask"]["taskId"]


def test_task_that_cannot_be_placed_fails_alone(scheduler):
    poisoned = poison(scheduler)
    launch(scheduler)
    assert scheduler.store.tasks[poisoned]["status"] == "FAILED"
    assert "TypeError" in scheduler.store.tasks[poisoned]["taskEvents"][-1]["message"]


def test_event_that_makes_no_sense_is_passed_over(scheduler, caplog):
    for event in ({}, [], None, {"type": "UPDATE"}, {"type": "OFFERS", "offers": {"offers": [{"id": 1}]}}):
        scheduler.attempt_event(event)
    assert caplog.text.count("ignoring an event that could not be handled") == 5
    launch(scheduler)


def test_what_fails_from_time_to_time_is_put_off(scheduler, caplog):
    """Such as a backup, for which Memory has no method."""
    done = []
    scheduler.periodic = [[0, 60, scheduler.backup], [0, 60, lambda: done.append(1)]]
    for _ in range(2):
        scheduler.tick()
    assert (done, caplog.text.count("retrying in 60 s")) == ([1], 1)


def test_loss_of_an_agent_asks_for_its_tasks(scheduler):
    launch(scheduler)
    scheduler.outbox.clear()
    scheduler.handle("FAILURE", {"failure": {"agent_id": {"value": "h1"}, "executor_id": {"value": "x"}}})
    assert not scheduler.outbox
    scheduler.handle("FAILURE", {"failure": {"agent_id": {"value": "h1"}}})
    assert [(kind, len(body["reconcile"]["tasks"])) for kind, body in scheduler.outbox] == [("RECONCILE", 1)]


class Mesos:
    """A subscription that keeps the calls, and refuses those of one kind."""

    def __init__(self, refused=None):
        self.calls, self.refused = [], refused

    def call(self, body):
        self.calls.append(body["type"])
        if body["type"] == self.refused:
            raise mesos.Refusal(f"127.0.0.1 refused {body['type']}: 400")


def test_refused_launch_is_lost_at_once_and_waits(scheduler):
    scheduler.stream = Mesos("ACCEPT")
    with scheduler.changing():
        scheduler.place([offer()])
    (lost,) = scheduler.tasks("LOST")
    assert lost["taskEvents"][-1]["message"] == "127.0.0.1 refused ACCEPT: 400"
    assert len(scheduler.tasks("THROTTLED")) == 1


def test_task_that_never_ran_waits_longer_each_time(scheduler):
    for penalty in (30, 60, 120):
        scheduler.place([offer()])
        report(scheduler, "TASK_ERROR", "ASSIGNED")
        (task,) = scheduler.tasks("THROTTLED")
        assert task["penalty"] == penalty
        end_penalty(scheduler)


def test_second_loss_in_a_row_waits(scheduler):
    for states in (["PENDING"], ["THROTTLED"]):
        launch(scheduler)
        report(scheduler, "TASK_LOST", "RUNNING")
        assert len(scheduler.tasks(*states)) == 1


def test_a_blocked_log_does_not_keep_the_session_open(monkeypatch):
    blocked, steps = threading.Event(), []
    monkeypatch.setattr(main.log, "error", lambda *_words: blocked.wait(60) or steps.append("waited for the log"))
    monkeypatch.setattr(main.os, "_exit", steps.append)
    zk = SimpleNamespace(connected=True, stop=lambda: steps.append("closed"))
    main.Program.leave(SimpleNamespace(exit_code=None, zk=zk), "a signal", 0)
    blocked.set()
    assert steps == ["closed", 0]


def test_restart_of_a_task_that_never_ran_does_not_wait(scheduler):
    scheduler.place([offer()])
    scheduler.stop_tasks(KEY, [0], "RESTARTING")
    report(scheduler, "TASK_KILLED", "RESTARTING")
    assert len(scheduler.tasks("PENDING")) == 1


def test_restart_does_not_call_back_what_is_being_killed(scheduler):
    launch(scheduler)
    scheduler.stop_tasks(KEY, None, "KILLING")
    scheduler.stop_tasks(KEY, None, "RESTARTING")
    report(scheduler, "TASK_KILLED", "KILLING", "RESTARTING")
    assert scheduler.tasks("PENDING") == []


def test_reason_of_waiting_goes_with_its_task(scheduler):
    scheduler.place([offer(cpus=0.01)])
    assert [*scheduler.reasons.values()] == ["Insufficient: CPU (more than the capacity of any agent)"]
    scheduler.stop_tasks(KEY, None, "KILLING")
    assert scheduler.reasons == {}


def test_executor_may_have_no_share_of_its_own(scheduler):
    """Mesos refuses an amount of 0."""
    scheduler.flags.thermos_executor_cpu = 0.0
    given, scheduler.outbox = [], []
    scheduler.place([offer()])
    for _kind, body in scheduler.outbox:
        (info,) = body["accept"]["operations"][0]["launch"]["task_infos"]
        given += [resource["name"] for resource in info["executor"]["resources"]]
    assert given == ["mem"]


def test_an_agent_starts_ten_tasks_at_a_time(aurora, scheduler):
    scheduler.create({**SERVICE, "job": {**KEY, "name": "many"}}, 24)
    scheduler.stream = Mesos()
    big = [offer(name, cpus=64.0, mem=65536.0, disk=65536.0) for name in ("h1", "h2")]
    with scheduler.changing():
        scheduler.place(big)
    assert len(scheduler.tasks("ASSIGNED")) == 20
    assert {*scheduler.reasons.values()} == {"Host is busy starting 10 other tasks"}
    with scheduler.changing():
        scheduler.place(big)
    assert len(scheduler.tasks("ASSIGNED")) == 20
    scheduler.stream.calls.clear()
    report(scheduler, "TASK_STARTING", "ASSIGNED")
    with scheduler.changing():
        scheduler.tick()
    assert "REVIVE" in scheduler.stream.calls  # offers that were declined, because the agents were busy
    scheduler.place(big)
    assert len(scheduler.tasks("ASSIGNED")) == 5


@pytest.mark.parametrize("jump", [-3600, 3 * 86400])
def test_clock_that_jumps_changes_no_interval(scheduler, monkeypatch, jump):
    launch(scheduler)
    report(scheduler, "TASK_FAILED", "RUNNING")
    scheduler.create({**SERVICE, "job": {**KEY, "name": "other"}}, 1)
    scheduler.place([offer()])
    due = [entry[0] for entry in scheduler.periodic]
    real = time.time
    monkeypatch.setattr(time, "time", lambda: real() + jump)
    scheduler.tick()
    assert (len(scheduler.tasks("THROTTLED")), len(scheduler.tasks("ASSIGNED"))) == (1, 1)
    assert [entry[0] for entry in scheduler.periodic][:3] == due[:3]
    monotonic = time.monotonic
    monkeypatch.setattr(time, "monotonic", lambda: monotonic() + 301)
    scheduler.tick()
    assert len(scheduler.tasks("THROTTLED")) == 1  # the other one, which never ran: the first is due
    assert len(scheduler.tasks("PENDING")) == 1
    assert scheduler.tasks("LOST")[0]["taskEvents"][-1]["message"] == "Timed out in state ASSIGNED"


# --- Mesos' streams --------------------------------------------------------------------------------------------------


class ResettingMesos(threading.Thread):
    """Answers a subscription, and resets both connections when the next call comes."""

    def __init__(self):
        super().__init__(daemon=True)
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.address = f"127.0.0.1:{self.listener.getsockname()[1]}"
        self.start()

    def run(self):
        events, _ = self.listener.accept()
        events.recv(65536)
        events.sendall(b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n")
        calls, _ = self.listener.accept()
        calls.recv(65536)
        for connection in (events, calls):
            connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            connection.close()


def test_reset_connection_is_an_error_of_mesos_and_no_other():
    stream = mesos.Stream(ResettingMesos().address, "/api/v1/executor", {"type": "SUBSCRIBE"})
    time.sleep(0.1)
    with pytest.raises(mesos.MesosError, match=r"UPDATE to 127\.0\.0\.1"):
        stream.call({"type": "UPDATE"})
    with pytest.raises(mesos.MesosError):
        stream.call({"type": "UPDATE"})
