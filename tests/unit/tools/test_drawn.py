# SPDX-License-Identifier: GPL-3.0-or-later
"""Pictures that tools/drawn.py makes from text."""

from __future__ import annotations

import runpy
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).parents[3]
DRAWN = runpy.run_path(str(ROOT / "tools/drawn.py"))


def test_the_picture_of_the_ports_shows_the_page_s_table():
    page = (ROOT / "docs/ports.md").read_text(encoding="utf-8")
    drawn = (ROOT / "docs/images/ports.svg").read_text(encoding="utf-8")
    assert drawn == DRAWN["ports"](page), "run tools/drawn.py ports"
    assert DRAWN["ports"](page.replace("masters, agents, schedulers, Prometheus", "masters")) != drawn


def test_a_terminal_shows_each_line_as_it_was():
    lines = ["MACHINE  WHY", "one      a < b & c", "", 'two      "x"']
    root = ElementTree.fromstring(DRAWN["terminal"]("make plan", "\n".join(lines)))  # noqa: S314 our own
    assert [text.text.replace("\u00a0", " ") for text in root.iter("{http://www.w3.org/2000/svg}text")] == [
        "$ make plan",
        *filter(None, lines),
    ]
