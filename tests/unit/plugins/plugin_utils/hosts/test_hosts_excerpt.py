# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a hosts file is as wanted, seen in an excerpt and in the whole."""

from __future__ import annotations

import random

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._hosts.comparison import as_wanted
from ansible_collections.aurora.cluster.plugins.plugin_utils._hosts.excerpt import excerpt

ENTRIES = "\n".join(
    f"10.0.{count // 250}.{count % 250 + 1}\tAgent{count}.example.org agent{count}" for count in range(500)
)
HEAD = "127.0.0.1 localhost\n# aurora.cluster released [blue=agent7] from 1: 127.0.1.1 agent7\n"
OPTIONS = {"block": "blue", "loopback": "release", "brief": True}


def file(outside: str = "", entries: str = ENTRIES) -> dict:
    content = f"{HEAD}{outside}# BEGIN aurora.cluster hosts: blue\n{entries}\n# END aurora.cluster hosts: blue\n"
    return {"path": "/etc/hosts", "content": content, "hostname": "agent7", "machine": "m", "addresses": ["10.0.0.8"]}


def test_excerpt_has_the_machine_itself_and_what_else_the_file_speaks_of():
    seen, entries = excerpt(file("192.0.2.9 AGENT300.example.com printer\n"), "blue", ENTRIES)
    names = [line.rsplit(" ", 1)[1] for line in entries.split("\n")]
    assert names == ["agent0", "agent7", "agent300"]
    assert entries in seen["content"]
    assert len(seen["content"]) < 500


def test_another_file_or_block_stays_whole():
    for seen, block in ((file(entries=f"{ENTRIES}\n10.9.9.9\tgone"), "blue"), (file(), "green")):
        assert excerpt(seen, block, ENTRIES) == (seen, ENTRIES)


PIECES = [
    "agent3",
    "agent30.example.org",
    "AGENT4",
    "printer",
    "10.0.0.4",
    "127.0.1.1",
    "192.0.2.1",
    "::1",
    "agent7",
    "localhost",
    "#",
    "agent7.lan",
    "\n",
]


@pytest.mark.parametrize("seed", range(150))
def test_excerpt_says_the_same_as_the_whole_file(seed):
    chance = random.Random(seed)
    outside = " ".join(chance.choice(PIECES) for _piece in range(chance.randrange(9)))
    seen = file(f"{outside}\n")
    seen["hostname"] = chance.choice(["agent7", "Agent8.example.org", "elsewhere"])
    options = {**OPTIONS, "on_conflict": chance.choice(["fail", "warn", "release"])}
    short, entries = excerpt(seen, "blue", ENTRIES)
    assert as_wanted(short, {**options, "entries": entries}) == as_wanted(seen, {**options, "entries": ENTRIES})


def test_both_verdicts_occur():
    assert as_wanted(file(), {**OPTIONS, "entries": ENTRIES})
    assert not as_wanted(file("192.0.2.9 agent5\n"), {**OPTIONS, "entries": ENTRIES})
