# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Where the machines of a cluster are: apart from each other, in private networks and in security groups."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._clouds import spread
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import CloudError, Problems
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.provider import RUNNING, STOPPED, Part
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import rows, text

# By the vendor's documentation of anti-affinity groups.
LARGEST_GROUP = 8


class AntiAffinity(spread.AntiAffinity):
    """A machine gets into the group when it is made, and only then.

    `wanted` are the names of the machines that are to be in it.
    """

    def __init__(self, client, name, cluster, row, wanted=()):
        super().__init__(name, spread.spread_description(cluster), row)
        self._client = client
        self.wanted = wanted

    def check(self):
        if len(self.wanted) > LARGEST_GROUP:
            raise Problems(
                [
                    f"spread: anti-affinity group {self.name} would have {len(self.wanted)} machines, but Exoscale allows at most {LARGEST_GROUP}. "
                    "Remove the inventory group from `spread` and list your own anti-affinity groups in `affinity_groups`."
                ]
            )

    def create(self):
        ident = self._client.carry_out(
            "create-anti-affinity-group", label=self.label, name=self.name, description=self.description
        )
        return {"id": ident, "name": self.name}

    def delete(self):
        self._client.carry_out("delete-anti-affinity-group", label=self.label, id=self.row["id"])


class Attachments(Part):
    """The private networks, or the security groups, that machines are attached to. Those that nobody asked for stay.

    `kind` is "private network" or "security group". `wanted` is a function from the name of a machine to the rows, with `id`
    and `name`, of those it shall be in; one that is not made yet has the id None. `deployed_into` says that a deployment
    names them, so that only machines that exist are left to attach.
    """

    def __init__(self, client, kind, wanted, on_progress, deployed_into=False):
        super().__init__(f"{kind}s")
        self._client = client
        self._kind = kind
        self._wanted = wanted
        self._on_progress = on_progress
        self._deployed_into = deployed_into

    @property
    def _word(self):
        """The kind as the API spells it."""
        return self._kind.replace(" ", "-")

    def _missing(self, name, machine):
        """What a machine, or one that is to be made (None), is not in yet."""
        listed = (machine.row.get(f"{self._word}s") if machine else None) or []
        if not isinstance(listed, list):
            # Nobody knows what it is in.
            return []
        # One that is told without its id is known by its name.
        there = {text(one.get("id")) or text(one.get("name")) for one in rows(listed)}
        return [row for row in self._wanted(name) if not {row["id"], row["name"]} & there]

    def change(self, plan):
        missing = {
            step.name: self._missing(step.name, step.machine if step.action in ("start", "keep") else None)
            for step in plan.steps
            if step.action in ("start", "keep") or (step.action == "deploy" and not self._deployed_into)
        }
        after = {name: f"attached to {', '.join(names_of_rows(rows))}" for name, rows in missing.items() if rows}
        return (dict.fromkeys(after, "not attached"), after) if after else None

    def finish(self, machines):
        jobs = []
        for machine in machines:
            if machine.state not in (RUNNING, STOPPED):
                continue
            for row in self._missing(machine.name, machine):
                job = self._client.start(
                    f"attach-instance-to-{self._word}", machine.zone_id, id=row["id"], instance={"id": machine.id}
                )
                job.label = f"attachment of {machine.name} to {self._kind} {row['name']}"
                jobs.append(job)
        results = self._client.wait(jobs, self._on_progress)
        failed = [
            f"{job.label}: {result}"
            for job, result in zip(jobs, results, strict=False)
            if isinstance(result, CloudError)
        ]
        if failed:
            raise CloudError(None, f"could not complete {'; '.join(failed)}")


def names_of_rows(networks):
    return sorted(str(row.get("name")) for row in networks)
