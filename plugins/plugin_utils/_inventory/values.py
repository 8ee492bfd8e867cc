# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether a value is what a role can use: of the type its spec says, and in the form of preflight/forms.yml.

A role's own spec takes more: text that can be made into a list or number, though the role gets the text, and anything as text.
Only a boolean may be text, as INI files and -e give it.
"""

from __future__ import annotations

import datetime
import fnmatch
import re
from collections.abc import Mapping

from ansible.module_utils.parsing.convert_bool import BOOLEANS, boolean
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.durations import check_duration
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.words import did_you_mean


def is_number(value, of=(int,)):
    return isinstance(value, of) and not isinstance(value, bool)


def is_true(value):
    """Return what a boolean means. The checks use this directly, because they continue after an invalid value, which counts as false."""
    return boolean(value, strict=False)


def is_text(value):
    """YAML takes 1.10 for the number 1.1 and yes for true, so these are text in quotes only."""
    return isinstance(value, str) or is_number(value)


TYPES = {
    "bool": (lambda value: isinstance(value, (int, str)) and str(value).lower() in BOOLEANS, "true or false"),
    "dict": (lambda value: isinstance(value, Mapping), "a dictionary"),
    "float": (lambda value: is_number(value, (int, float)) or re.fullmatch(r"-?\d+(\.\d+)?", str(value)), "a number"),
    "int": (
        lambda value: is_number(value) or (isinstance(value, str) and re.fullmatch(r"-?\d+", value)),
        "an integer",
    ),
    "list": (lambda value: isinstance(value, (list, tuple)), "a list"),
    "path": (is_text, "a string"),
    "raw": (lambda _value: True, ""),
    "str": (is_text, "a string"),
}
# Users put passwords into these variables.
FREE_FORM = ("_environment", "_options", "_files")
SECRET = re.compile("credential|pass|secret|token|key|content|://[^/]*@", re.IGNORECASE)


def shown(value):
    if isinstance(value, bool):
        return f"the boolean {str(value).lower()}"
    if isinstance(value, str):
        return f"the string {str(value)!r}"
    if is_number(value, (int, float)):
        return f"the number {value}"
    if isinstance(value, datetime.date):
        return f"the date {value}"
    return f"the {'dictionary' if isinstance(value, Mapping) else 'list'} {value!r}"


def type_problems(name, value, option, secret=False):
    """Yield what is wrong with a value beside its spec, and with those in it."""
    secret = secret or option.get("no_log", False)
    fits, wanted = TYPES[option.get("type", "str")]
    if value is None and wanted:
        yield f"{name} has no value: specify one, or remove the entry"
    elif not fits(value) and name.endswith(FREE_FORM) and isinstance(value, (str, list)) and SECRET.search(str(value)):
        yield f"{name}: must be {wanted}, not a {'list' if isinstance(value, list) else 'string'}"
    elif not fits(value) or (secret and wanted == "a string" and not isinstance(value, str)):
        quotes = (
            " (put it in quotes)"
            if wanted == "a string" and isinstance(value, (bool, int, float, datetime.date))
            else ""
        )
        yield f"{name}: must be {wanted}{f'{quotes}; the value is secret and is not shown' if secret else f', not {shown(value)}{quotes}'}"
    elif option.get("choices") and value not in option["choices"]:
        yield f"{name}: must be one of {', '.join(option['choices'])}, not {value}{did_you_mean(str(value), option['choices'])}"
    elif option.get("elements"):
        for item in value:
            yield from type_problems(f"{name}: list item", item, {"type": option["elements"]}, secret)
    elif option.get("options"):
        for key, item in value.items():
            if key in option["options"]:
                yield from type_problems(f"{name}.{key}", item, option["options"][key], secret)
            else:
                yield (
                    f"{name}: unknown key {key} (valid keys: {', '.join(sorted(option['options']))}){did_you_mean(str(key), option['options'])}"
                )


def form_of(name, forms):
    for form in forms:
        for pattern in form["variables"]:
            if pattern == name or ("*" in pattern and fnmatch.fnmatchcase(name, pattern)):
                return form
    return None


def form_problems(name, value, form):
    """Yield what is not written as it has to be: a text, each item of a list, or each name and value of a dictionary."""
    if "shortest" in form:
        yield from check_duration(name, str(value), form["shortest"])
        return
    if isinstance(value, Mapping):
        for key, item in value.items():
            if not re.fullmatch(form.get("name", ".*"), str(key)):
                yield f"{name}: {str(key)!r} must be {form['name_is']}"
            else:
                yield from form_problems(
                    f"{name}: {key}", item if form.get("lists") and isinstance(item, list) else [item], form
                )
        return
    # What is secret is text alone: YAML takes 0123 for the number 83, with which nobody would log in.
    kinds = str if form.get("secret") else (str, int, float)
    for item in (value if isinstance(value, (list, tuple)) else [value]) if "value" in form else []:
        if isinstance(item, datetime.date) and not form.get("secret"):
            yield f"{name} is {item}, which Ansible reads as a date: put it in quotes"
        elif not isinstance(item, kinds) or not re.fullmatch(form["value"], str(item)):
            is_hidden = form.get("secret") or form.get("hidden")
            yield f"{name}: must be {form['is']}" + ("" if is_hidden else f", not {item!r}")


def value_problems(name, value, option, forms):
    """Return what is wrong with the value of a variable, for whose name the first of the forms counts."""
    problems = list(type_problems(name, value, option))
    form = None if problems else form_of(name, forms)
    return problems + (list(form_problems(name, value, form)) if form else [])


def as_int(value: object) -> int | None:
    """Return a variable's value as an integer, or None if it is not an integer. Role specs accept numbers written as text."""
    if isinstance(value, bool):
        return None
    try:
        return int(str(value))
    except ValueError:
        return None
