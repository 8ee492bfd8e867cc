# SPDX-License-Identifier: GPL-3.0-or-later
"""What command lines have in common: amounts with a unit, and options that are taken without effect."""

import argparse
import re
import sys

SECONDS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "secs": 1, "mins": 60, "hrs": 3600, "days": 86400, "weeks": 604800}
LIBRARY_SWITCHES = ["--app_daemonize", "--app_debug", "--app_ignore_rc_file", "--app_profiling", "--app_rc_filename"]
LIBRARY_SWITCHES += ["--log_simple", "--scribe_buffer"]
LIBRARY_VALUES = ["--app_daemon_stderr", "--app_daemon_stdout", "--app_pidfile", "--app_profile_output", "--log_dir"]
LIBRARY_VALUES += ["--log_to_disk", "--log_to_scribe", "--log_to_stderr", "--log_to_stdout"]
LIBRARY_VALUES += ["--scribe_category", "--scribe_host", "--scribe_port"]


def amount(text, units, number=r"\d+"):
    number, unit = re.fullmatch(f"({number})([A-Za-z]+)", text).groups()
    return float(number) * units[unit]


class Unused(argparse.Action):
    """A flag that other programs of this name have: said, so that nobody waits for its effect."""

    def __call__(self, parser, _namespace, value, option=None):
        print(f"{parser.prog}: {option} has no effect in the embedded implementation", file=sys.stderr)


def accept(parser, names):
    for name in names.split():
        parser.add_argument(f"--{name}", nargs="?", action=Unused, help="ignored")


def drop_library_flags(prog: str, words: list[str]) -> list[str]:
    """Return a command line without the flags that all of Apache's Python programs get from their application library."""
    kept, left = [], iter(words)
    for word in left:
        name, equals, _value = word.partition("=")
        if name not in (*LIBRARY_SWITCHES, *LIBRARY_VALUES):
            kept.append(word)
            continue
        if name in LIBRARY_VALUES and not equals:
            next(left, None)
        print(f"{prog}: {name} has no effect in the embedded implementation", file=sys.stderr)
    return kept
