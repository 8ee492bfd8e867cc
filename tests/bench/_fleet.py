# SPDX-License-Identifier: GPL-3.0-or-later
"""A simulated cluster of tests/layouts, with any number of copies of its agent (ssh/answers.py)."""

from __future__ import annotations

import ipaddress
import json
import os
import re
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tests"), str(ROOT / "tests/support"), str(ROOT / "collections")]

from layouts import pretend
from layouts.full_cluster import MORE_ROUTES, FullCluster

MODEL = "model-agent"
COPIES = ipaddress.ip_network("198.18.0.0/16")  # only the simulated network has a route to it
ROUTES_FILE = "/etc/aurora-cluster/aurora-executor-routes.json"
ROLES = {
    f"team{number}": {
        "uid": 2001 + number,
        "logins": ["ann"],
        "secrets": {"database": f"{{{{ lookup('aurora.cluster.password', 'team{number}-database') }}}}"},
    }
    for number in range(50)
}
PING: dict[str, object] = {"tasks": [{"ansible.builtin.ping": {}}]}
# Makes the certificates of the copies, as their first deployment would.
CERTIFY: dict[str, object] = {
    "hosts": "{{ 'aurora_cluster' | aurora.cluster.preloaded }}",  # or each task would load the filters
    "vars_files": [str(ROOT / "roles/_common/vars/main.yml")],
    "tasks": [{"ansible.builtin.assert": {"that": "_common_secrets.certificate | length > 0"}}],
}


class Cost(NamedTuple):
    seconds: float  # of the controller's processors
    memory: float  # MB of its largest process
    calls: Counter[str]  # to each agent, by module
    all_calls: int
    changed: bool


def leave_network() -> None:
    """Give this process its own network and mounts, as a fleet needs them."""
    pretend.enter()


class Fleet:
    def __init__(self, spares: int) -> None:
        """spares: how often an agent will be added."""
        self.spares = [f"new-agent{number}" for number in range(spares)]
        self.cluster = FullCluster([MODEL, *self.spares])
        self.copies: list[str] = []
        self.ssh = self.cluster.home / "answers"

    def close(self) -> None:
        self.cluster.remove()

    def deploy(self) -> None:
        cluster = self.cluster
        for name, play in {"ping.yml": PING, "certify.yml": CERTIFY}.items():
            (cluster.home / name).write_text(json.dumps([{"hosts": "aurora_cluster", "gather_facts": False, **play}]))
        cluster.run_command(MODEL, f"ip route add local {COPIES} dev lo")
        for machine in ("core", *self.spares):
            cluster.run_command(machine, f"ip route add {COPIES} via {cluster.addresses[MODEL]}")
        # The program starts for each call, and is quicker without Python's site packages.
        self.ssh.write_text(f'#!/bin/sh\nexec /usr/bin/python3 -IS "{ROOT}/tests/bench/ssh/answers.py" "$@"\n')
        self.ssh.chmod(0o755)
        self._write_inventory()
        self._prepare("aurora.cluster.site")

    def grow(self, agents: int) -> None:
        """Add copies until the cluster has so many agents."""
        registry = self.cluster.machines.directory / "cluster"  # of the simulated master
        registered = (registry / f"mesos-agent@{MODEL}").read_text()
        for number in range(len(self.copies) + 1, agents):
            name = f"agent-{COPIES[number]}".replace(".", "-")
            self.copies.append(name)
            self.cluster.addresses[name] = str(COPIES[number])
            (registry / f"mesos-agent@{name}").write_text(registered.replace(MODEL, name))
        self._write_inventory()
        self._prepare("aurora.cluster.hosts", "aurora.cluster.site", "--limit", f"core,{MODEL}")
        self._prepare("certify.yml")

    def _write_inventory(self, *new: str) -> None:
        """The model must be asked first."""
        self.cluster.write_inventory([MODEL, *self.copies, *new], aurora_cluster_job_roles=ROLES)

    def _prepare(self, *words: str) -> None:
        done = self.cluster.machines.play(self.cluster.inventory, *words)
        if done.returncode:
            sys.exit(done.stdout[-5000:] + done.stderr[-2000:])

    def measure(self, *words: str) -> Cost:
        """Run ansible-playbook as users do, without the caches of the tests."""
        cluster = self.cluster
        with tempfile.TemporaryDirectory() as answers, tempfile.TemporaryFile("w+") as output:
            environment = cluster.machines.make_environment() | {
                "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "collections"),
                "ANSIBLE_SSH_EXECUTABLE": str(self.ssh),
                "ANSWERS": answers,
                "MODEL": MODEL,
                "MODEL_ADDRESS": cluster.addresses[MODEL],
            }
            command = ["ansible-playbook", "-i", str(cluster.inventory), *words]
            process = subprocess.Popen(
                command, cwd=cluster.home, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output
            )
            _pid, status, used = os.wait4(process.pid, 0)  # with the processes that it has started
            process.returncode = os.waitstatus_to_exitcode(status)
            output.seek(0)
            said = output.read()
            if process.returncode or re.search(r"(ignored|unreachable)=[1-9]", said):
                sys.exit(said.partition("PLAY RECAP")[0][-5000:])
            files = {name: Path(answers, address) for name, address in cluster.addresses.items()}
            calls = {name: Counter(file.read_text().split()) for name, file in files.items() if file.exists()}
            stand_in = sum(map(float, Path(answers, "seconds").read_text().split()))
        each = calls[MODEL].copy()
        del each["first_agent"]  # see ssh/answers.py
        if unlike := [name for name in self.copies if calls.get(name) != each]:
            sys.exit(f"{unlike[0]} got other calls than the model: {calls.get(unlike[0])}, {each}")
        return Cost(
            seconds=used.ru_utime + used.ru_stime - stand_in,
            memory=used.ru_maxrss * 1024 / 1e6,
            calls=each,
            all_calls=sum(counted.total() for counted in calls.values()),
            changed=bool(re.search(r"changed=[1-9]", said)),
        )

    def measure_unchanged(self, *words: str) -> Cost:
        if (cost := self.measure(*words)).changed:
            sys.exit(f"{' '.join(words)} has changed the cluster")
        return cost

    def add_route(self) -> Cost:
        """Measure a new route, and remove it again."""
        cost = self.measure("aurora.cluster.site", "-e", json.dumps({"cluster_balancer_routes": MORE_ROUTES}))
        # A run that skips the work would look fast.
        if "shop/prod/web" not in self.cluster.run_command(MODEL, f"cat {ROUTES_FILE}"):
            sys.exit("The new route has not reached the agents")
        self._prepare("aurora.cluster.site", "--limit", f"core,{MODEL}")
        return cost

    def add_agent(self) -> Cost:
        """Measure a new agent, and stop it again. `grow` removes it from the cluster."""
        new = self.spares.pop()
        self._write_inventory(new)
        cost = self.measure("aurora.cluster.site", "--limit", new)
        self.cluster.run_command(new, "systemctl stop mesos-agent.service")
        return cost
