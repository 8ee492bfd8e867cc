# SPDX-License-Identifier: GPL-3.0-or-later
# ruff: noqa: F811 - a fixture that is imported has its name again as an argument
"""The logs of a running task, and its share of the disk."""

import re

import pytest
from aurora.executor import disk, mesos_quota
from aurora.executor.settings import parse
from one_task import log, run_task  # noqa: F401 - a fixture


def test_log_behind_a_planted_link_is_opened_as_the_user(run_task, open_path):
    secret = open_path / "secret"
    secret.write_text("unchanged")
    secret.chmod(0o600)
    plant = f"for n in victim rotated; do mkdir -p .logs/$n/0 && ln -s {secret} .logs/$n/0/stdout; done"
    done = run_task(
        {"name": "plant", "cmdline": plant},
        {"name": "rotated", "cmdline": "echo gotcha", "logger": {"mode": "rotate"}},
        {"name": "victim", "cmdline": "echo gotcha"},
        order=["plant", "rotated", "victim"],
    )
    lost = ", ".join(f"process {name} (Too many levels of symbolic links)" for name in ("rotated", "victim"))
    assert done.state == "SUCCESS"
    assert done.message == f"Task finished. The agent could not write all output of: {lost}."
    assert secret.read_text() == "unchanged"


def test_log_is_rotated(run_task):
    logger = {"mode": "rotate", "rotate": {"log_size": 100000, "backups": 2}}
    done = run_task(
        {
            "name": "a",
            "cmdline": "for n in 1 2 3 4 5; do head -c 100000 /dev/zero | tr '\\0' $n; sleep 0.1; done; echo end",
            "logger": logger,
        }
    )
    files = sorted((done.sandbox / ".logs/a/0").iterdir())
    assert [file.name for file in files] == ["stderr", "stdout", "stdout.1", "stdout.2"]
    assert sum(file.stat().st_size for file in files) < 500000
    assert files[1].read_text().endswith("end\n")
    assert {file.owner() for file in files} == {"www-data"}


@pytest.mark.parametrize("logger", [None, {"mode": "rotate"}, {"destination": "both"}])
def test_process_opens_its_output_by_name(run_task, logger):
    lines = "set -e; echo 1; echo 2 >/dev/stdout; echo 3 >&2; echo 4 >/dev/stderr; echo 5 | tee /dev/stderr"
    done = run_task({"name": "a", "cmdline": lines, "logger": logger})
    assert (done.state, log(done, "a"), log(done, "a", name="stderr")) == ("SUCCESS", "1\n2\n5\n", "3\n4\n5\n")


def test_next_process_finds_all_output_of_the_one_before(run_task):
    one, two = {"name": "one", "cmdline": "seq 100000"}, {"name": "two", "cmdline": "tail -1 .logs/one/0/stdout"}
    assert log(run_task(one, two, order=["one", "two"]), "two") == "100000\n"


def test_operator_chooses_where_output_goes_unless_the_job_does(run_task, capfd):
    flags = "--runner-logger-destination=both --runner-logger-mode=rotate --runner-rotate-log-size-mb=1 --runner-rotate-log-backups=1"
    done = run_task(
        {
            "name": "a",
            "cmdline": "for n in 1 2 3; do head -c 1048576 /dev/zero | tr '\\0' $n; sleep 0.2; done; echo end",
        },
        {"name": "own", "cmdline": "echo apart", "logger": {"destination": "file"}},
        settings=parse(flags.split()),
    )
    assert sorted(file.name for file in (done.sandbox / ".logs/a/0").iterdir()) == ["stderr", "stdout", "stdout.1"]
    assert (log(done, "a"), log(done, "own")) == ("end\n", "apart\n")
    seen = capfd.readouterr().out
    assert ("end" in seen, "apart" in seen) == (True, False)


@pytest.mark.parametrize(
    ("destination", "files", "console"),
    [("file", True, False), ("console", False, True), ("both", True, True), ("none", False, False)],
)
def test_output_goes_where_it_is_wanted(run_task, capfd, destination, files, console):
    done = run_task({"name": "a", "cmdline": "echo hello; echo oops >&2", "logger": {"destination": destination}})
    assert done.state == "SUCCESS"
    assert (done.sandbox / ".logs/a/0/stdout").exists() == files
    assert not files or (log(done, "a"), log(done, "a", name="stderr")) == ("hello\n", "oops\n")
    seen = capfd.readouterr()
    assert (("hello" in seen.out), ("oops" in seen.err)) == (console, console)


def test_task_that_outgrows_its_disk_fails(run_task, monkeypatch):
    monkeypatch.setattr(disk, "DISK_INTERVAL", 0.05)
    filled = {"name": "fill", "cmdline": "head -c 50000 /dev/zero > big; ln big same; exec sleep 60"}
    done = run_task(filled, resources={"cpu": 1, "ram": 1, "disk": 40000})
    assert done.state == "FAILED"
    assert done.message.startswith("Disk limit exceeded.  Reserved 40000 bytes vs used ")
    assert re.search(r"Largest: '(big|same)' \(\d+ bytes\)\.$", done.message)
    assert 50000 <= int(done.message.split()[8]) < 100000  # two names of one file take its place once


def test_directories_do_not_count_against_the_disk(run_task, monkeypatch):
    monkeypatch.setattr(disk, "DISK_INTERVAL", 0.05)
    assert run_task({"name": "a", "cmdline": "mkdir {1..20}; sleep 0.5"}, resources={"disk": 1000}).state == "SUCCESS"


def test_plain_log_that_fills_the_disk_is_noticed_at_once(run_task, monkeypatch):
    monkeypatch.setattr(disk, "LOG_INTERVAL", 0.05)
    chatter = {"name": "chatter", "cmdline": "sleep 0.5; head -c 50000000 /dev/zero; exec sleep 60"}
    done = run_task({**chatter, "logger": {"mode": "plain"}}, resources={"disk": 10**7})
    assert done.message.startswith("Disk limit exceeded.  Reserved 10000000 bytes vs used ")
    assert "Largest: '.logs' (" in done.message


# The checkpoint has two values of this name. The measured one comes last.
MEASURED = """until grep -Eq '"disk": [0-9]{7}, "processes"' ../checkpoints/task.json; do sleep 0.05; done"""


def test_output_ends_no_task_and_leaves_room_for_its_files(run_task, monkeypatch):
    monkeypatch.setattr(disk, "DISK_INTERVAL", 0.05)
    monkeypatch.setattr(disk, "LOG_INTERVAL", 0.01)
    done = run_task(
        {"name": "first", "cmdline": f"echo early; fallocate -l 2000000 data; {MEASURED}"},
        {"name": "flood", "cmdline": "seq 3000000 >&2 & seq 3000000; wait"},
        {"name": "last", "cmdline": "seq 1000000"},
        order=["first", "flood", "last"],
        resources={"disk": 4_000_000},
    )
    files = [file for file in done.sandbox.rglob("*") if file.is_file()]
    assert (done.message, log(done, "first"), log(done, "flood")) == ("Task finished.", "", "")
    assert (log(done, "last", name="stdout.1") + log(done, "last")).endswith("\n1000000\n")
    assert 3_000_000 < sum(file.stat().st_size for file in files) < 4_000_000
    assert {file.owner() for file in files} == {"www-data"}


def test_logs_leave_room_for_all_that_the_quota_of_mesos_counts(run_task, monkeypatch):
    monkeypatch.setattr(disk, "DISK_INTERVAL", 0.05)
    monkeypatch.setattr(mesos_quota, "is_enforced", lambda: True)
    command = f"mkdir d{{1..200}}; fallocate -l 1000000 data; {MEASURED}; seq 1000000"
    done = run_task({"name": "a", "cmdline": command}, resources={"disk": 4_000_000})
    assert done.message == "Task finished."
    assert sum(path.stat().st_blocks * 512 for path in done.sandbox.parent.rglob("*")) < 4_000_000


def test_logs_get_the_room_of_a_file_that_was_just_removed(run_task, monkeypatch):
    monkeypatch.setattr(disk, "DISK_INTERVAL", 1)
    command = f"fallocate -l 3000000 input; {MEASURED}; rm input; seq -f %099.0f 38000"
    assert len(log(run_task({"name": "a", "cmdline": command}, resources={"disk": 4_000_000}), "a")) == 3_800_000


def test_process_ends_beside_one_that_never_stops_writing(run_task):
    flood = {"name": "flood", "cmdline": "exec yes", "ephemeral": True}
    waits = {"name": "a", "cmdline": "until [ -e .logs/flood/0/stdout.dropped ]; do sleep 0.05; done"}
    assert run_task(flood, waits, resources={"disk": 10**6}).message == "Task finished."
