# SPDX-License-Identifier: GPL-3.0-or-later
"""End the package cache, with its address and configuration, unless a set of machines is left that uses it. Says what it ended.

A new set makes its directory under the same lock, and looks for the cache only then. So it finds all of it or nothing.
"""

from __future__ import annotations

import argparse
import fcntl
import os
import pathlib
import shutil
import signal
import subprocess
import time


def process_of(cache: pathlib.Path) -> int:
    """Return the pid that the module local_processes started for a directory, or 0."""
    try:
        pid = int((cache / "process.pid").read_text(encoding="ascii"))
        environment = pathlib.Path(f"/proc/{pid}/environ").read_bytes().split(b"\0")
    except (OSError, ValueError):
        return 0
    return pid if f"AURORA_CLUSTER_PROCESS={cache}".encode() in environment else 0


def stop(cache: pathlib.Path) -> None:
    deadline = time.monotonic() + 30
    while pid := process_of(cache):
        os.kill(pid, signal.SIGTERM if time.monotonic() < deadline else signal.SIGKILL)
        time.sleep(0.2)


def holds_machines(directory: pathlib.Path) -> bool:
    """Tell a set from a directory of the user. A new set has only named-by-address."""
    return any((directory / name).is_dir() for name in ("machines", "named-by-address"))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--lock", type=pathlib.Path, required=True)
    parser.add_argument(
        "--cache",
        type=pathlib.Path,
        required=True,
        help="the cache directory, inside the directory that holds all sets",
    )
    parser.add_argument("--address", required=True)
    arguments = parser.parse_args()
    sets = arguments.cache.parent
    with arguments.lock.open("w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not sets.is_dir() or any(holds_machines(path) for path in sets.iterdir()):
            return
        stop(arguments.cache)
        command = ["ip", "address", "delete", f"{arguments.address}/32", "dev", "lo"]
        subprocess.run(command, check=False, capture_output=True)  # 2: it is gone already
        if arguments.cache.exists():
            shutil.rmtree(arguments.cache)
            print("the package cache")
        if not any(sets.iterdir()):  # instances_local_directory may be next to the user's files
            sets.rmdir()


if __name__ == "__main__":
    main()
