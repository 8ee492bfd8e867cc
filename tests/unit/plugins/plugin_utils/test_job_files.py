# SPDX-License-Identifier: GPL-3.0-or-later
"""Which files go to the machine that reads job files, and how their plan is shown."""

from __future__ import annotations

import tarfile

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils import _job_files as job_files
from ansible_collections.aurora.cluster.plugins.plugin_utils._jobs_summary import (
    plan_lines,
    progress_line,
    result_lines,
)


@pytest.fixture
def jobs(tmp_path):
    for name in ("jobs/web.aurora", "jobs/more/db.AURORA", "jobs/more/words.txt", "jobs/.git/old.aurora", "base.py"):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text("x = 1\n")
    (tmp_path / "jobs/again").symlink_to(tmp_path / "jobs")
    return tmp_path / "jobs"


def test_a_directory_goes_as_a_whole(jobs):
    top, found, files = job_files.collect([str(jobs)])
    assert (top, found) == (str(jobs), [f"{jobs}/web.aurora", f"{jobs}/more/db.AURORA"])
    assert files == [f"{jobs}/more/db.AURORA", f"{jobs}/more/words.txt", f"{jobs}/web.aurora"]


def test_a_file_brings_what_it_includes(jobs, tmp_path):
    (jobs / "web.aurora").write_text("include('more/words.txt')\ninclude( \"../base.py\" )\n", encoding="utf-16")
    top, found, files = job_files.collect([f"{jobs}/web.aurora"])
    assert (top, found) == (str(tmp_path), [f"{jobs}/web.aurora"])
    assert files == [f"{tmp_path}/base.py", f"{jobs}/more/words.txt", f"{jobs}/web.aurora"]
    job_files.pack(f"{tmp_path}/files.tar", top, files)
    with tarfile.open(f"{tmp_path}/files.tar") as tar:
        members = {member.name: (member.mode, member.uid) for member in tar}
    assert members == dict.fromkeys(["base.py", "jobs/more/words.txt", "jobs/web.aurora"], (0o644, 0))


@pytest.mark.parametrize(
    ("sources", "said"),
    [
        ([], "no job files specified"),
        (["nowhere"], "/nowhere not found on the controller"),
        (["."], "contains no .aurora files"),
    ],
)
def test_nothing_to_read_is_told(sources, said, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with pytest.raises(job_files.NoJobFiles, match=said):
        job_files.collect(sources)


def test_thousands_of_jobs_are_shown_as_a_few(jobs):
    row = {"kind": "service", "why": "", "change": "", "file": "a", "notes": []}
    rows = [{**row, "key": f"a/b/{n}", "state": "same"} for n in range(2000)] + [
        {**row, "key": "a/b/c", "state": "create"}
    ]
    lines = plan_lines(rows, {"notes": [], "others": {}})
    assert len(lines) == 34
    assert lines[-3:] == [
        "… 1970 more           same",
        "a/b/c        service  create",
        "2001 in total: 2000 same, 1 create.",
    ]


def test_progress_and_results_name_what_matters():
    steps = {
        "service a/b/c": {"status": "done", "said": "runs, 2 of 2"},
        "service a/b/d": {"status": "going", "said": "1 of 2 tasks run"},
        "cron a/b/e": {"status": "waiting", "said": ""},
    }
    assert progress_line(steps) == "1 of 3 done; service a/b/d: 1 of 2 tasks run"
    assert result_lines(steps)[1] == "a/b/c  service  done     runs, 2 of 2"
