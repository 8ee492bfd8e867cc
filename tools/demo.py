# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a job file on ZooKeeper, Mesos and the embedded scheduler, as this user's processes on loopback."""

from __future__ import annotations

import argparse
import contextlib
import ctypes
import http.client
import json
import os
import secrets
import shlex
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

IP = "127.0.0.1"
USER = "operator"
START = 300  # seconds for a daemon or a job to start
SILENCE = 30  # seconds for a running job to print something
WATCH = 3  # further seconds in which it may fail
STOPS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
PR_SET_CHILD_SUBREAPER = 36


def find_port(wanted: int = 0) -> int:
    """Return the wanted port if it is free, or else another free port."""
    with socket.socket() as probe:
        try:
            probe.bind((IP, wanted))
        except OSError:
            probe.bind((IP, 0))
        return probe.getsockname()[1]


def is_serving(port: int, path: str) -> bool:
    with contextlib.closing(http.client.HTTPConnection(IP, port, timeout=5)) as connection:
        connection.request("GET", path)
        return connection.getresponse().status == 200


def is_zookeeper_serving(port: int) -> bool:
    with socket.create_connection((IP, port), 5) as connection:
        connection.sendall(b"srvr")
        return b"Mode:" in connection.makefile("rb").read()


def end_children() -> None:
    """This process adopts each orphan, so the loop also reaches tasks that have left their session."""
    for number in STOPS:
        signal.signal(number, signal.SIG_IGN)
    with contextlib.suppress(ChildProcessError):
        while True:
            for status in Path("/proc").glob("[0-9]*"):
                with contextlib.suppress(OSError):
                    if b"\nPPid:\t%d\n" % os.getpid() in (status / "status").read_bytes():
                        os.kill(int(status.name), signal.SIGKILL)
            os.wait()


class Demo:
    def __init__(self, root: Path, packages: Path) -> None:
        self.root = root
        self.daemons: dict[str, subprocess.Popen[bytes]] = {}
        self.pages: dict[str, str] = {}
        for name in ("mesos", "aurora-scheduler", "aurora-executor", "aurora-tools"):
            newest = max(packages.glob(f"{name}_*.deb"), key=os.path.getmtime)
            subprocess.run(["dpkg-deb", "--extract", newest, root], check=True)
        root.chmod(0o700)  # dpkg-deb has opened it
        # The user's settings for a real cluster must not reach these programs.
        foreign = ("MESOS_", "LIBPROCESS_", "AURORA_", "OBSERVER_")
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith(foreign)}
        self.environment |= {"HOME": str(root), "AURORA_CONFIG_ROOT": str(root), "LIBPROCESS_IP": IP, "no_proxy": IP}
        self.environment["PATH"] = f"{root}/usr/sbin:{root}/usr/bin:/usr/bin:{os.environ['PATH']}"
        # Other users of this computer reach loopback too. One password does for all daemons, and stays in files.
        self.password = secrets.token_urlsafe()
        self.write("password", self.password)
        login = {"principal": USER, "secret": self.password}
        self.login = self.write("login.json", json.dumps(login))
        self.logins = self.write("logins.json", json.dumps({"credentials": [login]}))
        self.environment |= {"AURORA_READING": "closed", "OBSERVER_LOCAL_LOGIN": "required"}
        self.environment |= {"OBSERVER_LOGINS": str(self.logins), "OBSERVER_LOGIN_IP": IP}

    def write(self, name: str, text: str) -> Path:
        path = self.root / name
        path.touch(0o600)
        path.write_text(text)
        return path

    def run(self, *command: str, check: bool = True) -> str:
        done = subprocess.run(command, env=self.environment, capture_output=True, text=True, check=False)
        if check and done.returncode:
            sys.exit(f"demo: `{' '.join(command)}` failed:\n{done.stdout}{done.stderr}".rstrip())
        return done.stdout

    def start(self, program: str, *words: str, dashes: str = "--", **flags: object) -> None:
        command = [program, *words, *(f"{dashes}{name}={value}" for name, value in flags.items())]
        with open(self.root / f"{program}.log", "wb") as log:
            self.daemons[program] = subprocess.Popen(
                command, cwd=self.root, env=self.environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )

    def wait_for(self, what: str, condition: Callable[[], bool], seconds: float = START) -> None:
        deadline = time.monotonic() + seconds
        while time.monotonic() < deadline:
            for program, process in self.daemons.items():
                if process.poll() is not None:
                    log = (self.root / f"{program}.log").read_text(errors="replace")
                    sys.exit("\n".join([f"demo: {program} has ended:", *log.splitlines()[-15:]]))
            with contextlib.suppress(OSError, http.client.HTTPException):
                if condition():
                    return
            time.sleep(1)
        sys.exit(f"demo: {what} did not start within {seconds} s")

    def start_zookeeper(self) -> str:
        port = find_port()
        settings = f"dataDir=zk\nclientPort={port}\nclientPortAddress={IP}\nadmin.enableServer=false\n"
        (self.root / "zoo.cfg").write_text(settings)
        options = ["-Xmx128m", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-cp", "/usr/share/java/zookeeper.jar"]
        self.start("java", *options, "org.apache.zookeeper.server.ZooKeeperServerMain", "./zoo.cfg")
        self.wait_for("ZooKeeper", lambda: is_zookeeper_serving(port))
        return f"{IP}:{port}"

    def start_mesos(self, zookeeper: str) -> None:
        port, url, common = find_port(), f"zk://{zookeeper}/mesos", [f"--ip={IP}", f"--hostname={IP}"]
        page = self.root / "usr/share/mesos/webui"
        common += ["--authenticate_http_readonly", "--authenticate_http_readwrite"]
        own_url = self.write("master.url", f"zk://{USER}:{self.password}@{zookeeper}/mesos")
        self.start(
            "mesos-master",
            *common,
            *("--authenticate_agents", "--authenticate_frameworks", "--authenticate_http_frameworks"),
            http_framework_authenticators="basic",
            credentials=self.logins,
            port=port,
            zk=f"file://{own_url}",
            quorum=1,
            work_dir="master",
            webui_dir=page,
        )
        self.wait_for("the master", lambda: is_serving(port, "/health"))
        free = ",".join(f"{number}-{number}" for number in range(31000, 31100) if find_port(number) == number)
        self.start(
            "mesos-agent",
            *common,
            "--authenticate_http_executors",
            jwt_secret_key=self.write("executors", secrets.token_urlsafe()),
            credential=self.login,
            http_credentials=self.logins,
            port=find_port(),
            master=url,
            work_dir=self.root / "agent",
            runtime_dir=self.root / "run",
            fetcher_cache_dir=self.root / "fetched",
            launcher_dir=self.root / "usr/libexec/mesos",
            launcher="posix",
            isolation="posix/cpu,posix/mem",
            systemd_enable_support="false",
            switch_user="false",
            executor_registration_timeout=f"{START}secs",
            resources=f"cpus:64;mem:262144;disk:1048576;ports:[{free}]",  # so that any usual job fits
        )
        self.pages["Mesos"] = f"http://{IP}:{port}/"

    def start_aurora(self, zookeeper: str, cluster: str) -> None:
        self.run("mesos-log", "initialize", f"--path={self.root}/log")
        port, observer = find_port(), find_port(1338)  # the scheduler's pages link to 1338
        # The observer needs an address of its own beside OBSERVER_LOGIN_IP.
        self.start("thermos_observer", f"--mesos-root={self.root}/agent", ip="127.0.0.2", port=observer)
        flags = self.write("scheduler.flags", f"-zk_digest_credentials={USER}:{self.password}")
        framework = f"aurora_authentication_principal={USER}\naurora_authentication_secret={self.password}\n"
        users = f"[users]\n{USER} = {self.password}, admin\n[roles]\nadmin = *\n"
        announcer = {"auth": [{"scheme": "digest", "credential": f"{USER}:{self.password}"}]}
        announcing = f"--announcer-zookeeper-auth-config={self.write('announcer.json', json.dumps(announcer))}"
        announcing += f" --announcer-ensemble={zookeeper}"
        self.start(
            "aurora-scheduler",
            f"@{flags}",
            dashes="-",
            framework_authentication_file=self.write("framework.properties", framework),
            framework_announce_principal="true",
            http_authentication_mechanism="BASIC",
            shiro_ini_path=self.write("shiro.ini", users),
            cluster_name=cluster,
            ip=IP,
            hostname=IP,
            http_port=port,
            zk_endpoints=zookeeper,
            mesos_master_address=f"zk://{zookeeper}/mesos",
            serverset_path="/aurora/scheduler",
            native_log_zk_group_path="/aurora/log",
            native_log_file_path=self.root / "log",
            executor_user=self.run("id", "--user", "--name").strip(),
            backup_dir=self.root / "backups",
            thermos_executor_path=self.root / "usr/share/aurora/bin/thermos_executor.pex",
            thermos_executor_flags=f"--nosetuid --nosetuid-health-checks --no-limits {announcing}",
        )
        entry = {"name": cluster, "scheduler_uri": f"http://{IP}:{port}", "observer_port": observer}
        self.write("clusters.json", json.dumps([{**entry, "login": USER, "password": self.password}]))
        self.wait_for("Aurora", lambda: is_serving(port, "/leaderhealth") and is_serving(observer, "/health"))
        self.pages |= {"Aurora": f"http://{IP}:{port}/scheduler", "Observer": f"http://{IP}:{observer}/"}

    def write_client(self) -> str:
        """Return a command that reaches only this demo. The user's own HOME may define a real cluster with the same name."""
        root = shlex.quote(str(self.root))
        path = self.write(
            "aurora", f'#!/bin/sh\nHOME={root} AURORA_CONFIG_ROOT={root} exec {root}/usr/bin/aurora "$@"\n'
        )
        path.chmod(0o700)
        return shlex.quote(str(path))

    def list_jobs(self, file: str) -> list[str]:
        """Return the keys of the file's jobs. If it names several clusters, the first cluster counts."""
        keys = self.run("aurora", "config", "list", file).rpartition("jobs=")[2].strip("[]\n").replace(",", " ").split()
        if not keys:
            sys.exit(f"demo: {file} has no jobs")
        return [key for key in keys if key.partition("/")[0] == keys[0].partition("/")[0]]

    def read_states(self, key: str) -> set[str]:
        [job] = json.loads(self.run("aurora", "job", "status", "--write-json", key))
        return {task["status"] for task in job["active"] + job["inactive"]}

    def run_job(self, key: str, file: str) -> None:
        def has_started() -> bool:
            states = self.read_states(key)
            return "FAILED" in states or (bool(states - {"PENDING"}) and not states & {"ASSIGNED", "STARTING"})

        def has_result() -> bool:
            states = self.read_states(key) - {"PENDING"}
            return states != {"RUNNING"} or bool(self.run("aurora", "task", "logs", key, check=False))

        print(f"\n$ aurora job create {key} {file}")
        self.run("aurora", "job", "create", key, file)
        try:
            self.wait_for(key, has_started)
            deadline = time.monotonic() + SILENCE
            self.wait_for(key, lambda: has_result() or time.monotonic() > deadline)
            time.sleep(WATCH)
            if "FAILED" in self.read_states(key):
                sys.exit(f"demo: {key} has failed")
        except SystemExit:
            print(self.run("aurora", "job", "status", key, check=False), end="")
            print(self.run("aurora", "task", "logs", "--stderr", "--tail=20", key, check=False), end="")
            raise
        if waits := "PENDING" in self.read_states(key):
            print("Some instances are still pending. This demo has only one agent.")
        print("Its output:")
        for options in ([], ["--stderr"]):
            print(self.run("aurora", "task", "logs", *options, key, check=not waits), end="")


def show(demo: Demo, file: str, keep: bool) -> None:
    keys = demo.list_jobs(file)
    print("Starting ZooKeeper, Mesos and Aurora as your own processes. This demo runs no Ansible role.")
    zookeeper = demo.start_zookeeper()
    demo.start_mesos(zookeeper)
    demo.start_aurora(zookeeper, keys[0].partition("/")[0])
    for key in keys:
        demo.run_job(key, file)
    print("", *(f"{title:9} {url}" for title, url in demo.pages.items()), "", sep="\n")
    if not keep:
        print("The daemons stop now. To open these pages, run: make demo KEEP=1")
        return
    with contextlib.suppress(KeyboardInterrupt):
        print(f"Log in as {USER}. The password is in {demo.root}/password")
        client = demo.write_client()
        print("To use the client with these daemons, run in another terminal:")
        print(f"  {client} job status {keys[0]}\n  {client} --help")
        print("Ctrl-C stops the daemons.")
        demo.wait_for("", lambda: False, float("inf"))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--keep", action="store_true", help="keep the daemons until Ctrl-C")
    parser.add_argument("packages", type=Path, help="the directory that `make packages` fills")
    parser.add_argument("file", type=os.path.expanduser, help="a job file")
    options = parser.parse_args()
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    for number in STOPS:
        signal.signal(number, signal.default_int_handler)
    with tempfile.TemporaryDirectory(prefix="aurora-demo-") as root:
        try:
            show(Demo(Path(root), options.packages), options.file, options.keep)
        except KeyboardInterrupt:
            sys.exit("demo: interrupted")
        except PermissionError as error:
            sys.exit(f"demo: {error}. Set TMPDIR to a directory in which programs may run.")
        finally:
            end_children()


if __name__ == "__main__":
    main()
