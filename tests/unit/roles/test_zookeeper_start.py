# SPDX-License-Identifier: GPL-3.0-or-later
"""Only the releases of ZooKeeper that need it leave their FIPS mode in a secured ensemble."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest

SCRIPT = Path(__file__).parents[3] / "roles/zookeeper/files/start-secured.sh"
OPTIONS = ["-Dzookeeper.fips-mode=false", "-Dzookeeper.ssl.quorum.clientHostnameVerification=false"]


def start(directory: Path, classpath: str, tell_version: str) -> list[str]:
    """Return the arguments of the server's Java."""
    java = directory / "java"
    java.write_text(f'#!/bin/sh\nif [ "$1" = -cp ]; then {tell_version}; else printf "%s\\n" "$@"; fi\n')
    java.chmod(0o755)
    return subprocess.check_output(["sh", SCRIPT, classpath, java, "-Da=b c", "/lib/*"], text=True).splitlines()


@pytest.mark.parametrize(
    ("version", "options"),
    [("3.8.0", []), ("3.8.12", []), ("3.9.3", []), ("3.9.4", OPTIONS), ("3.9.10", OPTIONS), ("3.10.0", OPTIONS)],
)
def test_the_options_follow_the_release(tmp_path, version, options):
    said = f"echo 'Apache ZooKeeper, version {version} 2024-10-17 23:21 UTC'"
    assert start(tmp_path, "/lib/*", said) == [*options, "-Da=b c", "/lib/*"]


@pytest.mark.system
def test_debian_s_server_tells_its_release(tmp_path):
    [jar] = Path("/usr/share/java").glob("zookeeper-[0-9]*.jar")
    release = [int(part) for part in jar.stem.removeprefix("zookeeper-").split(".")]
    assert (OPTIONS[0] in start(tmp_path, str(jar), 'java "$@"')) == (release >= [3, 9, 4])
