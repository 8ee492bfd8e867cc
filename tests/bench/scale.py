# SPDX-License-Identifier: GPL-3.0-or-later
"""How the controller's work grows with the number of agents, up to thousands, on one computer.

    python tests/bench/scale.py [--agents 60 400] [--answers DIRECTORY]

Deploys a small cluster of its own (`bench-scale`), keeps what its machines answer, and runs the playbooks again with many more agents, which
answer as its own did (ssh/answers.py). So all that the controller does is real: its processes, templates and module payloads. What a machine does
is not measured, and it answers at once.
"""

from __future__ import annotations

import argparse
import ipaddress
import json
import os
import re
import subprocess
import tempfile
import time
from pathlib import Path
from typing import Any, NamedTuple

from _page import format_table, write_section

ROOT = Path(__file__).parents[2]
CLUSTER = "bench-scale"
LOCAL = ROOT / "inventory/local.yml"
ANSWERS = ROOT / "tests/bench/ssh/answers.py"
UNCHANGED = 1  # `site` without changes, among the operations below
MODEL, NEW = "mesos-slave1", "mesos-slave3"
AGENT = "agent"
# The names of a cluster in a hosts file, as they stand in a module's answer.
BLOCK = re.compile(r"(# BEGIN aurora\.cluster hosts: [\w-]+\\n)(.*?)(# END aurora)")
PING = [{"hosts": "aurora_cluster", "gather_facts": False, "tasks": [{"ansible.builtin.ping": {}}]}]
SETTINGS = {"aurora_cluster_packages": {"directory": str(ROOT / ".cache/packages")}}

MANY = """
A few machines answer for many, so these figures show only what agents cost the controller. The cluster has no `tls`, which adds to the cost of each agent.
The measurement is long, so only `make bench BENCH=scale` runs it.

{growth}

The empty task is what Ansible itself takes to ask a machine. A run without changes asks each machine in one task. This is what it takes, on eight
cores at best:

{expected}

Ansible's setting `forks` says how many machines it asks at the same time, 5 by default. When answers take as long as those of real machines, the same run for
{waiting} agents takes this long on this computer:

{forks}

Each of these processes takes some {memory:.0f} MB of memory. With hundreds of agents, set 50.

- Agents restart in batches (`mesos_slave_serial`), so the time of a change is mostly that of the batches.
"""


class Cost(NamedTuple):
    """What a run took of the controller: seconds of processor time, the memory of its largest process in MB, that of all, and how long."""

    seconds: float
    memory: float
    all_memory: float = 0
    took: float = 0


class Operation(NamedTuple):
    """What is run: a title, playbooks with options, and the machine whose answers the many agents give."""

    title: str
    command: tuple[str, ...]
    model: str = MODEL
    part: int = 1  # what takes long, or is like another one, is measured with such a part of the agents


# The last one changes the cluster that is recorded.
OPERATIONS = (
    Operation("An empty task, `ping`", ("ping.yml",)),
    Operation("`site` without changes", ("site.yml",)),
    Operation("`plan`", ("playbooks/plan.yml",), part=2),
    Operation("`status`", ("playbooks/status.yml",), part=2),
    Operation("`verify`", ("playbooks/verify.yml",)),
    Operation("`drain` of one agent", ("playbooks/drain.yml", "-e", f"machines={MODEL}")),
    Operation(
        "`restart` of all agents, in batches",
        ("playbooks/restart.yml", "-e", "restart_components=mesos_slave"),
        part=10,
    ),
    Operation("`site` with new agents", ("site.yml",), NEW, part=20),
)


def available() -> float:
    """Return how much memory this computer has left, in MB."""
    return int(re.search(r"MemAvailable: +(\d+)", Path("/proc/meminfo").read_text())[1]) / 1024  # type: ignore[index] # Linux tells it


class Simulation:
    def __init__(self, directory: Path) -> None:
        self.directory = directory
        directory.mkdir(parents=True, exist_ok=True)
        (directory / "ping.yml").write_text(json.dumps(PING))

    def play(self, *command: str, inventory: Path | None = None, **environment: str) -> Cost:
        """Run playbooks; SystemExit with what they said where one fails."""
        words = [str(self.directory / word) if word == "ping.yml" else word for word in command]
        more = ["-i", str(inventory)] if inventory else []
        began, free, least = time.monotonic(), available(), available()
        with tempfile.TemporaryFile("w+") as said:
            process = subprocess.Popen(
                ["ansible-playbook", "-i", str(LOCAL), *more, *words],
                cwd=ROOT,
                env={**os.environ, "CLUSTER": CLUSTER, "ANSIBLE_SSH_TRANSFER_METHOD": "piped", **environment},
                stdout=said,
                stderr=subprocess.STDOUT,
            )
            while (done := os.wait4(process.pid, os.WNOHANG))[0] == 0:
                least = min(least, available())
                time.sleep(0.2)
            _pid, status, used = done  # with the processes that it has started
            process.returncode = os.waitstatus_to_exitcode(status)
            said.seek(0)
            if process.returncode:
                raise SystemExit(said.read()[-5000:])
        return Cost(used.ru_utime + used.ru_stime, used.ru_maxrss / 1024, free - least, time.monotonic() - began)

    def inventory(self, name: str, hosts: dict[str, dict[str, Any]]) -> Path:
        path = self.directory / f"{name}.yml"
        own = {host: {**SETTINGS, **variables} for host, variables in hosts.items()}
        path.write_text(json.dumps({"mesos_slave": {"hosts": own}}))
        return path

    def record(self) -> None:
        """Deploy a cluster, and keep all that its machines answer in each operation."""
        self.play("playbooks/destroy.yml")
        self.play("playbooks/provision.yml", "site.yml", "playbooks/hello_world.yml")
        for number, operation in enumerate(OPERATIONS):
            inventory = None
            if operation.model == NEW:
                inventory = self.inventory(
                    "new", {NEW: {"instances_local_number": 8, "instances_local_memory": "512M"}}
                )
                self.play("playbooks/provision.yml", inventory=inventory)
            kept = self.directory / f"answers{number}"
            kept.mkdir()
            recording = {"ANSWERS": str(kept), "RECORD": "1", "ANSIBLE_SSH_EXECUTABLE": str(ANSWERS)}
            self.play(*operation.command, inventory=inventory, **recording)
            config = Path(f"/var/lib/aurora-cluster/{CLUSTER}/ssh_config").read_text()
            addresses = dict(re.findall(r"^Host (\S+)\n\s+HostName (\S+)", config, re.MULTILINE))
            (kept / "model").write_text(f"{addresses[operation.model]} {operation.model} {AGENT}")
            if operation.model != NEW:
                for answer in kept.glob("*/machine_info.*"):
                    self.forget_names(answer)

    def forget_names(self, answer: Path) -> None:
        """Have a machine's hosts file hold the names of as many agents as there will be."""
        text = answer.read_text()
        if answer.suffix != ".count" and BLOCK.search(text):
            answer.write_text(BLOCK.sub(lambda found: f"{found[1]}@HOSTS@{found[3]}", text))
            (self.directory / "names").write_text(BLOCK.search(text)[2])  # type: ignore[index] # it was found above

    def measure(self, number: int, agents: int, **environment: str) -> Cost:
        """Run an operation with so many more agents."""
        operation, kept = OPERATIONS[number], self.directory / f"answers{number}"
        # The sample inventory names agents by this marker, which was removed with the recorded machines.
        Path(f"/var/lib/aurora-cluster/{CLUSTER}/named-by-address").mkdir(parents=True, exist_ok=True)
        hosts = {
            f"{AGENT}{count}": {"ansible_host": f"10.190.{count // 250}.{count % 250}"}
            for count in range(1, agents + 1)
        }
        lines = [line.split("\\t") for line in (self.directory / "names").read_text().split("\\n") if line]
        lines += [[own["ansible_host"], host] for host, own in hosts.items()]
        lines.sort(key=lambda line: ipaddress.ip_address(line[0]))
        (kept / "hosts").write_text("".join(f"{address}\\t{name}\\n" for address, name in lines))
        with tempfile.TemporaryDirectory() as answered:
            answering = {"ANSWERS": str(kept), "ANSWERED": answered, "ANSIBLE_SSH_EXECUTABLE": str(ANSWERS)}
            answering |= environment
            surplus = Path(answered, "surplus")
            surplus.touch()
            cost = self.play(*operation.command, inventory=self.inventory("many", hosts), **answering)
            extra = sum(map(float, surplus.read_text().split()))
        return cost._replace(seconds=cost.seconds - extra)


def duration(seconds: float) -> str:
    return f"{seconds:.0f} s" if seconds < 100 else f"{seconds / 60:.1f} min"


def growth(simulation: Simulation, number: int, agents: tuple[int, int]) -> tuple[tuple[str, ...], dict[int, Cost]]:
    """Return an operation's row of the table, and its cost for few and for many agents."""
    operation = OPERATIONS[number]
    few, many = (count // operation.part for count in agents)
    costs = {count: simulation.measure(number, count) for count in (few, many)}
    each = (costs[many].seconds - costs[few].seconds) / (many - few)
    grown = f"{costs[few].seconds:.0f} s for {few}, {costs[many].seconds:.0f} s for {many:,}"
    row = (operation.title, grown, f"{each:.2f} s", f"{costs[many].memory:.0f} MB")
    print(*row, sep=" | ", flush=True)
    return row, costs


def report(simulation: Simulation, agents: tuple[int, int], most: int) -> str:
    """Return the page's part, of all operations, of the most agents, and of how many are asked at the same time."""
    rows, sizes = [], {}
    for number in range(len(OPERATIONS)):
        row, costs = growth(simulation, number, agents)
        rows.append(row)
        if number == UNCHANGED:
            sizes = costs
    sizes[most] = simulation.measure(UNCHANGED, most)
    expected = [
        (f"{count:,}", duration(cost.seconds), duration(cost.seconds / 8), f"{cost.memory:.0f} MB")
        for count, cost in sizes.items()
    ]
    print(*expected, sep="\n", flush=True)
    waiting = {
        forks: simulation.measure(UNCHANGED, agents[0], WAIT="1", ANSIBLE_FORKS=str(forks)) for forks in (5, 20, 50)
    }
    forks = [(str(count), f"{cost.took:.0f} s") for count, cost in waiting.items()]
    return MANY.format(
        growth=format_table(("Operation", "Processor time", "Each further agent", "Memory"), rows),
        expected=format_table(("Agents", "On one core", "On eight", "Memory"), expected),
        waiting=agents[0],
        forks=format_table(("`forks`", "Time"), forks),
        memory=(waiting[50].all_memory - waiting[20].all_memory) / 30,
    )


def main() -> None:
    parser = argparse.ArgumentParser(description="Measure how the controller's work grows with the number of agents.")
    parser.add_argument("--agents", type=int, nargs=2, default=[60, 400], help="from how many agents to how many")
    parser.add_argument("--most", type=int, default=1000, help="how many agents one run without changes has")
    parser.add_argument("--only", type=int, nargs="*", help="numbers of operations; nothing is written then")
    parser.add_argument("--answers", type=Path, help="where answers are kept for the next time, or are already")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory:
        simulation = Simulation(arguments.answers or Path(directory))
        try:
            if not (simulation.directory / "names").exists():
                simulation.record()
                simulation.play("playbooks/destroy.yml")
            if arguments.only is None:
                write_section("Many agents", __file__, report(simulation, tuple(arguments.agents), arguments.most))
            for number in arguments.only or ():
                growth(simulation, number, tuple(arguments.agents))
        finally:
            simulation.play("playbooks/destroy.yml")


if __name__ == "__main__":
    main()
