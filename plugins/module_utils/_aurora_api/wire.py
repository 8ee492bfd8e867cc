# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Aurora's messages as bytes, in both forms that its schedulers speak: Thrift's binary one and Thrift's JSON.

A structure is a dict of the fields that are set, by name; an enumeration's value is its name; sets and lists are lists. So the
same value is what /apibeta and a JSON page say. What the table does not know is passed over, as later versions may add to it.
"""

from __future__ import annotations

import json
import struct
from collections.abc import Callable
from typing import Any, NamedTuple

from .structures import CALLS, ENUMERATIONS, STRUCTURES

Fields = dict[int, tuple[str, str]]
Reader = Callable[[bytes, int, int], tuple[Any, int]]

BINARY = "application/vnd.apache.thrift.binary"
JSON = "application/vnd.apache.thrift.json"
CALL, ANSWER, ERROR = 1, 2, 3
DEPTH = 32  # of structures within each other; Aurora's own have less than ten

STRUCT, SET, LIST, MAP = 12, 14, 15, 13
# type -> its number in the binary form, how it is packed there, its name in JSON
PLAIN = {
    "bool": (2, struct.Struct("!?"), "tf"),
    "i32": (8, struct.Struct("!i"), "i32"),
    "i64": (10, struct.Struct("!q"), "i64"),
    "double": (4, struct.Struct("!d"), "dbl"),
}
INTEGER, SHORT, HEAD = struct.Struct("!i"), struct.Struct("!h"), struct.Struct("!Ii")
SIZES = {2: 1, 3: 1, 4: 8, 6: 2, 8: 4, 10: 8}  # of what has always the same, by number
VERSION = 0x80010000


class Malformed(ValueError):
    """These bytes are no message of Aurora's, or this value has no place in one."""

    name, number = "", 0  # of the message, where so much of it could be read: clients want them back


class Message(NamedTuple):
    """A call with its arguments, an answer with {"success": Response}, or an error with {"message": text, "type": number}."""

    name: str
    kind: int
    number: int
    values: dict[str, Any]


def _fields(text: str) -> Fields:
    parts = (part.split(" ", 2) for part in text.split(", ") if part)
    return {int(number): (name, kind) for number, name, kind in parts}


_STRUCTURES = {name: _fields(text) for name, text in STRUCTURES.items()}
_CALLS = {name: _fields(text) for name, text in CALLS.items()}
_NAMES = {name: {number: word for word, number in values.items()} for name, values in ENUMERATIONS.items()}
_ANSWER: Fields = {0: ("success", "Response")}
_ERROR: Fields = {1: ("message", "string"), 2: ("type", "i32")}


def _number(kind: str) -> int:
    """Return the number of a type in the binary form."""
    head = kind.partition(" ")[0]
    if head in PLAIN:
        return PLAIN[head][0]
    if head in ENUMERATIONS:
        return 8
    return {"string": 11, "set": SET, "list": LIST, "map": MAP}.get(head, STRUCT)


def _word(kind: str) -> str:
    """Return the name of a type in JSON."""
    head = kind.partition(" ")[0]
    if head in PLAIN:
        return PLAIN[head][2]
    if head in ENUMERATIONS:
        return "i32"
    return {"string": "str", "set": "set", "list": "lst", "map": "map"}.get(head, "rec")


# --- the binary form, written ----------------------------------------------------------------------------------------


def _write(out: bytearray, kind: str, value: Any) -> None:
    head, _blank, rest = kind.partition(" ")
    if head == "string":
        if not isinstance(value, str):
            raise TypeError(f"{value!r} is not a string")
        text = value.encode()
        out += INTEGER.pack(len(text)) + text
    elif head in PLAIN:
        out += PLAIN[head][1].pack(value)
    elif head in ENUMERATIONS:
        out += INTEGER.pack(_of_name(head, value))
    elif head in ("list", "set"):
        out += bytes([_number(rest)]) + INTEGER.pack(len(value))
        for item in value:
            _write(out, rest, item)
    elif head == "map":
        key, of = rest.split(" ")
        out += bytes([_number(key), _number(of)]) + INTEGER.pack(len(value))
        for name, item in value.items():
            _write(out, key, name)
            _write(out, of, item)
    else:
        _write_fields(out, _STRUCTURES[head], value)


def _write_fields(out: bytearray, fields: Fields, value: dict[str, Any]) -> None:
    for number, (name, kind) in fields.items():
        if (item := value.get(name)) is not None:
            out += bytes([_number(kind)]) + SHORT.pack(number)
            try:
                _write(out, kind, item)
            except Malformed as error:
                raise Malformed(f"{name}.{error}") from None
            except (struct.error, TypeError, ValueError, AttributeError, KeyError) as error:
                raise Malformed(f"{name}: must be {kind}: {error}") from None
    out.append(0)


def _of_name(enumeration: str, value: str | int) -> int:
    """Return the number of an enumeration's value; one that this table does not know is a number already."""
    return value if isinstance(value, int) else ENUMERATIONS[enumeration][value]


# --- the binary form, read -------------------------------------------------------------------------------------------
# Each type has a reader (data, position, depth) -> (value, next position), made once: thousands of tasks are read with them.

_READERS: dict[str, Reader] = {}


def _length(data: bytes, at: int) -> int:
    """Return a text's or a collection's length, which must be less than what is left: each item takes a byte or more."""
    length = INTEGER.unpack_from(data, at)[0]
    if not 0 <= length <= len(data) - at - 4:
        raise Malformed(f"invalid length {length} at byte {at} ({len(data) - at - 4} bytes remaining)")
    return length


def _read_text(data: bytes, at: int, _depth: int) -> tuple[str, int]:
    end = at + 4 + _length(data, at)
    return data[at + 4 : end].decode("utf-8", "replace"), end


def _reader(kind: str) -> Reader:
    if kind not in _READERS:
        _READERS[kind] = _make_reader(kind)
    return _READERS[kind]


def _make_reader(kind: str) -> Reader:
    head, _blank, rest = kind.partition(" ")
    if head == "string":
        return _read_text
    if head in PLAIN:
        form = PLAIN[head][1]
        return lambda data, at, _depth: (form.unpack_from(data, at)[0], at + form.size)
    if head in ENUMERATIONS:
        names = _NAMES[head]

        def read_name(data: bytes, at: int, _depth: int) -> tuple[str | int, int]:
            number = INTEGER.unpack_from(data, at)[0]
            return names.get(number, number), at + 4

        return read_name
    if head in ("list", "set"):
        return _list_reader(rest)
    if head == "map":
        return _map_reader(*rest.split(" "))
    return _fields_reader(_STRUCTURES[head])


def _list_reader(kind: str) -> Reader:
    number, read = _number(kind), _reader(kind)

    def read_list(data: bytes, at: int, depth: int) -> tuple[list, int]:
        length, found = _length(data, at + 1), []
        if length and data[at] != number:
            raise Malformed(f"unexpected list element type {data[at]} at byte {at}, expected {kind}")
        at += 5
        for _item in range(length):
            value, at = read(data, at, depth)
            found.append(value)
        return found, at

    return read_list


def _map_reader(key: str, of: str) -> Reader:
    numbers, read_key, read_value = bytes([_number(key), _number(of)]), _reader(key), _reader(of)

    def read_map(data: bytes, at: int, depth: int) -> tuple[dict, int]:
        length, found = _length(data, at + 2), {}
        if length and data[at : at + 2] != numbers:
            raise Malformed(f"unexpected map type at byte {at}, expected map<{key}, {of}>")
        at += 6
        for _item in range(length):
            name, at = read_key(data, at, depth)
            found[name], at = read_value(data, at, depth)
        return found, at

    return read_map


def _fields_reader(fields: Fields) -> Reader:
    known: dict[int, tuple[str, int, Reader]] = {}

    def read_fields(data: bytes, at: int, depth: int) -> tuple[dict, int]:
        if not known and fields:  # only now, for a structure may hold itself
            known.update({number: (name, _number(kind), _reader(kind)) for number, (name, kind) in fields.items()})
        if depth > DEPTH:
            raise Malformed(f"structures are nested more than {DEPTH} levels deep")
        found = {}
        while kind := data[at]:
            field = known.get(SHORT.unpack_from(data, at + 1)[0])
            at += 3
            if field and field[1] == kind:
                found[field[0]], at = field[2](data, at, depth + 1)
            else:
                at = _skip(data, at, kind, depth + 1)
        return found, at + 1

    return read_fields


def _skip(data: bytes, at: int, kind: int, depth: int) -> int:
    """Return where a value ends that nobody here knows."""
    if depth > DEPTH:
        raise Malformed(f"structures are nested more than {DEPTH} levels deep")
    if kind in SIZES:
        return at + SIZES[kind]
    if kind == 11:
        return at + 4 + _length(data, at)
    if kind == STRUCT:
        while inner := data[at]:
            at = _skip(data, at + 3, inner, depth + 1)
        return at + 1
    if kind not in (SET, LIST, MAP):
        raise Malformed(f"unknown type {kind} before byte {at}")
    kinds = data[at : at + 1 + (kind == MAP)]
    length, at = _length(data, at + len(kinds)), at + len(kinds) + 4
    for _item in range(length):
        for inner in kinds:
            at = _skip(data, at, inner, depth + 1)
    return at


# --- Thrift's JSON ---------------------------------------------------------------------------------------------------


def _to_json(kind: str, value: Any) -> Any:
    head, _blank, rest = kind.partition(" ")
    if head in ENUMERATIONS:
        return _of_name(head, value)
    if head == "string":
        if not isinstance(value, str):
            raise TypeError(f"{value!r} is not a string")
        value.encode()  # refuses what is no letter
        return value
    if head in PLAIN:
        PLAIN[head][1].pack(value)  # refuses what has no place there
        return int(value) if head == "bool" else value
    if head in ("list", "set"):
        return [_word(rest), len(value), *(_to_json(rest, item) for item in value)]
    if head == "map":
        key, of = rest.split(" ")
        found = {_to_json(key, name): _to_json(of, item) for name, item in value.items()}
        return [_word(key), _word(of), len(value), found]
    return _fields_to_json(_STRUCTURES[head], value)


def _fields_to_json(fields: Fields, value: dict[str, Any]) -> dict[str, Any]:
    found = {}
    for number, (name, kind) in fields.items():
        if (item := value.get(name)) is not None:
            try:
                found[str(number)] = {_word(kind): _to_json(kind, item)}
            except Malformed as error:
                raise Malformed(f"{name}.{error}") from None
            except (struct.error, TypeError, ValueError, AttributeError, KeyError) as error:
                raise Malformed(f"{name}: must be {kind}: {error}") from None
    return found


def _of_json(kind: str, value: Any) -> Any:
    head, _blank, rest = kind.partition(" ")
    if head in ENUMERATIONS:
        return _NAMES[head].get(value, value)
    if head == "bool":
        return bool(value)
    if head == "string" and not isinstance(value, str):
        raise Malformed(f"expected a string, got {value!r}")
    if head in PLAIN:
        PLAIN[head][1].pack(value)
        return value
    if head == "string":
        return value
    if head in ("list", "set"):
        return [_of_json(rest, item) for item in value[2:]]
    if head == "map":
        of = rest.split(" ")[1]
        return {name: _of_json(of, item) for name, item in value[3].items()}
    return _fields_of_json(_STRUCTURES[head], value)


def _fields_of_json(fields: Fields, value: dict[str, dict[str, Any]]) -> dict[str, Any]:
    found = {}
    for number, typed in value.items():
        name, kind = fields.get(int(number), ("", ""))
        if name and _word(kind) in typed:
            found[name] = _of_json(kind, typed[_word(kind)])
    return found


# --- messages --------------------------------------------------------------------------------------------------------


def _fields_of(name: str, kind: int) -> Fields:
    if kind == CALL:
        return _CALLS.get(name, {})
    return _ANSWER if kind == ANSWER else _ERROR


def pack(message: Message, form: str = BINARY) -> bytes:
    """Return a message as bytes. Raises Malformed for a call or a value that Aurora does not have, by the field's name."""
    if message.kind == CALL and message.name not in _CALLS:
        raise Malformed(f"unknown Aurora API method {message.name}")
    fields = _fields_of(message.name, message.kind)
    if form == JSON:  # without blanks and without \uXXXX from 8000 on, at which Aurora's reader fails
        body = [1, message.name, message.kind, message.number, _fields_to_json(fields, message.values)]
        return json.dumps(body, separators=(",", ":"), ensure_ascii=False).encode()
    name = message.name.encode()
    out = bytearray(HEAD.pack(VERSION | message.kind, len(name)) + name + INTEGER.pack(message.number))
    _write_fields(out, fields, message.values)
    return bytes(out)


def unpack(data: bytes, form: str = BINARY) -> Message:
    """Return what the bytes say. Raises Malformed. A call that is not in the table has no values."""
    name, number = "", 0
    try:
        if form == JSON:
            version, called, kind, count, body = json.loads(data)
            if version != 1 or not isinstance(called, str) or not isinstance(count, int):
                raise Malformed("invalid Thrift JSON message header")
            name, number = called, count
            return Message(name, kind, number, _fields_of_json(_fields_of(name, kind), body))
        version = INTEGER.unpack_from(data)[0] & 0xFFFFFFFF
        if version & 0xFFFF0000 != VERSION:
            raise Malformed("invalid Thrift binary message header")
        name, at = _read_text(data, 4, 0)
        number = INTEGER.unpack_from(data, at)[0]
        values, _end = _fields_reader(_fields_of(name, version & 0xFF))(data, at + 4, 0)
        return Message(name, version & 0xFF, number, values)
    except (struct.error, IndexError, KeyError, TypeError, ValueError, AttributeError, RecursionError) as error:
        known = isinstance(error, Malformed)
        malformed = Malformed(error if known else f"truncated or invalid Aurora API message: {error}")
        malformed.name, malformed.number = name, number
        raise malformed from None


def fitting(structure: str, value: dict[str, Any]) -> dict[str, Any]:
    """Return a structure without what has no place in it, for values that nobody has checked so closely before."""
    found = {}
    for name, kind in _STRUCTURES[structure].values():
        item, of = value.get(name), kind.rpartition(" ")[2]
        try:
            _write_fields(bytearray(), {1: (name, kind)}, {name: item})
        except Malformed:
            if isinstance(item, dict) and kind in _STRUCTURES:
                item = fitting(kind, item)
            elif isinstance(item, list) and of in _STRUCTURES:
                item = [fitting(of, entry) for entry in item if isinstance(entry, dict)]
            else:
                item = None
        found[name] = item
    return found


def pack_structure(name: str, value: dict[str, Any]) -> bytes:
    """Return one structure in the binary form, without a message around it."""
    out = bytearray()
    _write_fields(out, _STRUCTURES[name], value)
    return bytes(out)


def unpack_structure(name: str, data: bytes) -> dict[str, Any]:
    """Return what such bytes say, as the scheduler hands a task to its executor. Raises Malformed."""
    try:
        return _reader(name)(data, 0, 0)[0]
    except (struct.error, IndexError) as error:
        raise Malformed(f"unexpected end of data: {error}") from None
