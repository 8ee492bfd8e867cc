# SPDX-License-Identifier: GPL-3.0-or-later
"""The executor's own SIGTERM. Python runs a handler late, and only in the main thread, so other threads ask here."""

from __future__ import annotations

import os
import signal
import threading
import time
from collections.abc import Callable

from .pipes import count_unread
from .processes import is_asleep

CAUGHT, WAKEUP = os.pipe2(os.O_NONBLOCK | os.O_CLOEXEC)  # Python writes a byte as soon as a signal arrives
PATIENCE = 2  # most seconds to wait for the main thread


def catch_sigterm(act: Callable[[], None]) -> None:
    signal.set_wakeup_fd(WAKEUP, warn_on_full_buffer=False)
    signal.signal(signal.SIGTERM, lambda *_: act())


def has_got_sigterm() -> bool:
    """The kernel wakes the main thread for a signal. That thread has written the byte when it sleeps again."""
    if threading.current_thread() is not threading.main_thread():
        deadline = time.monotonic() + PATIENCE
        while not is_asleep(os.getpid()) and time.monotonic() < deadline:
            time.sleep(0.001)
    return count_unread(CAUGHT) > 0
