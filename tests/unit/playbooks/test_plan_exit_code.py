# SPDX-License-Identifier: GPL-3.0-or-later
"""With plan_detailed_exitcode, the playbook plan fails for pending work outside the members too."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from run_ansible import run_ansible

ROOT = Path(__file__).parents[3]


@pytest.mark.ansible
@pytest.mark.parametrize(("missing", "status"), [([], 0), (["one"], 2)])
def test_a_missing_node_exporter_is_a_pending_change(tmp_path, missing, status):
    plan = {"rows": [], "node_exporters": {"missing": missing, "theirs": []}}
    planning = {"hosts": "all", "gather_facts": False, "tasks": [{"set_fact": {"__aurora_cluster_plan": plan}}]}
    last = yaml.safe_load((ROOT / "playbooks/plan.yml").read_text(encoding="utf-8"))[-2]
    (tmp_path / "plan.yml").write_text(yaml.safe_dump([planning, last]))
    command = ["ansible-playbook", "-i", "one,", "-e", "plan_detailed_exitcode=true", tmp_path / "plan.yml"]
    done = run_ansible(command, cwd=ROOT)
    assert (done.returncode, "has pending changes" in done.stdout) == (status, bool(missing)), done.stdout
