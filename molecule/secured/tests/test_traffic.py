# SPDX-License-Identifier: GPL-3.0-or-later
"""The passwords in the traffic of the machines, from prepare.yml to the last test. conftest.py lets these tests run last."""

from __future__ import annotations

import contextlib
import hashlib
import itertools
import re
import secrets

import pytest
from conftest import (
    CLUSTER,
    JOB,
    NAMES,
    ONE,
    PASSWORDS,
    SCHEDULERS,
    SECRETS_DIRECTORY,
    TWO,
    WATCHER,
    agents,
    ask,
    await_agents,
    leading_master,
    task,
)
from leaders import wait_for
from traffic import Way, find_passwords, list_passwords

# Files with the logins for ZooKeeper.
DEPLOYED = {"mesos-master-zk": rb"zk://mesos:(.*)@", "credentials.json": rb'"executors": "(.*)"'}
# Sends a made-up login to each address, in two packets that part in the middle of the password.
SEND_DECOY = """
import base64, socket, sys
login = base64.b64encode(b"decoy:" + sys.argv[1].encode())
for address in sys.argv[2:]:
    with socket.create_connection((address, 8081), timeout=60) as connection:
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        connection.sendall(b"GET /health HTTP/1.0\\r\\nAuthorization: Basic " + login[:24])
        connection.sendall(login[24:] + b"\\r\\n\\r\\n")
        connection.recv(1)
"""


def answers(name: str, path: str) -> bool:
    with contextlib.suppress(OSError):  # it may be down
        return ask(name, 8081, path)[0] == 200
    return False


def find_leader() -> str:
    return wait_for("a leading scheduler", lambda: [name for name in SCHEDULERS if answers(name, "/leaderhealth")])[0]


def describe(found: set[tuple[str, Way]]) -> str:
    names = {address: name for name, address in CLUSTER.addresses.items()}
    return "; ".join(
        f"{name} from {names.get(sender, sender)} to {names.get(receiver, receiver)}, port {port}"
        for name, (sender, receiver, port) in sorted(found)
    )


def test_every_daemon_that_others_log_in_to_starts_anew():
    known = agents()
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


def test_playbooks_call_a_scheduler_on_another_machine(tmp_path):
    """They call from the first machine. A call to its own scheduler would show the network nothing."""
    if find_leader() == ONE:
        CLUSTER.machine(ONE).check_output("systemctl stop aurora-scheduler")
        try:
            find_leader()
        finally:
            CLUSTER.machine(ONE).check_output("systemctl start aurora-scheduler")
    wait_for("all schedulers", lambda: all(answers(name, "/health") for name in SCHEDULERS))
    backup = CLUSTER.play("aurora.cluster.backup", variables={"backup_directory": str(tmp_path)})
    assert backup.status == 0, backup.said
    drain = CLUSTER.play("aurora.cluster.drain", "--check", variables={"machines": task()["slaveHost"]})
    assert drain.status == 0, drain.said


def list_known() -> set[tuple[str, bytes]]:
    """Return all passwords, with the one for ZooKeeper that follows from the executors'."""
    passwords = PASSWORDS | list_passwords(SECRETS_DIRECTORY)
    executors = [value for name, value in passwords if name.rpartition("/")[2] == "executors"]
    return passwords | {
        ("announcing", hashlib.sha256(b"zookeeper " + value).hexdigest().encode()) for value in executors
    }


def find_in_traffic() -> tuple[set[tuple[str, Way]], set[tuple[str, Way]]]:
    """Send a decoy between all machines, and return where it was found, and where the passwords were."""
    decoy, end = secrets.token_hex(16), secrets.token_hex(16)
    for name in NAMES:
        others = " ".join(CLUSTER.addresses[other] for other in NAMES if other != name)
        CLUSTER.machine(name).check_output(f"/usr/bin/python3 -c %s {decoy} {others}", SEND_DECOY)
    ask(ONE, 8081, f"/health?{end}")
    WATCHER.wait_for(end.encode())
    sent = WATCHER.read(since=min(path.stat().st_mtime for path in SECRETS_DIRECTORY.iterdir()))
    return find_passwords(sent, [("decoy", decoy.encode())]), find_passwords(sent, list_known())


def test_no_password_and_no_key_has_crossed_the_network():
    try:
        decoys, found = find_in_traffic()
    except Exception as error:  # pytest's traceback would show the passwords among the arguments
        raise pytest.fail.Exception(f"The traffic is unknown: {error!r}", pytrace=False) from None
    assert not found, f"Readable on the network: {describe(found)}"

    ways = {Way(*pair, 8081) for pair in itertools.permutations(CLUSTER.addresses.values(), 2)}
    assert {way for _name, way in decoys} == ways, "the watcher does not see all machines"
    known = {value for _name, value in list_known()}
    for path, pattern in DEPLOYED.items():
        login = re.search(pattern, CLUSTER.machine(ONE).file(f"/etc/aurora-cluster/{path}").content)
        if login[1] not in known:  # an assertion would show the passwords
            pytest.fail(f"The watcher does not know the real password of {path}", pytrace=False)
