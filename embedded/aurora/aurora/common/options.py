# SPDX-License-Identifier: GPL-3.0-or-later
"""What command lines have in common: amounts with a unit, and options that are taken without effect."""

import argparse
import re
import sys

SECONDS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "secs": 1, "mins": 60, "hrs": 3600, "days": 86400, "weeks": 604800}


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
