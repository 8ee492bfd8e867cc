# SPDX-License-Identifier: GPL-3.0-or-later
"""Job files and command lines as people type them: blanks, numbers without quotes, fields that are left out."""

import json
import re

import pytest
import test_job_files
import test_more_commands
from test_commands import KEY, ok
from test_job_files import COLLECTION, TASK, described, job, task_of

job_file = test_job_files.job_file
run, double = test_more_commands.run, test_more_commands.double


@pytest.mark.parametrize(
    ("given", "meant"),
    [
        ("{'rack': '! a1'}", "{'rack': '!a1'}"),
        ("{'rack': 'b1, a1 '}", "{'rack': 'a1,b1'}"),
        ("{'rack ': 'rack 1,'}", "{'rack': 'rack1'}"),  # Mesos has no blank in it either
        ("{'host': 'limit : 2'}", "{'host': 'limit:2'}"),
    ],
)
def test_blanks_in_constraints_do_not_count(job_file, given, meant):
    one, other = (task_of(job_file, f"constraints={text}")["constraints"] for text in (given, meant))
    assert one == other


@pytest.mark.parametrize(
    ("fields", "said"),
    [
        ("constraints={'host': 'limit=1'}", "constraint host='limit=1': did you mean limit:1"),
        ("constraints={'host': 'Limit:3'}", "constraint host='Limit:3': did you mean limit:3"),
        (
            "constraints={'rack': 1.10}",
            "line 1: constraints[rack]=1.10 is a number and would be read as 1.1: quote it as '1.10'",
        ),
        (
            "container=Mesos(\\nimage=DockerImage(name='python', tag=3.10))",
            "line 2: container.image.tag=3.10 is a number and would be read as 3.1: quote it as '3.10'",
        ),
        ("instances=2.5", "line 1: instances=2.5 must be an integer"),
        ("container=Mesos(image=DockerImage(name='python:3.13'))", "container.image.tag is required"),
        ("sla_policy=CountSlaPolicy(duration_secs=600)", "sla_policy.count is required"),
        (
            "update_config=UpdateConfig(update_strategy=VariableBatchUpdateStrategy())",
            "strategy.batch_sizes is required",
        ),
    ],
)
def test_what_is_not_what_was_meant_is_refused(job_file, fields, said):
    with pytest.raises(job_file.error, match=re.escape(said)):
        job_file(job(fields.replace("\\n", "\n")))


def test_number_of_a_json_job_that_loses_a_0_is_refused(config, job_file):
    made = job_file(job("container=Mesos(image=DockerImage(name='python', tag='TAG'))"))
    path = job_file.directory / "job.json"
    path.write_text(json.dumps(made["raw"], indent=1).replace('"TAG"', "3.10"))
    with pytest.raises(
        job_file.error, match=r"line \d+: container.image.tag=3.10 is a number and would be read as 3.1"
    ):
        config.load(str(path), KEY, read_json=True)


def test_numbers_that_lose_nothing_are_taken(job_file):
    fields = "instances=2.0, container=Mesos(image=DockerImage(name='python', tag=3.9)), constraints={'rack': 7}"
    made = job_file(job(fields, TASK.replace("cpu=0.5", "cpu=0.50").replace("64*MB", "64.50*MB")))
    assert (made["instanceCount"], made["taskConfig"]["resources"][:2]) == (2, [{"numCpus": 0.5}, {"ramMb": 64}])
    assert made["taskConfig"]["container"]["mesos"]["image"]["docker"]["tag"] == "3.9"


@pytest.mark.parametrize(
    ("container", "said", "everywhere"),
    [
        (
            "Docker(image='python:3.13 ')",
            "'python:3.13 ' is not a valid image name (example: shop/web:7): remove the whitespace",
            True,
        ),
        ("Docker(image='https://example.org/web:7')", "remove the https:// prefix", True),
        (
            "Docker(image='python:3.13@sha256:%s' % (64 * 'a'))",
            "specify either a tag or a digest, for example python@sha256:aa",
            False,
        ),
        ("Mesos(image=DockerImage(name='Shop//web', tag='7'))", "'Shop//web:7' is not a valid image name", False),
        (
            "Docker(image='a', parameters=[Parameter(name='volume', value='/a:/a:z')])",
            "unsupported parameter volume=/a:/a:z",
            False,
        ),
        (
            "Docker(image='a', parameters=[Parameter(name='volume', value='/a:/../b')])",
            "invalid volume path '/../b'",
            False,
        ),
        (
            "Mesos(image=DockerImage(name='a', tag='b'), volumes=[Volume(container_path='data', host_path='/a', mode='RW')])",
            "invalid volume path 'data': must be absolute and must not contain '..'",
            False,
        ),
    ],
)
def test_image_that_no_agent_would_run_is_refused(config, job_file, container, said, everywhere):
    """Another executor may take more."""
    (job_file.directory / "job.aurora").write_text(job(f"container={container}"))
    loaded = config.load(str(job_file.directory / "job.aurora"), KEY)
    for way in ("executor", "mesos", None) if everywhere else ("executor", "mesos"):
        with pytest.raises(config.describe.JobError, match=re.escape(said)):
            config.describe.configuration(loaded.data, loaded.ports, way)
    if not everywhere:
        assert config.describe.configuration(loaded.data, loaded.ports)


@pytest.mark.parametrize("name", ["container_mesos", "container_docker", "policies", "update"])
def test_what_inspect_writes_is_the_same_job(config, tmp_path, name):
    """Also where a field may be one of several structures."""
    (path,) = (path for path in COLLECTION if path.stem == name)
    for key in config.names(str(path)):
        made = described(config, path, key)
        (tmp_path / "job.json").write_text(json.dumps(made["raw"]))
        assert described(config, tmp_path / "job.json", key, read_json=True) == made


def test_blanks_around_names_do_not_count(run, double, tmp_path):
    assert ok(run("job", "inspect", f" {KEY} ", "jobs.aurora", "--bind", " a =1")).startswith(f"Job {KEY}, ")
    ok(run("job", "list", "example/www-data "))
    assert double.of("getJobs") == [{"ownerRole": "www-data"}]
    assert run("job", "inspect", KEY.replace("hello", "hel lo"), "jobs.aurora")[0] == 6
    ok(run("set_quota", "example", "www-data ", "1", "2G", "1G"))
    assert double.of("setQuota")[0]["ownerRole"] == "www-data"
    ok(run("scheduler_delete_recovery_tasks", "example", "a, b"))
    assert double.of("deleteRecoveryTasks") == [{"query": {"taskIds": ["a", "b"]}}]
    double.answers["getTasksWithoutConfigs"] = {"tasks": [{"status": "KILLED"}]}
    ok(run("prune_tasks", "--states", "KILLED, LOST", "example"))
    assert double.of("pruneTasks") == [{"query": {"statuses": ["KILLED", "LOST"]}}]


@pytest.mark.parametrize("servers", ["zk1;zk2", "zk1, zk2,", " zk1 zk2:2181"])
def test_servers_of_zookeeper_may_be_listed_as_people_do(aurora, monkeypatch, tmp_path, servers):
    from aurora.client import clusters

    asked = []

    def connect(hosts, wait):
        asked.append(hosts)
        raise ValueError

    entry = {"name": " example", "zk": servers, "zk_port": 2181.0, "scheduler_zk_path": "/aurora/scheduler "}
    (tmp_path / "clusters.json").write_text(json.dumps([entry]))
    monkeypatch.setenv("AURORA_CONFIG_ROOT", str(tmp_path))
    monkeypatch.setattr("aurora.common.zookeeper.connect", connect)
    with pytest.raises(aurora.client.Exit, match="ZooKeeper at zk1:2181,zk2:2181 is not responding"):
        clusters.find_scheduler("example")
    assert asked == ["zk1:2181,zk2:2181"]
