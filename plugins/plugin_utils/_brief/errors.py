# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps the errors of a run, and says each once, with what caused it before it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from ansible.playbook.block import Block
from ansible.playbook.task import Task

LINES = 20  # of what a program printed before it failed


@dataclass
class Failure:
    """What one task said on one machine."""

    host: str
    where: str  # the same, or nothing where it says it for all machines
    title: str
    text: str
    guards: set[str] = field(default_factory=set)  # the blocks that may rescue the run from it
    rescues: set[str] = field(default_factory=set)  # the blocks whose rescue it is part of


def _blocks(task: Task) -> Iterator[tuple[Block, bool]]:
    """Yield each block with a rescue that a task is in, and whether it is in the rescue."""
    child, parent = task, getattr(task, "_parent", None)
    while parent is not None:
        if isinstance(parent, Block) and parent.rescue:
            if any(other._uuid == child._uuid for other in parent.rescue):
                yield parent, True
            elif any(other._uuid == child._uuid for other in parent.block):
                yield parent, False
        child, parent = parent, getattr(parent, "_parent", None)


def _printed(result: Mapping) -> list[str]:
    """Return the last lines of a program's errors, or else of its output."""
    for channel in ("stderr", "module_stderr", "stdout", "module_stdout"):
        if said := str(result.get(channel) or "").strip():
            return said.splitlines()[-LINES:]
    return []


def text_of(result: Mapping, failed: Sequence[Mapping] = ()) -> str:
    """Return what a failed task says, as text. `failed` are the results of its failed items."""
    if "censored" in result:
        return str(result["censored"])
    if failed:
        texts = {text_of(item): item.get("_ansible_item_label", item.get("item")) for item in failed}
        return "\n".join(text if str(label) in text else f"{label}: {text}" for text, label in texts.items())
    message = result.get("msg") or result.get("reason") or ""
    said = "\n".join(map(str, message)) if isinstance(message, list) else str(message).strip()
    more = [line for line in _printed(result) if line.strip() and line.strip() not in said]
    if more and result.get("cmd"):
        command = result["cmd"]
        said += f"\n{' '.join(map(str, command)) if isinstance(command, list) else command}"
    return (
        "\n".join(filter(None, [said, *more]))
        or "The task failed without an error message. Run again with -v for details."
    )


class Errors:
    """The failures of one run."""

    def __init__(self) -> None:
        self._found: list[Failure] = []
        self._rescued: list[Failure] = []

    def __bool__(self) -> bool:
        return bool(self._found)

    def add(self, host: str, where: str, title: str, text: str, task: Task, final: bool = False) -> None:
        """Take what a task said. One that a rescue follows counts only if the rescue fails too; `final` is one that none follows."""
        blocks = list(_blocks(task))
        failure = Failure(
            host,
            where,
            title,
            text,
            guards=set() if final else {block._uuid for block, rescue in blocks if not rescue},
            rescues={block._uuid for block, rescue in blocks if rescue},
        )
        if failure.guards:
            self._rescued.append(failure)
            return
        causes = [other for other in self._rescued if other.host == host and other.guards & failure.rescues]
        self._rescued = [other for other in self._rescued if other not in causes]
        self._found += [*causes, failure]

    def admit(self, hosts: set[str]) -> None:
        """Count the failures of machines that were not rescued after all."""
        known = {failure.host for failure in self._found}
        self._found += [failure for failure in self._rescued if failure.host in hosts - known]

    def take(self) -> list[tuple[str, list[str], str]]:
        """Return title, machines and text of each error, and forget them. What a later one repeats is left out."""
        texts: dict[str, list[Failure]] = {}
        for failure in self._found:
            texts.setdefault(failure.text, []).append(failure)
        self._found, self._rescued = [], []
        last = list(texts)
        return [
            (failures[0].title, list(dict.fromkeys(failure.where for failure in failures if failure.where)), text)
            for number, (text, failures) in enumerate(texts.items(), start=1)
            if not any(text in later for later in last[number:])
        ]
