# SPDX-License-Identifier: GPL-3.0-or-later
"""How long a cluster takes to deploy, to look at and to grow, beside a shell provisioner and beside empty tasks.

    python tests/bench/cluster.py [--runs 3] [--agents 4 8 16]

Makes a set of machines of its own on this computer (`bench`), and writes a section of docs/performance.md.
Ratios hold on other computers, seconds do not: compare figures of one run.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import NamedTuple

import yaml

sys.path.insert(0, str(Path(__file__).parents[1] / "support"))
from bench._page import format_table, write_section

ROOT = Path(__file__).parents[2]
CLUSTER = "bench"
STATE = Path("/var/lib/aurora-cluster") / CLUSTER
LOCAL = ROOT / "inventory/local.yml"
MACHINES = {
    "zookeeper1": "zookeeper",
    "mesos-master": "mesos_master",
    "mesos-slave1": "mesos_slave",
    "mesos-slave2": "mesos_slave",
    "aurora-scheduler": "aurora_scheduler",
    "devtools1": "devtools",
}
SECTION = """{table}

- **Shell provisioner**: `tests/bench/provision.sh`, run on the same six machines one after another, as Vagrant does. It installs the same packages.
- **Empty tasks**: a playbook that asks each machine as often as the run without changes does, and does nothing else. No playbook can be faster.
- Packages come from a cache on the same computer in all of them.
"""


class Run(NamedTuple):
    """One run of ansible-playbook: what it took, what it printed, and how often a machine was asked on average."""

    seconds: float
    steps: int
    trips: float


class Bench:
    """The set of machines, and what is run on it. directory: a place for inventories and notes."""

    def __init__(self, directory: Path) -> None:
        # The shell provisioner installs no balancer.
        inventory = yaml.safe_load(LOCAL.read_text())
        del inventory["aurora_cluster"]["children"]["cluster_balancer"]
        inventory["all"]["vars"] |= yaml.safe_load((LOCAL.parent / "group_vars/all/cluster.yml").read_text())
        inventory["all"]["vars"]["aurora_cluster_packages"] = {"directory": str(ROOT / ".cache/packages")}
        self.base = directory / "local.yml"
        self.base.write_text(yaml.safe_dump(inventory))
        self.directory, self.inventories = directory, [self.base]
        self.calls = directory / "calls"
        ssh = directory / "ssh"
        ssh.write_text(f'#!/bin/sh\necho >>{self.calls}\nexec ssh "$@"\n')
        ssh.chmod(0o755)
        self.environment = {
            **os.environ,
            "CLUSTER": CLUSTER,
            "ANSIBLE_SSH_EXECUTABLE": str(ssh),
            "ANSIBLE_DISPLAY_SKIPPED_HOSTS": "true",
            "ANSIBLE_STDOUT_CALLBACK": "ansible.builtin.default",
        }

    def play(self, *playbooks: str | Path) -> Run:
        self.calls.write_text("")
        inventories = [word for path in self.inventories for word in ("-i", str(path))]
        began = time.monotonic()
        done = subprocess.run(
            ["ansible-playbook", *inventories, *map(str, playbooks)],
            cwd=ROOT,
            env=self.environment,
            capture_output=True,
            text=True,
            check=False,
        )
        seconds = time.monotonic() - began
        if done.returncode:
            raise SystemExit(done.stdout[-5000:] + done.stderr[-2000:])
        machines = len(re.findall(r"^\S+ +: ok=", done.stdout, re.MULTILINE))
        steps = len(re.findall(r"^(?:PLAY|TASK) \[", done.stdout, re.MULTILINE))
        return Run(seconds, steps, len(self.calls.read_text()) / machines)

    def machines(self) -> None:
        """Six new machines, with nothing on them."""
        self.play("playbooks/destroy.yml")
        self.play("playbooks/provision.yml")

    def shell(self) -> float:
        """Seconds that the shell provisioner takes for all machines."""
        began = time.monotonic()
        config = ["-F", str(STATE / "ssh_config")]
        names = re.findall(r"^Host (\S+)\n\s+HostName (\S+)", (STATE / "ssh_config").read_text(), re.MULTILINE)
        hosts = "".join(f"{address} {name}\n" for name, address in names)
        for name, role in MACHINES.items():
            script = (ROOT / "tests/bench/provision.sh").read_bytes()
            for command, given in (
                (["scp", "-q", *config, "-r", str(ROOT / ".cache/packages"), f"{name}:/root/packages"], b""),
                (["ssh", *config, name, "cat >>/etc/hosts"], hosts.encode()),
                (["ssh", *config, name, "bash", "-s", role], script),
            ):
                subprocess.run(command, input=given, capture_output=True, check=True)
        return time.monotonic() - began

    def empty(self, tasks: int) -> Run:
        """A playbook that asks every machine so often, and does nothing."""
        playbook = self.directory / "empty.yml"
        play = {"hosts": "aurora_cluster", "gather_facts": False, "tasks": [{"ansible.builtin.ping": {}}] * tasks}
        playbook.write_text(json.dumps([play]))
        return self.play(playbook)

    def agents(self, count: int) -> None:
        """Have so many agents in the inventory from now on."""
        own = {
            "instances_local_memory": "512M",
            "aurora_cluster_packages": {"directory": str(ROOT / ".cache/packages")},
        }
        more = {f"mesos-slave{number}": {"instances_local_number": number + 5, **own} for number in range(3, count + 1)}
        path = self.directory / "more.yml"
        path.write_text(json.dumps({"mesos_slave": {"hosts": more}}))
        self.inventories = [self.base, path]


def spread(values: Iterable[float]) -> str:
    """Return " (11.9-12.8)", or nothing for a single value."""
    found = sorted(values)
    return f" ({found[0]:.1f}-{found[-1]:.1f})" if len(found) > 1 else ""


def middle(measure: Callable[[], Run], runs: int) -> tuple[Run, str]:
    """Repeat a run; return the middle one and "12.3 s (11.9-12.8)"."""
    found = sorted(measure() for _number in range(runs))
    chosen = found[len(found) // 2]
    return chosen, f"{chosen.seconds:.1f} s{spread(run.seconds for run in found)}"


def measure(bench: Bench, runs: int, counts: list[int]) -> list[tuple[str, str, str]]:
    """Return rows of the table: what, figure, ratio."""
    firsts, shells = [], []
    for _number in range(runs):
        bench.machines()
        shells.append(bench.shell())
        bench.machines()
        firsts.append(bench.play("site.yml"))
    first, shell = statistics.median(run.seconds for run in firsts), statistics.median(shells)
    same, said_same = middle(lambda: bench.play("site.yml"), 5)
    check, said_check = middle(lambda: bench.play("site.yml", "--check"), 3)
    empty, said_empty = middle(lambda: bench.empty(round(same.trips)), 3)
    rows = [
        ("First deployment, six machines", f"{first:.0f} s{spread(run.seconds for run in firsts)}", ""),
        (
            "Shell provisioner, the same machines",
            f"{shell:.0f} s{spread(shells)}",
            f"first deployment / this: {first / shell:.2f}",
        ),
        ("Run without changes", said_same, f"/ first deployment: {same.seconds / first:.2f}"),
        ("`--check` without changes", said_check, f"/ first deployment: {check.seconds / first:.2f}"),
        ("Empty tasks", said_empty, f"run without changes / this: {same.seconds / empty.seconds:.2f}"),
        ("Plays and tasks, first deployment / without changes", f"{firsts[-1].steps} / {same.steps}", ""),
        (
            "Times that a machine is asked, first deployment / without changes",
            f"{firsts[-1].trips:.0f} / {same.trips:.0f}",
            "",
        ),
    ]
    before, points = 2, []
    for count in counts:
        bench.agents(count)
        bench.play("playbooks/provision.yml")
        grown = bench.play("site.yml").seconds
        again, said = middle(lambda: bench.play("site.yml"), 3)
        nothing, _said = middle(lambda trips=round(again.trips): bench.empty(trips), 3)
        points.append((count, count - before, grown, again.seconds, nothing.seconds))
        rows.append(
            (
                f"{count - before} more agents, {count} in all",
                f"{grown:.0f} s",
                f"then without changes: {said}; empty tasks: {nothing.seconds:.1f} s",
            )
        )
        before = count
    if len(points) > 1:
        counts, added, deployed, unchanged, nothings = zip(*points, strict=True)
        new, more, least = (
            statistics.linear_regression(agents, seconds).slope
            for agents, seconds in ((added, deployed), (counts, unchanged), (counts, nothings))
        )
        rows.append(
            (
                "Each further agent",
                f"{new:.2f} s",
                f"in a run without changes: {more:.2f} s; empty tasks: {least:.2f} s",
            )
        )
    return rows


def main() -> None:
    parser = argparse.ArgumentParser(description="Measure a cluster on this computer.")
    parser.add_argument("--runs", type=int, default=3, help="first deployments")
    parser.add_argument("--agents", type=int, nargs="*", default=[4, 8, 16], help="how many agents to grow to")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory:
        bench = Bench(Path(directory))
        try:
            rows = measure(bench, arguments.runs, arguments.agents)
        finally:
            bench.play("playbooks/destroy.yml")
    write_section("Deployment", __file__, SECTION.format(table=format_table(("What", "Figure", "Ratio"), rows)))


if __name__ == "__main__":
    main()
