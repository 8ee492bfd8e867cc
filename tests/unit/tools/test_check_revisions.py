# SPDX-License-Identifier: GPL-3.0-or-later
"""The check of the packages' revisions, in a small repository."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[3]
FILES = {
    "galaxy.yml": "version: 1.10.0\n",
    "playbooks/site.yml": "",
    "plugins/shared.py": "",
    "embedded/aurora/aurora/__init__.py": 'VERSION = "0.22.0+embedded1"\n',
    "embedded/aurora/README.md": "",
    "embedded/aurora/tests/test_it.py": "",
}


def run(script: str) -> subprocess.CompletedProcess:
    environment = {"PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}"}
    return subprocess.run(["sh", "-ec", script], env=environment, check=False, capture_output=True, text=True)


def commit(change: str) -> None:
    run(f"{change}; git add --all; git commit --quiet --allow-empty --message Change").check_returncode()


def list_problems() -> list[str]:
    done = run("tools/check_revisions.py")
    problems = done.stderr.strip().split("\n- ")[1:]
    assert done.returncode == bool(problems), done.stderr
    return problems


@pytest.fixture(autouse=True)
def checkout(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shutil.copytree(ROOT / "tools", "tools")
    for name in (".gitignore", ".gitattributes"):
        shutil.copy(ROOT / name, name)
    for name, text in FILES.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text, encoding="utf-8")
    Path("embedded/aurora/shared.py").symlink_to("../../plugins/shared.py")
    commit("git init --initial-branch main; git config user.name Ann; git config user.email ann@example.org")
    for subject in ("Release 1.9.0", "Release 1.10.0", "Release 1.11.0 soon"):
        run(f"git commit --quiet --allow-empty --message '{subject}' --message 'Release 1.12.0'").check_returncode()


def test_a_changed_source_behind_a_link_needs_a_new_revision():
    commit("echo new >plugins/shared.py")
    assert list_problems()[0].startswith("plugins/shared.py has changed since 1.10.0, but its package has the same")
    commit("""echo 'VERSION = "0.22.0+embedded2"' >embedded/aurora/aurora/__init__.py""")
    assert list_problems() == []
