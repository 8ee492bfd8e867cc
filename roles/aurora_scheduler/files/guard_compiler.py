# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compile SchedulerGuard.java against the jars of an installed scheduler.

Run as a program, with the arguments JAVA SCRIPT..., it keeps the classes for the next start of the scheduler that the first usable script starts.
"""

from __future__ import annotations

import glob
import hashlib
import os
import shutil
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path

SOURCE = Path(__file__).resolve().with_name("SchedulerGuard.java")
KEPT = Path(os.environ.get("GUARD_CLASSES") or SOURCE.parents[1] / "guard")
TIMEOUT = 180
SHOWN_LINES = 6
# The scheduler's Guice cannot read classes for a later Java.
OPTIONS = ("-source", "8", "-target", "8", "-proc:none", "-nowarn", "-Xlint:-options")


class CompileError(Exception):
    """Why there are no classes."""


def list_jars(class_path: str) -> list[str]:
    """Return the real paths of the jars on a class path. An entry such as lib/* means all jars of a directory."""
    paths = []
    for entry in class_path.split(os.pathsep):
        paths += sorted(glob.glob(glob.escape(entry[:-1]) + "*.jar")) if entry.endswith("*") else [entry]
    return [os.path.realpath(path) for path in paths if os.path.isfile(path)]


def locate_kept_classes(jars: list[str]) -> Path:
    """Return the jar for the classes. Its name changes with the source and with each jar, so no release gets another's classes."""
    digest = hashlib.sha256(SOURCE.read_bytes())
    for jar in sorted(jars):
        status = os.stat(jar)
        digest.update(repr((jar, status.st_size, status.st_mtime_ns)).encode())
    return KEPT / f"{digest.hexdigest()[:16]}.jar"


def find_compiler(java: str) -> list[str]:
    """Return the command of the compiler that belongs to a Java. Debian's runtimes have no javac, but they contain its module."""
    javac = Path(shutil.which(java) or java).resolve().with_name("javac")
    if javac.is_file():
        return [str(javac), "-J-XX:TieredStopAtLevel=1"]
    return [java, "-XX:TieredStopAtLevel=1", "-m", "jdk.compiler/com.sun.tools.javac.Main"]


def compile_guard(java: str, jars: list[str], directory: str) -> None:
    """Write the classes to a directory, or raise CompileError."""
    if not jars:
        raise CompileError("the scheduler's jars were not found")
    command = [*find_compiler(java), *OPTIONS, "-classpath", os.pathsep.join(jars), "-d", directory, str(SOURCE)]
    # The scheduler's options for Java may reserve its memory or open its ports.
    environment = {"PATH": os.environ.get("PATH", os.defpath)}
    try:
        done = subprocess.run(
            command, env=environment, capture_output=True, text=True, errors="replace", timeout=TIMEOUT, check=False
        )
    except subprocess.TimeoutExpired:
        raise CompileError(f"the compiler did not finish within {TIMEOUT} s") from None
    except OSError as error:
        raise CompileError(f"cannot run {command[0]}: {error.strerror}") from None
    if done.returncode:
        lines = (done.stderr + done.stdout).strip().splitlines()[:SHOWN_LINES]
        raise CompileError("\n".join(lines) or f"the compiler ended with status {done.returncode}")


def keep_classes(java: str, scripts: list[str]) -> None:
    """Compile against the directory lib of the first script that has one, and remove the classes for other releases."""
    found = [list_jars(f"{Path(script).resolve().parent.parent}/lib/*") for script in scripts]
    jars = next(filter(None, found), [])
    classes = locate_kept_classes(jars)
    if zipfile.is_zipfile(classes):  # a power cut may have emptied it
        return
    os.umask(0o022)
    KEPT.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=KEPT) as work:
        new = Path(work, "classes")
        new.mkdir()
        compile_guard(java, jars, str(new))
        os.replace(shutil.make_archive(str(new), "zip", new), classes)
    for other in KEPT.iterdir():
        if other.is_dir():  # of an earlier version, or of an interrupted run
            shutil.rmtree(other)
        elif other != classes:
            other.unlink()


if __name__ == "__main__":
    try:
        keep_classes(sys.argv[1], sys.argv[2:])
    except CompileError as problem:
        sys.exit(str(problem))
