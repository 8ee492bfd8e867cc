# SPDX-License-Identifier: GPL-3.0-or-later
"""The rounds of tests/outages cover all kinds, and their checks refuse a wrong `status`."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
from outages.cluster import Failed, Outcome
from outages.draw import MACHINES, OPERATIONS, ROUNDS, SEEDS, draw_story, read_story, take_story
from outages.faults import KINDS
from outages.progress import Progress, describe_tree
from outages.records import record_round
from outages.verdicts import find_wrong_blame, names_cause, read_verdict


def test_the_seeds_cover_all_kinds():
    stories = [draw_story(seed) for seed in SEEDS]
    assert (len(stories), sum(story.upstream for story in stories)) == (40, 10)
    assert {fault.kind for story in stories for fault in story.faults} == {*KINDS} - {"paused"}
    assert {story.operation.kind for story in stories} == {*OPERATIONS}


def test_a_seed_and_its_words_repeat_the_round():
    for seed in SEEDS:
        story = draw_story(seed)
        named = read_story(str(draw_story(seed)), story.upstream)
        assert (named.faults, named.operation) == (story.faults, story.operation)


@pytest.mark.parametrize("words", ["flood", "backup", "frozen", "cut-off:leader", "damaged:aurora_scheduler"])
def test_an_impossible_round_is_refused(words):
    with pytest.raises(ValueError, match=words):
        read_story(words)


@pytest.mark.parametrize(
    ("lines", "is_right"),
    [
        (["node2: zookeeper is stopped"], True),
        (["node2: zookeeper does not answer"], False),
        (["node1: zookeeper is stopped"], False),
        (["node2: zookeeper is stopped", "node3: mesos-master does not answer"], False),
        (["zookeeper has no leader", "node2: zookeeper is stopped"], False),
    ],
)
def test_only_the_right_machine_and_cause_pass(lines, is_right):
    said = "\n- ".join(["example is unhealthy:", *lines]) + "\nWhat to do:\n- Start it. Run: mend --now\n"
    verdict = read_verdict(Outcome(2, said))
    assert verdict.commands == ["mend --now"]
    fault = KINDS["stopped"](None, "zookeeper", "node2", None)
    assert (find_wrong_blame(verdict, [fault], MACHINES) == "") == is_right


def test_the_exit_code_must_agree_with_the_verdict():
    with pytest.raises(Failed, match="ends with 0"):
        read_verdict(Outcome(0, "example is unhealthy:\n- node1: unreachable\n"))


def test_a_run_that_stops_must_name_machine_and_cause_together():
    faults = [KINDS["stopped"](None, "zookeeper", "node2", None)]
    assert names_cause(Outcome(2, "- node2: zookeeper is stopped"), faults)
    assert not names_cause(Outcome(2, "Query node1, node2\n- node1: zookeeper is stopped"), faults)


def test_a_passed_round_counts_only_for_the_same_files(tmp_path):
    def read_progress():
        return Progress(tmp_path / ".git/progress", describe_tree(tmp_path))

    subprocess.run(["git", "init", "--quiet", tmp_path], check=True)
    (tmp_path / "site.yml").write_text("old")
    read_progress().add("7")
    (tmp_path / "tests/passed").mkdir(parents=True)
    (tmp_path / "tests/passed/ha").write_text("a record")
    assert read_progress().list_passed() == {"7"}
    (tmp_path / "site.yml").write_text("new")
    assert read_progress().list_passed() == set()


def test_a_release_asks_for_the_record_of_each_round(tmp_path):
    for number in ROUNDS:
        record_round(tmp_path / "outages", take_story(number), "abc")
    asked = subprocess.check_output([Path(__file__).parents[3] / "tools/long_test.sh", "--records"], text=True).split()
    written = {str(file.relative_to(tmp_path)): file.read_text() for file in tmp_path.glob("*/*")}
    assert written == {name: "abc\n" for name in asked if name.startswith("outages")}


def test_a_round_without_a_commit_loses_its_record(tmp_path):
    record_round(tmp_path, take_story(7), "abc")
    record_round(tmp_path, take_story(7), "")
    assert list(tmp_path.iterdir()) == []


def test_a_round_of_ones_own_leaves_the_records_alone(tmp_path):
    record_round(tmp_path, take_story(0), "abc")
    record_round(tmp_path, read_story("cut-off:node2 backup"), "def")
    assert (tmp_path / "0").read_text() == "abc\n"
