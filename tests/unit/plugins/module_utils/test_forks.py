# SPDX-License-Identifier: GPL-3.0-or-later
"""A call that fails or hangs costs no other call its result."""

from __future__ import annotations

import os
import sys

from ansible_collections.aurora.cluster.plugins.module_utils._forks import call_in_forks


def test_a_failure_costs_only_its_own_result(capfd):
    def give_up():
        os.write(1, b"what fail_json prints")
        sys.exit(1)

    calls = {"raises": lambda: 1 / 0, "exits": give_up, "large": lambda: "x" * 2**20, "nothing": lambda: None}
    assert call_in_forks(calls, None) == ({"large": "x" * 2**20, "nothing": None}, [])
    assert capfd.readouterr() == ("", "")


def test_the_calls_run_side_by_side_and_one_that_hangs_is_named():
    gate, opener = os.pipe()
    never, releaser = os.pipe()
    calls = {
        "hangs": lambda: os.read(never, 1),
        "waits": lambda: os.read(gate, 1),
        "opens": lambda: os.write(opener, b"!"),
    }
    try:
        assert call_in_forks(calls, 5) == ({"waits": b"!", "opens": 1}, ["hangs"])
    finally:
        os.write(releaser, b"!")
        for end in (gate, opener, never, releaser):
            os.close(end)
