# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What goes with machines that were reached through addresses, forwarded ports and rules of a cluster."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.access import rule_text
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import CloudError
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import integer, rows, text
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.errors import CloudStackError
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.names import is_gone_name
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.networks import is_source_nat, rules_of
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.openings import (
    read_forwarded_ports,
    show_ports,
)

NOT_OFFERED = (431, 432)


class Removal:
    """`detach` comes before the machines `going` are destroyed, `carry_out` afterwards. `whole`: nothing of the cluster stays."""

    def __init__(self, nets, acl_name, going, staying, whole, keep_addresses=False):
        self._whole = whole
        self._nets = nets
        self._ids = {machine.id for machine in going}
        self.warnings = []
        addresses, forwards = nets.addresses(), nets.forwards()
        names = {machine.id: str(machine) for machine in staying}
        for row in addresses + forwards:
            # An earlier run destroyed the machine, and failed to remove this.
            target = text(row.get("virtualmachineid"))
            if target not in names and is_gone_name(row.get("virtualmachinename"), target):
                self._ids.add(target)
        to_going = [row for row in forwards if text(row.get("virtualmachineid")) in self._ids]
        self._addresses, kept = [], []
        for row in addresses:
            if keep_addresses or not nets.is_own(row):
                kept.append(row)
                continue
            users = {text(one.get("virtualmachineid")) for one in forwards if text(one.get("ipaddressid")) == row["id"]}
            users.add(text(row.get("virtualmachineid")))
            others = sorted(names[user] for user in users & names.keys())
            if others and whole:
                self.warnings.append(
                    f"Keeping public address {row.get('ipaddress')}: still in use by {', '.join(others)}."
                )
            if others or not (whole or users & self._ids):
                kept.append(row)
            elif not is_source_nat(row) or self._has_rules(row, forwards):
                self._addresses.append(row)
        if whole:
            self._warn_of_addresses(addresses, forwards, going, set(names))
        kept_ids = {row["id"] for row in kept}
        self._forwards = [row for row in to_going if text(row.get("ipaddressid")) in kept_ids]
        ports = {(text(row.get("ipaddressid")), *read_forwarded_ports(row)) for row in self._forwards}
        self._firewall = [
            row
            for row in (nets.firewall() if ports else [])
            if (text(row.get("ipaddressid")), integer(row.get("startport")), integer(row.get("endport"))) in ports
        ]
        occupied = {text(card.get("networkid")) for machine in staying for card in rows(machine.row.get("nic"))}
        self._egress = [
            row
            for row in (self._asked("listEgressFirewallRules") if whole else [])
            if nets.is_own(row) and text(row.get("networkid")) not in occupied
        ]
        lists = self._asked("listNetworkACLLists", name=acl_name) if whole else []
        self._acls = [row for row in lists if row.get("name") == acl_name]
        networks = nets.list("listNetworks") if self._acls else []
        self._tiers = [
            (row, acl) for acl in self._acls for row in networks if text(row.get("aclid")) == text(acl.get("id"))
        ]

    def _has_rules(self, address: dict, forwards: list[dict]) -> bool:
        return any(text(row.get("ipaddressid")) == address["id"] for row in forwards + self._nets.firewall())

    def _warn_of_addresses(self, addresses: list[dict], forwards: list[dict], going: list, staying: set[str]) -> None:
        """Name the addresses that stay in the machines' networks, unless they lead to other machines."""
        cards = [card for machine in going for card in rows(machine.row.get("nic"))]
        places = {text(card.get(field)) for card in cards for field in ("networkid", "vpcid")} - {None}
        used = {
            row.get("ipaddressid", row["id"])
            for row in addresses + forwards
            if text(row.get("virtualmachineid")) in staying
        }
        for row in addresses:
            own = self._nets.is_own(row)
            near = own or {text(row.get("associatednetworkid")), text(row.get("vpcid"))} & places
            if not near or row["id"] in used or (own and not is_source_nat(row)):
                continue
            reason = "it does not have the cluster's tag. Release it if you no longer need it"
            if is_source_nat(row):
                reason = "a source NAT address stays until you delete its network or VPC"
            self.warnings.append(f"Keeping public address {row.get('ipaddress')}, which may incur charges: {reason}.")

    def list_ids(self) -> set[str]:
        return {row["id"] for row in self._addresses + self._forwards + self._firewall}

    def _asked(self, command, **params):
        """A listing that some clouds do not have."""
        try:
            return self._nets.list(command, **params)
        except CloudStackError as error:
            if error.code not in NOT_OFFERED:
                raise
            return []

    def texts(self):
        found = [
            f"{row.get('ipaddress')}{' (source NAT address, remains allocated to its network)' if is_source_nat(row) else ''}"
            for row in self._addresses
        ]
        found += [f"{show_ports(read_forwarded_ports(row))} on {row.get('ipaddress')}" for row in self._forwards]
        for row in self._firewall:
            found += [f"{rule_text(rule)} to {row.get('ipaddress')}" for rule in rules_of(row)]
        found += [f"all outgoing traffic is allowed from network {row.get('networkid')}" for row in self._egress]
        found += [f"tier {row.get('name')} uses ACL {acl.get('name')}" for row, acl in self._tiers]
        found += [f"ACL {acl.get('name')}" for acl in self._acls]
        return sorted(found)

    def detach(self) -> None:
        """The addresses of a whole cluster are found by their tags, so they stay until its machines are gone."""
        self._remove_each([self._remove_rules] if self._whole else [self._remove_rules, self._remove_addresses])

    def carry_out(self):
        if self._whole:
            self._remove_each([self._remove_egress, self._remove_addresses, self._remove_acls])

    def _remove_each(self, steps: list) -> None:
        """Rules go before what they are rules of. What is refused keeps nothing else from going, and is told at the end."""
        errors = []
        for remove in steps:
            try:
                remove()
                self._nets.finish()
            except CloudError as error:
                errors.append(error)
        if len(errors) > 1:
            raise CloudError(None, " ".join(map(str, errors)))
        if errors:
            raise errors[0]

    def _remove_rules(self):
        for row in self._firewall:
            self._nets.forbid(row)
        # A firewall rule is found by its forwarded port, which therefore goes last.
        self._nets.finish()
        for row in self._forwards:
            self._nets.unforward(row)

    def _remove_egress(self) -> None:
        for row in self._egress:
            self._nets.shut_in(row)

    def _remove_addresses(self):
        for row in self._addresses:
            if is_source_nat(row):  # it stays anyway, and the next provisioning finds it by its tag
                self._nets.close(row)
            else:
                self._nets.release(row)

    def _remove_acls(self):
        for network, acl in self._tiers:
            deny = self._nets.default_deny(text(acl.get("vpcid")))
            if deny:
                self._nets.guard(network, deny)
        self._nets.finish()
        for acl in self._acls:
            self._nets.remove_acl_list(acl)
