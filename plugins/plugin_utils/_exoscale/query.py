# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Select Exoscale machines for the inventory: the API listings, and the filters that are applied locally."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import rows, text
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.errors import ExoscaleError
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.rows import labels_of, reference, zones_of
from ansible_collections.aurora.cluster.plugins.plugin_utils._clouds.query import has_tags, in_states


class Extras:
    """Optional API requests for details of instances. A refused operation is not tried again, and no instance is dropped because of it."""

    def __init__(self, client):
        self._client = client
        self.refused = {}

    def ask(self, operation, zone=None, **params):
        """Return the API's reply, or {} if the request is refused."""
        if operation in self.refused:
            return {}
        try:
            return self._client.call(operation, zone, **params)
        except ExoscaleError as error:
            if not error.refused:
                raise
            # A template may be deleted while its machines still exist. An invalid id is refused with 400.
            if error.code not in (400, 404):
                self.refused[operation] = error
            return {}


def fetch(client, zones, tags, states, warn):
    """Return the selected machines as rows of list-instances, with `zone` and the known details of template, type and networks.

    `warn` is called with a message if details could not be fetched.
    """
    machines = []
    extras = Extras(client)
    for zone in zones_of(client, zones):
        try:
            listed = client.list("list-instances", zone)
        except ExoscaleError as error:
            error.remedy = f"{error.remedy} To skip zone {zone}, list only the other zones in `zones`.".strip()
            raise
        wanted = [
            {**row, "zone": zone} if isinstance(row, dict) else row for row in listed if matches(row, tags, states)
        ]
        _spell_out(extras, zone, [row for row in wanted if isinstance(row, dict)])
        machines += wanted
    if extras.refused:
        warn(
            f"The API rejected {', '.join(sorted(extras.refused))}, so machine details such as private addresses and the login user may be missing. "
            f"{next(iter(extras.refused.values()))}"
        )
    return machines


def matches(row, tags, states):
    """Return whether `row` matches the filters. A row that is not an object matches, so that a later step reports it."""
    if not isinstance(row, dict):
        return True
    return in_states(row, states) and has_tags(labels_of(row), tags)


def _spell_out(extras, zone, machines):
    """Fill in the details of objects that a listed instance names only by id. No request is made for details that the listing already has."""
    _fill(machines, "template", "default-user", lambda ident: extras.ask("get-template", zone, id=ident))
    _fill(machines, "instance-type", "family", lambda ident: extras.ask("get-instance-type", zone, id=ident))
    if any(rows(row.get("private-networks")) for row in machines):
        networks = _read_networks(extras, zone, machines)
        for row in machines:
            row["private-networks"] = [
                {**card, **_lease(networks.get(text(card.get("id"))), row)}
                for card in rows(row.get("private-networks"))
            ]
    unnamed = [group for row in machines for group in rows(row.get("security-groups")) if not group.get("name")]
    if unnamed:
        listed = extras.ask("list-security-groups").get("security-groups")
        names = {text(group.get("id")): group.get("name") for group in rows(listed)}
        for group in unnamed:
            group["name"] = names.get(text(group.get("id")))


def _read_networks(extras: Extras, zone: str, machines: list[dict]) -> dict[str, dict]:
    """Return the machines' private networks by id. Exoscale's own tool asks for each one, because a listing may lack the leases."""
    ids = {text(card.get("id")) for row in machines for card in rows(row.get("private-networks"))} - {None}
    networks = {ident: extras.ask("get-private-network", zone, id=ident) for ident in sorted(ids)}
    if not all(networks.values()):
        # A key's role may permit only the listing.
        listed = extras.ask("list-private-networks", zone).get("private-networks")
        for network in rows(listed):
            ident = text(network.get("id"))
            networks[ident] = networks.get(ident) or network
    return networks


def _fill(machines, field, telling, ask):
    """Complete the references in `field`, with one request for each id. A reference that has the key `telling` is complete already."""
    known = {}
    for row in machines:
        short = reference(row, field)
        ident = text(short.get("id"))
        if telling in short or not ident:
            continue
        if ident not in known:
            known[ident] = ask(ident)
        row[field] = {**short, **known[ident]}


def _lease(network, row):
    """Return the name of a private network, and the address that it leases to the instance."""
    if not network:
        return {}
    leased = [lease.get("ip") for lease in rows(network.get("leases")) if lease.get("instance-id") == row.get("id")]
    return {"name": network.get("name"), "ip": next(iter(leased), None)}
