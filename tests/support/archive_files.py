# SPDX-License-Identifier: GPL-3.0-or-later
"""Tarballs for tests: empty files below one topmost directory, as a build packs them."""

from __future__ import annotations

import io
import tarfile
from pathlib import Path

AURORA = ("bin/aurora-scheduler",)


def make_archive(path: Path, *files: str) -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    with tarfile.open(path, "w:gz") as archive:
        for file in files:
            archive.addfile(tarfile.TarInfo(f"top/{file}"), io.BytesIO())
    return path
