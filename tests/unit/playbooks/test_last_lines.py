# SPDX-License-Identifier: GPL-3.0-or-later
"""What a run of site.yml ends with, below the addresses."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from run_ansible import run_ansible

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]


@pytest.mark.parametrize(
    ("security", "program", "lines"),
    [
        ("none", "aurora-scheduler=0.22.0+embedded10", ["This cluster has no passwords", "embedded"]),
        ("none", "aurora-scheduler=0.25.0", ["This cluster has no passwords"]),
        ("tls", "aurora-scheduler=0.25.0", ["Log in as operator, with the password in the file /"]),
    ],
)
def test_notes_follow_the_addresses(tmp_path, security, program, lines):
    """Nothing said after the first run that everybody could run programs as root."""
    plays = yaml.safe_load((ROOT / "playbooks/verify.yml").read_text())
    [play] = [play for play in plays if play["name"] == "Show the result"]
    fact = {"aurora_cluster_aurora_scheduler": {"wanted": {"programs": [program]}}, "cacheable": True}
    show = [task for task in play["tasks"] if task["name"] == "Show the web UI URLs"]
    play["tasks"] = [{"ansible.builtin.set_fact": fact}, *show]
    play["become"] = False
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    told = {"aurora_cluster_security": security}
    groups = {name: {"hosts": {"one": told}} for name in ("mesos_master", "mesos_slave", "aurora_scheduler")}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"aurora_cluster": {"children": groups}}))
    command = ["ansible-playbook", "-i", tmp_path / "inventory.yml", tmp_path / "play.yml"]
    said = run_ansible(command, cwd=ROOT).stdout
    after = said.partition(":1338/\n")[2].partition("\nTASK")[0].partition("\nok:")[0].splitlines()
    shown = [line for line in after if line]
    assert [line in text for line, text in zip(lines, shown, strict=True)] == [True] * len(lines), said
