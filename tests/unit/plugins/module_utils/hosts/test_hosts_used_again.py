# SPDX-License-Identifier: GPL-3.0-or-later
"""An address that is given to another machine keeps the names that somebody wrote for the former one, and a warning names the line."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import normalise
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.plan import Request, make_plan

BLOCK = "# BEGIN aurora.cluster hosts: blue\n{}# END aurora.cluster hosts: blue\n"


def plan(content, entries, state="present"):
    entries = normalise([{"address": address, "names": names.split()} for address, names in entries.items()])
    request = Request("blue", entries, state, "line_per_address", "release", "fail", [], "here.example.org")
    return make_plan(content.encode(), request)


@pytest.mark.parametrize(
    ("line", "address", "told"),
    [
        ("192.0.2.22 old-box", "192.0.2.22", "line 2 maps old-box to 192.0.2.22, which now belongs to agent7"),
        ("192.0.2.22\told old-box # x\r", "192.0.2.22", "line 2 maps old old-box to 192.0.2.22, which"),
        ("FD00:0::7 old-box", "fd00::7", "line 2 maps old-box to fd00::7, which"),
    ],
)
def test_a_name_of_the_former_machine(line, address, told):
    content = f"127.0.0.1 localhost\n{line}\n"
    first = plan(content, {address: "agent7"})
    (warning,) = first.warnings
    assert warning.startswith(told)
    assert warning.endswith("If the line refers to a different machine, remove the line")
    assert first.content.startswith(content.encode()), "it is somebody's own line"
    assert plan(first.content.decode(), {address: "agent7"}).warnings == [], "it was told"


def test_a_machine_that_joins_a_cluster_at_an_address_that_was_used():
    content = "10.0.0.2 www\n192.0.2.22 old-box\n" + BLOCK.format("10.0.0.2\tzk1\n")
    (warning,) = plan(content, {"10.0.0.2": "zk1", "192.0.2.22": "agent7"}).warnings
    assert "old-box" in warning
    assert "www" not in warning, "a further name that somebody gave zk1"


def test_a_name_in_the_block_of_another_cluster():
    content = BLOCK.replace("blue", "green").format("192.0.2.22\told-box\n")
    (warning,) = plan(content, {"192.0.2.22": "agent7"}).warnings
    assert warning.startswith("line 2 in the block 'green' maps old-box to 192.0.2.22")


@pytest.mark.parametrize(
    "line",
    [
        *("192.0.2.22 ip-22.internal agent7", "192.0.2.22 agent7.example.org", "192.0.2.22 here", "192.0.2.23 other"),
        *("# 192.0.2.22 old-box", "192.0.2.22", "127.0.0.1 old-box", "192.0.2.22 localhost"),
    ],
)
def test_lines_that_are_right(line):
    assert plan(f"{line}\n", {"192.0.2.22": "agent7"}).warnings == []
    assert plan("192.0.2.22 old-box\n", {"192.0.2.22": "agent7"}, "absent").warnings == []
