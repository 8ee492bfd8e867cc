# SPDX-License-Identifier: GPL-3.0-or-later
"""Blocks: damaged ones are refused, foreign ones adopted, conflicts told."""

from __future__ import annotations

import time

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.blocks import check_block_name, find_blocks
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import HostsError, normalise
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.plan import (
    BOM,
    LEFT_OVER,
    Request,
    keep_reached,
    make_plan,
)

BEGIN = b"# BEGIN aurora.cluster hosts: blue\n"
END = b"# END aurora.cluster hosts: blue\n"
RED_BEGIN = BEGIN.replace(b"blue", b"red")
RED_END = END.replace(b"blue", b"red")
HM_BEGIN = b"## vagrant-hostmanager-start\n"
HM_ID = b"## vagrant-hostmanager-start id: 1b2c\n"
HM_END = b"## vagrant-hostmanager-end\n"
BIF_BEGIN = b"# BEGIN ANSIBLE MANAGED BLOCK\n"
BIF_END = b"# END ANSIBLE MANAGED BLOCK\n"
USER = b"10.9.9.9 printer\n"
ENTRY = b"10.0.0.1\talpha\n"
BLOCK = BEGIN + ENTRY + END


def request(names=("alpha",), address="10.0.0.1", state="present", **options):
    entries = normalise([{"address": address, "names": list(names)}]) if state == "present" else []
    defaults = {"format": "line_per_address", "loopback": "warn", "on_conflict": "fail", "adopt": [], "hostname": ""}
    return Request(block="blue", entries=entries, state=state, **{**defaults, **options})


def content(*parts, **options):
    return make_plan(b"".join(parts), request(**options)).content


@pytest.mark.parametrize(
    ("parts", "told"),
    [
        ([BEGIN, ENTRY, USER], r"line 1: the block .*: blue' has no end marker"),
        ([USER, ENTRY, END], r"line 3: unexpected end marker for the block .*: blue'"),
        ([BLOCK, USER, BLOCK], r"blue' on lines 5-7 is a duplicate of .* on lines 1-3"),
        ([BEGIN, ENTRY, USER, BLOCK], r"line 4: unexpected start marker for the block .*: blue'"),
        ([BLOCK, USER, END], r"line 5: unexpected end marker for the block .*: blue'"),
        ([BEGIN, RED_BEGIN, RED_END, END], r"blue' on lines 1-4 and .* red' on lines 2-3 overlap"),
        ([RED_BEGIN, BLOCK, RED_END], r"blue' on lines 2-4 and .* red' on lines 1-5 overlap"),
        ([RED_BEGIN, BLOCK], r"line 1: the block .*: red' has no end marker"),
        ([BEGIN, RED_END], r"line 2: unexpected end marker for the block .*: red'"),
        ([RED_BEGIN, USER], r"line 1: the block .*: red' has no end marker"),
        ([BEGIN.lower(), END], r"line 1: malformed .* block marker"),
        ([USER, b" " + BEGIN, END], r"line 2: malformed .* block marker"),
        ([BEGIN, b"## END aurora.cluster hosts: blue\n"], r"line 2: malformed .* block marker"),
        ([b"# BEGIN aurora.cluster hosts:\n", END], r"line 1: malformed .* block marker"),
        ([b"# BEGIN aurora.cluster hosts: a b\n", END], r"line 1: malformed .* block marker"),
        ([BEGIN, HM_BEGIN, HM_END, END], r"lines 1-4 and the vagrant-hostmanager block on lines 2-3 overlap"),
        ([HM_BEGIN, BLOCK, HM_END], r"lines 2-4 and the vagrant-hostmanager block on lines 1-5 overlap"),
        ([BEGIN, BIF_BEGIN, ENTRY, END, USER, BIF_END], r"lines 1-4 and .* MANAGED BLOCK' on lines 2-6 overlap"),
        ([BIF_BEGIN, USER, BEGIN, BIF_END, END], r"lines 3-5 and .* MANAGED BLOCK' on lines 1-4 overlap"),
        ([BEGIN, BIF_BEGIN, USER, BIF_END, END], r"lines 1-5 and .* MANAGED BLOCK' on lines 2-4 overlap"),
        ([BIF_BEGIN, USER, BLOCK, BIF_END], r"lines 3-5 and .* MANAGED BLOCK' on lines 1-6 overlap"),
    ],
)  # fmt: skip
@pytest.mark.parametrize("state", ["present", "absent"])
def test_damaged_blocks_are_refused(parts, told, state):
    with pytest.raises(HostsError, match=told):
        content(*parts, state=state)


def test_a_block_stays_where_it_is():
    assert content(USER, BEGIN, b"10.0.0.7\told\n", END, USER) == USER + BLOCK + USER


def test_blanks_behind_a_marker_do_not_matter():
    assert (
        content(USER, BEGIN.rstrip() + b" \n", b"10.0.0.7 old\n", END.rstrip() + b"\t\r\n", USER) == USER + BLOCK + USER
    )


def test_blocks_of_other_names_are_left_alone():
    longer = BLOCK.replace(b"blue", b"blue2").replace(ENTRY, b"10.0.0.2\tbeta\n")
    assert content(longer, BLOCK) == longer + BLOCK
    assert content(longer, BLOCK, state="absent") == longer
    assert content(longer) == longer + BLOCK


def test_line_endings_of_the_file_are_the_blocks():
    crlf = b"127.0.0.1 localhost\r\n10.9.9.9 printer\r\n"
    assert content(crlf) == crlf + BLOCK.replace(b"\n", b"\r\n")
    assert content(content(crlf), state="absent") == crlf


def test_foreign_lines_inside_the_block_are_named():
    plan = make_plan(BEGIN + b"# mine\n" + ENTRY + USER + b"nonsense\n" + END, request())
    assert plan.content == BLOCK
    assert plan.warnings == [
        "removed lines 2, 5 from the block '# {mark} aurora.cluster hosts: blue': only plain host entries are kept"
    ]


@pytest.mark.parametrize("name", ["", "a b", "-a", "a\n", "a]", "a=b", "a" * 64, "bücher"])
def test_block_names_that_could_break_a_marker_are_refused(name):
    with pytest.raises(HostsError, match="not a valid block name"):
        check_block_name(name)


def test_a_conflict_is_refused_with_the_line_and_what_to_do():
    with pytest.raises(HostsError) as caught:
        content(USER, b"10.7.7.7 x Alpha\n")
    assert "line 2 maps alpha to 10.7.7.7, and the resolver" in str(caught.value)
    assert "(remove the names from that line, or set on_conflict=release)" in str(caught.value)


def test_of_many_conflicts_the_first_are_named():
    with pytest.raises(HostsError, match=r"line 10 maps alpha [^;]*; and 90 more$"):
        content(b"10.9.9.9 alpha\n" * 100)


def test_a_conflict_can_be_told_or_released():
    line = b"10.7.7.7 x alpha\n"
    plan = make_plan(line, request(on_conflict="warn"))
    assert plan.content == line + BLOCK
    assert "line 1 maps alpha to 10.7.7.7, and the resolver uses" in plan.warnings[0]
    plan = make_plan(line, request(on_conflict="release"))
    assert plan.content == b"10.7.7.7 x # aurora.cluster released [blue=alpha] from 2: 10.7.7.7 x alpha\n" + BLOCK
    assert plan.released == [{"line": 1, "address": "10.7.7.7", "names": ["alpha"]}]
    assert plan.warnings == []
    assert content(plan.content, state="absent") == line


def test_the_same_address_elsewhere_is_no_conflict():
    line = b"10.0.0.1 alpha\n"
    assert content(line) == line + BLOCK


def test_another_block_is_never_reached_into():
    red = RED_BEGIN + b"10.7.7.7\talpha\n" + RED_END
    for policy in ("fail", "release"):
        with pytest.raises(HostsError, match=r"line 2 maps alpha to 10\.7\.7\.7 in the block 'red'"):
            content(red, on_conflict=policy)
    assert content(red, on_conflict="warn") == red + BLOCK
    loopback = red.replace(b"10.7.7.7", b"127.0.0.1")
    with pytest.raises(HostsError, match=r"line 2 maps alpha to 127\.0\.0\.1 in the block 'red'"):
        content(loopback, loopback="release")
    # nor where the line looks like another program's
    for foreign in (b"10.7.7.7 alpha # VAGRANT: 1b2c\n", b"# BEGIN x\n10.7.7.7 alpha\n# END x\n"):
        with pytest.raises(HostsError, match=r"10\.7\.7\.7 in the block 'red'"):
            content(RED_BEGIN + foreign + RED_END, on_conflict="release")


def test_the_block_of_a_cluster_that_has_a_new_name_is_told_with_what_removes_it():
    (told,) = make_plan(RED_BEGIN + ENTRY + RED_END, request()).warnings
    assert told.startswith(
        "the block '# {mark} aurora.cluster hosts: red' on lines 1-3 has the same entries as this cluster's block"
    )
    assert "aurora.cluster.hosts_absent -e hosts_block=red" in told
    with pytest.raises(HostsError, match="hosts_absent -e hosts_block=red"):
        content(RED_BEGIN + b"10.7.7.7\talpha\n" + RED_END)


def test_kept_loopback_names_are_told():
    line = b"127.0.1.1 alpha\n"
    plan = make_plan(line, request())
    assert plan.content == line + BLOCK
    assert "line 1 maps alpha to 127.0.1.1" in plan.warnings[0]
    assert "set loopback=release to remove the names from that line" in plan.warnings[0]
    with pytest.raises(
        HostsError, match=r"line 1 maps alpha to 127\.0\.1\.1, .* \(set loopback=release to remove the names"
    ):
        content(line, loopback="fail")


def test_a_cluster_of_this_machine_alone_keeps_its_loopback_line():
    line = b"127.0.0.1 localhost alpha\n"
    plan = make_plan(line, request(address="127.0.0.1", loopback="release"))
    assert plan.content.startswith(line)
    assert plan.warnings == []


def test_names_no_longer_claimed_return_to_their_line():
    line = b"127.0.1.1 alpha beta\n"
    here = content(line, names=["alpha", "beta"], loopback="release")
    assert content(here, names=["beta"], loopback="release").startswith(b"127.0.1.1 alpha # aurora.cluster released")
    assert content(here, names=["beta"], loopback="warn").startswith(line)


@pytest.mark.parametrize("state", ["present", "absent"])
def test_names_return_from_a_block_that_somebody_has_deleted(state):
    line = b"127.0.1.1 alpha beta\n"
    red = make_plan(line, request(loopback="release")._replace(block="red")).content
    assert content(red, names=["beta"], state=state).startswith(b"127.0.1.1 beta # aurora.cluster released [red=alpha]")
    deleted = red[: red.index(RED_BEGIN)]
    assert content(deleted, names=["beta"], state=state).startswith(line)


def test_a_block_whose_names_are_all_others_is_told():
    """As when two inventories share a block's name."""
    plan = make_plan(USER + BLOCK, request(["beta", "gamma"], address="10.0.0.2"))
    (told,) = plan.warnings
    assert told.startswith("all previous names in the block 'blue' are being replaced: alpha (10.0.0.1). ")
    assert "give each inventory its own block name (hosts_block or aurora_cluster_name)" in told
    assert make_plan(USER + BLOCK, request(["beta", "ALPHA"], address="10.0.0.2")).warnings == []
    assert make_plan(USER + BEGIN + END, request(["beta"])).warnings == []
    assert make_plan(USER + BLOCK, request()._replace(entries=[])).warnings == []
    assert make_plan(USER + BLOCK, request(state="absent")).warnings == []


def test_names_that_are_kept_hide_no_other_inventory():
    here = BEGIN + ENTRY + b"10.0.0.3\tgamma\n" + END
    plan = make_plan(here, keep_reached(here, request(["beta"], "10.0.0.2"), [b"zk://alpha:2181"]))
    assert plan.content == BEGIN + ENTRY + b"10.0.0.2\tbeta\n" + END
    (told,) = plan.warnings
    assert told.startswith("all previous names in the block 'blue' are being replaced: alpha (10.0.0.1); ")


@pytest.mark.parametrize("name", [b"localhost", b"ip6-localhost", b"old-", b"7"])
def test_what_no_block_may_hold_is_not_kept(name):
    here = BOM + BEGIN + b"10.0.0.2 beta\n127.0.0.1 " + name + b"\n" + END
    kept = keep_reached(here, request(), [b"beta:2181," + name + b":8081"])
    assert kept.entries == [("10.0.0.1", ("alpha",)), ("10.0.0.2", ("beta",))]


@pytest.mark.parametrize(("line", "settings"), [(b"#" * 20_000, b""), (b"# a " * 5000, b""), (b"", b"a" * 20_000)])
def test_a_long_line_costs_no_time(line, settings):
    begun = time.process_time()
    assert make_plan(line + b"\n", keep_reached(line, request(), [settings])).content == line + b"\n" + BLOCK
    assert time.process_time() - begun < 1


def test_a_line_that_remembers_much_costs_no_time():
    line = b"# aurora.cluster released [a=b] from: " * 6000
    begun = time.process_time()
    assert find_blocks(line, [line], []) == []
    assert time.process_time() - begun < 1


HOST = "zookeeper1.foo.local"


@pytest.mark.parametrize(
    ("hostname", "names", "line", "left"),
    [
        # the short name of a released qualified one, and the other way round
        ("zookeeper1", ["zookeeper1.foo.local"], b"127.0.1.1 zookeeper1.foo.local zookeeper1", "zookeeper1"),
        (HOST, ["zookeeper1.foo.local"], b"127.0.1.1 zookeeper1.foo.local zookeeper1", "zookeeper1"),
        ("zk1", ["zk1"], b"127.0.1.1 zk1.corp.example.com zk1", "zk1.corp.example.com"),
        ("ip-10-0-0-1", ["zk1"], b"127.0.1.1 zk1.corp.example.com zk1", "zk1.corp.example.com"),
        ("other", ["zk1.lan"], b"::1 ZK1.lan ZK1", "ZK1"),
        # a host name that is no name of the inventory
        ("hadoop1", ["ds1"], b"127.0.0.1 localhost hadoop1", "hadoop1"),
        ("HADOOP1.corp", ["ds1"], b"127.0.0.1 localhost Hadoop1.corp hadoop1", "Hadoop1.corp, hadoop1"),
        ("hadoop1", ["ds1"], b"::1 hadoop1", "hadoop1"),
        ("hadoop1", ["ds1"], b"::ffff:127.0.0.1\thadoop1 # mine", "hadoop1"),
        # names that are nobody's, or stand right
        ("hadoop1", ["ds1"], b"127.0.0.1 localhost hadoop10 xhadoop1", None),
        ("hadoop1", ["ds1"], b"10.0.0.1 hadoop1", None),
        ("hadoop1", ["ds1"], b"# 127.0.0.1 hadoop1", None),
        ("hadoop1", ["hadoop1"], b"127.0.1.1 hadoop1", None),
        ("localhost", ["ds1"], b"127.0.0.1 localhost localhost.localdomain", None),
        ("", ["ds1"], b"127.0.0.1 localhost", None),
    ],
)
def test_the_machines_own_name_on_a_loopback_line_is_told(hostname, names, line, left):
    plan = make_plan(USER + line + b"\n", request(names, hostname=hostname, loopback="release"))
    if left:
        (told,) = plan.warnings
        address = line.split()[0].decode().replace("::ffff:", "")
        assert told.startswith(
            f"line 2 still maps {left} to {address}: a daemon that binds to this name will be unreachable from other machines"
        )
        assert "hosts_aliases" in told
    else:
        assert plan.warnings == []
    assert make_plan(plan.content, request(names, hostname=hostname, loopback="release")).warnings == plan.warnings
    assert make_plan(plan.content, request(state="absent", hostname=hostname)).warnings == []


def test_the_own_name_is_told_where_loopback_names_stay_too():
    plan = make_plan(b"127.0.1.1 zk1.corp zk1\n", request(["zk1"], hostname="zk1"))
    assert len(plan.warnings) == 2
    assert plan.warnings[0].startswith("line 1 maps zk1 to 127.0.1.1")
    assert plan.warnings[1].startswith("line 1 still maps zk1.corp to 127.0.1.1: ")


def test_the_own_name_is_told_once_and_only_to_a_machine_among_the_entries():
    lines = b"127.0.0.1 ads.a.com\n127.0.0.1 ads.b.com\n"
    (told,) = make_plan(lines, request(hostname="ads")).warnings
    assert told.startswith(
        "line 1 still maps ads.a.com to 127.0.0.1; line 2 still maps ads.b.com to 127.0.0.1: a daemon that binds"
    )
    assert make_plan(lines, request(hostname="ads", is_among=lambda: False)).warnings == []


@pytest.mark.parametrize("address", [b"::ffff:10.0.0.1", b"::ffff:a00:1", b"0::FFFF:10.0.0.1"])
def test_an_ipv4_address_in_ipv6_clothes_is_no_conflict(address):
    assert make_plan(address + b" alpha\n", request()).warnings == []


def test_a_loopback_address_in_ipv6_clothes_is_one():
    plan = make_plan(b"::ffff:127.0.0.1 alpha\n", request(loopback="release"))
    assert plan.released == [{"line": 1, "address": "127.0.0.1", "names": ["alpha"]}]


def test_a_damaged_memory_is_refused_with_its_line():
    here = content(b"127.0.1.1 alpha\n", loopback="release").replace(b"[blue=alpha]", b"")
    for state in ("present", "absent"):
        with pytest.raises(
            HostsError, match=r"^line 1 has a malformed 'aurora\.cluster released' comment: .* restore the line"
        ):
            content(here, state=state)


def test_what_a_killed_writer_left_is_removed():
    """A file that is written in place is cut last."""
    assert content(USER, BLOCK, LEFT_OVER, LEFT_OVER) == USER + BLOCK
    assert content(USER, LEFT_OVER, b"10.9.9.8 scanner\n", state="absent") == USER + b"10.9.9.8 scanner\n"


def test_a_missing_last_newline_is_written():
    assert content(b"10.9.9.9 printer") == USER + BLOCK
    assert content(b"10.9.9.8 a\r\n10.9.9.9 printer") == b"10.9.9.8 a\r\n10.9.9.9 printer\r\n" + BLOCK.replace(
        b"\n", b"\r\n"
    )
    assert content(BLOCK, b"10.9.9.9 printer") == BLOCK + USER
    assert content(b"10.9.9.9 printer", state="absent") == b"10.9.9.9 printer"
