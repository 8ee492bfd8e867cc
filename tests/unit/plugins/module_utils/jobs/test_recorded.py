# SPDX-License-Identifier: GPL-3.0-or-later
"""What Aurora's own scheduler says is understood. answers.json was recorded at 0.25.0 with a login, with jobs made for it, and
scheduler-backup-0.22.gz is what 0.22.0 wrote of them. The two other backups were written by the structures of their versions.
The page that comes with status 503 is left out."""

from __future__ import annotations

import gzip
import json
import shutil
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils import _leader as leader
from ansible_collections.aurora.cluster.plugins.module_utils._agents.maintenance import Aurora, Refused
from ansible_collections.aurora.cluster.plugins.module_utils._jobs import bring, saved
from doubles.aurora import Answer, Scheduler, serving

HERE = Path(__file__).parent
ANSWERS = json.loads((HERE / "answers.json").read_text())
WEB = {"role": "www-data", "environment": "prod", "name": "web"}


def again(*names: str) -> Answer:
    """Say what was recorded under these names, each to its own call."""
    recorded = {ANSWERS[name]["call"]: ANSWERS[name] for name in names}
    return lambda call, _arguments: (recorded[call]["status"], recorded[call]["body"].encode())


@pytest.mark.parametrize(
    ("name", "error", "said"),
    [
        ("refused as it exists", leader.Declined, "^Job www-data/prod/web already exists$"),
        ("refused for want of a quota", leader.Declined, "^Insufficient resource quota: CPU quota exceeded by 0.20"),
        ("refused as not allowed", leader.Declined, "not configured to allow the container type DOCKER$"),
        ("cron refused as it exists", leader.Declined, "^A service task may not be run on a cron schedule$"),
        ("login missing", leader.Declined, "the daemon requires credentials"),
        ("permission missing", leader.Declined, "^Subject guest is not permitted to"),
        ("does not lead", leader.Absent, "is not the leader"),
        ("no leader yet", leader.Absent, "reports no leader yet"),
    ],
)
def test_a_refusal_is_told_in_the_scheduler_s_words(name, error, said):
    with serving(again(name)) as port, pytest.raises(error, match=said):
        leader.ask("127.0.0.1", port, ANSWERS[name]["call"], {})


def test_tasks_that_wait_are_found_among_those_that_run():
    [job] = [job for job in backup().jobs if job.path == "www-data/prod/web"]
    with serving(again("tasks", "pending reasons")) as port:
        here = leader.Leader([{"host": "127.0.0.1", "ports": [port]}], 0)
        assert bring.unsettled(here, [job]) == dict.fromkeys(["www-data/prod/web/1", "www-data/prod/web/2"], "PENDING")


@pytest.mark.parametrize(("name", "left"), [("quota", {}), ("no quota", {"www-data": 3})])
def test_a_role_gets_its_quota_where_it_has_none(name, left):
    with serving(again(name)) as port:
        here = leader.Leader([{"host": "127.0.0.1", "ports": [port]}], 0)
        assert {role: len(found) for role, found in bring.without_quota(here, backup()).items()} == left


def test_updates_are_listed():
    with serving(again("updates")) as port:
        [update] = leader.ask("127.0.0.1", port, "getJobUpdateSummaries", {})["updateSummaries"]
    assert (update["key"]["job"], update["user"], update["state"]["status"]) == (WEB, "operator", "ROLLING_FORWARD")


@pytest.mark.parametrize(
    ("name", "mode"), [("maintenance none", "NONE"), ("drain", "DRAINING"), ("drained", "DRAINED")]
)
def test_a_drain_is_followed(name, mode):
    with serving(again(name)) as port:
        aurora = Aurora([{"host": "127.0.0.1", "ports": [port]}])
        assert aurora.call(ANSWERS[name]["call"], ["agent", "unknown"]) == {"127.0.101.1": mode}


@pytest.mark.parametrize("name", ["does not lead", "no leader yet"])
def test_no_agent_is_drained_without_a_leader(name):
    with serving(again(name)) as port, pytest.raises(Refused, match="No Aurora scheduler accepted"):
        Aurora([{"host": "127.0.0.1", "ports": [port]}]).call(ANSWERS[name]["call"], ["agent"])


def backup() -> saved.Saved:
    return saved.read(gzip.decompress((HERE / "scheduler-backup-0.22.gz").read_bytes()))


def test_a_backup_has_all_that_was_to_run():
    found = backup()
    assert {job.path: job.instances for job in found.jobs} == {
        "nobody/devel/other": [0],
        "www-data/prod/batch": [0],
        "www-data/prod/gap": [0, 2],
        "www-data/prod/nightly": [0],
        "www-data/prod/queue": [0, 1],
        "www-data/prod/racked": [0],
        "www-data/prod/web": [0, 1, 2],
    }
    assert [job.description["cronSchedule"] for job in found.jobs if job.cron] == ["15 3 * * *"]
    assert found.quotas == {"www-data": [{"ramMb": 1024}, {"diskMb": 1024}, {"numCpus": 2.0}]}
    assert (found.made, found.remarks) == ("2026-12-22 08:11 UTC", [])
    [web] = [job for job in found.jobs if job.path == "www-data/prod/web"]
    assert (
        json.loads(web.description["taskConfig"]["executorConfig"]["data"])["task"]["processes"][0]["name"] == "serve"
    )


def test_a_backup_may_be_packed_as_it_was_copied():
    packed = (HERE / "scheduler-backup-0.22.gz").read_bytes()
    assert saved.read(packed) == saved.read(gzip.decompress(packed))
    with pytest.raises(saved.NoBackup, match="corrupt gzip data"):
        saved.read(packed[:100])


def test_a_backup_of_0_12_gives_jobs_as_they_are_today():
    """Amounts and ports had fields of their own, and a production job no tier."""
    found = saved.read(gzip.decompress((HERE / "scheduler-backup-0.12.gz").read_bytes()))
    jobs = {job.path.rpartition("/")[2]: job for job in found.jobs}
    assert {name: (job.instances, job.cron, job.service) for name, job in jobs.items()} == {
        "batch": ([0], False, False),
        "night": ([0], True, False),
        "web": ([0, 1], False, True),
    }
    web = jobs["web"].description["taskConfig"]
    assert web["resources"] == [{"numCpus": 0.5}, {"ramMb": 128}, {"diskMb": 64}, {"namedPort": "http"}]
    assert jobs["night"].description["taskConfig"]["resources"] == web["resources"][:3]
    assert found.quotas == {"www-data": [{"numCpus": 4.0}, {"ramMb": 2048}, {"diskMb": 10240}]}
    with serving(Scheduler()) as port:
        bring.give_tiers(leader.Leader([{"host": "127.0.0.1", "ports": [port]}], 0), found.jobs)
    assert [job.description["taskConfig"].get("tier") for job in jobs.values()] == [None, None, "preferred"]


def test_quotas_that_only_a_database_script_has_are_told():
    found = saved.read(gzip.decompress((HERE / "scheduler-backup-0.18-not-hydrated.gz").read_bytes()))
    assert ([job.path for job in found.jobs][-1], found.quotas) == ("www-data/prod/web", {})
    assert found.remarks[0].startswith("This backup contains no quotas")
    assert found.remarks[1].startswith("This backup contains no updates")


@pytest.mark.parametrize("form", ["tar", "gztar", "bztar", "xztar", "zip"])
def test_an_archive_has_to_be_unpacked(form, tmp_path):
    archive = shutil.make_archive(str(tmp_path / "backup"), form, HERE, "scheduler-backup-0.22.gz")
    with open(archive, "rb") as stream, pytest.raises(saved.NoBackup, match=r"is packed with \w+\. Unpack it"):
        saved.read(stream.read())


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-32"])
def test_a_json_backup_is_read_as_an_editor_saved_it(encoding):
    assert saved.read('\r\n{"tasks": {}}'.encode(encoding)).jobs == []


def test_the_error_for_a_damaged_backup_does_not_quote_its_jobs():
    with pytest.raises(saved.NoBackup, match="can't decode byte 0xfc") as error:
        saved.read(b'{"tasks": {"a": "--password=hunter2 \xfc"}}')
    assert "hunter2" not in str(error.value)
