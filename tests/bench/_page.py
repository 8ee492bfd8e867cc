# SPDX-License-Identifier: GPL-3.0-or-later
"""The two pages of figures, in which each measurement writes its own section."""

from __future__ import annotations

import os
import platform
import re
import shlex
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

import yaml

ROOT = Path(__file__).parents[2]
FOR_PLANNERS = ("Deployment", "Operations", "Restore", "Starting tasks", "Many agents")


def describe_computer() -> str:
    model = re.search(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text())
    memory = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 2**30
    version = subprocess.run(["ansible", "--version"], capture_output=True, text=True, check=True).stdout.split("]")[0]
    processor = model.group(1) if model else platform.machine()
    return (
        f"{os.cpu_count()} cores ({processor}), {memory:.0f} GiB, {version.replace('[', '')}, "
        f"Python {platform.python_version()}"
    )


def format_table(head: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    return "\n".join(f"| {' | '.join(row)} |" for row in [head, ("---",) * len(head), *rows])


def write_section(title: str, script: str, text: str) -> None:
    """Print a section, and replace the section of that title on the page."""
    command = shlex.join(["python", f"tests/bench/{Path(script).name}", *sys.argv[1:]])
    page = ROOT / ("docs/performance.md" if title in FOR_PLANNERS else "tests/bench/README.md")
    version = yaml.safe_load((ROOT / "galaxy.yml").read_text())["version"]
    section = f"## {title}\n\nVersion {version}: `{command}`, on {describe_computer()}.\n\n{text.strip()}"
    print(section)
    parts = [part.strip() for part in re.split(r"^(?=## )", page.read_text(), flags=re.MULTILINE)]
    sections = {part.partition("\n")[0]: part for part in parts} | {f"## {title}": section}
    page.write_text("\n\n".join(sections.values()) + "\n")
