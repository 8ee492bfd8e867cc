# SPDX-License-Identifier: GPL-3.0-or-later
"""plan_file and status_file have the documented fields and no secret, and a failed inspection leaves none."""

from __future__ import annotations

import json
import re

import pytest
import yaml
from layouts.full_cluster import SETTINGS, FullCluster
from layouts.interruptions import check_refusal, check_success
from layouts.pretend import ROOT

pytestmark = [pytest.mark.operation, pytest.mark.xdist_group("result files")]


@pytest.fixture
def full(empty_network):
    made = FullCluster(["a"])
    made.write_inventory(["a"])
    yield made
    made.remove()


def play(full, playbook, *options):
    """Return the run, and its file or None. The file of an earlier run is in the way."""
    (file := full.home / "result.json").write_text("{}")
    done = full.machines.play(
        full.inventory, f"aurora.cluster.{playbook}", "-e", f"{playbook}_file=result.json", *options
    )
    if not file.exists():
        return done, None
    secrets = [path.read_text().strip() for path in full.home.glob(".secrets/[!.]*") if path.is_file()]
    secrets += SETTINGS["aurora_cluster_logins"].values()
    assert [secret for secret in secrets if secret in file.read_text()] == []
    return done, json.loads(file.read_text())


def list_plan_fields():
    table = (ROOT / "docs/ci.md").read_text().partition("| Field of the plan |")[2].partition("\n\n")[0]
    return {name for cell in re.findall(r"^\| (.*?) \|", table, re.MULTILINE) for name in re.findall(r"`(\w+)`", cell)}


def list_states(plan):
    return {(row["component"], row["machine"]): row["state"] for row in plan["rows"] if row["state"] != "same"}


def test_the_files_through_a_life(full):
    done, plan = play(full, "plan")
    check_success(done)
    assert {*plan} == list_plan_fields()
    assert (plan["cluster"], plan["changes"], plan["refusals"]) == ("example", True, [])
    assert list_states(plan).items() >= {("hosts", "a"): "repair", ("mesos_slave", "a"): "new"}.items()

    check_success(full.machines.play(full.inventory, "aurora.cluster.site"))
    done, plan = play(full, "plan", "--check")
    assert (done.returncode, plan["changes"], list_states(plan)) == (0, False, {})

    done, plan = play(full, "plan", "-e", "zookeeper_data_dir=/srv/other")
    assert (done.returncode, list_states(plan), len(plan["refusals"])) == (2, {("zookeeper", "core"): "refused"}, 1)

    done, status = play(full, "status")
    page = yaml.safe_load((ROOT / "plugins/filter/cluster_status.yml").read_text())
    assert {*status} == {"cluster", "time", "healthy", *page["RETURN"]["_value"]["contains"]}
    assert (done.returncode, status["healthy"], [*status["machines"]]) == (0, True, ["core", "a"])

    full.run_command("a", "systemctl stop mesos-agent")
    done, status = play(full, "status")
    assert (done.returncode, status["healthy"]) == (2, False)


@pytest.mark.parametrize(
    ("playbook", "option"), [("plan", "ansible_python_interpreter=/absent"), ("status", "status_timeout=soon")]
)
def test_a_failed_inspection_leaves_no_file(full, playbook, option):
    done, result = play(full, playbook, "-e", option)
    assert (done.returncode, result) == (2, None)


@pytest.mark.parametrize(("playbook", "path"), [("plan", "absent/plan.json"), ("status", ".")])
def test_a_file_that_cannot_be_written_is_refused(full, playbook, path):
    check_refusal(play(full, playbook, "-e", f"{playbook}_file={path}")[0], f"{playbook}_file: cannot write")
