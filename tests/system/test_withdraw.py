# SPDX-License-Identifier: GPL-3.0-or-later
"""The programs that take an ended master or scheduler out of the election, with a real ZooKeeper. molecule/ha tests them with real daemons and systemd."""

from __future__ import annotations

import json
import socket
import subprocess
import uuid
from pathlib import Path

import pytest
from balancer import Balancer, KazooClient, free_port, make_digest_acl

ROOT = Path(__file__).parents[2]
LOGIN = "mesos:p@ss:word"
# Reserved for documentation. No packet goes there.
ELSEWHERE = "192.0.2.7"


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    server = Balancer(tmp_path_factory.mktemp("zookeeper"))
    try:
        server.start_zookeeper()
        server.zk.add_auth("digest", LOGIN)
        yield server
    finally:
        server.close()


def run_program(program, event, record, *words, environment=None, alone=True):
    # Only these files may be visible, as on a machine.
    (beside := record.parent / event).mkdir(exist_ok=True)
    for source in (program, "roles/_common/files/election.py", "plugins/module_utils/_look/znodes.py"):
        (beside / Path(source).name).write_bytes((ROOT / source).read_bytes())
    # In its own namespace, the program does not see the schedulers of other tests.
    alone = ["unshare", "--pid", "--fork", "--mount-proc"] if alone else []
    command = [*alone, "/usr/bin/python3", "-BES", beside / Path(program).name, event, record, *words]
    done = subprocess.run(command, env=environment or {}, capture_output=True, text=True, check=True, timeout=120)
    assert "p@ss" not in done.stdout
    assert not done.stderr
    return done.stdout


class Election:
    def __init__(self, server, directory):
        self.zk: KazooClient = server.zk
        self.path, self.port, self.record = f"/{uuid.uuid4().hex}/mesos", free_port(), directory / "settings.json"
        self.servers = f"127.0.0.1:{server.zk_port}"
        self.flags = {"MESOS_ZK": f"zk://{self.servers}{self.path}", "MESOS_PORT": self.port, "MESOS_HOSTNAME": "one"}
        self.zk.ensure_path(self.path)

    def join(self, content=None, **address):
        address = {"hostname": "one", "ip": "127.0.0.1", "port": self.port} | address
        data = json.dumps({"address": address}).encode() if content is None else content
        return self.zk.create(f"{self.path}/json.info_", data, ephemeral=True, sequence=True)

    def add_replica(self, ip="127.0.0.1"):
        data = f"log-replica(1)@{ip}:{self.port}".encode()
        return self.zk.create(f"{self.path}/log_replicas/", data, ephemeral=True, sequence=True, makepath=True)

    def close(self):
        self.zk.set_acls(self.path, [make_digest_acl(*LOGIN.split(":", 1), all=True)])

    def run(self, event="ended", **flags):
        environment = {name: str(value) for name, value in (self.flags | flags).items()}
        return run_program("roles/mesos_master/files/withdraw.py", event, self.record, environment=environment)


@pytest.fixture
def election(server, tmp_path):
    return Election(server, tmp_path)


def test_only_the_own_znode_goes(election):
    others = [
        election.join(hostname="two"),
        election.join(port=free_port()),
        election.join(ip=ELSEWHERE),
        election.join(b"not JSON"),
        election.join(b"[]"),
        election.add_replica("127.0.0.2"),
    ]
    own, replica = election.join(), election.add_replica()
    assert own in election.run()
    assert not election.zk.exists(replica)
    assert not election.zk.exists(own)
    assert all(map(election.zk.exists, others))


@pytest.mark.parametrize("flags", [{}, {"MESOS_ADVERTISE_IP": "127.0.0.1"}])
def test_the_znode_stays_while_a_process_listens(election, flags):
    own, replica = election.join(), election.add_replica()
    with socket.create_server(("127.0.0.1", election.port)):
        assert election.run(**flags) == ""
    assert election.zk.exists(replica)
    assert election.zk.exists(own)


def test_a_master_on_another_address_of_the_machine_keeps_its_znode(election):
    own, other = election.join(), election.join(ip="127.0.0.2")
    with socket.create_server(("127.0.0.2", election.port)):
        election.run()
    assert (bool(election.zk.exists(own)), bool(election.zk.exists(other))) == (False, True)


@pytest.mark.parametrize("prefix", ["MESOS", "LIBPROCESS"])
def test_an_advertised_address_counts(election, prefix):
    own, other = election.join(ip=ELSEWHERE, port=15050), election.join(port=15050)
    election.run(**{f"{prefix}_ADVERTISE_IP": ELSEWHERE, f"{prefix}_ADVERTISE_PORT": 15050})
    assert (bool(election.zk.exists(own)), bool(election.zk.exists(other))) == (False, True)


def test_a_held_port_is_no_running_master(election):
    with socket.socket() as holder:
        holder.bind(("127.0.0.101", 0))
        port = holder.getsockname()[1]
        own = election.join(ip=ELSEWHERE, port=port)
        holder.listen()
        election.run(MESOS_ADVERTISE_IP=ELSEWHERE, MESOS_PORT=port)
        assert election.zk.exists(own)
    with socket.socket() as holder:
        holder.bind(("127.0.0.101", port))
        election.run(MESOS_ADVERTISE_IP=ELSEWHERE, MESOS_PORT=port)
    assert not election.zk.exists(own)


def test_a_master_without_a_host_name_is_known_by_its_address(election):
    own, other = election.join(hostname="127.0.0.1"), election.join(hostname=ELSEWHERE, ip=ELSEWHERE)
    election.run(MESOS_HOSTNAME="")
    assert (bool(election.zk.exists(own)), bool(election.zk.exists(other))) == (False, True)


def test_the_settings_of_the_start_count(election, tmp_path):
    own = election.join()
    election.close()
    (url := tmp_path / "zk").write_text(f"zk://{LOGIN}@{election.servers}{election.path}/\n")
    election.run("started", MESOS_ZK=f"file://{url}")
    assert election.record.stat().st_mode & 0o077 == 0
    url.write_text(f"zk://mesos:new@{election.servers}{election.path}")
    election.run(MESOS_ZK=f"file://{url}", MESOS_PORT=free_port(), MESOS_HOSTNAME="renamed")
    assert not election.zk.exists(own)


def test_a_refused_login_is_reported(election):
    own = election.join()
    election.close()
    assert "not authorized" in election.run(MESOS_ZK=f"zk://mesos:p@ss@{election.servers}{election.path}")
    assert election.zk.exists(own)


def test_a_server_that_is_down_is_skipped(election):
    own = election.join()
    election.run(MESOS_ZK=f"zk://127.0.0.1:{free_port()},{election.servers}{election.path}")
    assert not election.zk.exists(own)


def test_servers_that_hang_do_not_use_up_the_time(election):
    own = election.join()
    with socket.create_server(("127.0.0.1", 0)) as silent:
        hanging = f"127.0.0.1:{silent.getsockname()[1]}," * 3
        said = election.run(MESOS_ZK=f"zk://{hanging}{election.servers}{election.path}")
    assert said == f"The master has left the leader election: deleted {own}.\n"


def test_it_gives_up_on_a_silent_zookeeper(election):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        said = election.run(MESOS_ZK=f"zk://{LOGIN}@127.0.0.1:{silent.getsockname()[1]}/mesos")
    assert "until its ZooKeeper session expires" in said


def test_nothing_is_said_without_an_election(election):
    assert election.run(MESOS_ZK=f"zk://{election.servers}/nothing") == ""
    assert election.run(MESOS_ZK="") == ""


class Schedulers:
    """The znodes of a leading scheduler, and that of a standby, which has a session of its own."""

    def __init__(self, server, standby, directory):
        self.zk, self.standby, self.directory = server.zk, standby, directory
        self.root, self.port = f"/{uuid.uuid4().hex}", free_port()
        self.path = f"{self.root}/aurora/scheduler"
        self.flags = {"zk_endpoints": f"127.0.0.1:{server.zk_port}", "serverset_path": self.path}
        self.flags |= {"hostname": "localhost", "ip": "127.0.0.1", "http_port": self.port}
        self.zk.ensure_path(self.path)

    def join(self, standby="elsewhere", **endpoint):
        endpoint = {"host": "localhost", "port": self.port} | endpoint
        for client, name, host in ((self.zk, "leader", endpoint["host"]), (self.standby, "standby", standby)):
            client.create(f"{self.path}/{name}-lock-", host.encode(), ephemeral=True, sequence=True)
        member = json.dumps({"serviceEndpoint": endpoint}).encode()
        self.zk.create(f"{self.path}/member_", member, ephemeral=True, sequence=True)

    def crash(self, *words, recorded=True, alone=True, **flags):
        """Return what the program says, and the kinds of znodes that are left."""
        program, record = "roles/aurora_scheduler/files/withdraw_scheduler.py", self.directory / "settings.json"
        words = [*(f"-{name}={value}" for name, value in (self.flags | flags).items()), *words]
        if recorded:
            run_program(program, "started", record, *words)
            words.append("-hostname=renamed")
        said = run_program(program, "ended", record, *words, alone=alone)
        return said, sorted(name.rstrip("0123456789") for name in self.zk.get_children(self.path))


SECOND_SCHEDULER = ["/bin/sh", "-c", "read -r line", "-serverset_path=/aurora"]
ALL = ["leader-lock-", "member_", "standby-lock-"]


@pytest.fixture
def schedulers(server, tmp_path):
    standby = KazooClient(f"127.0.0.1:{server.zk_port}", timeout=300)
    standby.start(200)
    yield Schedulers(server, standby, tmp_path)
    standby.stop()
    standby.close()


def test_only_the_znodes_of_the_crashed_scheduler_go(schedulers):
    schedulers.join()
    schedulers.zk.create(f"{schedulers.path}/notes")
    said, left = schedulers.crash()
    assert ("has left the leader election" in said, left) == (True, ["notes", "standby-lock-"])


@pytest.mark.parametrize(
    ("endpoint", "flags"),
    [
        ({"host": "127.0.0.2"}, {}),
        ({"port": 1}, {}),
        ({"host": ELSEWHERE}, {"hostname": ELSEWHERE}),  # such as the name of a proxy for all schedulers
    ],
)
def test_another_leading_scheduler_keeps_its_znodes(schedulers, endpoint, flags):
    schedulers.join(**endpoint)
    assert schedulers.crash(**flags) == ("", ALL)


@pytest.mark.parametrize("leader", [{"host": "elsewhere"}, {"port": 1}])
def test_a_crashed_standby_leaves_the_queue(schedulers, leader):
    schedulers.join(standby="localhost", **leader)
    assert schedulers.crash()[1] == ["leader-lock-", "member_"]


@pytest.mark.parametrize("second", [SECOND_SCHEDULER, [*SECOND_SCHEDULER[:-1], "aurora-scheduler", "@flags"]])
def test_a_standby_s_lock_stays_while_another_scheduler_runs_on_the_machine(schedulers, second):
    schedulers.join(standby="localhost", host="elsewhere")
    with subprocess.Popen(second, stdin=subprocess.PIPE):
        said, left = schedulers.crash(alone=False)
    assert ("a second scheduler may run here" in said, left) == (True, ALL)


def test_hidden_processes_are_not_taken_for_absent():
    """In a namespace of its own, root's shell is process 1, and the user nobody cannot see it."""
    program = (ROOT / "roles/aurora_scheduler/files/withdraw_scheduler.py").read_text().partition("if __name__")[0]
    code = f"import sys\nsys.modules.update(election=sys, znodes=sys)\nexec({program!r})\nprint(is_only_scheduler())"
    nobody = 'setpriv --reuid=65534 --regid=65534 --clear-groups /usr/bin/python3 -c "$0"'
    script = f"{nobody}; mount -o remount,hidepid=2 /proc; {nobody}; true"
    command = ["unshare", "--pid", "--fork", "--mount-proc", "sh", "-c", script, code]
    assert subprocess.run(command, cwd="/", capture_output=True, text=True, check=True).stdout.split() == [
        "True",
        "False",
    ]


def test_a_crashed_leader_leaves_the_lock_of_a_standby_on_its_machine(schedulers):
    schedulers.join(standby="localhost")
    with subprocess.Popen(SECOND_SCHEDULER, stdin=subprocess.PIPE):
        assert schedulers.crash(alone=False)[1] == ["standby-lock-"]


def test_the_lock_of_an_earlier_crash_goes_too(schedulers):
    schedulers.join(standby="localhost")
    assert schedulers.crash()[1] == []


def test_without_a_record_the_present_flags_count(schedulers):
    schedulers.join()
    assert schedulers.crash(recorded=False)[1] == ["standby-lock-"]


def test_a_scheduler_that_listens_keeps_its_znodes(schedulers):
    schedulers.join()
    with socket.create_server(("127.0.0.1", schedulers.port)):
        assert schedulers.crash() == ("", ALL)


def test_the_scheduler_logs_in_with_a_file_of_flags_below_its_chroot(schedulers, tmp_path):
    schedulers.join()
    schedulers.zk.set_acls(schedulers.path, [make_digest_acl(*LOGIN.split(":", 1), all=True)])
    flags = {"zk_chroot_path": schedulers.root, "serverset_path": "/aurora/scheduler"}
    said, left = schedulers.crash(**flags)
    assert ("not authorized" in said, left) == (True, ALL)
    (secret := tmp_path / "flags").write_text(f"-zk_digest_credentials={LOGIN}\n")
    assert schedulers.crash(f"@{secret}", **flags)[1] == ["standby-lock-"]
