# SPDX-License-Identifier: GPL-3.0-or-later
"""The Java API on the package's libmesos.so, in the programs of java/: schedulers, and a replicated log."""

from __future__ import annotations

import contextlib
import os
import pathlib
import resource
import signal
import subprocess

import pytest
from conftest import HERE, Cluster, clean_environment, wait_for


class Program:
    """A Java program with the library, found as in /usr/lib; one that misuses the JVM's native interface is stopped."""

    def __init__(self, root, classes, directory, name, *arguments, checked=True, **settings):
        self.errors = directory / f"{name}.err"
        quick = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"]
        command = ["java", "-Xmx256m", *quick, f"-Djava.library.path={root}/usr/lib"]
        if checked:
            command.append("-Xcheck:jni")
        with open(self.errors, "ab") as errors:
            self.process = subprocess.Popen(
                [*command, "-cp", classes, *map(str, arguments)],
                env={**clean_environment(), **settings},
                text=True,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=errors,
            )

    def __iter__(self):
        """What it prints; shown by pytest if the test fails."""
        for line in self.process.stdout:
            print(line, end="")
            assert not line.startswith(("WARNING", "FATAL")), line  # what -Xcheck:jni finds
            yield line.rstrip("\n")

    def end(self) -> tuple[int, list[str]]:
        lines = list(self)
        status = self.process.wait(50)
        print(self.errors.read_text(errors="replace")[-5000:])
        return status, lines

    def ask(self, order: str) -> str:
        print(order, file=self.process.stdin, flush=True)
        return next(iter(self))

    def kill(self) -> None:
        with self.process:
            self.process.kill()


@pytest.fixture
def program(root, java_classes, tmp_path):
    with contextlib.ExitStack() as running:

        def start(name, *arguments, **settings):
            started = Program(root, java_classes, tmp_path, name, *arguments, **settings)
            running.callback(started.kill)
            return started

        yield start


@pytest.fixture
def framework(program, cluster):
    return lambda story, *more, **settings: program(
        story, "Framework", cluster.master_address, story, *more, **settings
    )


def test_a_scheduler_does_all_that_the_api_has(framework):
    """Registers, launches, acknowledges, kills, reconciles, suppresses and revives offers, fails over."""
    status, lines = framework("story").end()
    assert (status, lines[-1][-4:]) == (0, "done")
    assert any("survivor is TASK_RUNNING" in line for line in lines)


def test_an_exception_in_a_callback_aborts_the_driver(framework):
    program = framework("throw")
    assert program.end()[0] == 0
    assert "IllegalStateException: on purpose" in program.errors.read_text()


def test_a_program_ends_while_its_driver_runs(framework):
    assert framework("leave").end()[0] == 7


def test_an_address_that_cannot_be_used_is_an_exception(framework):
    """The library by itself would end the JVM, and none of Java's shutdown hooks would run."""
    program = framework("story", LIBPROCESS_IP="192.0.2.1")  # an address that no computer has
    assert program.end()[0] == 1
    assert "IllegalStateException: starting libprocess (see LIBPROCESS_IP" in program.errors.read_text()


@pytest.mark.slow
def test_a_busy_scheduler_needs_no_more_memory_with_time(framework):
    """A new driver every 10 seconds, all offers taken, a minute long."""
    program = framework("busy", 60, checked=False)
    sizes = [int(line.split(" KiB")[0].split()[-1]) for line in program if " KiB" in line]
    assert program.end()[0] == 0
    assert len(sizes) >= 4
    assert max(sizes[2:]) < 1.2 * sizes[1], sizes


@pytest.mark.slow
def test_messages_and_losses_reach_the_scheduler(root, program, zookeeper, tmp_path):
    """An executor's messages and its end; a master that restarts; an agent that goes."""
    with contextlib.ExitStack() as running:
        cluster = Cluster(root, tmp_path, zookeeper)
        running.callback(cluster.stop)
        cluster.start_master()
        cluster.start_agent()
        events = program("events", "Framework", cluster.masters, "events", f"python3 {HERE}/java/echo_executor.py")
        for line in events:
            if line == "test: restart the master":
                cluster.master.stop()
                cluster.start_master()
            if line == "test: stop the agent":
                cluster.agent.stop(signal.SIGUSR1)  # which says that it does not come back
        assert events.end()[0] == 0


def initialize(root: pathlib.Path, directory: pathlib.Path) -> pathlib.Path:
    command = [root / "usr/bin/mesos-log", "initialize", f"--path={directory}"]
    subprocess.run(command, check=True, capture_output=True, env=clean_environment())
    return directory


def shared(follower: Program, writer: Program) -> str:
    """The entries that both have: catching up leaves the newest one to the writer."""
    position = follower.ask("catchup").split()[1]
    entries = follower.ask(f"read {position}")
    assert writer.ask(f"read {position}") == entries
    return entries


def test_three_replicas_keep_a_log(root, program, zookeeper, tmp_path):
    def start(name):
        return program(name, "ReplicatedLog", tmp_path / name, zookeeper, f"/log_{os.getpid()}")

    a, b, c = (start(initialize(root, tmp_path / name).name) for name in "abc")
    assert a.ask("elect") == "elected"
    assert a.ask("append first 100").startswith("Position")
    assert shared(b, a).startswith("99 entries from first0 to first98")

    assert a.ask("append interrupted 1000000") == "100 are there"
    a.kill()
    assert b.ask("elect") == "elected"
    b.ask("append second 10")
    assert " from first0 to second8," in shared(c, b)
    again = start("a")
    assert " from first0 to second8," in shared(again, b)

    assert c.ask("elect") == "elected"
    assert b.ask("append late 1") == "WriterFailedException: another writer has taken over"
    position = c.ask("append third 1")
    assert c.ask(f"truncate {position.split()[1]}").startswith("Position")
    assert c.ask("read").startswith("1 entries from third0 to third0")
    c.ask("append fourth 2")
    assert shared(again, c).startswith("2 entries from third0 to fourth0")

    again.kill()
    b.kill()
    assert c.ask("append alone 1") == "TimeoutException: no answer from the replicated log in time"
    c.process.stdin.close()
    assert c.end() == (0, [])


def test_a_replica_ends_at_a_failed_write_and_recovers(root, program, zookeeper, tmp_path):
    def start(name):
        return program(name, "ReplicatedLog", tmp_path / name, zookeeper, f"/full_{os.getpid()}")

    a, b = (start(initialize(root, tmp_path / name).name) for name in "ab")
    assert a.ask("elect") == "elected"
    assert a.ask("append first 5").startswith("Position")
    [file] = (tmp_path / "b").glob("*.log")
    resource.prlimit(b.process.pid, resource.RLIMIT_FSIZE, (file.stat().st_size + 10, resource.RLIM_INFINITY))
    assert a.ask("append torn 1").startswith("TimeoutException")
    assert b.process.wait(30) == 1
    assert start("b").ask("elect") == "elected"


def test_a_replica_ends_at_a_failed_deletion_and_recovers(root, program, zookeeper, tmp_path):
    def start(name):
        node = f"/deletion_{os.getpid()}"
        return program(name, "ReplicatedLog", tmp_path / name, zookeeper, node, GLOG_minloglevel="2")  # only errors

    a, b = (start(initialize(root, tmp_path / name).name) for name in "ab")
    assert a.ask("elect") == "elected"
    last = a.ask("append first 100").split()[1]
    [file] = (tmp_path / "b").glob("*.log")
    room = 600  # bytes: enough for the truncation, but not for the deletion of 100 keys
    os.truncate(b.errors, 0)  # the limit applies to this file too
    resource.prlimit(b.process.pid, resource.RLIMIT_FSIZE, (file.stat().st_size + room, resource.RLIM_INFINITY))
    assert a.ask(f"truncate {last}").startswith("Position")
    wait_for("the deletion fails", lambda: "batch delete failure" in b.errors.read_text())
    assert b.process.wait(30) == 1
    again = start("b")
    assert again.ask("elect") == "elected"
    assert again.ask("read").startswith("1 entries from first99 to first99")


def test_a_log_can_be_let_go_and_opened_again(root, program, tmp_path):
    """Without ZooKeeper; Java finalizes log, reader and writer in any order."""
    status, lines = program("alone", "ReplicatedLog", initialize(root, tmp_path / "alone")).end()
    assert (status, lines) == (0, [f"{count} entries" for count in range(1, 11)])
