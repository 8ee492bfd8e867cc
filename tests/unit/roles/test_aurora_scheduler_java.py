# SPDX-License-Identifier: GPL-3.0-or-later
"""The program that starts Java for the upstream scheduler. The scenario `aurora` runs it with the real ZooKeeper client."""

from __future__ import annotations

import runpy
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest

PROGRAM = Path(__file__).parents[3] / "roles/aurora_scheduler/files/start_java.py"
NAMES = runpy.run_path(str(PROGRAM))


def start(home: Path, *arguments: str, **environment: str) -> list[str]:
    """Return JAVA_HOME and the arguments that Java gets."""
    (home / "bin").mkdir()
    (home / "bin/java").write_text('#!/bin/sh\nprintf "%s\\n" "$JAVA_HOME" "$@"\n')
    (home / "bin/java").chmod(0o755)
    environment = {"JAVA_HOME": "/starter", "TMPDIR": str(home), "PATH": f"{home}/bin", **environment}
    done = subprocess.run(
        [sys.executable, PROGRAM, *arguments], env=environment, capture_output=True, text=True, check=True
    )
    return done.stdout.splitlines()


def make_jar(path: Path, code: bytes) -> Path:
    with zipfile.ZipFile(path, "w") as jar:
        jar.writestr(NAMES["CLASS"], code)
    return path


@pytest.mark.parametrize("entry", ["zookeeper-3.4.14.jar", "*"])
def test_the_corrected_class_comes_first(tmp_path, entry):
    jar = make_jar(tmp_path / "zookeeper-3.4.14.jar", b"<" + NAMES["FAULTY"] + b">")
    before, given = jar.read_bytes(), f"/a.jar:{tmp_path}/{entry}"
    home, option, class_path, main = start(tmp_path, "-classpath", given, "Main", AURORA_JAVA_HOME=str(tmp_path))
    first, rest = class_path.split(":", 1)
    assert (home, option, rest, main) == (str(tmp_path), "-classpath", given, "Main")
    assert Path(first, NAMES["CLASS"]).read_bytes() == b"<" + NAMES["CORRECTED"] + b">"
    assert jar.read_bytes() == before


@pytest.mark.parametrize(
    ("name", "code"), [("zookeeper-3.4.8.jar", NAMES["FAULTY"]), ("zookeeper-3.4.14.jar", b"rebuilt")]
)
def test_another_client_is_left_alone(tmp_path, name, code):
    arguments = ["-Da=b c", "-cp", str(make_jar(tmp_path / name, code)), "Main"]
    assert start(tmp_path, *arguments) == ["", *arguments]
