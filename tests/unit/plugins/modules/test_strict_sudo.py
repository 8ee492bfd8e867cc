# SPDX-License-Identifier: GPL-3.0-or-later
"""Modules and tasks under a sudo with umask 077 and without sbin in its PATH."""

from __future__ import annotations

import os
import subprocess
import tarfile
from pathlib import Path

import pytest
import yaml
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.modules.cluster_lock import take

ROOT = Path(__file__).parents[4]


@pytest.fixture(autouse=True)
def strict(monkeypatch):
    monkeypatch.setenv("PATH", "/usr/bin:/bin")
    umask = os.umask(0o077)
    yield
    os.umask(umask)


def read_mode(path: Path) -> int:
    return path.stat().st_mode & 0o777


def test_a_module_creates_readable_files_and_finds_programs_of_sbin(tmp_path):
    @reported
    def main() -> None:
        (tmp_path / "directory").mkdir()
        subprocess.run(["chroot", "--version"], check=True, capture_output=True)
        subprocess.run(["touch", tmp_path / "file"], check=True)

    main()
    assert (read_mode(tmp_path / "directory"), read_mode(tmp_path / "file")) == (0o755, 0o644)


def test_the_lock_opens_a_directory_that_an_earlier_release_left_closed(tmp_path):
    (tmp_path / "run").mkdir()
    take(str(tmp_path / "run/lock"), {"id": "first"})
    assert read_mode(tmp_path / "run") == 0o755


def test_directories_that_an_archive_does_not_list_are_opened(tmp_path):
    closed = tarfile.TarInfo("closed")
    closed.type, closed.mode = tarfile.DIRTYPE, 0o750
    with tarfile.open(tmp_path / "archive.tar", "w") as archive:
        archive.addfile(closed)
        archive.addfile(tarfile.TarInfo("lib/program.jar"))
    tasks = yaml.safe_load((ROOT / "roles/_common/tasks/install/unpack.yml").read_text())
    [script] = [task["ansible.builtin.shell"]["cmd"] for task in tasks if task["name"].startswith("Open the")]
    subprocess.run(["sh", "-ec", f"tar -xpf archive.tar; {script}"], cwd=tmp_path, check=True)
    assert (read_mode(tmp_path / "lib"), read_mode(tmp_path / "closed")) == (0o755, 0o750)
