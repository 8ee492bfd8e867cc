# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a task can show on the terminal by itself, in the form of output that the run has."""

from __future__ import annotations

import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager

from ansible import constants
from ansible.utils.display import Display

BRIEF = "aurora.cluster.brief"
INTERVAL = 10


def is_brief() -> bool:
    """Tell whether the callback brief prints the run."""
    return constants.DEFAULT_STDOUT_CALLBACK == BRIEF and Display().verbosity == 0


def is_ansibles() -> bool:
    """Tell whether Ansible's own form of output is on the screen."""
    return not is_brief() and constants.DEFAULT_STDOUT_CALLBACK in (BRIEF, "default", "ansible.builtin.default")


def show_lines(lines: list[str]) -> dict[str, object]:
    """Show lines as they are, and return the result of the task. The callback brief shows each result that has `shown`."""
    result: dict[str, object] = {"changed": False, "msg": lines, "shown": True}
    if is_ansibles():
        Display().display("\n".join(["", *lines]))
    else:
        result["_ansible_verbose_always"] = True
    return result


def show_progress(text: str) -> None:
    """Show text while a task runs. A program may parse the standard output of any other callback than brief and default."""
    Display().display(text, stderr=not (is_brief() or is_ansibles()))


@contextmanager
def progress(text: str, at_once: bool = True) -> Iterator[None]:
    """Show what a long step does: when it begins, and every ten seconds with the time that it has taken.

    The callback brief shows that by itself. Other forms of output show a task when it is over.
    """
    began, end = time.monotonic(), threading.Event()

    def go_on() -> None:
        while not end.wait(INTERVAL):
            show_progress(f"{text}: {time.monotonic() - began:.0f} s")

    if is_brief():
        yield
        return
    if at_once:
        show_progress(text)
    teller = threading.Thread(target=go_on, daemon=True)
    teller.start()
    try:
        yield
    finally:
        end.set()
        teller.join()
