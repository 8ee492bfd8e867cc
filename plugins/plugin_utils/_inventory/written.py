# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether a number or a truth value is what somebody wrote: YAML takes 1.10 for 1.1, 0123 for 83, 12:30 for 750 and yes for true.

Ansible remembers the line that a value is from, so the inventory itself tells. What a template or a program made has no other spelling.
"""

from __future__ import annotations

import ast
import functools
import linecache
import re
from collections.abc import Callable, Iterator, Mapping
from typing import Any

import yaml
from ansible import context
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import find_origin

# Between what separates values in YAML, and in a dictionary of an INI file.
WORD = re.compile(r"[^\s,=\[\]{}\"'#]+")


def _readings(word: str) -> Iterator[object]:
    """Yield what YAML, and Ansible in an INI file, take a word for."""
    for read in (yaml.safe_load, ast.literal_eval):
        try:
            yield read(word)
        except (yaml.YAMLError, SyntaxError, ValueError):
            continue


@functools.lru_cache(maxsize=None, typed=True)  # 1, 1.0 and true are one to others
def _spelling(path: str, line: int, column: int | None, value: object) -> str | None:
    text = linecache.getline(path, line)
    words = [word.strip(":") for word in WORD.findall(text[(column or 1) - 1 :]) if word[0] not in "&!"]
    if column:  # that of the value, or of the name before a truth value
        words = words[1:2] if isinstance(value, bool) else words[:1]
    elif "{{" in text:
        return None
    return next(
        (word for word in words if any(type(found) is type(value) and found == value for found in _readings(word))),
        None,
    )


def _place(value: object) -> tuple[str, int, int | None] | None:
    """Return the file, line and column that a value is from. Ansible promises nothing about what it remembers, so anything else is no answer."""
    try:
        origin = find_origin(value)
        path, line, column = origin.path, origin.line_num, origin.col_num
    except (AttributeError, TypeError):
        return None
    known = isinstance(path, str) and isinstance(line, int) and isinstance(column, (int, type(None)))
    return (str(path), line, column) if known and path and line else None


def _list_scalars(node: yaml.Node | None, key: object = None) -> Iterator[tuple[object, str]]:
    if isinstance(node, yaml.MappingNode):
        for name, item in node.value:
            yield from _list_scalars(item, name.value)
    elif isinstance(node, yaml.SequenceNode):
        for item in node.value:
            yield from _list_scalars(item)
    elif isinstance(node, yaml.ScalarNode) and not node.style:
        yield key, node.value


@functools.cache
def _find_unquoted(text: str) -> list[tuple[object, str]]:
    """Return the key and the text of each value without quotes in JSON or YAML."""
    try:
        return list(_list_scalars(yaml.compose(text.expandtabs(1), yaml.SafeLoader)))
    except yaml.YAMLError:
        return []


def _list_sources(value: object) -> list[str]:
    """Return the texts that a value without a line may come from: the arguments of -e, or a JSON file."""
    origin = find_origin(value)
    if path := getattr(origin, "path", None):
        return ["".join(linecache.getlines(str(path)))] if str(path).lower().endswith(".json") else []
    if "'-e'" in str(getattr(origin, "description", "")):
        return [text for text in map(str, context.CLIARGS.get("extra_vars") or ()) if text.startswith("{")]
    return []


def spelling(value: object, name: object = None) -> str | None:
    """Return how a number or truth value is written in the inventory, or None where that cannot be told.

    A truth value has no place of its own, but its name in a dictionary has.
    """
    if not isinstance(value, (bool, int, float)):
        return None
    tagged = name if isinstance(value, bool) else value
    plain = value if isinstance(value, bool) else int(value) if isinstance(value, int) else float(value)
    if place := _place(tagged):
        return _spelling(*place, plain)
    words = (word for text in _list_sources(tagged) for key, word in _find_unquoted(text) if name in (None, key))
    return next((word for word in words if any(repr(found) == repr(plain) for found in _readings(word))), None)


def spellings(value: object, name: object = None) -> Iterator[str | None]:
    """Yield how each number and truth value in a value is written. Equal values with equal spellings have equal problems."""
    if isinstance(value, Mapping):
        for key, item in value.items():
            yield from spellings(key)
            yield from spellings(item, key)
    elif isinstance(value, (list, tuple)):
        for item in value:
            yield from spellings(item)
    else:
        yield spelling(value, name)


def _same_text(written: str, value: object) -> bool:
    return written.lower() == str(value).lower()


def _same_word(written: str, value: object) -> bool:
    """For text that Mesos does not read as a number."""
    return _same_text(written, value)


def _same_setting(written: str, value: object) -> bool:
    """For those who read text, and yes as true."""
    return isinstance(value, bool) or _same_text(written, value)


def _same_number(written: str, value: object) -> bool:
    """1.50 is as good as 1.5, and a hexadecimal number is meant as one; octal ones and those of base 60 are nobody's wish."""
    octal = re.fullmatch(r"[-+]?0[0-7_]+", written)
    return ":" not in written and not (octal and int(written.replace("_", "")) != value)


Same = Callable[[str, object], bool]


def read_by_mesos(text: str) -> str:
    """Return what jobs can ask for where an attribute has this text: Mesos leaves blanks out, and takes for a number what looks like one."""
    text = text.replace(" ", "")
    try:
        return text if "_" in text else f"{float(text):.15g}"
    except ValueError:
        return text


def check_attributes(hosts: Mapping[str, Mapping], groups: Mapping[str, list[str]], warnings: Any) -> None:
    """Text that Mesos makes another one of. Somebody's jobs may ask for that already."""
    for host in groups.get("mesos_slave", []):
        attributes = hosts[host].get("mesos_slave_attributes")
        for name, text in attributes.items() if isinstance(attributes, Mapping) else ():
            if isinstance(text, str) and not text.startswith("[") and (read := read_by_mesos(text)) != text:
                remedy = (
                    "remove the spaces"
                    if " " in text
                    else f"prefix the value with a letter, as in {str(name)[0]}{text}"
                )
                warnings.add(
                    f"mesos_slave_attributes: {name} is {str(text)!r}, which Mesos reads as {read}, so job constraints match only {read}: {remedy}",
                    host,
                )


def _problems(place: str, value: object, name: object, same: Same) -> Iterator[str]:
    if isinstance(value, Mapping):
        for key, item in value.items():
            if isinstance(key, bool):
                yield f"{place}: Ansible reads a key (yes, no, on or off) as the boolean {str(key).lower()}: put it in quotes"
            else:
                yield from _problems(f"{place}: a key", key, None, _same_setting)
                yield from _problems(f"{place}: {key}", item, key, same)
    elif isinstance(value, (list, tuple)):
        for item in value:
            yield from _problems(f"{place}: a list item", item, None, same)
    elif isinstance(value, (bool, int, float)):
        written = spelling(value, name)
        if written and not same(written, value):
            # Quotes do not keep Mesos from reading a number.
            number = same is _same_text and read_by_mesos(written) != written
            more = f" and prefix it with a letter, as in 'r{written}', because Mesos would otherwise read it as {read_by_mesos(written)}"
            yield f"{place} is {written}, which Ansible reads as {str(value).lower()}: put it in quotes{more if number else ''}"


def written_problems(name: str, value: object, option: Mapping[str, object]) -> list[str]:
    """Return what is no longer what somebody wrote, of a variable's value and of those in it."""
    if option.get("no_log") or name.endswith("_files"):  # a secret; modes, which are octal to Ansible too
        return []
    kind = option.get("elements") or option.get("type", "str")
    same: Same = _same_setting if kind in ("str", "path") or name.endswith("_environment") else _same_number
    same = _same_word if option.get("text") else same
    return list(_problems(name, value, None, _same_text if name == "mesos_slave_attributes" else same))
