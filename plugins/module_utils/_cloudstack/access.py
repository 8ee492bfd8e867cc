# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Key pairs and security groups of CloudStack."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._clouds import access, spread
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.access import network_text
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import Problems
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import integer, rows, text
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.errors import CloudStackError

IN_USE = 536
# Where a group has its rules.
RULES = ("ingressrule", "egressrule")


class KeyPair(access.KeyPair):
    def __init__(self, cloud, scope, wish, cluster):
        self._cloud = cloud
        self._scope = scope
        super().__init__(rows(cloud.list("listSSHKeyPairs", **scope)), wish, cluster)

    def register(self):
        self.row = self._cloud.call("registerSSHKeyPair", name=self.name, publickey=self.public_key, **self._scope)

    def delete(self):
        self._cloud.call("deleteSSHKeyPair", name=self.name, **self._scope)


def rule_of(row, account=None):
    """A rule of the cloud as `access.wanted_rules` has them. Groups of others than `account` are named with their owner."""
    protocol = (text(row.get("protocol")) or "all").lower()
    first, last = ("icmptype", "icmpcode") if protocol == "icmp" else ("startport", "endport")
    owner, group, cidr = text(row.get("account")), text(row.get("securitygroupname")), text(row.get("cidr"))
    if cidr:
        peer = network_text(cidr)
    elif account and owner and owner != account:
        peer = f"group {group} of {owner}"
    else:
        peer = f"group {group}"
    return protocol, integer(row.get(first)), integer(row.get(last)), peer


class SecurityGroup(access.SecurityGroup):
    def __init__(self, cloud, scope, wish, cluster, on_progress=None):
        self._cloud = cloud
        self._scope = scope
        row = self._listed(cloud, scope, wish["name"])
        super().__init__(cloud, row, wish, cluster, on_progress)

    @staticmethod
    def _listed(cloud, scope, name):
        found = cloud.list("listSecurityGroups", securitygroupname=name, **scope)
        return next((row for row in rows(found) if row.get("name") == name), None)

    def check(self):
        if self._scope and not self.wish["peer_cidrs"]:
            # A rule names a group by its account, and the groups of a project have none.
            raise Problems(
                [
                    "security_group: security groups in a project cannot reference each other. Set peer_cidrs to the networks "
                    "of the cluster machines."
                ]
            )
        super().check()

    def rules(self):
        account = text(self.row.get("account"))
        return [(rule_of(row, account), text(row.get("ruleid"))) for row in rows(self.row.get("ingressrule"))]

    def expunges(self) -> bool:
        """Whether the machines that go are expunged. The provider replaces this."""
        return True

    def is_held(self, going: list) -> bool:
        """The group lists its destroyed machines too, which users see nowhere else."""
        listed = self.row.get("virtualmachineids")
        members = set(map(str, listed)) if isinstance(listed, list) else set()
        return bool(members - {machine.id for machine in going if self.expunges()} or super().is_held(going))

    def has_member(self, machine):
        """By id; an entry that has none is told by its name."""
        groups = rows(machine.row.get("securitygroup"))
        return any((text(group.get("id")) or group.get("name")) in (self.id, self.name) for group in groups)

    @property
    def id(self):
        found = text((self.row or {}).get("id"))
        if self.row is not None and not found:
            raise CloudStackError(
                "listSecurityGroups", f"the response has no ID for security group {self.name}", "Run again."
            )
        return found

    def create(self):
        made = self._cloud.call("createSecurityGroup", name=self.name, description=self.description, **self._scope)
        return made if text(made.get("id")) else self._listed(self._cloud, self._scope, self.name) or made

    def _account(self):
        """The account that the group belongs to, by which a rule has to name it."""
        found = text(self.row.get("account"))
        if not found:
            listed = self._cloud.list("listSecurityGroups", id=self.id, **self._scope)
            found = next((text(row.get("account")) for row in rows(listed) if row.get("account")), None)
        if not found:
            raise CloudStackError(
                "listSecurityGroups",
                f"the response has no account for security group {self.name}, so rules cannot reference the group",
                "Set peer_cidrs to the networks of the cluster machines.",
            )
        return found

    def authorize(self, rule):
        protocol, first, last, peer = rule
        params = {"securitygroupid": self.id, "protocol": protocol}
        params.update(
            {"icmptype": first, "icmpcode": last} if protocol == "icmp" else {"startport": first, "endport": last}
        )
        if peer.startswith("group "):
            params["usersecuritygrouplist"] = [{"account": self._account(), "group": self.name}]
        else:
            params["cidrlist"] = peer
        return self._cloud.start("authorizeSecurityGroupIngress", **params, **self._scope)

    def revoke(self, what):
        return self._cloud.start("revokeSecurityGroupIngress", id=what)

    def revoke_own(self):
        own = f"group {self.name}"
        rules = [
            row for row in rows(self.row.get("egressrule")) if rule_of(row, text(self.row.get("account")))[3] == own
        ]
        jobs = [self._cloud.start("revokeSecurityGroupEgress", id=row["ruleid"]) for row in rules if row.get("ruleid")]
        return super().revoke_own() + jobs

    def let_in_by(self):
        account, own = text(self.row.get("account")), f"group {self.name}"
        groups = [
            row for row in rows(self._cloud.list("listSecurityGroups", **self._scope)) if row.get("name") != self.name
        ]
        return [
            str(group.get("name"))
            for group in groups
            if any(rule_of(row, account)[3] == own for kind in RULES for row in rows(group.get(kind)))
        ]

    def delete(self):
        self._cloud.call("deleteSecurityGroup", id=self.id, **self._scope)

    def in_use(self, error):
        return error.code == IN_USE


class AntiAffinity(spread.AntiAffinity):
    TYPE = "host anti-affinity"

    def __init__(self, cloud, scope, name, description, row, on_progress=None):
        super().__init__(name, description, row)
        self._cloud = cloud
        self._scope = scope
        self._on_progress = on_progress

    @property
    def id(self):
        return text(self.row.get("id"))

    def _done(self, job):
        job.label = self.label
        return self._cloud.finish([job], self._on_progress)[0]

    def create(self):
        job = self._cloud.start(
            "createAffinityGroup", name=self.name, description=self.description, type=self.TYPE, **self._scope
        )
        made = self._done(job)
        return {"id": job.resource, **made}

    def delete(self):
        self._done(self._cloud.start("deleteAffinityGroup", id=self.id, **self._scope))

    def in_use(self, error):
        return error.code == IN_USE


def affinity_rows(cloud, scope):
    return rows(cloud.list("listAffinityGroups", **scope))
