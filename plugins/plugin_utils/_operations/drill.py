# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Failures on purpose: which machine fails how, given who leads just now, and what a cluster was seen to make of it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, ENSEMBLES
from ansible_collections.aurora.cluster.plugins.module_utils._look.cluster_health import leading
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import setting
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import aligned, join_names
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.unplanned import list_dangers

# Seconds. Mesos gives up an agent that it does not hear of for 75.
LASTS = 20
RESTART = "systemd restart delay, 3 s"
SESSION = "ZooKeeper session timeout, 10 to 15 s by default"
# Name: what fails, what bounds the time until the cluster is healthy again, and the component that fails.
DRILLS = {
    "zookeeper-leader": ("The ZooKeeper leader is killed", RESTART, "zookeeper"),
    "master-leader": ("The leading Mesos master is killed", RESTART, "mesos_master"),
    "scheduler-leader": ("The leading Aurora scheduler is killed", RESTART, "aurora_scheduler"),
    "scheduler": ("A standby Aurora scheduler is killed", RESTART, "aurora_scheduler"),
    "agent": ("An agent is killed", RESTART, "mesos_slave"),
    "cut-off": ("A machine is partitioned from its peers", SESSION, "mesos_master"),
    "zookeeper-majority": ("ZooKeeper loses quorum", "scheduler restart time", "zookeeper"),
    "disk": ("An agent's disk is full", "nothing should fail", "mesos_slave"),
    "reboot": ("All machines reboot", "boot time", "mesos_master"),
}
TABLE = "inet aurora_cluster_drill"
UNIT = "aurora-cluster-drill"


def for_a_while(begin: str, end: str, meanwhile: str = "", lasts: int = LASTS) -> list[str]:
    """Return a command that leaves a unit behind. Its end undoes the failure: when its time is up, when it is stopped or killed, or if it never began.

    The commands must do without single quotes. systemd replaces variables; a doubled dollar sign stands for itself.
    """
    return [
        *("systemd-run", "--quiet", "--collect", f"--unit={UNIT}"),
        "--property=ExecStartPre=/bin/sh -c '" + begin.replace("$", "$$") + "'",
        f"--property=ExecStopPost=/bin/sh -c '{end}'",
        *("/bin/sh", "-c", f"{meanwhile}exec sleep {lasts}"),
    ]


def signal_daemon(unit: str, signal: str) -> list[str]:
    return ["systemctl", "kill", "--kill-who=main", f"--signal={signal}", unit]


def cut_off(peers: list[str], lasts: int = LASTS) -> list[str]:
    """Drop all packets from and to the peers, whose addresses the machine itself knows best."""
    hook = "{ type filter hook %s priority -10; }"
    begin = (
        f'nft "add table {TABLE}; add chain {TABLE} input {hook % "input"}; add chain {TABLE} output {hook % "output"}" && '
        f'for address in $(for name in {" ".join(peers)}; do getent ahosts $name; done | cut -d " " -f 1 | sort -u); do '
        "case $address in *:*) family=ip6;; *) family=ip;; esac; "
        f'nft "add rule {TABLE} input $family saddr $address drop; add rule {TABLE} output $family daddr $address drop" || exit 1; done'
    )
    return for_a_while(begin, f"nft delete table {TABLE}", lasts=lasts)


def fill(directory: str) -> list[str]:
    """Take the space of a disk but for a tenth. The file soon has no name, so whatever ends the unit gives the space back."""
    file = f"{directory}/.aurora-cluster-drill"
    begin = (
        f"set -- $(df --block-size=1 --output=size,avail {directory} | tail -n 1) && size=$(($2 - $1 / 10)) && "
        f'if [ $size -gt 0 ]; then fallocate --length $size "{file}"; else : >"{file}"; fi'
    )
    return for_a_while(begin, f'rm -f "{file}"', f'exec 3<"{file}" && rm "{file}" && ')


def own_file_systems(hostvars: Mapping, hosts: list[str]) -> list[str]:
    """Return those whose agent's work is on a file system of its own, as findmnt said (playbooks/plays/tasks/drill.yml): no other one is ever filled."""
    return [host for host in hosts if hostvars[host].get("__aurora_cluster_findmnt", {}).get("stdout") == "/"]


def list_drill_dangers(names: list[str], hostvars: Mapping, groups: Mapping) -> list[str]:
    """The filter _drill_dangers: return why these failures would lose data. Any member may lead when its failure comes."""
    failing = {DRILLS[name][2] for name in names}
    if {"reboot", "cut-off"}.intersection(names):
        failing.add("zookeeper")
    # Masters and schedulers can exit when they lose ZooKeeper.
    stopped = [component for component in ENSEMBLES if component in failing or "zookeeper" in failing]
    return list_dangers(hostvars, groups, groups["aurora_cluster"], stopped)


def drill(name: str, state: Mapping, groups: Mapping, hostvars: Mapping) -> dict:
    """Return title, hosts that fail, command, seconds that it lasts, and observer.

    Without hosts it is to be skipped; row and problems are then as drill_result has them.
    """
    if name not in DRILLS:
        raise AnsibleError(f"Unknown drill {name}. Available drills: {', '.join(DRILLS)}.")
    component = DRILLS[name][2]
    unit = COMPONENTS[component].units[0]
    members = state["members"].get(component, {})
    leaders = leading(members)
    busy = Counter(task["agent"] for task in state["tasks"])
    names = {agent["id"]: agent["name"] for agent in state["agents"]}
    answers = state["members"].get("mesos_slave", {})
    agents = sorted(answers, key=lambda host: -busy[names.get(answers[host].get("agent_id"), host)])
    everyone = groups["aurora_cluster"]
    why = "the cluster is too small"
    hosts, command, lasts = [], [], 0
    if name.endswith("-leader"):
        hosts = leaders
    elif name == "scheduler":
        hosts = [host for host in members if host not in leaders][:1]
    elif name == "agent":
        hosts = agents[:1]
    elif name == "cut-off":
        hosts, lasts = (leaders if len(everyone) > 1 else []), LASTS
        command = cut_off([host for host in everyone if host not in hosts])
    elif name == "zookeeper-majority":
        hosts, lasts = [*leaders, *(host for host in members if host not in leaders)][: len(members) // 2 + 1], LASTS
        command = for_a_while("systemctl stop zookeeper.service", "systemctl start zookeeper.service")
    elif name == "disk":
        why = "no agent has mesos_slave_work_dir on a dedicated file system"
        hosts, lasts = own_file_systems(hostvars, agents)[:1], LASTS
        command = fill(str(setting(hostvars, groups, "mesos_slave_work_dir", hosts[0]))) if hosts else []
    elif name == "reboot":
        hosts, command = everyone, ["systemctl", "reboot"]
    title = DRILLS[name][0]
    observer = next((host for host in everyone if host not in hosts), everyone[0])
    if not hosts:
        row = (title, *"-----", f"skipped: {why}")
        return {"title": title, "hosts": [], "observer": observer, "row": row, "problems": []}
    if not command:
        command = signal_daemon(unit, "KILL")
    return {
        "name": name,
        "title": title,
        "hosts": hosts,
        "command": command,
        "lasts": lasts,
        "led": name not in ("zookeeper-majority", "disk"),
        "observer": observer,
    }


def drill_result(
    drill: Mapping, before: Mapping, after: Mapping, led: float | None, whole: float, requests: str = ""
) -> dict:
    """Return what became of a failure: seconds until each ensemble was led and until the cluster was healthy, tasks lost, agents that are others.

    requests: how many requests to the routes failed, as '0 of 120'.
    """
    running = {task["id"] for task in after["tasks"] if task["state"] == "TASK_RUNNING"}
    ids = {agent["name"]: agent["id"] for agent in after["agents"] if agent["active"]}
    lost = [task["id"] for task in before["tasks"] if task["state"] == "TASK_RUNNING" and task["id"] not in running]
    changed = [agent["name"] for agent in before["agents"] if agent["active"] and ids.get(agent["name"]) != agent["id"]]
    problems = [f"{drill['title']}: {problem}" for problem in after["problems"]]
    # Tasks end with their machine, and others take their places.
    if lost and drill["name"] != "reboot":
        problems.append(f"{drill['title']}: lost {len(lost)} task{'s'[: len(lost) != 1]}: {', '.join(lost[:5])}")
    if changed:
        problems.append(f"{drill['title']}: {join_names(changed)} re-registered with a new agent ID")
    row = (
        drill["title"],
        join_names(drill["hosts"]),
        "-" if led is None else f"{led:.0f} s",
        f"{whole:.0f} s" if not after["problems"] else "never",
        f"{len(lost)} of {len(before['tasks'])}",
        f"{len(changed)} of {len(before['agents'])}",
        DRILLS[drill["name"]][1],
    )
    return {"row": row, "problems": problems, "failed_requests": requests}


def drill_table(results: list[Mapping], routed: bool = False) -> list[str]:
    """Return the lines of the results. routed: whether the cluster has a route."""
    head = ("FAILURE", "MACHINE", "LEADER AFTER", "HEALTHY AFTER", "TASKS LOST", "NEW AGENT IDS", "LIMITED BY")
    rows = [head, *(result["row"] for result in results)]
    if routed:
        column = ["FAILED REQUESTS", *(result.get("failed_requests") or "-" for result in results)]
        rows = [(*row[:-1], cell, row[-1]) for row, cell in zip(rows, column, strict=True)]
    return aligned(rows)
