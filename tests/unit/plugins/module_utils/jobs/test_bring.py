# SPDX-License-Identifier: GPL-3.0-or-later
"""Jobs of a backup are created where a cluster does not have them, exactly once, and what does not run is told with its reason."""

from __future__ import annotations

import json
import subprocess
import sys

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils import _leader as leader
from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api import wire
from ansible_collections.aurora.cluster.plugins.module_utils._jobs import bring, saved
from ansible_collections.aurora.cluster.plugins.modules import aurora_import
from doubles.aurora import Scheduler, serving


def config(name: str, **more) -> dict:
    key = {"role": "www-data", "environment": "prod", "name": name}
    resources = [{"numCpus": 1.0}, {"ramMb": 100}, {"diskMb": 10}]
    executor = {"name": "AuroraExecutor", "data": json.dumps({"name": name})}
    return {"job": key, "isService": True, "resources": resources, "executorConfig": executor, **more}


def task(instance: int, settings: dict, status: str = "RUNNING") -> dict:
    assigned = {"taskId": f"{settings['job']['name']}-{instance}", "instanceId": instance, "task": settings}
    return {"assignedTask": assigned, "status": status, "taskEvents": [{"timestamp": 1, "status": status}]}


def backup(*tasks: dict, **more) -> saved.Saved:
    return saved.read(wire.pack_structure("Snapshot", {"timestamp": 1797926400000, "tasks": [*tasks], **more}))


@pytest.fixture
def aurora():
    scheduler = Scheduler()
    with serving(scheduler) as port:
        yield scheduler, leader.Leader([{"host": "127.0.0.1", "ports": [port]}], 0)


def test_what_was_to_run_comes_and_what_had_ended_does_not():
    found = backup(
        task(0, config("web")),
        task(1, config("web"), "RESTARTING"),
        task(2, config("web"), "KILLING"),
        task(0, config("old"), "FINISHED"),
    )
    [job] = found.jobs
    assert (job.path, job.instances, job.gaps, found.made) == ("www-data/prod/web", [0, 1], [], "2026-12-22 08:00 UTC")


@pytest.mark.parametrize("data", [b"", b"\0", b"#!/bin/sh\n", b"{", b'{"tasks": 1}', b'{"tasks": {"a": {}}}'])
def test_what_is_no_backup_is_told(data):
    with pytest.raises(saved.NoBackup, match="is truncated or is not an Aurora scheduler backup"):
        saved.read(data)


@pytest.mark.parametrize(
    ("megabytes", "said"),
    [
        (3072, "has 3072 MB, but the limit for a backup is 1024 MB"),
        (1000, "has 1000 MB, and there is not enough memory"),
    ],
)
def test_a_large_backup_is_refused_under_a_cap_on_memory(tmp_path, megabytes, said):
    with open(tmp_path / "backup", "wb") as sparse:
        sparse.truncate(megabytes * 2**20)
    program = f"""
import resource, sys
sys.path[:0] = {sys.path!r}
resource.setrlimit(resource.RLIMIT_AS, (2**29, 2**29))
from {aurora_import.__name__} import carry
carry({{"path": "backup"}}, only_look=True)
"""
    done = subprocess.run([sys.executable, "-c", program], cwd=tmp_path, capture_output=True, text=True, check=False)
    assert f"NoBackup: {said}" in done.stderr


def test_a_backup_that_breaks_off_is_refused_wherever_it_does():
    whole = wire.pack_structure("Snapshot", {"timestamp": 1, "tasks": [task(0, config("web"))]})
    for end in range(len(whole)):
        with pytest.raises(saved.NoBackup):
            saved.read(whole[:end])


def test_a_backup_of_the_embedded_scheduler_gives_the_same_job():
    """Its JSON has the names of the structures, and may lack what Aurora's own wants."""
    tasks = {"web-0": task(0, {**config("web"), "hooks": 1, "asAurora": True})}
    [job] = saved.read(json.dumps({"frameworkId": "x", "tasks": tasks, "hosts": {}, "updates": {}}).encode()).jobs
    [same] = backup(task(0, config("web", maxTaskFailures=1))).jobs
    assert job == same


def test_jobs_are_created_once(aurora):
    scheduler, here = aurora
    nightly = {
        "key": config("nightly")["job"],
        "cronSchedule": "0 3 * * *",
        "instanceCount": 1,
        "taskConfig": config("nightly"),
    }
    quota = {"role": "www-data", "quota": {"resources": [{"numCpus": 8.0}]}}
    found = backup(
        *(task(instance, config("web")) for instance in (0, 2)),
        task(0, config("nightly")),
        cronJobs=[{"jobConfiguration": nightly}],
        quotaConfigurations=[quota],
    )
    assert bring.refused(here, found.jobs) == {}
    assert bring.create(here, found.jobs, bring.without_quota(here, found)) == {}
    assert scheduler.changes == ["setQuota www-data", "scheduleCronJob nightly", "createJob web", "killTasks web [1]"]
    assert bring.known(here) == {"www-data/prod/web", "www-data/prod/nightly"}
    assert bring.without_quota(here, found) == {}
    assert bring.wait(here, found.jobs, 0) == {}


def test_a_job_that_has_done_its_work_is_known_and_one_that_was_ended_is_not(aurora):
    scheduler, here = aurora
    for number, (service, status) in enumerate(
        [(False, "FINISHED"), (False, "KILLED"), (True, "KILLED"), (True, "FAILED")]
    ):
        scheduler.tasks[f"job{number}", 0] = task(0, config(f"job{number}", isService=service), status)
    assert bring.known(here) == {"www-data/prod/job0"}


def test_what_cannot_be_as_it_was_is_told():
    batch = {"isService": False}
    found = backup(
        *(task(instance, config("web", priority=int(instance == 1))) for instance in range(3)),
        task(4, config("batch", **batch)),
    )
    assert [job.path for job in found.jobs] == ["www-data/prod/web"]
    assert found.jobs[0].description["taskConfig"]["priority"] == 0
    left_out, mixed = sorted(found.remarks)
    assert left_out.startswith("www-data/prod/batch: skipped.")
    assert mixed.startswith("www-data/prod/web: instances 1 had a different configuration")


def test_what_is_refused_and_what_waits_is_told_with_the_reason(aurora):
    scheduler, here = aurora
    scheduler.unwanted, scheduler.waiting = {"docker"}, {"web"}
    found = backup(task(0, config("web")), task(0, config("docker")))
    assert bring.refused(here, found.jobs) == {"www-data/prod/docker": "Docker containers are not allowed"}
    bring.create(here, found.jobs[1:], {})
    assert bring.wait(here, found.jobs, 0) == {"www-data/prod/web/0": "PENDING: Insufficient: CPU"}


def test_a_task_that_fails_again_and_again_is_told_with_the_reason(aurora):
    """The reason is at the task that has ended. The next one only says how long it waits."""
    scheduler, here = aurora
    found = backup(task(0, config("web")))
    bring.create(here, found.jobs, {})
    last = scheduler.tasks["web", 0]
    ended = {"timestamp": 0, "status": "FAILED", "message": "Failed health check!"}
    scheduler.tasks["web", -1] = {**last, "status": "FAILED", "taskEvents": [ended]}
    waits = {"timestamp": 1, "status": "THROTTLED", "message": "Rescheduled, penalized for 100151 ms for flapping"}
    assigned = {**last["assignedTask"], "taskId": "web-0-again"}
    scheduler.tasks["web", 0] = {
        "assignedTask": assigned,
        "status": "THROTTLED",
        "taskEvents": [waits],
        "ancestorId": "web-0",
    }
    said = f"THROTTLED: {waits['message']}. The previous task ended in state FAILED: Failed health check!"
    assert bring.wait(here, found.jobs, 0) == {"www-data/prod/web/0": said}


def agent(name: str, cpus: float, **more) -> dict:
    amounts = {"cpus": cpus, "mem": 1000, "disk": 1000, "ports": "[31000-31001]"}
    return {"id": name, "active": True, "resources": amounts, "used_resources": {}, **more}


@pytest.mark.parametrize(
    ("agents", "more", "waiting"),
    [
        ([agent("a", 3)], {}, {}),
        ([agent("a", 1), agent("b", 1)], {}, {"www-data/prod/web": 1}),
        ([agent("a", 9, deactivated=True)], {}, {"www-data/prod/web": 3}),
        ([agent("a", 9, attributes={"dedicated": "x/y"})], {}, {"www-data/prod/web": 3}),
        (
            [agent("a", 9, attributes={"dedicated": "x/y"})],
            {"constraints": [{"name": "dedicated", "constraint": {"value": {"values": ["x/y"]}}}]},
            {},
        ),
        ([agent("a", 9)], {"resources": [{"numCpus": 1.0}, {"namedPort": "http"}]}, {"www-data/prod/web": 1}),
    ],
)
def test_tasks_that_no_agent_has_room_for_are_counted(agents, more, waiting):
    found = backup(*(task(instance, config("web", **more)) for instance in range(3)))
    assert bring.without_room({"slaves": agents}, found.jobs) == waiting


def test_whoever_leads_is_asked(aurora):
    _scheduler, here = aurora
    with serving(lambda *_call: (307, b"")) as second, serving(lambda *_call: (503, b"")) as third:
        ports = [1, second, third]
        with pytest.raises(leader.Absent, match="No leading Aurora scheduler found"):
            leader.Leader([{"host": "127.0.0.1", "ports": ports}], 0).call("getJobs")
        ports.append(here.places[0][1])
        assert leader.Leader([{"host": "127.0.0.1", "ports": ports}], 0).call("getJobs") == {"configs": []}


def update(status: str, old: dict | None, new: dict | None) -> dict:
    """Of instances 0 and 1 of the job web."""
    both = [{"first": 0, "last": 1}]
    instructions = {"initialState": [{"task": old, "instances": both}] if old else []}
    instructions["desiredState"] = new and {"task": new, "instances": both}
    summary = {"key": {"job": config("web")["job"], "id": "u"}, "state": {"status": status}}
    return {"details": {"update": {"summary": summary, "instructions": instructions}}}


@pytest.mark.parametrize("status", wire.ENUMERATIONS["JobUpdateStatus"])
def test_an_instance_between_two_tasks_comes_while_its_update_is_unfinished(status):
    """With the configuration that it had, here in the form of 0.12."""
    old = config("web", resources=[], numCpus=0.5, ramMb=64, diskMb=8)
    found = backup(task(0, old, "KILLING"), jobUpdateDetails=[update(status, old, config("web"))])
    if status.startswith(("ROLL_", "ROLLING")):
        [job] = found.jobs
        assert (job.instances, job.description["taskConfig"]["resources"][0]) == ([0, 1], {"numCpus": 0.5})
        assert "Instances 0, 1 were between two tasks" in found.remarks[0]
    else:
        assert (found.jobs, found.remarks) == ([], [])


def test_a_job_whose_first_update_is_rolled_back_is_named():
    found = backup(jobUpdateDetails=[update("ROLLING_BACK", None, config("web"))])
    assert (found.jobs, found.remarks[-1].startswith("www-data/prod/web: skipped.")) == ([], True)
