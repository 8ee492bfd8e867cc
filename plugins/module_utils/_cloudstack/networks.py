# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What lies between a network of one's own and the world: public addresses, forwarded ports, firewall and ACL rules.

Reads and changes single things; what there shall be is decided in `public_access`. All rules are compared as tuples of
protocol, first port, last port and network, the ports None where a protocol has none.
"""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.access import network_text
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import CloudError
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import boolean, integer, rows, text
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.wishes import CLUSTER_TAG
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.client import Job
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.errors import CloudStackError
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.rows import tags

ANYWHERE = "0.0.0.0/0"


def place_of(network):
    """What a public address is acquired for: the VPC of a tier, or the network itself."""
    return text(network.get("vpcid")) or text(network.get("id"))


def rules_of(row):
    """A firewall or ACL rule of the cloud as a set of tuples, one for each network."""
    protocol = (text(row.get("protocol")) or "all").lower()
    ports = (integer(row.get("startport")), integer(row.get("endport"))) if protocol in ("tcp", "udp") else (None, None)
    cidrs = [part.strip() for part in (text(row.get("cidrlist")) or ANYWHERE).split(",") if part.strip()]
    return {(protocol, *ports, network_text(cidr)) for cidr in cidrs}


def leads_anywhere(row):
    """Whether an egress rule is for all destinations."""
    return ANYWHERE in [part.strip() for part in (text(row.get("destcidrlist")) or ANYWHERE).split(",")]


def is_static_nat(address):
    return boolean(address.get("isstaticnat")) is True


def is_source_nat(address):
    """Whether a network or VPC sends out by it. Such an address can have no static NAT, and stays with its network."""
    return boolean(address.get("issourcenat")) is True


class Networks:
    """The commands for what is named above, for one cluster. Jobs are started; `finish` waits for them."""

    def __init__(self, cloud, scope, cluster, on_progress):
        self._cloud = cloud
        self._scope = scope
        self._cluster = cluster
        self._on_progress = on_progress
        self._jobs = []

    def list(self, command, **params):
        return [row for row in rows(self._cloud.list(command, **params, **self._scope)) if text(row.get("id"))]

    def start(self, label, command, **params):
        """Start a command. `finish` tells of a refusal, which keeps no other from being started."""
        try:
            job = self._cloud.start(command, **params)
        except CloudError as error:
            if error.outcome_unknown:
                raise
            job = Job(command, None, result=error)
        job.label = label
        self._jobs.append(job)

    def finish(self):
        """Wait for all that was started; raise one error, which names all that failed."""
        jobs, self._jobs = self._jobs, []
        results = self._cloud.wait(jobs, self._on_progress)
        failed = [
            (job.label, result) for job, result in zip(jobs, results, strict=False) if isinstance(result, CloudError)
        ]
        if failed:
            error = failed[0][1]
            error.text = "; ".join(f"{label}: {one.text}" for label, one in failed)
            raise error

    def make(self, label, command, **params):
        """Make one thing, whatever else has been started: what the cloud says of it, with its id if that was told."""
        job = self._cloud.start(command, **params)
        job.label = label
        [made] = self._cloud.finish([job], self._on_progress)
        return {**made, "id": job.resource or text(made.get("id"))}

    # Public addresses

    def addresses(self):
        return self.list("listPublicIpAddresses")

    def is_own(self, row):
        return tags(row).get(CLUSTER_TAG) == self._cluster

    def acquire(self, networks):
        """A new public address for each of the networks, side by side, with the tags that say whose they are."""
        jobs = []
        for network in networks:
            vpc = text(network.get("vpcid"))
            where = {"vpcid": vpc} if vpc else {"networkid": network["id"]}
            try:
                job = self._cloud.start("associateIpAddress", zoneid=network["zoneid"], **where, **self._scope)
            except CloudError as error:
                # Those before it are paid for, and get their tags first.
                jobs.append(Job("associateIpAddress", None, result=error))
                break
            job.label = "a public address"
            jobs.append(job)
        results = self._cloud.wait(jobs, self._on_progress)
        self._tag_acquired(
            [
                (text(result.get("ipaddress")), job.resource or text(result.get("id")))
                for job, result in zip(jobs, results, strict=False)
                if not isinstance(result, CloudError)
            ]
        )
        for result in results:
            if isinstance(result, CloudError) and result.outcome_unknown:
                result.remedy = (
                    "The address may still have been allocated. Look for a new public IP address without the "
                    f"{CLUSTER_TAG} tag and release it to avoid further charges."
                )
        # The first error of those that could not be had.
        self._cloud.finish(jobs)

    def _tag_acquired(self, made):
        """Tag new addresses: pairs of the address and its id, each None if that was not told."""
        if None in (identifier for _address, identifier in made):
            listed = {row.get("ipaddress"): row["id"] for row in self.addresses()}
            made = [(address, identifier or listed.get(address)) for address, identifier in made]
        try:
            self.tag("PublicIpAddress", *(identifier for _address, identifier in made))
        except CloudError as error:
            called = ", ".join(str(address or identifier) for address, identifier in made)
            error.remedy = (
                f"Public IP address {called} was acquired but could not be tagged. Release the address manually, or "
                f"tag it with {CLUSTER_TAG}={self._cluster}."
            )
            raise

    def tag(self, kind, *identifiers):
        if not identifiers:
            return
        if None in identifiers:
            raise CloudStackError(
                "createTags", f"cannot tag the new {kind} because the cloud API did not return its ID"
            )
        pairs = [{"key": CLUSTER_TAG, "value": self._cluster}]
        named = ",".join(identifiers)
        self.start(f"{kind} tags", "createTags", resourceids=named, resourcetype=kind, tags=pairs)
        self.finish()

    def release(self, address):
        """Give an address back. One that stays with its network loses what the cluster gave it."""
        label = f"public address {address.get('ipaddress')}"
        if not is_source_nat(address):
            self.start(label, "disassociateIpAddress", id=address["id"])
            return
        self.close(address)
        pairs = [{"key": CLUSTER_TAG, "value": self._cluster}]
        self.start(label, "deleteTags", resourceids=address["id"], resourcetype="PublicIpAddress", tags=pairs)

    def close(self, address: dict) -> None:
        """Remove the forwarded ports and the firewall rules of an address."""
        for there, remove in ((self.forwards(), self.unforward), (self.firewall(), self.forbid)):
            for row in there:
                if text(row.get("ipaddressid")) == address["id"]:
                    remove(row)

    # Ways in

    def forwards(self):
        return self.list("listPortForwardingRules")

    def forward(self, name, address, port, machine_id, network):
        self.start(
            name,
            "createPortForwardingRule",
            ipaddressid=address["id"],
            protocol="tcp",
            publicport=port,
            privateport=22,
            virtualmachineid=machine_id,
            networkid=network["id"],
            # The firewall would let everybody in.
            openfirewall=False,
        )

    def forward_ports(self, name, address, ports, machine_id, network):
        """Forward ports to the same ports of a machine. The tag marks the rule as the cluster's."""
        made = self.make(
            name,
            "createPortForwardingRule",
            ipaddressid=address["id"],
            protocol="tcp",
            publicport=ports[0],
            publicendport=ports[1],
            privateport=ports[0],
            privateendport=ports[1],
            virtualmachineid=machine_id,
            networkid=network["id"],
            openfirewall=False,
        )
        self.tag("PortForwardingRule", made["id"])

    def unforward(self, row):
        self.start(f"forwarded port {row.get('publicport')}", "deletePortForwardingRule", id=row["id"])

    def nat(self, address, machine_id, network):
        self._cloud.call(
            "enableStaticNat", ipaddressid=address["id"], virtualmachineid=machine_id, networkid=network["id"]
        )

    # Firewall of an isolated network

    def firewall(self):
        return self.list("listFirewallRules")

    def allow(self, address, rule):
        protocol, first, last, cidr = rule
        self.start(
            f"firewall rule for {address.get('ipaddress')}",
            "createFirewallRule",
            ipaddressid=address["id"],
            protocol=protocol,
            startport=first,
            endport=last,
            cidrlist=cidr,
        )

    def forbid(self, row):
        self.start(f"firewall rule for {row.get('ipaddress')}", "deleteFirewallRule", id=row["id"])

    def way_out(self, network):
        """Whether the network lets everything out by default, None if the cloud does not say."""
        policy = boolean(network.get("egressdefaultpolicy"))
        offering = text(network.get("networkofferingid"))
        if policy is None and offering:
            found = self._cloud.list("listNetworkOfferings", id=offering)
            policy = next((boolean(row.get("egressdefaultpolicy")) for row in rows(found)), None)
        return policy

    def egress(self, network):
        """The rules that let everything out of a network."""
        found = filter(leads_anywhere, self.list("listEgressFirewallRules", networkid=network["id"]))
        inside = {(network_text(text(network.get("cidr")) or ANYWHERE)), ANYWHERE}
        return [row for row in found if any(rule[0] == "all" and rule[3] in inside for rule in rules_of(row))]

    def own_egress(self, network):
        """The cluster's egress rules. An account that may not list them has made none."""
        try:
            return [row for row in self.egress(network) if self.is_own(row)]
        except CloudStackError as error:
            if not error.refused:
                raise
            return []

    def let_out(self, network):
        cidr = text(network.get("cidr")) or ANYWHERE
        label = f"egress rule for {network.get('name')}"
        made = self.make(label, "createEgressFirewallRule", networkid=network["id"], protocol="all", cidrlist=cidr)
        self.tag("FirewallRule", *([made["id"]] if made["id"] else [row["id"] for row in self.egress(network)]))

    def shut_in(self, row):
        self.start("egress rule", "deleteEgressFirewallRule", id=row["id"])

    # ACL of a tier

    def acl_list(self, vpc, name):
        found = self.list("listNetworkACLLists", vpcid=vpc)
        return next((row for row in found if row.get("name") == name), None)

    def default_deny(self, vpc):
        found = self.list("listNetworkACLLists", vpcid=vpc) + self.list("listNetworkACLLists", name="default_deny")
        return next((row for row in found if row.get("name") == "default_deny"), None)

    def make_acl_list(self, vpc, name, description):
        made = self.make(f"ACL {name}", "createNetworkACLList", vpcid=vpc, name=name, description=description)
        return made if made["id"] else self.acl_list(vpc, name)

    def guard(self, network, acl):
        label = f"ACL for {network.get('name')}"
        self.start(label, "replaceNetworkACLList", aclid=acl["id"], networkid=network["id"])

    def acls(self, acl):
        return self.list("listNetworkACLs", aclid=acl["id"])

    def allow_in_tier(self, acl, direction, rule):
        protocol, first, last, cidr = rule
        ports = {} if first is None else {"startport": first, "endport": last}
        self.start(
            f"ACL {acl.get('name')}",
            "createNetworkACL",
            aclid=acl["id"],
            traffictype=direction,
            action="allow",
            protocol=protocol,
            cidrlist=cidr,
            **ports,
        )

    def forbid_in_tier(self, row):
        self.start("ACL rule", "deleteNetworkACL", id=row["id"])

    def remove_acl_list(self, acl):
        self.start(f"ACL {acl.get('name')}", "deleteNetworkACLList", id=acl["id"])
