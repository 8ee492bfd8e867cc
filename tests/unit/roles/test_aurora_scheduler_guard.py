# SPDX-License-Identifier: GPL-3.0-or-later
"""How the guard is compiled and loaded, with a script in the place of Java. The scenario `aurora` tests the guard in the upstream scheduler."""

from __future__ import annotations

import shutil
import stat
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest

ROLE = Path(__file__).parents[3] / "roles/aurora_scheduler"
GUARD = "-thrift_method_interceptor_modules=aurora.cluster.SchedulerGuard"
LOGINS = "-shiro_ini_path=/etc/aurora-cluster/aurora-scheduler-shiro.ini"
GUARDED_LOGINS = "-shiro_ini_path=/etc/aurora-cluster/aurora-scheduler-shiro-guarded.ini"
# As a compiler, it copies the jar, so a class shows which release it is for.
JAVA = """#!/bin/sh
case "$*" in *SchedulerGuard.java) ;; *) printf '%s\\n' "$@"; exit;; esac
echo "options:$JAVA_TOOL_OPTIONS" >>"$0.compiled"
while [ "$1" != -classpath ]; do shift; done
if grep -q fork "$2"; then echo "error: cannot find symbol" >&2; exit 1; fi
cp "$2" "$4/Guard.class"
"""


def read_class(entry: str | Path) -> str:
    return ((Path if Path(entry).is_dir() else zipfile.Path)(entry) / "Guard.class").read_text()


class Machine:
    def __init__(self, root: Path) -> None:
        self.root, self.jar, self.java = root, root / "aurora/lib/aurora.jar", root / "jre/bin/java"
        self.environment: dict[str, str] = {}
        shutil.copytree(ROLE / "files", root / "starter/bin")
        for path, text in ((self.jar, "first"), (self.java, JAVA), (root / "aurora/bin/aurora-scheduler", "")):
            path.parent.mkdir(parents=True)
            path.write_text(text)
        self.java.chmod(0o755)
        (root / "link").symlink_to("aurora/bin/aurora-scheduler")  # as in the makers' package

    def run(self, program: str, *arguments: object) -> subprocess.CompletedProcess:
        environment = {
            "AURORA_JAVA_HOME": str(self.root / "jre"),
            "TMPDIR": str(self.root),
            "JAVA_TOOL_OPTIONS": "-Xms8g",
            "PATH": "/usr/bin:/bin",
            **self.environment,
        }
        command = [sys.executable, "-IB", self.root / "starter/bin" / program, *arguments]
        return subprocess.run(command, env=environment, capture_output=True, text=True, check=False, umask=0o077)

    def compile(self) -> subprocess.CompletedProcess:
        return self.run("guard_compiler.py", self.java, self.root / "own/bin/wrapper", self.root / "link")

    def start(self, *flags: str) -> tuple[str, list[str], str]:
        """Return the guard's class, the scheduler's flags, and the log."""
        done = self.run("start_java.py", "-classpath", self.jar, "Main", "-http_port=1", *flags)
        _option, class_path, _main, _port, *given = done.stdout.splitlines()
        *added, own = class_path.split(":")
        assert own == str(self.jar)
        return "".join(map(read_class, added)), given, done.stderr

    def list_compilations(self) -> list[str]:
        return self.java.with_suffix(".compiled").read_text().splitlines()


@pytest.fixture
def machine(tmp_path):
    return Machine(tmp_path)


def test_the_guard_is_compiled_once_and_comes_with_the_rights_of_members(machine):
    assert (machine.compile().returncode, machine.compile().returncode) == (0, 0)
    own = "-thrift_method_interceptor_modules=org.example.Own"
    assert machine.start(own, LOGINS) == ("first", [own, GUARDED_LOGINS, GUARD], "")
    assert machine.list_compilations() == ["options:"]
    [kept] = (machine.root / "starter/guard").iterdir()
    assert [stat.S_IMODE(path.stat().st_mode) for path in (kept, kept.parent)] == [0o644, 0o755]


def test_logins_of_the_user_stay(machine):
    assert machine.start("-shiro_ini_path=/etc/own.ini")[1] == ["-shiro_ini_path=/etc/own.ini", GUARD]


def test_another_release_never_gets_the_former_classes(machine):
    machine.compile()
    machine.jar.write_text("second")
    assert machine.start()[0] == "second"
    machine.compile()
    assert [read_class(path) for path in machine.root.glob("starter/guard/*")] == ["second"]


def test_a_scheduler_that_loses_the_guard_loses_the_rights_of_members(machine):
    machine.compile()
    machine.jar.write_text("a fork")
    failed = machine.compile()
    assert (failed.returncode, failed.stderr) == (1, "error: cannot find symbol\n")
    assert machine.start(LOGINS) == ("", [LOGINS], "The scheduler starts without the guard: " + failed.stderr)


def test_a_secured_scheduler_does_not_start_without_the_guard(machine):
    machine.jar.write_text("a fork")
    machine.environment["AURORA_GUARD"] = "required"
    done = machine.run("start_java.py", "-classpath", machine.jar, "Main", "-http_port=1", LOGINS)
    assert (done.returncode, done.stdout) == (1, "")
    assert done.stderr.startswith("The scheduler does not start without the guard.")


def test_the_compiled_guard_loads_where_nothing_can_be_written(machine):
    machine.compile()
    starter = machine.root / "starter/bin/start_java.py"
    command = [
        "prlimit",
        "--fsize=0",
        sys.executable,
        "-IB",
        starter,
        "-classpath",
        machine.jar,
        "Main",
        "-http_port=1",
    ]
    environment = {"AURORA_JAVA_HOME": str(machine.root / "jre"), "PATH": "/usr/bin:/bin"}
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=True)
    assert (done.stdout.splitlines()[-1], done.stderr) == (GUARD, "")


def test_classes_that_a_power_cut_has_emptied_are_compiled_again(machine):
    machine.compile()
    [kept] = (machine.root / "starter/guard").iterdir()
    kept.write_text("")
    assert machine.start()[0] == "first"
    machine.compile()
    assert read_class(kept) == "first"


def test_missing_jars_and_a_missing_java_are_told(machine):
    machine.java.unlink()
    assert machine.compile().stderr == f"cannot run {machine.java}: No such file or directory\n"
    machine.jar.unlink()
    assert machine.compile().stderr == "the scheduler's jars were not found\n"


@pytest.mark.parametrize("rest", [["-jar", "all.jar", "-http_port=1", LOGINS], ["RecoveryTool", "-from=BACKUP"]])
def test_a_command_that_cannot_take_the_guard_is_left_alone(machine, rest):
    arguments = ["-cp", str(machine.jar), *rest]
    assert machine.run("start_java.py", *arguments).stdout.splitlines() == arguments
