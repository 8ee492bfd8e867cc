# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""From the names in a wish for machines to the ids that Exoscale knows; all that is wrong is found at once."""

from __future__ import annotations

import re

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import find_all
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.hosts import roles_of
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.provider import Wanted
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import integer, rows, text
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.wishes import Lookup, encoded_user_data
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.rows import labels_of, reference

# What create-instance takes, by the API's description.
USER_DATA_LIMIT = 32768
SMALLEST_DISK, LARGEST_DISK = 10, 51200
# What the vendor's own command line tool takes when nobody says a size.
USUAL_DISK = 50
MIB, GIB = 1024**2, 1024**3
# By the vendor's page on labels.
LABEL = re.compile(r"(?!\d)[A-Za-z0-9*+!_?-]{0,128}")


def _is_named(row):
    """Whether a row can be asked for: by its id, or a key pair by its name."""
    return (
        isinstance(row, dict)
        and isinstance(row.get("id", row.get("name")), str)
        and isinstance(row.get("name", ""), str)
    )


class Catalogue:
    """What Exoscale offers, each listing fetched once."""

    def __init__(self, client):
        self._client = client
        self._lists = {}

    def rows(self, operation, zone=None, **params):
        known = (operation, zone, *params.values())
        if known not in self._lists:
            rows = self._client.list(operation, zone, **params)
            self._lists[known] = [row for row in rows if _is_named(row)]
        return self._lists[known]

    def zones(self):
        return [{"id": row["name"], "name": row["name"]} for row in self._client.zones()]

    def labels(self, zones):
        """The labels that machines carry, as pairs. What one has, Exoscale takes."""
        if "labels" not in self._lists:
            listed = [row for zone in zones for row in rows(self._client.list("list-instances", zone))]
            self._lists["labels"] = {pair for row in listed for pair in labels_of(row).items()}
        return self._lists["labels"]

    def members(self, name):
        """The ids of the instances that an anti-affinity group had when the run began. No listing tells them."""
        known = ("get-anti-affinity-group", name)
        if known not in self._lists:
            ids = [row["id"] for row in self.rows("list-anti-affinity-groups") if row.get("name") == name]
            pages = [self._client.call("get-anti-affinity-group", id=ident) for ident in ids]
            self._lists[known] = [one.get("id") for page in pages for one in rows(page.get("instances"))]
        return self._lists[known]

    def offerings(self):
        """The instance types, by the names that people call them."""
        rows = self.rows("list-instance-types")
        return [{**row, "name": f"{row.get('family')}.{row.get('size')}"} for row in rows]

    def templates(self, zone):
        """All templates of a zone, the newest first."""
        rows = [row for seen in ("private", "public") for row in self.rows("list-templates", zone, visibility=seen)]
        return sorted(rows, key=lambda row: str(row.get("created-at")), reverse=True)

    def offering_name(self, row):
        """What a machine's instance type is called, None if nobody knows."""
        ident = reference(row, "instance-type").get("id")
        return next((offering["name"] for offering in self.offerings() if offering.get("id") == ident), None)


class Resolver(Lookup):
    """Makes wishes concrete. `key_pair` and `security_group` are names that all machines get, or None.

    `zones` are the names of those in which machines are looked for.
    """

    def __init__(self, catalogue, cluster, key_pair, security_group, zones):
        super().__init__()
        self._catalogue = catalogue
        self._cluster = cluster
        self._key_pair = key_pair
        self._security_group = security_group
        self._zones = zones
        # By zone and wished name, which template that stands for.
        self.chosen = {}

    def role_value(self, groups):
        # No label has a comma.
        return "+".join(roles_of(",".join(groups), ())[0])

    def tag_problem(self, key, value):
        if LABEL.fullmatch(value) or (key, value) in self._catalogue.labels(self._zones):
            return ""
        return f"{value!r} is not a valid Exoscale label value: use up to 128 letters, digits and symbols (* + ! - _ ?), not starting with a digit"

    def machine(self, wish, spread):
        """The Wanted of one wish, or None. `spread` are names of anti-affinity groups that it comes into besides its own."""
        name, catalogue = wish["name"], self._catalogue
        zone = self.find(name, "zone", wish["zone"], catalogue.zones())
        offering = self.find(name, "offering", wish["offering"], catalogue.offerings())
        tags = self.tags(wish, self._cluster)
        user_data = self._user_data(wish)
        key_pair = wish["key_pair"] or self._key_pair
        if wish["key_pair"]:
            self.find(name, "key pair", wish["key_pair"], catalogue.rows("list-ssh-keys"))
        groups = [row["name"] for row in self._many(name, "security group", wish["security_groups"])]
        apart = [row["name"] for row in self._many(name, "anti-affinity group", wish["affinity_groups"])]
        if zone is None:
            return None
        zone = zone["name"]
        if zone not in self._zones:
            # Each run would make it again, and none would remove it.
            self.problem(
                name,
                f"zone {zone} is not listed in `zones`, so later runs would not find the machine. Add the zone to `zones`",
            )
        self._check_offering(wish, offering, zone)
        template = self._template(wish, zone, key_pair)
        networks = self._many(name, "private network", wish["networks"], zone)
        if offering is None or template is None:
            return None
        if self._security_group and self._security_group not in groups:
            groups.append(self._security_group)
        apart = sorted({*apart, *spread})
        facts = {
            "state": "running",
            "zone": zone,
            "offering": offering["name"],
            "template": template.get("name"),
            "key_pairs": [key_pair] if key_pair else [],
            "security_groups": sorted(groups) or ["default"],
            "affinity_groups": apart,
        }
        return Wanted(
            name=name,
            zone_id=zone,
            tags=tags,
            facts=facts,
            joined=("security_groups",),
            wish={
                "offering": offering["id"],
                "template": template["id"],
                "root_disk": self._root_disk(wish, template),
                "networks": networks,
                "security_groups": groups,
                "affinity_groups": apart,
                "key_pair": key_pair,
                "user_data": user_data,
            },
        )

    def _many(self, machine, kind, names, zone=None):
        """The rows of what is there already."""
        rows = self._catalogue.rows(f"list-{kind.replace(' ', '-')}s", zone) if names else []
        # They are told apart by their names from here on.
        rows = [row for row in rows if row.get("name")]
        found = [self.find(machine, kind, name, rows) for name in names]
        # Exoscale refuses a machine with one of them twice, as from two lists of the inventory.
        return list({row["id"]: row for row in found if row}.values())

    def _check_offering(self, wish, offering, zone):
        if offering is None:
            return
        usable = [row for row in self._catalogue.offerings() if zone in (row.get("zones") or [zone])]
        memory = memory_of(offering)
        if offering not in usable:
            self.problem(
                wish["name"],
                f"offering {offering['name']} is not available in zone {zone}. {_offer(usable, wish['least_memory'])}",
            )
        elif offering.get("authorized") is False:
            self.problem(
                wish["name"],
                f"offering {offering['name']} is not enabled for your organisation. Ask Exoscale support to enable the offering. "
                f"{_offer(usable, wish['least_memory'])}",
            )
        elif memory is not None and memory < wish["least_memory"]:
            self.problem(
                wish["name"],
                f"offering {offering['name']} has only {memory} MB of memory, but {wish['least_memory']} MB is required. "
                f"{_offer(usable, wish['least_memory'])}",
            )

    def _template(self, wish, zone, key_pair):
        rows = self._catalogue.templates(zone)
        # Of several builds of one name, the newest, as people expect who name a release.
        named = find_all(wish["template"], rows)
        template = self.find(wish["name"], "template", wish["template"], named[:1] or rows)
        if template:
            known = {"id": template["id"], "name": template.get("name"), "created": text(template.get("created-at"))}
            self.chosen.setdefault(zone, {})[str(wish["template"])] = {**known, "of": len(named)}
        if template and key_pair and template.get("ssh-key-enabled") is False:
            self.problem(
                wish["name"],
                f"template {template.get('name')} does not support SSH keys: use a different template, or remove `key_pair`",
            )
        return template

    def _root_disk(self, wish, template):
        least = max(SMALLEST_DISK, -(-(integer(template.get("size")) or 0) // GIB))
        wanted = wish["root_disk"] or max(USUAL_DISK, least)
        if not least <= wanted <= LARGEST_DISK:
            self.problem(
                wish["name"],
                f"root_disk ({wanted} GB) must be between {least} and {LARGEST_DISK} GB for template {template.get('name')}",
            )
        return wanted

    def _user_data(self, wish):
        # What is no text is told before.
        if not isinstance(wish["user_data"] or None, str):
            return None
        encoded = encoded_user_data(wish["user_data"], USER_DATA_LIMIT)
        if len(encoded) > USER_DATA_LIMIT:
            self.problem(
                wish["name"],
                f"user_data is {len(encoded)} bytes after compression and encoding, which exceeds Exoscale's {USER_DATA_LIMIT}-byte limit. "
                "Shorten user_data",
            )
        return encoded


def memory_of(offering):
    """In MB, None if the cloud does not tell it."""
    memory = integer(offering.get("memory"))
    return None if memory is None else memory // MIB


def _offer(offerings, least_memory):
    """A sentence about the offerings that would do, the smallest first."""
    enough = [row for row in offerings if row.get("authorized") is not False and (memory_of(row) or 0) >= least_memory]
    names = [row["name"] for row in sorted(enough, key=lambda row: memory_of(row) or 0)]
    more = f" and {len(names) - 5} more" if len(names) > 5 else ""
    return f"Offerings with enough memory: {', '.join(names[:5]) or 'none'}{more}."
