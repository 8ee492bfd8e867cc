# SPDX-License-Identifier: GPL-3.0-or-later
"""The packages under test, and a real ZooKeeper and Mesos on loopback to run them on."""

import contextlib
import ctypes
import http.client
import json
import os
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.parse
import urllib.request
from pathlib import Path
from types import SimpleNamespace

import pytest

SOURCE = Path(__file__).resolve().parents[1]
REPO = SOURCE.parents[1]
PACKAGES = Path(os.environ.get("AURORA_CLUSTER_PACKAGES", REPO / ".cache/packages"))
DOWNLOADS = os.environ.get("AURORA_CLUSTER_DOWNLOADS", "/var/cache/aurora-cluster/downloads")
sys.path.insert(0, str(SOURCE))
sys.path.append(str(REPO / "tests/support"))  # for the scripts that import this file without pytest

from ports import free_port

# mesos-log wants an address of its own, and the computer's name need not resolve to one.
os.environ["LIBPROCESS_IP"] = "127.0.0.1"
# The programs run on Debian's Python. Others, such as conda-forge's, lack this function.
if not hasattr(os, "memfd_create"):
    os.memfd_create = lambda name: ctypes.CDLL(None).memfd_create(name.encode(), 1)  # MFD_CLOEXEC

MANDATORY = {
    "cluster_name": "example",
    "serverset_path": "/aurora/scheduler",
    "zk_endpoints": "zk1:2181,zk2:2181",
    "mesos_master_address": "zk://zk1:2181/mesos",
    "backup_dir": "/tmp/backups",
    "native_log_file_path": "/tmp/db",
    "native_log_zk_group_path": "/aurora/replicated-log",
    "thermos_executor_path": "/usr/share/aurora/bin/thermos_executor.pex",
}


def words(**more):
    return [f"-{name}={value}" for name, value in {**MANDATORY, **more}.items()]


def unpack(pattern, target, remedy):
    found = sorted(PACKAGES.glob(pattern))
    if not found:
        pytest.fail(f"no {pattern} in {PACKAGES}: run {remedy} {PACKAGES}", pytrace=False)
    subprocess.run(["dpkg-deb", "-x", str(found[-1]), str(target)], check=True)


@pytest.fixture(scope="session")
def installed(tmp_path_factory):
    """A directory with the three packages unpacked, freshly built from this tree."""
    needed = subprocess.run(["/usr/bin/python3", "-c", "import jinja2, kazoo"], capture_output=True, check=False)
    if needed.returncode or not Path("/usr/share/java/zookeeper.jar").exists():
        pytest.fail("run apt-get install zookeeper python3-kazoo python3-jinja2", pytrace=False)
    out, root = tmp_path_factory.mktemp("packages"), tmp_path_factory.mktemp("root")
    subprocess.run(["/usr/bin/python3", str(SOURCE / "build.py"), str(out), "--downloads", DOWNLOADS], check=True)
    for package in out.glob("*.deb"):
        subprocess.run(["dpkg-deb", "-x", str(package), str(root)], check=True)
    programs = [root / "usr/sbin/aurora-scheduler", *(root / "usr/share/aurora/bin").iterdir()]
    compiler = [
        "/usr/bin/python3",
        "-P",
        "-m",
        "aurora.common.bytecode",
    ]  # as in postinst, which also changes the computer
    subprocess.run([*compiler, *programs], env={"PYTHONPATH": programs[0]}, check=True)
    return root


@pytest.fixture(scope="session")
def config():
    """The module that reads job files."""
    from aurora.client.job_files import config

    return config


@pytest.fixture(scope="session")
def aurora():
    """The modules that need kazoo."""
    from aurora.client import client
    from aurora.client.commands import admin
    from aurora.client.commands import main as commands
    from aurora.common import zookeeper
    from aurora.scheduler import api, scheduler, store
    from kazoo.security import make_acl

    modules = {"admin": admin, "api": api, "client": client, "commands": commands, "scheduler": scheduler}
    return SimpleNamespace(**modules, store=store, zookeeper=zookeeper, acl=make_acl)


@pytest.fixture(autouse=True)
def steady_at_once(monkeypatch):
    """A client in the tests' own process does not watch a new task for seconds."""
    monkeypatch.setattr("aurora.client._starts.STEADY", 0)


@pytest.fixture
def server(aurora, tmp_path):
    """A scheduler without ZooKeeper and Mesos, and its HTTP."""
    from served import Server

    made = Server(aurora, tmp_path)
    yield made
    made.close()


def until(what, condition, limit=50):
    """The first true value of condition, asked again until the limit."""
    end, last = time.monotonic() + limit, None
    while time.monotonic() < end:
        try:
            value = condition()
        except (OSError, http.client.HTTPException, ValueError) as error:
            value, last = None, error
        if value:
            return value
        time.sleep(0.2)
    raise AssertionError(f"{what}: not within {limit} s ({last})")


def named(mark, file="cmdline"):
    """pids of processes that have mark in their command line, or in their environment."""
    found = []
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):
            if mark.encode() in Path("/proc", pid, file).read_bytes().replace(b"\0", b" "):
                found.append(int(pid))
    return found


def kill_processes(pids):
    """A listed process may have ended since: by itself, or with its parent."""
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)


class NoRedirect(urllib.request.HTTPRedirectHandler):
    def redirect_request(self, *_args):
        return None


def get(url, data=None, headers=None):
    """(status, text, headers) without following redirects."""
    request = urllib.request.Request(url, data, headers or {})
    try:
        with urllib.request.build_opener(NoRedirect).open(request, timeout=50) as answer:
            return answer.status, answer.read().decode(), answer.headers
    except urllib.error.HTTPError as error:
        return error.code, error.read().decode(), error.headers


class Cluster:
    """Real daemons on 127.0.0.x: one ZooKeeper, one master, one agent, and as many schedulers as a test starts."""

    def __init__(self, base, root):
        self.base, self.root, self.processes = base, root, {}
        unpack("mesos_*.deb", base / "mesos", "embedded/mesos/build.py")
        self.zk = f"127.0.0.1:{free_port()}"
        self.master_port, self.agent_port = free_port("127.0.0.2"), free_port("127.0.0.3")
        self.observer_port = free_port("127.0.0.3")  # where the client asks for the output of a failed task
        self.environment = {**os.environ, "AURORA_CONFIG_ROOT": str(base), "HOME": str(base)}
        self.environment["PATH"] = f"{base}/mesos/usr/bin:{os.environ['PATH']}"

    def spawn(self, name, *command, **environment):
        """It ends with the tests even when these are killed; an agent ends its tasks first."""
        ending = ["setpriv", "--pdeathsig", "USR1" if "agent" in name else "KILL"]
        with open(self.base / f"{name}.log", "ab") as log:
            self.processes[name] = subprocess.Popen(
                [*ending, *map(str, command)],
                stdout=log,
                stderr=log,
                cwd=self.base,
                env={**self.environment, **environment},
                start_new_session=True,
            )
        return self.processes[name]

    def stop(self, name, number=signal.SIGTERM):
        process = self.processes.pop(name)
        process.send_signal(number)
        try:
            return process.wait(50)
        finally:
            process.kill()  # one that does not end would take part in the tests that follow

    def start_zookeeper(self, more=""):
        (self.base / "zk").mkdir(exist_ok=True)
        (self.base / "zoo.cfg").write_text(
            f"tickTime=500\ndataDir={self.base}/zk\nclientPortAddress=127.0.0.1\n"
            f"clientPort={self.zk.rpartition(':')[2]}\nadmin.enableServer=false\n{more}"
        )
        self.spawn(
            "zookeeper",
            "java",
            "-Xmx128m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",  # the optimising compiler would cost more than it saves
            "-cp",
            "/etc/zookeeper/conf:/usr/share/java/zookeeper.jar",
            "org.apache.zookeeper.server.quorum.QuorumPeerMain",
            self.base / "zoo.cfg",
        )
        until("ZooKeeper listens", lambda: socket.create_connection(self.zk.split(":"), 1).close() or True, 200)

    def start_master(self, name="master", *more):
        port = self.master_port if name == "master" else free_port("127.0.0.2")
        options = [
            f"--port={port}",
            f"--zk=zk://{self.zk}/{name.replace('master', 'mesos')}",
            f"--work_dir={self.base}/{name}",
            *more,
        ]
        fixed = ["--ip=127.0.0.2", "--hostname=127.0.0.2", "--quorum=1"]
        self.spawn(name, self.base / "mesos/usr/sbin/mesos-master", *fixed, *options)
        return f"http://127.0.0.2:{port}"

    def start_agent(
        self, name="agent", ip="127.0.0.3", size=4, attributes="rack:r1;zone:z1", more=(), launcher="posix"
    ):
        libexec = self.base / "mesos/usr/libexec/mesos"
        port = self.agent_port if name == "agent" else free_port(ip)
        self.spawn(
            name,
            self.base / "mesos/usr/sbin/mesos-agent",
            f"--ip={ip}",
            f"--port={port}",
            f"--launcher={launcher}",
            f"--master=zk://{self.zk}/mesos",
            f"--work_dir={self.base}/{name}",
            f"--runtime_dir={self.base}/{name}-runtime",
            f"--hostname={ip}",
            f"--launcher_dir={libexec}",
            "--no-systemd_enable_support",
            "--executor_reregistration_timeout=15secs",  # as the role: on a busy computer, Mesos' 2 s cost the task
            f"--attributes={attributes}",
            f"--resources=cpus:{size};mem:{size * 1024};disk:{size * 1024};ports:[31000-31100]",
            *more,
        )

    def start_scheduler(self, name, ip, *more, **changed):
        database = self.base / name
        if not database.exists():
            subprocess.run(
                [self.base / "mesos/usr/bin/mesos-log", "initialize", f"--path={database}"],
                check=True,
                capture_output=True,
            )
        port = free_port(ip)
        flags = {
            "cluster_name": "example",
            "serverset_path": "/aurora/scheduler",
            "zk_endpoints": self.zk,
            "http_port": port,
            "mesos_master_address": f"zk://{self.zk}/mesos",
            "backup_dir": self.base / "backups",
            "native_log_file_path": database,
            "native_log_zk_group_path": "/aurora/replicated-log",
            "hostname": ip,
            "ip": ip,
            "zk_session_timeout": "4secs",
            "thermos_executor_path": self.root / "usr/share/aurora/bin/thermos_executor.pex",
            "initial_flapping_task_delay": "1secs",
            "thermos_executor_cpu": "0.1",
            "thermos_executor_ram": "32MB",
            **changed,
        }
        self.spawn(name, self.root / "usr/sbin/aurora-scheduler", *(f"-{k}={v}" for k, v in flags.items()), *more)
        return f"http://{ip}:{port}"

    def write_clusters(self, **entry):
        entry = entry or {
            "zk": "127.0.0.1",
            "zk_port": int(self.zk.rpartition(":")[2]),
            "scheduler_zk_path": "/aurora/scheduler",
            "images": "executor",
            "observer_port": self.observer_port,
        }
        (self.base / "clusters.json").write_text(json.dumps([{"name": "example", **entry}]))

    def aurora(self, *arguments, command="usr/bin/aurora"):
        done = subprocess.run(
            [self.root / command, *map(str, arguments)],
            capture_output=True,
            text=True,
            env=self.environment,
            timeout=90,
            check=False,
            cwd=self.base,
        )
        return done.returncode, done.stdout, done.stderr

    def tasks(self, job, state="active"):
        code, out, err = self.aurora("job", "status", "--write-json", job)
        assert code == 0, err
        answer = json.loads(out)
        return answer[0][state] if isinstance(answer, list) else []

    def sandbox(self, task_id, path):
        """A file of a task's sandbox, read through the agent as a person's browser would."""
        state = json.loads(get(f"http://127.0.0.3:{self.agent_port}/state")[1])
        directory = next(
            e["directory"]
            for f in state["frameworks"] + state["completed_frameworks"]
            for e in f["executors"] + f["completed_executors"]
            if e["id"] == f"thermos-{task_id}"
        )
        query = urllib.parse.urlencode({"path": f"{directory}/{path}", "offset": 0, "length": 20000})
        return json.loads(get(f"http://127.0.0.3:{self.agent_port}/files/read?{query}")[1])["data"]

    def close(self):
        for name, process in reversed(list(self.processes.items())):
            process.send_signal(signal.SIGTERM if "agent" not in name else signal.SIGKILL)
        for process in self.processes.values():
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(5)
            process.kill()
        until("no task is left", lambda: not self.kill_tasks())

    def kill_tasks(self):
        """Executors and tasks outlive a killed agent on purpose; ours are those with a sandbox in this very directory.
        One more may begin while others are killed."""
        kill_processes(found := named(f"MESOS_SANDBOX={self.base}/agent", "environ"))
        return found


@pytest.fixture
def open_path():
    """A directory that other users reach, unlike pytest's own."""
    with tempfile.TemporaryDirectory(prefix="aurora-embedded-") as name:
        os.chmod(name, 0o755)  # noqa: S103 - tasks run as another user
        yield Path(name)


@pytest.fixture(scope="session")
def zookeeper(installed):
    with tempfile.TemporaryDirectory(prefix="aurora-embedded-") as name:
        found = Cluster(Path(name), installed)
        try:
            found.start_zookeeper()
            yield found
        finally:
            found.close()


@pytest.fixture(scope="module")
def zk(aurora, zookeeper):
    client = aurora.zookeeper.connect(zookeeper.zk)
    yield client
    client.stop()


@contextlib.contextmanager
def started(installed, master=True):
    """ZooKeeper, a master and a client's configuration; a test adds agents and schedulers."""
    with tempfile.TemporaryDirectory(prefix="aurora-embedded-", ignore_cleanup_errors=True) as name:
        os.chmod(name, 0o755)  # noqa: S103 - tasks run as another user
        found = Cluster(Path(name), installed)
        try:
            found.start_zookeeper()
            if master:
                found.start_master()
            found.write_clusters()
            yield found
        finally:
            found.close()


@contextlib.contextmanager
def running_cluster(installed):
    with tempfile.TemporaryDirectory(prefix="aurora-embedded-", ignore_cleanup_errors=True) as name:
        os.chmod(name, 0o755)  # noqa: S103 - tasks run as another user
        found = Cluster(Path(name), installed)
        try:
            found.start_zookeeper()
            found.start_master()
            found.start_agent()
            found.write_clusters()
            yield found
        finally:
            found.close()


@pytest.fixture(scope="session")
def cluster(installed):
    with running_cluster(installed) as found:
        yield found
