# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Exoscale, as the machines of a cluster are made there. What a provider is stands in clouds/provider.py."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._clouds import provider
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.provider import (
    FAILED,
    GONE,
    MOVING,
    OTHER,
    RUNNING,
    STOPPED,
    Machine,
)
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import names, rows, text
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.spread import (
    own_spread_rows,
    spread_groups,
    spread_name,
)
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.wishes import CLUSTER_TAG
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.access import KeyPair, SecurityGroup
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.client import from_options
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.errors import ExoscaleError
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.placement import (
    LARGEST_GROUP,
    AntiAffinity,
    Attachments,
)
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.rows import labels_of, reference, zones_of
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.wanted import Catalogue, Resolver

STATES = {
    "running": RUNNING,
    "stopped": STOPPED,
    "starting": MOVING,
    "stopping": MOVING,
    "migrating": MOVING,
    "error": FAILED,
    "destroying": GONE,
    "destroyed": GONE,
    "expunging": GONE,
}


class ExoscaleProvider(provider.Provider):
    tags_with_deployment = True

    def __init__(self, module, on_progress):
        super().__init__(module, on_progress)
        self.cluster = self.params["cluster"]
        self.client = from_options(self.params, module.log, self.params["job_timeout"])
        self._catalogue = Catalogue(self.client)
        self._keys = self._group = None
        # Anti-affinity groups by name.
        self._spread = {}
        # The Wanted machines by name.
        self._wanted = {}
        # The machines as they were last listed, by id.
        self._listed = {}

    def prepare(self):
        if wish := self.params["key_pair"]:
            keys = self.look_up("The key pair", lambda: self._catalogue.rows("list-ssh-keys"))
            self._keys = KeyPair(self.client, keys or [], wish, self.cluster)
        if wish := self.params["security_group"]:
            groups = self.look_up("The security group", lambda: self._catalogue.rows("list-security-groups"))
            self._group = SecurityGroup(self.client, groups or [], wish, self.cluster, self.on_progress)
        self._prepare_spread()
        groups = Attachments(self.client, "security group", self._groups_of, self.on_progress, deployed_into=True)
        networks = Attachments(self.client, "private network", self._networks_of, self.on_progress)
        parts = [self._keys, self._group, *self._spread.values(), groups, networks]
        self.parts = [part for part in parts if part]

    def _prepare_spread(self):
        """The anti-affinity groups that are wanted, or, when all is to go, those that the cluster has."""
        present = self.params["state"] == "present"
        wanted = {}
        for group in spread_groups(self.params) if present else []:
            names = [wish["name"] for wish in self.params["machines"] if group in wish["groups"]]
            wanted[spread_name(self.cluster, group)] = names
        if present and not wanted:
            return
        there = self.look_up("Anti-affinity groups", lambda: self._catalogue.rows("list-anti-affinity-groups")) or []
        own = own_spread_rows(there, self.cluster, wanted)
        for name in wanted or own:
            self._spread[name] = AntiAffinity(self.client, name, self.cluster, own.get(name), wanted.get(name, ()))

    def resolve(self, wishes):
        group = self._group.name if self._group else None
        zones = zones_of(self.client, self.params["zones"])
        resolver = Resolver(self._catalogue, self.cluster, self._keys.name if self._keys else None, group, zones)
        resolver.names(wishes)
        machines = []
        for wish in wishes:
            spread = [name for name, part in self._spread.items() if wish["name"] in part.wanted]
            machines.append(resolver.machine(wish, spread))
        resolver.check()
        self.result["templates"] = resolver.chosen
        self._wanted = {wanted.name: wanted for wanted in machines}
        return machines

    def _networks_of(self, name):
        """The rows of the private networks that a machine shall be in."""
        return self._wanted[name].wish["networks"] if name in self._wanted else []

    def _groups_of(self, name):
        """The rows of the security groups that a machine shall be in. Before it is made, the cluster's own has no id."""
        if name not in self._wanted:
            return []
        known = {row.get("name"): row for row in self._catalogue.rows("list-security-groups")}
        if self._group and self._group.row is not None:
            known[self._group.name] = self._group.row
        names = self._wanted[name].wish["security_groups"]
        return [known.get(group) or {"id": None, "name": group} for group in names]

    def obstacles(self, steps, machines):
        """Anti-affinity groups that the machines would not all fit into. One gets in when it is made, and only then."""
        going = {step.machine.id for step in steps if step.action == "destroy"}
        coming = {}
        for step in steps:
            for group in step.wanted.wish["affinity_groups"] if step.action == "deploy" else ():
                coming.setdefault(group, []).append(step.name)
        sizes = {group: len({*self._catalogue.members(group)} - going) for group in coming}
        return [
            f"{', '.join(names)}: anti-affinity group {group} would have {sizes[group] + len(names)} machines ({sizes[group]} existing), "
            f"but Exoscale allows at most {LARGEST_GROUP}. Assign fewer machines to this group"
            for group, names in coming.items()
            if sizes[group] + len(names) > LARGEST_GROUP
        ]

    def machines(self):
        found = []
        for zone in zones_of(self.client, self.params["zones"]):
            for row in self.client.list("list-instances", zone):
                if not isinstance(row, dict) or not row.get("id"):
                    raise ExoscaleError(
                        "list-instances",
                        f"the response for zone {zone} contains an instance without an ID",
                        "Run again.",
                    )
                found.append(self._machine(row, zone))
        self._listed = {machine.id: machine for machine in found}
        return found

    def _machine(self, row, zone):
        labels = labels_of(row)
        ours = labels.get(CLUSTER_TAG) == self.cluster
        address = text(row.get("public-ip"))
        keys = rows(row.get("ssh-keys")) or rows(row.get("ssh-key"))
        facts = {
            "state": text(row.get("state")) or "unknown",
            "zone": zone,
            # Looked up for the cluster's machines alone; nobody asks for the others.
            "offering": self._if_told(self._catalogue.offering_name, row) if ours else None,
            "template": self._if_told(self._template_name, row, zone) if ours else None,
            "key_pairs": names(keys),
            "security_groups": self._if_told(self._group_names, row) if ours else None,
            "affinity_groups": self._if_told(self._spread_of, row),
        }
        state = STATES.get(facts["state"].lower(), OTHER)
        return Machine(
            text(row.get("name")) or "", str(row["id"]), state, zone, labels, None, facts, address, address, row
        )

    def _if_told(self, ask, *arguments):
        """A fact that a key's role may keep from it, None then. An id that is none is refused as well."""
        try:
            return ask(*arguments)
        except ExoscaleError as error:
            if not error.refused:
                raise
            return None

    def _template_name(self, row, zone):
        template = reference(row, "template")
        if name := text(template.get("name")):
            return name
        known = {one.get("id"): one.get("name") for one in self._catalogue.templates(zone)}
        ident = text(template.get("id"))
        if ident and ident not in known:
            # An older build, which listings may leave out.
            return text(self.client.call("get-template", zone, id=ident).get("name"))
        return known.get(ident)

    def _group_names(self, row):
        known = {one.get("id"): one.get("name") for one in self._catalogue.rows("list-security-groups")}
        if self._group and self._group.row is not None:
            known[self._group.row["id"]] = self._group.name
        found = [
            text(group.get("name")) or known.get(text(group.get("id"))) for group in rows(row.get("security-groups"))
        ]
        return sorted(filter(None, found))

    def _spread_of(self, row):
        """Which of the wanted and the cluster's anti-affinity groups a machine was found in, None without any."""
        asked = {name for wanted in self._wanted.values() for name in wanted.wish["affinity_groups"]} | {*self._spread}
        return sorted(name for name in asked if row["id"] in self._catalogue.members(name)) if asked else None

    def deploy(self, wanted):
        wish = wanted.wish
        if wish["user_data"]:
            self.client.sent_user_data.add(wish["user_data"])
        params = {
            "name": wanted.name,
            "instance_type": {"id": wish["offering"]},
            "template": {"id": wish["template"]},
            "disk_size": wish["root_disk"],
            "labels": wanted.tags,
            "security_groups": self._ids("list-security-groups", wish["security_groups"], [self._group]),
            "anti_affinity_groups": self._ids(
                "list-anti-affinity-groups", wish["affinity_groups"], self._spread.values()
            ),
            "ssh_keys": [{"name": wish["key_pair"]}] if wish["key_pair"] else None,
            "user_data": wish["user_data"],
        }
        given = {name: value for name, value in params.items() if value}
        return self.client.start("create-instance", wanted.zone_id, **given)

    def _ids(self, operation, names, parts):
        """References to groups by name; those of `parts` may have been made by this run."""
        made = {part.name: part.row["id"] for part in parts if part}
        known = (
            {row.get("name"): row.get("id") for row in self._catalogue.rows(operation)}
            if set(names) - set(made)
            else {}
        )
        return [{"id": made.get(name) or known[name]} for name in names]

    def start(self, machine):
        return self.client.start("start-instance", machine.zone_id, id=machine.id)

    def destroy(self, machine):
        return self.client.start("delete-instance", machine.zone_id, id=machine.id)

    def tag(self, machine_id, remove, add):
        machine = self._listed[machine_id]
        # A map of labels replaces the one there is.
        labels = {**{key: value for key, value in machine.tags.items() if key not in remove}, **add}
        return [self.client.start("update-instance", machine.zone_id, id=machine_id, labels=labels)]

    def alive(self):
        self.client.call("list-zones")
