# SPDX-License-Identifier: GPL-3.0-or-later
"""How a command ends: upstream's exit codes, and what is said to whom waits."""

import sys
import time
from collections.abc import Callable

BAD_CONFIG, FAILED, BAD_COMMAND, BAD_PARAMETER, NETWORK, TIMEOUT, API_ERROR = 3, 4, 5, 6, 7, 9, 10
UNKNOWN, AUTH, INTERRUPTED = 20, 30, 130
DIFFERS = 1  # of `job diff --exit-code`, as git's


class Exit(Exception):
    """The end of the command: an exit code and what to say."""

    def __init__(self, code: int, message: str) -> None:
        super().__init__(message)
        self.code = code


def tell(text: str) -> None:
    """Say something beside the answer, which scripts read."""
    print(text, file=sys.stderr, flush=True)


def wait(what: str, done: Callable[[], object], limit: float | None, pause: float = 0.5) -> None:
    """Return once done() is true. Raises Exit after limit seconds; None or 0 means no limit."""
    end = time.monotonic() + (limit or float("inf"))
    while not done():
        if time.monotonic() > end:
            raise Exit(TIMEOUT, f"{what} (timed out after {limit} s)")
        time.sleep(pause)
