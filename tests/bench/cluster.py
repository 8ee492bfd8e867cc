# SPDX-License-Identifier: GPL-3.0-or-later
"""How long a cluster with `tls` takes to deploy, to look at and to grow, beside a shell provisioner and beside empty tasks.

    python tests/bench/cluster.py [--runs 1] [--repeats 5] [--agents 4 8] [--without-up]

Makes a set of machines of its own on this computer (`bench`), and writes a section of docs/performance.md.
Ratios hold on other computers, seconds do not: compare figures of one run.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

sys.path.insert(0, str(Path(__file__).parents[2] / "collections"))
import yaml
from _page import format_table, write_section
from ansible_collections.aurora.cluster.plugins.plugin_utils._local.machines import local_subnet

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
PACKAGES = ROOT / ".cache/packages"
JOB_FILE = """
sleep = Process(name='sleep', cmdline='sleep 600')
task = SequentialTask(processes=[sleep], resources=Resources(cpu=0.01, ram=8*MB, disk=8*MB))
jobs = [Service(cluster='example', role='www-data', environment='prod', name='timed', task=task)]
"""
# Prints two times in milliseconds, and the job.
TIMED_JOB = f"""set -e
cat >/root/timed.aurora <<'END'{JOB_FILE}END
key=example/www-data/prod/timed
date +%s%3N; aurora job list example >/dev/null
date +%s%3N; aurora job create --wait-until=RUNNING $key /root/timed.aurora >/dev/null
aurora job status --write-json $key
aurora job killall $key >/dev/null
"""
SECTION = """{table}

- The cluster has `tls` and the embedded scheduler. Packages come from a cache on the same computer.
- **Shell provisioner**: `tests/bench/provision.sh`, run on the same six machines one after another, as Vagrant does.
  It sets up no passwords and no TLS.
- **Empty tasks**: a playbook that asks each machine as often as the run without changes does, and does nothing else.
- **`make up`** creates the machines, deploys a cluster without `tls` and with a balancer, and runs Hello World.
  The packages and the machines' image exist already.
"""
DETAILS = """{table}

- The shell provisioner gets the list of the packages that the first deployment installed. The measurement fails if a machine ends with other packages.
- The empty tasks load none of the collection's filters.
- **To RUNNING**: from the start of the client to the scheduler's record of that state. `aurora job list` shows what the client's start and one call take.
"""
# The rows that go to DETAILS.
FIRST_STEPS = "First deployment: plays and tasks, and calls to a machine"
EMPTY_TASKS = "Empty tasks"
SAME_PROCESSOR = "Without changes: the controller's processor time"
SAME_STEPS = "Without changes: plays and tasks, and calls to a machine"


Row = tuple[str, str, str]  # what, figure, ratio


class Run(NamedTuple):
    """One run of ansible-playbook: what it took, what it printed, and how often a machine was asked on average."""

    seconds: float
    steps: int
    trips: float
    processor: float  # seconds of the controller


def read_processor_time() -> float:
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def run_script(machine: str, script: str, *arguments: str) -> str:
    command = ["ssh", "-F", str(STATE / "ssh_config"), machine, "bash", "-s", *arguments]
    done = subprocess.run(command, input=script, capture_output=True, text=True, check=False)
    if done.returncode:
        raise SystemExit(f"{machine}: {done.stderr[-2000:]}")
    return done.stdout


def list_packages() -> dict[str, set[str]]:
    return {name: {*run_script(name, "dpkg-query --show --showformat '${Package} '").split()} for name in MACHINES}


def time_job() -> tuple[float, float]:
    """Return the seconds from `job create` to RUNNING, and those of `job list`. All machines have this computer's clock."""
    listed, created, status = run_script("devtools1", TIMED_JOB).split("\n", 2)
    [task] = json.loads(status)[0]["active"]
    [running] = [event["timestamp"] for event in task["taskEvents"] if event["status"] == "RUNNING"]
    return (running - int(created)) / 1000, (int(created) - int(listed)) / 1000


class Bench:
    """The set of machines, and what is run on it. directory: a place for inventories and notes."""

    def __init__(self, directory: Path) -> None:
        # The shell provisioner installs no balancer.
        inventory = yaml.safe_load(LOCAL.read_text())
        del inventory["aurora_cluster"]["children"]["cluster_balancer"]
        inventory["all"]["vars"] |= yaml.safe_load((LOCAL.parent / "group_vars/all/cluster.yml").read_text())
        inventory["all"]["vars"]["aurora_cluster_packages"] = {"directory": str(ROOT / ".cache/packages")}
        inventory["all"]["vars"]["aurora_cluster_security"] = "tls"
        # With the sample's template, each empty task would load all our filters, which `site` loads once.
        inventory["all"]["vars"]["instances_local_subnet"] = local_subnet(CLUSTER)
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
        began, used = time.monotonic(), read_processor_time()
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
        return Run(seconds, steps, len(self.calls.read_text()) / machines, read_processor_time() - used)

    def machines(self) -> float:
        """Make six new machines, with nothing on them. Return the seconds that this takes."""
        self.play("playbooks/destroy.yml")
        return self.play("playbooks/provision.yml").seconds

    def shell(self, packages: dict[str, set[str]]) -> float:
        """Seconds that the shell provisioner takes to give each machine its role and its packages."""
        before = list_packages()
        began = time.monotonic()
        names = re.findall(r"^Host (\S+)\n\s+HostName (\S+)", (STATE / "ssh_config").read_text(), re.MULTILINE)
        hosts = "".join(f"{address} {name}\n" for name, address in names)
        # The directory keeps older versions, and the playbooks install the newest.
        by_version = sorted(PACKAGES.glob("*.deb"), key=lambda path: [*map(int, re.findall(r"\d+", path.name))])
        files = {path.name.partition("_")[0]: path for path in by_version}
        for name, role in MACHINES.items():
            added = sorted(packages[name] - before[name])
            if ours := [files[package] for package in added if package in files]:
                subprocess.run(["scp", "-q", "-F", STATE / "ssh_config", *ours, f"{name}:/tmp"], check=True)
            wanted = [f"/tmp/{files[package].name}" if package in files else package for package in added]
            run_script(
                name, f"echo '{hosts}' >>/etc/hosts\n{(ROOT / 'tests/bench/provision.sh').read_text()}", role, *wanted
            )
        seconds = time.monotonic() - began
        if differing := {
            name: found ^ packages[name] for name, found in list_packages().items() if found != packages[name]
        }:
            raise SystemExit(f"Only one of the two provisioners installed these packages: {differing}")
        return seconds

    def make_up(self) -> float:
        self.play("playbooks/destroy.yml")
        began = time.monotonic()
        subprocess.run(["make", "up", f"CLUSTER={CLUSTER}"], cwd=ROOT, stdout=subprocess.DEVNULL, check=True)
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


def pick_middle(runs: Iterable[Run]) -> tuple[Run, str]:
    """Return the middle run and "12.3 s (11.9-12.8)"."""
    found = sorted(runs)
    chosen = found[len(found) // 2]
    return chosen, f"{chosen.seconds:.1f} s{spread(run.seconds for run in found)}"


def measure_unchanged(bench: Bench, repeats: int) -> list[Row]:
    """The three kinds of run take turns, so that all meet the same load."""
    trips = round(bench.play("site.yml").trips)
    rounds = [
        (bench.play("site.yml"), bench.play("site.yml", "--check"), bench.empty(trips)) for _time in range(repeats)
    ]
    (same, said_same), (check, said_check), (empty, said_empty) = map(pick_middle, zip(*rounds, strict=True))
    return [
        (EMPTY_TASKS, said_empty, ""),
        ("Run without changes", said_same, f"÷ empty tasks: {same.seconds / empty.seconds:.2f}"),
        (
            SAME_PROCESSOR,
            f"{same.processor:.1f} s",
            f"÷ empty tasks: {same.processor / empty.processor:.2f}",
        ),
        (SAME_STEPS, f"{same.steps} and {same.trips:.0f}", ""),
        ("`--check` without changes", said_check, f"÷ empty tasks: {check.seconds / empty.seconds:.2f}"),
    ]


def measure_job(repeats: int) -> Row:
    running, listing = map(statistics.median, zip(*(time_job() for _time in range(repeats)), strict=True))
    return "From `aurora job create` to RUNNING", f"{running:.1f} s", f"÷ `aurora job list`: {running / listing:.1f}"


def measure(bench: Bench, options: argparse.Namespace) -> list[Row]:
    firsts, shells, creations = [], [], []
    for _number in range(options.runs):
        creations.append(bench.machines())
        firsts.append(bench.play("site.yml"))
    packages = list_packages()
    rows = [
        *measure_unchanged(bench, options.repeats),
        measure_job(options.repeats),
        *measure_growth(bench, options.agents),
    ]
    print(*rows, sep="\n", flush=True)
    bench.play("playbooks/destroy.yml")
    bench.inventories = [bench.base]
    for _number in range(options.runs):
        creations.append(bench.machines())
        shells.append(bench.shell(packages))
    (first, said_first), shell = pick_middle(firsts), statistics.median(shells)
    if not options.without_up:
        up, plain = bench.make_up(), statistics.median(creations) + shell
        rows.append(
            ("`make up`", f"{up:.0f} s", f"÷ creating the machines and the shell provisioner: {up / plain:.2f}")
        )
    return [
        ("Shell provisioner, six machines", f"{shell:.1f} s{spread(shells)}", ""),
        ("First deployment, the same machines", said_first, f"÷ shell provisioner: {first.seconds / shell:.2f}"),
        (FIRST_STEPS, f"{first.steps} and {first.trips:.0f}", ""),
        *rows,
    ]


def measure_growth(bench: Bench, counts: list[int]) -> list[Row]:
    rows: list[Row] = []
    before, points = 2, []
    for count in counts:
        bench.agents(count)
        bench.play("playbooks/provision.yml")
        grown = bench.play("site.yml").seconds
        again, said = pick_middle(bench.play("site.yml") for _time in range(3))
        nothing, _said = pick_middle(bench.empty(round(again.trips)) for _time in range(3))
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


def write_sections(rows: list[Row]) -> None:
    head = ("What", "Figure", "Ratio")
    details = [row for row in rows if row[0] in (FIRST_STEPS, EMPTY_TASKS, SAME_PROCESSOR, SAME_STEPS)]
    others = [row for row in rows if row not in details]
    write_section("Deployment", __file__, SECTION.format(table=format_table(head, others)))
    write_section("Details of the deployment", __file__, DETAILS.format(table=format_table(head, details)))


def main() -> None:
    parser = argparse.ArgumentParser(description="Measure a cluster on this computer.")
    parser.add_argument("--runs", type=int, default=1, help="first deployments")
    parser.add_argument("--repeats", type=int, default=5, help="runs without changes, and jobs")
    parser.add_argument("--without-up", action="store_true", help="leave out `make up`")
    parser.add_argument("--agents", type=int, nargs="*", default=[4, 8], help="how many agents to grow to")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory:
        bench = Bench(Path(directory))
        try:
            rows = measure(bench, arguments)
        finally:
            bench.play("playbooks/destroy.yml")
    write_sections(rows)


if __name__ == "__main__":
    main()
