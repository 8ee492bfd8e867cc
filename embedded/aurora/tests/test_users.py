# SPDX-License-Identifier: GPL-3.0-or-later
"""The clients under a uid without a name or a home, and under names that the upstream scheduler refuses."""

import getpass
import os
import pwd

import pytest
from aurora.client import clusters, copies
from test_commands import KEY, ok, run, world  # noqa: F401 - fixtures
from test_copies import make_config
from test_many_jobs import many, service  # noqa: F401


def become(monkeypatch, name):
    """None is a uid that /etc/passwd lacks, with nothing in the environment."""
    for variable in ("LOGNAME", "USER", "LNAME", "USERNAME", "HOME", "NETRC"):
        monkeypatch.delenv(variable, raising=False)
    monkeypatch.setattr(pwd, "getpwuid", {}.__getitem__)
    if name:
        monkeypatch.setenv("USER", name)


@pytest.mark.parametrize(
    ("name", "owner"),
    [
        (None, str(os.getuid())),
        ("ann@corp.example", "ann_corp.example"),
        ("CORP\\jürgen", "CORP_j_rgen"),
        ("Ann-2.b_c", "Ann-2.b_c"),
    ],
)
def test_the_owner_of_a_job_and_of_a_copy(run, world, monkeypatch, name, owner):  # noqa: F811
    become(monkeypatch, name)
    ok(run("job", "create", KEY, "jobs.aurora"))
    assert {task["assignedTask"]["task"]["owner"]["user"] for task in world.scheduler.store.tasks.values()} == {owner}
    assert copies.describe_copy(make_config({"serve": {}}), ["true"], [])["owner"] == {"user": owner}


def test_the_error_of_python_3_13(monkeypatch):
    def refuse():
        raise OSError("No username set in the environment")

    monkeypatch.setattr(getpass, "getuser", refuse)
    assert copies.describe_copy(make_config({"serve": {}}), ["true"], [])["owner"] == {"user": str(os.getuid())}


def test_without_a_home_the_machines_settings_count(monkeypatch, tmp_path):
    (tmp_path / "clusters.json").write_text('[{"name": "example"}]')
    monkeypatch.setenv("AURORA_CONFIG_ROOT", str(tmp_path))
    become(monkeypatch, None)
    assert ([*clusters.clusters()], clusters.login("scheduler")) == (["example"], None)


def test_another_owner_changes_no_job(many, monkeypatch):  # noqa: F811
    cron = service("nightly").replace("Service(", "Job(cron_schedule='0 0 * * *', ")
    many.texts = {"a.aurora": service("web"), "b.aurora": cron}
    become(monkeypatch, "ann")
    many.apply()
    become(monkeypatch, "ann@corp.example")
    assert many.states() == {"www-data/prod/web": "same", "www-data/prod/nightly": "same"}
