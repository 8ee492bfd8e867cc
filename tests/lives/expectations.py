# SPDX-License-Identifier: GPL-3.0-or-later
"""What must hold after each boot, without a run."""

from __future__ import annotations

import json

from outages import truth
from outages.cluster import Failed, require

from . import jobs
from .birth import SEEN_BY_OWN_UNIT
from .life import MACHINE, Life

# These must be open at the machine's own address.
PORTS = (2181, 5050, 5051, 8081, 8443, 9090)


def list_agents(life: Life) -> list[str]:
    agents = json.loads(truth.fetch(life, MACHINE, 5050, "/slaves")[1])["slaves"]
    return [agent["id"] for agent in agents if agent["active"]]


def find_wrong_agent(life: Life) -> str:
    try:
        agents = list_agents(life)
    except truth.NO_ANSWER as error:
        return f"the master does not answer: {error!r}"
    return "" if agents == [life.agent] else f"the agent was {life.agent}, and the master has {agents}"


def list_cycles(console: str) -> list[str]:
    """Return the ordering cycles of the last boot. In a container, systemd's first messages reach only the console."""
    last_boot = console.rpartition("running in system mode")[2]
    return [line for line in last_boot.splitlines() if "ordering cycle" in line]


def check_boot(life: Life) -> None:
    life.wait_for("systemctl is-system-running | grep -Ex 'running|degraded'", "during the boot")
    life.shell("journalctl --boot >/run/boot.log; ! grep 'ordering cycle' /run/boot.log")
    console = life.scenario.state / "machines" / MACHINE / "output.log"
    if cycles := list_cycles(console.read_text(errors="replace")):
        raise Failed(cycles[0])
    life.shell(f"grep {MACHINE} /etc/hosts")
    # After an upgrade, cloud-init erases the names a second time, and nothing orders that before the operator's unit.
    if life.find_failure("grep -x 'VERSION_CODENAME=trixie' /etc/os-release"):
        life.shell(f"grep {MACHINE} {SEEN_BY_OWN_UNIT}")


def check_addresses(life: Life) -> None:
    address = life.scenario.addresses[MACHINE]
    for port in PORTS:
        life.wait_for(f"ss -Hltn sport = {port} | grep .", "after the boot")
        life.shell(f"ss -Hltn sport = {port} | grep -F {address} || {{ ss -ltn; false; }}")


def check_daemons(life: Life) -> None:
    check_addresses(life)
    require(lambda: find_wrong_agent(life), "after the boot")
    require(lambda: truth.find_route_problem(life, MACHINE), "after the boot")
    require(lambda: jobs.find_lost_jobs(life), "after the boot")


def check_machine(life: Life) -> None:
    check_boot(life)
    check_daemons(life)
    status = life.try_play("status")
    if status.status or "example is healthy" not in status.said:
        raise Failed(f"the machine works, but status ends with {status.status}: {status.said[-1500:]}")
