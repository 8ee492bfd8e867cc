# SPDX-License-Identifier: GPL-3.0-or-later
"""What the executor makes of a task's description."""

import json

import pytest
from aurora.executor import job
from aurora.protocol import wire
from aurora.scheduler import configs
from conftest import SOURCE

ONE = {"name": "one", "cmdline": "true"}


def describe(said, ports=None, **config):
    """A task as Aurora's scheduler hands it over."""
    config = {
        "isService": True,
        "executorConfig": {"name": "AuroraExecutor", "data": said if isinstance(said, str) else json.dumps(said)},
        "job": {"role": "www", "environment": "prod", "name": "web"},
        "container": {"mesos": {"volumes": []}},
        "resources": [{"numCpus": 0.5}, {"ramMb": 32}, {"namedPort": "http"}],
        **config,
    }
    assigned = {"taskId": "id-1", "slaveId": "S0", "slaveHost": "agent1", "task": config, "instanceId": 2}
    return {**assigned, "assignedPorts": ports or {}}


def read(said, ports=None, **config):
    return job.read(wire.pack_structure("AssignedTask", describe(said, ports, **config)), "a")


def refusal(said, **more):
    with pytest.raises(job.JobError) as refused:
        read(said, **more)
    return str(refused.value)


def test_client_that_sends_only_a_task_gets_all_defaults():
    """As gorealis does."""
    given = read({"task": {"processes": [ONE], "resources": {"cpu": 1}, "constraints": []}})
    assert (given.task_id, given.role, given.environment, given.name) == ("id-1", "www", "prod", "web")
    assert (given.instance, given.host) == (2, "agent1")
    assert given.job.task.finalization_wait == 30
    assert given.job.lifecycle.http.graceful_shutdown_endpoint == "/quitquitquit"
    assert given.job.health_check_config.health_checker.http.expected_response == "ok"


@pytest.mark.parametrize(
    ("said", "expected"),
    [
        ({"cpu": 0.5, "ram": 64 * 1026, "disk": 128 * 1026}, (0.5, 64 << 20, 128 << 20)),
        ({"cpu": 0.1, "ram": -1, "disk": -1}, (0.5, 64 << 20, 128 << 20)),
        ({"cpu": 1, "ram": (64 << 20) + 1, "disk": 1 << 30}, (1, (64 << 20) + 1, 1 << 30)),
        ({}, (0.5, 64 << 20, 0)),
    ],
    ids=["gorealis", "nonsense", "more", "no limit of the disk"],
)
def test_task_gets_at_least_what_the_scheduler_has_reserved(said, expected):
    reserved = [{"namedPort": "http"}, {"numCpus": 0.5}, {"ramMb": 64}, {"diskMb": 128}]
    assigned = describe({"task": {"processes": [ONE], "resources": said}}, resources=reserved)
    for data in (wire.pack_structure("AssignedTask", assigned), json.dumps(assigned).encode()):
        assert job.read(data, "a").job.task.resources == expected


@pytest.mark.parametrize("release", ["0.1.0", "0.2.0"])
def test_stored_job_of_the_first_releases_says_whether_it_is_a_service(release):
    stored = json.loads((SOURCE.parents[1] / "tests/released" / release / "jobs.json").read_text())
    for key, config in stored.items():
        ports = {resource["namedPort"]: 31000 for resource in config["resources"] if "namedPort" in resource}
        assigned = {**describe({}, ports), "task": config}
        for data in (wire.pack_structure("AssignedTask", assigned), json.dumps(assigned).encode()):
            assert job.read(data, "a").is_service == (not key.endswith(("/once", "/try")))


def test_defaults_are_those_of_job_files():
    """The schema that the client reads job files with says the same."""
    schema = json.loads((SOURCE / "aurora/client/job_files/schema.json").read_text())
    pairs = {
        "RotatePolicy": job.RotatePolicy,
        "Logger": job.Logger,
        "Process": job.Process,
        "Task": job.Task,
        "HttpHealthChecker": job.HttpCheck,
        "HealthCheckConfig": job.HealthChecks,
        "HttpLifecycleConfig": job.HttpLifecycle,
        "Announcer": job.Announcer,
    }
    for name, kind in pairs.items():
        for field, default in kind._field_defaults.items():
            said = schema[name].get(field, {}).get("default")
            if isinstance(said, (int, float, str)) and "{{" not in str(said):
                assert default == said, (name, field)


def test_a_port_has_all_the_names_of_the_portmap():
    portmap = {"health": "admin", "admin": "http", "aurora": "{{primary_port}}", "fixed": "8080", "none": "nowhere"}
    command = "{{thermos.ports[health]}} {{thermos.ports[fixed]}} {{mesos.instance}} {{thermos.task_id}} {{other}}"
    given = read(
        {
            "task": {"processes": [{**ONE, "cmdline": command}]},
            "announce": {"portmap": portmap},
            "health_check_config": {"health_checker": {"shell": {"shell_command": "at {{mesos.hostname}}"}}},
        },
        {"http": 31000},
    )
    assert given.ports == {"http": 31000, "health": 31000, "admin": 31000, "aurora": 31000, "fixed": 8080}
    assert given.job.task.processes[0].cmdline == "31000 8080 2 id-1 {{other}}"
    assert given.job.health_check_config.health_checker.shell.shell_command == "at agent1"


def test_portmap_that_goes_in_circles_names_no_port():
    assert read({"task": {"processes": [ONE]}, "announce": {"portmap": {"a": "b", "b": "a"}}}).ports == {}


def test_a_job_from_an_old_backup_keeps_its_behaviour(config):
    from ansible_collections.aurora.cluster.plugins.module_utils._jobs import saved
    from aurora.client.job_files import same

    old = describe({"task": {"processes": [ONE]}})
    old["task"]["job"] = {"role": "www-data", "environment": "prod", "name": "a"}
    for stored, former in ((old["task"], True), (configs.accept(old["task"]), False)):
        backup = {"tasks": {"t": {"status": "RUNNING", "assignedTask": {**old, "task": {**stored, "isService": True}}}}}
        imported = saved.read(json.dumps(backup).encode()).jobs[0].description["taskConfig"]
        for data in (
            json.dumps({**old, "task": configs.accept(imported)}).encode(),
            wire.pack_structure("AssignedTask", {**old, "task": imported}),
        ):
            assert job.read(data, "a").former is former
        assert same.means(imported["executorConfig"]["data"], stored["executorConfig"]["data"])


def test_task_of_the_embedded_scheduler_is_json():
    """One that a former release stored has no lifecycle. Later ones do all as with Aurora's own scheduler."""
    assigned = describe({"task": {"processes": [ONE]}})
    then = job.read(json.dumps(assigned).encode(), "a")
    assert (then.former, then.job.lifecycle.http) == (True, None)
    config = configs.accept(assigned["task"])
    now = job.read(json.dumps({**assigned, "task": config}).encode(), "a")
    assert now == job.read(wire.pack_structure("AssignedTask", assigned), "a")
    assert now.job.lifecycle.http.port == "health"
    del assigned["slaveHost"]
    assert job.read(json.dumps(assigned).encode(), "a").host == "a"


@pytest.mark.parametrize(
    ("task", "reason"),
    [
        ({"processes": []}, "a task must have at least one process"),
        ({"processes": [ONE, ONE]}, "process names must be unique"),
        ({"processes": [{"name": "x"}]}, "job.task.processes[0] is missing cmdline"),
        ({"processes": 3}, "job.task.processes must be a list, got '3'"),
        ({"processes": [{**ONE, "max_failures": "many"}]}, "max_failures must be an integer, got 'many'"),
        ({"processes": [{**ONE, "final": "maybe"}]}, "final must be true or false, got 'maybe'"),
        ({"processes": [{**ONE, "min_duration": float("inf")}]}, "min_duration must be a number, got 'inf'"),
        ({"processes": [{**ONE, "name": "../x"}]}, "invalid process name '../x'"),
        ({"processes": [{**ONE, "cmdline": "x" * 200000}]}, "200,000 bytes; Linux requires fewer than 131,072"),
        ({"processes": [{**ONE, "cmdline": "{{thermos.ports[x]}}"}]}, "no port named x was assigned"),
        (
            {"processes": [ONE], "constraints": [{"order": ["one", "two"]}]},
            "an order constraint refers to an unknown process: two",
        ),
        (
            {"processes": [ONE, {**ONE, "name": "f", "final": True}], "constraints": [{"order": ["one", "f"]}]},
            "an order constraint cannot mix final and non-final processes: one, f",
        ),
        (
            {
                "processes": [ONE, {**ONE, "name": "f"}],
                "constraints": [{"order": ["one", "f"]}, {"order": ["f", "one"]}],
            },
            "the order constraints form a cycle among these processes: f, one",
        ),
        (
            {"processes": [{**ONE, "daemon": True}, {**ONE, "name": "f"}], "constraints": [{"order": ["one", "f"]}]},
            "no process can be ordered after the daemon process one",
        ),
    ],
)
def test_task_that_makes_no_sense_is_refused_with_its_reason(task, reason):
    said = refusal({"task": task})
    assert said.startswith("Task initialization failed: ")
    assert reason in said


WHOLE = wire.pack_structure("AssignedTask", describe({"task": {"processes": [ONE]}}))


@pytest.mark.parametrize(
    "data",
    [
        *(WHOLE[:length] for length in range(0, len(WHOLE), 7)),
        WHOLE.replace(b"\x00\x00\x00\x04id-1", b"\x7f\xff\xff\xffid-1"),
        wire.pack_structure("AssignedTask", describe("no JSON")),
        wire.pack_structure("AssignedTask", describe("[" * 100000)),
        b'{"task": {}}',
        b'{"a": ' * 100000,
        b"\xff",
        b"x" * 10_000_000,
    ],
    ids=lambda data: f"{len(data)} bytes",
)
def test_what_is_no_task_is_an_error_and_no_crash(data):
    with pytest.raises(job.JobError, match=r"^Could not deserialize task: "):
        job.read(data, "a")
