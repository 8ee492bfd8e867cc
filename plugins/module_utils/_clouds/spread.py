# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Machines that are kept apart, each on a hypervisor of its own, so that the loss of one hypervisor is that of one machine."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import Problems
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.provider import GONE, Removable
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.wishes import cluster_mark


def spread_groups(params):
    """Those of the groups of the option `spread` that at least two of the wanted machines are in."""
    wishes = params["machines"] or []
    return [group for group in params["spread"] if sum(group in wish["groups"] for wish in wishes) > 1]


def spread_name(cluster, group):
    return f"{cluster_mark(cluster)}-{group}"


def spread_description(cluster):
    """By this, and the beginning of its name, an anti-affinity group is told to be the cluster's."""
    return f"aurora.cluster {cluster}"


def own_spread_rows(rows, cluster, wanted):
    """Return name -> row of the cloud's anti-affinity groups, maps with `name` and `description`, that this cluster made.

    Raises Problems if a group of somebody else has a wanted name.
    """
    own = {
        row["name"]: row
        for row in rows
        if str(row.get("name")).startswith(f"{cluster_mark(cluster)}-")
        and row.get("description") == spread_description(cluster)
    }
    if taken := sorted({*wanted} & {row.get("name") for row in rows} - own.keys()):
        raise Problems(
            [
                f"spread: anti-affinity group {taken[0]} already exists and does not belong to this cluster. Rename or delete that group."
            ]
        )
    return own


class AntiAffinity(Removable):
    """The cloud's anti-affinity group `name`. `row` is the cloud's, None if there is none.

    A subclass brings `create()`, which returns the row of a new group, `delete()`, both raising CloudError, and
    `in_use(error)`.
    """

    def __init__(self, name, description, row):
        super().__init__(f"anti-affinity group {name}")
        self.name = name
        self.description = description
        self.row = row

    def create(self):
        raise NotImplementedError

    def change(self, plan):
        return ("absent", "present") if self.row is None else None

    def prepare(self):
        if self.row is None:
            self.row = self.create()

    def removal(self, going, staying, whole=True):
        users = [
            machine
            for machine in staying
            if machine.state != GONE and self.name in (machine.facts.get("affinity_groups") or [])
        ]
        return None if self.is_used(users) else "present"
