# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep tasks off the ports of this machine's daemons, also while a daemon is down.

A daemon binds one address, and most programs bind all. A socket with the same port at an unused address blocks only the latter.
Each component lists its ports in a file DIRECTORY/COMPONENT.ports, in lines of the form UNIT PORT.
"""

from __future__ import annotations

import contextlib
import socket
import sys
import time
from pathlib import Path

ADDRESS = "127.0.0.101"


def read_ports(directory: Path, units: Path) -> set[int]:
    """Return the listed ports. A member that has left its ensemble keeps its list, but its unit is removed or masked."""
    ports = set()
    for file in directory.glob("*.ports"):
        with contextlib.suppress(FileNotFoundError):
            for line in file.read_text(encoding="utf-8", errors="replace").splitlines():
                unit, _space, port = line.partition(" ")
                if port.isdecimal() and (units / unit).is_file():
                    ports.add(int(port))
    return ports


def hold(ports: set[int], held: dict[int, socket.socket]) -> None:
    """Bind the ports that are free, and release all others. Nothing listens."""
    for port in held.keys() - ports:
        held.pop(port).close()
    for port in ports - held.keys():
        holder = socket.socket()
        try:
            holder.bind((ADDRESS, port))
        except (OSError, OverflowError):  # a task has it, or a daemon that has yet to restart at one address
            holder.close()
        else:
            held[port] = holder


def main() -> None:
    directory, units = map(Path, sys.argv[1:])
    held: dict[int, socket.socket] = {}
    while True:
        hold(read_ports(directory, units), held)
        time.sleep(1)


if __name__ == "__main__":
    main()
