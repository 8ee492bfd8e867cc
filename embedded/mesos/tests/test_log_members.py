# SPDX-License-Identifier: GPL-3.0-or-later
"""Whose messages the replicated log of a real master accepts."""

import contextlib
import json
import select
import socket
import urllib.request

import ports
import pytest
from conftest import ADDRESS, Daemon, daemon, wait_for

OTHER, THIRD, STRANGER = "127.0.0.72", "127.0.0.73", "127.0.0.74"


class Master:
    def __init__(self, root, directory, address, members, *flags):
        """members: the text of its file, or None for a master without the filter, as in 2.0.0."""
        self.address, self.port = address, ports.free_port(address)
        self.members, self.state = directory / f"{address}.members", directory / f"{address}.state"
        settings = {"LIBPROCESS_IP": address, "LIBPROCESS_REQUIRE_PEER_ADDRESS_IP_MATCH": "true"}
        if "--quorum=2" in flags:  # on loopback, every master connects from 127.0.0.1
            settings["LIBPROCESS_REQUIRE_PEER_ADDRESS_IP_MATCH"] = "false"
        if members is not None:
            self.members.write_text(members)
            settings |= {"REPLICATED_LOG_MEMBERS": str(self.members), "REPLICATED_LOG_STATE": str(self.state)}
        options = [
            f"--ip={address}",
            f"--port={self.port}",
            f"--hostname={address}",
            f"--work_dir={directory}/{address}",
        ]
        self.daemon = Daemon(address, [daemon(root, "mesos-master"), *options, *flags], directory, settings)

    def read_metrics(self):
        with urllib.request.urlopen(f"http://{self.address}:{self.port}/metrics/snapshot", timeout=50) as answer:
            return json.load(answer)

    def has_recovered(self):
        return self.read_metrics().get("registrar/log/recovered") == 1

    def has_written(self):
        return "registrar/state_store_ms" in self.read_metrics()

    def count_drops(self, sender):
        return self.daemon.log.read_text().count(f"Dropping the log's messages from {sender},")

    def change_members(self, text, state):
        self.members.with_suffix(".new").write_text(text)
        self.members.with_suffix(".new").replace(self.members)
        wait_for(f"the master says {state}", lambda: self.state.read_text() == f"address {self.address}\n{state}\n")

    def answers(self, sender):
        """Ask for the replica's status, which changes nothing. The master either calls back, or logs the drop."""
        drops = self.count_drops(sender)
        with socket.create_server((sender, 0)) as listener:
            request = (
                "POST /log-replica(1)/mesos.internal.log.RecoverRequest HTTP/1.1\r\n"
                f"Libprocess-From: test@{sender}:{listener.getsockname()[1]}\r\nHost: \r\nContent-Length: 0\r\n\r\n"
            )

            def find_verdict():
                with socket.create_connection((self.address, self.port), 50, (sender, 0)) as connection:
                    connection.sendall(request.encode())
                    if select.select([listener], [], [], 0.2)[0]:
                        return "answered"
                return "dropped" if self.count_drops(sender) > drops else ""

            return wait_for("an answer or a drop", find_verdict) == "answered"


@pytest.fixture
def start(root, tmp_path):
    with contextlib.ExitStack() as stack:

        def start_master(*arguments):
            master = Master(root, tmp_path, *arguments)
            stack.callback(master.daemon.stop)
            master.daemon.wait_for_mesos()
            return master

        yield start_master


def test_the_log_answers_members_by_name_or_advertised_address_and_no_stranger(start):
    master = start(ADDRESS, f"{ADDRESS}\nlocalhost {OTHER}\n.\n")
    wait_for("the registry", master.has_written)
    assert [master.answers(sender) for sender in ("127.0.0.1", OTHER, STRANGER)] == [True, True, False]
    assert master.state.read_text() == f"address {ADDRESS}\nadmits 127.0.0.1 {ADDRESS} {OTHER}\n"


@pytest.mark.slow
def test_in_any_doubt_nothing_is_dropped(start):
    master = start(ADDRESS, f"{ADDRESS}\n.\n")
    wait_for("the registry", master.has_written)
    incomplete = f"{master.members} is missing or incomplete"
    for text, reason in (
        ("", incomplete),
        (f"{ADDRESS}\n{OTHER} ?\n.\n", f"the address of {OTHER} is unknown"),
        (f"{ADDRESS}\n{OTHER}\n", incomplete),
        (f"{OTHER}\n.\n", f"this master's address {ADDRESS} belongs to no member"),
    ):
        master.change_members(text, f"open {reason}")
        assert master.answers(STRANGER), reason
    master.change_members(f"{ADDRESS}\n.\n", f"admits {ADDRESS}")
    assert not master.answers(STRANGER)


@pytest.mark.slow
def test_a_member_keeps_its_former_address_until_it_uses_the_new_one(start):
    master = start(ADDRESS, f"{ADDRESS}\nlocalhost {OTHER}\n.\n")
    wait_for("the registry", master.has_written)
    master.change_members(f"{ADDRESS}\nlocalhost {THIRD}\n.\n", f"admits 127.0.0.1 {ADDRESS} {OTHER} {THIRD}")
    assert [master.answers(sender) for sender in (OTHER, THIRD, OTHER)] == [True, True, False]


@pytest.mark.slow
def test_a_new_master_joins_without_a_restart_and_a_master_without_the_filter_votes(start, zookeeper):
    flags = f"--zk=zk://{zookeeper}/mesos", "--quorum=2"
    members = f"{ADDRESS}\n{OTHER}\n{THIRD}\n.\n"
    first = start(ADDRESS, members, *flags)
    wait_for("the first master is elected", lambda: first.read_metrics().get("master/elected"))
    old, replaced = start(OTHER, None, *flags), start(THIRD, members, *flags)
    wait_for("all have a log", lambda: all(one.has_recovered() for one in (first, old, replaced)), 120)
    replaced.daemon.stop()

    members = members.replace(THIRD, STRANGER)
    new = start(STRANGER, members, *flags)
    wait_for("the first master ignores the new one", lambda: first.count_drops(STRANGER), 120)
    assert not new.has_recovered()
    first.change_members(members, f"admits {ADDRESS} {OTHER} {STRANGER}")
    wait_for("the new master has a log", new.has_recovered, 120)

    first.daemon.stop()
    wait_for("one of the others has written the registry", lambda: old.has_written() or new.has_written(), 120)
