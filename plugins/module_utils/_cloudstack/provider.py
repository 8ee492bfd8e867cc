# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""CloudStack as the module for the machines of a cluster uses it."""

from __future__ import annotations

import re
from functools import partial

from ansible_collections.aurora.cluster.plugins.module_utils._clouds import provider
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import CloudError, find_one
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.provider import Machine
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import boolean, rows, text
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.spread import (
    own_spread_rows,
    spread_description,
    spread_groups,
    spread_name,
)
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.wishes import Lookup, cluster_mark
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.access import (
    AntiAffinity,
    KeyPair,
    SecurityGroup,
    affinity_rows,
)
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.client import CloudStackError, from_options
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.host import facts
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.listing import list_machines
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.public_access import NOT_WISHED, PublicAccess
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.templates import describe_foreign_origin
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.wanted import resolve_machines

NOT_OFFERED, NOT_PERMITTED = 432, 531
# Older and newer servers say this in the job, with the code of any failure.
NO_EXPUNGE = re.compile("expunge can be passed by admin|permission for expunging", re.IGNORECASE)
# What a deployment calls the disks that it makes, each with the number of the machine behind it.
ROOT_DISK, DATA_DISK = "ROOT-", "DATA-"
# The cloud's own grouping of machines begins so, given with the deployment: it marks those that were not yet tagged.
MARK = cluster_mark("")
STATES = {
    "running": provider.RUNNING,
    "stopped": provider.STOPPED,
    "error": provider.FAILED,
    **dict.fromkeys(("starting", "stopping", "migrating", "moving", "restoring"), provider.MOVING),
    **dict.fromkeys(("destroyed", "expunging", "expunged"), provider.GONE),
}


def machine_of(row):
    """A row of listVirtualMachines, read as the inventory reads it."""
    known = facts(row)
    group = known["instance_group"] or ""
    return Machine(
        name=known["name"] or known["displayname"] or "",
        id=known["id"] or "",
        state=STATES.get(known["state"], provider.OTHER),
        zone_id=known["zone_id"],
        tags=known["tags"],
        begun=group[len(MARK) :] if group.startswith(MARK) else None,
        facts={
            "state": text(row.get("state")),
            "zone": known["zone"],
            "offering": known["service_offering"],
            "template": known["template"],
            "key_pairs": known["key_pairs"],
            "security_groups": known["security_groups"],
            "affinity_groups": known["affinity_groups"] if "affinitygroup" in row else None,
            "networks": sorted({card["network"] for card in known["nics"] if card["network"]}),
            "cpus": known["cpus"],
            "memory": known["memory_mb"],
            "address": known["default_ipv4"],
        },
        address=known["default_ipv4"],
        public_address=known["public_ip"],
        row=row,
        protected=boolean(row.get("deleteprotection")) is True,
        recoverable=known["state"] == "destroyed",
    )


class CloudStackProvider(provider.Provider):
    def __init__(self, module, on_progress):
        super().__init__(module, on_progress)
        self.client = from_options(
            module.params, module.log, module.params["job_timeout"], warn=self.warnings.append, strict=True
        )
        self._expunge = module.params["expunge"]
        self._disks = None
        self.scope = {}
        self.keys = self.group = self.public = None

    def prepare(self):
        cluster, project = self.params["cluster"], self.params["project"]
        if project:
            known = [row for row in rows(self.client.list("listProjects")) if text(row.get("id"))]
            self.scope = {"projectid": find_one("project", project, known)["id"]}
        if wish := self.params["key_pair"]:
            make = partial(KeyPair, self.client, self.scope, wish, cluster)
            self.keys = self.look_up("The key pair", make)
        if wish := self.params["security_group"]:
            make = partial(SecurityGroup, self.client, self.scope, wish, cluster, self.on_progress)
            self.group = self.look_up("The security group", make)
        if self.group:
            self.group.hidden = self._hidden
        self.parts += filter(None, [self.keys, self.group])
        wish = self.params["public_access"]
        if not wish and self.params["state"] == "absent" and self.params["machines"] is None:
            wish = NOT_WISHED
        if wish:
            self.public = PublicAccess(self.client, self.scope, wish, cluster, self.on_progress)
            self.parts.append(self.public)
        self.spread = self._spread()
        self.parts += self.spread.values()

    def _spread(self):
        """The anti-affinity groups, by the group of the inventory that they are for, or else by their own names."""
        cluster, present = self.params["cluster"], self.params["state"] == "present"
        names = {spread_name(cluster, group): group for group in spread_groups(self.params)} if present else {}
        if not names if present else self.params["machines"] is not None:
            return {}
        there = self.look_up("Anti-affinity groups", self._affinity_rows) or []
        own = own_spread_rows(there, cluster, names)
        description = spread_description(cluster)
        return {
            names.get(name, name): AntiAffinity(
                self.client, self.scope, name, description, own.get(name), self.on_progress
            )
            for name in names or own
        }

    def _affinity_rows(self):
        try:
            return affinity_rows(self.client, self.scope)
        except CloudStackError as error:
            # A cloud that knows no such groups has none to remove.
            if self.params["state"] == "present" or error.code not in (NOT_OFFERED, NOT_PERMITTED):
                raise
            return []

    def _hidden(self):
        return [
            machine_of(row) for row in rows(self.client.list("listVirtualMachines", state="Destroyed", **self.scope))
        ]

    def resolve(self, wishes):
        return resolve_machines(self, wishes)

    def obstacles(self, steps, machines):
        return self._check_new_machines(steps) + self._find_taken_addresses(steps, machines)

    def _check_new_machines(self, steps):
        """What keeps new machines from being made. Of a machine that exists, it is only a warning."""
        refused, warned = Lookup(), Lookup()
        for step in [step for step in steps if step.wanted]:
            for refusal in step.wanted.wish["refusals"]:
                (refused if step.action == "deploy" else warned).problem(step.name, refusal)
            if step.machine and (
                origin := describe_foreign_origin(step.machine, step.wanted.wish["foreign_templates"])
            ):
                self.warnings.append(origin)
        self.warnings += [
            f"Keeping {text}" for text in warned.describe(" unchanged, but a new machine would be refused")
        ]
        return refused.describe()

    def _find_taken_addresses(self, steps, machines):
        taken = {
            (text(card.get("networkid")), text(card.get("ipaddress"))): machine
            for machine in machines
            for card in rows(machine.row.get("nic"))
        }
        wished = [
            (step.name, taken.get((text(step.wanted.wish["networks"][0].get("id")), step.wanted.facts["address"])))
            for step in steps
            if step.action == "deploy" and step.wanted.facts["address"] and step.wanted.wish["networks"]
        ]
        return [
            f"{name}: the requested IP address is already in use by {owner}. Use a different address"
            for name, owner in wished
            if owner
        ]

    def machines(self):
        listed = list_machines(self.client, **self.scope)
        return [machine_of(row) for row in rows(listed)]

    def deploy(self, wanted):
        wish = wanted.wish
        if wish["user_data"]:
            self.client.sent_user_data.add(wish["user_data"])
        params = {
            "name": wanted.name,
            "displayname": wanted.name,
            "zoneid": wanted.zone_id,
            "serviceofferingid": wish["offering"]["id"],
            "templateid": wish["template"]["id"],
            "group": cluster_mark(self.params["cluster"]),
            "networkids": [row["id"] for row in wish["networks"]],
            "securitygroupids": [row["id"] for row in wish["security_groups"]]
            + ([self.group.id] if wish["own_group"] else []),
            "affinitygroupids": [row["id"] for row in wish["affinity_groups"]] + [part.id for part in wish["spread"]],
            # Older clouds take one, and that by this name only.
            "keypair" if len(wish["key_pairs"]) == 1 else "keypairs": wish["key_pairs"],
            "userdata": wish["user_data"],
            "rootdisksize": wish["root_disk"],
            "ipaddress": wish["address"],
            **wish["data_disk"],
        }
        params = {
            name: ",".join(map(str, value)) if isinstance(value, list) else value
            for name, value in params.items()
            if value
        }
        if wish["size"]:
            params["details"] = [wish["size"]]
        return self.client.start("deployVirtualMachine", **params, **self.scope)

    def start(self, machine):
        return self.client.start("startVirtualMachine", id=machine.id)

    def destroy(self, machine):
        params = {"id": machine.id}
        if disks := self._data_disks(machine):
            params["volumeids"] = ",".join(disks)
        if not self._expunge:
            return self.client.start("destroyVirtualMachine", **params)
        try:
            job = self.client.start("destroyVirtualMachine", expunge=True, **params)
        except CloudStackError as error:
            if not self._may_not_expunge(error):
                raise
            return self.destroy(machine)
        job.otherwise = lambda error: self.destroy(machine) if self._may_not_expunge(error) else None
        return job

    def _may_not_expunge(self, error):
        """Whether an error says so. From then on, machines are destroyed only."""
        if error.code != NOT_PERMITTED and not NO_EXPUNGE.search(error.text):
            return False
        if self._expunge:
            self._expunge = False
            self.warnings.append(
                "This account is not allowed to expunge machines: destroyed machines will remain in the cloud, and their names "
                "cannot be reused until the cloud expunges them."
            )
        return True

    def _data_disks(self, machine):
        """The ids of the data disks that were made with a machine, which would stay and cost. Others are somebody's."""
        if self._disks is None:
            try:
                self._disks = rows(self.client.list("listVolumes", **self.scope))
            except CloudStackError as error:
                if not error.refused:
                    raise
                self.warnings.append(
                    f"Data disks of the destroyed machines may have been left behind in the cloud. {error}"
                )
                self._disks = []
        attached = {
            text(row.get("id")): f"{row.get('name')}-"
            for row in self._disks
            if machine.id and text(row.get("virtualmachineid")) == machine.id
        }
        # One that was made with another machine, and attached to this one later, has that one's number.
        made = tuple(name.replace(ROOT_DISK, DATA_DISK, 1) for name in attached.values() if name.startswith(ROOT_DISK))
        going = [identifier for identifier, name in attached.items() if name.startswith(made)]
        left = [
            str(row.get("name"))
            for row in self._disks
            if text(row.get("id")) in attached.keys() - {*going} and str(row.get("type")).upper() != "ROOT"
        ]
        if left:
            self.warnings.append(
                f"Keeping disks that were attached to {machine} but not created with it: {', '.join(sorted(left))}. They still incur charges: "
                "delete them manually if you no longer need them."
            )
        return going

    def tag(self, machine_id, remove, add):
        jobs = []
        if remove:
            jobs.append(self._tags("deleteTags", machine_id, remove))
            # A key can be given again once it is gone; the wait is short and there is one for all that changes.
            if isinstance(self.client.wait(jobs)[0], CloudError):
                return jobs
        if add:
            jobs.append(self._tags("createTags", machine_id, add))
        return jobs

    def _tags(self, command, machine_id, tags):
        pairs = [{"key": key, "value": value} for key, value in sorted(tags.items())]
        return self.client.start(command, resourceids=machine_id, resourcetype="UserVm", tags=pairs)

    def more(self, machine):
        address, port = self.public.ssh(machine) if self.public else (None, None)
        return {"ssh_address": address, "ssh_port": port}

    def alive(self):
        self.client.call("listZones")
