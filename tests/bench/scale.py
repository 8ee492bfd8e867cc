# SPDX-License-Identifier: GPL-3.0-or-later
"""How the work grows with the size of a cluster that has everything switched on, beside the goals.

    python tests/bench/scale.py [--agents 100 1000]

It needs root, and no machines. With other numbers of agents, it writes no page.
With one number, as in --agents 100, it takes a few minutes, and prints only the ratios of an unchanged `site` and of `hosts_file`.
To compare with an earlier release, copy tests/bench over a checkout of that release, and run the same command there.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import statistics
import tempfile
from pathlib import Path
from typing import NamedTuple

import _programs
from _fleet import Cost, Fleet, leave_network
from _page import format_table, write_section

AGENTS = [100, 1000]
EMPTY, SITE, ADDED = "An empty task, `ping`", "`site` without changes", "`site --limit` for one new agent"
ROUTE = "`site` for a change of only the routes"
UNCHANGING = {
    EMPTY: "ping.yml",
    SITE: "aurora.cluster.site",
    "`plan`": "aurora.cluster.plan",
    "`status`": "aurora.cluster.status",
}
PINGS = {SITE: 3, "`plan`": 6, "`status`": 8}  # the goals for each agent, in empty tasks
NO_FIREWALL = json.dumps({"firewall_enabled": False, "firewall_team_cidrs": [], "firewall_admin_cidrs": []})
FINAL_CHECK = "component_units"  # the module with which every run that changes something ends, on every machine
SECTION = """The cluster has `tls`, the firewall, monitoring, a TCP route, and 50 job roles with a generated password each.
The times are processor time of the controller.

{table}

- One simulated agent answers for all. So the figures leave out the machines' work, the network and the program `ssh`.
- **Each agent** is the time beyond that of a cluster with one agent, divided by the further agents.
- **Memory** is that of the largest process, with {many:,} agents and 20 `forks`.
- The empty task is what Ansible itself takes to ask a machine. It loads none of the collection's filters.
"""

Costs = dict[str, Cost]  # by operation


class Figure(NamedTuple):
    title: str
    value: float
    goal: float  # at most

    def format_row(self) -> tuple[str, ...]:
        return self.title, f"{self.value:.2f}", f"≤ {self.goal:g}", "met" if self.value <= self.goal else "**missed**"


def count_calls(fleet: Fleet, unchanged: Cost, route: Cost) -> list[Figure]:
    without = fleet.measure_unchanged("aurora.cluster.site", "-e", NO_FIREWALL)
    more = route.calls - unchanged.calls
    checks = more.pop(FINAL_CHECK, 0)
    besides = f"besides {unchanged.calls.total()} for the plan and {checks} for the final check"
    return [
        Figure(
            "Calls of a run without changes, with ÷ without the firewall", unchanged.all_calls / without.all_calls, 1
        ),
        Figure(f"Calls to each agent to write a new route, {besides}", more.total(), 1),
    ]


def measure_fleet(fleet: Fleet, agents: int, with_calls: bool) -> tuple[Costs, list[Figure]]:
    if agents > 1:
        fleet.grow(agents)
    costs = {title: fleet.measure_unchanged(playbook) for title, playbook in UNCHANGING.items()}
    costs[ROUTE] = fleet.add_route()
    figures = count_calls(fleet, costs[SITE], costs[ROUTE]) if with_calls else []
    costs[ADDED] = fleet.add_agent()
    for title, cost in costs.items():
        print(f"{agents} agents, {title}: {cost.seconds:.1f} s, {cost.memory:.0f} MB, {dict(cost.calls)}", flush=True)
    return costs, figures


def measure_hosts_file() -> list[Figure]:
    with tempfile.TemporaryDirectory() as directory:
        growth, whole, brief = _programs.compare_hosts_files(Path(directory))
    return [
        Figure("`hosts_file` without a change and without `brief`, 20,000 ÷ 10,000 entries", growth, 2),
        Figure("`hosts_file` without a change and without `brief`, 10,000 entries ÷ `blockinfile`", whole, 1.3),
        Figure("The same with `brief`", brief, 1.3),
    ]


def measure_programs() -> list[Figure]:
    with tempfile.TemporaryDirectory() as directory:
        connections = _programs.count_log_connections(Path(directory))
    front_page = _programs.time_front_page(100) / _programs.time_front_page(10)
    return [
        Figure("Connections of `task logs` ÷ instances", connections, 1),
        Figure("The embedded scheduler's front page, 100 roles and 10,000 tasks ÷ a tenth of both", front_page, 12),
        *measure_hosts_file(),
    ]


def compare_sizes(costs: dict[int, Costs], few: int, many: int) -> tuple[str, list[Figure]]:
    """Return the table of the operations, and their figures. A run's fixed cost would make each ratio look better."""
    rows, figures = [], []
    ping = (costs[many][EMPTY].seconds - costs[1][EMPTY].seconds) / (many - 1)
    for title, fixed in costs[1].items():
        small, large = ((costs[size][title].seconds - fixed.seconds) / (size - 1) for size in (few, many))
        totals = [f"{costs[size][title].seconds:.0f} s" for size in (1, few, many)]
        rows.append((title, *totals, f"{large:.2f} s", f"{large / small:.2f}", f"{costs[many][title].memory:.0f} MB"))
        if title in PINGS:
            figures.append(Figure(f"{title}: time for each agent ÷ one `ping`", large / ping, PINGS[title]))
        if title != EMPTY:
            figures.append(Figure(f"{title}: time for each agent, among {many:,} ÷ among {few}", large / small, 1.3))
    memory = max(cost.memory for cost in costs[many].values())
    figures.append(Figure(f"MB of the controller's largest process, with {many:,} agents", memory, 250))
    head = ("Operation", "1 agent", str(few), f"{many:,}", f"Each agent of {many:,}", f"÷ each of {few}", "Memory")
    return format_table(head, rows), figures


def time_unchanged(fleet: Fleet) -> list[float]:
    """Return the seconds of `ping` and of `site`, each the median of three."""
    rounds = [[fleet.measure_unchanged(UNCHANGING[title]).seconds for title in (EMPTY, SITE)] for _round in range(3)]
    ping, site = map(statistics.median, zip(*rounds, strict=True))
    print(f"{len(fleet.copies) + 1} agents: `ping` {ping:.1f} s, `site` {site:.1f} s", flush=True)
    return [ping, site]


def measure_site(agents: int) -> Figure:
    with contextlib.closing(Fleet(spares=0)) as fleet:
        fleet.deploy()
        one = time_unchanged(fleet)
        fleet.grow(agents)
        ping, site = (seconds - fixed for seconds, fixed in zip(time_unchanged(fleet), one, strict=True))
    return Figure(f"{SITE}: time for each agent among {agents} ÷ one `ping`", site / ping, PINGS[SITE])


def format_figures(figures: list[Figure]) -> str:
    return format_table(("Figure", "Measured", "Goal", "Result"), [figure.format_row() for figure in figures])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--agents", type=int, nargs="+", default=AGENTS)
    sizes = parser.parse_args().agents
    if len(sizes) > 2 or sizes[0] < 2 or sizes != sorted(set(sizes)):
        parser.error("--agents needs one number above 1, or two rising numbers")
    leave_network()
    if len(sizes) == 1:
        print(format_figures([measure_site(sizes[0]), *measure_hosts_file()]))
        return
    few, many = sizes
    costs, calls = {}, []
    with contextlib.closing(Fleet(spares=3)) as fleet:
        fleet.deploy()
        for agents in (1, few, many):
            costs[agents], counted = measure_fleet(fleet, agents, with_calls=agents == few)
            calls += counted
    table, figures = compare_sizes(costs, few, many)
    # The programs come last, because a child's peak memory begins at that of this process.
    goals = format_figures([*figures, *calls, *measure_programs()])
    if [few, many] != AGENTS:
        print(table, goals, sep="\n\n")
        return
    write_section("Many agents", __file__, SECTION.format(table=table, many=many))
    write_section("Growth", __file__, goals)


if __name__ == "__main__":
    main()
