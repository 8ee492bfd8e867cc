# SPDX-License-Identifier: GPL-3.0-or-later
"""The unit of a scheduled backup: to systemd, a percent sign and a dollar sign mean something."""

from __future__ import annotations

from pathlib import Path

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template

ROOT = Path(__file__).parents[3]


def test_a_directory_and_a_command_may_have_signs_of_systemd():
    text = (ROOT / "playbooks/plays/templates/backup.service.j2").read_text(encoding="utf-8")
    given = {"__user": "ann", "__directory": "/srv/100% safe", "__command": ["run", "a%b", "$HOME"]}
    given["__environment"] = ["CLUSTER=50%"]
    made = Templar(loader=DataLoader(), variables={**given, "groups": {}, "hostvars": {}}).template(
        trust_as_template(text)
    )
    for line in ("WorkingDirectory=/srv/100%% safe", 'Environment="CLUSTER=50%%"', 'ExecStart="run" "a%%b" "$$HOME"'):
        assert f"\n{line}\n" in f"{made}\n"
