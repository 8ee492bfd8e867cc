# SPDX-License-Identifier: GPL-3.0-or-later
"""What the scheduler keeps in ZooKeeper, on a real one."""

import json
import resource
import threading
import time
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import znodes
from ansible_collections.aurora.cluster.plugins.modules.security_report import check_stored_jobs
from aurora.scheduler import flags
from conftest import started, words
from kazoo.exceptions import ConnectionLoss, SessionExpiredError
from kazoo.security import READ_ACL_UNSAFE, make_digest_acl
from power_cut import mount_disk
from test_scheduler import KEY, SERVICE, offer

ROOT = "/aurora/replicated-log"


@pytest.fixture
def zk(aurora, zookeeper):
    client = aurora.zookeeper.connect(zookeeper.zk)
    yield client
    client.delete(ROOT, recursive=True)
    client.stop()


@pytest.fixture
def lead(aurora, zk):
    """A new leader of what is stored."""
    return lambda: aurora.scheduler.Scheduler(
        flags.parse(words())[0], aurora.store.Store(zk, ROOT), None, "h", "http://h/scheduler"
    )


def place(scheduler, *offers):
    with scheduler.changing():
        scheduler.place([*offers])


def report(scheduler, state, *statuses):
    with scheduler.changing():
        for task in scheduler.tasks(*statuses):
            scheduler.update({"task_id": {"value": task["assignedTask"]["taskId"]}, "state": state})


def stored(zk):
    return {name: json.loads(zk.get(f"{ROOT}/tasks/{name}")[0]) for name in zk.get_children(f"{ROOT}/tasks")}


def test_next_leader_finds_what_the_last_one_had(zk, lead):
    first = lead()
    first.create(SERVICE, 450)  # more than one transaction holds
    place(first, *(offer(f"h{n}", cpus=8.0) for n in range(20)))
    report(first, "TASK_RUNNING", "ASSIGNED")
    report(first, "TASK_LOST", "RUNNING")
    assert stored(zk) == first.store.tasks
    assert lead().store.tasks == first.store.tasks


def task(**more):
    """As it is stored, with one thing changed."""
    assigned = {"taskId": "broken", "instanceId": 0, "assignedPorts": {}, "task": SERVICE}
    whole = {"status": "THROTTLED", "taskEvents": [{"timestamp": 1, "status": "THROTTLED"}], "assignedTask": assigned}
    return json.dumps({**whole, "failureCount": 0, "flaps": 1, "penalty": 0.5, **more}).encode()


def of(**more):
    return {"taskId": "broken", "instanceId": 0, "assignedPorts": {}, "task": {**SERVICE, **more}}


@pytest.mark.parametrize(
    "data",
    [
        b"",
        b"{}",
        b"[]",
        b"{",
        b"\xff\x00",
        b"[" * 100000,
        json.dumps({"status": "PENDING", "taskEvents": [], "assignedTask": {}}).encode(),
        json.dumps({"status": "RUNNING", "taskEvents": [1], "assignedTask": {"task": SERVICE}}).encode(),
        task(ancestorId=[]),
        task(penalty="30"),
        task(attributes="rack"),
        task(attributes={"rack": 1}),
        task(taskEvents=[{"timestamp": 10**400, "status": "THROTTLED"}]),
        task(assignedTask=of(resources=[{"numCpus": 0.1}, {"ramMb": 10**400}, {"diskMb": 16}])),
        task(assignedTask=of(job={**KEY, "more": 1})),
        task(assignedTask=of(job={**KEY, "name": "a/b"})),
    ],
)
def test_unreadable_task_is_named_and_left_alone(zk, lead, caplog, data):
    lead().create(SERVICE, 2)
    zk.create(f"{ROOT}/tasks/broken", data)
    scheduler = lead()
    assert len(scheduler.tasks("PENDING")) == 2
    assert f"ignoring unreadable znode {ROOT}/tasks/broken: " in caplog.text
    with scheduler.changing():
        scheduler.tick()
    assert zk.get(f"{ROOT}/tasks/broken")[0] == data


@pytest.mark.parametrize("data", [b"\xff", b"a/b", b"x" * 256, b"a b\n"])
def test_framework_id_that_mesos_would_refuse_is_none(zk, lead, caplog, data):
    lead()
    zk.set(f"{ROOT}/framework", data)
    assert lead().store.framework_id is None
    assert f"as a new framework because {ROOT}/framework contains an invalid framework ID: " in caplog.text


def test_ended_task_that_lacks_something_is_forgotten_in_its_time(zk, lead):
    lead()
    zk.create(f"{ROOT}/tasks/broken", task(status="FAILED"))  # it has no ancestorId
    scheduler = lead()
    with scheduler.changing():
        scheduler.prune()
    assert stored(zk) == {}


SETTINGS = {"batch_size": 1, "watch_secs": 0, "max_per_shard_failures": 0, "max_total_failures": 0}
SETTINGS |= {"rollback_on_failure": True, "wait_for_batch_completion": False}


@pytest.mark.parametrize(
    ("path", "change"),
    [
        ("updates/www-data%2Fprod%2Fhello", {"events": []}),
        ("updates/www-data%2Fprod%2Fhello", {"status": "ROLLING"}),
        ("updates/www-data%2Fprod%2Fhello", {"job": {**KEY, "name": "other"}}),
        ("hosts/h1", {"attributes": {"rack": 1}}),
    ],
)
def test_unreadable_update_or_host_is_left_out(zk, lead, caplog, path, change):
    scheduler = lead()
    place(scheduler, offer("h1"))
    with scheduler.changing():
        scheduler.updates.start({"taskConfig": SERVICE, "instanceCount": 1, "settings": SETTINGS})
    zk.set(f"{ROOT}/{path}", json.dumps({**json.loads(zk.get(f"{ROOT}/{path}")[0]), **change}).encode())
    tables = lead().store.tables
    assert sorted(map(len, (tables["updates"], tables["hosts"]))) == [0, 1]
    assert "ignoring unreadable znode" in caplog.text


def test_update_that_grows_too_large_ends_alone(zk, lead, aurora, caplog):
    scheduler = lead()
    large = {**SERVICE, "executorConfig": {"name": "AuroraExecutor", "data": "x" * 900000}}
    request = {"description": {"taskConfig": large, "instanceCount": 3, "settings": SETTINGS}}
    for room in (0, None):  # the second one fills what the first has left
        if room is None:
            (path, update), *_more = scheduler.store.tables["updates"].items()
            room = aurora.store.LIMIT - len(aurora.store.encode(path, update)) - 20
            with scheduler.changing():
                scheduler.store.delete(path, "updates")
        request["description"]["settings"] = {**SETTINGS, "note": "x" * room}
        with scheduler.changing():
            scheduler.updates.start(**request)
    for _ in range(9):
        with scheduler.changing():
            scheduler.tick()
        place(scheduler, offer())
        report(scheduler, "TASK_RUNNING", "ASSIGNED")
    assert "because its final state could not be stored: " in caplog.text
    assert lead().store.tables["updates"] == {}
    assert len(scheduler.tasks("RUNNING")) == 3


def test_paused_update_that_has_no_room_can_be_aborted(zk, lead, aurora):
    scheduler = lead()
    request = {"description": {"taskConfig": SERVICE, "instanceCount": 1, "settings": {**SETTINGS, "note": ""}}}
    scheduler.updates.start(**request)
    scheduler.updates.change("pause", KEY)
    ((path, update),) = scheduler.store.tables["updates"].items()
    request["description"]["settings"]["note"] = "x" * (aurora.store.LIMIT - len(aurora.store.encode(path, update)))
    scheduler.updates.change("abort", KEY)
    with scheduler.changing():
        scheduler.updates.start(**request)
        scheduler.updates.change("pause", KEY)
    with pytest.raises(aurora.scheduler.Refused, match=r"is too large \(10000"), scheduler.changing():
        scheduler.updates.change("resume", KEY)
    with scheduler.changing():
        scheduler.updates.change("abort", KEY)
    assert lead().store.tables["updates"] == {}


def test_task_of_the_largest_size_runs_and_ends(zk, lead, aurora):
    scheduler = lead()
    room = aurora.store.LIMIT - aurora.scheduler.MARGIN - len(json.dumps(SERVICE)) + 2
    largest = {**SERVICE, "executorConfig": {"name": "AuroraExecutor", "data": "x" * room}}
    too_large = {**SERVICE, "executorConfig": {"name": "AuroraExecutor", "data": "x" * (room + 1)}}
    with pytest.raises(aurora.scheduler.Refused, match="the limit is 934464"):
        scheduler.create(too_large, 1)
    scheduler.create(largest, 2)
    for state in ("TASK_STARTING", "TASK_RUNNING", "TASK_LOST"):
        place(scheduler, offer())
        report(scheduler, state, "ASSIGNED", "STARTING", "RUNNING")
    assert stored(zk) == scheduler.store.tasks
    assert len(scheduler.tasks("LOST")) == len(scheduler.tasks("PENDING")) == 2


def test_task_that_cannot_be_written_is_failed_and_others_go_on(zk, lead, aurora, monkeypatch):
    scheduler = lead()
    scheduler.create(SERVICE, 1)
    scheduler.create({**SERVICE, "job": {**KEY, "name": "grows"}}, 1)
    encode = aurora.store.encode

    def refuse(name, value):
        if "grows" in name and value["status"] == "ASSIGNED":
            raise aurora.scheduler.Refused("takes 1000001 bytes")
        return encode(name, value)

    monkeypatch.setattr(aurora.store, "encode", refuse)
    place(scheduler, offer())
    assert [task["assignedTask"]["task"]["job"]["name"] for task in scheduler.tasks("ASSIGNED")] == ["hello"]
    (failed,) = scheduler.tasks("FAILED")
    assert (
        failed["taskEvents"][-1]["message"] == "The scheduler failed to process the task: Refused: takes 1000001 bytes"
    )
    assert stored(zk) == scheduler.store.tasks


def test_write_that_arrives_after_the_election_was_left_is_refused(zk, aurora):
    node = zk.create(f"{ROOT}/lock", ephemeral=True, makepath=True)
    store = aurora.store.Store(zk, ROOT, node)
    store.write([(store.path("tasks", "early"), b"{}", True)])
    zk.delete(node)
    for changes in ([(store.path("tasks", "late"), b"{}", True)], []):
        with pytest.raises(SessionExpiredError, match="lock was deleted"):
            store.write(changes)
    assert list(stored(zk)) == ["early"]


def test_task_that_somebody_deleted_is_written_again(zk, lead):
    scheduler = lead()
    scheduler.create(SERVICE, 2)
    for name in zk.get_children(f"{ROOT}/tasks"):
        zk.delete(f"{ROOT}/tasks/{name}")
    place(scheduler, offer())
    assert stored(zk) == scheduler.store.tasks
    zk.delete(f"{ROOT}/tasks", recursive=True)
    report(scheduler, "TASK_RUNNING", "ASSIGNED")
    assert stored(zk) == scheduler.store.tasks


def test_task_that_may_not_be_written_does_not_keep_others_from_it(zk, lead, aurora, caplog):
    scheduler = lead()
    scheduler.create(SERVICE, 2)
    closed, open_one = sorted(scheduler.store.tasks)
    zk.set_acls(f"{ROOT}/tasks/{closed}", [aurora.acl("world", "anyone", read=True)])
    place(scheduler, offer())
    assert stored(zk)[closed]["status"] == "PENDING"
    assert stored(zk)[open_one]["status"] == "ASSIGNED"
    assert f"{ROOT}/tasks/{closed} is out of date because ZooKeeper rejected the write" in caplog.text


def test_jobs_stay_hidden_when_a_playbook_changes_the_password(zk, zookeeper, lead, aurora):
    lead().create(SERVICE, 1)
    owner = aurora.zookeeper.connect(zookeeper.zk, "aurora:former")
    try:
        with znodes.connect(zookeeper.zk) as stranger, znodes.connect(zookeeper.zk, ("aurora:former",)) as playbook:
            assert "anyone can read the jobs" in check_stored_jobs(stranger, ["/absent", ROOT])[0]
            aurora.store.Store(owner, ROOT)
            owner.add_auth("digest", "aurora:new")
            for node in list(znodes.open_nodes(playbook, ROOT, "aurora:new")):
                playbook.close_node(node, "aurora:new")
            assert "tasks" in stranger.children(ROOT)
            assert check_stored_jobs(stranger, [ROOT]) == []
        assert [entry.id.id for entry in owner.get_acls(f"{ROOT}/tasks")[0]] == [znodes.identity("aurora:new")]
    finally:
        owner.delete(ROOT, recursive=True)
        owner.stop()


@pytest.mark.parametrize("only_readable", [False, True])
def test_what_everybody_could_change_is_taken_over(zk, zookeeper, lead, aurora, only_readable):
    first = lead()
    first.create(SERVICE, 2)
    (name, *_more) = first.store.tasks
    if only_readable:  # as the playbook rotate of 1.5.0 left them
        acl = [make_digest_acl("aurora", "hush", all=True), *READ_ACL_UNSAFE]
        for path in (f"{ROOT}/tasks/{name}", f"{ROOT}/tasks", f"{ROOT}/framework", ROOT):
            zk.set_acls(path, acl)
    owner = aurora.zookeeper.connect(zookeeper.zk, "aurora:hush")
    stranger = aurora.zookeeper.connect(zookeeper.zk, "aurora:guess")
    try:
        assert aurora.store.Store(owner, ROOT).tasks == first.store.tasks
        for client in (zk, stranger):
            for path in (f"{ROOT}/tasks", f"{ROOT}/tasks/{name}", f"{ROOT}/framework"):
                with pytest.raises(aurora.store.NoAuthError):
                    client.get(path)
            with pytest.raises(aurora.store.NoAuthError):
                aurora.store.Store(client, ROOT)
        assert aurora.store.Store(owner, ROOT).tasks == first.store.tasks
    finally:
        owner.delete(ROOT, recursive=True)
        zk.ensure_path(ROOT)
        owner.stop()
        stranger.stop()


def test_backup_survives_a_power_cut(zk, aurora):
    with mount_disk() as disk:
        name = aurora.store.Store(zk, "/power-cut").backup(disk.path, 1)
        assert "tasks" in json.loads(disk.cut_power()[name])


def test_maintenance_outlives_the_leader(zk, lead, aurora):
    scheduler = lead()
    place(scheduler, offer("h1", rack="a"), offer("odd/../%2f name"))
    with scheduler.changing():
        aurora.api.CALLS["drainHosts"](scheduler, hosts=["h1", "odd/../%2f name"])
    hosts = lead().store.tables["hosts"]
    assert hosts["h1"] == {"mode": "DRAINED", "attributes": {"host": ["h1"], "rack": ["a"]}}
    assert hosts["odd/../%2f name"]["mode"] == "DRAINED"


def test_garbage_where_masters_and_leaders_are_announced(zk, aurora, caplog):
    for data in (b"", b"[]", b"{}"):
        zk.create(f"{ROOT}/member_1", data, makepath=True)
        assert aurora.zookeeper.leader(zk, ROOT) is None
        zk.delete(f"{ROOT}/member_1")
    assert f"cannot parse znode {ROOT}/member_1" in caplog.text


def test_large_job_is_written_without_the_lock(lead, monkeypatch):
    scheduler = lead()
    commit, free, refusals = scheduler.store.commit, [], []

    def interfere():
        free.append(scheduler.lock.acquire(timeout=30))
        if not free[-1]:
            return
        scheduler.lock.release()
        for call in (lambda: scheduler.create(SERVICE, 1), lambda: scheduler.stop_tasks(KEY, None, "KILLING")):
            try:
                call()
            except Exception as error:
                refusals.append(str(error))

    def commit_after_another_thread(changes):
        other = threading.Thread(target=interfere)
        other.start()
        other.join()
        return commit(changes)

    monkeypatch.setattr(scheduler.store, "commit", commit_after_another_thread)
    scheduler.create(SERVICE, 1000)
    assert {*free} == {True}
    assert {*refusals} == {"Job already exists: www-data/prod/hello", "Job www-data/prod/hello is still being created"}
    assert len(scheduler.tasks("PENDING")) == 1000


@pytest.mark.parametrize("cron", [False, True])
def test_next_leader_completes_a_job_that_was_written_in_part(zk, lead, monkeypatch, cron):
    scheduler, commits = lead(), []
    commit, config = scheduler.store.commit, {**SERVICE, "isService": False}

    def commit_once(changes):
        if commits:
            raise SystemExit
        commits.append(commit(changes))
        return commits[0]

    if cron:
        template = {"key": KEY, "taskConfig": config, "instanceCount": 250, "cronSchedule": "0 0 1 1 *"}
        with scheduler.changing():
            scheduler.crons.schedule({**template, "cronCollisionPolicy": "KILL_EXISTING"})
    monkeypatch.setattr(scheduler.store, "commit", commit_once)
    with pytest.raises(SystemExit), scheduler.changing():
        scheduler.crons.trigger("www-data/prod/hello") if cron else scheduler.create(config, 250)
    before = stored(zk)
    assert 0 < len(before) < 250
    place(lead())
    tasks = stored(zk).values()
    assert sorted(task["assignedTask"]["instanceId"] for task in tasks) == [*range(250)]
    assert {task["taskEvents"][0]["timestamp"] for task in tasks} == {
        task["taskEvents"][0]["timestamp"] for task in before.values()
    }
    following = lead()
    with following.changing():
        following.stop_tasks(KEY, [7], "KILLING")
    assert len(lead().tasks("PENDING")) == 249


@pytest.mark.parametrize("cache", ["transactions", pytest.param("answers", marks=pytest.mark.slow)])
def test_zookeepers_caches_do_not_fill_its_heap(aurora, installed, cache):
    """It has 128 MB here, and is the test's own."""
    with started(installed, master=False) as cluster:
        client = aurora.zookeeper.connect(cluster.zk)
        client.retry = lambda call, *arguments: call(*arguments)  # it would wait for a dead server for ever
        try:
            store = aurora.store.Store(client, ROOT)
            for number in range(60 if cache == "transactions" else 160):
                store.put(f"h{number}", {"mode": "NONE", "attributes": {"rack": ["x" * 900_000]}}, "hosts")
                store.flush()
                if cache == "answers":
                    store = aurora.store.Store(client, ROOT)
                store.delete(f"h{number}", "hosts")
            store.flush()
            assert client.get_children(f"{ROOT}/hosts") == []
        except ConnectionLoss:
            pytest.fail((cluster.base / "zookeeper.log").read_text()[-2000:])
        finally:
            client.stop()


@pytest.mark.parametrize(("servers", "expected"), [(1, 0), (3, 4)])
def test_an_ensemble_gets_large_writes_slowly(aurora, zk, monkeypatch, servers, expected):
    """Its leader keeps what a stalled follower misses. Ten seconds of writes at full speed filled its heap."""
    store, pauses = aurora.store.Store(zk, ROOT), []
    monkeypatch.setattr(aurora.store, "time", SimpleNamespace(monotonic=lambda: sum(pauses), sleep=pauses.append))
    monkeypatch.setattr(zk, "hosts", zk.hosts * servers)
    store.rate = 250_000
    for number in range(10):
        store.put(f"h{number}", {"mode": "NONE", "attributes": {"rack": ["x" * 249_000]}}, "hosts")
    store.flush()
    assert round(sum(pauses)) == expected


def seconds(action):
    """Processor time, which does not grow when the computer is busy."""
    begun = time.process_time()
    action()
    return time.process_time() - begun


def resident():
    """Megabytes of memory that this process has."""
    return int(Path("/proc/self/statm").read_text().split()[1]) * resource.getpagesize() / 2**20


@pytest.mark.slow
def test_effort_grows_as_the_number_of_tasks(lead, zk):
    """tests/bench/embedded_aurora.py prints the figures."""
    taken = {}
    for count in (1000, 4000):
        scheduler, before = lead(), resident()
        steps = {"created": lambda count=count, of=scheduler: of.create(SERVICE, count)}

        def run(count=count, of=scheduler):
            while of.tasks("PENDING"):
                place(of, *(offer(f"h{n}", cpus=8.0, mem=8192.0) for n in range(count // 40)))
                report(of, "TASK_RUNNING", "ASSIGNED")

        steps |= {"placed": run, "lost": lambda of=scheduler: report(of, "TASK_LOST", "RUNNING"), "read": lead}
        taken[count] = {name: seconds(step) for name, step in steps.items()}
        times = ", ".join(f"{name} in {value:.1f} s" for name, value in taken[count].items())
        print(f"figure: {count} tasks on a real ZooKeeper: {times}; {resident() - before:.0f} MB")
        assert len(scheduler.tasks("LOST")) == len(scheduler.tasks("PENDING")) == count
        zk.delete(ROOT, recursive=True)
        zk.ensure_path(ROOT)
    for name, value in taken[4000].items():
        assert value < 4 * 2.5 * taken[1000][name] + 0.5, taken
