# SPDX-License-Identifier: GPL-3.0-or-later
"""The sources that a build machine gets have no links, like a collection whose link to the protocol ansible-galaxy has left out."""

import runpy
import shutil
import sys
from pathlib import Path

ROOT = Path(__file__).parents[3]


def test_the_exported_files_are_all_that_the_build_of_aurora_reads(tmp_path, monkeypatch):
    monkeypatch.setattr(sys, "path", [*sys.path])
    packages = runpy.run_path(str(ROOT / "embedded/packages.py"))
    for name, path in packages["find_sources"]().items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(path, tmp_path / name)
    assert not (tmp_path / "embedded/aurora/aurora/protocol").exists()
    read = runpy.run_path(str(tmp_path / "embedded/aurora/build.py"))["sources"]()
    assert "aurora/protocol/wire.py" in read
    assert read == packages["AURORA"]["sources"]()
