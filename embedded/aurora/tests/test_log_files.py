# SPDX-License-Identifier: GPL-3.0-or-later
"""Positions in rotated logs: the executor's writer and the observer's reader, with writes between any two requests."""

import os
import pwd
import random
from types import SimpleNamespace

import pytest
from aurora.client import log_files
from aurora.executor import job, logs
from aurora.observer import files


class Disk:
    def __init__(self, path, size=50, backups=1000, former=False):
        self.path, self.former, self.notes, self.read, self.meanwhile = path, former, [], 0, lambda: None
        self.logger = job.Logger(mode="rotate", rotate=job.RotatePolicy(size, backups))
        self.files, self.log = {}, log_files.Log(self.ask, "stdout", self.notes.append)

    def write(self, data, run=0):
        sandbox = SimpleNamespace(user=pwd.getpwuid(os.geteuid()))
        self.files.setdefault(run, logs.File(sandbox, self.path / f"{run}/stdout", self.logger)).write(data)

    def ask(self, run, name, offset, length=0):
        self.meanwhile()
        try:
            found = files.chunk(files.open_below(self.path, [str(run), name]), offset, length)
        except FileNotFoundError:
            return None
        self.read += found["length"]
        return {key: found[key] for key in ("offset", "length", "data") if key in found} if self.former else found

    def text(self, run=0, ended=False):
        return "".join("|" if text is None else text for text in self.log.read(run, ended))


@pytest.mark.parametrize("seed", range(6))
def test_no_line_is_lost_or_repeated_while_the_log_rotates(tmp_path, seed):
    chance, disk = random.Random(seed), Disk(tmp_path, backups=40)
    lines = [b"same\n" if seed % 2 else b"%d\n" % number for number in range(200)]
    left = lines[::-1]

    def write_some():
        for _line in range(min(len(left), chance.choice([0, 0, 0, 1, 2, 15]))):
            disk.write(left.pop())

    disk.meanwhile, text = write_some, ""
    while left:
        text += disk.text()
    assert (text + disk.text(), disk.notes) == (b"".join(lines).decode(), [])


@pytest.mark.parametrize("former", [False, True])
@pytest.mark.parametrize("end", ["", "\n"])
def test_tail_counts_across_pieces_files_and_runs(tmp_path, monkeypatch, end, former):
    monkeypatch.setattr(log_files, "BACKWARDS", 7)
    runs = [[b"a\n", b"\n", b"caf\xe9 and more\n", b"no end"], [b""], [b"b\n", b"c" * 30 + b"\n", b"d" + end.encode()]]
    lines = ["a", "", "caf\ufffd and more", "no end", "b", "c" * 30, "d"]
    disk = Disk(tmp_path, size=10, backups=5, former=former)
    for run, parts in enumerate(runs):
        for part in parts:
            disk.write(part, run)
    for count in range(len(lines) + 2):
        disk.log = log_files.Log(disk.ask, "stdout", disk.notes.append)
        disk.log.seek_tail(2, count)
        text = disk.text(2, ended=True).lstrip("|").replace("||", "\n")
        assert text.splitlines() == lines[max(0, len(lines) - count) :], count


def test_tail_reads_only_the_end(tmp_path):
    disk = Disk(tmp_path, size=2**40)
    disk.write(b"")
    os.truncate(tmp_path / "0/stdout", 2**30)
    disk.write(b"\none\ntwo\n")
    disk.log.seek_tail(0, 2)
    assert disk.text() == "one\ntwo\n"
    assert disk.read <= 2 * log_files.BACKWARDS


@pytest.mark.parametrize("former", [False, True])
def test_a_file_that_is_gone_is_reported(tmp_path, former):
    disk = Disk(tmp_path, size=20, backups=0, former=former)
    disk.write(b"first line\n")
    assert disk.text() == "first line\n"
    disk.write(b"this one is lost\n")
    disk.write(b"new\n" if former else b"new, and longer\n")
    assert disk.text().startswith("new")
    assert disk.notes == ["the log was rotated or truncated, and lines may be missing here"]


def test_a_character_may_be_written_in_two_parts(tmp_path):
    disk = Disk(tmp_path)
    disk.write(b"caf\xc3")
    assert disk.text() == "caf"
    disk.write(b"\xa9\xc3")
    assert (disk.text(), disk.text(ended=True)) == ("é", "\ufffd")
