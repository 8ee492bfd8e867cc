# SPDX-License-Identifier: GPL-3.0-or-later
"""The executor and the observer list the machine's processes while some of them end."""

import errno
import io
import os

import pytest
from aurora.executor import processes
from aurora.observer import usage


@pytest.mark.parametrize("list_processes", [processes.read_parents, usage.processes])
def test_a_process_that_ends_during_the_listing_is_left_out(monkeypatch, list_processes):
    """Linux answers ESRCH, not ENOENT, if the process ends in the middle of a path's lookup."""
    ended = os.getppid()

    def fail_for_ended(call):
        def call_or_fail(path, *arguments, **options):
            if str(path).startswith(f"/proc/{ended}/"):
                raise ProcessLookupError(errno.ESRCH, "No such process", str(path))
            return call(path, *arguments, **options)

        return call_or_fail

    with monkeypatch.context() as patch:
        patch.setattr(os, "stat", fail_for_ended(os.stat))
        patch.setattr(io, "open", fail_for_ended(io.open))
        found = list_processes()
    assert os.getpid() in found
    assert ended not in found
