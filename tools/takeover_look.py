# SPDX-License-Identifier: GPL-3.0-or-later
"""What the takeover asks on machines, through their Python. Each answer is JSON.

fill ZOOKEEPER             put some data of a user into ZooKeeper
empty ZOOKEEPER            delete that data
cluster MASTER SCHEME      znodes, agents, frameworks and tasks, asked on a machine that has Aurora's clients
machine                    lines of the hosts file, and processes of tasks that write the time each second
starts                     the id of the last start of each running daemon of the cluster
status URL                 the status of a request without a login
fetch URL                  the JSON at an address
installed                  packages, units and drop-ins of the cluster's components
"""

from __future__ import annotations

import base64
import hashlib
import itertools
import json
import netrc
import re
import ssl
import subprocess
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

OWN = "/somebody"
LOGIN = ("digest", "somebody:example")
OURS = re.compile("aurora|cluster-|mesos|thermos|zookeeper")
AUTHORITY = "/etc/aurora-cluster/ca.crt"
MESOS = Path("/var/lib/mesos")
BEATS = "beats"  # the file of a task, a line each second: its process and the time


def zookeeper(host: str) -> Any:
    from kazoo.client import KazooClient

    client = KazooClient(f"{host}:2181", auth_data=[LOGIN])
    client.start(timeout=60)
    return client


def fill(host: str) -> dict[str, object]:
    from kazoo.security import make_digest_acl

    client = zookeeper(host)
    for number in range(25):
        client.create(f"{OWN}/{number}", b"%d " % number * 5000, makepath=True)
    client.create(f"{OWN}/secret", b"example", acl=[make_digest_acl(*LOGIN[1].split(":"), all=True)])
    return {}


def empty(host: str) -> dict[str, object]:
    zookeeper(host).delete(OWN, recursive=True)
    return {}


def znodes(client: Any, path: str) -> Iterator[tuple[str, str]]:
    """Each lasting znode; a user's with what it holds, when it was last changed, and who may."""
    from kazoo.exceptions import NoAuthError, NoNodeError

    try:
        data, stat = client.get(path)
        acls, children = client.get_acls(path)[0], client.get_children(path)
    except NoNodeError:  # it was about to go
        return
    except NoAuthError:
        yield path, "closed" if path.startswith(OWN) else ""
        return
    if stat.ephemeralOwner:
        return
    holds = [hashlib.sha256(data).hexdigest(), str(stat.mzxid), *map(str, acls)]
    yield path, " ".join(holds) if path.startswith(OWN) else ""
    for child in children:
        yield from znodes(client, f"{path.rstrip('/')}/{child}")


def tasks() -> Iterator[tuple[str, str]]:
    def aurora(*words: str) -> str:
        return subprocess.run(["aurora", "job", *words], check=True, stdout=subprocess.PIPE, text=True).stdout

    # The list has no job whose tasks have all ended.
    for key in {*aurora("list", "example").split(), "example/www-data/prod/done"}:
        found = json.loads(aurora("status", "--write-json", key))
        for task in (task for job in found for task in [*job["active"], *job["inactive"]]):
            assigned = task["assignedTask"]
            yield assigned["taskId"], f"{task['status']} on {assigned.get('slaveHost') or 'no host'}"


def read_page(url: str, logged_in: bool) -> bytes:
    """Return the page at an address. With TLS, the login is the operator's, which root has for the schedulers."""
    request, context = urllib.request.Request(url), None
    if url.startswith("https:"):
        context = ssl.create_default_context(cafile=AUTHORITY)
        if logged_in:
            login, _account, password = next(iter(netrc.netrc().hosts.values()))
            request.add_header("Authorization", "Basic " + base64.b64encode(f"{login}:{password}".encode()).decode())
    with urllib.request.urlopen(request, timeout=60, context=context) as said:
        return said.read()


def fetch(url: str) -> Any:
    return json.loads(read_page(url, logged_in=True))


def find_status(url: str) -> int:
    try:
        read_page(url, logged_in=False)
    except urllib.error.HTTPError as error:
        return error.code
    return 200


def cluster(master: str, scheme: str) -> dict[str, object]:
    def answer(path: str) -> Any:
        return fetch(f"{scheme}://{master}:5050/{path}")[path]

    return {
        "znodes": dict(znodes(zookeeper(master), "/")),
        "agents": {agent["hostname"]: agent["id"] for agent in answer("slaves")},
        "frameworks": {framework["id"]: framework["name"] for framework in answer("frameworks")},
        "tasks": dict(tasks()),
    }


def process(file: Path) -> tuple[str, int]:
    """Return which processes have written a task's file, and their longest pause, once there is a new line."""
    before, end = file.stat().st_size, time.monotonic() + 120
    while file.stat().st_size == before:
        if time.monotonic() > end:
            return "ended", 0
        time.sleep(0.2)
    lines = [line.split() for line in file.read_text(encoding="ascii").splitlines()]
    times = [int(line[1]) for line in lines]
    return " ".join(sorted({line[0] for line in lines})), max((b - a for a, b in itertools.pairwise(times)), default=0)


def machine() -> dict[str, object]:
    lines = (line.partition("#")[0].split() for line in Path("/etc/hosts").read_text(encoding="utf-8").splitlines())
    # An agent that got a new id has moved its tasks, so their former files never grow.
    ids = {link.resolve().name for link in MESOS.rglob("meta/slaves/latest")}
    files = [file for file in MESOS.rglob(BEATS) if ids.intersection(file.parts) and not file.is_symlink()]
    found = {str(file): process(file) for file in files}
    return {
        "names": {f"{name} is {address}": "" for address, *names in filter(None, lines) for name in names},
        "processes": {file: who for file, (who, _pause) in found.items()},
        "pauses": {file: pause for file, (_who, pause) in found.items()},
    }


def list_starts() -> dict[str, str]:
    running = ["systemctl", "list-units", "--type=service", "--state=running", "--plain", "--no-legend"]
    units = [line.split()[0] for line in subprocess.check_output(running, text=True).splitlines()]
    show = ["systemctl", "show", "--value", "--property=InvocationID"]
    ours = [unit for unit in units if OURS.match(unit) or unit.startswith("prometheus")]
    return {unit: subprocess.check_output([*show, unit], text=True).strip() for unit in ours}


def list_installed() -> dict[str, object]:
    query = ["dpkg-query", "--show", "--showformat=${Package} ${db:Status-Status}\\n"]
    packages = dict(line.split() for line in subprocess.check_output(query, text=True).splitlines())
    units = Path("/etc/systemd/system")
    return {
        "packages": {name: state for name, state in packages.items() if OURS.match(name) and state == "installed"},
        "units": {str(unit): "" for unit in units.glob("*.service") if OURS.match(unit.name) and not unit.is_symlink()},
        "drop-ins": {str(file): "" for file in units.glob("*.service.d/*")},
    }


if __name__ == "__main__":
    answers: dict[str, Callable[..., object]]
    answers = {"fill": fill, "cluster": cluster, "machine": machine, "installed": list_installed}
    answers |= {"status": find_status, "fetch": fetch, "empty": empty, "starts": list_starts}
    print(json.dumps(answers[sys.argv[1]](*sys.argv[2:])))
