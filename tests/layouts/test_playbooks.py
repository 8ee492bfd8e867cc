# SPDX-License-Identifier: GPL-3.0-or-later
"""Every playbook that users call runs on inventories as people write them, without real machines (machine.py says how).

pytest --numprocesses 2 --dist loadgroup tests/layouts -m 'not operation'
"""

from __future__ import annotations

import json
import re

import pytest
from layouts.cluster import crashes
from layouts.inventories import Layout
from layouts.pairs import spread, table
from layouts.runs import RUNS, WRITE_SECRETS

# `make layouts` runs these two. Between them is something of each choice that people make.
LAYOUTS = [
    Layout(python="named", localhost="localhost listed", facts="fact cache"),
    Layout(
        "some together",
        source="ini",
        names="DNS names",
        user="sudo with a password",
        above="a group above ours",
        strategy="free",
    ),
]
# These run on both, and each other playbook on one of the two. In `make test-operations` each playbook meets each value of each choice.
BOTH = ("plan", "site")
MOST_STEPS = 49  # plays and tasks in a run without changes, skipped tasks included
FIRST_CALLS, UNCHANGED_CALLS = 51, 11  # of modules by `site`, on the machines of the first layout
HELP = """
If it needs arguments, name them in tests/layouts/runs.py. If it asks a machine for what is not pretended yet, give that an answer in tests/layouts:
machine.py has programs and modules, systemd.py has systemctl, and daemons.py what the cluster's daemons say."""


def with_needs(names: set[str]) -> set[str]:
    """Return playbooks with those that must run before them."""
    needed = {RUNS[name].needs for name in names} | {"plan", "site"}
    return names if needed <= names else with_needs(names | needed)


def first_of(name: str) -> str:
    """Return the first playbook after `site` that must run before this one, or itself."""
    return name if RUNS[name].needs == "site" else first_of(RUNS[name].needs)


def layout_of(name: str) -> Layout:
    """Return the layout on which `make layouts` runs a playbook.

    `secure` needs the first layout, where each component has its own machine. That layout is slower, so it gets only a third of the other playbooks.
    """
    first = first_of(name)
    return LAYOUTS[0 if first == "secure" or [*RUNS].index(first) % 3 == 0 else 1]


def cases() -> list:
    """Return each layout with its playbooks, layout by layout, because each has machines of its own."""
    found = []
    of_two = {layout: {name for name in RUNS if name in BOTH or layout_of(name) == layout} for layout in LAYOUTS}
    for layout, names in {**of_two, **spread([*RUNS], table())}.items():
        marks = [pytest.mark.xdist_group(str(layout))] + ([] if layout in LAYOUTS else [pytest.mark.operation])
        for name in [name for name in RUNS if name in with_needs(names)]:
            slowest = [pytest.mark.beyond_core] if first_of(name) == "secure" else []
            found.append(pytest.param(layout, name, id=f"{name}: {layout}", marks=marks + slowest))
    return found


def read_secrets(cluster) -> dict:
    paths = cluster.home.glob(".secrets/**")
    return {path.name: (path.stat().st_mtime_ns, path.is_file() and path.read_bytes()) for path in paths}


def play_without_writing(cluster, playbook: str, *options: str):
    """What only reads writes no secret, although it lacks some."""
    if cluster.layout == LAYOUTS[1] and playbook == "plan":  # this cluster is new, so all its secrets are missing
        options += ("-e", "aurora_cluster_security=tls")
    # Preflight reads this variable, and so does each description of an agent.
    missing = {"mesos_slave_environment": {"TOKEN": f"{{{{ lookup('aurora.cluster.password', 'of-{playbook}') }}}}"}}
    before = read_secrets(cluster)
    done = cluster.play(playbook, RUNS[playbook], "-e", json.dumps(missing), *options)
    assert read_secrets(cluster) == before, f"{playbook} has written secrets: see playbooks/plays/begin_reading.yml"
    return done


@pytest.mark.parametrize(("cluster", "playbook"), cases(), indirect=["cluster"])
def test_playbook_works(cluster, playbook):
    run, first = RUNS[playbook], cluster.layout.state == "first run"
    if first and playbook == "site":
        done = play_without_writing(cluster, playbook, "--check")
    else:
        done = cluster.play(playbook, run) if playbook in WRITE_SECRETS else play_without_writing(cluster, playbook)
    said = " ".join(done.stdout.split() + done.stderr.split())
    # An operation may refuse a cluster that lacks what it needs, in our own words. `plan` and `site` must work on every layout.
    free = (first or not cluster.layout.whole) and playbook not in BOTH
    ended = done.returncode != 0 and run.refuses in said if run.refuses else done.returncode == 0
    if crashes(done.stdout + done.stderr) or not (free or ended):
        errors = said[max(said.find("[ERROR]"), 0) :][:1500]
        pytest.fail(f"aurora.cluster.{playbook} ended with {done.returncode}: {errors}{HELP}", pytrace=False)
    assert "Could not match supplied host pattern" not in said, done.stderr
    if playbook == "site" and done.returncode == 0 and not first:
        first_calls = cluster.machines.count_module_calls()
        again = cluster.play(playbook, run)
        assert (again.returncode, re.findall(r"changed=[1-9]", again.stdout)) == (0, []), again.stdout
        if cluster.layout == LAYOUTS[0]:
            # This layout also manages the controller's hosts file. The limit is for the default, as in tests/bench/cluster.py.
            usual = cluster.play(playbook, run, "-e", "hosts_manage_controller=false")
            assert usual.returncode == 0, usual.stdout
            steps = re.findall(r"^(?:PLAY|TASK) \[.*\]", usual.stdout, re.MULTILINE)
            assert 0 < len(steps) <= MOST_STEPS, "\n".join(steps)
            calls = cluster.machines.count_module_calls()
            assert (first_calls.total(), calls.total()) == (FIRST_CALLS, UNCHANGED_CALLS), f"{first_calls}\n{calls}"
