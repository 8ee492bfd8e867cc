# SPDX-License-Identifier: GPL-3.0-or-later
"""Which field of a job has a value that does not fit, and in which line of its file."""

import re
from collections.abc import Iterator
from typing import Any

from pystachio import Empty, Integer, String
from pystachio.base import Object

from ...common.text import read_source
from .stand_ins import Written

CoercionError = Object.CoercionError
# Of all others, such as seconds and bytes, a fraction does not matter.
COUNTS = ("count", "gpu", "instances", "max_failures", "max_task_failures")


def parts(value: Any) -> list[tuple[str, Any]]:
    """(name, value) of what a structure, a list or a map consists of."""
    if hasattr(value, "_schema_data"):
        return [(f".{name}", item) for name, item in value._schema_data.items() if item is not Empty]
    if hasattr(value, "_map"):
        return [(f"[{key.get()}]", item) for key, item in value._map]
    if hasattr(value, "CHOICES"):
        return [("", value._value)] if isinstance(value._value, Object) else []
    return [(f"[{index}]", item) for index, item in enumerate(getattr(value, "_values", ()))]


def mistakes(value: Any, at: str = "") -> Iterator[tuple[str, str, str]]:
    """Yield (field, its value as the file has it, what is wrong) of what the language takes, or fails at without a reason."""
    given, name = getattr(value, "_value", None), at.rpartition(".")[2]
    if isinstance(value, String) and isinstance(given, Written):
        yield (
            at,
            given.text,
            f"={given.text} is a number and would be read as {float(given)}: quote it as '{given.text}'",
        )
    if isinstance(value, Integer) and isinstance(given, float) and given % 1 and name in COUNTS:
        yield at, str(given), f"={given} must be an integer"
    for field, signature in getattr(value, "TYPEMAP", {}).items():
        if signature.required and value._schema_data[field] is Empty:
            yield f"{at}.{field}", "", " is required"
    for part, item in parts(value):
        yield from mistakes(item, at + part)


def mistake(path: str, job: Any) -> str:
    """Return what is wrong with the first such field, with its line. Empty if all is well."""
    for at, text, said in mistakes(job):
        field = at.lstrip(".")
        return f"{line_of(path, field, text) if text else ''}{field}{said}"
    return ""


def field_of(value: Any, at: str = "") -> str:
    """The path to the innermost part that cannot become what it should be."""
    for name, item in parts(value):
        inner = item.in_scope(*value.scopes()) if hasattr(item, "in_scope") else item
        try:
            inner.interpolate()
        except (CoercionError, BytesWarning):
            return field_of(inner, at + name)
    return at


def line_of(path: str, field: str, text: str) -> str:
    """Return "line 3: " where the file gives the field this text, or the field is in one line only."""
    word = re.escape(re.split(r"[.\[]", re.sub(r"(\[\d+\])*\]?$", "", field))[-1])
    pattern = rf"\b{word}['\"]?\s*[=:].*{re.escape(text)}"
    lines = [number for number, line in enumerate(read_source(path).split("\n"), 1) if re.search(pattern, line)]
    return f"line {lines[0]}: " if word and lines and (text or len(lines) == 1) else ""


def explain(path: str, job: Any, error: Exception) -> str:
    """Cannot coerce '0,5' to Float -> line 3: task.resources.cpu: cannot coerce '0,5' to Float"""
    field, said = field_of(job).lstrip("."), str(error)
    found = re.search(r"coerce '(.*?)' to", said)
    return f"{line_of(path, field, found[1] if found else '')}{field}: {said[:1].lower()}{said[1:]}"
