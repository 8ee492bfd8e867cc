# SPDX-License-Identifier: GPL-3.0-or-later
"""Record the traffic on the bridge of a set of local machines with tcpdump, and find passwords in it.

traffic.py DIRECTORY BRIDGE FILTER   start the watcher. It writes into the set's directory, and ends when `destroy` removes the bridge.
"""

from __future__ import annotations

import base64
import os
import re
import signal
import socket
import struct
import subprocess
import sys
import time
from collections import defaultdict
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import NamedTuple

PCAP_HEADER, RECORD, IP_HEADER = struct.Struct("=I16xI"), struct.Struct("=8xII"), struct.Struct("!BxH2xHxB2x4s4s")
PCAP_MAGIC, ETHERNET, IPV4, SYN = 0xA1B2C3D4, 1, b"\x08\x00", 0x02
BUFFER_KIB = 128 * 1024  # on a busy computer, packets wait here for tcpdump
PATIENCE = 60


class BlindError(Exception):
    """The watcher may have missed something."""


class Way(NamedTuple):
    """Who sent to whom. The port is the server's, also in its answers, and 0 for a protocol without ports."""

    sender: str
    receiver: str
    port: int


class Watcher:
    """A tcpdump that outlives the program that starts it."""

    def __init__(self, directory: Path) -> None:
        self.capture, self.log, self.pid = (directory / f"traffic.{ending}" for ending in ("pcap", "log", "pid"))

    def start(self, bridge: str, expression: str) -> None:
        self.capture.touch(mode=0o600, exist_ok=False)  # a second watcher would erase what the first has seen
        options = ["-n", "--packet-buffered", f"--buffer-size={BUFFER_KIB}", "--relinquish-privileges=root"]
        process = subprocess.Popen(
            ["tcpdump", f"--interface={bridge}", *options, "-w", self.capture, expression],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.PIPE,
            start_new_session=True,
        )
        # Through a pipe, because AppArmor lets tcpdump write only captures.
        with self.log.open("w") as log:
            subprocess.Popen(["cat"], stdin=process.stderr, stdout=log, stderr=log, start_new_session=True)
        self.wait_for_log("listening on")
        self.pid.write_text(str(process.pid))  # the file's time is the start

    def require_running(self) -> int:
        """Return the watcher's process id."""
        try:
            pid = int(self.pid.read_text())
            if bytes(self.capture) in Path(f"/proc/{pid}/cmdline").read_bytes():
                return pid
        except (FileNotFoundError, ProcessLookupError):
            pass
        raise BlindError(f"The watcher is not running. {self.log.read_text() if self.log.exists() else ''}")

    def wait_for_log(self, pattern: str, start: int = 0) -> re.Match[str]:
        deadline = time.monotonic() + PATIENCE
        while not (found := re.search(pattern, self.log.read_text()[start:])):
            if time.monotonic() > deadline:
                raise BlindError(f"The watcher does not answer. {self.log.read_text()}")
            time.sleep(0.1)
        return found

    def wait_for(self, data: bytes) -> None:
        """Wait until the capture has a packet with this data, and therefore all earlier packets."""
        deadline = time.monotonic() + PATIENCE
        while self.require_running() and data not in self.capture.read_bytes():
            if time.monotonic() > deadline:
                raise BlindError(f"The watcher has not seen {data!r}.")
            time.sleep(0.5)

    def read(self, since: float) -> dict[Way, bytes]:
        """Return the traffic. Raises BlindError unless the watcher has seen every packet from that time until now."""
        pid, said = self.require_running(), len(self.log.read_text())
        os.kill(pid, signal.SIGUSR1)  # asks for its counts
        if dropped := int(self.wait_for_log(r"(\d+) packets? dropped by kernel", said)[1]):
            raise BlindError(f"The watcher has dropped {dropped} packets.")
        if self.pid.stat().st_mtime > since:
            raise BlindError(f"The watcher has started after {time.ctime(since)}.")
        return reassemble(read_frames(self.capture.read_bytes()))


def read_frames(capture: bytes) -> Iterator[bytes]:
    """Return the frames of a pcap file, without the last frame if it is still being written."""
    if PCAP_HEADER.unpack_from(capture) != (PCAP_MAGIC, ETHERNET):
        raise BlindError("The capture is not a pcap file of Ethernet frames.")
    start = PCAP_HEADER.size
    while start + RECORD.size <= len(capture):
        kept, length = RECORD.unpack_from(capture, start)
        if kept < length:
            raise BlindError(f"The watcher has kept only {kept} of a packet's {length} bytes.")
        start += RECORD.size + kept
        if start <= len(capture):
            yield capture[start - kept : start]


def join_segments(segments: list[tuple[int, bytes]]) -> bytes:
    """Return a TCP stream from its sequence numbers and data. Segments may be out of order, and may overlap."""
    origin = segments[0][0] - 2**31  # sequence numbers wrap around
    parts, end = [], 0
    for start, data in sorted(((number - origin) % 2**32, data) for number, data in segments):
        parts.append(data[max(end - start, 0) :])
        end = max(end, start + len(data))
    return b"".join(parts)


def reassemble(frames: Iterable[bytes]) -> dict[Way, bytes]:
    """Return the data that went each way: TCP as whole streams, and other protocols packet by packet."""
    sent: dict[Way, list[bytes]] = defaultdict(list)
    streams: dict[tuple[Way, bytes, int], list[tuple[int, bytes]]] = defaultdict(list)
    first_numbers: dict[tuple[Way, bytes], int] = {}  # a later connection may have the same ports
    for frame in frames:
        if frame[12:14] != IPV4:
            sent[Way(frame[6:12].hex(":"), frame[:6].hex(":"), 0)].append(frame)
            continue
        version_and_size, length, fragment, protocol, sender, receiver = IP_HEADER.unpack_from(frame, 14)
        packet = frame[14 + version_and_size % 16 * 4 : 14 + length if length else None]
        has_ports = protocol in (socket.IPPROTO_TCP, socket.IPPROTO_UDP) and not fragment % 2**13
        # Linux gives clients higher ports than any daemon or task has.
        port = min(struct.unpack_from("!HH", packet)) if has_ports else 0
        way = Way(socket.inet_ntoa(sender), socket.inet_ntoa(receiver), port)
        if not has_ports or protocol != socket.IPPROTO_TCP:
            sent[way].append(packet)
            continue
        ports, number, size, flags = struct.unpack_from("!4sI4xBB", packet)
        if flags & SYN:
            number = first_numbers[way, ports] = number + 1
        if data := packet[size // 16 * 4 :]:
            streams[way, ports, first_numbers.get((way, ports), 0)].append((number, data))
    for (way, _ports, _first), segments in streams.items():
        sent[way].append(join_segments(segments))
    return {way: b"\n".join(parts) for way, parts in sent.items()}


def list_forms(password: bytes) -> list[bytes]:
    """Return a password as it is, and within a text in base64, where 0 to 2 bytes of its first group are not its own."""
    forms = [password]
    for before in range(3):
        text = base64.b64encode(bytes(before) + password)
        # A character has 6 bits. Those at both ends may have bits of the neighbours.
        forms.append(text[(before * 8 + 5) // 6 : (before + len(password)) * 8 // 6])
    return forms


def find_passwords(sent: dict[Way, bytes], passwords: Iterable[tuple[str, bytes]]) -> set[tuple[str, Way]]:
    """Return the name of each password that can be read, with each way that it went."""
    found = set()
    for name, password in passwords:
        forms = list_forms(password)
        found |= {(name, way) for way, data in sent.items() if any(form in data for form in forms)}
    return found


def list_passwords(directory: Path) -> set[tuple[str, bytes]]:
    """Return name and value of everything in a secrets directory but certificates and hidden files. A key's value is its first line."""
    passwords = set()
    for path in directory.rglob("*"):
        if path.is_dir() or path.name.startswith(".") or path.suffix == ".crt":
            continue
        name, value = str(path.relative_to(directory)), path.read_bytes().strip()
        if not value or value.startswith(b"$ANSIBLE_VAULT"):
            raise BlindError(f"The secret {name} is empty or encrypted.")
        passwords.add((name, value.splitlines()[1] if value.startswith(b"-----BEGIN") else value))
    return passwords


if __name__ == "__main__":
    Watcher(Path(sys.argv[1])).start(*sys.argv[2:])
