# SPDX-License-Identifier: GPL-3.0-or-later
"""Which processes run when: upstream's rules, on a clock that the test turns."""

import math

import pytest
from aurora.executor import plan
from aurora.executor.job import Order, Process


def play(processes, orders=(), ends=None, **limits):
    """Let each run take as long, and end with what `ends` says: NAME -> [(seconds, code), ...], the last one again and
    again. Returns the outcome, when it came, and all starts as (second, name)."""
    ends, now, starts, running = ends or {}, 0, [], {}
    made = plan.Plan([Process(name, "", **more) for name, more in processes.items()], map(Order, orders), **limits)
    while (outcome := made.outcome()) is None and now < 10000:
        for name in made.due(now):
            runs = ends.get(name, [(1, 0)])
            seconds, code = runs[min(made.runs[name], len(runs) - 1)]
            made.start(name)
            starts.append((now, name))
            running[name] = (now + seconds, code)
        now = min([now + made.pause(now), *(end for end, _code in running.values())])
        if now == math.inf:
            break
        for name in [name for name, (end, _code) in running.items() if end <= now]:
            made.end(name, running.pop(name)[1], now)
    return outcome, now, starts


ALWAYS = math.inf
CASES = {
    "side by side": ({"a": {}, "b": {}}, [], {}, {}, ("SUCCESS", 1, [(0, "a"), (0, "b")])),
    "in order": ({"b": {}, "a": {}}, [["a", "b"]], {}, {}, ("SUCCESS", 2, [(0, "a"), (1, "b")])),
    "a failure fails the task": ({"a": {}, "b": {}}, [["a", "b"]], {"a": [(1, 3)]}, {}, ("FAILED", 1, [(0, "a")])),
    "again after a failure, and a pause": (
        {"a": {"max_failures": 3, "min_duration": 2}},
        [],
        {"a": [(1, 1), (1, 1), (1, 0)]},
        {},
        ("SUCCESS", 7, [(0, "a"), (3, "a"), (6, "a")]),
    ),
    "as often as it may fail": (
        {"a": {"max_failures": 2}},
        [],
        {"a": [(1, 1)]},
        {},
        ("FAILED", 7, [(0, "a"), (6, "a")]),
    ),
    "a signal is no failure in a service": (
        {"a": {}},
        [],
        {"a": [(1, -9), (1, 0)]},
        {"is_service": True},
        ("SUCCESS", 7, [(0, "a"), (6, "a")]),
    ),
    "a signal fails a job that ends": ({"a": {}}, [], {"a": [(1, -9), (1, 0)]}, {}, ("FAILED", 1, [(0, "a")])),
    "signals and exit codes count together": (
        {"a": {"max_failures": 3}},
        [],
        {"a": [(1, -11), (1, 1), (1, -15), (1, 0)]},
        {},
        ("FAILED", 13, [(0, "a"), (6, "a"), (12, "a")]),
    ),
    "a daemon runs again after success": (
        {"a": {"daemon": True}, "b": {}},
        [],
        {"b": [(8, 1)]},
        {},
        ("FAILED", 8, [(0, "a"), (0, "b"), (6, "a")]),
    ),
    "an ephemeral one is not waited for": (
        {"a": {"ephemeral": True}, "b": {}},
        [],
        {"a": [(ALWAYS, 0)]},
        {},
        ("SUCCESS", 1, [(0, "a"), (0, "b")]),
    ),
    "an ephemeral one that fails is through": (
        {"a": {"ephemeral": True}, "b": {}},
        [],
        {"a": [(1, 1)], "b": [(9, 0)]},
        {},
        ("SUCCESS", 9, [(0, "a"), (0, "b")]),
    ),
    "two at a time": (
        {"a": {}, "b": {}, "c": {}},
        [],
        {"b": [(3, 0)]},
        {"max_concurrency": 2},
        ("SUCCESS", 3, [(0, "a"), (0, "b"), (1, "c")]),
    ),
    "a pause leaves the place to others": (
        {"a": {"max_failures": 2}, "b": {}},
        [],
        {"a": [(1, 1), (1, 0)], "b": [(2, 0)]},
        {"max_concurrency": 1},
        ("SUCCESS", 7, [(0, "a"), (1, "b"), (6, "a")]),
    ),
    "others go on where nothing can follow": (
        {"a": {}, "b": {}, "c": {}},
        [["a", "b"]],
        {"a": [(1, 1)], "c": [(3, 0)]},
        {"max_failures": 2},
        ("FAILED", 3, [(0, "a"), (0, "c")]),
    ),
    "a task that may lose one process": (
        {"a": {}, "b": {}},
        [],
        {"a": [(1, 1)], "b": [(2, 0)]},
        {"max_failures": 2},
        ("SUCCESS", 2, [(0, "a"), (0, "b")]),
    ),
    "a task that may lose any": (
        {"a": {}, "b": {}},
        [],
        {"a": [(1, 1)], "b": [(2, 0)]},
        {"max_failures": 0},
        ("SUCCESS", 2, [(0, "a"), (0, "b")]),
    ),
    "a child's signal is a failure": ({"a": {}}, [], {"a": [(1, 137)]}, {}, ("FAILED", 1, [(0, "a")])),
    "nothing left that can run": (
        {"a": {}, "b": {}},
        [["a", "b"]],
        {"a": [(1, 1)]},
        {"max_failures": 0},
        ("FAILED", 1, [(0, "a")]),
    ),
    "each waits for the other": ({"a": {}, "b": {}}, [["a", "b"], ["b", "a"]], {}, {}, ("FAILED", 0, [])),
    "no process": ({}, [], {}, {}, ("SUCCESS", 0, [])),
}


@pytest.mark.parametrize(("processes", "orders", "ends", "limits", "expected"), CASES.values(), ids=CASES)
def test_plan(processes, orders, ends, limits, expected):
    assert play(processes, orders, ends, **limits) == expected


@pytest.mark.parametrize("ephemeral", [False, True])
@pytest.mark.parametrize("code", [0, 1, -9])
def test_a_process_runs_a_hundred_times_at_most(code, ephemeral):
    endless = {"max_failures": 0, "daemon": True, "min_duration": 0, "ephemeral": ephemeral}
    others = {"main": {}} if ephemeral else {}
    outcome, _now, starts = play({"a": endless, **others}, ends={"a": [(1, code)], "main": [(ALWAYS, 0)]})
    starts = [start for start in starts if start[1] == "a"]
    assert (outcome, len(starts)) == ("FAILED", 100)


@pytest.mark.parametrize(
    ("runs", "settings", "fails"),
    [
        ([(-11, 1), (-6, 1), (-11, 1)], {}, True),
        ([(-11, 1)] * 5, {"max_failures": 5}, True),
        ([(-11, 1)] * 9, {"max_failures": 0}, False),
        ([(-11, 1)] * 9, {"ephemeral": True}, False),
        ([(-11, 60)] + [(-11, 1)] * 9, {}, False),
        ([(-9, 1)] * 9, {}, False),
    ],
)
def test_process_fails_if_its_first_runs_all_crash_early(runs, settings, fails):
    made = plan.Plan([Process("a", "x", **settings), Process("b", "x")], [], is_service=True)
    for number, (code, seconds) in enumerate(runs):
        assert made.outcome() is None
        made.start("a", number * 100)
        made.end("a", code, number * 100 + seconds)
    assert made.outcome() == (plan.FAILED if fails else None)


@pytest.mark.parametrize("kind", ["daemon", "ephemeral", "final"])
def test_some_processes_of_a_job_that_ends_run_again_after_a_signal(kind):
    made = plan.Plan([Process("a", "x", **{kind: True}), Process("b", "x")], [])
    made.start("b")
    made.start("a")
    made.end("a", -11, 1)
    assert (made.outcome(), made.due(6)) == (None, ["a"])


@pytest.mark.parametrize(
    ("is_service", "limit", "other"), [(False, 0, "done"), (True, 1, "running"), (True, 1, "between two runs")]
)
def test_process_may_crash_until_what_it_needs_is_there(is_service, limit, other):
    made = plan.Plan(
        [Process("a", "x", max_failures=limit), Process("b", "x", max_failures=0)], [], is_service=is_service
    )
    made.start("b")
    if other != "running":
        made.end("b", 0 if other == "done" else 1, 0)
    for number in range(9):
        made.start("a", number * 5)
        made.end("a", -6, number * 5 + 1)
    assert made.outcome() is None
