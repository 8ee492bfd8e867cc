# SPDX-License-Identifier: GPL-3.0-or-later
"""Adoption: what other programs wrote about names of ours is replaced, what they wrote about others is not touched."""

from __future__ import annotations

import re

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import HostsError, normalise
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.plan import Request, make_plan
from hypothesis import given, settings
from hypothesis import strategies as st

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
OTHER = b"10.5.5.5 licence-server.corp\n"
BLOCK = BEGIN + ENTRY + END
UPDATER = b"10.0.0.9  alpha www.alpha  # VAGRANT: 5d41402abc4b2a76b9719d911017c592 (default) / 1b2c-3d\n"
RELEASED = b"# aurora.cluster released [blue=alpha] from: "
UPDATER_OTHER = UPDATER.replace(b"alpha", b"gamma")

HOSTMANAGER = {"writer": "vagrant_hostmanager", "id": None}
HOSTSUPDATER = {"writer": "vagrant_hostsupdater"}
BLOCKINFILE = {"writer": "blockinfile", "marker": "# {mark} ANSIBLE MANAGED BLOCK"}
ANY = {**HOSTMANAGER, "id": "any"}


def request(names=("alpha",), state="present", **options):
    entries = normalise([{"address": "10.0.0.1", "names": list(names)}]) if state == "present" else []
    defaults = {"format": "line_per_address", "loopback": "warn", "on_conflict": "fail", "adopt": [], "hostname": ""}
    return Request(block="blue", entries=entries, state=state, **{**defaults, **options})


def content(*parts, **options):
    return make_plan(b"".join(parts), request(**options)).content


@pytest.mark.parametrize(
    ("parts", "adopt", "expected"),
    [
        ([USER, HM_BEGIN, ENTRY, HM_END, USER], [HOSTMANAGER], USER + BLOCK + USER),
        ([USER, HM_ID, ENTRY, HM_END], [{**HOSTMANAGER, "id": "1b2c"}], USER + BLOCK),
        ([HM_ID, ENTRY, HM_END], [{**HOSTMANAGER, "id": "other"}], HM_ID + ENTRY + HM_END + BLOCK),
        ([HM_ID, ENTRY, HM_END, HM_BEGIN, ENTRY, HM_END], [HOSTMANAGER], HM_ID + ENTRY + HM_END + BLOCK),
        ([HM_ID, ENTRY, HM_END, USER, HM_BEGIN, ENTRY, HM_END], [ANY], BLOCK + USER),
        ([BIF_BEGIN, ENTRY, BIF_END, USER], [BLOCKINFILE], BLOCK + USER),
        ([b"#<BEGIN>\n", ENTRY, b"#<END>\n"], [{**BLOCKINFILE, "marker": "#<{mark}>"}], BLOCK),
        ([b"# BACKEND BEGIN\n", ENTRY, b"# BACKEND END\n"], [{**BLOCKINFILE, "marker": "# BACKEND {mark}"}], BLOCK),
        ([b"# AN-END BEGIN\n", ENTRY, b"# AN-END END\n"], [{**BLOCKINFILE, "marker": "# AN-END {mark}"}], BLOCK),
        ([b"# BEGIN: BEGIN\n", ENTRY, b"# BEGIN: END\n"], [{**BLOCKINFILE, "marker": "# BEGIN: {mark}"}], BLOCK),
        ([b"# clusterBEGIN\n", ENTRY, b"# clusterEND\n"], [{**BLOCKINFILE, "marker": "# cluster{mark}"}], BLOCK),
        ([b"# BEGIN a BEGIN\n", ENTRY, b"# END a END\n"], [{**BLOCKINFILE, "marker": "# {mark} a {mark}"}], BLOCK),
        ([USER, BLOCK, BIF_BEGIN, ENTRY, BIF_END], [BLOCKINFILE], USER + BLOCK),
        ([BIF_BEGIN, ENTRY, BIF_END, USER, BLOCK], [BLOCKINFILE], USER + BLOCK),
        ([HM_BEGIN, ENTRY, HM_END, USER, BIF_BEGIN, ENTRY, BIF_END], [BLOCKINFILE, HOSTMANAGER], BLOCK + USER),
        ([USER], [BLOCKINFILE, HOSTMANAGER, HOSTSUPDATER], USER + BLOCK),
        ([BIF_BEGIN, USER, HM_BEGIN, ENTRY, HM_END, USER, BIF_BEGIN], [HOSTMANAGER],
         BIF_BEGIN + USER + BLOCK + USER + BIF_BEGIN),
        # a name with another address, in another case, among others
        ([HM_BEGIN, b"10.0.0.77\tx ALPHA\n", HM_END, USER], [HOSTMANAGER], BLOCK + USER),
        # the same block twice or three times, as vagrant-hostmanager is known to write it
        ([HM_BEGIN, ENTRY, HM_END, USER, HM_BEGIN, ENTRY, HM_END], [HOSTMANAGER], BLOCK + USER),
        ([HM_ID, ENTRY, HM_END, USER, HM_ID, ENTRY, HM_END, HM_ID, ENTRY, HM_END], [ANY], BLOCK + USER),
        ([HM_ID, ENTRY, HM_END, USER, HM_ID, ENTRY, HM_END], [{**HOSTMANAGER, "id": "1b2c"}], BLOCK + USER),
        ([BIF_BEGIN, ENTRY, BIF_END, USER, BIF_BEGIN, ENTRY, BIF_END], [BLOCKINFILE], BLOCK + USER),
        # lines of vagrant-hostsupdater, between others
        ([USER, UPDATER, USER], [HOSTSUPDATER], USER + BLOCK + USER),
        ([USER, UPDATER, USER, UPDATER, UPDATER_OTHER], [HOSTSUPDATER], USER + BLOCK + USER + UPDATER_OTHER),
        ([UPDATER, USER, BLOCK], [HOSTSUPDATER], USER + BLOCK),
        ([b"10.0.0.9 alpha # VAGRANT: 1b2c\n", USER], [HOSTSUPDATER], BLOCK + USER),
        ([b"10.0.0.9 alpha # VAGRANT ID: 1b2c\r\n", USER], [HOSTSUPDATER], BLOCK + USER),
        # names that on_conflict=release took off before
        ([HM_BEGIN, RELEASED + b"10.7.7.7 alpha\n", HM_END, BLOCK], [HOSTMANAGER], BLOCK),
        ([RELEASED, UPDATER, BLOCK], [HOSTSUPDATER], BLOCK),
        ([RELEASED.replace(b":", b" 2:"), UPDATER, BLOCK], [HOSTSUPDATER], BLOCK),
        # a marker with a blank at its end, and the block itself
        ([b"# BEGIN x \n", ENTRY, b"# END x \n"], [{**BLOCKINFILE, "marker": "# {mark} x "}], BLOCK),
        ([USER, BEGIN, OTHER, END], [{**BLOCKINFILE, "marker": "# {mark} aurora.cluster hosts: blue"}], USER + BLOCK),
    ],
)  # fmt: skip
def test_what_holds_a_name_of_ours_is_adopted(parts, adopt, expected):
    adopted = content(*parts, adopt=adopt)
    assert adopted == expected
    assert content(adopted, adopt=adopt) == expected


@pytest.mark.parametrize(
    ("foreign", "adopt", "told"),
    [
        (BIF_BEGIN + OTHER + BIF_END, BLOCKINFILE, "the block '# {mark} ANSIBLE MANAGED BLOCK'"),
        (BIF_BEGIN + b"# only words about alpha\n" + BIF_END, BLOCKINFILE, "the block '# {mark}"),
        (BIF_BEGIN + b"#10.0.0.1 alpha\nxalpha alphax 10.1.1.1 alpha.corp\n" + BIF_END, BLOCKINFILE, "the block '#"),
        (BIF_BEGIN + BIF_END, BLOCKINFILE, "the block '# {mark}"),
        (HM_ID + OTHER + HM_END, ANY, "the vagrant-hostmanager block"),
        (HM_BEGIN + OTHER + HM_END, HOSTMANAGER, "the vagrant-hostmanager block"),
        (UPDATER_OTHER, HOSTSUPDATER, None),
        (b"# VAGRANT: alpha\n", HOSTSUPDATER, None),
        (b"10.0.0.1 alpha # VAGRANT machine\n", HOSTSUPDATER, None),
    ],
)
def test_what_holds_no_name_of_ours_stays(foreign, adopt, told):
    """Also long after the block that the item was meant for has been adopted."""
    for before in (USER, USER + BLOCK):
        plan = make_plan(before + foreign, request(adopt=[adopt]))
        assert foreign in plan.content
        if told:
            (warning,) = plan.warnings
            first, last = before.count(b"\n") + 1, (before + foreign).count(b"\n")
            assert warning.startswith(told)
            assert (
                f" on lines {first}-{last} was not adopted because it contains none of the requested names" in warning
            )
        else:
            assert plan.warnings == []


def test_names_that_go_with_an_adopted_block_are_told():
    foreign = BIF_BEGIN + ENTRY + OTHER + b"10.5.5.6 a b\n" + BIF_END
    plan = make_plan(USER + foreign, request(adopt=[BLOCKINFILE]))
    assert plan.content == USER + BLOCK
    (told,) = plan.warnings
    assert (
        "on lines 2-6 removes names that are not listed in entries: licence-server.corp (10.5.5.5); a (10.5.5.6); b "
        in told
    )
    (told,) = make_plan(UPDATER, request(adopt=[HOSTSUPDATER])).warnings
    assert told.startswith("adopting the vagrant-hostsupdater block on lines 1-1 removes names that")
    assert told.endswith("www.alpha (10.0.0.9)")


def test_a_block_of_this_collection_under_another_name_can_be_adopted():
    """As when a cluster has been given a new name."""
    red = RED_BEGIN + ENTRY + OTHER + RED_END
    plan = make_plan(USER + red, request(adopt=[{**BLOCKINFILE, "marker": "# {mark} aurora.cluster hosts: red"}]))
    assert plan.content == USER + BLOCK
    assert "removes names that are not listed in entries: licence-server.corp (10.5.5.5)" in plan.warnings[0]


def test_foreign_lines_inside_an_adopted_block_are_told():
    lines = [USER, HM_BEGIN, ENTRY, b"# users note\n", b"10.0.0.3 gone # office\n", b"\n", HM_END]
    plan = make_plan(b"".join(lines), request(adopt=[HOSTMANAGER]))
    assert plan.content == USER + BLOCK
    assert plan.warnings[0] == "removed lines 4, 5 from the vagrant-hostmanager block: only plain host entries are kept"
    assert "gone (10.0.0.3)" in plan.warnings[1]


@pytest.mark.parametrize(
    "foreign", [HM_BEGIN + ENTRY + HM_END, BIF_BEGIN + OTHER + BIF_END, UPDATER, BIF_BEGIN + OTHER]
)
def test_absent_adopts_nothing(foreign):
    """It knows no names, so whatever it took could be somebody else's."""
    everything = [HOSTMANAGER, ANY, BLOCKINFILE, HOSTSUPDATER]
    assert content(USER, foreign, BLOCK, adopt=everything, state="absent") == USER + foreign


@pytest.mark.parametrize("state", ["present", "absent"])
@pytest.mark.parametrize("line", [b"127.0.0.1\tlocalhost vm # note\n", b"::1 ip6-localhost LOCALHOST\n"])
def test_localhost_stays_whatever_block_it_stands_in(line, state):
    block = BLOCK if state == "present" else b""
    assert content(USER, BEGIN, line, ENTRY, END, state=state) == USER + block + line
    adopted = make_plan(BIF_BEGIN + line + ENTRY + BIF_END, request(adopt=[BLOCKINFILE]))
    assert (adopted.content, adopted.warnings) == (BLOCK + line, [])


@pytest.mark.parametrize(
    "line",
    [b"::1 ip6-localhost ip6-loopback\n", b"127.0.0.1 localhost.localdomain localhost4\n", b"ff02::1 ip6-allnodes\n"],
)
def test_the_kin_of_localhost_stays_too(line):
    plan = make_plan(BEGIN + ENTRY + line + END, request())
    assert (plan.content, plan.warnings) == (BLOCK + line, [])


def test_a_line_that_remembers_names_stays_when_it_was_moved_into_the_block():
    released = b"# aurora.cluster released [blue=alpha] from 1: 127.0.1.1 alpha\n"
    moved = BEGIN + released + ENTRY + END
    assert content(moved, loopback="release") == BLOCK + released
    assert content(moved, state="absent") == b"127.0.1.1 alpha\n"


def test_a_loopback_line_can_be_released_inside_a_block_too():
    """Adoption would take all that stands there."""
    with pytest.raises(HostsError, match="set loopback=release to remove the names from that line"):
        content(BIF_BEGIN, b"127.0.1.1 alpha\n", BIF_END, loopback="fail")


@pytest.mark.parametrize(
    ("foreign", "item"),
    [
        (HM_BEGIN + b"10.7.7.7 alpha\n" + HM_END, "{'writer': 'vagrant_hostmanager'}"),
        (HM_ID + b"10.7.7.7 alpha\n\n" + HM_END, "{'writer': 'vagrant_hostmanager', 'id': '1b2c'}"),
        (
            BIF_BEGIN + b"10.7.7.7 alpha\n" + BIF_END,
            "{'writer': 'blockinfile', 'marker': '# {mark} ANSIBLE MANAGED BLOCK'}",
        ),
        (b"#BEGIN mine\n# note\n10.7.7.7 alpha\n#END mine\n", "{'writer': 'blockinfile', 'marker': '#{mark} mine'}"),
        (UPDATER, "{'writer': 'vagrant_hostsupdater'}"),
    ],
)
def test_a_conflict_with_what_can_be_adopted_names_the_item_of_adopt(foreign, item):
    with pytest.raises(HostsError, match=re.escape(f"(set adopt: [{item}] to take over those entries)")):
        content(USER, foreign, USER)
    (told,) = make_plan(USER + foreign, request(on_conflict="warn")).warnings
    assert f"(set adopt: [{item}] to take over those entries)" in told


def test_a_section_that_proxmox_writes_again_is_not_to_be_adopted():
    with pytest.raises(
        HostsError, match=r"create /etc/\.pve-ignore\.hosts, then remove the names from that section"
    ) as caught:
        content(b"# --- BEGIN PVE ---\n10.7.7.7 alpha\n# --- END PVE ---\n")
    assert "adopt" not in str(caught.value)


@pytest.mark.parametrize(
    "lines",
    [
        [BIF_BEGIN, USER, BIF_END, b"10.7.7.7 alpha\n", BIF_BEGIN, USER, BIF_END],
        [HM_BEGIN, USER, HM_END, b"10.7.7.7 alpha\n"],
        [BIF_BEGIN, b"10.7.7.7 alpha\n"],
    ],
)
def test_a_conflict_beside_a_block_is_none_inside_it(lines):
    with pytest.raises(HostsError, match="remove the names from that line, or set on_conflict=release"):
        content(*lines)


@pytest.mark.parametrize(
    ("parts", "adopt", "told"),
    [
        ([HM_BEGIN, ENTRY, USER], HOSTMANAGER, "line 1: the vagrant-hostmanager block has no end marker"),
        ([HM_BEGIN, USER, HM_BEGIN, ENTRY, HM_END], HOSTMANAGER, "line 3: unexpected start marker for the vagrant-.* block"),
        ([USER, HM_END], HOSTMANAGER, "line 2: unexpected end marker for the vagrant-hostmanager block"),
        ([BIF_BEGIN, USER], BLOCKINFILE, "line 1: the block '# {mark} ANSIBLE MANAGED BLOCK' has no end marker"),
        ([BIF_BEGIN, BLOCK, BIF_END], BLOCKINFILE, "blue' on lines 2-4 and .* BLOCK' on lines 1-5 overlap"),
        ([BIF_BEGIN, ENTRY, HM_BEGIN, BIF_END, HM_END], BLOCKINFILE, "lines 1-4 and .* lines 3-5 overlap"),
        ([HM_BEGIN, BIF_BEGIN, ENTRY, HM_END, BIF_END], BLOCKINFILE, "lines 2-5 and .* lines 1-4 overlap"),
        ([BIF_BEGIN, HM_ID, ENTRY, HM_END, BIF_END], BLOCKINFILE, "lines 1-5 and .* lines 2-4 overlap"),
        ([HM_BEGIN, BIF_BEGIN, ENTRY, BIF_END, HM_END], BLOCKINFILE, "lines 2-4 and .* lines 1-5 overlap"),
        ([HM_BEGIN, BIF_BEGIN, ENTRY, HM_END, BIF_END], HOSTMANAGER, "lines 1-4 and .* lines 2-5 overlap"),
        ([BIF_BEGIN, UPDATER, BIF_END], HOSTSUPDATER, "lines 2-2 and .* lines 1-3 overlap"),
        ([BIF_BEGIN, b"# BEGIN x\n", BIF_END], {**BLOCKINFILE, "marker": "# {mark} x"}, "line 2: the block '# {mark} x' has no end marker"),
        ([USER], {**BLOCKINFILE, "marker": "# no mark"}, r"must start with # and contain \{mark\}"),
        ([USER], {**BLOCKINFILE, "marker": "; {mark}"}, "must start with #"),
        ([USER], {**BLOCKINFILE, "marker": "{mark} # x"}, "must start with #"),
        ([USER], {**BLOCKINFILE, "marker": ""}, "must start with #"),
    ],
)  # fmt: skip
def test_damaged_blocks_are_not_adopted(parts, adopt, told):
    with pytest.raises(HostsError, match=told):
        content(*parts, adopt=[adopt])


RARE = [b"# BEGIN rare\n", b"# END rare\n"]
PAIRS = [[BEGIN, END], [RED_BEGIN, RED_END], [HM_BEGIN, HM_END], [HM_ID, HM_END], [BIF_BEGIN, BIF_END], RARE]
ADOPTED = [HOSTMANAGER, ANY, BLOCKINFILE, {**BLOCKINFILE, "marker": "# {mark} rare"}, HOSTSUPDATER]
OWN = b"# users line "
plain = st.sampled_from([[ENTRY], [OWN], [OTHER], [UPDATER], [UPDATER_OTHER]])
stray = st.sampled_from([[marker] for pair in PAIRS for marker in pair])


def joined(parts):
    return st.lists(parts, max_size=3).map(lambda lists: [line for part in lists for line in part])


def block_of(inside):
    return st.builds(lambda pair, lines: [pair[0], *lines, pair[1]], st.sampled_from(PAIRS), joined(inside))


@pytest.mark.slow
@given(
    joined(st.one_of(plain, block_of(plain), block_of(st.one_of(plain, plain, block_of(plain), stray)))),
    st.lists(st.sampled_from(ADOPTED), max_size=3),
    st.sampled_from(["present", "absent"]),
)
@settings(max_examples=600)
def test_however_markers_are_mixed_no_line_goes_unnoticed(lines, adopt, state):
    """Each line of the file is in the new one in its order, or a marker or entry of ours, or told."""
    numbered = {
        OWN: b"# users line %d\n",
        OTHER: b"10.5.5.5 licence%d.corp\n",
        UPDATER_OTHER: b"10.0.0.9 g%d # VAGRANT: 1\n",
    }
    lines = [numbered[line] % number if line in numbered else line for number, line in enumerate(lines)]
    try:
        plan = make_plan(b"".join(lines), request(adopt=adopt, state=state, on_conflict="warn"))
    except HostsError:
        return
    written = plan.content.replace(BLOCK, b"", 1) if state == "present" else plan.content
    written = written.splitlines(keepends=True)
    once = [line for line in lines if lines.count(line) == 1 and line != ENTRY]
    assert [line for line in once if line in written] == [line for line in written if line in once]
    gone = {
        int(number) - 1
        for text in plan.warnings
        if text.startswith("removed line")
        for number in re.findall(r"[0-9]+", text)
    }
    names = " ".join(text for text in plan.warnings if "removes names that" in text)
    ours = range(lines.index(BEGIN), lines.index(END)) if BEGIN in lines else ()
    for index, line in enumerate(lines):
        if line in written or index in gone or line in {ENTRY, *(marker for pair in PAIRS for marker in pair)}:
            continue
        if line == UPDATER:
            assert "www.alpha (10.0.0.9)" in names
        elif index not in ours or not line.startswith(b"10.5.5.5"):
            assert line.split()[1].decode() in names, line
