# SPDX-License-Identifier: GPL-3.0-or-later
"""How long a cluster takes to deploy, to look at and to grow, beside a shell provisioner and beside one `ping`.

    python tests/bench/cluster.py [--runs 3] [--agents 4 8] [--without-up]

Makes a set of machines of its own on this computer (`bench`), and writes a section of docs/performance.md.
README.md in this directory has the method.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import resource
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

sys.path.insert(0, str(Path(__file__).parents[2] / "collections"))
import yaml
from _calls import Calls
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
CACHE = Path("/var/cache/aurora-cluster/apt")
OURS, OPEN, SHELL = "ours", "open", "shell"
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

- The controller and all machines share this computer's {cores} cores. The cluster has the embedded scheduler.
- A time is the median of {runs} runs. All provisioners have the same warm package cache, and take turns in going first.
- **Shell provisioner**: `tests/bench/provision.sh`, run on the same six machines one after another, as Vagrant does.
  It sets up no passwords and no TLS, like the level `none`. The other rows have the defaults, with `tls` and the scheduler's proxy.
- **`ping`**: a playbook with one `ping` for each machine.
- **Calls** are those to all machines together. No load changes them.
"""
MAKE_UP = """- **`make up`** creates the machines, deploys a cluster with a balancer, and runs Hello World.
  The packages and the machines' image exist already.
"""
DETAILS = """{table}

- The shell provisioner gets the list of the packages that the deployment at the level `none` installed.
  The measurement fails if a machine ends with other packages.
- The cores are partly idle in a first deployment, because the components start one after another.
- **The cores**: seconds of all cores together, from `/proc/stat`, in the run with the median time. *Stolen* is the time that a hypervisor gave to others.
- **To RUNNING**: from the start of the client to the scheduler's record of that state. `aurora job list` shows what the client's start and one call take.
"""


class Row(NamedTuple):
    what: str
    figure: str
    ratio: str = ""
    is_detail: bool = False


class Run(NamedTuple):
    """One run of ansible-playbook or of the shell provisioner."""

    seconds: float
    module_calls: int
    ssh_calls: int  # with those of modules and of transfers
    cores: Counter[str]  # see read_cores
    steps: int = 0
    processor: float = 0  # seconds of the controller


class Growth(NamedTuple):
    """Seconds with more agents: to deploy them, to run without changes, and to ping each machine."""

    deployed: float
    unchanged: float
    ping: float


def read_cores() -> Counter[str]:
    """Return how many seconds all cores together have spent in each state since the boot."""
    ticks = Path("/proc/stat").read_text().split()[1:9]
    user, nice, system, idle, disk, irq, softirq, stolen = (int(tick) / os.sysconf("SC_CLK_TCK") for tick in ticks)
    return Counter(busy=user + nice + system + irq + softirq, idle=idle, disk=disk, stolen=stolen)


def read_cache_size() -> int:
    return sum(path.stat().st_size for path in CACHE.rglob("*") if path.is_file())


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
        self.secrets = directory / "secrets"
        inventory["all"]["vars"]["aurora_cluster_secrets_directory"] = str(self.secrets)
        # With the sample's template, each `ping` would load all our filters, which `site` loads once.
        inventory["all"]["vars"]["instances_local_subnet"] = local_subnet(CLUSTER)
        self.base = directory / "local.yml"
        self.base.write_text(yaml.safe_dump(inventory))
        self.directory, self.inventories = directory, [self.base]
        self.calls = Calls(directory)
        self.environment = {
            **os.environ,
            "CLUSTER": CLUSTER,
            **self.calls.environment,
            "ANSIBLE_DISPLAY_SKIPPED_HOSTS": "true",
            "ANSIBLE_STDOUT_CALLBACK": "ansible.builtin.default",
        }

    def play(self, *playbooks: str | Path) -> Run:
        inventories = [word for path in self.inventories for word in ("-i", str(path))]
        began, used, cores = time.monotonic(), read_processor_time(), read_cores()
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
        modules, calls = self.calls.take(has_modules="site.yml" in playbooks)
        steps = len(re.findall(r"^(?:PLAY|TASK) \[", done.stdout, re.MULTILINE))
        return Run(seconds, modules, calls, read_cores() - cores, steps, read_processor_time() - used)

    def destroy(self) -> None:
        """Remove the machines and their secrets, and go back to six machines in the inventory."""
        self.play("playbooks/destroy.yml")
        shutil.rmtree(self.secrets, ignore_errors=True)
        self.inventories = [self.base]

    def provision(self) -> float:
        """Make the missing machines, and return the seconds that this takes."""
        seconds = self.play("playbooks/provision.yml").seconds
        # Otherwise, the first flush of a provisioner would pay for writing the machines.
        subprocess.run(["sync", "--file-system", STATE], check=True)
        return seconds

    def machines(self) -> float:
        """Make six new machines, with nothing on them. Return the seconds that this takes."""
        self.destroy()
        return self.provision()

    def shell(self, packages: dict[str, set[str]]) -> Run:
        """Let the shell provisioner give each machine its role and its packages."""
        before = list_packages()
        began, cores, calls = time.monotonic(), read_cores(), 0
        names = re.findall(r"^Host (\S+)\n\s+HostName (\S+)", (STATE / "ssh_config").read_text(), re.MULTILINE)
        hosts = "".join(f"{address} {name}\n" for name, address in names)
        # The directory keeps older versions, and the playbooks install the newest.
        by_version = sorted(PACKAGES.glob("*.deb"), key=lambda path: [*map(int, re.findall(r"\d+", path.name))])
        files = {path.name.partition("_")[0]: path for path in by_version}
        for name, role in MACHINES.items():
            added = sorted(packages[name] - before[name])
            if ours := [files[package] for package in added if package in files]:
                subprocess.run(["scp", "-q", "-F", STATE / "ssh_config", *ours, f"{name}:/tmp"], check=True)
                calls += 1
            wanted = [f"/tmp/{files[package].name}" if package in files else package for package in added]
            run_script(
                name, f"echo '{hosts}' >>/etc/hosts\n{(ROOT / 'tests/bench/provision.sh').read_text()}", role, *wanted
            )
            calls += 1
        run = Run(time.monotonic() - began, 0, calls, read_cores() - cores)
        if differing := {
            name: found ^ packages[name] for name, found in list_packages().items() if found != packages[name]
        }:
            raise SystemExit(f"Only one of the two provisioners installed these packages: {differing}")
        return run

    def deploy_open(self) -> Run:
        """Do the shell provisioner's work, which includes no passwords and no TLS."""
        return self.play("site.yml", "--extra-vars", "aurora_cluster_security=none")

    def make_up(self) -> float:
        self.destroy()
        began = time.monotonic()
        subprocess.run(["make", "up", f"CLUSTER={CLUSTER}"], cwd=ROOT, stdout=subprocess.DEVNULL, check=True)
        return time.monotonic() - began

    def ping(self) -> Run:
        """Run a playbook that asks each machine once, and does nothing."""
        playbook = self.directory / "ping.yml"
        play = {"hosts": "aurora_cluster", "gather_facts": False, "tasks": [{"ansible.builtin.ping": {}}]}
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


def show_seconds(values: Iterable[float]) -> str:
    """Return the median and the range, as in "12.3 s (11.9-12.8)"."""
    found = sorted(values)
    spread = f" ({found[0]:.1f}-{found[-1]:.1f})" if len(found) > 1 else ""
    return f"{statistics.median_high(found):.1f} s{spread}"


def pick_middle(runs: Iterable[Run]) -> tuple[Run, str]:
    """Return the run with the median time, and the times as show_seconds has them."""
    found = sorted(runs, key=lambda run: run.seconds)
    return found[len(found) // 2], show_seconds(run.seconds for run in found)


def show_calls(run: Run) -> str:
    return f"{run.module_calls} module calls, {run.ssh_calls} ssh calls"


def show_cores(run: Run) -> str:
    return "busy {busy:.0f} s, waiting for the disk {disk:.0f} s, idle {idle:.0f} s, stolen {stolen:.0f} s".format_map(
        run.cores
    )


def measure_unchanged(bench: Bench, runs: int) -> list[Row]:
    """The three kinds of run take turns, so that all meet the same load."""
    bench.play("site.yml")
    rounds = [(bench.play("site.yml"), bench.play("site.yml", "--check"), bench.ping()) for _time in range(runs)]
    (same, said_same), (check, said_check), (ping, said_ping) = map(pick_middle, zip(*rounds, strict=True))
    processor = f"{same.processor:.1f} s", f"÷ `ping`: {same.processor / ping.processor:.2f}"
    return [
        Row("`ping`", said_ping),
        Row("Run without changes", f"{said_same}; {show_calls(same)}", f"÷ `ping`: {same.seconds / ping.seconds:.2f}"),
        Row("`--check` without changes", said_check, f"÷ `ping`: {check.seconds / ping.seconds:.2f}"),
        Row("Without changes: the controller's processor time", *processor, is_detail=True),
        Row("Without changes: plays and tasks", str(same.steps), is_detail=True),
    ]


def measure_job(runs: int) -> Row:
    running, listing = map(statistics.median_high, zip(*(time_job() for _time in range(runs)), strict=True))
    return Row(
        "From `aurora job create` to RUNNING", f"{running:.1f} s", f"÷ `aurora job list`: {running / listing:.1f}"
    )


def grow(bench: Bench, count: int) -> Growth:
    bench.agents(count)
    bench.provision()
    return Growth(bench.play("site.yml").seconds, bench.play("site.yml").seconds, bench.ping().seconds)


def list_turns(runs: int) -> list[str]:
    """Return the provisioners in their order. Each round has all, and begins with another one."""
    order = [OURS, OPEN, SHELL]
    turns: list[str] = []
    for number in range(runs):
        first = number % len(order)
        turns += order[first:] + order[:first]
    return turns


def describe_deployments(runs: dict[str, list[Run]]) -> list[Row]:
    shell, said = pick_middle(runs[SHELL])
    rows = [
        Row("Shell provisioner, six machines", f"{said}; {show_calls(shell)}"),
        Row("Shell provisioner: the cores", show_cores(shell), is_detail=True),
    ]
    for turn, title in ((OPEN, "First deployment at the level `none`"), (OURS, "First deployment with the defaults")):
        first, said = pick_middle(runs[turn])
        rows += [
            Row(title, f"{said}; {show_calls(first)}", f"÷ shell provisioner: {first.seconds / shell.seconds:.2f}"),
            Row(f"{title}: the cores", show_cores(first), is_detail=True),
            Row(f"{title}: the controller's processor time", f"{first.processor:.1f} s", is_detail=True),
            Row(f"{title}: plays and tasks", str(first.steps), is_detail=True),
        ]
    return rows


def describe_growth(growths: dict[int, list[Growth]]) -> list[Row]:
    """growths: the number of agents -> each run that has grown to that number."""
    rows, added, medians = [], [], []
    before = 2
    for count, runs in growths.items():
        deployed, unchanged, ping = map(show_seconds, zip(*runs, strict=True))
        then = f"then without changes: {unchanged}; `ping`: {ping}"
        rows.append(Row(f"{count - before} more agents, {count} in all", deployed, then))
        added.append(count - before)
        medians.append(Growth(*map(statistics.median_high, zip(*runs, strict=True))))
        before = count
    if len({*added}) > 1:
        new = statistics.linear_regression(added, [each.deployed for each in medians]).slope
        more = statistics.linear_regression([*growths], [each.unchanged for each in medians]).slope
        least = statistics.linear_regression([*growths], [each.ping for each in medians]).slope
        then = f"in a run without changes: {more:.2f} s; `ping`: {least:.2f} s"
        rows.append(Row("Each further agent", f"{new:.2f} s", then))
    return rows


def measure(bench: Bench, options: argparse.Namespace) -> list[Row]:
    # One run of each provisioner fills the caches, and counts for no median.
    bench.machines()
    cached = read_cache_size()
    cold = bench.play("site.yml")
    warm_up = f"{cold.seconds:.1f} s; the package cache grew by {(read_cache_size() - cached) / 1e6:.0f} MB"
    rows = [*measure_unchanged(bench, options.runs), measure_job(options.runs)]
    bench.machines()
    bench.deploy_open()
    packages = list_packages()
    bench.machines()
    bench.shell(packages)

    deployments: dict[str, list[Run]] = {OURS: [], OPEN: [], SHELL: []}
    creations = []
    growths: dict[int, list[Growth]] = {count: [] for count in options.agents}
    for turn in list_turns(options.runs):
        creations.append(bench.machines())
        if turn == SHELL:
            deployments[SHELL].append(bench.shell(packages))
        elif turn == OPEN:
            deployments[OPEN].append(bench.deploy_open())
        else:
            deployments[OURS].append(bench.play("site.yml"))
            for count, runs in growths.items():
                runs.append(grow(bench, count))
    rows = [*describe_deployments(deployments), *rows, *describe_growth(growths)]
    rows.append(Row("The deployment that warms the caches", warm_up, is_detail=True))
    print(*rows, sep="\n", flush=True)
    if not options.without_up:
        bench.make_up()  # it also installs HAProxy, which the cache lacks so far
        ups = [bench.make_up() for _time in range(options.runs)]
        shell, _said = pick_middle(deployments[SHELL])
        ratio = statistics.median_high(ups) / (statistics.median_high(creations) + shell.seconds)
        rows.append(
            Row("`make up`", show_seconds(ups), f"÷ creating the machines and the shell provisioner: {ratio:.2f}")
        )
    return rows


def write_sections(rows: list[Row], runs: int) -> None:
    head = ("What", "Figure", "Ratio")
    table = format_table(head, [row[:3] for row in rows if not row.is_detail])
    text = SECTION.format(table=table, cores=os.cpu_count(), runs=runs)
    write_section("Deployment", __file__, text + MAKE_UP if "`make up`" in table else text)
    table = format_table(head, [row[:3] for row in rows if row.is_detail])
    write_section("Details of the deployment", __file__, DETAILS.format(table=table))


def main() -> None:
    parser = argparse.ArgumentParser(description="Measure a cluster on this computer.")
    parser.add_argument("--runs", type=int, default=3, choices=[1, 3, 5], help="runs of which a time is the median")
    parser.add_argument("--without-up", action="store_true", help="leave out `make up`")
    parser.add_argument("--agents", type=int, nargs="*", default=[4, 8], help="how many agents to grow to")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory:
        bench = Bench(Path(directory))
        try:
            rows = measure(bench, arguments)
        finally:
            bench.destroy()
    write_sections(rows, arguments.runs)


if __name__ == "__main__":
    main()
