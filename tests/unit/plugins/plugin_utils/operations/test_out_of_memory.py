# SPDX-License-Identifier: GPL-3.0-or-later
"""From the journal's lines to the warning of status."""

from __future__ import annotations

import json
import re
import time

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look.out_of_memory import find_out_of_memory
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.answers import STATE
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.status import cluster_status

NOTICE = "A process of this unit has been killed by the OOM killer."
KILLED = "Main process exited, code=killed, status=9/KILL"
HEAP = "java.lang.OutOfMemoryError: Java heap space"


def warn(unit, notes=(), logged=(), restarts=1, started=30):
    """notes: systemd's lines, and logged: the daemon's, each with its age in seconds, the newest first."""

    def run(words):
        if words[0] == "systemctl":
            since = int((time.monotonic() - started) * 1e6)
            return 0, f"ActiveState=active\nNRestarts={restarts}\nActiveEnterTimestampMonotonic={since}\n", ""
        lines = notes if f"UNIT={unit}.service" in words else []
        if f"_SYSTEMD_UNIT={unit}.service" in words:
            [pattern] = [word.removeprefix("--grep=") for word in words if word.startswith("--grep=")]
            lines = [(age, text) for age, text in logged if re.search(pattern, text)]
        entries = [
            {"__REALTIME_TIMESTAMP": str(int((time.time() - age) * 1e6)), "UNIT": f"{unit}.service", "MESSAGE": text}
            for age, text in lines
        ]
        return 0, "".join(f"{json.dumps(entry)}\n" for entry in entries) + '{"cut off', ""

    machine = {"unit_states": {"stdout_lines": ["active"]}, "out_of_memory": find_out_of_memory(run, [unit])}
    return cluster_status({"aurora_cluster": ["a"]}, {"a": {"_common_machine": machine}})["warnings"]


@pytest.mark.parametrize("line", [HEAP, f'Exception in thread "main" {HEAP}', f"Terminating due to {HEAP}"])
def test_a_full_heap_is_named_with_its_variable(line):
    assert warn("zookeeper", logged=[(3730, line)]) == [
        "Warning: zookeeper on a ran out of memory 1 h 2 min ago: Java's heap was full. "
        "Raise -Xmx in zookeeper_java_options, and run aurora.cluster.site"
    ]


def test_only_a_start_on_purpose_ends_the_warning():
    assert warn("zookeeper", logged=[(60, HEAP)], restarts=0, started=30) == []
    assert len(warn("zookeeper", logged=[(10, HEAP)], restarts=0, started=3000)) == 1


@pytest.mark.parametrize(
    ("unit", "notes"),
    [
        ("cluster-prometheus", [(130, "Failed with result 'oom-kill'.")]),
        ("mesos-agent", [(130, KILLED), (131, NOTICE)]),
    ],
)
def test_a_kill_by_the_kernel_is_named(unit, notes):
    [warning] = warn(unit, notes)
    assert warning.startswith(f"Warning: {unit} on a ran out of memory 2 min ago: the kernel killed it. ")


def test_a_task_another_kill_and_a_quoted_error_prove_nothing():
    assert warn("mesos-agent", [(60, NOTICE), (100, KILLED), (900, NOTICE)]) == []
    assert warn("aurora-scheduler", logged=[(60, f"I0108 Task failed: {HEAP}")]) == []


@pytest.mark.parametrize(("used", "count"), [(32_000_000, 0), (45_600_000, 1)])
def test_jobs_above_the_embedded_schedulers_limit_are_named(used, count):
    answer = {"mode": "leader", "healthy": True, "message": "", "jobs_bytes": {"used": used, "limit": 32_000_000}}
    state = {"members": {"aurora_scheduler": {"a": answer}}, "agents": [], "tasks": [], "problems": []}
    warnings = cluster_status({"aurora_cluster": ["a"]}, {"a": {STATE: state}})["warnings"]
    assert ["take 45.6 MB" in text and "AURORA_JOBS_LIMIT_MB" in text for text in warnings] == [True] * count
