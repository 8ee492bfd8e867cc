# SPDX-License-Identifier: GPL-3.0-or-later
"""The package embedded/announcements, with a real ZooKeeper."""

from __future__ import annotations

import contextlib
import socket
from pathlib import Path

import pytest
from balancer import Balancer, free_port, until
from zookeeper_tls import Machine


@pytest.fixture(scope="module")
def package():
    with pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(Path(__file__).parents[2] / "embedded")
        import announcements.follower
        import announcements.targets
    return announcements


@pytest.fixture(scope="module")
def place(tmp_path_factory):
    with contextlib.closing(Balancer(tmp_path_factory.mktemp("zk"))) as place:
        place.start_zookeeper()
        place.ensemble = f"127.0.0.1:{place.zk_port}"
        yield place


def follow(package, place, job, logins=()):
    settings = {"ensemble": place.ensemble, "path": "/services", "ports": [[31000, 32000]], "reserved_ports": []}
    return contextlib.closing(package.follower.Follower({**settings, "backends": {"a": job}}, [*logins], {}, False))


def wait_for_servers(follower):
    return until("the job is read", lambda: follower.update() or next(iter(follower.known.values()), None))


def test_watcher_and_exporter_find_the_same_jobs_with_a_login(package, place, caplog):
    acl, logins = place.log_in("me", "secret"), [("digest", "me:secret")]
    place.announce("www/prod/open", 1, metrics=31001, marks={"shard": 0})
    place.zk.create("/services/www/prod/closed", acl=acl)
    place.announce("www/prod/closed", 1, acl=acl, metrics=31002, marks={"shard": 4})
    found = package.targets.find_targets(place.ensemble, "/services", logins)
    assert found[0] == {"targets": ["127.0.0.1:31002"], "labels": {"aurora_job": "www/prod/closed", "shard": "4"}}
    with follow(package, place, "www/prod/closed:metrics", logins) as follower:
        assert [*wait_for_servers(follower)] == found[0]["targets"]
    assert package.targets.find_targets(place.ensemble, "/services", []) == found[1:] != []
    assert "denies reading /services/www/prod/closed" in caplog.text


def test_no_answer_and_a_refusal_are_not_taken_for_no_tasks(package, place, monkeypatch):
    place.zk.create("/private", acl=place.log_in("me", "secret"))
    with pytest.raises(OSError, match="NoAuthError"):
        package.targets.find_targets(place.ensemble, "/private", [])
    assert package.targets.find_targets(place.ensemble, "/unused", []) == []
    monkeypatch.setattr(package.targets, "CONNECT", 0.2)
    with pytest.raises(OSError, match="no ZooKeeper server answered"):
        package.targets.find_targets(f"127.0.0.1:{free_port()}", "/services", [])


def test_a_server_that_drops_packets_is_passed_over(package, place, monkeypatch):
    monkeypatch.setattr("random.shuffle", lambda _servers: None)
    # Kazoo's own limit for a connection stays above the limit for all servers, with room for a busy computer.
    monkeypatch.setattr(package.reader, "SESSION", 120)
    monkeypatch.setattr(package.targets, "CONNECT", 40)
    # Linux drops the packets for a listener whose queue is full.
    with socket.create_server(("127.0.0.1", 0), backlog=0) as silent, socket.create_connection(silent.getsockname()):
        ensemble = f"127.0.0.1:{silent.getsockname()[1]},{place.ensemble}"
        assert package.targets.find_targets(ensemble, "/unused", []) == []


def test_the_follower_recovers_when_the_name_of_zookeeper_resolves_again(package, place, monkeypatch):
    def fail(*_words):
        raise socket.gaierror(socket.EAI_AGAIN, "Temporary failure in name resolution")

    place.announce("www/prod/web", 31003)
    monkeypatch.setattr(package.follower, "RENEW", 2)
    with monkeypatch.context() as outage:
        outage.setattr(socket, "getaddrinfo", fail)
        following = follow(package, place, "www/prod/web:")
    with following as follower:
        assert wait_for_servers(follower) == {"127.0.0.1:31003": "127.0.0.1"}


def test_both_packages_have_the_same_handler():
    embedded = Path(__file__).parents[2] / "embedded"
    assert (
        len({(embedded / name / "kazoo_handler.py").read_text() for name in ("announcements", "aurora/aurora/common")})
        == 1
    )


def test_the_follower_switches_to_tls_and_keeps_its_instances_if_only_that_port_fails(
    package, place, tmp_path, monkeypatch
):
    machine, port = Machine(tmp_path, "IP:127.0.0.1"), free_port()
    monkeypatch.setattr(package.kazoo_handler, "TLS_FILE", machine.file)
    monkeypatch.setattr(package.kazoo_handler, "AUTHORITY", machine.authority)
    place.announce("www/prod/tls", 31004)
    with follow(package, place, "www/prod/tls:") as follower:
        servers = wait_for_servers(follower)
        with machine.front(place.ensemble, port):
            machine.switch([place.ensemble], port)
            until("it has contact", lambda: follower.update() or follower.in_contact)
        until("it has lost contact", lambda: follower.update() or not follower.in_contact)
        place.zk.delete("/services/www/prod/tls", recursive=True)  # as when the executor's session expires
        follower.update()
        assert (follower.in_contact, [*follower.known.values()]) == (False, [servers])


def test_the_follower_keeps_an_instance_that_could_not_connect_again(package, place, tmp_path, monkeypatch):
    machine, port = Machine(tmp_path, "IP:127.0.0.1"), free_port()
    monkeypatch.setattr(package.kazoo_handler, "TLS_FILE", machine.file)
    monkeypatch.setattr(package.kazoo_handler, "AUTHORITY", machine.authority)
    machine.switch([place.ensemble], port)
    place.announce("www/prod/late", 31005)
    with machine.front(place.ensemble, port), follow(package, place, "www/prod/late:") as follower:
        servers, authority = wait_for_servers(follower), machine.authority.read_text()
        machine.authority.write_text("")  # only new handshakes fail
        place.zk.delete("/services/www/prod/late", recursive=True)
        until(
            "it has noticed",
            lambda: follower.update() or not follower.in_contact or follower.known != {"www/prod/late:": servers},
        )
        assert [*follower.known.values()] == [servers]
        machine.authority.write_text(authority)
        until("the instance is gone", lambda: follower.update() or not any(follower.known.values()))


def test_a_leave_waits_for_no_silent_server(package, place, tmp_path, monkeypatch):
    machine, port, asked = Machine(tmp_path, "IP:127.0.0.1"), free_port(), []
    monkeypatch.setattr(package.kazoo_handler, "TLS_FILE", machine.file)
    monkeypatch.setattr(package.kazoo_handler, "AUTHORITY", machine.authority)
    machine.switch([place.ensemble], free_port(), port)
    place.announce("www/prod/leaves", 31006)
    with machine.front(place.ensemble, port), follow(package, place, "www/prod/leaves:") as follower:
        wait_for_servers(follower)
        connect = package.kazoo_handler.Handler.connect_tls
        monkeypatch.setattr(
            package.kazoo_handler.Handler, "connect_tls", lambda *words: asked.append(words[1:]) or connect(*words)
        )
        place.zk.delete("/services/www/prod/leaves", recursive=True)
        until("the instance is gone", lambda: follower.update() or not any(follower.known.values()))
    assert asked == [("127.0.0.1", port)]


def test_kazoo_refuses_the_certificate_of_another_machine(package, place, tmp_path, monkeypatch):
    machine, port = Machine(tmp_path, "DNS:other"), free_port()
    monkeypatch.setattr(package.kazoo_handler, "TLS_FILE", machine.file)
    monkeypatch.setattr(package.kazoo_handler, "AUTHORITY", machine.authority)
    machine.switch([place.ensemble], port)
    handler = package.kazoo_handler.Handler(f"{place.ensemble}/chroot", wants_tls=True)
    with machine.front(place.ensemble, port), pytest.raises(OSError, match="mismatch"):
        handler.create_connection(address=("127.0.0.1", place.zk_port))
