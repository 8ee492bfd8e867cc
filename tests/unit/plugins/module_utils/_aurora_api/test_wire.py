# SPDX-License-Identifier: GPL-3.0-or-later
"""Aurora's messages as bytes: what is written is read again, and what is not a message is refused at once."""

from __future__ import annotations

import json

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api import wire
from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api.structures import (
    CALLS,
    ENUMERATIONS,
    STRUCTURES,
)
from hypothesis import given, settings
from hypothesis import strategies as st

KEY = {"role": "www-data", "environment": "prod", "name": "shop"}
# Written down by hand from the interface: a call without arguments, and one with a structure, a set and text.
LIST_BACKUPS = b"\x80\x01\x00\x01\x00\x00\x00\x0blistBackups\x00\x00\x00\x07\x00"
DRAIN = (
    b"\x80\x01\x00\x01\x00\x00\x00\x0adrainHosts\x00\x00\x00\x00"
    b"\x0c\x00\x01\x0e\x00\x01\x0b\x00\x00\x00\x01\x00\x00\x00\x02a1\x00\x00"
)
PLAIN = {
    "bool": st.booleans(),
    "i32": st.integers(-(2**31), 2**31 - 1),
    "i64": st.integers(-(2**63), 2**63 - 1),
    "double": st.floats(allow_nan=False, allow_infinity=False),
    "string": st.text(st.characters(codec="utf-8"), max_size=8),
}


def values(kind, depth=0):
    """Values of a type of the table, with any of their fields set."""
    head, _blank, rest = kind.partition(" ")
    if head in PLAIN:
        return PLAIN[head]
    if head in ENUMERATIONS:
        return st.sampled_from(sorted(ENUMERATIONS[head]))
    if head in ("list", "set"):
        return st.lists(values(rest, depth), max_size=2)
    if head == "map":
        key, of = rest.split(" ")
        return st.dictionaries(values(key), values(of), max_size=2)
    fields = [field.split(" ", 2) for field in STRUCTURES[head].split(", ") if field] if depth < 3 else []
    return st.fixed_dictionaries({}, optional={name: values(of, depth + 1) for _number, name, of in fields})


def test_the_binary_form_is_thrifts():
    assert wire.pack(wire.Message("listBackups", wire.CALL, 7, {})) == LIST_BACKUPS
    call = wire.Message("drainHosts", wire.CALL, 0, {"hosts": {"hostNames": ["a1"]}})
    assert wire.pack(call) == DRAIN
    assert wire.unpack(DRAIN) == call


def test_the_json_form_is_thrifts_and_has_no_blanks():
    call = wire.Message("drainHosts", wire.CALL, 0, {"hosts": {"hostNames": ["a1"]}})
    body = b'[1,"drainHosts",1,0,{"1":{"rec":{"1":{"set":["str",1,"a1"]}}}}]'
    assert wire.pack(call, wire.JSON) == body
    assert wire.unpack(body, wire.JSON) == call


@pytest.mark.parametrize("form", [wire.BINARY, wire.JSON])
@settings(max_examples=60, derandomize=True, deadline=None)
@given(data=st.data())
def test_what_is_written_is_read_again(form, data):
    name = data.draw(st.sampled_from(sorted(CALLS)))
    arguments = [field.split(" ", 2) for field in CALLS[name].split(", ") if field]
    given_ = {argument: data.draw(values(kind)) for _number, argument, kind in arguments}
    for message in (
        wire.Message(name, wire.CALL, 3, given_),
        wire.Message(name, wire.ANSWER, 3, {"success": data.draw(values("Response"))}),
        wire.Message(name, wire.ERROR, 3, {"message": "no such call", "type": 1}),
    ):
        assert wire.unpack(wire.pack(message, form), form) == message


@pytest.mark.parametrize("text", ["안녕", "部署", "ｶﾅ", "Grüße", "😀"])
def test_the_json_form_has_letters_as_they_are(text):
    """Aurora's reader takes the number in \\uXXXX for a negative one from 8000 on, and fails."""
    body = wire.pack(wire.Message("getQuota", wire.CALL, 0, {"ownerRole": text}), wire.JSON)
    assert body == f'[1,"getQuota",1,0,{{"1":{{"str":"{text}"}}}}]'.encode()


def test_what_a_later_version_adds_is_passed_over():
    binary = wire.pack_structure("JobKey", KEY)
    # A structure with a list, a map and an enumeration of its own, as field 9.
    added = b"\x0c\x00\x09" + wire.pack_structure("TaskQuery", {"statuses": ["LOST"], "limit": 1})
    added += b"\x0d\x00\x0a\x0b\x08\x00\x00\x00\x01\x00\x00\x00\x01x\x00\x00\x00\x05"
    assert wire.unpack_structure("JobKey", added + binary) == KEY
    body = json.loads(wire.pack(wire.Message("getQuota", wire.CALL, 0, {"ownerRole": "www-data"}), wire.JSON))
    body[4]["77"] = {"rec": {"1": {"i32": 1}}}
    assert wire.unpack(json.dumps(body), wire.JSON).values == {"ownerRole": "www-data"}


def test_an_unknown_value_of_an_enumeration_stays_a_number():
    task = wire.pack_structure("TaskEvent", {"status": 99})
    assert wire.unpack_structure("TaskEvent", task) == {"status": 99}


@pytest.mark.parametrize(
    ("body", "form", "reason"),
    [
        (b"", wire.BINARY, "truncated"),
        (b'[1,"getJobs",1,0,{}]', wire.BINARY, "invalid Thrift binary message header"),
        (b"<html>", wire.JSON, "invalid Aurora API message"),
        (b"[" * 100_000, wire.JSON, "invalid Aurora API message"),
        (b'[1,"drainHosts",1,0,{"1":{"rec":{"1":{"set":["str",1,7]}}}}]', wire.JSON, "expected a string"),
        (DRAIN[:-8], wire.BINARY, "length"),
        (DRAIN[:-2], wire.BINARY, "truncated"),
        (DRAIN.replace(b"\0\0\0\x02a1", b"\x7f\xff\xff\xffa1"), wire.BINARY, "invalid length 2147483647"),
        (DRAIN.replace(b"\x0b\x00\x00\x00\x01\x00", b"\x0b\xff\xff\xff\xff\x00"), wire.BINARY, "invalid length -1"),
        # Structures in a field that nobody knows, each within the one before.
        (LIST_BACKUPS[:-1] + b"\x0c\x00\x09" * 100_000, wire.BINARY, "nested more than"),
    ],
)
def test_what_is_no_message_is_refused_with_the_reason(body, form, reason):
    with pytest.raises(wire.Malformed, match=reason):
        wire.unpack(body, form)


@pytest.mark.parametrize("form", [wire.BINARY, wire.JSON])
@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        ({"job": {"role": 7}}, r"job\.role: must be string"),
        ({"job": KEY, "instances": [2**40]}, "instances: must be set i32"),
        ({"job": [KEY]}, "job: must be JobKey"),
        ({"job": KEY, "message": "half a letter: \ud83d"}, "message: must be string"),
    ],
)
def test_a_value_that_has_no_place_is_refused_by_its_field(form, arguments, reason):
    with pytest.raises(wire.Malformed, match=reason):
        wire.pack(wire.Message("killTasks", wire.CALL, 0, arguments), form)


def test_a_call_that_aurora_does_not_have_is_refused():
    with pytest.raises(wire.Malformed, match="unknown Aurora API method killEverything"):
        wire.pack(wire.Message("killEverything", wire.CALL, 0, {}))
