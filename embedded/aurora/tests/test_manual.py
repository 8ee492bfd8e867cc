# SPDX-License-Identifier: GPL-3.0-or-later
"""The manual's examples for job files, as the pages print them."""

from __future__ import annotations

import json
import re

import pytest
from conftest import REPO, SOURCE
from one_task import log, run_task  # noqa: F401 - a fixture

# The stop comes while `cat` waits in the middle of a line.
WRITER = r"printf '/srv/shop/old\n/srv'; touch up; exec cat unending"
PYTHON_READER = "import signal, sys; signal.signal(signal.SIGTERM, lambda *_: None); handle = sys.stdout.write\n"


def read_page(name: str) -> str:
    return (REPO / "docs" / name).read_text()


def test_the_table_of_update_settings_has_the_defaults() -> None:
    schema = json.loads((SOURCE / "aurora/client/job_files/schema.json").read_text())["UpdateConfig"]
    rollout = read_page("job-updates.md").partition("### ")[0]
    shown = dict(re.findall(r"^\| `(\w+)` \| `?(\w+)`? \|", rollout, re.MULTILINE))
    assert "batch_size" in shown
    assert shown == {name: str(schema[name]["default"]) for name in shown}


@pytest.mark.beyond_core
def test_the_profile_sets_variables_of_later_processes(run_task) -> None:  # noqa: F811
    (cmdline,) = re.findall(r'name="profile", cmdline="(.*)"', read_page("job-reference.md"))
    done = run_task({"name": "a", "cmdline": cmdline}, {"name": "b", "cmdline": "echo $MODE"}, order=["a", "b"])
    assert log(done, "b") == "live\n"


@pytest.mark.beyond_core
@pytest.mark.parametrize("language", ["python", "shell"])
def test_the_reader_drops_a_cut_line(run_task, open_path, language: str) -> None:  # noqa: F811
    page = read_page("pipelines.md")
    (python,) = re.findall(r"```python\n(.*?)```", page, re.DOTALL)
    (shell,) = re.findall(r"`(while .*?)`", page)
    (open_path / "reader.py").write_text(PYTHON_READER + python)
    readers = {"python": "/usr/bin/python3 ../reader.py", "shell": f'(trap "" TERM; {shell}; do echo "$line"; done)'}
    cmdline = f"mkfifo unending; ({WRITER}) | {readers[language]}; true"
    done = run_task({"name": "a", "cmdline": cmdline}, kill="up", grace=30)
    assert log(done, "a") == "/srv/shop/old\n"
