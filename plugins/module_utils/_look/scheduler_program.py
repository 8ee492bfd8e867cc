# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Distinguish Aurora's own scheduler, a Java program, from the embedded one. Neither can read the other's data."""

from __future__ import annotations

import re

EMBEDDED, JAVA = "embedded", "java"
LARGEST = 1 << 16  # of a start script


def of_program(path: str) -> str:
    """Return what kind of scheduler a program is: embedded, java, or "" if unknown."""
    try:
        with open(path, "rb") as stream:
            begin = stream.read(LARGEST)
    except OSError:
        return ""
    if re.match(rb"#!.*python3?\nPK", begin):  # an executable archive
        return EMBEDDED
    return JAVA if begin[:2] == b"#!" and b"java" in begin.lower() else ""


def started_by(unit: str) -> str:
    """Return the path of the program that a unit file starts, also through the tunnel to ZooKeeper; "" if there is no such file."""
    try:
        with open(unit, encoding="utf-8", errors="replace") as stream:
            program = re.search(r"^ExecStart=[-@:+!]*(?:.*/zookeeper_tunnel\.py )?(\S+)", stream.read(), re.MULTILINE)
    except OSError:
        return ""
    return program[1] if program else ""
