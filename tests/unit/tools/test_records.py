# SPDX-License-Identifier: GPL-3.0-or-later
"""What the long tests record, and what the release's gate makes of the records, in a small repository."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[3]
FILES = {
    "galaxy.yml": "version: 1.10.0\n",
    "playbooks/site.yml": "",
    "plugins/shared.py": "",
    "embedded/aurora/aurora/__init__.py": 'VERSION = "0.22.0+embedded1"\n',
    "embedded/aurora/README.md": "",
    "embedded/aurora/tests/test_it.py": "",
    "tests/records.txt": "",
    "tools/molecule.sh": '#!/bin/sh\neval "$SCENARIO"\n',
}
ROUNDS = [f"outages-{seed}" for seed in (0, 1, 2, 3, 5)]
LONG = ["long-ha", "long-machine", "long-roles"]
TAKEOVERS = ["takeover-1.0.0", "takeover-1.5.0-open", "takeover-1.10.0"]
REQUIRED = ["test-all", *LONG, *TAKEOVERS, "outages-8-upstream", *ROUNDS, "life-3-debian13"]


def run(script: str) -> subprocess.CompletedProcess:
    environment = {"PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}"}
    return subprocess.run(["sh", "-ec", script], env=environment, check=False, capture_output=True, text=True)


def commit(change: str) -> None:
    run(f"{change}; git add --all; git commit --quiet --allow-empty --message Change").check_returncode()


def write_records(*tests: str, result: str = "passed", day: int = 1, digest: str = "") -> None:
    digest = digest or run("tools/records.py").stdout.strip()
    with open("tests/records.txt", "a", encoding="utf-8") as stream:
        stream.writelines(f"2020-01-0{day}T00:00:00Z {digest} {result} {test}\n" for test in tests)


def list_problems() -> list[str]:
    done = run("tools/release_gate.py")
    problems = done.stderr.strip().split("\n- ")[1:]
    assert done.returncode == bool(problems), done.stderr
    return problems


@pytest.fixture(autouse=True)
def checkout(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shutil.copytree(ROOT / "tools", "tools")
    for name in (".gitignore", ".gitattributes"):
        shutil.copy(ROOT / name, name)
    for name, text in FILES.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text, encoding="utf-8")
    Path("embedded/aurora/shared.py").symlink_to("../../plugins/shared.py")
    commit("git init --initial-branch main; git config user.name Ann; git config user.email ann@example.org")
    for subject in ("Release 1.9.0", "Release 1.10.0", "Release 1.11.0 soon"):
        run(f"git commit --quiet --allow-empty --message '{subject}' --message 'Release 1.12.0'").check_returncode()


def test_only_a_changed_product_voids_the_records():
    write_records(*REQUIRED)
    commit("echo new | tee embedded/aurora/README.md embedded/aurora/tests/test_it.py; echo version: 2 >galaxy.yml")
    commit("git commit --amend --message Other")
    assert list_problems() == []
    commit("echo new >playbooks/site.yml")
    assert [problem.partition(": ")[2] for problem in list_problems()] == [
        "make long-ha",
        "make long-machine",
        "make long-roles",
        "tools/takeover.py 1.0.0",
        "tools/takeover.py 1.10.0",
        "tools/takeover.py 1.5.0-open",
        "make test-all",
        "make long-outages ROUNDS='0 1 2 3 4 5' AURORA=0.25.0",
        "make long-lives LIVES=0",
    ]


@pytest.mark.parametrize(
    ("without", "instead", "asked"),
    [
        ("outages-8-upstream", "outages-6", "ROUNDS='4' AURORA="),
        ("outages-2", "outages-1", "ROUNDS='2'"),
        ("outages-2", "outages-port", "ROUNDS='2'"),
    ],
)
def test_six_different_rounds_with_one_upstream_are_needed(without, instead, asked):
    write_records(*{*REQUIRED} - {without}, instead)
    (problem,) = list_problems()
    assert asked in problem


def test_only_a_life_with_the_upgrade_of_debian_counts():
    write_records(*{*REQUIRED} - {"life-3-debian13"}, "life-2")
    (problem,) = list_problems()
    assert "LIVES=0" in problem


def test_a_failure_blocks_until_the_test_passes():
    assert run("tools/long_test.sh grow; SCENARIO='exit 3' tools/long_test.sh grow").returncode == 3
    commit("echo new >playbooks/site.yml")
    write_records(*REQUIRED)
    (problem,) = list_problems()
    assert problem.startswith("long-grow failed at ")
    run("tools/long_test.sh grow")
    assert list_problems() == []


def test_a_failure_is_not_undone_by_an_earlier_run_or_another_product():
    write_records("long-ha", result="failed", day=2)
    write_records(*REQUIRED, day=1)
    write_records("long-ha", day=3, digest="0" * 16)
    assert list_problems() == ["long-ha failed at 2020-01-02T00:00:00Z: make long-ha"]


def test_records_of_two_branches_add_up_and_older_results_are_named():
    write_records("long-hosts", digest="0" * 16)
    commit("git branch other; tools/long_test.sh ha")
    commit("git switch other; tools/long_test.sh roles")
    _digest, present, older, missing = run("git rebase --quiet main; tools/release_gate.py").stdout.splitlines()
    assert present == "Passed on this product: long-ha, long-roles"
    assert older == "Passed on another product, on 2020-01-01: long-hosts"
    assert missing.startswith("No record: long-aurora, ")


@pytest.mark.parametrize(
    ("script", "status"),
    [
        ("tools/long_test.sh aurora", 0),
        ("tools/long_test.sh misspelt", 2),
        ("touch uncommitted; tools/long_test.sh ha", 0),
        ("rm -rf .git; tools/long_test.sh ha", 0),
        ("PYTEST_ADDOPTS='-k one' tools/long_test.sh ha", 0),
        ("SNAPSHOT=deployed tools/long_test.sh machine", 0),
        ("SCENARIO='echo new >playbooks/site.yml; git commit -am Meanwhile' tools/long_test.sh ha", 0),
        ("SCENARIO='kill $PPID; exit 1' tools/long_test.sh ha", 143),
    ],
)
def test_other_runs_leave_no_record(script, status):
    assert (run(script).returncode, Path("tests/records.txt").read_bytes()) == (status, b"")


def test_a_damaged_line_is_not_ignored():
    write_records(*REQUIRED)
    done = run("echo failed long-ha >>tests/records.txt; tools/release_gate.py")
    assert (done.returncode, done.stderr.partition(": ")[0]) == (1, f"tests/records.txt:{len(REQUIRED) + 1}")


def test_a_changed_source_behind_a_link_needs_a_new_revision():
    commit("echo new >plugins/shared.py")
    assert list_problems()[0].startswith("plugins/shared.py has changed since 1.10.0, but its package has the same")
    commit("""echo 'VERSION = "0.22.0+embedded2"' >embedded/aurora/aurora/__init__.py""")
    write_records(*REQUIRED)
    assert list_problems() == []
