# SPDX-License-Identifier: GPL-3.0-or-later
"""The agent that ends a JVM with its main thread, so that systemd starts a scheduler again that has given up."""

import contextlib
import signal
import subprocess

import pytest


@pytest.fixture
def start(root, java_classes):
    """Starts a program of MainEnds.java; its first line says that it is ready."""
    with contextlib.ExitStack() as running:

        def start(what):
            agent = f"-agentpath:{root}/usr/lib/mesos/libend-with-main.so"
            command = ["java", "-Xmx64m", "-Xcheck:jni", agent, "-cp", java_classes, "MainEnds", what]
            pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
            process = running.enter_context(subprocess.Popen(command, **pipes, text=True))
            running.callback(process.kill)
            assert process.stdout.readline() == "ready\n", process.stderr.read()
            return process

        yield start


def end(process):
    """Exit status, and what the program said; its standard input stays open, or nothing would keep it alive."""
    process.wait(50)
    return process.returncode, process.stdout.read(), process.stderr.read()


SAID = "end-with-main: the main thread has ended and others have not; the JVM ends with status 1\n"


def test_a_jvm_ends_with_its_main_thread_and_not_before(start):
    lives, throws, returns = start("lives"), start("throws"), start("returns")
    status, output, errors = end(throws)
    assert (status, output) == (1, "hook\n")
    assert "IllegalStateException: on purpose" in errors
    assert errors.endswith(SAID)
    assert end(returns) == (1, "hook\n", SAID)
    assert lives.poll() is None
    lives.stdin.close()
    assert end(lives) == (0, "hook\n", "")


def test_an_orderly_end_keeps_its_status_however_long_it_takes(start):
    assert end(start("orderly")) == (0, "hook\n", "")


def test_a_signal_ends_it_as_ever(start):
    process = start("lives")
    process.send_signal(signal.SIGTERM)
    assert end(process) == (143, "hook\n", "")


def test_the_agent_needs_nothing_that_may_be_missing(root):
    """A scheduler that lacks a library ends at once, and that is when the agent is wanted."""
    agent = root / "usr/lib/mesos/libend-with-main.so"
    output = subprocess.run(["readelf", "-d", agent], check=True, capture_output=True, text=True).stdout
    assert [line.split()[-1] for line in output.splitlines() if "(NEEDED)" in line] == ["[libc.so.6]"]
