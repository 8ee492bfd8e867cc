# SPDX-License-Identifier: GPL-3.0-or-later
"""For each kind of row in a plan, `site` and a play of plain roles do the same to the machines.

Both start from one snapshot. The tests read only what a user can see: the printed plan, the files and the units.
"""

from __future__ import annotations

import base64
import datetime
import difflib
import json
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any, NamedTuple

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import STATES
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from ensembles.facts import pack_log
from layouts import snapshots
from layouts.cluster import CRASH
from layouts.pretend import ROOT, Machines
from layouts.snapshots import File, Snapshot

Groups = dict[str, list[str]]
THREE = ["a", "b", "c"]  # the simulated leader is the first that runs
LAYOUTS: dict[str, Groups] = {
    "small": {"zookeeper": ["a"], "mesos_master": ["a"], "mesos_slave": ["a"]},
    "large": {
        "zookeeper": THREE,
        "mesos_master": THREE,
        "cluster_balancer": ["b", "c"],  # site starts an agent's balancer before the agent
        "mesos_slave": ["b", "c"],
        "aurora_scheduler": THREE,
        "devtools": ["a"],
        "cluster_monitoring": ["a"],
    },
}
SETTINGS = {
    "ansible_user": "root",
    "ansible_python_interpreter": "/usr/bin/python3",
    "aurora_cluster_name": "example",
    "cluster_balancer_routes": {"shop.example.org": "www-data/prod/shop"},
}
SECURITY = {"small": "none", "large": "tls"}

ZOO_CFG, ZOOKEEPER_DATA = "/etc/zookeeper/cluster/zoo.cfg", "/var/lib/zookeeper/version-2"
ROUTES = "/etc/aurora-cluster/aurora-executor-routes.json"
MASTER_LOG = "/var/lib/mesos/master/replicated_log"
# The simulated daemons write as root, and a run would name that.
OWNERS = {ZOOKEEPER_DATA: "zookeeper", MASTER_LOG: "mesos", "/var/lib/aurora/scheduler/db": "aurora"}
GIVE_DATA = "; ".join(f"[ ! -e {path} ] || chown -R {user}: {path}" for path, user in OWNERS.items())
GAP = f"echo {base64.b64encode(pack_log((50, 1))).decode()} | base64 -d >{ZOOKEEPER_DATA}/log.32; {GIVE_DATA}"
# A comparison ignores only the times of files, the id that an agent makes up at its first start, and the lock after a halt.
AGENT_ID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}-S0")
LOCK = "/run/aurora-cluster/lock"  # a failed `site` leaves it to the next run (docs/operations/README.md)
# Only `site` prints these rows. A role plans one component on the hosts of its play, and gives a refusal without the table.
ONLY_OF_SITE = re.compile(r"hosts |\S+ \S+ (left|refused)")
# `exporters@HOSTS` among a case's roles is the entry point `machine` of cluster_monitoring, which its `main` does not run.
EXPORTERS = "exporters@"
INSTALL = "install:"  # before a role, for only that entry point


@dataclass
class Case:
    """One change. A dictionary of commands has the machines as its keys: "bc" stands for b and c."""

    roles: str  # of the user's play
    rows: list[str]  # the start of each line of the plan, as a regular expression
    events: list[str]  # what happens to units, in this sequence
    arrived: dict[str, str] = field(default_factory=dict)  # commands that fail before a run, and succeed after it
    settings: dict[str, Any] = field(default_factory=dict)
    groups: Groups = field(default_factory=dict)  # these replace those of the layout
    damage: dict[str, str] = field(default_factory=dict)  # commands
    expired: bool = False  # whether the machines' certificates have expired
    empty: bool = False  # whether the machines have nothing yet
    error: str = ""
    spared: str = ""  # machines that must stay as they are. In a case where nothing arrives, all must
    layout: str = "large"

    @property
    def states(self) -> set[str]:
        return {row.split()[2] for row in self.rows}


def each(verbs: str, units: str, hosts: str) -> list[str]:
    return [f"{verb} {unit} {host}" for host in hosts for unit in units.split() for verb in verbs.split()]


def rows(component: str, hosts: str, rest: str) -> list[str]:
    return [f"{component} {host} {rest}" for host in hosts]


RESTART = "stop start"
CASES = {
    # The core of CI.
    "write: a setting of the routes": Case(
        "mesos_slave",
        ["mesos_slave a repair changed: aurora-executor-routes.json"],
        [],
        {"a": f"grep -qw 123 {ROUTES}"},
        settings={"mesos_slave_ready_timeout": 123},
        layout="small",
    ),
    "restart: the only server": Case(
        "zookeeper",
        ["zookeeper a restart changed: zoo.cfg"],
        each(RESTART, "zookeeper", "a"),
        {"a": f"grep -qx tickTime=2500 {ZOO_CFG}"},
        settings={"zookeeper_tick_time": 2500},
        layout="small",
    ),
    "refused: another data directory": Case(
        "zookeeper",
        ["zookeeper a refused"],
        [],
        settings={"zookeeper_data_dir": "/srv/zookeeper"},
        error="zookeeper on a: zookeeper_data_dir would change",
        layout="small",
    ),
    "same: all components": Case(
        " ".join(["hosts", *LAYOUTS["large"]]),
        [f"{component} {',.'.join(hosts)} same" for component, hosts in LAYOUTS["large"].items()],
        [],
    ),
    "write: a new route": Case(
        "mesos_slave cluster_balancer",
        [*rows("mesos_slave", "bc", "repair"), *rows("cluster_balancer", "bc", "reload")],
        each("reload", "cluster-balancer", "bc"),
        {"bc": f"grep -q www-data/prod/blog {ROUTES} && grep -q blog.example.org /etc/cluster-balancer/haproxy.cfg"},
        settings={
            "cluster_balancer_routes": {**SETTINGS["cluster_balancer_routes"], "blog.example.org": "www-data/prod/blog"}
        },
    ),
    "repair: a mode and an owner": Case(
        "zookeeper mesos_slave",
        ["zookeeper b repair", "mesos_slave c repair"],
        [],
        {
            "b": f"[ $(stat -c %a {ZOO_CFG}) != 666 ]",
            "c": "[ $(stat -c %U /etc/systemd/system/mesos-agent.service) = root ]",
        },
        damage={"b": f"chmod 666 {ZOO_CFG}", "c": "chown nobody /etc/systemd/system/mesos-agent.service"},
    ),
    "repair: a hosts file": Case(
        "hosts zookeeper",
        ["hosts b repair"],
        [],
        {"b": "grep -q 192.0.2.3 /etc/hosts"},
        damage={"b": "echo 127.0.0.1 localhost >/etc/hosts"},
    ),
    "start: stopped and disabled units": Case(
        "zookeeper mesos_master cluster_balancer mesos_slave cluster_monitoring",
        [
            "zookeeper b start",
            "mesos_master b start mesos-master.service is not enabled",
            "mesos_slave c start",
            "cluster_balancer c start",
            "cluster_monitoring a start",
        ],
        ["start zookeeper b", "start cluster-balancer c", "start mesos-agent c", "start cluster-prometheus a"],
        {"b": "systemctl is-enabled mesos-master >/dev/null"},
        damage={
            "a": "systemctl stop cluster-prometheus",
            "b": "systemctl stop zookeeper && systemctl disable mesos-master",
            "c": "systemctl stop mesos-agent cluster-balancer",
        },
    ),
    "roll: the ensembles, each with its leader last": Case(
        "zookeeper mesos_master aurora_scheduler",
        [row for name in ("zookeeper", "mesos_master", "aurora_scheduler") for row in rows(name, "abc", "restart")],
        [event for unit in ("zookeeper", "mesos-master", "aurora-scheduler") for event in each(RESTART, unit, "bca")],
        {
            "abc": f"grep -qx tickTime=2500 {ZOO_CFG} && grep -q 7mins /etc/default/mesos-master-cluster"
            " && grep -q max_tasks_per_job=3000 /etc/default/aurora-scheduler-cluster"
        },
        settings={
            "zookeeper_tick_time": 2500,
            "mesos_master_options": {"offer_timeout": "7mins"},
            "aurora_scheduler_options": {"max_tasks_per_job": 3000},
        },
    ),
    "roll: a stopped member first": Case(
        "mesos_master",
        rows("mesos_master", "abc", "restart"),
        ["start mesos-master c", *each(RESTART, "mesos-master", "ba")],
        {"abc": "grep -q 7mins /etc/default/mesos-master-cluster"},
        settings={"mesos_master_options": {"offer_timeout": "7mins"}},
        damage={"c": "systemctl stop mesos-master"},
    ),
    "roll: the agents": Case(
        "mesos_slave",
        rows("mesos_slave", "bc", "restart"),
        each(RESTART, "mesos-agent", "bc"),
        {"bc": "grep -q 3days /etc/default/mesos-agent-cluster"},
        settings={"mesos_slave_options": {"gc_delay": "3days"}},
    ),
    "restart: the monitoring": Case(
        "cluster_monitoring",
        ["cluster_monitoring a restart"],
        each(RESTART, "cluster-prometheus", "a"),
        {"a": "grep -rq retention.time=33d /etc"},
        settings={"cluster_monitoring_retention": "33d"},
    ),
    "reload: the balancers": Case(
        "cluster_balancer",
        rows("cluster_balancer", "bc", "reload"),
        each("reload", "cluster-balancer", "bc"),
        {"bc": "grep -q 'timeout client 77' /etc/cluster-balancer/haproxy.cfg"},
        settings={"cluster_balancer_client_timeout": 77},
    ),
    "install: another version": Case(
        "zookeeper",
        rows("zookeeper", "abc", "install"),
        each(RESTART, "zookeeper", "bca"),
        {"abc": "grep -qx 'Version: 3.9.0' /var/lib/dpkg/status"},
        settings={"zookeeper_package_version": "3.9.*"},
    ),
    "install: a missing program": Case(
        "aurora_scheduler",
        ["aurora_scheduler b install missing: /usr/sbin/aurora-scheduler"],
        [],
        {"b": "test -x /usr/sbin/aurora-scheduler"},
        damage={"b": "echo /usr/sbin/aurora-scheduler | tee /var/lib/dpkg/info/aurora-scheduler.list | xargs rm"},
    ),
    "install: a setting of the clients": Case(
        "devtools",
        ["devtools a install changed: clusters.json"],
        [],
        {"a": "grep -q /srv/agents /etc/aurora/clusters.json"},
        settings={"devtools_slave_root": "/srv/agents"},
    ),
    "new: an agent and clients": Case(
        " ".join([*LAYOUTS["large"], f"{EXPORTERS}a,b"]),  # the components of a machine share their credentials
        ["mesos_slave a new", "devtools b new"],
        # A simulated exporter shows no flags, so each check of it ends with a restart.
        [*each("start", "mesos-agent thermos", "a"), *each(RESTART, "prometheus-node-exporter", "ab")],
        {"a": f"test -e {ROUTES}", "b": "test -x /usr/bin/aurora"},
        groups={"mesos_slave": THREE, "devtools": ["a", "b"]},
    ),
    "new: a whole cluster": Case(
        # site installs the scheduler before the balancer, and that decides the ids of their users.
        f"hosts zookeeper mesos_master {INSTALL}aurora_scheduler cluster_balancer mesos_slave aurora_scheduler devtools "
        f"{EXPORTERS}a,b,c cluster_monitoring",
        [row for component, hosts in LAYOUTS["large"].items() for row in rows(component, "".join(hosts), "new")],
        [
            *each("start", "zookeeper zookeeper-tls", "abc"),
            *each("start", "mesos-master", "abc"),
            *each("start", "cluster-balancer cluster-balancer-watcher", "bc"),
            *each("start", "mesos-agent thermos", "bc"),
            *each("start", "aurora-scheduler aurora-proxy", "abc"),
            *each("start", "prometheus-node-exporter", "abc"),
            *each("start", "cluster-exporter cluster-prometheus", "a"),
        ],
        {"abc": f"test -e {ZOO_CFG}"},
        empty=True,
    ),
    "join: a master without its log": Case(
        "mesos_master",
        ["mesos_master c start .*will join a, b"],
        ["start mesos-master c"],
        {"c": f"test -e {MASTER_LOG}/CURRENT"},
        damage={"c": f"systemctl stop mesos-master && rm -r {MASTER_LOG}"},
    ),
    "left: a balancer outside its group": Case(
        "cluster_balancer cluster_monitoring",
        ["cluster_balancer c left", "cluster_balancer b reload", "cluster_monitoring a repair"],
        ["reload cluster-balancer b"],
        {"a": "! grep -q c:8190 /etc/cluster-monitoring/targets.json"},
        groups={"cluster_balancer": ["b"]},
        spared="c",
    ),
    "refused: a lost majority": Case(
        "zookeeper",
        rows("zookeeper", "bc", "refused"),
        [],
        settings={"zookeeper_tick_time": 2500},
        damage={"bc": f"systemctl stop zookeeper && rm -r {ZOOKEEPER_DATA}"},
        error="zookeeper on b, c: no local state",
    ),
    "halt: a running server with a gap in its log": Case(
        "zookeeper",
        ["zookeeper b restart .*the run ends before this restart", *rows("zookeeper", "ac", "restart")],
        ["start zookeeper c", *each(RESTART, "zookeeper", "a")],
        {"ac": f"grep -qx tickTime=2500 {ZOO_CFG}"},
        settings={"zookeeper_tick_time": 2500},
        damage={"b": GAP, "c": "systemctl stop zookeeper"},
        error="b: zookeeper was not changed",
        spared="b",
    ),
    "still: expired certificates": Case(
        " ".join(LAYOUTS["large"]),
        [
            row
            for name in ("zookeeper", "mesos_master")
            for row in rows(name, "abc", "restart .*stop and start together")
        ],
        [
            *each("stop", "zookeeper", "abc"),
            *each("start", "zookeeper", "abc"),
            *each(RESTART, "zookeeper-tls", "abc"),
            *each("stop", "mesos-master", "abc"),
            *each("start", "mesos-master", "abc"),
            *each(RESTART, "mesos-agent", "bc"),
            # Among expired members, the leader has no last place.
            *each(RESTART, "aurora-scheduler aurora-proxy", "abc"),
            *each(RESTART, "cluster-prometheus", "a"),
        ],
        {
            "abc": "for file in /etc/aurora-cluster/*.pem; do openssl x509 -checkend 0 -in $file >/dev/null || exit; done"
        },
        expired=True,
    ),
}


class Outcome(NamedTuple):
    status: int
    said: str
    events: list[str]
    machines: dict[str, Snapshot]
    missing: list[str]  # the commands of Case.arrived that fail


class Deployment:
    """A deployed cluster that all cases of its layout share."""

    def __init__(self, layout: str) -> None:
        self.layout = layout
        names = sorted({name for members in LAYOUTS[layout].values() for name in members})
        self.addresses = {name: f"192.0.2.{number}" for number, name in enumerate(names, start=1)}
        self.machines = Machines(self.addresses, {})
        self.home = self.machines.directory / "home"
        # Each installation moves this file, and a snapshot has no file that the computer itself provides.
        assert self.list_failing({"".join(names): "rm -f /usr/sbin/policy-rc.d"}) == []
        self.empty = self.take_snapshots()
        self.deployed: dict[str, Snapshot] = {}

    def remove(self) -> None:
        self.machines.remove()

    def deploy(self) -> None:
        self.write_inventory({}, {})
        done = self.machines.play(self.home / "inventory.yml", "aurora.cluster.site")
        assert done.returncode == 0, done.stdout[-3000:] + done.stderr
        assert self.list_failing({"".join(self.addresses): GIVE_DATA}) == []
        self.deployed = self.take_snapshots()

    def write_inventory(self, groups: Groups, settings: dict[str, Any]) -> None:
        hosts = {
            name: {"ansible_host": address, "zookeeper_id": number}
            for number, (name, address) in enumerate(self.addresses.items(), start=1)
        }
        members = LAYOUTS[self.layout] | groups
        children = {group: {"hosts": {name: hosts[name] for name in names}} for group, names in members.items()}
        variables = SETTINGS | {"aurora_cluster_security": SECURITY[self.layout]} | settings
        inventory = {"aurora_cluster": {"vars": variables, "children": children}}
        (self.home / "inventory.yml").write_text(json.dumps(inventory))

    def write_playbook(self, roles: list[str]) -> str:
        """Write a play for each group, as docs/own-playbooks.md allows."""
        plays = []
        for role in roles:
            play = {
                "hosts": "aurora_cluster" if role == "hosts" else role.removeprefix(EXPORTERS).removeprefix(INSTALL),
                "gather_facts": False,
                "become": True,
            }
            if role.startswith(EXPORTERS):
                play["tasks"] = [
                    {"include_role": {"name": "aurora.cluster.cluster_monitoring", "tasks_from": "machine"}}
                ]
            elif role.startswith(INSTALL):
                play["tasks"] = [{"include_role": {"name": f"aurora.cluster.{play['hosts']}", "tasks_from": "install"}}]
            else:
                play["roles"] = [f"aurora.cluster.{role}"]
            plays.append(play)
        (self.home / "own.yml").write_text(json.dumps(plays))
        return "own.yml"

    def list_failing(self, commands: dict[str, str]) -> list[str]:
        return [
            f"{name}: {command}"
            for names, command in commands.items()
            for name in names
            if snapshots.run_command(self.machines, self.addresses[name], command, check=False)
        ]

    def take_snapshots(self) -> dict[str, Snapshot]:
        return {name: snapshots.take_snapshot(self.machines, name) for name in self.addresses}

    def restore(self, saved: dict[str, Snapshot]) -> None:
        for name, address in self.addresses.items():
            snapshots.restore_snapshot(self.machines, name, address, saved[name])

    def expire_certificates(self) -> None:
        """Give each machine an expired copy of its certificate. The controller keeps the valid one."""
        [key] = self.home.glob(".secrets/**/ca.key")
        signer = serialization.load_pem_private_key(key.read_bytes(), None)
        for name in self.addresses:
            valid = key.with_name(f"{name}.crt").read_bytes()
            old = x509.load_pem_x509_certificate(valid)
            times = datetime.datetime(2020, 1, 1), datetime.datetime(2021, 1, 1)
            builder = x509.CertificateBuilder(old.issuer, old.subject, old.public_key(), 1, *times, [*old.extensions])
            expired = builder.sign(signer, hashes.SHA256()).public_bytes(serialization.Encoding.PEM)
            for path, file in self.deployed[name].files.items():
                if valid in file.content:
                    (self.machines.directory / name / f"root{path}").write_bytes(file.content.replace(valid, expired))
            units = " ".join(self.deployed[name].running)
            snapshots.run_command(self.machines, self.addresses[name], f"systemctl restart {units} && {GIVE_DATA}")

    def prepare(self, case: Case) -> dict[str, Snapshot]:
        """Bring the cluster into the state before the change, and return that state."""
        self.restore(self.empty if case.empty else self.deployed)
        self.write_inventory(case.groups, case.settings)
        assert self.list_failing(case.damage) == []
        if case.expired:
            self.expire_certificates()
        assert len(self.list_failing(case.arrived)) == len("".join(case.arrived)), "the change is there already"
        return self.take_snapshots()

    def apply(self, case: Case, playbook: str, before: dict[str, Snapshot]) -> Outcome:
        self.restore(before)
        assert compare(before, self.take_snapshots()) == []
        journal = self.machines.directory / "cluster/journal"
        journal.write_text("")
        # With more forks, chance would give the sequence of members that start together.
        done = self.machines.play(self.home / "inventory.yml", playbook, "--forks=1")
        events, after = journal.read_text().splitlines(), self.take_snapshots()
        if case.error and case.arrived:
            for name, snapshot in after.items():
                snapshot.files[LOCK] = before[name].files[LOCK]
        return Outcome(done.returncode, done.stdout + done.stderr, events, after, self.list_failing(case.arrived))


def describe_file(file: File | None) -> list[str]:
    if file is None:
        return []
    content = AGENT_ID.sub("ID", file.content.decode(errors="backslashreplace"))
    return [f"mode {file.mode:o}, owner {file.owner}:{file.group}", *content.split("\n")]


def compare_machine(first: Snapshot, second: Snapshot) -> Iterator[str]:
    one, other = ({AGENT_ID.sub("ID", path): file for path, file in side.files.items()} for side in (first, second))
    for path in sorted(one.keys() | other.keys()):
        if one.get(path) != other.get(path):
            lines = [*difflib.unified_diff(describe_file(one.get(path)), describe_file(other.get(path)), n=0)]
            if lines:
                yield f"{path}: {lines[3:11]}"
    for unit in sorted({*first.running} ^ {*second.running}):
        yield f"{unit} runs only on one side"


def compare(first: dict[str, Snapshot], second: dict[str, Snapshot]) -> list[str]:
    """Return a text for each file and each unit that differs, on the machines of `first`."""
    return [f"{name}: {found}" for name, snapshot in first.items() for found in compare_machine(snapshot, second[name])]


def judge_outcome(case: Case, outcome: Outcome, before: dict[str, Snapshot], printed: list[str]) -> Iterator[str]:
    """Yield each way in which one run differs from what the case expects."""
    lines = [" ".join(line.split()) for line in outcome.said.splitlines()]
    if bool(outcome.status) != bool(case.error) or case.error not in " ".join(lines) or CRASH.search(outcome.said):
        yield f"ended with {outcome.status}: {outcome.said[-3000:]}"
    for row in printed:
        if not any(re.match(row, line) for line in lines):
            yield f"did not print the row: {row}"
    for command in outcome.missing:
        yield f"did not make the change: {command}"
    if outcome.events != case.events:
        yield f"did this to the units: {outcome.events}"
    spared = {name: snapshot for name, snapshot in before.items() if name in case.spared or not case.arrived}
    yield from (f"changed {difference}" for difference in compare(spared, outcome.machines))


@pytest.fixture
def deployment(clusters, request) -> Deployment:
    if not clusters or clusters[0].layout != request.param:
        while clusters:
            clusters.pop().remove()
        clusters.append(Deployment(request.param))
    if not clusters[0].deployed:
        clusters[0].deploy()
    return clusters[0]


def list_cases() -> Iterator[Any]:
    for name, case in CASES.items():
        marks = [pytest.mark.xdist_group(f"site and role: {case.layout}")]
        yield pytest.param(case.layout, case, id=name, marks=marks + [pytest.mark.operation] * (case.layout == "large"))


@pytest.mark.parametrize(("deployment", "case"), list(list_cases()), indirect=["deployment"])
def test_site_and_the_roles_do_the_same(deployment: Deployment, case: Case) -> None:
    before = deployment.prepare(case)
    # The roles go first, so that they find nothing that `site` has left on the controller.
    roles = deployment.apply(case, deployment.write_playbook(case.roles.split()), before)
    site = deployment.apply(case, "aurora.cluster.site", before)
    for way, outcome in {"roles": roles, "site": site}.items():
        print(way, *re.findall(r"(?ms)^COMPONENT.*?^\d+ members?:.*?$", outcome.said), sep="\n")
    of_roles = [row for row in case.rows if not ONLY_OF_SITE.match(row)]
    problems = [
        *(f"site {problem}" for problem in judge_outcome(case, site, before, case.rows)),
        *(f"the roles {problem}" for problem in judge_outcome(case, roles, before, of_roles)),
        *(f"site (-) and the roles (+) differ on {found}" for found in compare(site.machines, roles.machines)),
    ]
    if problems:
        pytest.fail("\n".join(problems), pytrace=False)


def test_each_state_has_a_case() -> None:
    table = (ROOT / "docs/playbooks.md").read_text().partition("| State | Meaning |")[2].partition("\n\n")[0]
    documented = set(re.findall(r"^\| `(\w+)` \|", table, re.MULTILINE))
    assert set(STATES) <= documented
    assert {state for case in CASES.values() for state in case.states} == documented
