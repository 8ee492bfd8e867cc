# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the reason of a failure in the output of apt-get and dpkg."""

from __future__ import annotations

import itertools
import re

DPKG_FAILS = re.compile(r"dpkg(-\w+)?: (error|unrecoverable fatal error)")
PROGRESS = re.compile(
    r"(Setting up|Unpacking|Preparing to|Selecting|Removing|Processing triggers|Errors were|Fetched|Get:|\(Reading) ?"
)
SCRIPT_LINES = 25  # grub-pc needs about ten lines for its cause and remedy


def find_dpkg_errors(output: str) -> list[str]:
    """Return dpkg's errors, each after the last lines that the failed script of a package printed."""
    found: list[str] = []
    left_over: list[str] = []
    before: list[str] = []
    lines = output.splitlines()
    for number, line in enumerate(lines):
        if DPKG_FAILS.match(line):
            more = list(itertools.takewhile(lambda text: text.startswith(" "), lines[number + 1 :]))
            said = [text.strip() for text in [line, *more]]
            if any("script subprocess" in text for text in more):
                said = before[-SCRIPT_LINES:] + said
            # A package that needs a failed package fails too, but is not the cause.
            (left_over if "dependency problems" in " ".join(more) else found).extend(said)
        elif PROGRESS.match(line):
            before = []
        elif line.strip():
            before.append(line.strip())
    return found or left_over


def explain_failure(output: str, errors: str) -> str:
    """Return why a command failed. apt-get prints unmet dependencies and dpkg's errors on its standard output."""
    if lines := find_dpkg_errors(f"{output}\n{errors}"):
        return " ".join(dict.fromkeys(lines))
    _before, _title, needed = output.partition("unmet dependencies:")
    return " ".join([*errors.split(), *needed.split()]) or output.strip()[-1000:]
