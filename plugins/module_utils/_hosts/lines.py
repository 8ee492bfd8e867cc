# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The lines of a hosts file, as bytes: reading one, and taking names off one so that they can come back.

A line that names are taken off keeps its place and remembers itself whole behind what is left of it:

    127.0.1.1 alpha printer
    127.0.1.1 printer # aurora.cluster released [blue=alpha] from 2: 127.0.1.1 alpha printer

so it can be restored byte for byte, in any order, by any of the blocks that took a name off it. The number of names tells what somebody has added at
its end since. Version 0.1.0 wrote none.
"""

from __future__ import annotations

import re

from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import HostsError, canonical

BLOCK_NAME = r"[A-Za-z0-9][A-Za-z0-9._-]{0,62}"
# Blanks may have become others since, as in a file that somebody has aligned. What a part can match ends where the next
# begins, so that no line takes long.
MEMORY = re.compile(
    rb"(.*?)#\s*aurora\.cluster\s+released\s+\[((?:%s=[^\s\]]+(?:\s+|(?=\])))+)\]\s+from(?:\s+(\d+))?:\s(.*)"
    % BLOCK_NAME.encode(),
    re.DOTALL,
)
LOOKS_LIKE_MEMORY = re.compile(rb"#\s*aurora\.cluster\s+released\b", re.IGNORECASE)


def to_text(value: bytes) -> str:
    """Bytes as text that hides nothing."""
    return value.decode("utf-8", "backslashreplace")


def read_entry(body: bytes) -> tuple[str | None, list[bytes]]:
    """Return the canonical address of a line and its names as they stand there, (None, []) where it lists nothing."""
    token, *names = body.partition(b"#")[0].split() or [b""]
    address = canonical(token.decode("ascii", "replace").partition("%")[0]) if names else None
    return (address, names) if address else (None, [])


def _without(original: bytes, taken: dict[str, list[bytes]]) -> bytes:
    """What is left of a line without the names that were taken off it; empty when no name is left."""
    gone = {name.lower() for names in taken.values() for name in names}
    address, *names = original.partition(b"#")[0].split()
    left = [name for name in names if name.lower() not in gone]
    return b" ".join([address, *left]) if left else b""


def take_names_off(original: bytes, taken: dict[str, list[bytes]]) -> bytes:
    """Take the names of taken ({block: [name, ...]}) off a line and let the line remember itself."""
    if not taken:
        return original
    listed = b" ".join(block.encode() + b"=" + b",".join(names) for block, names in sorted(taken.items()))
    # What somebody adds at the end of the line stands behind that many names.
    count = str(len(read_entry(original)[1])).encode()
    memory = b"# aurora.cluster released [" + listed + b"] from " + count + b": " + original
    return b" ".join(filter(None, [_without(original, taken), memory]))


def give_names_back(body: bytes) -> list[tuple[bytes, dict[str, list[bytes]]]]:
    """Return the lines that a line stands for, each with the {block: [name, ...]} that were taken off it.

    That is one, unless somebody has edited what was left of it: then the edited line stays as it is, and the names that
    it lacks have one of their own behind it. Raises HostsError where the line no longer says which names.
    """
    if not LOOKS_LIKE_MEMORY.search(body):
        return [(body, {})]
    match = MEMORY.fullmatch(body)
    if not match or not read_entry(match[4])[1] or LOOKS_LIKE_MEMORY.search(match[4]):
        raise HostsError(
            f"has a malformed 'aurora.cluster released' comment: {to_text(body)!r}. "
            "Nothing was changed: restore the line manually and remove the comment"
        )
    left, listed, count, original = match.groups()
    pairs = [part.partition(b"=") for part in listed.split()]
    taken = {block.decode(): names.split(b",") for block, _equals, names in pairs}
    left = left.rstrip() if left.strip(b"# \t") else b""
    address, *names = original.partition(b"#")[0].split()
    added = names[int(count) :] if count else []
    if left.split() == _without(b" ".join([address, *names[: len(names) - len(added)]]), taken).split():
        return [(original, taken)]
    if added:
        left = b" ".join([left or address, *added])
    standing = {name.lower() for name in read_entry(left)[1]}
    missing = dict.fromkeys(name for names in taken.values() for name in names if name.lower() not in standing)
    entry, *comment = original.partition(b"#")
    own = b" ".join(filter(None, [*([entry.split()[0], *missing] if missing else []), b"".join(comment)]))
    return [part for part in ((left, {}), (own, taken if missing else {})) if part[0]]
