# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a machine has to reboot, what its daemons still use, and whether there is room for its updates."""

from __future__ import annotations

import mmap
import os

from ansible_collections.aurora.cluster.plugins.module_utils._updates import reasons, room

RUNNING = "#1 SMP PREEMPT_DYNAMIC Debian 6.1.137-1 (2025-05-07)"


def newer(one: str, two: str) -> bool:
    return one > two


def test_a_newer_kernel_is_a_reason():
    images = {"linux-image-6.1.0-37-amd64": "6.1.137-1", "linux-image-6.1.0-40-amd64": "6.1.153-1"}
    assert reasons.kernel(RUNNING, images, newer) == "kernel 6.1.153-1 is installed, but 6.1.137-1 is running"
    assert reasons.kernel(RUNNING, {"linux-image-6.1.0-37-amd64": "6.1.137-1"}, newer) == ""
    assert reasons.kernel("#1 SMP my own", images, newer) == ""  # nobody can tell


def test_a_newer_kernel_of_ubuntu_is_a_reason():
    images = ["linux-image-6.8.0-45-generic", "linux-image-6.8.0-47-generic", "linux-image-6.8.0-99-aws"]
    said = reasons.find_ubuntu_kernel("6.8.0-45-generic", images, newer)
    assert said == "kernel 6.8.0-47 is installed, but 6.8.0-45 is running"
    assert reasons.find_ubuntu_kernel("6.8.0-47-generic", images, newer) == ""


def test_packages_ask_for_a_reboot(tmp_path):
    assert reasons.required(str(tmp_path)) == ""
    (tmp_path / "run").mkdir()
    (tmp_path / "run/reboot-required").touch()
    assert reasons.required(str(tmp_path)) == "/run/reboot-required exists"
    (tmp_path / "run/reboot-required.pkgs").write_text("libc6\ndbus\nlibc6\n")
    assert reasons.required(str(tmp_path)) == "reboot required by dbus, libc6"


def test_replaced_files_are_those_of_programs(tmp_path, monkeypatch):
    """The kernel itself says that a file which a process uses was deleted."""
    library, log, kept = (tmp_path / name for name in ("lib.so", "log", "kept.jar"))
    for file in (library, log, kept):
        file.write_bytes(b"x" * 4096)
    monkeypatch.setattr(reasons, "PROGRAMS", (str(library), str(kept)))
    with open(log, "rb"), open(kept, "rb"), open(library, "rb") as stream:
        mapped = mmap.mmap(stream.fileno(), 0, prot=mmap.PROT_READ)
        assert reasons.replaced(os.getpid()) == []
        library.unlink()
        log.unlink()
        assert reasons.replaced(os.getpid()) == [str(library)]
        mapped.close()


def test_a_new_kernel_needs_room_in_boot():
    needs = {"download": 100, "installed": 50}
    kernel = [{"name": "linux-image-6.1.0-40-amd64"}]
    assert room.needed(needs, kernel, [8, 60]) == {"/var/cache/apt/archives": 100, "/usr": 250, "/boot": 120}
    assert "/boot" not in room.needed(needs, [{"name": "linux-image-amd64"}], [8, 60])


def test_a_full_file_system_is_named():
    [sentence] = room.lacking({"download": 10**15, "installed": 0}, [])[:1]
    assert "but only" in sentence
    assert room.lacking({"download": 0, "installed": 0}, []) == []
