# SPDX-License-Identifier: GPL-3.0-or-later
"""What holds for every hosts file and every request, whatever the bytes."""

from __future__ import annotations

import ipaddress
import re

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import normalise
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.plan import Request, make_plan
from hypothesis import assume, given, settings
from hypothesis import strategies as st

NAMES = ["alpha", "beta", "gamma.example.org", "Delta", "epsilon-1"]
OTHERS = ["localhost", "printer", "alphabet", "x.alpha", "ip6-localhost"]
ADDRESSES = ["10.0.0.1", "10.0.0.2", "fd00::1", "192.0.2.7"]
SEPARATORS = [b" ", b"\t", b"  \t"]
TAIL = [b"", b" ", b" # comment", b"\t#x # y"]

invariant = settings(max_examples=80)


@st.composite
def host_lines(draw):
    address = draw(
        st.sampled_from(["127.0.0.1", "127.0.1.1", "::1", "10.0.0.1", "10.9.9.9", "fe80::1%eth0", "#10.0.0.1"])
    )
    names = draw(st.lists(st.sampled_from(NAMES + OTHERS), min_size=0, max_size=4))
    parts = [address.encode()]
    for name in names:
        parts += [draw(st.sampled_from(SEPARATORS)), draw(st.sampled_from([name, name.upper()])).encode()]
    return draw(st.sampled_from([b"", b" "])) + b"".join(parts) + draw(st.sampled_from(TAIL))


def is_marker(line):
    return re.search(rb"hostmanager|vagrant|aurora", line, re.IGNORECASE)


noise = st.binary(max_size=12).filter(lambda line: b"\n" not in line and not is_marker(line))
blank = st.sampled_from([b"", b" ", b"\r", b"# a comment"])


@st.composite
def files(draw, ends_with_newline=False):
    lines = draw(st.lists(st.one_of(host_lines(), noise, blank), min_size=int(ends_with_newline), max_size=8))
    content = b"".join(line + draw(st.sampled_from([b"\n", b"\n", b"\r\n"])) for line in lines)
    if content and not ends_with_newline and draw(st.booleans()):
        content = content[:-1]
    return draw(st.sampled_from([b"", b"", b"\xef\xbb\xbf"])) + content


@st.composite
def requests(draw, block="blue", policy=st.sampled_from(["warn", "release"]), loopback=None):
    duplicates = draw(st.sampled_from(["fail", "warn"]))
    taken = {}
    for name in draw(st.lists(st.sampled_from(NAMES), unique=True)):
        for address in draw(st.lists(st.sampled_from(ADDRESSES), min_size=1, max_size=3)):
            taken.setdefault((name, ":" in address if duplicates == "fail" else address), address)
    entries = [{"address": address, "names": [name]} for (name, _place), address in taken.items()]
    return Request(
        block=block,
        entries=normalise(entries, duplicates),
        state="present",
        format=draw(st.sampled_from(["line_per_address", "line_per_name"])),
        loopback=loopback or draw(st.sampled_from(["warn", "release"])),
        on_conflict=draw(policy),
        adopt=[],
        hostname=draw(st.sampled_from(["", "alpha", "x", "printer.lan"])),
    )


def apply(content, request):
    return make_plan(content, request).content


def whole(content, request):
    """The file with the newline that its last line may lack, which is written before a block."""
    bare = content.removeprefix(b"\xef\xbb\xbf")
    if not bare or bare.endswith(b"\n"):
        return content
    _before, block, _after = cut(apply(content, request))
    return content + (b"\r\n" if block.endswith(b"\r\n") and not content.endswith(b"\r") else b"\n")


def remove(content, block="blue"):
    absent = Request(block, [], "absent", "line_per_address", "warn", "fail", [], "x")
    return make_plan(content, absent).content


def cut(content, block=b"blue"):
    """(before, block, after), found without the code under test."""
    begin = content.index(b"# BEGIN aurora.cluster hosts: " + block)
    end = content.index(b"\n", content.index(b"# END aurora.cluster hosts: " + block)) + 1
    return content[:begin], content[begin:end], content[end:]


def active_entries(content):
    """(address, name) of every line, as a resolver reads the file."""
    for line in content.removeprefix(b"\xef\xbb\xbf").split(b"\n"):
        fields = line.split(b"#")[0].split()
        try:
            address = ipaddress.ip_address(fields[0].decode("ascii").split("%")[0])
        except (ValueError, IndexError):
            continue
        yield from ((str(address), name.decode("utf-8", "replace").lower()) for name in fields[1:])


def wanted(request):
    return {(address, name.lower()) for address, names in request.entries for name in names}


@invariant
@given(files(), requests(policy=st.just("warn"), loopback="warn"))
def test_outside_the_block_nothing_changes(content, request):
    before, block, after = cut(apply(content, request))
    assert after == b""
    assert block.startswith(b"# BEGIN")
    assert before == whole(content, request)


@invariant
@given(files(), requests())
def test_applied_twice_is_applied_once(content, request):
    once = apply(content, request)
    assert apply(once, request) == once


@invariant
@given(files(), requests(), requests())
def test_absent_restores_the_original_bytes(content, first, second):
    assert remove(apply(content, first)) == whole(content, first)
    assert remove(apply(apply(content, first), second)) == whole(content, first)


@invariant
@given(files(), requests(), requests())
def test_the_result_does_not_depend_on_what_was_there_before(content, first, second):
    assert apply(apply(content, first), second) == apply(whole(content, first), second)


@invariant
@given(files(), requests())
def test_what_is_written_is_what_was_asked(content, request):
    _before, block, _after = cut(apply(content, request))
    assert sorted(active_entries(block)) == sorted(wanted(request))
    names = [name for _address, name in active_entries(block)]
    lines = [line for line in block.split(b"\n") if line[:1] not in (b"#", b"")]
    assert len(lines) == (len(names) if request.format == "line_per_name" else len(request.entries))


@invariant
@given(files(), requests(policy=st.just("release"), loopback="release"))
def test_the_resolver_finds_no_other_address(content, request):
    asked = wanted(request)
    names = {name for _address, name in asked}
    found = {(address, name) for address, name in active_entries(apply(content, request)) if name in names}
    assert found == asked


@invariant
@given(files(), requests())
def test_only_our_names_leave_other_lines(content, request):
    names = {name for _address, name in wanted(request)}
    kept = [pair for pair in active_entries(content) if pair[1] not in names]
    assert [pair for pair in active_entries(apply(content, request)) if pair[1] not in names] == kept


@invariant
@given(files(), requests("blue"), requests("red"), st.booleans())
def test_two_blocks_live_side_by_side(content, blue, red, blue_first):
    assume(not {name for _address, name in wanted(blue)} & {name for _address, name in wanted(red)})
    both = apply(apply(content, blue), red)
    assert apply(both, blue) == both
    assert apply(both, red) == both
    order = ["blue", "red"] if blue_first else ["red", "blue"]
    one = remove(both, order[0])
    assert apply(one, red if blue_first else blue) == one
    assert remove(one, order[1]) == whole(content, blue)


@invariant
@given(files(), requests(), requests(), host_lines(), st.integers(0, 30), st.sampled_from([b"\n", b"\r\n"]))
def test_lines_added_by_hand_survive(content, first, second, line, position, eol):
    assume(content.endswith(b"\n"))
    here = apply(content, first)
    before, block, after = cut(here)
    lines = before.split(b"\n")
    position %= len(lines) + 1
    if position == len(lines) or (position == 0 and content.startswith(b"\xef")):
        edited, expected = here + line + eol, content + line + eol
    else:
        edited = b"\n".join([*lines[:position], line + eol[:-1], *lines[position:]]) + block + after
        original = content.split(b"\n")
        expected = b"\n".join([*original[:position], line + eol[:-1], *original[position:]])
    assert remove(apply(edited, second)) == expected


LINES = [
    b"10.9.9.8 scanner",
    b"127.0.1.1 alpha",
    b"10.1.1.1 Beta printer # x",
    b"",
    b"# words",
    b"::1 x.alpha gamma.example.org",
]


@st.composite
def edits(draw):
    """What a user does to a file, and to the same file without the block: (kind, edit of both lists of lines)."""
    line = draw(st.sampled_from(LINES)) + draw(st.sampled_from([b"\n", b"\r\n"]))
    place = draw(st.integers(0, 30))
    kind = draw(st.sampled_from(["insert", "delete", "blanks", "name"]))

    def edit(here, alone):
        at = place % (len(here) + 1)
        if kind == "insert":
            here.insert(at, line)
            alone.insert(at, line)
        elif at < len(here):
            seen = here[at].split(b"#")[0].split()
            for lines in (here, alone):
                if kind == "delete":
                    del lines[at]
                elif kind == "blanks":
                    lines[at] = lines[at].replace(b" ", b"\t", 1)
                elif len(seen) > 1:
                    head, comment, tail = lines[at].partition(b"#")
                    stripped = head.rstrip()
                    lines[at] = stripped + b" added" + (b" " if comment else head[len(stripped) :]) + comment + tail
            return kind in ("delete", "insert") or b"aurora" not in here[at]
        return True

    return edit


def split_lines(content):
    return re.findall(rb"[^\n]*\n|[^\n]+", content)


def names_to_find(content):
    """{name: its addresses}, as a resolver that knows no first line wins."""
    found = {}
    for address, name in active_entries(content):
        found.setdefault(name, set()).add(address)
    return found


@pytest.mark.slow
@settings(max_examples=600)
@given(files(ends_with_newline=True), st.lists(st.tuples(requests(), edits()), min_size=1, max_size=4))
def test_edits_between_the_runs_stay_and_every_name_returns(content, steps):
    """The same edits to a file that never had a block tell what is to be left."""
    content = content.removeprefix(b"\xef\xbb\xbf")
    here, alone, exact = content, split_lines(content), True
    for request, edit in steps:
        here = apply(here, request)
        assert apply(here, request) == here
        before, block, after = cut(here)
        lines = split_lines(before + after)
        if len(lines) != len(alone):
            break  # a line has become two, so that the numbers of the lines are no longer the same
        exact &= edit(lines, alone)
        here = b"".join(lines) + block
    left = remove(here)
    assert names_to_find(left) == names_to_find(b"".join(alone))
    assert b"aurora.cluster" not in left
    if exact:
        assert left == b"".join(alone)
