# SPDX-License-Identifier: GPL-3.0-or-later
"""Answers that are lost, jobs that take long, and what is told meanwhile."""

from __future__ import annotations

import time

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._clouds import client
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.apply import Progress
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.client import Job
from doubles.cloudstack.wishes import names, removal, tags, wish


@pytest.fixture
def lose(double):
    """Lose the answer to the second call of a command, which is carried out all the same; afterwards to all calls, too."""

    def lose(command, for_good=False):
        seen = []

        def alter(name, answer):
            if name == command or (for_good and len(seen) > 1):
                seen.append(name)
                if len(seen) == 2 or (for_good and len(seen) > 2):
                    raise ConnectionError("lost")
            return answer

        double.server.alter = alter
        double.server.handle_error = lambda *arguments: None

    return lose


def test_one_lost_answer_stops_no_other_machine(run, double, lose):
    lose("deployVirtualMachine")
    first = run(**wish("a", "b", "c"))
    assert first["failed"]
    assert first["failed_parts"].keys() == {"b"}
    assert "request may still have succeeded" in first["failed_parts"]["b"]
    assert first["deployed"] == ["a", "c"]
    # What may have happened was not asked for again, and the next run takes up what did happen.
    assert (double.cloud.calls["deployVirtualMachine"], names(double)) == (3, ["a", "b", "c"])

    double.server.alter = None
    second = run(**wish("a", "b", "c"))
    assert (second["failed"], second["deployed"], names(double)) == (False, [], ["a", "b", "c"])
    assert tags(double.machine("b"))["aurora_cluster"] == "blue"


def test_a_cloud_that_answers_nothing_more_is_left_alone(run, double, lose, monkeypatch):
    monkeypatch.setattr(client, "READ_RETRIES", 1)
    monkeypatch.setattr(client, "JOB_OUTAGE", 0)
    lose("deployVirtualMachine", for_good=True)
    first = run(**wish("a", "b", "c"))
    assert first["failed_parts"]["c"] == "Skipped because the cloud API stopped responding."
    assert double.cloud.calls["deployVirtualMachine"] == 2


@pytest.mark.usefixtures("idle_clock")
@pytest.mark.usefixtures("expunging")
def test_one_deadline_for_all_of_it(run, double):
    """The time is spent on a machine that has to go first; nothing new is begun after it."""
    run(**wish("b"))
    double.cloud.seconds["destroyVirtualMachine"] = 30
    result = run(job_timeout=1, purge=True, **wish("a"))
    assert "timed out after " in result["failed_parts"]["b"]
    assert result["failed_parts"]["a"] == "Skipped because job_timeout had expired."
    assert names(double) == ["b"]


def hold_until_reported(double, read_progress):
    """Let each deployment last until its machine is the first that the module waits for."""

    def hold(name):
        deadline = time.monotonic() + 120
        while f"Waiting for {name}" not in read_progress() and time.monotonic() < deadline:
            time.sleep(0.02)
        return 0

    double.cloud.seconds["deployVirtualMachine"] = hold


@pytest.mark.usefixtures("idle_clock")
def test_what_is_waited_for_is_in_the_log(run, double, logged):
    hold_until_reported(double, lambda: " ".join(logged))
    assert run(**wish("a", "b"))["failed"] is False
    assert [text.split(" [")[0] for text in logged if text.startswith("Waiting for")][-1] == "Waiting for b"
    assert any(text.startswith("Waiting for a, b [0 s elapsed") for text in logged)
    assert not any("alice-secret" in text or "alice-key" in text for text in logged)


def test_progress_is_told_when_it_changes_and_every_half_a_minute():
    told: list[str] = []
    progress = Progress(told.append)
    a, b = Job("deployVirtualMachine", "1"), Job("deployVirtualMachine", "2")
    a.label, b.label = "a", "b"
    since = time.strftime("%H:%M:%S", time.localtime(b.began))
    a.began = b.began
    for second in range(0, 70, 2):
        progress([b, a] if second < 10 else [b], second)
    progress([], 70)
    assert told == [
        f"Waiting for a, b [0 s elapsed, started at {since}]",
        f"Waiting for b [10 s elapsed, started at {since}]",
        f"Waiting for b [40 s elapsed, started at {since}]",
    ]


def test_what_is_waited_for_is_in_the_file_that_somebody_follows(run, double, tmp_path):
    file = tmp_path / "progress"
    hold_until_reported(double, file.read_text)
    assert run(progress_file=str(file), **wish("a", "b"))["failed"] is False
    lines = file.read_text().splitlines()
    assert lines[0].startswith("Waiting for a, b [")
    assert lines[-1].startswith("Waiting for b [")


def test_a_file_that_cannot_be_written_is_told_before_anything_is_made(run, double, tmp_path):
    result = run(progress_file=str(tmp_path / "missing" / "progress"), **wish("a"))
    assert result["msg"].startswith("progress_file: cannot write to ")
    assert result["msg"].endswith("(No such file or directory). Specify a different path.")
    assert names(double) == []


def test_a_machine_on_its_way_is_told_as_well(run, double, logged):
    run(**wish("a"))
    row = double.machine("a")
    row["state"] = "Migrating"
    run(job_timeout=0, **wish("a"))
    assert not any("Waiting" in text for text in logged)
    double.server.intercept = lambda command, params: row.update(
        state="Running" if double.cloud.calls["listVirtualMachines"] > 5 else row["state"]
    )
    assert run(**wish("a"))["failed"] is False
    assert any(text.startswith("Waiting for a (Migrating) [") for text in logged)


@pytest.mark.usefixtures("idle_clock")
@pytest.mark.usefixtures("expunging")
def test_a_machine_that_is_stuck_keeps_no_other_from_being_made_or_destroyed(run, double):
    run(**wish("a", "b"))
    double.machine("b")["state"] = "Stopping"
    grown = run(job_timeout=2, **wish("a", "b", "c"))
    assert (grown["deployed"], grown["failed_parts"].keys()) == (["c"], {"b"})
    assert (
        "Skipped because the machine is still in state Stopping. Check the machine in the cloud console"
        in grown["failed_parts"]["b"]
    )
    gone = run(**removal(job_timeout=2))
    assert (gone["destroyed"], gone["failed_parts"].keys(), names(double)) == (["a", "c"], {"b"}, ["b"])


@pytest.mark.usefixtures("expunging")
def test_a_machine_that_is_stuck_is_not_waited_for_where_others_are_named(run, double):
    run(**wish("a", "b"))
    double.machine("b")["state"] = "Stopping"
    gone = run(**wish("a", state="absent"))
    assert (gone["failed"], gone["destroyed"], names(double)) == (False, ["a"], ["b"])


def test_check_mode_tells_that_a_machine_which_stops_is_started(run, double):
    run(**wish("a"))
    double.machine("a")["state"] = "Stopping"
    told = run(check_mode=True, **wish("a"))
    assert (told["changed"], told["started"]) == (True, ["a"])
