# SPDX-License-Identifier: GPL-3.0-or-later
"""What fits where: a task's constraints and resources against what an agent offers."""

import random

from .maintenance import CLOSED

STARTING_AT_ONCE = 10  # executors of one agent; more would keep each other from registering with it in time
SCALARS = {"cpus": "numCpus", "mem": "ramMb", "disk": "diskMb"}
TITLES = {"cpus": "CPU", "mem": "RAM"}  # as upstream


def wanted(config):
    """A task's {cpus, mem, disk} and the names of its ports, from its list of resources."""
    values = {kind: next((r[name] for r in config["resources"] if name in r), 0) for kind, name in SCALARS.items()}
    return values, [r["namedPort"] for r in config["resources"] if "namedPort" in r]


class Offer:
    """One agent's offer, from which tasks take their parts."""

    def __init__(self, offer, starting=0):
        self.mode = "NONE"  # of maintenance
        self.starting = starting  # executors that this agent has been told of and that have not reported yet
        self.id, self.agent_id, self.hostname, self.launches = offer["id"], offer["agent_id"], offer["hostname"], []
        self.attributes = {"host": [self.hostname]}  # agents need no attribute of this name
        for attribute in offer.get("attributes", []):
            for kind, form in (("text", "{}"), ("scalar", "{:.15g}")):  # upstream passes over ranges and sets too
                if kind in attribute:
                    self.attributes.setdefault(attribute["name"], []).append(form.format(attribute[kind]["value"]))
        usable = [r for r in offer["resources"] if "revocable" not in r and "disk" not in r]
        self.left = {r["name"]: r["scalar"]["value"] for r in usable if r["type"] == "SCALAR"}
        spans = [span for r in usable if r["name"] == "ports" for span in r["ranges"]["range"]]
        self.ports = [number for span in spans for number in range(span["begin"], span["end"] + 1)]

    def vetoes(self, constraints, values, ports, peers=()):
        """Why a task with these constraints, that needs these values and so many ports, cannot run here; peers are
        the attributes of the agents that run other tasks of its job. People write the number 2 as 2, upstream as 2.0."""
        reasons = []
        for item in constraints:
            kind, have = item["constraint"].get("value"), self.attributes.get(item["name"], [])
            if limit := item["constraint"].get("limit"):
                like = sum(not {*have}.isdisjoint(peer.get(item["name"], [])) for peer in peers)
                reasons += [f"Limit not satisfied: {item['name']}"] if not have or like >= limit["limit"] else []
            elif not kind or any({v, v + ".0" * v.isdigit()} & {*kind["values"]} for v in have) == kind["negated"]:
                reasons.append(f"Constraint not satisfied: {item['name']}")
        if "dedicated" in self.attributes and not any(item["name"] == "dedicated" for item in constraints):
            reasons.append("Host is dedicated")
        if self.mode in CLOSED:
            reasons.append("Host is in maintenance")
        if self.starting >= STARTING_AT_ONCE:
            reasons.append(f"Host is busy starting {self.starting} other tasks")
        left = {**self.left, "ports": len(self.ports)}
        needed = {**values, "ports": ports}
        return reasons + [f"Insufficient: {TITLES.get(n, n)}" for n, v in needed.items() if v > left.get(n, 0) + 1e-6]

    def take(self, values, ports=0):
        """(Mesos resources of these values and so many ports, the ports' numbers)."""
        for name, value in values.items():
            self.left[name] -= value
        numbers = random.sample(self.ports, ports)  # so that one just given back is not used again at once
        self.ports = [port for port in self.ports if port not in numbers] if numbers else self.ports
        taken = [{"name": n, "type": "SCALAR", "scalar": {"value": v}} for n, v in values.items() if v]
        if numbers:
            ranges = [{"begin": number, "end": number} for number in numbers]
            taken.append({"name": "ports", "type": "RANGES", "ranges": {"range": ranges}})
        return taken, numbers
