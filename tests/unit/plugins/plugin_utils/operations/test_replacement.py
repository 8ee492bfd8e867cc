# SPDX-License-Identifier: GPL-3.0-or-later
"""What replacing the scheduler does to jobs, and where a run begins after one that was cut off."""

from __future__ import annotations

import gzip
import importlib
import json
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._jobs import saved
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import replacement

RECORDED = Path(__file__).parents[2] / "module_utils/jobs/scheduler-backup-0.22.gz"
GROUPS = {"aurora_scheduler": ["one", "two"], "mesos_master": ["one"]}


def config(name: str = "web", **more: object) -> dict:
    """A task's configuration, as clients send it."""
    resources = [{"numCpus": 0.5}, {"ramMb": 64}, {"diskMb": 32}]
    key = {"role": "www-data", "environment": "prod", "name": name}
    executor = {"name": "AuroraExecutor", "data": "{}"}
    return {
        "job": key,
        "isService": True,
        "resources": resources,
        "constraints": [],
        "executorConfig": executor,
        **more,
    }


def backup_of_embedded(*settings: dict, instances: int = 2) -> bytes:
    tasks = [
        {
            "status": "RUNNING",
            "assignedTask": {"taskId": f"{one['job']['name']}-{number}", "instanceId": number, "task": one},
        }
        for one in settings
        for number in range(instances)
    ]
    return json.dumps(
        {"frameworkId": "abc-0001", "tasks": {task["assignedTask"]["taskId"]: task for task in tasks}}
    ).encode()


def test_jobs_of_the_embedded_scheduler_move(tmp_path):
    policy = {"percentageSlaPolicy": {"percentage": 95.0, "durationSecs": 60}}
    (tmp_path / "jobs").write_bytes(backup_of_embedded(config(), config("careful", slaPolicy=policy)))
    plan = replacement.job_plan(str(tmp_path / "jobs"), "java")
    assert plan["framework"] == "abc-0001"
    assert plan["lines"] == [
        "JOB                    STATE    WHY",
        "www-data/prod/careful  refused  its SLA policy requires the preferred tier",
        "www-data/prod/web      move     2 tasks will be restarted",
    ]


def test_jobs_of_the_tier_preferred_get_the_quota_that_they_need():
    """The upstream scheduler refuses them without one. The embedded scheduler takes them."""
    found = saved.read(backup_of_embedded(config(tier="preferred"), config("other")))
    assert found.needed == {"www-data": [{"numCpus": 1.0}, {"ramMb": 128}, {"diskMb": 64}]}


def test_cron_jobs_and_quotas_go_to_the_embedded_scheduler(tmp_path):
    data = gzip.decompress(RECORDED.read_bytes())
    (tmp_path / "jobs").write_bytes(data)
    plan = replacement.job_plan(str(tmp_path / "jobs"), "embedded")
    crons = {job.path for job in saved.read(data).jobs if job.cron}
    assert crons
    assert {line.split()[0] for line in plan["lines"] if line.endswith("keeps its schedule")} == crons
    assert plan["framework"]
    assert "The role www-data keeps its quota." in plan["lines"]


@pytest.mark.parametrize(
    "more",
    [
        {},
        {"container": {"docker": {"image": "x"}}},
        {"container": {"mesos": {"image": {"docker": {"name": "x", "tag": "1"}}}}},
        {"container": {"mesos": {"volumes": [{"hostPath": "/a", "containerPath": "/a", "mode": 1}]}}},
        {"container": {"mesos": {"volumes": []}}},
        {"mesosFetcherUris": [{"value": "x"}]},
        {"resources": [{"numGpus": 1}]},
        {"executorConfig": {"name": "Other", "data": ""}},
        {"tier": "revocable"},
    ],
)
def test_the_plan_refuses_what_the_embedded_scheduler_refuses(more, monkeypatch):
    monkeypatch.syspath_prepend(Path(__file__).parents[5] / "embedded/aurora")
    configs = importlib.import_module("aurora.scheduler.configs")
    [job] = saved.read(backup_of_embedded(config(**more))).jobs
    try:
        configs.accept(config(**more))
        refused = ""
    except configs.Refused as error:
        refused = str(error).partition(": ")[2]
    assert replacement._refused_by_embedded(job) == (
        f"the embedded scheduler does not support {refused}" if refused else ""
    )


def hostvars(kinds: tuple[str, str], wanted: str, leader: str = "one") -> dict:
    """Two schedulers as they were seen."""
    return {
        host: {
            "ansible_facts": {
                "aurora_cluster_aurora_scheduler": {
                    "settings": {} if kind else None,
                    "kind": kind,
                    "answer": {"mode": "leader" if host == leader else "follower"},
                    "wanted": {"identity": [{"setting": "kind", "value": wanted}] if wanted else []},
                }
            }
        }
        for host, kind in zip(GROUPS["aurora_scheduler"], kinds, strict=False)
    }


OLD, NEW = ("embedded",) * 2, ("java",) * 2


@pytest.mark.parametrize(
    ("kinds", "wanted", "leader", "files", "step", "machine"),
    [
        (OLD, "java", "two", [], "save", "two"),
        (OLD, "java", "two", ["embedded"], "save", "two"),  # cut off before the old one was stopped
        (OLD, "java", "", ["embedded"], "start", "one"),
        (("java", "embedded"), "java", "", ["embedded"], "start", "one"),
        (NEW, "java", "one", ["embedded"], "start", "one"),
        (NEW, "java", "one", ["embedded", "ended"], "import", "one"),
        (NEW, "embedded", "", ["embedded"], "back", "one"),
        (OLD, "embedded", "one", ["embedded"], "back", "one"),
        (NEW, "embedded", "two", [], "save", "two"),
    ],
)
def test_where_a_run_begins(kinds, wanted, leader, files, step, machine):
    found = replacement.begin(hostvars(kinds, wanted, leader), GROUPS, {"one": files, "two": []})
    assert (found.get("step"), found["machine"]) == (step, machine), found


@pytest.mark.parametrize(
    ("kinds", "wanted", "leader", "files", "refusal"),
    [
        (("", ""), "java", "", [], "No Aurora scheduler is deployed"),
        (NEW, "java", "one", [], "The cluster already runs the upstream scheduler, as specified in the inventory."),
        (OLD, "embedded", "one", [], "To switch to the upstream scheduler, set aurora_scheduler_release: 0.25.0."),
        (OLD, "java", "", [], "the jobs cannot be saved"),
        (OLD, "", "one", [], "unset aurora_scheduler_replace"),
        (NEW, "embedded", "one", ["embedded", "ended"], "Switch the inventory back to the new scheduler"),
    ],
)
def test_a_replacement_that_cannot_be(kinds, wanted, leader, files, refusal):
    found = replacement.begin(hostvars(kinds, wanted, leader), GROUPS, {"one": files, "two": []})
    assert refusal in found["refusal"]


def test_all_schedulers_must_get_the_same_kind():
    mixed = {**hostvars(OLD, "java"), "two": hostvars(OLD, "embedded")["two"]}
    assert "both scheduler types" in replacement.begin(mixed, GROUPS, {"one": [], "two": []})["refusal"]


def test_a_master_has_to_end_the_old_tasks():
    found = replacement.begin(hostvars(OLD, "java"), {**GROUPS, "mesos_master": []}, {"one": []})
    assert "The group mesos_master is empty" in found["refusal"]
