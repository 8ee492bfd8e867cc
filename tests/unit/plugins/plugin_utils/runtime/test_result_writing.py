# SPDX-License-Identifier: GPL-3.0-or-later
"""An empty file fits on a full disk, so only the result itself meets the error."""

from __future__ import annotations

import errno
import os

import pytest
from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.result_files import write_result


def test_a_full_disk_is_no_unknown_error(tmp_path, monkeypatch):
    def fail(_descriptor):
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

    monkeypatch.setattr(os, "fsync", fail)
    with pytest.raises(AnsibleError, match=r"plan\.json: No space left on device"):
        write_result(str(tmp_path / "plan.json"), "example", {})
    assert list(tmp_path.iterdir()) == []
