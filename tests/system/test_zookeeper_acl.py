# SPDX-License-Identifier: GPL-3.0-or-later
"""The root node of a real ZooKeeper server: who may change it, and what audit says."""

from __future__ import annotations

import subprocess
from unittest import mock

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import znodes
from ansible_collections.aurora.cluster.plugins.modules import security_report, zookeeper_acl
from balancer import free_port, until

NODES = {"mesos": ["/mesos"], "aurora": ["/aurora/scheduler", "/aurora/scheduler@runs"]}
PASSWORDS = {"super": "admin", "mesos": "m", "aurora": "a", "executors": "e"}
OPEN = [(znodes.ALL, *znodes.ANYONE)]
PARENTS = ("/", "/zookeeper", "/zookeeper/quota")


@pytest.fixture(scope="module")
def address(tmp_path_factory):
    base, port = tmp_path_factory.mktemp("zookeeper"), free_port()
    settings = {"dataDir": base, "clientPortAddress": "127.0.0.1", "clientPort": port, "admin.enableServer": "false"}
    (base / "zoo.cfg").write_text("".join(f"{name}={value}\n" for name, value in settings.items()))
    java = ["java", "-Xmx128m", "-XX:TieredStopAtLevel=1", "-cp", "/usr/share/java/zookeeper.jar"]
    java.append(f"-Dzookeeper.DigestAuthenticationProvider.superDigest={znodes.identity('super:admin')}")
    with subprocess.Popen([*java, "org.apache.zookeeper.server.ZooKeeperServerMain", base / "zoo.cfg"]) as server:
        try:
            until("ZooKeeper serves", lambda: audit(f"127.0.0.1:{port}"), 200)
            yield f"127.0.0.1:{port}"
        finally:
            server.kill()


@pytest.fixture
def server(address):
    yield address
    with znodes.connect(address, ("super:admin",)) as session:
        for name in set(session.children("/")) - {"zookeeper"}:
            session.delete(f"/{name}")
        for path in PARENTS:
            session.set_acl(path, OPEN)


def run_module(server, root="closed", check_mode=False, **passwords):
    params = {"servers": server, "nodes": NODES, "creators": {}, "administrator": True, "root": root}
    module = mock.Mock(params=params, check_mode=check_mode, fail_json=mock.Mock(side_effect=AssertionError))
    known = {"zookeeper": PASSWORDS | passwords}
    with mock.patch.multiple(zookeeper_acl, AnsibleModule=lambda **_spec: module, credentials=lambda: known):
        zookeeper_acl.main()
    return module.exit_json.call_args.kwargs["closed"]


def audit(server, on_purpose=False):
    with znodes.connect(server) as session:
        return security_report.check_root(session, NODES, on_purpose)


def may_create(server, path, *logins):
    with znodes.connect(server, logins) as session, znodes.unless_gone(znodes.NO_AUTH):
        session.write(path, "", OPEN)
        with znodes.connect(server, ("super:admin",)) as administrator:
            administrator.delete(path)
        return True
    return False


def list_open(server):
    return [parent for parent in PARENTS if may_create(server, f"{parent.rstrip('/')}/stranger")]


def test_only_the_cluster_changes_its_root(server):
    assert {*run_module(server, check_mode=True)} == {*list_open(server)} == {*PARENTS}
    assert audit(server)[0][0].endswith("Run aurora.cluster.site")
    run_module(server)
    assert (list_open(server), audit(server), run_module(server)) == ([], ([], []), [])
    assert all(may_create(server, "/new", login) for login in ("mesos:m", "aurora:a", "executors:e"))
    with znodes.connect(server, ("executors:e",)) as session, pytest.raises(OSError, match="not authorized"):
        session.set_acl("/", OPEN)


def test_new_passwords_replace_the_former(server):
    run_module(server, mesos="former")
    assert run_module(server) == ["/"]
    assert (may_create(server, "/new", "mesos:m"), may_create(server, "/new", "mesos:former")) == (True, False)


def test_a_root_with_the_nodes_of_others_stays_open(server):
    with znodes.connect(server) as session:
        session.write("/brokers", "", OPEN)
    assert (run_module(server), list_open(server)) == ([], [*PARENTS])
    (problem,), _remarks = audit(server)
    assert "Others have znodes there: /brokers. If you need them, set zookeeper_open_root: true" in problem
    problems, (remark,) = audit(server, on_purpose=True)
    assert (problems, "/brokers" in remark) == ([], True)


def test_the_node_of_the_executors_is_the_clusters_under_any_name(server):
    with znodes.connect(server, ("executors:e",)) as session:
        session.write("/services", "", znodes.closed("executors:e"))
    assert audit(server)[0][0].endswith("change its ACL. Run aurora.cluster.site")
    run_module(server)
    assert list_open(server) == []


def test_the_root_opens_again(server):
    run_module(server)
    assert run_module(server, "unchanged") == []
    run_module(server, "open")
    assert (list_open(server), run_module(server, "open")) == ([*PARENTS], [])


def test_the_user_s_own_acl_stays(server):
    with znodes.connect(server) as session:
        session.set_acl("/", znodes.closed("kafka:k"))
    assert (run_module(server), run_module(server, "open"), audit(server)) == ([], [], ([], []))
