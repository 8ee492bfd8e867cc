# SPDX-License-Identifier: GPL-3.0-or-later
"""A restore names the jobs that it costs, before and after."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import backup, restore

RUNNING = ["Spark task 1", "www/prod/late", "www/prod/shop"]


def test_the_running_jobs_that_the_backup_lacks_are_named():
    said = restore.describe_running(RUNNING, {"jobs": ["www/prod/shop"], "components": {}}, ["aurora_scheduler"])
    assert said == "The backup lacks these running jobs: www/prod/late. The restore ends their tasks."


def test_a_backup_without_a_list_of_jobs_may_lack_any():
    assert "www/prod/late, www/prod/shop" in restore.describe_running(RUNNING, {}, ["aurora_scheduler"])


def test_the_report_names_lost_jobs_and_claims_nothing_beside_stray_tasks():
    reconciled = {"tasks": 2, "waiting": [], "jobs": {"www": 1}, "job_keys": ["www/prod/shop"], "strays": ["late-0"]}
    said = backup.restored({"sources": {"zookeeper": "one"}}, {}, None, reconciled, RUNNING)
    assert said.startswith("RESTORED: the state of zookeeper from one.")
    assert said.endswith("no longer has them: www/prod/late.")


def test_a_lost_registry_is_no_consent_to_older_jobs():
    def needs_consent(restored, lost):
        return bool(restore.describe_running(RUNNING, {"jobs": RUNNING, "components": {}}, restored, [lost]))

    assert needs_consent(["mesos_master", "aurora_scheduler"], "mesos_master")
    assert not needs_consent(["mesos_master"], "mesos_master")
    assert not needs_consent(["zookeeper", "aurora_scheduler"], "aurora_scheduler")


def test_stray_or_unchecked_tasks_fail_the_restore():
    assert "does not know them: a, b. An" in restore.describe_failure({"tasks": 0, "strays": ["a", "b"]}, "blue")
    assert "could not be checked: no leader. An" in restore.describe_failure({"msg": "no leader"}, "blue")
    assert restore.describe_failure({"skipped": True}, "blue") == ""
    assert restore.describe_failure({"tasks": 0, "strays": [], "waiting": []}, "blue") == ""
