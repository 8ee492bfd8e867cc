# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The tables and facts of the status, which a terminal and a page have in common. Nothing here judges the cluster."""

from __future__ import annotations

import datetime
from collections import Counter
from collections.abc import Mapping

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, DAEMONS, ENSEMBLES
from ansible_collections.aurora.cluster.plugins.module_utils._look.ask import LEADING
from ansible_collections.aurora.cluster.plugins.module_utils._look.cluster_health import AMOUNTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.route_summary import (
    tabulate_routes,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.looks import find_look
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.backup import age
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.backup_timer import Timer
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.difference import archive_version
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import (
    aligned,
    join_names,
)

UNKNOWN = "unknown"
MANY = 20  # machines that a terminal shows one by one
WAITING = {"PENDING": "pending", "THROTTLED": "delayed after a crash"}

Table = tuple[str, tuple, list[tuple]]  # title, head, rows


def _seen(hostvars: Mapping, host: str, component: str) -> dict:
    return find_look(hostvars[host], component)


def _version(seen: dict) -> str:
    """Return the version of a component's own program, which is the first program that it needs."""
    for program in seen.get("wanted", {}).get("programs", [])[:1]:
        if "directory" in program:
            digits, name = (seen[what][program["directory"]] for what in ("archives", "archive_names"))
            return archive_version(f"archive {digits}", name)
        return seen["packages"].get(program["name"], "not installed")
    return (seen.get("answer") or {}).get("version") or UNKNOWN


def versions(groups: Mapping, hostvars: Mapping, component: str) -> str:
    """Return the one version of all members, or each with its members."""
    found: dict[str, list[str]] = {}
    for host in groups[component]:
        found.setdefault(_version(_seen(hostvars, host, component)), []).append(host)
    return ", ".join(
        found if len(found) == 1 else (f"{version} ({join_names(hosts)})" for version, hosts in found.items())
    )


def components(groups: Mapping, hostvars: Mapping, members: Mapping) -> list[tuple]:
    """Return version, leader and followers of each component."""
    rows = []
    for component in COMPONENTS:
        if not groups.get(component):
            continue
        answers = members.get(component)
        leaders = [host for host, answer in (answers or {}).items() if answer["mode"] in LEADING]
        others = [host for host, answer in (answers or {}).items() if answer["healthy"] and host not in leaders]
        # Agents follow the leading master, and clients follow nobody.
        leads = join_names(leaders) or ("none" if component in ENSEMBLES else "-")
        if answers is None and component in DAEMONS:
            leads, others = UNKNOWN, [UNKNOWN]
        rows.append((component, versions(groups, hostvars, component), leads, join_names(others) or "-"))
    return rows


def agents(state: Mapping) -> list[tuple]:
    """Return the use of each agent that the leading master knows."""
    tasks = Counter(task["agent_id"] for task in state["tasks"])  # a machine's former agent has the same name
    return [
        (
            agent["name"] if agent["active"] else f"{agent['name']} (inactive)",
            *(f"{agent['used'][name]:g} of {agent['has'][name]:g}" for name in AMOUNTS),
            tasks[agent["id"]],
        )
        for agent in sorted(state["agents"], key=lambda agent: agent["name"])
    ]


def _few_machines(rows: list[tuple]) -> list[tuple]:
    """Return a row for each machine. In a large cluster, running machines with the same role share a row, so that the others are seen."""
    alike = Counter((state, role) for _host, _address, state, role in rows)
    shared = [
        (state, role)
        for (state, role), count in alike.items()
        if state == "running" and len(rows) > MANY and count > MANY // 4
    ]
    return [row for row in rows if row[2:] not in shared] + [(f"{alike[kind]} machines", "-", *kind) for kind in shared]


def _few_agents(state: Mapping) -> list[tuple]:
    """Return a row for each agent. In a large cluster, the agents that take tasks share a row, with their sums."""
    active = [agent for agent in state["agents"] if agent["active"]]
    if len(active) <= MANY:
        return agents(state)
    ids = {agent["id"] for agent in active}
    sums = [{name: sum(agent[what][name] for agent in active) for name in AMOUNTS} for what in ("used", "has")]
    tasks = sum(task["agent_id"] in ids for task in state["tasks"])
    others = [agent for agent in state["agents"] if not agent["active"]]
    return [
        *agents({**state, "agents": others}),
        (f"{len(active)} agents", *(f"{sums[0][name]:g} of {sums[1][name]:g}" for name in AMOUNTS), tasks),
    ]


def _tasks(groups: Mapping, state: Mapping) -> str:
    """Return how many tasks are in which state. Only the Mesos master that leads knows them."""
    if not groups.get("mesos_master"):
        return f"{UNKNOWN}: the inventory has no Mesos master to query"
    if state.get("unasked"):
        return f"{UNKNOWN}: no machine could ask the Mesos masters"
    masters = state["members"].get("mesos_master", {}).values()
    if not any(answer["healthy"] and answer["mode"] in LEADING for answer in masters):
        return f"{UNKNOWN}: the Mesos masters have no leader. Existing tasks keep running"
    tasks = Counter(task["state"].removeprefix("TASK_").lower() for task in state["tasks"])
    return ", ".join(f"{count} {name}" for name, count in sorted(tasks.items())) or "none on any agent"


def _list_idle(state: Mapping) -> list[tuple[str, str]]:
    """Return facts about the tasks that Mesos does not know because they wait in the scheduler, and about drained agents."""
    found = []
    for answer in state["members"].get("aurora_scheduler", {}).values():
        waiting = answer.get("waiting", {})
        if counts := [f"{waiting[name]} {words}" for name, words in WAITING.items() if waiting.get(name)]:
            found.append(("Waiting", f"{', '.join(counts)}. See aurora job status JOB"))
    if drained := sorted(agent["name"] for agent in state["agents"] if agent.get("drained")):
        words = f"{join_names(drained)}. A drained agent gets no tasks until aurora.cluster.undrain"
        if busy := sorted({task["agent"] for task in state["tasks"]} & {*drained}):
            words += f". Tasks still run on {join_names(busy)}: aurora.cluster.drain finishes the drain"
        found.append(("Drained", words))
    return found


def certificates(groups: Mapping, hostvars: Mapping) -> list[dict]:
    """Return machine, path and expiry date of each deployed certificate, the earliest first."""
    found = {
        (end, host, path)
        for host in groups.get("aurora_cluster", [])
        for component in COMPONENTS
        for path, end in _seen(hostvars, host, component).get("certificates", {}).items()
    }
    return [
        {"machine": host, "path": path, "expires": f"{datetime.datetime.fromtimestamp(end, datetime.UTC):%F}"}
        for end, host, path in sorted(found)
    ]


def _first_expiry(found: list[dict]) -> str:
    first = found[0]
    days = (datetime.date.fromisoformat(first["expires"]) - datetime.datetime.now(datetime.UTC).date()).days
    when = f"expires on {first['expires']}, in {days} days" if days >= 0 else f"expired on {first['expires']}"
    return f"the first {when}: {first['path']} on {first['machine']}"


def name_values(groups: Mapping, hostvars: Mapping, rows: list[tuple], state: Mapping) -> dict:
    """Return the tables' values for scripts, which should not depend on the order of columns."""
    tasks = Counter(task["agent"] for task in state["tasks"])
    members = {}
    for name in filter(groups.get, COMPONENTS):
        answers = state["members"].get(name, {})
        leaders = [host for host, answer in answers.items() if answer["mode"] in LEADING]
        members[name] = {
            "versions": {host: _version(_seen(hostvars, host, name)) for host in groups[name]},
            "leaders": leaders,
            "followers": [host for host, answer in answers.items() if answer["healthy"] and host not in leaders],
        }
    return {
        "machines": {
            host: {"address": address, "state": runs, "components": role.split(",") if role else []}
            for host, address, role, runs in rows
        },
        "components": members,
        "agents": {agent["name"]: {**agent, "tasks": tasks[agent["name"]]} for agent in state["agents"]},
    }


def build_tables(
    groups: Mapping, hostvars: Mapping, machines: list[tuple], state: Mapping, routes: Mapping, changes: list[tuple]
) -> list[Table]:
    """Return the tables that have rows. changes: the rows of the plan."""
    tables: list[Table] = [
        (
            "Machines",
            ("MACHINE", "ADDRESS", "STATE", "ROLE"),
            [(host, address, runs, role.replace(",", ", ")) for host, address, role, runs in machines],
        ),
        ("Components", ("COMPONENT", "VERSION", "LEADER", "FOLLOWERS"), components(groups, hostvars, state["members"])),
        ("Agents", ("AGENT", "CPUS", "MEMORY (MB)", "DISK (MB)", "TASKS"), agents(state)),
        (
            "Routes",
            ("ROUTE", "ADDRESS", "JOB", "5XX IN 1 MIN", "MEDIAN TIME", "HEALTHY INSTANCES"),
            tabulate_routes(routes),
        ),
        ("What aurora.cluster.site would do", ("COMPONENT", "MACHINE", "PLAN", "WHY"), changes),
    ]
    return [table for table in tables if table[2]]


def format_tables(tables: list[Table], state: Mapping) -> list[str]:
    """Return the lines for a terminal, which shows what fits. The page shows everything."""
    lines = []
    for title, head, rows in tables:
        shown = _few_machines(rows) if title == "Machines" else _few_agents(state) if title == "Agents" else rows
        lines += [*aligned([head, *shown]), ""]
    return lines


def list_facts(
    groups: Mapping, state: Mapping, backup: str, timer: Timer | None, empty_routes: list[str], deployed: list[dict]
) -> list[tuple[str, str]]:
    """Return name and text of the lines below the tables. backup: the last one, or "". deployed: the certificates."""
    facts = [
        ("Tasks", _tasks(groups, state)),
        *_list_idle(state),
        ("Last backup", f"{age(backup)} old, {backup}" if backup else "none on the controller"),
    ]
    if timer:
        facts.append(("Backup timer", timer.problem or f"runs {timer.schedule}"))
    if state.get("framework") == UNKNOWN:
        facts.append(
            ("Framework", f"{UNKNOWN}: no master of this inventory shows whether Aurora's framework is active")
        )
    if empty_routes:
        facts.append(("Routes", f"no healthy instance, so requests get status 503: {', '.join(empty_routes)}"))
    if deployed:
        facts.append(("Certificates", _first_expiry(deployed)))
    return facts
