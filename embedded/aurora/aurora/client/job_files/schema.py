# SPDX-License-Identifier: GPL-3.0-or-later
"""The words of a job file: upstream's structures (structures.py) and its helpers."""

import functools
import itertools
from types import SimpleNamespace
from typing import Any

import pystachio
from pystachio import Choice, Default, Empty, Enum, Integer, List, Map, Required, String, Struct

from .structures import STRUCTURES, structure_of

UNITS = {"BYTES": 1, "KB": 2**10, "MB": 2**20, "GB": 2**30, "TB": 2**40}
NAMES = dict[str, Any]()


class Unset(Integer):  # type: ignore[misc]
    """A default, as opposed to the same number in a file. Pystachio keeps the class in its copies."""


def kind(text: str) -> Any:
    """The type of a field: [T] is a list, {T} a map by names, T|U a choice."""
    if "|" in text:
        return Choice([kind(part) for part in text.split("|")])
    if text[0] in "[{":
        return List(kind(text[1:-1])) if text[0] == "[" else Map(String, kind(text[1:-1]))
    return NAMES.get(text) or getattr(pystachio, text)


def structure(title: str, fields: dict[str, dict[str, Any]]) -> Any:
    typed = {}
    for name, field in fields.items():
        typed[name] = kind(field["type"])
        if field.get("required") or "default" in field:
            typed[name] = Required(typed[name]) if "required" in field else Default(typed[name], field["default"])
    return type(Struct)(title, (Struct,), typed)


for word, meaning in STRUCTURES.items():
    NAMES[word] = Enum(word, tuple(meaning)) if isinstance(meaning, list) else structure(word, meaning)
Constraint, Job, Process, Resources, Task = (
    NAMES[word] for word in ("Constraint", "Job", "Process", "Resources", "Task")
)
# Only now, because pystachio makes a structure from a description in which defaults are plain data.
UpdateConfig = NAMES["UpdateConfig"]
UpdateConfig.TYPEMAP["watch_secs"] = Default(Integer, Unset(UpdateConfig().watch_secs().get()))
Job.TYPEMAP["update_config"] = Default(UpdateConfig, UpdateConfig())


def typed(text: str, value: Any) -> Any:
    """Return plain data as this type. Where that is one of several structures, it is the first that suits."""
    if isinstance(value, list) and text[0] == "[":
        return [typed(text[1:-1], item) for item in value]
    if not isinstance(value, dict):
        return value
    if name := structure_of(text, value):
        value = {field: typed(STRUCTURES[name][field]["type"], item) for field, item in value.items()}
    return NAMES[name or text](**value) if name or text in STRUCTURES else value


def order(*processes: Any) -> list[Any]:
    return [Constraint(order=[p if isinstance(p, str) else str(p.name()) for p in processes])]


def sequential(task: Any) -> Any:
    if list(task.constraints()):
        raise ValueError("a SequentialTask cannot have additional constraints")
    return task(constraints=order(*task.processes())) if task.has_processes() else task


def simple(name: str, command: str) -> Any:
    resources = Resources(cpu=1.0, ram=UNITS["GB"], disk=UNITS["GB"])
    return Task(name=name, processes=[Process(name=name, cmdline=command)], resources=resources)


def amounts(amount: Any, resources: Any) -> dict[str, Any]:
    """One number of each of these resources, as sum or max make it."""
    wanted = [some.get() for some in resources if some is not Empty]
    return {name: amount(some.get(name, 0) for some in wanted) for name in set().union(*wanted)}


def merge(tasks: Any, amount: Any, grace: Any, orders: list[Any], given: dict[str, Any]) -> Any:
    """The last task with the processes and orders of all; amount makes one number of each resource of theirs."""
    processes: list[Any] = []
    for process in itertools.chain.from_iterable(task.processes() for task in tasks):
        processes += [process] if process not in processes else []
    resources = amounts(amount, [task.resources() for task in tasks])
    orders = [*itertools.chain.from_iterable(task.constraints() for task in tasks), *orders]
    wait = grace(task.finalization_wait().get() for task in tasks)
    made = {"processes": processes, "resources": resources, "constraints": orders, "finalization_wait": wait}
    return tasks[-1](**{**made, **given})


def combine(*tasks: Any, **given: Any) -> Any:
    return merge(tasks, sum, max, [], given)


def concat(*tasks: Any, **given: Any) -> Any:
    pairs = (itertools.product(a.processes(), b.processes()) for a, b in itertools.pairwise(tasks))
    return merge(tasks, max, sum, [order(a, b)[0] for a, b in itertools.chain(*pairs) if a != b], given)


def options(long: str, *given: Any, **named: Any) -> str:
    pairs = (option.items() if isinstance(option, dict) else [(option, "")] for option in (*given, named))
    items = itertools.chain.from_iterable(pairs)
    return " ".join(f"{'-' if len(k) == 1 else long}{k} {v or ''}".strip() for k, v in items)


NAMES.update(UNITS, MesosJob=Job, Service=Job(service=True), DefaultHealthChecker=NAMES["HealthCheckerConfig"](http={}))
NAMES.update(DisableLifecycle=NAMES["LifecycleConfig"](), DefaultLifecycleConfig=NAMES["LifecycleConfig"](http={}))
NAMES.update(java_options=functools.partial(options, "-"), python_options=functools.partial(options, "--"))
NAMES.update(SimpleTask=simple, SequentialTask=lambda *tasks, **given: sequential(Task(*tasks, **given)))
NAMES.update(combine_tasks=combine, concat_tasks=concat, order=order, Processes=SimpleNamespace(order=order))
NAMES["Units"] = SimpleNamespace(
    resources_sum=lambda *given: Resources(**amounts(sum, given)),
    resources_max=lambda given: Resources(**amounts(max, given)),
)
NAMES["Options"] = SimpleNamespace(java=NAMES["java_options"], python=NAMES["python_options"])
NAMES["Tasks"] = SimpleNamespace(simple=simple, sequential=sequential, combine=combine, concat=concat)
