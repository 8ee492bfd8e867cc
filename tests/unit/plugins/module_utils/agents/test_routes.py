# SPDX-License-Identifier: GPL-3.0-or-later
"""When a drain waits for a route's instances, and when it takes the last one."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._agents.routes import foresee, read_servers

NEW, OLD = 2000, 500  # the time limit lies between them


def task(status: str, host: str = "", seconds: int = NEW) -> dict:
    placed = {"slaveHost": host, "assignedPorts": {"http": 31000}} if host else {}
    return {"status": status, "assignedTask": placed, "taskEvents": [{"timestamp": seconds * 1000}]}


@pytest.mark.parametrize(
    ("other", "healthy", "open_agents", "waited", "expected"),
    [
        (task("RUNNING", "B"), "ab", "aB", 0, (False, False, False)),
        (task("RUNNING", "b"), "a", "ab", 0, (True, True, True)),  # it runs, but does not listen yet
        (task("STARTING", "b"), "a", "ab", 300, (True, True, True)),
        (task("RUNNING", "b", OLD), "a", "ab", 0, (True, True, False)),
        (task("PENDING", seconds=OLD), "a", "ab", 0, (True, True, True)),  # its agent has just come back
        (task("PENDING"), "a", "ab", 100, (True, True, False)),
        (task("THROTTLED"), "a", "ab", 0, (True, True, False)),
        (task("PENDING"), "a", "a", 0, (True, False, False)),  # its agent is still away
        (task("RUNNING", "a"), "a", "ab", 0, (True, False, False)),
        (task("STARTING", "b"), "", "ab", 0, (False, True, False)),  # the drain takes nothing that answers
    ],
)
def test_drain_of_an_agent_with_one_instance(other, healthy, open_agents, waited, expected):
    servers = {f"{host}:31000" for host in healthy}
    outlook = foresee([task("RUNNING", "a"), other], servers, ["a"], [*open_agents], 1000, waited)
    assert (outlook.last, bool(outlook.coming), outlook.wait) == expected


def test_only_servers_that_are_up_count():
    rows = [
        "web,FRONTEND,OPEN",
        "r,a:1,UP",
        "r,b:1,UP 1/3",
        "r,c:1,DOWN",
        "r,d:1,MAINT",
        "r,BACKEND,UP",
        "s,BACKEND,UP",
    ]
    found = read_servers("\n".join(["# pxname,svname,status", *rows]))
    assert found == {"web": set(), "r": {"a:1", "b:1"}, "s": set()}
