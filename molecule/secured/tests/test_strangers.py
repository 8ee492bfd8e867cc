# SPDX-License-Identifier: GPL-3.0-or-later
"""What somebody on the cluster's network, or with an account on one of its machines, can do without a password."""

from __future__ import annotations

import json
import urllib.error
import urllib.request

import pytest
from conftest import AGENTS, CLUSTER, JOB, MASTERS, ONE, OPERATOR, SCHEDULERS, TWO, agents, ask, leading_master, task

# What Mesos asks nobody for a password: that it is alive, which version it is, who leads, and the machine's load.
OPEN = {"/master/health", "/master/redirect", "/slave(1)/health", "/system/stats.json", "/version"}

WALK = """
import json
from kazoo.client import KazooClient
from kazoo.exceptions import NoAuthError, NoNodeError
from kazoo.security import OPEN_ACL_UNSAFE
zk = KazooClient(hosts="node1:2181")
zk.start()

def may(call, *arguments):
    try:
        return call(*arguments) or True
    except (NoAuthError, NoNodeError):
        return False

def tries(path):
    children = may(zk.get_children, path or "/")
    yield path, [may(zk.create, path + "/stranger"), may(zk.set_acls, path or "/", OPEN_ACL_UNSAFE)]
    for name in children if isinstance(children, list) else []:
        yield from tries(path + "/" + name)

print(json.dumps(dict(tries(""))))
zk.stop()
"""


DAEMONS = [(name, 5050, "master") for name in MASTERS] + [(name, 5051, "slave(1)") for name in AGENTS]


@pytest.mark.parametrize(("name", "port", "process"), DAEMONS)
def test_mesos_answers_a_stranger_nothing(name, port, process):
    listed = json.loads(ask(name, port, "/help?format=json")[1])["processes"]
    paths = {f"/{known['id']}{endpoint['name']}".rstrip("/") for known in listed for endpoint in known["endpoints"]}
    assert f"/{process}/state" in paths
    for body in (None, b"{}"):
        answers = {path: ask(name, port, path, body=body)[0] for path in paths - OPEN}
        assert set(answers.values()) == {401}, answers
    assert ask(name, port, f"/{process}/state", login="operator:guessed")[0] == 401
    assert ask(name, port, f"/{process}/flags", login=OPERATOR)[0] == 200


@pytest.mark.parametrize(("name", "port", "_process"), DAEMONS)
def test_mesos_speaks_to_nobody_in_the_clear(name, port, _process):
    with (
        pytest.raises((ConnectionError, TimeoutError, urllib.error.URLError)),
        urllib.request.urlopen(f"http://{CLUSTER.addresses[name]}:{port}/version", timeout=5),
    ):
        pass


def test_zookeepers_servers_speak_to_each_other_in_private():
    """Each shows its certificate, which holds for its own address alone."""
    shake = f"""
import socket, ssl
context = ssl.create_default_context(cafile="/etc/aurora-cluster/ca.crt")
context.load_cert_chain("/etc/aurora-cluster/zookeeper.pem")
print(context.wrap_socket(socket.create_connection(("{ONE}", 3888), timeout=10), server_hostname="{ONE}").version())
"""
    assert CLUSTER.machine(TWO).check_output("/usr/bin/python3 -c %s", shake).startswith("TLSv1.")


def test_a_message_in_the_name_of_the_master_is_refused():
    """An agent that believed this one would end all its tasks."""
    headers = {
        "Libprocess-From": f"master@{CLUSTER.addresses[leading_master()]}:5050",
        "Content-Type": "application/octet-stream",
    }
    answer = ask(TWO, 5051, "/slave(1)/mesos.internal.ShutdownMessage", body=b"\n\x06forged", headers=headers)
    assert answer[0] == 400, answer


def test_a_strange_agent_is_not_registered():
    asked = (
        "timeout 12 env MESOS_SYSTEMD_ENABLE_SUPPORT=false LIBPROCESS_SSL_ENABLED=true LIBPROCESS_SSL_CERT_FILE=/etc/aurora-cluster/mesos-master.pem"
        f" LIBPROCESS_IP={CLUSTER.addresses[ONE]}"
        " LIBPROCESS_SSL_KEY_FILE=/etc/aurora-cluster/mesos-master.pem mesos-agent --master=zk://node1:2181/mesos --port=5099 --launcher=posix"
        " --isolation=posix/cpu,posix/mem --work_dir=/tmp/stranger --runtime_dir=/tmp/stranger/run --hostname=stranger"
    )
    said = CLUSTER.machine(ONE).run(asked)
    assert "Detecting new master" in said.stderr
    assert {*agents()} == {*AGENTS}


def test_znodes_can_be_read_and_not_changed():
    tries = json.loads(CLUSTER.machine(ONE).check_output("/usr/bin/python3 -c %s", WALK))
    assert {"", "/zookeeper/quota", "/mesos/log_replicas", "/aurora/scheduler"} <= set(tries)
    assert {node: done for node, done in tries.items() if any(done)} == {}


def test_an_agent_holds_the_ports_of_its_daemons():
    bind = "import socket, sys; socket.socket().bind(('127.0.0.101', int(sys.argv[1])))"
    for port in (1338, 2181, 5050, 5051, 8081, 8443):
        assert "Address already in use" in CLUSTER.machine(ONE).run(f"/usr/bin/python3 -c %s {port}", bind).stderr


@pytest.mark.parametrize("port", [8081, 8443])
def test_no_scheduler_shows_a_stranger_its_jobs(port):
    for name in SCHEDULERS:
        assert {ask(name, port, path)[0] for path in ("/", "/scheduler", "/agents", "/pendingtasks")} == {401}
        assert ask(name, port, "/apibeta/getJobs", body=b"{}", headers={"Content-Type": "application/json"})[0] == 401
        assert (ask(name, port, "/health")[0], ask(name, port, "/vars.json")[0]) == (200, 200)


def test_a_task_reads_no_other_job_on_its_own_machine():
    running = task()
    read = f"import urllib.request as r; r.urlopen('http://127.0.0.1:1338/task/{running['taskId']}')"
    tried = CLUSTER.machine(running["slaveHost"]).run("cd /; runuser -u nobody -- /usr/bin/python3 -c %s", read)
    assert "HTTP Error 401" in tried.stderr
    tried = CLUSTER.machine(ONE).run(f"runuser -u nobody -- env HOME=/nonexistent aurora job status {JOB}")
    assert "requires authentication" in tried.stderr


def test_a_user_without_the_password_changes_no_job():
    running = task()
    tried = CLUSTER.machine(ONE).run(f"runuser -u www-data -- env HOME=/nonexistent aurora job killall {JOB}")
    assert tried.rc != 0
    assert task()["taskId"] == running["taskId"]
