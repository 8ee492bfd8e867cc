# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The blocks in a hosts file: this collection's, and those of other programs, which can be adopted."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple

from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import HostsError
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.lines import BLOCK_NAME, to_text

# The markers of our blocks are like those of blockinfile.
OURS = "# {mark} aurora.cluster hosts: "
EXACTLY_OURS = re.compile(rf"# (?:BEGIN|END) aurora\.cluster hosts: {BLOCK_NAME}")
LIKE_OURS = re.compile(r"\s*#+\s*(?:BEGIN|END)\s+aurora\.cluster\s+hosts\b.*", re.IGNORECASE)
BLOCKINFILE = "# {mark} ANSIBLE MANAGED BLOCK"
BLOCKINFILE_MARK = re.compile(r"(?<![A-Za-z])(?:BEGIN|END)(?![A-Za-z])")
HOSTMANAGER = re.compile(r"## vagrant-hostmanager-(start|end)(?: id: *(.*))?")
# What vagrant-hostsupdater and its forks write behind each entry, also one that names were taken off.
HOSTSUPDATER = re.compile(
    r"(?:[^#]*# aurora\.cluster released [^\]]*\] from(?: \d+)?:)?\s*[^#\s][^#]*#\s*VAGRANT(?: ID)?:\s.*"
)
# All that can tell a line as one of these is in its comment. Comments are found fast among many entries.
COMMENT = re.compile(rb"#[^\n]*")
TOLD = re.compile(rb"BEGIN|END|VAGRANT|vagrant-hostmanager|(?i:aurora\.cluster)")


class Block(NamedTuple):
    """The indexes of its first and last line, and what an item of the option adopt says of it: writer, id or marker."""

    first: int
    last: int
    writer: str
    label: str
    marks: tuple[str, str] = ("BEGIN", "END")  # what stands for {mark} in the label of an item of adopt

    @classmethod
    def meant(cls, item: dict) -> Block:
        """An item of adopt as a block that is nowhere."""
        if item["writer"] != "blockinfile":
            return cls(0, 0, item["writer"], item.get("id") or "")
        # Blanks at the end of a line do not matter.
        marker = (BLOCKINFILE if item.get("marker") is None else item["marker"]).rstrip()
        if not re.match(r"\s*#.*\{mark\}", marker):
            raise HostsError(f"adopt: the marker {marker!r} must start with # and contain {{mark}}")
        return cls(0, 0, "blockinfile", marker, (item.get("marker_begin") or "BEGIN", item.get("marker_end") or "END"))

    @property
    def item(self) -> dict[str, str]:
        """The item of adopt that means it."""
        key = "marker" if self.writer == "blockinfile" else "id"
        return {"writer": self.writer, **({key: self.label} if self.label else {})}

    @property
    def name(self) -> str | None:
        """The name of a block of this collection."""
        return self.label[len(OURS) :] if self.label.startswith(OURS) else None

    @property
    def kind(self) -> str:
        """What its markers tell it by."""
        return f"block {self.label!r}" if self.writer == "blockinfile" else f"{self.writer.replace('_', '-')} block"

    def __str__(self) -> str:
        return f"the {self.kind} on lines {self.first + 1}-{self.last + 1}"


def check_block_name(name: str) -> None:
    if not re.fullmatch(BLOCK_NAME, name):
        raise HostsError(
            f"block: {name!r} is not a valid block name. Use up to 63 letters, digits, '.', '_' or '-', starting with a letter or digit"
        )


def find_blocks(text: bytes, lines: list[bytes], adopt: list[Block]) -> list[Block]:
    """All blocks in the text of these lines, ours first, for what they enclose is theirs.

    Raises HostsError where one of ours, or one to adopt, is damaged.
    """
    found, begun, damaged = [], {}, {}
    for index, line in _told_lines(text, lines, {mark for item in adopt for mark in item.marks}):
        if LIKE_OURS.fullmatch(line) and not EXACTLY_OURS.fullmatch(line):
            raise HostsError(
                f"line {index + 1}: malformed aurora.cluster block marker {line!r}. "
                "Nothing was changed: fix or remove the line manually"
            )
        if HOSTSUPDATER.fullmatch(line):
            found.append(Block(index, index, "vagrant_hostsupdater", ""))
            continue
        mark, writer, label = _marker(line, adopt)
        if not mark:
            continue
        begins, block = mark in ("start", "BEGIN"), Block(index, index, writer, label)
        before = begun.pop(block.kind, None)
        if begins:
            begun[block.kind] = block
        elif before:
            found.append(before._replace(last=index))
        if begins == bool(before):
            damaged.setdefault(
                block.kind, f"line {index + 1}: unexpected {'start' if begins else 'end'} marker for the {block.kind}"
            )
    for kind, block in begun.items():
        damaged.setdefault(kind, f"line {block.first + 1}: the {kind} has no end marker")
    for kind, problem in damaged.items():
        if OURS in kind or kind in [item.kind for item in adopt]:
            raise HostsError(f"{problem}. Nothing was changed: fix the markers manually so that no lines are lost")
    return sorted(found, key=lambda block: not block.name)


def _marker(line: str, adopt: list[Block]) -> tuple[str, str, str]:
    """What tells that a block begins or ends here, its writer and its label; all empty where the line is no marker."""
    if match := HOSTMANAGER.fullmatch(line):
        return match[1], "vagrant_hostmanager", match[2] or ""
    # Only who asks for a marker knows which BEGIN or END in it is the mark.
    for item in adopt:
        for mark, written in zip(("BEGIN", "END"), item.marks, strict=False):
            if item.writer == "blockinfile" and line == item.label.replace("{mark}", written):
                return mark, item.writer, item.label
    if match := BLOCKINFILE_MARK.search(line):
        return match[0], "blockinfile", line[: match.start()] + "{mark}" + line[match.end() :]
    return "", "", ""


def _told_lines(text: bytes, lines: list[bytes], marks: set[str]) -> Iterator[tuple[int, str]]:
    told = re.compile(b"|".join([TOLD.pattern, *(re.escape(mark).encode() for mark in marks - {"BEGIN", "END"})]))
    index = seen = 0
    for comment in COMMENT.finditer(text):
        if told.search(comment[0]):
            index += text.count(b"\n", seen, comment.start())
            seen = comment.start()
            yield index, to_text(lines[index]).rstrip()


def check_apart(block: Block, others: list[Block]) -> None:
    """Refuse a block that is to be replaced and has another in, around or across it: a part would go with it."""
    for other in others:
        if other != block and other.first != other.last and other.first <= block.last and block.first <= other.last:
            raise HostsError(f"{block} and {other} overlap. Nothing was changed: separate them manually")
