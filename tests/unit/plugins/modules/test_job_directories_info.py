# SPDX-License-Identifier: GPL-3.0-or-later
"""Only files on the agent's own disks stay behind for certain."""

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._mounts import table
from ansible_collections.aurora.cluster.plugins.modules.job_directories_info import is_seen_locally


@pytest.mark.parametrize(("kind", "is_local"), [("xfs", True), ("nfs4", False), ("fuse.glusterfs", False)])
def test_a_shared_file_system_is_not_local(tmp_path, monkeypatch, kind, is_local):
    (tmp_path / "disk/shop").mkdir(parents=True)
    (tmp_path / "link").symlink_to("disk/shop")
    root = table.Mount("1", "0", "8:1", "/", "/", "ext4")
    disk = table.Mount("2", "1", "0:50", "/", str(tmp_path.resolve() / "disk"), kind)
    monkeypatch.setattr(table, "read_mounts", lambda: [root, disk])
    assert is_seen_locally(str(tmp_path / "link")) is is_local


def test_a_directory_that_cannot_be_read_is_not_seen(tmp_path):
    (tmp_path / "loop").symlink_to("loop")
    assert not is_seen_locally(str(tmp_path / "loop"))
