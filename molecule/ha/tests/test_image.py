# SPDX-License-Identifier: GPL-3.0-or-later
"""instances_local_packages of the inventory: the machines start from a copy of the image that has these packages."""

from __future__ import annotations

import subprocess
from pathlib import Path

from conftest import NAMES, THREE


def has_java(image: Path) -> bool:
    command = ["dpkg-query", f"--root={image}", "--show", "--showformat=${db:Status-Status}", "default-jre-headless"]
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout == "installed"


def test_the_packages_are_in_one_copy_and_not_in_the_shared_image():
    [copy] = {(THREE.state / "machines" / name / "image").resolve() for name in NAMES}
    shared = copy.with_name(copy.name.rpartition("-")[0])
    assert has_java(copy)
    assert (shared / "var/lib/dpkg/status").exists()
    assert not has_java(shared)
    assert not (copy / "usr/sbin/policy-rc.d").exists(), "packages could not start their daemons"
