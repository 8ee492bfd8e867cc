# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps the errors of a run, and says each once, with what caused it before it."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field

from ansible.playbook.block import Block
from ansible.playbook.task import Task
from ansible_collections.aurora.cluster.plugins.plugin_utils._brief.reasons import is_in

FAILS = {"ansible.builtin.fail", "ansible.legacy.fail", "fail"}
FAILS |= {"aurora.cluster.cluster_secrets", "aurora.cluster.preflight"}  # they fail only to refuse a run
FAILS |= {"aurora.cluster.secrets_directory"}
SEE_ABOVE = "See the error above."  # of a rescue that only keeps its machine failed
REFERS = "see the error above"


@dataclass
class Failure:
    """What one task said on one machine."""

    host: str
    where: str  # the same, or nothing where it says it for all machines
    title: str
    text: str
    guards: set[str] = field(default_factory=set)  # the blocks that may rescue the run from it
    rescues: set[str] = field(default_factory=set)  # the blocks whose rescue it is part of
    explains: bool = False  # whether its task only prints a message
    follows: int = 0  # how many failures led to it, each through a rescue
    first: str = ""  # the title of the first of them


def _blocks(task: Task) -> Iterator[tuple[Block, bool]]:
    """Yield each block with a rescue that a task is in, and whether it is in the rescue."""
    # An import stands between a block and its child, so the child is any of the task's ancestors.
    inner, parent = {task._uuid}, getattr(task, "_parent", None)
    while parent is not None:
        if isinstance(parent, Block) and parent.rescue:
            if any(other._uuid in inner for other in parent.rescue):
                yield parent, True
            elif any(other._uuid in inner for other in parent.block):
                yield parent, False
        inner.add(parent._uuid)
        parent = getattr(parent, "_parent", None)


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
            explains=task.action in FAILS,
        )
        if failure.guards:
            self._rescued.append(failure)
            return
        guarded = [other for other in self._rescued if other.guards & failure.rescues]
        # With any_errors_fatal, a machine can run the rescue for the failure of another machine.
        causes = [other for other in guarded if other.host == host] or guarded
        # A rescue may only record the failure, which a later task reports.
        if not causes and not self._found and REFERS in text.lower():
            causes = self._list_last_rescued()
        self._rescued = [other for other in self._rescued if other not in causes]
        chain = causes if text == SEE_ABOVE and (causes or self._found) else [*causes, failure]
        for number, one in enumerate(chain):
            one.first, one.follows = chain[0].title, number
            # A rescue often quotes the error that it explains.
            if any(later.host == one.host and is_in(one.text, later.text) for later in chain[number + 1 :]):
                one.text = ""
        self._found += chain

    def add_note(self, title: str, text: str) -> None:
        """Take an error that no task has had."""
        self._found.append(Failure("", "", title, text))

    def _list_last_rescued(self) -> list[Failure]:
        return [failure for failure in self._rescued if failure.guards & self._rescued[-1].guards]

    def admit_last_rescued(self) -> None:
        """Count the failures of the last block that was rescued."""
        self._found += self._list_last_rescued()

    def admit(self, hosts: set[str]) -> None:
        """Count the failures of machines that were not rescued after all."""
        known = {failure.host for failure in self._found}
        self._found += [failure for failure in self._rescued if failure.host in hosts - known]

    def take(self) -> list[tuple[Failure, list[str]]]:
        """Return each different failure with its machines, the causes before what follows from them, and forget them."""
        found, self._found, self._rescued = self._found, [], []
        order = list(dict.fromkeys(failure.first or failure.title for failure in found))
        same: dict[tuple[str, str], list[Failure]] = {}
        for failure in sorted(found, key=lambda one: (order.index(one.first or one.title), one.follows)):
            same.setdefault((failure.title, failure.text), []).append(failure)
        return [(failures[0], sorted({failure.where for failure in failures} - {""})) for failures in same.values()]
