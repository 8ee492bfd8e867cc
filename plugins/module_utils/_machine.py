# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the files of a Linux machine say about it: pure functions over their text."""

from __future__ import annotations

import re
import socket
import struct

LISTEN = "0A"
# The hierarchies of cgroup version 1 that Mesos needs.
NEEDED_CONTROLLERS = ("cpu", "cpuacct", "freezer", "memory")
# The controllers of cgroup version 1, among the options of whose mounts they stand.
CONTROLLERS = frozenset(
    [
        "blkio",
        "cpu",
        "cpuacct",
        "cpuset",
        "devices",
        "freezer",
        "hugetlb",
        "memory",
        "misc",
        "net_cls",
        "net_prio",
        "perf_event",
        "pids",
        "rdma",
    ]
)


def parse_address(text: str) -> str:
    """Return the address that /proc writes as words of hexadecimal digits in the machine's byte order."""
    words = [int(text[start : start + 8], 16) for start in range(0, len(text), 8)]
    packed = struct.pack("=%dI" % len(words), *words)
    return socket.inet_ntop(socket.AF_INET6 if len(words) == 4 else socket.AF_INET, packed)


def parse_sockets(text: str) -> list[dict]:
    """Return port, address and inode of the listening sockets in the text of /proc/net/tcp or tcp6."""
    found = []
    for line in text.splitlines()[1:]:
        fields = line.split()
        if len(fields) < 10 or fields[3] != LISTEN:
            continue
        address, port = fields[1].split(":")
        found.append({"port": int(port, 16), "address": parse_address(address), "inode": fields[9]})
    return found


def parse_unit(text: str) -> str | None:
    """Return the innermost unit in the text of /proc/PID/cgroup, in either version's form."""
    for line in text.splitlines():
        controllers, path = line.split(":", 2)[1:]
        if controllers in ("", "name=systemd"):
            units = [part for part in path.split("/") if re.search(r"\.(service|scope)$", part)]
            if units:
                return units[-1]
    return None


def parse_os_release(text: str) -> dict:
    """Return id, version and name of a system from the text of os-release(5); each is empty where it is not told."""
    values = dict(re.findall(r"^([A-Z_]+)=(.*)$", text, re.MULTILINE))
    plain = {key: re.sub(r"""^(["'])(.*)\1$""", r"\2", value.strip()) for key, value in values.items()}
    return {
        "id": plain.get("ID", ""),
        "version": plain.get("VERSION_ID", ""),
        "name": plain.get("PRETTY_NAME", plain.get("NAME", "")),
    }


def local_addresses(fib_trie: str, if_inet6: str) -> list[str]:
    """Return what the kernel takes for its own, each address or ADDRESS/LENGTH of a range such as 127.0.0.0/8.

    The texts are those of /proc/net/fib_trie, whose leaves are `|-- ADDRESS` and below it `/LENGTH host LOCAL`, and of
    /proc/net/if_inet6.
    """
    found = {}
    leaf = ""
    for line in fib_trie.splitlines():
        if "|--" in line:
            leaf = line.split()[-1]
        elif line.rstrip().endswith("host LOCAL"):
            length = line.split()[0]
            found[leaf if length == "/32" else leaf + length] = None
    for line in if_inet6.splitlines():
        found[socket.inet_ntop(socket.AF_INET6, bytes.fromhex(line.split()[0]))] = None
    return list(found)


def writable_controllers(mounts: str) -> list[str]:
    """Return the cgroup v1 controllers whose hierarchies the text of /proc/mounts shows as writable."""
    found = set()
    for line in mounts.splitlines():
        fields = line.split()
        if len(fields) > 3 and fields[2] == "cgroup":
            options = set(fields[3].split(","))
            found.update(CONTROLLERS & options if "rw" in options else ())
    return sorted(found)


def cgroup2_mount(mounts: str) -> str:
    """Return where the text of /proc/mounts has cgroup version 2, and nothing if it is not mounted."""
    fields = (line.split() for line in mounts.splitlines())
    return next((found[1] for found in fields if len(found) > 3 and found[2] == "cgroup2"), "")


def outgoing_ports(text: str, reserved: str) -> list[list[int]]:
    """Return the ranges of ports that Linux gives to outgoing connections.

    The texts are those of ip_local_port_range, as 32768 60999, and of ip_local_reserved_ports, as 40000,41000-42000.
    """
    found = [[int(number) for number in text.split()]] if text.strip() else []
    for first, last in re.findall(r"(\d+)(?:-(\d+))?", reserved):
        begin, end = int(first), int(last or first)
        found = [
            [low, high]
            for start, stop in found
            for low, high in ((start, min(stop, begin - 1)), (max(start, end + 1), stop))
            if low <= high
        ]
    return found


def memory_mb(meminfo: str, limits: list[str]) -> int | None:
    """Return the memory in MiB that all processes may use together, or None where that is not told.

    It is the kernel's MemTotal or, in a container, the smallest of the limits, which are texts of memory.max (cgroup v2)
    or memory.limit_in_bytes (v1).
    """
    total = re.search(r"^MemTotal: +(\d+) kB", meminfo, re.MULTILINE)
    if not total:
        return None
    sizes = [int(total.group(1)) * 1024] + [int(text) for text in limits if text.strip().isdigit()]
    return min(sizes) // (1 << 20)
