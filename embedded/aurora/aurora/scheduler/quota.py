# SPDX-License-Identifier: GPL-3.0-or-later
"""Quotas: what the production tasks of a role may use together, counted as the upstream scheduler does.

One thing differs: a role without a quota has no limit here.
"""

import collections
import math
import operator
import re
from collections.abc import Iterable
from typing import Any

from ..common.states import ACTIVE
from .configs import Config, is_production
from .tasks import Refused, check_shape, job_of, path_of
from .updates import GOING

Fields = dict[str, Any]
Amounts = tuple[float, ...]  # in the order of UNITS

UNITS = {"numCpus": ("CPU", "core(s)"), "ramMb": ("RAM", "MB"), "diskMb": ("Disk", "MB")}
NOTHING: Amounts = (0.0, 0, 0)
LIMITED = "prodShared"  # the only pool that a quota limits
COUNTED = ("tasks", "updates", "crons")  # tables
POOLS = (LIMITED, "prodDedicated", "nonProdShared", "nonProdDedicated")


def check(quota: Fields, role: str) -> None:
    """Raises Refused unless this is a quota as it is stored: {name in UNITS: amount}."""
    if not re.fullmatch(r"[\w.-]{1,200}", role, re.ASCII) or role in (".", ".."):  # which are no names of znodes
        raise Refused(f"Invalid role {role!r:.250}: only letters, digits, '_', '.' and '-' are allowed")
    if {*quota} != {*UNITS}:
        raise Refused(f"A quota must have exactly these resources: {', '.join(UNITS)}")
    for name, amount in quota.items():
        check_shape(amount, float if isinstance(amount, float) else int, name)
        if not 0 <= amount < math.inf:
            raise Refused(f"The quota's {name} must be a finite number and not negative, got {amount}")


def find_pool(config: Config) -> str:
    dedicated = any(constraint["name"] == "dedicated" for constraint in config["constraints"])
    return ("prod" if is_production(config) else "nonProd") + ("Dedicated" if dedicated else "Shared")


def measure_tasks(config: Config, instances: int = 1) -> Amounts:
    found = {name: amount for resource in reversed(config["resources"]) for name, amount in resource.items()}
    return tuple(found[name] * instances for name in UNITS)


def count_tasks(config: Config, instances: int, pool: str) -> Amounts:
    return measure_tasks(config, instances) if find_pool(config) == pool else NOTHING


def add_amounts(parts: Iterable[Amounts]) -> Amounts:
    """One by one, as upstream does: sum() would correct rounding errors that decide there."""
    total = NOTHING
    for part in parts:
        total = tuple(map(operator.add, total, part))
    return total


def take_larger(one: Amounts, other: Amounts) -> Amounts:
    return tuple(map(max, one, other))


def count_update(update: Fields, pool: str) -> Amounts:
    """Return the larger of what the instances that it touches had, and will have."""
    old = add_amounts(count_tasks(config, len(instances), pool) for instances, config in update["before"])
    return take_larger(old, count_tasks(update["config"], len(update["instances"]) - len(update["remove"]), pool))


def describe_excess(needed: Amounts, quota: Fields) -> str:
    """Return the amounts that are above the quota, or an empty string. There is no tolerance, so they are shown in full."""
    pairs = zip(UNITS.items(), needed, strict=True)
    return ", ".join(
        f"{title} {need} of {quota[name]} {unit}" for (name, (title, unit)), need in pairs if need > quota[name]
    )


class Quotas:
    def __init__(self, store: Any) -> None:
        self.store, self.known = store, store.tables["quotas"]
        self.reserved: dict[str, tuple[Config, int]] = {}  # path -> the tasks of a job that is being created

    def count_uses(self, roles: Iterable[str]) -> dict[str, Amounts]:
        """Return what each role uses of its quota, in one pass through the tables."""
        shares: dict[str, Fields] = {role: {name: {} for name in COUNTED} for role in roles}
        for name in COUNTED:
            for key, row in self.store.tables[name].items():
                role = job_of(row)["role"] if name == "tasks" else key.partition("/")[0]
                if role in shares:
                    shares[role][name][key] = row
        return {role: self.count_use(role, share=share) for role, share in shares.items()}

    def count_use(
        self, role: str, pool: str = LIMITED, begun: Fields | None = None, share: Fields | None = None
    ) -> Amounts:
        """Return what a role uses of a pool; begun: with this update too; share: the role's rows of the tables."""
        tables, own = share or self.store.tables, f"{role}/"
        updates = {path: u for path, u in tables["updates"].items() if path.startswith(own) and u["status"] in GOING}
        updates |= {path_of(begun["job"]): begun} if begun else {}
        touched = {(path, instance) for path, update in updates.items() for instance in update["instances"]}
        templates = {path: template for path, template in tables["crons"].items() if path.startswith(own)}
        parts, runs = list[Amounts](), collections.defaultdict[str, list[Amounts]](list)
        for task in tables["tasks"].values():
            if task["status"] not in ACTIVE or job_of(task)["role"] != role:
                continue
            path, assigned = path_of(job_of(task)), task["assignedTask"]
            if path in templates:
                runs[path].append(count_tasks(assigned["task"], 1, pool))
            elif path not in self.reserved and (path, assigned["instanceId"]) not in touched:
                parts.append(count_tasks(assigned["task"], 1, pool))
        parts += [count_tasks(*job, pool) for path, job in self.reserved.items() if path.startswith(own)]
        parts.append(add_amounts(count_update(update, pool) for update in updates.values()))
        crons = [
            take_larger(count_tasks(template["taskConfig"], template["instanceCount"], pool), add_amounts(runs[path]))
            for path, template in templates.items()
        ]
        return add_amounts([*parts, add_amounts(crons)])

    def set_quota(self, role: str, resources: list[Fields]) -> None:
        quota = {name: amount for resource in resources for name, amount in resource.items()}
        check(quota, role)
        if excess := describe_excess(self.count_use(role), quota):
            raise Refused(f"The quota is less than what the production jobs of {role} use: {excess}")
        self.store.put(role, quota, "quotas")

    def check_growth(self, role: str, more: Amounts, begun: Fields | None = None) -> None:
        if role not in self.known:
            return
        if excess := describe_excess(add_amounts([self.count_use(role, begun=begun), more]), self.known[role]):
            raise Refused(
                f"Insufficient resource quota: the production jobs of {role} would use {excess}. "
                "Use fewer resources, or have the quota raised with `aurora-admin set_quota`"
            )

    def check_instances(self, config: Config, instances: int) -> None:
        if find_pool(config) == LIMITED:
            self.check_growth(config["job"]["role"], measure_tasks(config, instances))

    def check_update(self, update: Fields) -> None:
        if find_pool(update["config"]) == LIMITED and update["instances"] != update["remove"]:
            self.check_growth(update["job"]["role"], NOTHING, update)

    def check_template(self, new: Fields, old: Fields | None) -> None:
        """As upstream, this also checks a template for dedicated agents, and subtracts an old template that did not count."""
        if is_production(new["taskConfig"]):
            freed = measure_tasks(old["taskConfig"], old["instanceCount"]) if old else NOTHING
            more = map(operator.sub, measure_tasks(new["taskConfig"], new["instanceCount"]), freed)
            self.check_growth(new["key"]["role"], tuple(more))
