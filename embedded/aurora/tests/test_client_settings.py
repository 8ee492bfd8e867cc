# SPDX-License-Identifier: GPL-3.0-or-later
"""A client outside the cluster: its settings, the leader without ZooKeeper, and where its password goes. The schedulers are doubles."""

import contextlib
import json
import socket
import ssl
import threading
from http.server import ThreadingHTTPServer
from types import SimpleNamespace

import pytest
from aurora.client import clusters
from aurora.common.mesos import basic
from test_client_calls import OK, Double, ended
from test_security import certificates

pytestmark = pytest.mark.system

ANN = {"login": "ann", "password": 'a "b" #ü'}


class Scheduler(Double):
    def do_GET(self):
        self.server.asked.append(dict(self.headers))
        self.finish_with(self.server.health if self.path == "/leaderhealth" else 200, b"", {})


@pytest.fixture
def settings(aurora, monkeypatch, tmp_path):
    """settings(**keys) writes the cluster's file into ~/.aurora/clusters.d."""
    directory = tmp_path / ".aurora/clusters.d"
    directory.mkdir(parents=True)
    certificates(directory)
    (directory / "._example.json").write_bytes(b"\0\5\26\7")
    monkeypatch.setenv("AURORA_CONFIG_ROOT", str(tmp_path))
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.delenv("NETRC", raising=False)
    monkeypatch.setattr(aurora.client, "FIND", -1)
    return lambda **keys: (directory / "example.json").write_text(
        json.dumps([{"name": "example", "ca_file": "ca.pem", **ANN, **keys}])
    )


@pytest.fixture
def start(settings, tmp_path):
    """start(health, leader) gives a scheduler with TLS, which redirects if leader is a URL."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(*(tmp_path / ".aurora/clusters.d" / name for name in ("cert.pem", "key.pem")))
    with contextlib.ExitStack() as ends:

        def start_one(health=200, leader="", address=("127.0.0.1", 0), scheme="https"):
            server = ThreadingHTTPServer(address, Scheduler)
            if scheme == "https":
                server.socket = context.wrap_socket(server.socket, server_side=True)
            server.reply = lambda *_call: (307, b"", {"Location": f"{leader}/api"}) if leader else (200, OK, {})
            server.health, server.seen, server.asked = health, [], []
            server.url = f"{scheme}://{address[0]}:{server.server_port}"
            threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
            ends.callback(server.server_close)
            ends.callback(server.shutdown)
            return server

        yield start_one


def test_the_leader_is_found_beside_a_silent_scheduler_and_alone_gets_the_password(aurora, settings, start):
    follower, leader = start(503), start()
    with socket.create_server(("127.0.0.1", 0)) as silent:
        settings(scheduler_uris=[f"https://127.0.0.1:{silent.getsockname()[1]}", follower.url, f" {leader.url}/"])
        assert aurora.client.Api("example").call("getJobs") == {"configs": []}
    assert [headers["Authorization"] for _call, headers in leader.seen] == [basic(*ANN.values())]
    assert not follower.seen
    assert not any("Authorization" in headers for headers in follower.asked + leader.asked)


@pytest.mark.parametrize("key", ["scheduler_uri", "scheduler_uris"])
def test_a_redirect_to_the_port_without_tls_leads_to_the_port_with_tls(aurora, settings, start, key):
    plain = start(address=("127.0.0.2", 0), scheme="http")
    follower = start(503, plain.url)
    leader = start(address=("127.0.0.2", follower.server_port))
    settings(**{key: [follower.url] if key == "scheduler_uris" else follower.url})
    aurora.client.Api("example").call("getJobs")
    assert (len(leader.seen), plain.seen, plain.asked) == (1, [], [])


def test_the_extension_may_be_in_capitals(aurora, settings, start, tmp_path):
    settings(scheduler_uris=[start().url])
    (tmp_path / ".aurora/clusters.d/example.json").rename(tmp_path / ".aurora/clusters.d/example.JSON")
    assert aurora.client.Api("example").call("getJobs") == {"configs": []}


def test_each_scheduler_is_named_if_none_leads(aurora, settings, start):
    waiting, plain = start(502), start(scheme="http")
    wrong = plain.url.replace("http", "https")
    settings(scheduler_uris=[waiting.url, wrong])
    code, said = ended(aurora, "getJobs")
    assert code == aurora.client.NETWORK
    assert f"{waiting.url}: no leader (HTTP 502); {wrong}: [SSL" in said


def test_a_scheduler_of_another_authority_gets_no_password(aurora, settings, start, tmp_path):
    leader = start()
    certificates(tmp_path)
    settings(scheduler_uris=[leader.url], ca_file="~/ca.pem")
    said = ended(aurora, "getJobs")[1]
    assert "certificate verify failed" in said
    assert said.endswith("clusters.d/example.json is up to date")
    assert not leader.seen


def test_a_rejected_login_names_its_file(aurora, settings, start, tmp_path):
    leader = start()
    leader.reply = lambda *_call: (401, b"", {})
    settings(scheduler_uris=[leader.url])
    said = ended(aurora, "getJobs")[1]
    assert f"rejected the login ann in {tmp_path}/.aurora/clusters.d/example.json. Ask the operator" in said


@pytest.mark.parametrize(
    ("reason", "remedy"),
    [
        ("Subject ann is not permitted to JobScopedRpcPermission{rpc=createJob, ", "aurora update start"),
        ("Subject ann is not permitted to JobScopedRpcPermission{rpc=killTasks, ", "add your login"),
        ("Subject ann lacks permission thrift.AuroraSchedulerManager:createJob:shop", "add your login"),
    ],
)
def test_a_missing_permission_has_a_remedy(aurora, settings, start, reason, remedy):
    leader = start()
    leader.reply = lambda *_call: (200, {"responseCode": "AUTH_FAILED", "details": [{"message": reason}]}, {})
    settings(scheduler_uris=[leader.url])
    assert remedy in ended(aurora, "getJobs")[1]


@pytest.mark.parametrize("name", ["clusters.d/example_old.json", "clusters.d/a.json", "clusters.json"])
def test_other_settings_for_the_same_cluster_are_refused(aurora, settings, tmp_path, name):
    settings()
    own, second = tmp_path / ".aurora/clusters.d/example.json", tmp_path / ".aurora" / name
    (tmp_path / "clusters.json").write_text('[{"name": "example"}, {"name": "other"}]')  # the machine's
    second.write_text(own.read_text())
    assert clusters.entry_of("example")["login"] == "ann"
    settings(password="new")
    said = ended(aurora, "getJobs")[1]
    assert ("has different settings" in said, str(own) in said, str(second) in said) == (True, True, True)
    assert clusters.entry_of("other")


def test_missing_settings_are_told(aurora, settings, tmp_path):
    assert ended(aurora, "getJobs")[1].endswith("from your operator to ~/.aurora/clusters.d")
    (tmp_path / ".aurora/clusters.d/example.json").symlink_to("gone")
    assert "clusters.d/example.json is not a valid cluster list" in ended(aurora, "getJobs")[1]


@pytest.mark.parametrize(
    ("keys", "said"),
    [
        ({"scheduler_uris": "https://127.0.0.1:1"}, "scheduler_uris must be a list"),
        ({"scheduler_uris": ["127.0.0.1:1"]}, "scheduler_uris must be a list"),
        ({"scheduler_uris": ["https://127.0.0.1:x"]}, "Invalid address https://127.0.0.1:x"),
        ({"scheduler_uris": ["https://127.0.0.1:1"], "ca_file": "lost.crt"}, "clusters.d/lost.crt (ca_file in"),
    ],
)
def test_mistakes_in_the_settings_are_told(aurora, settings, keys, said):
    settings(**keys)
    assert said in ended(aurora, "getJobs")[1]


def test_observers_get_the_login_of_a_scheduler_and_only_with_tls(settings, tmp_path):
    (tmp_path / ".netrc").write_text("machine core1 login bob password b")
    others = {"odd": "https://agent2:1400", "plain": "http://plain:1338"}
    settings(login="", scheduler_uris=["https://Core1:8443"], observer_scheme="https", observers=others)
    urls = [*(clusters.observer_url("example", host) for host in ("Agent1", *others)), "https://elsewhere:8443"]
    assert {url: clusters.connect(url, "example")[1].get("Authorization") for url in urls} == {
        "https://Agent1:1338": basic("bob", "b"),
        "https://agent2:1400": basic("bob", "b"),
        "http://plain:1338": None,
        "https://elsewhere:8443": None,
    }


def test_the_printed_settings_have_no_password(aurora, settings, capsys):
    settings()
    aurora.admin.show_config(SimpleNamespace(cluster="example", sh=False, export=False))
    assert json.loads(capsys.readouterr().out) == {"name": "example", "ca_file": "ca.pem", "login": "ann"}
