# SPDX-License-Identifier: GPL-3.0-or-later
"""What the measurements without machines share: Aurora's programs as users get them, a certificate, and processor time."""

from __future__ import annotations

import subprocess
import sys
import time
from pathlib import Path

AURORA = Path(__file__).parents[2] / "embedded/aurora"


def install_programs(source: Path, root: Path) -> Path:
    """Build Aurora's packages from a source tree, unpack them into root, and compile them as their installation does."""
    root.mkdir(exist_ok=True)
    subprocess.run([sys.executable, source / "build.py", root], check=True, stdout=subprocess.DEVNULL)
    for package in root.glob("*.deb"):
        subprocess.run(["dpkg-deb", "-x", package, root], check=True)
    if (source / "aurora/common/bytecode.py").exists():  # 1.0.0 has no byte code
        programs = [root / "usr/sbin/aurora-scheduler", *(root / "usr/share/aurora/bin").iterdir()]
        compiler = ["/usr/bin/python3", "-P", "-m", "aurora.common.bytecode"]
        subprocess.run([*compiler, *programs], env={"PYTHONPATH": str(programs[0])}, check=True)
    return root


def install_release(commit: str, base: Path) -> Path:
    base.mkdir()
    archive = subprocess.run(["git", "archive", commit], cwd=AURORA.parents[1], stdout=subprocess.PIPE, check=True)
    subprocess.run(["tar", "--extract", "--directory", base], input=archive.stdout, check=True)
    return install_programs(base / "embedded/aurora", base / "root")


def write_certificate(path: Path) -> None:
    """Write a key and a certificate for 127.0.0.2 into one file."""
    command = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
    names = ["-subj", "/CN=bench", "-addext", "subjectAltName=IP:127.0.0.2"]
    path.write_bytes(subprocess.run([*command, *names, "-keyout", "-"], check=True, capture_output=True).stdout)


def read_processor_time(pid: int) -> float:
    return time.clock_gettime((~pid << 3) | 2)  # how Linux numbers the clock of another process
