# SPDX-License-Identifier: GPL-3.0-or-later
"""What job files find under names that mean one thing in Python 2 and another one in Python 3.

They do what both mean. Where that is not possible they do as Python 2, or refuse with what to write instead.
"""

import builtins
import functools
import itertools
import math
import os
import random
import re
import sys
import types
from collections.abc import Callable, Iterator, Sized
from types import SimpleNamespace
from typing import Any

OLD: dict[str, Any] = {"iteritems": dict.items, "iterkeys": dict.keys, "itervalues": dict.values}
OLD["has_key"] = dict.__contains__
OLD_METHOD, DIVISION, DIVISOR, WRITTEN, PYTHON3 = "__old_method", "__division", "__divisor", "__written", "__python3"
NEW_DIVISION = "__new_division"
RANDOM = "random_of_python2"  # the module that a job file gets for `random`
ENDLESS = (itertools.count, itertools.cycle)
LARGE = 10**7  # numbers, which nobody had as a list


class Ambiguous(SyntaxError):
    """The line means one thing to Python 2 and another one to Python 3."""


def old_method(name: str, owner: Any, *arguments: Any, **more: Any) -> Any:
    """Call a method that dictionaries had in Python 2; others may have one of that name."""
    if hasattr(owner, name) or not isinstance(owner, dict):
        return getattr(owner, name)(*arguments, **more)
    return OLD[name](owner, *arguments)


# --- numbers ---------------------------------------------------------------------------------------------------------


def division(a: Any, b: Any, becomes: str = "") -> Any:
    """Return a / b. becomes is what the next step makes of it: a whole number, or a share of a processor."""
    if not (isinstance(a, int) and isinstance(b, int) and b) or isinstance(a, NewRounded) or isinstance(b, NewRounded):
        return a / b
    if a % b and becomes == "share" and 0 < a / b < 1:
        return a / b  # a task with no processor time is refused by both
    if a % b and not (becomes == "whole" and a / b > 0):
        text = f"{a}/{b} is {a // b} in Python 2 but {a / b:g} in Python 3"
        raise Ambiguous(f"{text}: use {a}//{b} or {a}/{b}.0")
    return a // b


def divide_in_new_file(a: Any, b: Any) -> Any:
    """Return a / b in a file that Python 2 cannot read. It differs from `division` only where that refuses."""
    try:
        return division(a, b)
    except Ambiguous:
        return a / b


class Divisor:
    """What stands behind `x /= `, whatever x is."""

    def __init__(self, value: Any, divide: Callable[[Any, Any], Any]) -> None:
        self.value, self.divide = value, divide

    def __rtruediv__(self, other: Any) -> Any:
        return self.divide(other, self.value)


class Written(float):
    """A number whose text would lose a 0, such as 3.10."""

    def __new__(cls, _text: str) -> "Written":
        return super().__new__(cls, _text)

    def __init__(self, text: str) -> None:
        self.text = text


def number(text: str) -> float:
    """Return a decimal number of a file. It knows its text if that ends in a 0 that would get lost."""
    return Written(text) if re.fullmatch(r"\d+\.\d+0", text) else float(text)


class NewRounded(int):
    """The result of round(). It divides as in Python 2, whatever else the file contains."""


def round_in_new_file(number: Any, ndigits: int | None = None) -> Any:
    found = round(number, ndigits)
    return NewRounded(found) if ndigits is None and isinstance(found, int) else found


class Rounded(NewRounded):
    """A whole number that was a decimal one in Python 2, which shows in a text only."""

    def refuse(self) -> str:
        number = int(self)
        text = f"the result of round() is formatted as {number}.0 in Python 2 but {number} in Python 3"
        raise Ambiguous(f"{text}: use int(round(…)) or float(round(…))")

    __repr__ = __str__ = refuse


def rounded(number: Any, ndigits: int | None = None) -> Any:
    found = round(number, ndigits)
    if not ndigits and isinstance(number, float) and abs(number) % 1 == 0.5 and found != (old := away(number)):
        raise Ambiguous(f"round({number}) is {old} in Python 2 but {found} in Python 3: use {old}")
    return Rounded(found) if ndigits is None and isinstance(found, int) else found


def away(number: float) -> int:
    """Python 2's rounding of a half."""
    return int(math.copysign(math.floor(abs(number) + 0.5), number))


def octal(number: int) -> str:
    text = f"oct({number}) is 0{number:o} in Python 2 but 0o{number:o} in Python 3"
    raise Ambiguous(f"{text}: use '0%o' % {number}")


# --- numbers by which some files spread the times of their jobs ------------------------------------------------------


def signed(number: int) -> int:
    """A C long, which is -2 where it would be -1."""
    number &= 2**64 - 1
    number -= 2**64 if number >= 2**63 else 0
    return -2 if number == -1 else number


def hashed(value: Any) -> int:
    """Python 2's hash()."""
    if isinstance(value, str):
        data = value.encode()
        found = data[0] << 7 if data else 0
        for byte in data:
            found = (found * 1000003 & 2**64 - 1) ^ byte
        return signed(found ^ len(data))
    if isinstance(value, tuple):
        found, factor = 0x345678, 1000003
        for left in range(len(value), 0, -1):
            found = (found ^ hashed(value[-left])) * factor & 2**64 - 1
            factor += 82518 + 2 * left
        return signed(found + 97531)
    if isinstance(value, float) and math.isfinite(value) and value % 1:
        fraction, exponent = math.frexp(value)
        high = int(fraction * 2**31)
        return signed(high + int((fraction * 2**31 - high) * 2**31) + (exponent << 15))
    return signed(int(value)) if isinstance(value, (int, float)) and abs(value) < 2**63 else hash(value)


class Random(random.Random):
    """Python 2's numbers for a seed."""

    def seed(self, a: Any = None, version: int = 1) -> None:
        super().seed(a if a is None or isinstance(a, int) or version == 2 else hashed(a) % 2**64)

    def _randbelow(self, n: int) -> int:
        return int(self.random() * n)


def random_module() -> types.ModuleType:
    """Return the module `random` with Python 2's numbers."""
    made, one = types.ModuleType(RANDOM), Random()
    vars(made).update({name: value for name, value in vars(random).items() if not name.startswith("__")})
    vars(made).update({name: getattr(one, name) for name in random.__all__ if hasattr(one, name)}, Random=Random)
    os.register_at_fork(after_in_child=one.seed)  # or all job files of a run would get the same numbers
    return made


# --- lists -----------------------------------------------------------------------------------------------------------


class Next:
    """Makes a list take next(), as what Python 3 has in its place. It goes on from there like that, too."""

    rest: Iterator[Any] | None = None

    def __next__(self) -> Any:
        self.rest = self.rest or super().__iter__()  # type: ignore[misc]
        return next(self.rest)

    def __iter__(self) -> Iterator[Any]:
        return self.rest or super().__iter__()  # type: ignore[misc]


class List(Next, list):  # type: ignore[type-arg]
    pass


class Tuple(Next, tuple):  # type: ignore[type-arg]
    pass


class Text(Next, str):
    pass


class Range(list):  # type: ignore[type-arg]
    """range(…) as a list that knows its ends."""

    def __new__(cls, *ends: int) -> Any:
        made = range(*ends)
        return made if len(made) > LARGE else super().__new__(cls)

    def __init__(self, *ends: int) -> None:
        made = range(*ends)
        super().__init__(made)
        self.start, self.stop, self.step = made.start, made.stop, made.step


def endless(items: tuple[Any, ...]) -> bool:
    return bool(items) and all(isinstance(one, ENDLESS) for one in items)


def zipped(*items: Any, **more: Any) -> Any:
    made = zip(*items, **more)  # noqa: B905 # the job file decides
    return made if endless(items) else List(made)


def together(*values: Any) -> Any:
    """What map(None, …) does in Python 2."""
    return values if len(values) > 1 else values[0]


def mapped(function: Any, *items: Any, **more: Any) -> Any:
    """map, where Python 2 went on to the end of the longest list."""
    if len({len(one) for one in items if isinstance(one, Sized)}) > 1:
        text = "map() stops at the end of the longest list in Python 2, but at the end of the shortest list in Python 3"
        raise Ambiguous(f"{text}: pass lists of the same length")
    made = map(together if function is None else function, *items, **more)
    return made if endless(items) else List(made)


def chosen(function: Any, items: Any) -> Any:
    """filter, which gives a text of a text and a tuple of a tuple."""
    found = filter(function, items)
    if isinstance(items, ENDLESS):
        return found
    return Text("".join(found)) if isinstance(items, str) else (Tuple if isinstance(items, tuple) else List)(found)


def ask(question: str = "") -> str:
    return input(question)


sys.modules[RANDOM] = random_module()
NAMES: dict[str, Any] = {"map": mapped, "filter": chosen, "zip": zipped, "range": Range, "xrange": Range}
NAMES |= {"unicode": str, "basestring": str, "long": int, "unichr": chr, "raw_input": ask}
NAMES |= {"hash": hashed, "oct": octal, "round": rounded, "reduce": functools.reduce}
NAMES |= {
    DIVISION: division,
    NEW_DIVISION: divide_in_new_file,
    DIVISOR: Divisor,
    WRITTEN: Written,
    OLD_METHOD: old_method,
}
NAMES[PYTHON3] = SimpleNamespace(oct=builtins.oct, round=round_in_new_file)
