# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""CloudStack as the module for the machines of a cluster uses it."""

from __future__ import annotations

from functools import partial

from ansible_collections.aurora.cluster.plugins.module_utils._clouds import provider
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import CloudError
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
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.client import (
    CloudStackError,
    Job,
    from_options,
)
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.destruction import Destruction
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.host import facts
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.instance_group import InstanceGroup
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.listing import find_scope, list_machines
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.names import Names
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.public_access import NOT_WISHED, PublicAccess
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.templates import describe_foreign_origin
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.unstarted import (
    describe_other_root_disk,
    has_blank_disks,
    needs_offering,
)
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.wanted import resolve_machines

NOT_OFFERED, NOT_PERMITTED = 432, 531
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
    unstarted_advice = "You can still change its offering. For other changes, use a different name and set `purge`."

    def __init__(self, module, on_progress):
        super().__init__(module, on_progress)
        self.client = from_options(
            module.params, module.log, module.params["job_timeout"], warn=self.warnings.append, strict=True
        )
        self.scope = {}
        self.keys = self.group = self.public = None
        self._disks: list[dict] = []  # listed only if a machine is stopped

    def prepare(self):
        cluster = self.params["cluster"]
        self.scope = find_scope(self.client, self.params["project"])
        self._destruction = Destruction(self.client, self.scope, self.params["expunge"], self.warnings)
        if wish := self.params["key_pair"]:
            make = partial(KeyPair, self.client, self.scope, wish, cluster)
            self.keys = self.look_up("The key pair", make)
        if wish := self.params["security_group"]:
            make = partial(SecurityGroup, self.client, self.scope, wish, cluster, self.on_progress)
            self.group = self.look_up("The security group", make)
        if self.group:
            self.group.hidden = self._hidden
            self.group.expunges = self._destruction.expunges
        self.parts += filter(None, [self.keys, self.group])
        wish = self.params["public_access"]
        public = PublicAccess(self.client, self.scope, wish or NOT_WISHED, cluster, self.on_progress)
        self.public = public if wish else None
        self.parts += [Names(self.client), public, InstanceGroup(self.client, self.scope, cluster)]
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
            is_sized_now = step.action == "deploy" or needs_offering(step.machine, step.wanted)
            for refusal in step.wanted.wish["refusals"]:
                (refused if is_sized_now else warned).problem(step.name, refusal)
            if step.machine and (
                origin := describe_foreign_origin(step.machine, step.wanted.wish["foreign_templates"])
            ):
                self.warnings.append(origin)
            if step.machine and (disk := describe_other_root_disk(step.machine, step.wanted, self._disks)):
                self.warnings.append(disk)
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
        params.update(self.scope)
        if not self.client.may_start:
            return self.client.start("deployVirtualMachine", **params)
        # A deployment that fails to start leaves the state Error, in which a machine cannot give up its name.
        otherwise = partial(self._deploy_without_startvm, params)
        job = self.client.start_or(otherwise, "deployVirtualMachine", startvm=False, **params)
        return self.client.chain(job, lambda row: self._start_new(machine_of({"id": job.resource, **row})))

    def _deploy_without_startvm(self, params: dict, error: CloudStackError) -> Job | None:
        refused = error.refused and "startvm" in error.text.lower()
        return self.client.start("deployVirtualMachine", **params) if refused else None

    def _start_new(self, machine: Machine) -> Job | None:
        """A cloud may ignore startvm."""
        return self.start(machine) if machine.id and machine.state != provider.RUNNING else None

    def find_unstarted(self, stopped: list[Machine]) -> set[str]:
        try:
            self._disks = rows(self.client.list("listVolumes", **self.scope))
        except CloudStackError as error:
            if not error.refused:
                raise
            names = ", ".join(sorted(map(str, stopped)))
            self.warnings.append(
                f"Cannot tell whether {names} ever ran, so offerings and known host keys stay. {error}"
            )
            return set()
        return {machine.id for machine in stopped if has_blank_disks(machine, self._disks)}

    def start_first(self, machine: Machine, wanted: provider.Wanted) -> Job:
        if needs_offering(machine, wanted):
            params = {"id": machine.id, "serviceofferingid": wanted.wish["offering"]["id"]}
            if wanted.wish["size"]:
                params["details"] = [wanted.wish["size"]]
            self.client.call("changeServiceForVirtualMachine", **params)
        return self.start(machine)

    def start(self, machine):
        return self.client.start("startVirtualMachine", id=machine.id)

    def destroy(self, machine):
        return self._destruction.destroy(machine)

    def look_for_remains(self, going: list[Machine], whole: bool) -> None:
        if whole:
            self._destruction.find_earlier_remains()
        if self.module.check_mode:
            self._destruction.foresee(going)

    def warn_of_remains(self) -> None:
        self._destruction.warn_of_remains()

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
