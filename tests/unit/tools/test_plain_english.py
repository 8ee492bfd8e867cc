# SPDX-License-Identifier: GPL-3.0-or-later
"""tools/plain_english.py checks new comments in every kind of file, and leaves older comments as they are."""

from __future__ import annotations

import importlib.util
import subprocess
from pathlib import Path

import pytest

BAD = "start anew"


@pytest.fixture
def linter(tmp_path):
    spec = importlib.util.spec_from_file_location("linter", Path(__file__).parents[3] / "tools/plain_english.py")
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    (tmp_path / "old.py").write_text(f"# {BAD}\n" + "".join(f"line_{number} = 1\n" for number in range(9)))
    commit = "git init -q && git add . && git -c user.name=Ann -c user.email=ann@example.org commit -qm Begin"
    subprocess.run(["sh", "-c", commit], cwd=tmp_path, check=True)
    module.ROOT, module.SINCE = tmp_path, "HEAD"
    return module


def test_only_the_new_line_of_a_renamed_file_is_reported(linter, tmp_path, capsys):
    subprocess.run(["git", "mv", "old.py", "renamed.py"], cwd=tmp_path, check=True)
    assert not linter.main([])
    with open(tmp_path / "renamed.py", "a") as stream:
        stream.write(f"# {BAD}\n")
    assert linter.main([])
    assert capsys.readouterr().out == "renamed.py:11: 'anew': write again\n"


@pytest.mark.parametrize(
    ("name", "form"),
    [("a.py", '"""%s"""'), ("a.yml", "a: 1 # %s"), ("Makefile", "# %s"), ("a.cpp", "// %s"), ("a.j2", "{# %s #}")],
)
def test_a_new_file_is_checked(linter, tmp_path, capsys, name, form):
    (tmp_path / "tests").mkdir()
    (tmp_path / "tests" / name).write_text(form % BAD + "\n")
    assert linter.main([])
    assert capsys.readouterr().out.startswith(f"tests/{name}:1: 'anew'")


def test_a_clone_without_the_history_is_an_error(linter):
    linter.SINCE = "0123456"
    with pytest.raises(SystemExit, match="git fetch --unshallow"):
        linter.main([])
