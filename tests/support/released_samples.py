# SPDX-License-Identifier: GPL-3.0-or-later
"""The frozen samples of the releases' pages, and a way to see what each of their tasks returns."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import yaml

RELEASED = Path(__file__).parents[1] / "released"
SAMPLES = RELEASED / "1.5.0"


def read_sample(name: str, changes: dict[str, str] | None = None) -> str:
    """Return a sample's text. changes: what a reader has to replace, such as a path or an address."""
    text = (SAMPLES / name).read_text(encoding="utf-8")
    for old, new in (changes or {}).items():
        assert old in text, f"{name} lacks {old}"
        text = text.replace(old, new)
    return text


def load_sample(name: str, changes: dict[str, str] | None = None) -> Any:
    return yaml.safe_load(read_sample(name, changes))


def run_tasks(play: Callable[[Path], object], directory: Path, tasks: list[dict], **keywords: Any) -> list[dict]:
    """Run tasks in a play with these keywords, which select one host, and return the result of each task."""
    tasks = [{"register": f"result_{number}", **task} for number, task in enumerate(tasks)]
    playbook, results = directory / "tasks.yml", directory / "results.json"
    results.unlink(missing_ok=True)
    content = f"{{{{ [{', '.join(task['register'] for task in tasks)}] | to_json }}}}"
    keep = {
        "ansible.builtin.copy": {"content": content, "dest": str(results)},
        "delegate_to": "localhost",
        "vars": {"ansible_become": False},
    }
    playbook.write_text(json.dumps([{"gather_facts": False, **keywords, "tasks": [*tasks, keep]}]), encoding="utf-8")
    play(playbook)
    return json.loads(results.read_text(encoding="utf-8"))
