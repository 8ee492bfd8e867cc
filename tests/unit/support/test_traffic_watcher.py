# SPDX-License-Identifier: GPL-3.0-or-later
"""How the scenario secured finds passwords in its traffic, and when it refuses to trust its watcher."""

from __future__ import annotations

import base64
import contextlib
import itertools
import os
import signal
import socket
import struct
import sys
import time

import pytest
from traffic import BlindError, Watcher, Way, find_passwords, list_passwords, read_frames, reassemble

PASSWORD = b"only~for?this>test"
WAY = Way("192.0.2.11", "192.0.2.12", 8081)
FOUND = {("operator", WAY)}
# Writes no packet, and reports its counts as tcpdump does.
TCPDUMP = """
import signal, sys, time
signal.signal(signal.SIGUSR1, lambda *_: print("tcpdump: 9 packets captured, {dropped} dropped by kernel", file=sys.stderr))
with open(sys.argv[sys.argv.index("-w") + 1], "wb") as capture:
    capture.write({header})
print("tcpdump: listening on bridge", file=sys.stderr)
for _ in range(6000):
    time.sleep(0.05)
"""


def make_frame(protocol, packet):
    addresses = socket.inet_aton(WAY.sender) + socket.inet_aton(WAY.receiver)
    return bytes(12) + b"\x08\x00" + struct.pack("!BxH4xxB2x", 0x45, 20 + len(packet), protocol) + addresses + packet


def make_segment(number, data, ports=(40000, 8081), flags=0x10):
    """With 12 bytes of options, as Linux sends it."""
    return make_frame(6, struct.pack("!HHI4xBB18x", *ports, number % 2**32, 0x80, flags) + data)


def make_capture(frames):
    header = struct.pack("=IHH8xII", 0xA1B2C3D4, 2, 4, 262144, 1)
    return header + b"".join(struct.pack("=8xII", len(frame), len(frame)) + frame for frame in frames)


def find(*frames, password=PASSWORD):
    return find_passwords(reassemble(read_frames(make_capture(frames))), [("operator", password)])


@pytest.mark.parametrize("encode", [bytes, base64.b64encode])
def test_a_password_is_found_at_every_alignment_and_wherever_packets_part(encode):
    for before, after, length in itertools.product(range(4), range(4), (16, 17, 18)):
        data = encode(b"\xff" * before + PASSWORD[:length] + b"\xff" * after)
        for cut in range(len(data)):
            segments = make_segment(7, data[:cut]), make_segment(7 + cut, data[cut:])
            assert find(*segments, password=PASSWORD[:length]) == FOUND, (before, after, length, cut)


@pytest.mark.parametrize("encode", [bytes, base64.b64encode])
@pytest.mark.parametrize("before", range(3))
def test_a_similar_password_is_not_found(encode, before):
    for other in (b"\x90" + PASSWORD[1:], PASSWORD[:-1] + b"\x8b"):
        assert find(make_segment(7, encode(bytes(before) + other))) == set()


@pytest.mark.parametrize("first", [7, 2**31 - 8, 2**32 - 8])
def test_segments_come_in_any_order_twice_and_among_others(first):
    parts = [make_segment(first + start, PASSWORD[start:end]) for start, end in ((0, 6), (4, 12), (5, 8), (12, 18))]
    for frames in itertools.permutations([*parts, make_segment(first + 6, b"other", ports=(40001, 8081))]):
        assert find(*frames) == FOUND


def test_a_later_connection_with_the_same_ports_hides_nothing():
    earlier = make_segment(6, b"", flags=0x02), make_segment(7, bytes(100))
    assert find(*earlier, make_segment(9, b"", flags=0x02), make_segment(10, PASSWORD)) == FOUND


def test_an_answer_has_the_servers_port():
    assert find(make_segment(7, PASSWORD, ports=(8081, 40000))) == FOUND


def test_other_protocols_are_read_too():
    assert find(make_frame(17, struct.pack("!HH4x", 40000, 8081) + PASSWORD)) == FOUND
    assert find(make_frame(1, PASSWORD)) == {("operator", WAY._replace(port=0))}
    assert [name for name, _way in find(bytes(12) + b"\x86\xdd" + PASSWORD)] == ["operator"]


def test_a_capture_may_end_within_a_packet_but_may_not_cut_one():
    assert [*read_frames(make_capture([b"first", b"second"])[:-1])] == [b"first"]
    with pytest.raises(BlindError, match="only 2 of a packet's 3 bytes"):
        [*read_frames(make_capture([]) + struct.pack("=8xII", 2, 3) + b"ab")]


def test_passwords_are_listed_whatever_their_names_also_replaced_ones(tmp_path):
    (tmp_path / "passwords-1.old").mkdir()
    files = {"future.token": "new\n", "passwords-1.old/agent": "old\n", "ca.key": "-----BEGIN KEY-----\nline\nrest\n"}
    for name, text in {**files, "ca.crt": "public", ".inventory": "inventory.yml"}.items():
        (tmp_path / name).write_text(text)
    assert dict(list_passwords(tmp_path)) == {
        "future.token": b"new",
        "passwords-1.old/agent": b"old",
        "ca.key": b"line",
    }
    (tmp_path / "agent").write_text("$ANSIBLE_VAULT;1.1;AES256\n00\n")
    with pytest.raises(BlindError, match="agent is empty or encrypted"):
        list_passwords(tmp_path)


@pytest.fixture
def watcher(request, tmp_path, monkeypatch):
    dropped = getattr(request, "param", "0 packets")
    (tmp_path / "double.py").write_text(TCPDUMP.format(dropped=dropped, header=make_capture([])))
    (tmp_path / "tcpdump").write_text(f'#!/bin/sh\nexec "{sys.executable}" "{tmp_path}/double.py" "$@"\n')
    (tmp_path / "tcpdump").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    started = Watcher(tmp_path)
    started.start("bridge", "")
    yield started
    with contextlib.suppress(BlindError):
        os.kill(started.require_running(), signal.SIGKILL)


def test_a_watcher_that_started_late_is_not_trusted(watcher):
    assert watcher.read(since=time.time() + 1) == {}
    with pytest.raises(BlindError, match="has started after"):
        watcher.read(since=time.time() - 3600)


@pytest.mark.parametrize("watcher", ["1 packet", "20 packets"], indirect=True)
def test_a_watcher_that_dropped_packets_is_not_trusted(watcher):
    with pytest.raises(BlindError, match=r"has dropped (1|20) packets"):
        watcher.read(since=time.time() + 1)


def test_a_watcher_that_has_ended_is_not_trusted_and_not_replaced(watcher):
    pid = watcher.require_running()
    os.kill(pid, signal.SIGKILL)
    os.waitpid(pid, 0)
    with pytest.raises(BlindError, match="not running"):
        watcher.read(since=time.time() + 1)
    with pytest.raises(FileExistsError):
        watcher.start("bridge", "")


def test_a_watcher_that_never_started_is_not_trusted(tmp_path):
    with pytest.raises(BlindError, match="not running"):
        Watcher(tmp_path).read(since=time.time())
