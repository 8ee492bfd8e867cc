# SPDX-License-Identifier: GPL-3.0-or-later
"""Positions in rotated logs: the executor's writer and the observer's reader, with writes between any two requests."""

import errno
import os
import pwd
import random

import pytest
from aurora.common import log_files
from aurora.common.sandbox_files import open_below
from aurora.executor import job, mesos_quota
from aurora.executor.log_files import Log, LogFiles
from aurora.observer import files


class Disk:
    def __init__(self, path, size=50, backups=1000, former=False, room=2**50, quota=False):
        self.path, self.former, self.notes, self.read, self.meanwhile = path, former, [], 0, lambda: None
        self.policy = job.RotatePolicy(size, backups) if size else None
        self.all = LogFiles(path, pwd.getpwuid(os.geteuid()), room, quota)
        self.files, self.log = {}, log_files.Log(self.ask, "stdout", self.notes.append)

    def write(self, data, run=0):
        if run - 1 in self.files:
            self.files[run - 1].close()
        self.files.setdefault(run, Log(self.all, self.path / f"{run}/stdout", self.policy)).write(data)

    def ask(self, run, name, offset, length=0):
        self.meanwhile()
        try:
            found = files.chunk(open_below(self.path, [str(run), name]), offset, length)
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


ROOM = 2**20
DROP_NOTE = "the oldest output was dropped, to keep the task within its disk"


def number_lines(first, count):
    return "".join(f"{number:099}\n" for number in range(first, first + count))


def measure(path):
    return sum(file.stat().st_size for file in path.rglob("std*"))


@pytest.mark.parametrize("size", [0, 30_000, 400_000, 100 * ROOM], ids="log_size={}".format)
@pytest.mark.parametrize("quota", [False, True], ids="quota={}".format)
def test_logs_keep_their_newest_lines_within_the_room_and_a_follower_misses_none(tmp_path, size, quota):
    chance, disk = random.Random(size), Disk(tmp_path, size, room=ROOM, quota=quota)
    written, followed, run = "", "", 0
    while len(written) < 5 * ROOM:
        run += chance.random() < 0.02
        lines = number_lines(len(written) // 100, chance.randint(1, 500))
        disk.write(lines.encode(), run)
        written += lines
        followed += disk.text(run)
        assert measure(tmp_path) <= ROOM
    assert (followed.replace("|", "") == written, disk.notes) == (True, [])
    disk.log = log_files.Log(disk.ask, "stdout", disk.notes.append)
    kept = disk.text(run).replace("|", "")
    assert (written.endswith(kept), len(kept) > ROOM / 2, disk.notes) == (True, True, [DROP_NOTE])


@pytest.mark.parametrize(("size", "blocks", "sizes"), [(0, 104, [1_040_000]), (450_000, 224, [440_000, 450_000])])
def test_logs_that_fit_keep_their_files(tmp_path, size, blocks, sizes):
    disk = Disk(tmp_path, size, backups=1, room=ROOM)
    for _block in range(blocks):
        disk.write(number_lines(0, 100).encode())
    assert [file.stat().st_size for file in sorted(tmp_path.glob("0/*"))] == sizes


def test_first_trim_keeps_the_newest_half_and_a_follower_keeps_its_place(tmp_path):
    disk = Disk(tmp_path, 0, room=ROOM)
    disk.write(number_lines(0, 10_400).encode())
    disk.text()
    for number in range(10_400, 10_500):
        disk.write(number_lines(number, 1).encode())
    assert (disk.text(), disk.notes) == (number_lines(10_400, 100), [])
    older, newer = ((tmp_path / "0" / name).read_text() for name in ("stdout.1", "stdout"))
    count = len(older + newer) // 100
    assert (older + newer == number_lines(10_500 - count, count), round(len(older) / ROOM, 1)) == (True, 0.5)


def test_first_trim_keeps_the_end_of_each_busy_log(tmp_path):
    room = Disk(tmp_path, room=ROOM).all
    logs = [Log(room, tmp_path / name / "stdout", None) for name in "abcd"]
    for log in logs * 27:
        log.write(number_lines(0, 100).encode())
    assert [round(measure(log.path.parent) / ROOM * 8) for log in logs] == [1] * 4


def test_log_is_dropped_if_its_end_cannot_be_copied(tmp_path, monkeypatch):
    def refuse(*_arguments):
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr(os, "sendfile", refuse)
    disk = Disk(tmp_path, 0, room=ROOM)
    disk.write(number_lines(0, 11_000).encode())
    disk.write(b"next\n")
    assert (disk.text(), sorted(os.listdir(tmp_path / "0"))) == ("next\n", ["stdout", "stdout.dropped"])


@pytest.mark.parametrize(
    ("flag", "isolation", "is_early"),
    [("true", "posix/cpu,disk/du", True), ("false", "disk/du", False), ("true", "posix/cpu", False)],
)
def test_logs_keep_clear_of_a_quota_that_mesos_enforces(tmp_path, monkeypatch, flag, isolation, is_early):
    settings = tmp_path / "settings"
    settings.write_text(f'MESOS_ENFORCE_CONTAINER_DISK_QUOTA="{flag}"\nMESOS_ISOLATION="{isolation}"\n')
    monkeypatch.setattr(mesos_quota, "SETTINGS", [tmp_path / "absent", settings])
    disk = Disk(tmp_path, 0, room=ROOM, quota=mesos_quota.is_enforced())
    for lines, name in ((7500, "stdout.1"), (2200, "stdout.dropped")):
        disk.write(number_lines(0, lines).encode())
        assert (tmp_path / "0" / name).exists() == is_early


@pytest.mark.parametrize(("flag", "is_enforced"), [("1", True), ("false", False)])
def test_flags_of_the_quota_may_be_in_files(tmp_path, monkeypatch, flag, is_enforced):
    lines = []
    for name, value in {"ENFORCE_CONTAINER_DISK_QUOTA": flag, "ISOLATION": "disk/du"}.items():
        (tmp_path / name).write_text(value)
        lines.append(f'MESOS_{name}="file://{tmp_path / name}"')
    (tmp_path / "settings").write_text("\n".join(lines))
    monkeypatch.setattr(mesos_quota, "SETTINGS", [tmp_path / "settings"])
    assert mesos_quota.is_enforced() == is_enforced


def test_log_keeps_its_end_when_other_files_take_its_room(tmp_path):
    disk = Disk(tmp_path, 0, room=10 * ROOM)
    disk.write(number_lines(0, 20_000).encode())
    disk.all.set_room(ROOM)
    disk.write(b"next\n")
    disk.log.seek_tail(0, 3)
    assert (disk.text(), disk.notes, measure(tmp_path) < ROOM) == (number_lines(19_998, 2) + "next\n", [], True)
    disk.log.seek_tail(0, 20_000)
    assert disk.notes == [DROP_NOTE]


def test_busy_log_does_not_erase_a_rare_error(tmp_path):
    disk = Disk(tmp_path, 0, room=ROOM)
    Log(disk.all, tmp_path / "0/stderr", None).write(b"error\n")
    for _block in range(60):
        disk.write(number_lines(0, 500).encode())
    assert ((tmp_path / "0/stderr").read_text(), measure(tmp_path) < ROOM) == ("error\n", True)


def test_trimming_spares_other_files_and_follows_no_link(tmp_path):
    disk = Disk(tmp_path, 0, room=ROOM)
    for run in range(3):
        disk.write(b"old\n", run)
    (tmp_path / "0").rename(tmp_path / "moved")
    (tmp_path / "0").symlink_to("moved")
    (tmp_path / "data").write_text("data")
    (tmp_path / "1/stdout").unlink()
    (tmp_path / "1/stdout").symlink_to(tmp_path / "data")
    (tmp_path / "2/stdout.1").write_text("the task's own")
    for _block in range(60):
        disk.write(b"x" * 50_000, 2)
    assert [(tmp_path / f"{run}/stdout").read_text() for run in (0, 1)] == ["old\n", "data"]
    assert "the task's own" in [file.read_text() for file in tmp_path.glob("2/*")]
    assert measure(tmp_path) < ROOM
