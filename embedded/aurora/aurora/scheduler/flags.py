# SPDX-License-Identifier: GPL-3.0-or-later
"""The scheduler's command line: -flag=value, each flag and its type listed in flags.json."""

import json
import pkgutil
import re
from types import SimpleNamespace

from ..common.options import SECONDS, amount
from ..common.text import read_text

MEGABYTES = {"KB": 1 / 1024, "MB": 1, "GB": 1024, "TB": 1024**2}


class FlagError(Exception):
    """The command line cannot be used; the message says why, one problem a line."""


def matching(pattern):
    return lambda text: re.fullmatch(pattern, text)[0]


# type -> (converter that fails on a malformed value, what the value must be)
TYPES = {
    "boolean": (lambda text: {"true": True, "false": False}[text], "true or false"),
    "data": (lambda text: amount(text, MEGABYTES), "a number followed by KB, MB, GB or TB, with no space"),
    "duration": (lambda text: amount(text, SECONDS), "a number followed by ms, secs, mins, hrs or days, with no space"),
    "float": (lambda text: float(matching(r"\d+(\.\d+)?")(text)), "a number"),
    "integer": (int, "an integer"),
    "list": (lambda text: [part for part in text.split(",") if part], ""),
    "path": (matching(r"(/[^/\s]+)+"), "an absolute path without a trailing slash"),
    "regex": (re.compile, "a regular expression"),
    "servers": (matching(r"[^\s:/,]+:\d{1,5}(,[^\s:/,]+:\d{1,5})*"), "a comma-separated list of host:port"),
    "string": (str, ""),
}


def known():
    return json.loads(pkgutil.get_data(__package__, "flags.json"))


def expand(argv):
    """@FILE stands for the file's lines, as with upstream's parser: ps need not show a password."""
    for word in argv:
        if word.startswith("@"):
            try:
                lines = read_text(word[1:]).splitlines()
            except (OSError, ValueError) as error:
                raise FlagError(f"cannot read {word}: {error}") from None
            yield from (line for line in lines if line.strip() and not line.lstrip().startswith("#"))
        else:
            yield word


def parse(argv, specs=None):
    """(the flags as attributes, notes about those accepted without effect). Raises FlagError."""
    specs, given, problems, notes, values = specs or known(), {}, [], [], {}
    for word in expand(argv):
        name, equals, text = word[1:].partition("=")
        if not word.startswith("-") or name not in specs:
            problems.append(f"unknown flag {word.partition('=')[0]}")
        elif not equals or name in given:
            problems.append(
                f"-{name} is specified more than once" if equals else f"-{name} requires a value: -{name}=VALUE"
            )
        else:
            given[name] = text
    for name, spec in specs.items():
        text, (convert, meaning) = given.get(name, spec.get("default")), TYPES[spec["type"]]
        if spec.get("required") and not text:
            problems.append(f"a value for the -{name} flag must be supplied")
        elif text not in spec.get("choices", [text]):
            problems.append(f"-{name}={text}: must be one of {', '.join(spec['choices'])}")
        elif text != spec.get("default") and spec.get("effect") == "refused":
            problems.append(f"-{name}={text} is not supported by the embedded scheduler")
        elif text != spec.get("default") and spec.get("effect") == "none":
            notes.append(f"-{name}={text} has no effect in the embedded scheduler")
        try:
            values[name] = None if text is None else convert(text)
        except (ValueError, KeyError, AttributeError, TypeError, re.error):
            problems.append(f"-{name}={text}: must be {meaning}")
    if problems:
        raise FlagError("\n".join(problems))
    return SimpleNamespace(**values), notes


def told(argv):
    """The flags that were given, as text for everybody: without passwords, which URLs can have too."""
    given = (word[1:].partition("=") for word in expand(argv))
    return {name: re.sub("//[^/]*@", "//", text) for name, _equals, text in given if name != "zk_digest_credentials"}


def usage(specs=None):
    for name, spec in sorted((specs or known()).items()):
        default = f" (default: {spec['default']})" if "default" in spec else ""
        print(f"{'*' if spec.get('required') else ' '} -{name}={spec['type'].upper()}{default}")
