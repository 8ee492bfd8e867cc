# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep HAProxy's servers equal to the instances in ZooKeeper.

watcher.py SETTINGS STATE watch        tell the running HAProxy of each change
watcher.py SETTINGS STATE prepare      write STATE/haproxy.cfg, with the last known instances
watcher.py SETTINGS STATE reload PID   prepare, have HAProxy start a new worker, and fail unless it answers
watcher.py SETTINGS STATE stop PID     fail the health address, then let HAProxy finish its requests

SETTINGS is the directory that Ansible writes. STATE is the directory of HAProxy's socket and of the last known instances.
"""

from __future__ import annotations

import contextlib
import hashlib
import http.client
import json
import logging
import os
import re
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path
from typing import Any

from announcements.follower import Follower, Instances
from announcements.reader import Logins, load_logins
from runtime import Runtime, Server, describe_server

TICK = 1  # seconds between comparisons while nothing changes
RELOAD = 60  # seconds for a new worker to start
ANSWER = 10  # seconds for a new worker to answer
FINISH = 15  # seconds for the last requests when HAProxy stops
PROBE = 3  # seconds for all health checks before HAProxy starts
LONGEST = 12000  # characters of a variable; a command must fit into HAProxy's buffer

log = logging.getLogger("watcher")


def write_file(path: Path, text: str) -> None:
    new = path.with_name(f"{path.name}.new")
    with open(new, "w", encoding="utf-8") as stream:
        stream.write(text)
        stream.flush()
        os.fsync(stream.fileno())
    new.replace(path)


def wait_until(condition: Callable[[], object], seconds: float) -> bool:
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            return False
        time.sleep(0.1)
    return True


def digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


def find_options(settings: dict[str, Any], backend: str) -> str:
    """Return HAProxy's options for the servers of a route. Settings of 1.0.0, which a failed reload restores, have none."""
    return settings.get("options", {}).get(backend, "")


def fails_check(address: str, port: int, host: str, path: str, deadline: float) -> bool:
    """Return whether an instance answers its health check with an error. HAProxy judges a slow or dead instance."""
    if (left := deadline - time.monotonic()) <= 0:
        return False
    try:
        with contextlib.closing(http.client.HTTPConnection(address, port, timeout=left)) as connection:
            connection.request("GET", path, headers={"Host": host, "X-Forwarded-Proto": "https"})
            return connection.getresponse().status >= 400
    except (OSError, http.client.HTTPException):
        return False


def list_listeners(config: str) -> dict[str, tuple[str, int]]:
    """Return the first address and port of each of the role's frontends."""
    found = re.findall(r"^frontend (web|status|tcp:.+)\n  bind (\S+):(\d+)", config, flags=re.MULTILINE)
    return {name: (address, int(port)) for name, address, port in found}


def find_closed_ports(listeners: dict[str, tuple[str, int]]) -> list[int]:
    """Ask the kernel, because a listener's address may now belong to another machine."""
    closed = {port for _address, port in listeners.values()}
    for table in Path("/proc/net").glob("tcp*"):
        for line in table.read_text(encoding="ascii").splitlines():
            _number, local, _remote, state, *_rest = line.split()
            if state == "0A":  # LISTEN
                closed.discard(int(local.rpartition(":")[2], 16))
    return sorted(closed)


def is_healthy(address: str, port: int) -> bool:
    try:
        with contextlib.closing(http.client.HTTPConnection(address, port, timeout=ANSWER)) as connection:
            connection.request("GET", "/health")
            return connection.getresponse().status == 200
    except (OSError, http.client.HTTPException):
        return False


class Balancer:
    def __init__(self, settings: str, state: str) -> None:
        self.settings, self.state = Path(settings), Path(state)

    def connect(self) -> contextlib.closing[Runtime]:
        return contextlib.closing(Runtime(str(self.state / "haproxy.sock")))

    def load_instances(self) -> tuple[Instances, bool]:
        """Return the last known instances, and whether ZooKeeper had an outage when they were saved."""
        try:
            saved = json.loads((self.state / "instances.json").read_bytes())
            return {source: dict(servers) for source, servers in saved["instances"].items()}, saved["doubts"]
        except FileNotFoundError:
            return {}, False
        except (ValueError, LookupError, TypeError, AttributeError) as error:
            log.warning("Ignoring the damaged file %s: %r", self.state / "instances.json", error)
            return {}, False

    def load_logins(self, settings: dict[str, Any]) -> Logins:
        """Return the logins of the executors' --announcer-zookeeper-auth-config. The unit copies that file, if the machine has it."""
        return load_logins(self.state / "login.json") if settings["login"] else []

    def find_unhealthy(self, settings: dict[str, Any], known: Instances) -> set[tuple[str, str]]:
        """Return backend and name of each unhealthy instance. Ask an instance if the running HAProxy has not made the same check."""
        running: dict[str, dict[str, Server]] = {}
        checks_before = {}
        with contextlib.suppress(OSError, ValueError), self.connect() as runtime:
            running = runtime.list_servers()
            checks_before = json.loads((self.state / "watcher.json").read_bytes()).get("checks", {})
        down, deadline = set(), time.monotonic() + PROBE
        probes: dict[str, dict[str, Future[bool]]] = {}
        with ThreadPoolExecutor(32) as pool:
            for backend, source in settings["backends"].items():
                check, servers = settings["checks"].get(backend), running.get(backend, {})
                judged = servers if check == checks_before.get(backend) else {}
                down |= {(backend, name) for name, server in judged.items() if not server.healthy}
                probes[backend] = {
                    name: pool.submit(fails_check, address, int(name.rpartition(":")[2]), check[0], check[1], deadline)
                    for name, address in known.get(source, {}).items()
                    if check and name not in judged
                }
        for backend, results in probes.items():
            failed = {name for name, result in results.items() if result.result()}
            # If all fail, the user's lines may have HAProxy expect another answer.
            if failed != known.get(settings["backends"][backend], {}).keys():
                down |= {(backend, name) for name in failed}
        return down

    def prepare(self) -> None:
        text = (self.settings / "watcher.json").read_text(encoding="utf-8")
        settings, (known, _doubts) = json.loads(text), self.load_instances()
        if set(settings["backends"].values()) - known.keys():  # a changed route has its instances from the start
            announced = Follower(settings, self.load_logins(settings), {}, False)
            announced.update()
            announced.close()
            known = {**announced.known, **known}
        # HAProxy takes each server in its configuration for healthy. The watcher adds the others again.
        down = self.find_unhealthy(settings, known)

        def list_servers(match: re.Match[str]) -> str:
            servers = known.get(settings["backends"][match[1]], {})
            return "".join(
                f"  server {name} {describe_server(name, address, find_options(settings, match[1]))}\n"
                for name, address in servers.items()
                if (match[1], name) not in down
            )

        config = (self.settings / "haproxy.cfg").read_text(encoding="utf-8")
        config = re.sub(r"^  # instances of (route:\S+)\n", list_servers, config, flags=re.MULTILINE)
        config = config.replace("  # digest of watcher.json", f"  description {digest(text)}", 1)
        candidate = self.state / "candidate.cfg"
        write_file(candidate, config)
        if subprocess.run([settings["program"], "-c", "-f", str(candidate)], check=False).returncode:
            sys.exit(f"HAProxy rejects its configuration, {candidate}")
        write_file(self.state / "watcher.json", text)
        candidate.replace(self.state / "haproxy.cfg")

    def find_worker(self) -> str:
        with contextlib.suppress(OSError), self.connect() as runtime:
            return runtime.info["Pid"]
        return ""

    def replace_worker(self, master: str, signals: int = 1) -> None:
        """Right after a reload, HAProxy ignores the signal, so it may take several."""
        old = self.find_worker()
        for _signal in range(signals):
            os.kill(int(master), signal.SIGUSR2)
            if wait_until(lambda: self.find_worker() not in ("", old), RELOAD / signals):
                return
        sys.exit(f"HAProxy started no new worker within {RELOAD} s, and keeps its old configuration")

    def reload(self, master: str) -> None:
        """If this fails, the role goes back to the previous settings."""
        self.prepare()
        listeners = list_listeners((self.state / "haproxy.cfg").read_text(encoding="utf-8"))
        self.replace_worker(master)
        # A socket that was opened with `noreuseport`, as up to 1.1.0, blocks a new address on its port. HAProxy then
        # shuts all its sockets, although the new worker has inherited them. The next worker opens them again.
        if find_closed_ports(listeners):
            self.replace_worker(master, signals=RELOAD)
        if closed := find_closed_ports(listeners):
            sys.exit(f"After the reload, HAProxy does not listen on port {', '.join(map(str, closed))}")
        address, port = listeners["status"]
        if not wait_until(lambda: is_healthy(address, port), ANSWER):
            sys.exit(f"After the reload, HAProxy does not answer at http://{address}:{port}/health")

    def stop(self, master: str = "") -> None:
        """systemd passes no PID if HAProxy has already exited."""
        with contextlib.suppress(OSError, ValueError):
            with self.connect() as runtime:
                runtime.set_variable("stopping", 1)
            time.sleep(json.loads((self.state / "watcher.json").read_bytes())["stop_wait"])
            os.kill(int(master), signal.SIGUSR1)
            wait_until(lambda: not os.path.exists(f"/proc/{master}"), FINISH)

    def apply_instances(self, announced: Follower, version: str) -> None:
        with self.connect() as runtime:
            if runtime.info.get("description") != version:  # during a reload, a backend may belong to another job
                return
            present = runtime.list_servers()
            accepted = [
                runtime.set_servers(
                    backend,
                    announced.known[source],
                    present.get(backend, {}),
                    find_options(announced.settings, backend),
                )
                for backend, source in announced.settings["backends"].items()
                if source in announced.known
            ]
            backends = announced.settings["backends"]
            unusable = "/".join(backend for backend in backends if announced.is_unusable(backends[backend]))
            runtime.set_variable("unusable", f"/{unusable[:LONGEST]}")
            if announced.in_contact and not announced.forbidden and all(accepted):
                runtime.set_variable("heard", int(time.time()))

    def watch(self) -> None:
        """Follow the settings that HAProxy has loaded, which `prepare` copies to the state directory."""
        path = self.state / "watcher.json"
        wait_until(path.exists, float("inf"))
        while True:
            text, saved = path.read_text(encoding="utf-8"), ""
            settings = json.loads(text)
            logins = self.load_logins(settings)
            announced = Follower(settings, logins, *self.load_instances())
            while path.read_text(encoding="utf-8") == text and self.load_logins(settings) == logins:
                announced.update()
                with contextlib.suppress(OSError):  # systemd starts HAProxy again
                    self.apply_instances(announced, digest(text))
                current = json.dumps({"instances": announced.known, "doubts": bool(announced.doubted)})
                try:
                    if current != saved:
                        saved = current
                        write_file(self.state / "instances.json", current)
                except OSError as error:  # a full disk must not stop the watcher
                    log.error("Cannot save the instances: %s", error)
                announced.changed.wait(TICK)
            announced.close()


if __name__ == "__main__":
    logging.basicConfig(format="%(message)s")
    logging.getLogger("kazoo").setLevel(logging.ERROR)  # it logs each attempt to connect
    getattr(Balancer(*sys.argv[1:3]), sys.argv[3])(*sys.argv[4:])
