# SPDX-License-Identifier: GPL-3.0-or-later
"""The built package, unpacked, and a master with an agent running from it on loopback."""

from __future__ import annotations

import contextlib
import getpass
import json
import os
import pathlib
import signal
import socket
import subprocess
import sys
import time
import urllib.error
import urllib.parse
import urllib.request

import ports
import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.mesos import DEFAULT, DISTRIBUTIONS

HERE = pathlib.Path(__file__).resolve().parent
REPOSITORY = HERE.parents[2]
PACKAGES = REPOSITORY / ".cache/packages"
ADDRESS = "127.0.0.71"
ZOOKEEPER = "/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar"
sys.path[:0] = [str(HERE), str(HERE.parent)]

import build
from scheduler import Scheduler


def clean_environment() -> dict[str, str]:
    """Nothing of the caller's may reach a daemon as a flag; the computer's own name need not resolve to an address."""
    ours = {name: value for name, value in os.environ.items() if not name.startswith(("MESOS_", "LIBPROCESS_"))}
    return {**ours, "LIBPROCESS_IP": ADDRESS}


def free_port() -> int:
    return ports.free_port(ADDRESS)


def wait_for(what: str, condition, limit: float = 50):
    deadline = time.monotonic() + limit
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError):
            if value := condition():
                return value
        time.sleep(0.1)
    raise TimeoutError(f"{what}: not within {limit} s")


class Daemon:
    """One process of the package; its output goes to a file that a failing test shows."""

    def __init__(self, name: str, command: list, directory: pathlib.Path, environment: dict | None = None):
        self.log = directory / f"{name}.log"
        with open(self.log, "ab") as log:
            self.earlier = log.tell()
            settings = {**clean_environment(), **(environment or {})}
            self.process = subprocess.Popen(command, cwd=directory, env=settings, stdout=log, stderr=log)

    def wait_for_mesos(self) -> None:
        """A request during the start of a master or an agent can stay unanswered, or crash it."""
        wait_for("the daemon's start", lambda: b" started on " in self.log.read_bytes()[self.earlier :])

    def stop(self, number: int = signal.SIGTERM) -> int:
        if self.process.poll() is None:
            self.process.send_signal(number)
            try:
                self.process.wait(10)
            except subprocess.TimeoutExpired:
                self.process.kill()
        return self.process.wait(10)


def daemon(root: pathlib.Path, name: str) -> pathlib.Path:
    """Another Mesos may have its daemons in bin."""
    return next(place for place in (root / "usr/sbin" / name, root / "usr/bin" / name) if place.exists())


class Cluster:
    """With ZooKeeper, others learn from it where the master is, and when it is gone."""

    def __init__(self, root: pathlib.Path, directory: pathlib.Path, zookeeper: str | None = None):
        self.root, self.directory = root, directory
        self.master_address = f"{ADDRESS}:{free_port()}"
        self.agent_address = f"{ADDRESS}:{free_port()}"
        self.masters = f"zk://{zookeeper}/mesos" if zookeeper else self.master_address
        self.master: Daemon | None = None
        self.agent: Daemon | None = None

    def start_master(self) -> None:
        command = [
            daemon(self.root, "mesos-master"),
            *(f"--ip={ADDRESS}", f"--port={self.master_address.rpartition(':')[2]}", f"--hostname={ADDRESS}"),
            *(f"--work_dir={self.directory}/master", "--cluster=test <1>", "--allocation_interval=50ms"),
            f"--webui_dir={self.root}/usr/share/mesos/webui",
            *((f"--zk={self.masters}", "--quorum=1") if self.masters != self.master_address else ()),
        ]
        self.master = Daemon("master", command, self.directory)
        self.master.wait_for_mesos()
        wait_for("the master leads", lambda: self.get("/state").get("elected_time"))

    def start_agent(self) -> None:
        command = [
            daemon(self.root, "mesos-agent"),
            *(f"--ip={ADDRESS}", f"--port={self.agent_address.rpartition(':')[2]}", f"--hostname={ADDRESS}"),
            *(f"--master={self.masters}", f"--work_dir={self.directory}/agent", "--attributes=rack:r1"),
            *(f"--runtime_dir={self.directory}/run", f"--launcher_dir={self.root}/usr/libexec/mesos"),
            *("--launcher=posix", "--isolation=posix/cpu,posix/mem", "--systemd_enable_support=false"),
            *("--no-switch_user", "--resources=cpus:2;mem:512;disk:512;ports:[31000-31010]"),
            "--executor_reregistration_timeout=15secs",  # as the role: on a busy computer, Mesos' 2 s cost the task
        ]
        self.agent = Daemon("agent", command, self.directory)
        self.agent.wait_for_mesos()
        wait_for("the agent is registered", self.agent_is_active)

    def agent_is_active(self) -> bool:
        return [a["active"] for a in self.get("/slaves")["slaves"]] == [True] and self.from_agent("/health") == ""

    def get(self, path: str, address: str | None = None):
        with urllib.request.urlopen(f"http://{address or self.master_address}{path}", timeout=50) as response:
            text = response.read().decode()
        return json.loads(text) if text.startswith(("{", "[")) else text

    def from_agent(self, path: str):
        return self.get(path, self.agent_address)

    def read(self, scheduler: Scheduler, task: str, name: str) -> str:
        """A file of a command task's sandbox, through the agent; its executor has the task's name."""
        sandbox = f"/frameworks/{scheduler.framework_id['value']}/executors/{task}/runs/latest"
        query = urllib.parse.urlencode({"path": f"{sandbox}/{name}", "offset": 0, "length": 10000})
        return self.from_agent(f"/files/read?{query}")["data"]

    def scheduler(self, **more) -> contextlib.closing[Scheduler]:
        return contextlib.closing(Scheduler(self.master_address, getpass.getuser(), **more))

    def stop(self) -> None:
        # Told by SIGUSR1 that it is not coming back, an agent ends its executors and unregisters.
        if self.agent:
            self.agent.stop(signal.SIGUSR1)
        if self.master:
            self.master.stop()


def kill_leftovers(directory: pathlib.Path) -> list[int]:
    """Ends what still runs in a sandbox below the directory, should a test have failed half-way."""
    mark, found = f"={directory}/agent/".encode(), []
    for process in pathlib.Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if mark in (process / "environ").read_bytes():
                os.kill(int(process.name), signal.SIGKILL)
                found.append(int(process.name))
    return found


@pytest.fixture(scope="session")
def package() -> pathlib.Path:
    subprocess.run([sys.executable, HERE.parent / "build.py", PACKAGES], check=True)
    return PACKAGES / f"mesos_{DISTRIBUTIONS[DEFAULT].version}_amd64.deb"


@pytest.fixture(scope="session")
def root(request, tmp_path_factory) -> pathlib.Path:
    """The package's files, unpacked, or those of another Mesos: MESOS=/path, with usr below it."""
    if "MESOS" in os.environ:
        return pathlib.Path(os.environ["MESOS"]).resolve()
    package = request.getfixturevalue("package")
    target = tmp_path_factory.mktemp("root")
    subprocess.run(["dpkg-deb", "-x", package, target], check=True)
    libraries = subprocess.run(["ldd", target / "usr/libexec/mesos/mesos"], check=True, capture_output=True, text=True)
    missing = [line.split()[0] for line in libraries.stdout.splitlines() if "not found" in line]
    if missing:
        pytest.fail(f"{', '.join(missing)} not found: apt-get install libapr1 libcurl4 libsasl2-modules libsvn1")
    return target


@pytest.fixture(scope="session")
def cluster(root, tmp_path_factory):
    cluster = Cluster(root, tmp_path_factory.mktemp("cluster"))
    try:
        cluster.start_master()
        cluster.start_agent()
        yield cluster
    finally:
        cluster.stop()
        left = kill_leftovers(cluster.directory)
    assert not left, f"processes were left behind: {left}"


@pytest.fixture
def zookeeper(tmp_path):
    port = free_port()
    (tmp_path / "zoo.cfg").write_text(
        f"tickTime=500\ndataDir={tmp_path}/zookeeper\nclientPortAddress={ADDRESS}\nclientPort={port}\n"
        "admin.enableServer=false\n"
    )
    main = "org.apache.zookeeper.server.quorum.QuorumPeerMain"
    daemon = Daemon("zookeeper", ["java", "-Xmx128m", "-cp", ZOOKEEPER, main, tmp_path / "zoo.cfg"], tmp_path)
    try:
        wait_for("ZooKeeper listens", lambda: socket.create_connection((ADDRESS, port)).close() is None)
        yield f"{ADDRESS}:{port}"
    finally:
        daemon.stop()


@pytest.fixture(scope="session")
def java_classes(tmp_path_factory) -> str:
    """A class path with the programs in java/, and the Java API that they are compiled against."""
    repository = pathlib.Path(build.DOWNLOADS, "maven")
    api = (
        "org/apache/mesos/mesos/1.11.0/mesos-1.11.0.jar",
        "com/google/protobuf/protobuf-java/3.5.0/protobuf-java-3.5.0.jar",
    )
    jars = [repository / name for name in api]
    if not all(jar.exists() for jar in jars):
        command = ["mvn", "--batch-mode", "--quiet", "--strict-checksums", f"-Dmaven.repo.local={repository}"]
        subprocess.run([*command, "--file", HERE / "java/pom.xml", "clean"], check=True)
    classes = tmp_path_factory.mktemp("classes")
    path = ":".join(map(str, [classes, *jars]))
    # Debian's ecj comes with ZooKeeper's libraries; a JDK would be 70 MB more.
    command = ["ecj", "-11", "-nowarn", "-proc:none", "-classpath", path, "-d", classes]
    subprocess.run([*command, *(HERE / "java").glob("*.java")], check=True)
    return path
