# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Kill Java once the upstream scheduler has closed its port.

A scheduler that loses ZooKeeper shuts down, but Java can keep running, for example because of a webhook's threads. systemd would never restart it.
"""

from __future__ import annotations

import contextlib
import os
import re
import signal
import sys
import time

PAUSE, CHECKS = 2, 10  # the scheduler gives its own shutdown 5 seconds


def is_listening(port: int) -> bool:
    listener = re.compile(rf":{port:04X} 0+:0000 0A ")
    for table in ("tcp", "tcp6"):
        with contextlib.suppress(FileNotFoundError), open(f"/proc/net/{table}", encoding="ascii") as lines:
            if any(map(listener.search, lines)):
                return True
    return False


def kill_after_shutdown(java: int, port: int) -> None:
    """Kill the parent process if its port was open and then stays closed. A scheduler may take any time to start."""
    started, misses = False, 0
    while os.getppid() == java:
        if is_listening(port):
            started, misses = True, 0
        elif started:
            misses += 1
        if misses > CHECKS:
            print(
                f"The scheduler has closed port {port} but did not exit, so it is killed", file=sys.stderr, flush=True
            )
            os.kill(java, signal.SIGKILL)
            return
        time.sleep(PAUSE)
