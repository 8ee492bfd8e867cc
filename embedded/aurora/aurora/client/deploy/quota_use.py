# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow one role's use of its quota through the steps of a plan, as Aurora's own scheduler counts it.

The scheduler adds floating-point numbers and allows no rounding error: three tasks of 0.1 cores exceed a quota of 0.3.
So amounts are added here one by one too.
"""

import collections
import functools
import operator
from collections.abc import Iterable
from typing import Any

from ..commands.quota import UNITS, amounts
from .compare import CREATE, REMOVE, UPDATE, Seen, frozen

Plain = dict[str, Any]
Amounts = tuple[float, ...]
NAMES = ("numCpus", "ramMb", "diskMb")
NOTHING: Amounts = (0, 0, 0)
ROUNDING = 1e-6


def read_amounts(aggregate: Plain) -> Amounts:
    found = amounts(aggregate)
    return tuple(found.get(name, 0) for name in NAMES)


def add(parts: Iterable[Amounts]) -> Amounts:
    return functools.reduce(lambda a, b: tuple(map(operator.add, a, b)), parts, NOTHING)


def take_larger(one: Amounts, other: Amounts) -> Amounts:
    return tuple(map(max, one, other))


def count_task(config: Plain, instances: int = 1) -> Amounts:
    """Return what tasks take of the quota. Only production tasks on shared agents count."""
    dedicated = any(constraint["name"] == "dedicated" for constraint in config.get("constraints", []))
    return tuple(n * instances for n in read_amounts(config)) if config.get("production") and not dedicated else NOTHING


def describe_excess(needed: Amounts, quota: Amounts) -> str:
    """Return the amounts that exceed the quota, or an empty string."""
    found = []
    for name, need, has in zip(NAMES, needed, quota, strict=True):
        if need > has:
            title, unit = UNITS[name]
            shown = f"{need!r} (the scheduler does not round)" if need - has < ROUNDING else f"{need:.10g}"
            found.append(f"{title} {shown} of {has:.10g}{unit}")
    return ", ".join(found)


class Role:
    """steps are those of the role's jobs, by key; configs has the wanted (task configuration, instances) of each."""

    def __init__(self, name: str, seen: Seen, steps: dict[str, Plain], configs: dict[str, tuple[Plain, int]]) -> None:
        self.name, self.steps, self.configs = name, steps, configs
        mine, self.active = f"{name}/", seen.active
        self.tasks = {k: [*map(count_task, found.values())] for k, found in seen.active.items() if k.startswith(mine)}
        self.crons = {k: (c["taskConfig"], c["instanceCount"]) for k, c in seen.crons.items() if k.startswith(mine)}
        self.reserved = NOTHING  # by updates in progress, beyond their tasks
        self.refused: dict[str, str] = {}

    def count_job(self, key: str) -> Amounts:
        running = add(self.tasks.get(key, []))
        return take_larger(running, count_task(*self.crons[key])) if key in self.crons else running

    def count_all(self) -> Amounts:
        tasks = add(task for key, found in self.tasks.items() if key not in self.crons for task in found)
        return add([tasks, add(map(self.count_job, self.crons)), self.reserved])

    def apply(self, key: str) -> None:
        config, instances = self.configs[key]
        if self.steps[key]["kind"] == "cron":
            self.crons[key] = config, instances
        else:
            self.tasks[key] = [count_task(config)] * instances

    def count_growth(self, key: str) -> Amounts:
        new, old = count_task(*self.configs[key]), self.count_job(key)
        return tuple(a - b if a - b > ROUNDING else 0 for a, b in zip(new, old, strict=True))

    def count_during_update(self, key: str) -> Amounts:
        """Return the role's use when an update begins. The scheduler multiplies for the instances that change, and adds the others."""
        (config, instances), running = self.configs[key], self.active.get(key, {})
        new = frozen(config)
        kept = {i for i, old in running.items() if i < instances and frozen(old) == new}
        if len(kept) == instances or not any(count_task(config)):
            return NOTHING  # not checked
        groups = collections.Counter(count_task(old) for i, old in running.items() if i not in kept)
        before = add(tuple(n * count for n in task) for task, count in groups.items())
        self.tasks[key], tasks = [count_task(config)] * len(kept), self.tasks.get(key, [])
        others, self.tasks[key] = self.count_all(), tasks
        return add([others, take_larger(before, count_task(config, instances - len(kept)))])

    def admit(self, keys: list[str], quota: Amounts) -> None:
        """Apply the steps that fit, and refuse the others. What a step frees is not yet free for the next of these."""
        used = self.count_all()
        for key in keys:
            config, instances = self.configs[key]
            growth = asked = self.count_growth(key)
            if self.steps[key]["kind"] == "cron" and config.get("production"):  # checked also on dedicated agents
                old, old_instances = self.crons.get(key, ({}, 0))
                pairs = zip(read_amounts(config), read_amounts(old), strict=True)
                asked = tuple(a * instances - b * old_instances for a, b in pairs)
            excess = describe_excess(add([used, asked]), quota) if any(asked) else ""
            if "request" in self.steps[key] and "update" not in self.steps[key]:
                excess = excess or describe_excess(self.count_during_update(key), quota)
            if excess:
                self.refused[key] = f"exceeds the quota of {self.name}: {excess}. Raise the quota in `quotas`"
                continue
            is_new = self.steps[key]["state"] == CREATE and self.steps[key]["kind"] != "cron"
            self.apply(key)
            used = add([used, *(self.tasks[key] if is_new else [growth])])

    def follow(self, reported: Amounts, quota: Amounts) -> Amounts:
        """Go through the steps in their order, and return the use at the end. Updates that need more get the mark `grows`."""
        created, updated, removed = (
            [key for key, step in self.steps.items() if step["state"] == state] for state in (CREATE, UPDATE, REMOVE)
        )
        begun = [key for key in updated if "update" in self.steps[key]]
        for key in begun:  # the scheduler has reserved the larger of the old and the new amounts
            self.tasks[key] = [*self.tasks.get(key, []), self.count_growth(key)]
        pairs = zip(reported, self.count_all(), strict=True)
        self.reserved = tuple(a - b if a - b > ROUNDING else 0 for a, b in pairs)
        growing = [key for key in updated if any(self.count_growth(key))]
        for key in growing:
            self.steps[key]["grows"] = True
        self.admit(created, quota)
        self.admit([key for key in updated if "grows" not in self.steps[key]], quota)
        self.admit(growing, quota)
        for key in removed:
            self.tasks.pop(key, None)
            self.crons.pop(key, None)
        if removed or len(growing) < len(updated):
            for key in self.refused:
                self.refused[key] += (
                    ", or free resources in an earlier run: new jobs start first, and removals come last"
                )
        return self.count_all()
