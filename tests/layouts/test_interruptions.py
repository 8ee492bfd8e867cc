# SPDX-License-Identifier: GPL-3.0-or-later
"""rotate and restore are killed before each task that changes something. What status then prints finishes the work.

MOMENTS="3 7" runs only these moments. `pytest -s` prints their numbers.
"""

from __future__ import annotations

import os

import pytest
from layouts import interruptions
from layouts.interruptions import REPLACED, check_refusal, check_success, follow_status, kill_before
from layouts.inventories import Layout
from layouts.runs import Run

pytestmark = [
    pytest.mark.operation,
    pytest.mark.xdist_group("interruptions"),
    pytest.mark.parametrize("cluster", [Layout("some together", security="tls")], indirect=True, ids=str),
]


def choose_moments(cluster, playbook, *options):
    """Yield each chosen task, and whether the machines have the record before it."""
    tasks, chosen = (
        interruptions.list_changing_tasks(cluster, playbook, *options),
        os.environ.get("MOMENTS", "").split(),
    )
    print("", *(f"{playbook} {number}: {task}" for number, task in enumerate(tasks, 1)), sep="\n", flush=True)
    record = min(number for number, task in enumerate(tasks, 1) if task.startswith("1 Record the r"))
    assert all("staging" in task or "Unpack" in task for task in tasks[: record - 1])
    assert tasks[-1].startswith("1 Remove the record")
    assert set(chosen) <= {str(number + 1) for number in range(len(tasks))}
    for number, task in enumerate(tasks, 1):
        if not chosen or str(number) in chosen:
            yield task, number > record
            print(f"{playbook} {number}: passed", flush=True)


def test_rotate(cluster):
    check_success(cluster.play("site", Run()))
    for task, has_begun in choose_moments(cluster, "rotate"):
        old = interruptions.read_passwords(cluster)
        kill_before(cluster, task, "rotate")
        if not has_begun:
            assert interruptions.read_passwords(cluster) == old
            interruptions.check_settled(cluster)
            continue
        check_refusal(cluster.play("site", Run()), "A run of aurora.cluster.rotate has not finished")
        assert f"Changed passwords: {', '.join(REPLACED)}. Unchanged: executors." in follow_status(cluster, "rotate")
        interruptions.check_rotated(cluster, old)


def test_restore(cluster):
    check_success(cluster.play("site", Run()))
    options = interruptions.take_backup(cluster)
    for task, has_begun in choose_moments(cluster, "restore", *options):
        interruptions.write_state(cluster, "later")
        kill_before(cluster, task, "restore", *options)
        if has_begun:
            check_refusal(cluster.play("site", Run()), "A run of aurora.cluster.restore has not finished")
            assert "RESTORED" in follow_status(cluster, "restore")
        assert interruptions.read_state(cluster) == {"saved" if has_begun else "later"}
        interruptions.check_settled(cluster)
