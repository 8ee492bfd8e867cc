# SPDX-License-Identifier: GPL-3.0-or-later
"""Playbooks and monitoring list the upstream scheduler's tasks although one is a container without an executor.

It needs a build of the upstream scheduler, like guard_in_upstream.py.
"""

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils import _leader
from conftest import started
from test_job_metrics import metrics  # noqa: F401 - a fixture
from upstream import start_upstream


def make_job(name, instances, **task):
    key = {"role": "www-data", "environment": "prod", "name": name}
    resources = [{"numCpus": 1.0}, {"ramMb": 16}, {"diskMb": 16}]
    task |= {"job": key, "owner": {"user": "ann"}, "tier": "preemptible", "resources": resources, "isService": True}
    return {"key": key, "owner": {"user": "ann"}, "instanceCount": instances, "taskConfig": task}


def test_tasks_are_listed_beside_a_container_without_an_executor(installed, metrics):  # noqa: F811
    with started(installed) as cluster:
        url = start_upstream(cluster, "-allowed_container_types=MESOS,DOCKER", "-require_docker_use_executor=false")
        leader = _leader.Leader([{"host": "127.0.0.1", "ports": [int(url.rpartition(":")[2])]}], 60)
        leader.call("createJob", description=make_job("bare", 1, container={"docker": {"image": "example"}}))
        executor = {"name": "AuroraExecutor", "data": "a command line"}
        # A short answer has the status 500, and a long one breaks off.
        for name, instances, total in (("few", 1, 2), ("many", 500, 502)):
            leader.call("createJob", description=make_job(name, instances, executorConfig=executor))
            with pytest.raises((_leader.Declined, _leader.wire.Malformed)):
                leader.answer("getTasksWithoutConfigs", query={})
            tasks = leader.call("getTasksWithoutConfigs", query={})["tasks"]
            assert (len(tasks), executor["data"] in str(tasks)) == (total, False)
            assert sum(value for _name, _labels, value in metrics.read_jobs(f"{url}/api")) == total
