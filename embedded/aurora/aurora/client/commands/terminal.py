# SPDX-License-Identifier: GPL-3.0-or-later
"""Text from tasks on its way to a terminal: without control characters, and in marked lines."""

import re
from collections.abc import Callable

LONGEST_LINE = 64 * 1024  # characters that wait for their line end
COLOUR = re.compile(r"\x1b\[[\d;:]*m")
CONTROL = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069\ud800-\udfff]")
PLAIN = b"\t\n" + bytes(range(0x20, 0x7F))


def has_control(text: str) -> bool:
    """Plain ASCII is removed first, which is several times quicker than to search it."""
    rest = text.encode(errors="surrogatepass").translate(None, PLAIN)
    return bool(CONTROL.search(rest.decode(errors="surrogatepass")))


def make_safe(text: str) -> str:
    """Drop colours, and spell out other control characters. Also in a pipe, which often ends on a terminal."""
    if not has_control(text):
        return text
    text = COLOUR.sub("", text).replace("\r\n", "\n")
    return CONTROL.sub(lambda found: ascii(found[0])[1:-1], text) if has_control(text) else text


class Lines:
    """The text of one process as whole lines, so that the lines of several processes do not mix."""

    def __init__(self, mark: Callable[[], str]) -> None:
        self.mark, self.rest, self.begun = mark, "", False

    def add(self, text: str) -> str:
        whole, end, self.rest = (self.rest + text).rpartition("\n")
        return self.show(whole + end) + (self.flush() if len(self.rest) > LONGEST_LINE else "")

    def flush(self) -> str:
        text, self.rest = self.rest, ""
        return self.show(text)

    def end(self) -> str:
        return self.add("\n") if self.rest or self.begun else ""

    def show(self, text: str) -> str:
        if not text:
            return ""
        text = make_safe(text)
        if mark := self.mark():
            text = "\n" * self.begun + mark + text.removesuffix("\n").replace("\n", f"\n{mark}") + "\n"
        self.begun = not text.endswith("\n")
        return text


def print_table(rows: list[list[str]]) -> None:
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    for row in rows:
        print(make_safe("  ".join(map(str.ljust, row, widths)).rstrip()))
