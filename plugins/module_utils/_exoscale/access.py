# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Who may reach the machines of a cluster: its ssh key and its security group. All zones share both."""

from __future__ import annotations

import re

from ansible_collections.aurora.cluster.plugins.module_utils._clouds import access
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import Problems
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import integer, rows, text
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.rows import reference

# By the API's description.
KEY_NAME = re.compile(r"[a-zA-Z0-9][a-zA-Z0-9._-]{0,254}")
CONFLICT = 409


class KeyPair(access.KeyPair):
    def __init__(self, client, listed, wish, cluster):
        super().__init__(listed, wish, cluster)
        self._client = client

    def check(self):
        super().check()
        if self.row is None and not KEY_NAME.fullmatch(self.name):
            raise Problems(
                [
                    f"key_pair: {self.name!r} is not a valid Exoscale SSH key name. Use up to 255 letters, digits, dots, hyphens and "
                    "underscores, starting with a letter or digit"
                ]
            )

    def register(self):
        self._client.carry_out("register-ssh-key", label=self.label, name=self.name, public_key=self.public_key)
        self.row = {"name": self.name}

    def delete(self):
        self._client.carry_out("delete-ssh-key", label=self.label, name=self.name)


class SecurityGroup(access.SecurityGroup):
    held = "Another Exoscale resource is still using the group: remove that resource and run again."

    def __init__(self, client, known, wish, cluster, on_progress):
        self._known = known
        row = next((row for row in known if row.get("name") == wish["name"]), None)
        super().__init__(client, row, wish, cluster, on_progress)

    def rules(self):
        return [(self._rule(rule), text(rule.get("id"))) for rule in rows(self.row.get("rules"))]

    def _rule(self, rule):
        peer = reference(rule, "security-group")
        if peer:
            own = peer.get("id") == self.row["id"]
            source = f"group {self.name if own else peer.get('name') or peer.get('id')}"
        else:
            source = access.network_text(rule.get("network"))
        protocol = str(rule.get("protocol")).lower()
        if rule.get("flow-direction") != "ingress":
            # None is wanted, so it never equals one that is.
            protocol = f"egress {protocol}"
        if protocol == "icmp":
            icmp = reference(rule, "icmp")
            return protocol, integer(icmp.get("type", -1)), integer(icmp.get("code", -1)), source
        return protocol, integer(rule.get("start-port")), integer(rule.get("end-port")), source

    def has_member(self, machine):
        return self.row["id"] in [group.get("id") for group in rows(machine.row.get("security-groups"))]

    def create(self):
        ident = self._client.carry_out(
            "create-security-group", label=self.label, name=self.name, description=self.description
        )
        return {"id": ident, "name": self.name, "description": self.description, "rules": []}

    def authorize(self, rule):
        protocol, first, last, peer = rule
        more = (
            {"icmp": {"type": first, "code": last}} if protocol == "icmp" else {"start_port": first, "end_port": last}
        )
        more.update({"security_group": {"id": self.row["id"]}} if peer.startswith("group ") else {"network": peer})
        return self._client.start(
            "add-rule-to-security-group", id=self.row["id"], flow_direction="ingress", protocol=protocol, **more
        )

    def revoke(self, what):
        return self._client.start("delete-rule-from-security-group", id=self.row["id"], rule_id=what)

    def delete(self):
        self._client.carry_out("delete-security-group", label=self.label, id=self.row["id"])

    def in_use(self, error):
        return error.code == CONFLICT or "conflict" in str(error.code)

    def let_in_by(self):
        return [
            str(group.get("name"))
            for group in self._known
            if group is not self.row
            and any(reference(rule, "security-group").get("id") == self.row["id"] for rule in rows(group.get("rules")))
        ]
