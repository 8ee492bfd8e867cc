# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import time

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import HostsError
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.lines import (
    give_names_back,
    read_entry,
    take_names_off,
)
from hypothesis import given
from hypothesis import strategies as st

LINE = b"127.0.1.1\talpha  Beta localhost # mine"


def test_a_released_line_keeps_its_other_names_and_remembers_itself():
    body = take_names_off(LINE, {"blue": [b"Beta"]})
    assert body == b"127.0.1.1 alpha localhost # aurora.cluster released [blue=Beta] from 3: " + LINE
    assert read_entry(body) == ("127.0.1.1", [b"alpha", b"localhost"])
    assert give_names_back(body) == [(LINE, {"blue": [b"Beta"]})]


def test_a_line_that_loses_all_its_names_becomes_a_comment_in_its_place():
    body = take_names_off(b"127.0.1.1 alpha", {"blue": [b"alpha"]})
    assert body == b"# aurora.cluster released [blue=alpha] from 1: 127.0.1.1 alpha"
    assert read_entry(body) == (None, [])
    assert give_names_back(body) == [(b"127.0.1.1 alpha", {"blue": [b"alpha"]})]


def test_two_blocks_share_a_line_whatever_the_order():
    both = take_names_off(LINE, {"red": [b"alpha"], "blue": [b"Beta"]})
    assert both == take_names_off(LINE, {"blue": [b"Beta"], "red": [b"alpha"]})
    [(original, released)] = give_names_back(both)
    del released["blue"]
    assert take_names_off(original, released) == take_names_off(LINE, {"red": [b"alpha"]})


def test_a_name_added_at_the_end_of_a_line_that_remembers_itself_stays():
    """As by `sed '/printer/s/$/ scanner/'`."""
    body = take_names_off(b"127.0.1.1 alpha printer", {"blue": [b"alpha"]}) + b" scanner"
    assert give_names_back(body) == [(b"127.0.1.1 alpha printer scanner", {"blue": [b"alpha"]})]
    edited = body.replace(b"printer #", b"plotter #")
    assert give_names_back(edited) == [(b"127.0.1.1 plotter scanner", {}), (b"127.0.1.1 alpha", {"blue": [b"alpha"]})]


def test_a_released_name_in_a_comment_is_not_back():
    body = take_names_off(b"127.0.1.1 alpha printer", {"blue": [b"alpha"]}).replace(
        b"printer #", b"printer # alpha is in the cluster #", 1
    )
    assert give_names_back(body) == [
        (b"127.0.1.1 printer # alpha is in the cluster", {}),
        (b"127.0.1.1 alpha", {"blue": [b"alpha"]}),
    ]


MEMORY = b"# aurora.cluster released [blue=alpha] from: "
ALPHA = {"blue": [b"alpha"]}


@pytest.mark.parametrize(
    ("edited", "expected"),
    [
        # a name added to what was left
        (b"127.0.1.1\tlocalhost printer " + MEMORY + b"127.0.1.1\talpha localhost",
         [(b"127.0.1.1\tlocalhost printer", {}), (b"127.0.1.1 alpha", ALPHA)]),
        # the released name put back by hand
        (b"127.0.1.1 localhost alpha " + MEMORY + b"127.0.1.1 alpha localhost",
         [(b"127.0.1.1 localhost alpha", {})]),
        # another machine's line now
        (b"10.1.1.1 localhost " + MEMORY + b"127.0.1.1 alpha localhost",
         [(b"10.1.1.1 localhost", {}), (b"127.0.1.1 alpha", ALPHA)]),
        # nothing left of it
        (MEMORY + b"127.0.1.1 alpha localhost", [(b"127.0.1.1 alpha", ALPHA)]),
        # made a comment
        (b"#127.0.0.1 x " + MEMORY + b"127.0.0.1 alpha x", [(b"#127.0.0.1 x", {}), (b"127.0.0.1 alpha", ALPHA)]),
        (b"# " + MEMORY + b"127.0.0.1 alpha", [(b"127.0.0.1 alpha", ALPHA)]),
        # where the line ends in a comment
        (b"127.0.1.1 printer lab " + MEMORY + b"127.0.1.1 alpha printer # office, ask Eve",
         [(b"127.0.1.1 printer lab", {}), (b"127.0.1.1 alpha # office, ask Eve", ALPHA)]),
        (b"127.0.1.1 printer alpha " + MEMORY + b"127.0.1.1 alpha printer # office",
         [(b"127.0.1.1 printer alpha", {}), (b"# office", {})]),
        (MEMORY + b"127.0.1.1 alpha beta # office", [(b"127.0.1.1 alpha # office", ALPHA)]),
    ],
)  # fmt: skip
def test_a_line_edited_since_keeps_the_edit_and_gives_the_names_a_line_of_their_own(edited, expected):
    assert give_names_back(edited) == expected


@pytest.mark.parametrize("change", [
    lambda body: body.replace(b" ", b"\t", 1),
    lambda body: body.replace(b" ", b"\t"),
    lambda body: body.replace(b" ", b"   "),
    lambda body: body.replace(b"# ", b"#"),
    lambda body: b"  " + body,
])  # fmt: skip
@pytest.mark.parametrize("original", [b"127.0.1.1 alpha", b"127.0.1.1 alpha printer # office"])
def test_other_blanks_are_no_edit(original, change):
    ((restored, released),) = give_names_back(change(take_names_off(original, ALPHA)))
    assert b"".join(restored.split()) == b"".join(original.split())
    assert released == ALPHA


@pytest.mark.parametrize(
    "body",
    [
        b"127.0.0.1 x # aurora.cluster released [] from: 127.0.0.1 x",
        b"127.0.0.1 x # aurora.cluster released [alpha] from: 127.0.0.1 x",
        b"127.0.0.1 x # aurora.cluster released [b/l=alpha] from: 127.0.0.1 x",
        b"127.0.0.1 x # aurora.cluster released [blue=] from: 127.0.0.1 x",
        b"127.0.0.1 x # aurora.cluster released [blue=alpha] from: ",
        b"127.0.0.1 x # aurora.cluster released [blue=alpha] from: alpha",
        b"127.0.0.1 x # aurora.cluster released [blue=alpha] 127.0.0.1 alpha",
        b"127.0.0.1 x # aurora.cluster released blue=alpha from: 127.0.0.1 alpha",
        b"127.0.0.1 x # Aurora.Cluster Released [blue=alpha] from: 127.0.0.1 alpha",
        b"127.0.0.1 x # aurora.cluster released",
        # two lines that have become one
        b"127.0.0.1 x # aurora.cluster released [blue=alpha] from: 127.0.0.1 alpha x"
        b"127.0.0.1 y # aurora.cluster released [blue=beta] from: 127.0.0.1 beta y",
    ],
)
def test_a_memory_that_no_longer_says_what_it_was_is_refused(body):
    with pytest.raises(HostsError, match=r"malformed 'aurora\.cluster released' comment"):
        give_names_back(body)


@pytest.mark.parametrize("body", [b"", b"# aurora.cluster is great", b"127.0.0.1 x # released [blue=x] from: y"])
def test_an_ordinary_line_stands_for_itself(body):
    assert give_names_back(body) == [(body, {})]


@pytest.mark.parametrize(
    ("token", "address"),
    [(b"127.0.1.1", "127.0.1.1"), (b"::ffff:127.0.0.1", "127.0.0.1"), (b"::FFFF:a00:9", "10.0.0.9"), (b"fe80::1%eth0", "fe80::1"),
     (b"FD00:0::1", "fd00::1"), (b"127.0.0.01", None), (b"127.1", None), (b"x", None), (b"\xff", None), (b"1.2.3.4\0", None)],
)  # fmt: skip
def test_addresses_are_read_as_the_resolver_reads_them(token, address):
    assert read_entry(token + b" name")[0] == address


@pytest.mark.parametrize(
    "body", [b" " * 20_000 + b"x # aurora.cluster released", b"# aurora.cluster released [" + b"a=aa" * 14]
)
def test_a_long_line_that_remembers_nothing_costs_no_time(body):
    begun = time.process_time()
    with pytest.raises(HostsError, match=r"malformed 'aurora\.cluster released' comment"):
        give_names_back(body)
    assert time.process_time() - begun < 1


def test_a_long_run_of_blanks_costs_no_time():
    line = b"127.0.1.1 alpha beta" + b" " * 50_000
    begun = time.process_time()
    assert take_names_off(line, {"blue": [b"alpha"]}).startswith(
        b"127.0.1.1 beta # aurora.cluster released [blue=alpha] from 2: "
    )
    assert time.process_time() - begun < 1


names = st.lists(st.sampled_from([b"alpha", b"BETA", b"beta", b"gamma.x"]), min_size=1, max_size=4)


@given(
    st.sampled_from([b"", b" ", b"\t"]),
    st.sampled_from([b"127.0.0.1", b"::1", b"10.0.0.1"]),
    names,
    st.binary(max_size=6).filter(lambda tail: b"\n" not in tail),
    st.dictionaries(st.sampled_from(["blue", "red", "a.b_c-d"]), names, max_size=3),
)
def test_releasing_is_reversible(indent, address, given_names, comment, released):
    original = indent + address + b" " + b"  ".join(given_names) + b" #" + comment
    assert give_names_back(take_names_off(original, released)) == [(original, released)]
