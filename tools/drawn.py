#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pictures that are drawn from text, so that they stay true and small.

drawn.py ports                   write docs/images/ports.svg from the table of docs/ports.md
drawn.py terminal FILE COMMAND   write FILE.svg from what the command printed, which comes from standard input
"""

from __future__ import annotations

import re
import sys
import textwrap
from collections.abc import Iterable
from html import escape
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
NARROW = "\u00a0"  # a space that browsers keep where there are several
COLUMNS = 110  # after which a terminal goes on in the next line
# Who connects, as the page calls them.
USERS = ("you", "Aurora's clients", "schedulers", "masters", "agents", "ZooKeeper's servers", "Prometheus")


def picture(width: int, height: int, background: str, parts: Iterable[str]) -> str:
    """Return a whole SVG file."""
    head = f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" width="{width}" height="{height}">'
    return "\n".join(
        [head, f'<rect width="{width}" height="{height}" rx="8" fill="{background}"/>', *parts, "</svg>", ""]
    )


def plain(cell: str) -> str:
    """Return the text of a cell in Markdown."""
    return re.sub(r"\[([^]]*)\]\([^)]*\)|`", r"\1", cell).strip()


def users_of(used_by: str, you: str) -> set[str]:
    """Return who connects to a port."""
    named = {name for name in USERS if re.search(rf"(^|, ){re.escape(name)}(,|$)", used_by)}
    return named | ({"you"} if you.startswith("yes") else set())


def ports(page: str) -> str:
    """Return a picture of who connects to which port, from the table in the page."""
    table = [[plain(cell) for cell in line.split("|")[1:]] for line in re.findall(r"^\| \d.*$", page, re.MULTILINE)]
    rows = [(port, listens, users_of(used_by, you)) for port, _variable, listens, used_by, you, _end in table]
    rows = [(port, listens, users) for port, listens, users in rows if users]
    left, step, top = 320, 94, 78
    parts = ['<g font-family="sans-serif" font-size="14" fill="#1f2328">']
    for column, user in enumerate(USERS):
        x = left + column * step + step // 2
        words = user.split(" ")
        for line, word in enumerate(words):
            parts.append(
                f'<text x="{x}" y="{46 - 17 * (len(words) - 1 - line)}" text-anchor="middle" font-weight="bold">{escape(word)}</text>'
            )
    for row, (port, listens, users) in enumerate(rows):
        y = top + row * 34
        parts.append(f'<line x1="16" x2="{left + step * len(USERS)}" y1="{y + 17}" y2="{y + 17}" stroke="#d0d7de"/>')
        parts.append(
            f'<text x="16" y="{y + 5}" font-weight="bold">{escape(port)}</text><text x="78" y="{y + 5}">{escape(listens)}</text>'
        )
        parts += [
            f'<circle cx="{left + column * step + step // 2}" cy="{y}" r="8" fill="#0969da"/>'
            for column, user in enumerate(USERS)
            if user in users
        ]
    return picture(left + step * len(USERS) + 16, top + 34 * len(rows), "#ffffff", [*parts, "</g>"])


def terminal(command: str, output: str) -> str:
    """Return a picture of a terminal with a command and what it printed."""
    whole = [f"$ {command}", *output.rstrip().splitlines()]
    lines = [part for line in whole for part in textwrap.wrap(line, COLUMNS, break_on_hyphens=False) or [""]]
    width = 8 * max(map(len, lines)) + 40
    parts = [
        '<g font-family="ui-monospace, Menlo, Consolas, \'DejaVu Sans Mono\', monospace" font-size="13" fill="#e6edf3">'
    ]
    for number, line in enumerate(lines):
        bold = ' font-weight="bold"' if number == 0 or re.match(r"[A-Z]+  ", line) else ""
        if line.strip():
            # The same width in each font, so that columns stay columns.
            parts.append(
                f'<text x="20" y="{32 + 19 * number}" textLength="{8 * len(line)}"{bold}>{escape(line.replace(" ", NARROW))}</text>'
            )
    return picture(width, 19 * len(lines) + 36, "#0d1117", [*parts, "</g>"])


if __name__ == "__main__":
    images = ROOT / "docs/images"
    if sys.argv[1:] == ["ports"]:
        drawn = ports((ROOT / "docs/ports.md").read_text(encoding="utf-8"))
        (images / "ports.svg").write_text(drawn, encoding="utf-8")
    elif sys.argv[1:2] == ["terminal"] and len(sys.argv) > 3:
        drawn = terminal(" ".join(sys.argv[3:]), sys.stdin.read())
        (images / f"{sys.argv[2]}.svg").write_text(drawn, encoding="utf-8")
    else:
        sys.exit(__doc__)
