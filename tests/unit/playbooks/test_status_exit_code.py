# SPDX-License-Identifier: GPL-3.0-or-later
"""The nightly backup and suffering work fail `status` only on request. test_backup_timer.py shows which timers have a problem."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from run_ansible import run_ansible

ROOT = Path(__file__).parents[3]


@pytest.mark.ansible
@pytest.mark.parametrize(
    ("option", "has_timer", "problem", "code"),
    [("", True, "OVERDUE", 0), ("yes", True, "OVERDUE", 2), ("true", True, "", 0), ("true", False, "", 0)],
)
def test_a_backup_fails_the_status_on_request(tmp_path, option, has_timer, problem, code):
    play = yaml.safe_load((ROOT / "playbooks/status.yml").read_text())[-2]
    facts = [["Backup timer", problem or "runs daily"]] if has_timer else []
    play["vars"]["__aurora_cluster_status"] = {"text": [], "problems": [], "facts": facts, "backup_problem": problem}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    done = run_ansible(["ansible-playbook", "-i", "one,", tmp_path / "play.yml", "-e", f"status_check_backup={option}"])
    assert done.returncode == code, done.stdout + done.stderr
    assert ("has a problem: OVERDUE" in done.stdout) == bool(code)
    assert ("has checked nothing" in done.stdout) == (not has_timer)


@pytest.mark.ansible
@pytest.mark.parametrize(
    ("option", "signs", "code"),
    [
        ("", {"symptoms": [{"text": "SIGN"}]}, 0),
        ("true", {}, 0),
        ("true", {"symptoms": [{"text": "SIGN"}]}, 2),
        ("true", {"unchecked": ["SIGN"]}, 2),
    ],
)
def test_the_work_fails_the_status_on_request(tmp_path, option, signs, code):
    play = yaml.safe_load((ROOT / "playbooks/status.yml").read_text())[-2]
    status = {"text": [], "problems": [], "headline": "", "symptoms": [], "unchecked": [], **signs}
    play["vars"]["__aurora_cluster_status"] = status
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    done = run_ansible(
        ["ansible-playbook", "-i", "one,", tmp_path / "play.yml", "-e", f"status_fail_on_symptoms={option}"]
    )
    assert (done.returncode, "SIGN. Failing because" in done.stdout) == (code, bool(code)), done.stdout + done.stderr
