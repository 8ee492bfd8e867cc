# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parse settings files the same way as the programs that use them. Pure: bytes in, names and values out. Raises ValueError for what the programs reject."""

from __future__ import annotations

import re

from ansible_collections.aurora.cluster.plugins.module_utils import _java_properties

BLANKS = " \t\n\r"
# A line of systemd.exec(5)'s EnvironmentFile= is a comment, a name without =, or an assignment. A value begins with any number of quoted
# parts. Outside of quotes, only the end of the line ends a value, so a comment cannot follow it.
COMMENT = re.compile(r"[#;][^\r\n]*")
COMMENT_GOES_ON = re.compile(r"[#;](?:\\[\s\S]|[^\\\r\n])*")
NAME = re.compile(r"[^=\r\n]*")
QUOTED = re.compile(r"""[ \t]*(?:'([^']*)(?:'|\Z)|"((?:[^"\\]|\\[\s\S])*)(?:"|\\?\Z))""")
PLAIN = re.compile(r"[ \t]*((?:\\[\s\S]|[^\\\r\n])*)\\?")
VARIABLE = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")
# Matches a part of a command's word (single-quoted, double-quoted or unquoted), or the white space between two words.
PART = re.compile(
    r"""'(?P<single>(?:[^'\\]|\\[\s\S])*)(?:'|\\?\Z)|"(?P<double>(?:[^"\\]|\\[\s\S])*)(?:"|\\?\Z)"""
    r"""|(?P<bare>(?:[^ \t\n\r'"\\]|\\[\s\S])+)|(?P<blank>[ \t\n\r]+)"""
)
# The characters that Java's trim() removes.
CONTROL = "".join(map(chr, range(33)))
# Up to this version of systemd, a backslash at the end of a comment continues the comment on the next line.
COMMENTS_GO_ON = 253


def _unquoted(text: str) -> str:
    """Return unquoted text with its escapes resolved. A backslash keeps the next character, but removes a line break."""
    found, kept = "", 0
    for part in re.findall(r"\\[\s\S]|[^\\]+", text):
        if part[0] == "\\":
            found += part[1].strip("\r\n")
            kept = len(found)
        else:
            found += part
    return found[:kept] + found[kept:].rstrip(BLANKS)


def _escaped(match: re.Match) -> str:
    """Return the value of a backslash escape within double quotes."""
    return match[1] if match[1] in '"\\`$' else "" if match[1] == "\n" else match[0]


def environment(data: bytes, version: int = COMMENTS_GO_ON) -> dict[str, str]:
    """Return the variables that the given version of systemd reads from an environment file."""
    if b"\0" in data:
        raise ValueError(
            "the file contains NUL bytes (possibly UTF-16), so systemd cannot start the daemon: save it as UTF-8"
        )
    text = data.decode("utf-8", "surrogateescape")
    comment = COMMENT_GOES_ON if version <= COMMENTS_GO_ON else COMMENT
    found, place = {}, 0
    while place < len(text):
        if text[place] in BLANKS:
            place += 1
        elif text[place] in "#;":
            place = comment.match(text, place).end()
        else:
            name = NAME.match(text, place)
            place = name.end()
            if text[place : place + 1] != "=":
                continue
            place, value = place + 1, ""
            while quoted := QUOTED.match(text, place):
                value += quoted[1] if quoted[1] is not None else re.sub(r"\\([\s\S])", _escaped, quoted[2])
                place = quoted.end()
            plain = PLAIN.match(text, place)
            place = plain.end()
            found[name[0].rstrip(BLANKS)] = value + _unquoted(plain[1])
    odd = [name for name, value in found.items() if re.search("[\udc80-\udcff]", name + value)]
    if odd:
        name = odd[0].encode(errors="replace").decode()
        raise ValueError(f"{name} is not valid UTF-8, so systemd cannot start the daemon: save the file as UTF-8")
    return {name: value for name, value in found.items() if VARIABLE.fullmatch(name)}


def words(text: str) -> list[str]:
    """Split a value into words, as systemd does for $VARIABLE in a unit's command. A backslash keeps the next character, even within quotes."""
    found: list[str] = []
    apart = True
    for part in PART.finditer(text):
        if part["blank"]:
            apart = True
            continue
        bare = re.sub(r"\\([\s\S])", r"\1", part["single"] or part["double"] or part["bare"] or "")
        found[len(found) - (not apart) :] = [bare if apart else found[-1] + bare]
        apart = False
    return found


def properties(data: bytes) -> dict[str, str]:
    """Return the settings that ZooKeeper reads from a Java properties file. ZooKeeper trims each name and value."""
    found = _java_properties.read(data.decode("latin-1"))
    return {name.strip(CONTROL): value.strip(CONTROL) for name, value in found.items()}
