# SPDX-License-Identifier: GPL-3.0-or-later
"""A file is replaced as a whole, and is on the disk before it gets its name."""

from __future__ import annotations

import errno
import os
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._durable import write_file


def test_the_content_is_synced_before_the_name(tmp_path, monkeypatch):
    path, synced = tmp_path / "settings", []
    path.write_text("old")

    def note(descriptor):
        file = Path(os.readlink(f"/proc/self/fd/{descriptor}"))
        synced.append(("directory" if file == tmp_path else file.read_text(), path.read_text()))

    monkeypatch.setattr(os, "fsync", note)
    write_file(str(path), "new")
    assert (synced, path.stat().st_mode & 0o777) == ([("new", "old"), ("directory", "new")], 0o600)


def test_a_full_disk_leaves_the_old_file_alone(tmp_path, monkeypatch):
    def fail(_descriptor):
        raise OSError(errno.ENOSPC, "No space left on device")

    (tmp_path / "settings").write_text("old")
    monkeypatch.setattr(os, "fsync", fail)
    with pytest.raises(OSError, match="No space"):
        write_file(f"{tmp_path}/settings", "new")
    assert {path.name: path.read_text() for path in tmp_path.iterdir()} == {"settings": "old"}
