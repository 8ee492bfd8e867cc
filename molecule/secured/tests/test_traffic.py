# SPDX-License-Identifier: GPL-3.0-or-later
"""What somebody sees who reads all that the machines send to each other."""

from __future__ import annotations

import base64
import contextlib
import socket
import threading

from conftest import (
    CLUSTER,
    JOB,
    KEYS,
    ONE,
    OPERATOR,
    SCHEDULERS,
    SECRETS,
    TWO,
    agents,
    ask,
    await_agents,
    leading_master,
    task,
)

EVERY_PROTOCOL, SO_RCVBUFFORCE = 3, 33  # Python has no names for these
# docs/security.md says so: Mesos' library shows ZooKeeper its password as it is, and people show theirs on Aurora's port 8081.
IN_THE_CLEAR = {"zookeeper_mesos", "zookeeper_aurora", "operator"}


def written(secret: str) -> list[bytes]:
    """A secret as it is, and within a text in base64, where what stands before it moves it by none to two bytes."""
    forms = [secret.encode()]
    for before in range(3):
        text = base64.b64encode(b"-" * before + secret.encode())
        forms.append(text[4 if before else 0 : len(text) // 4 * 4 - 4])
    return forms


@contextlib.contextmanager
def capture():
    """All frames that pass the machines' interfaces on this computer, as a list that grows."""
    frames, ended = [], threading.Event()

    def listen():
        with socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(EVERY_PROTOCOL)) as wire:
            # On a busy computer frames wait for this thread; those that find no room are lost.
            wire.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 1 << 26)
            wire.settimeout(0.5)
            while not ended.is_set():
                with contextlib.suppress(TimeoutError):
                    frames.append(wire.recv(1 << 16))

    listener = threading.Thread(target=listen)
    listener.start()
    try:
        yield frames
    finally:
        ended.set()
        listener.join()


def shown(frames: list[bytes]) -> set[str | int]:
    """The secrets that can be read in what was captured."""
    sent = b"\n".join([*frames])
    secrets = {**SECRETS, **dict(enumerate(KEYS))}
    return {name for name, secret in secrets.items() if any(form in sent for form in written(secret))}


def test_no_password_and_no_key_is_on_the_wire_but_those_that_cannot_be_hidden():
    """While every daemon that others log in to starts anew, and a person restarts a job."""
    known = agents()
    with capture() as frames:
        CLUSTER.machine(TWO).check_output("systemctl restart zookeeper")
        CLUSTER.machine(leading_master()).check_output("systemctl restart mesos-master")
        for name in known:
            CLUSTER.machine(name).check_output("systemctl restart mesos-agent")
        CLUSTER.machine(SCHEDULERS[-1]).check_output("systemctl restart aurora-scheduler")
        # The leading scheduler may just be another one.
        CLUSTER.machine(ONE).check_output(
            f"timeout 90 sh -c 'until aurora job restart --watch-secs=0 {JOB}/0; do sleep 1; done'"
        )
        task()
        await_agents(known)
        # From another machine, as the client may have been on the leader's own.
        ask(SCHEDULERS[-1], 8081, "/scheduler", login=OPERATOR)
        # A daemon that picks ZooKeeper's server on its own machine shows the network nothing. It picks anew when it starts anew.
        for _start in range(10):
            if shown(frames) >= IN_THE_CLEAR:
                break
            CLUSTER.machine(leading_master()).check_output("systemctl restart mesos-master")
            CLUSTER.machine(SCHEDULERS[-1]).check_output("systemctl restart aurora-scheduler")
            task()
            await_agents(known)
    assert shown(frames) == IN_THE_CLEAR
