# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Who may reach the machines of a cluster: its key pair, and its security group with as few rules as it needs."""

from __future__ import annotations

import base64
import hashlib
import ipaddress
import re

from ansible_collections.aurora.cluster.plugins.module_utils._clouds import public_key
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import CloudError, Problems
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.provider import GONE, Removable
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.wishes import cluster_mark

OPEN = ("0.0.0.0/0", "::/0")
HELD = "Destroyed machines remain in the group until the cloud expunges them; run again once they are expunged."


def fingerprint(public_key):
    """The form in which the APIs show keys: MD5 over the key itself."""
    digest = hashlib.md5(base64.b64decode(public_key.split()[1]), usedforsecurity=False).hexdigest()
    return ":".join(digest[index : index + 2] for index in range(0, len(digest), 2))


def told_fingerprint(told, public_key):
    """A fingerprint in the form above, whichever form the cloud tells it in; None if that is one nobody knows."""
    told = str(told or "").removeprefix("MD5:")
    if told.startswith("SHA256:"):
        blob = base64.b64decode(public_key.split()[1]) if public_key else b""
        same = told[7:].rstrip("=") == base64.b64encode(hashlib.sha256(blob).digest()).decode().rstrip("=")
        return fingerprint(public_key) if public_key and same else told
    digits = told.replace(":", "").lower()
    return ":".join(re.findall("..", digits)) if re.fullmatch("[0-9a-f]{32}", digits) else None


class KeyPair(Removable):
    """The key pair `wish["name"]` with the user's public key. Without a key it has to be there already.

    A cloud takes a public key once. One that is registered under another name, for another cluster say, is used by that
    name. `rows` are the cloud's key pairs, each a map with `name` and, where the cloud tells it, `fingerprint`.
    A subclass brings `register` and `delete`, which raise CloudError.
    """

    def __init__(self, rows, wish, cluster):
        """`wish` is the module's option key_pair."""
        self.name = name = wish["name"]
        # What is wrong with the key, or None. Machines that are to go need no good one.
        self.problem = None
        self.public_key = self._read(wish)
        self._mark = fingerprint(self.public_key) if self.public_key else None
        self._rows = [
            {**row, "fingerprint": told_fingerprint(row.get("fingerprint"), self.public_key)}
            for row in rows
            if row.get("name")
        ]
        self.row = next((row for row in self._rows if row["name"] == name), None)
        self._ours = name in (cluster, cluster_mark(cluster))
        if self.row is None and self._mark:
            self.row = next((row for row in self._rows if row.get("fingerprint") == self._mark), None)
            if self.row:
                self.name, self._ours = self.row["name"], False
        super().__init__(f"key pair {self.name}")

    def _read(self, wish):
        """The public key as one line, None if there is none, or a bad one."""
        path, text = wish.get("public_key_file"), wish.get("public_key")
        called = f"public_key_file: {path}" if path else "public_key: the value"
        try:
            if path:
                return public_key.read_file(path)
            return public_key.read(text) if text else None
        except OSError as error:
            self.problem = f"{called} cannot be read ({error.strerror}): specify the path to your public key"
        except ValueError as error:
            self.problem = f"{called}{', ' if str(error).startswith('line ') else ' '}{error}"
        return None

    def register(self):
        raise NotImplementedError

    def check(self):
        if self.problem:
            raise Problems([self.problem])
        if self.row is None and not self.public_key:
            known = ", ".join(sorted(row["name"] for row in self._rows)) or "none"
            raise Problems(
                [
                    f"key_pair: key pair {self.name} not found in the cloud, and public_key is not set. Available key pairs: {known}."
                ]
            )
        if self._mark and self.row is not None and self.row.get("fingerprint") not in (None, "", self._mark):
            raise Problems(
                [
                    f"key_pair: {self.name} is already registered with a different public key (registered: {self.row['fingerprint']}, "
                    f"yours: {self._mark}). Use a different name, or delete the existing key pair from the cloud."
                ]
            )

    def change(self, plan):
        return ("absent", "registered") if self.row is None else None

    def prepare(self):
        if self.row is None:
            self.register()

    def removal(self, going, staying, whole=True):
        """Only a key pair with the cluster's name and the given public key goes; any other may be somebody's."""
        if self.problem and self._ours and self.row is not None:
            self.warnings.append(
                f"Keeping {self.label} because there is no valid public key to verify its fingerprint against ({self.problem})."
            )
        if not (self._ours and self.row is not None and self._mark and self.row.get("fingerprint") == self._mark):
            return None
        users = [
            machine
            for machine in staying
            if machine.state != GONE and self.name in (machine.facts.get("key_pairs") or [])
        ]
        return None if self.is_used(users) else "registered"


def network(text):
    """`text` as a network, written the usual way."""
    try:
        return str(ipaddress.ip_network(str(text).strip()))
    except ValueError as error:
        host = ""
        try:
            host = (
                f" (did you mean {ipaddress.ip_interface(str(text).strip()).network}?)"
                if "host bits" in str(error)
                else ""
            )
        except ValueError:
            pass
        raise Problems(
            [f"{text!r} is not a valid network{host}. Use CIDR notation, such as 203.0.113.0/24 or 203.0.113.7/32."]
        ) from None


def network_text(cidr):
    """A network as `network` writes it, whatever the cloud makes of it."""
    try:
        return str(ipaddress.ip_network(str(cidr).strip(), strict=False))
    except ValueError:
        return cidr


def port_range(text, option="admin_ports"):
    found = re.fullmatch(r"(\d{1,5})(?:-(\d{1,5}))?", str(text))
    first, last = (int(found[1]), int(found[2] or found[1])) if found else (0, 0)
    if not 1 <= first <= last <= 65535:
        raise Problems(
            [f"{option}: {text!r} is not a valid port. Specify a number such as 22 or a range such as 31000-32000."]
        )
    return first, last


def wanted_rules(admin_cidrs, admin_ports, peers):
    """The rules as comparable tuples: protocol, from, to, and the network or `group NAME` that they let in."""
    rules = {("tcp", *port_range(port), network(cidr)) for port in admin_ports for cidr in admin_cidrs}
    for peer in peers:
        # Older clouds know no rule for all protocols at once.
        rules |= {("tcp", 1, 65535, peer), ("udp", 1, 65535, peer), ("icmp", -1, -1, peer)}
    return rules


def rule_text(rule):
    protocol, first, last, peer = rule
    if protocol not in ("tcp", "udp"):
        return f"{protocol} from {peer}"
    return f"{protocol} {first} from {peer}" if first == last else f"{protocol} {first}-{last} from {peer}"


def open_to_all(admin_cidrs):
    """A warning if the networks include the whole world, or None."""
    everybody = sorted({network(cidr) for cidr in admin_cidrs} & set(OPEN))
    return f"admin_cidrs allows access from anywhere ({', '.join(everybody)})." if everybody else None


class SecurityGroup(Removable):
    """The cluster's security group with exactly the wanted rules. A group that others made is left alone.

    `row` is the cloud's, None if there is no group of this name; its `id` and `description` are read. A subclass brings

    rules()            what lets in what: pairs of a rule, as above, and what `revoke` takes
    has_member(row)    whether a Machine is in it
    create()           the row of a new group with `self.name` and `self.description`
    authorize(rule), revoke(what)    start changing it; a Job each
    delete()           raises CloudError; `in_use(error)` tells whether that is because something still uses it
    let_in_by()        the names of other groups with rules that let this one in
    hidden()           destroyed machines that the cloud does not list and may keep the group
    """

    held = HELD

    def __init__(self, client, row, wish, cluster, on_progress=None):
        """`wish` is the module's option security_group."""
        name = wish["name"]
        super().__init__(f"security group {name}")
        self.wish = wish
        self._client = client
        self._on_progress = on_progress
        self.name = name
        self.description = f"aurora.cluster {cluster}"
        self.row = row
        self.wanted = set()
        self._adding = []

    def rules(self):
        raise NotImplementedError

    def has_member(self, machine):
        raise NotImplementedError

    def create(self):
        raise NotImplementedError

    def authorize(self, rule):
        raise NotImplementedError

    def revoke(self, what):
        raise NotImplementedError

    def let_in_by(self):
        return []

    def hidden(self):
        return []

    def is_held(self, going: list) -> bool:
        """Whether destroyed machines keep the group, once the machines `going` are destroyed too."""
        return any(self.has_member(machine) for machine in self.hidden())

    @property
    def ours(self):
        return self.row is not None and self.row.get("description") == self.description

    def check(self):
        """The machines of the group may reach each other, or else `peer_cidrs` them."""
        if self.row is not None and not self.ours:
            raise Problems(
                [
                    f"security_group: group {self.name} already exists and does not belong to this cluster. Use a different name."
                ]
            )
        peers = [network(cidr) for cidr in self.wish["peer_cidrs"]] or [f"group {self.name}"]
        # That there are none is told before.
        admins = self.wish["admin_cidrs"] or []
        self.wanted = wanted_rules(admins, self.wish["admin_ports"], peers)
        for rule in self.wish.get("rules") or []:
            ports = [port_range(port, "rules") for port in rule["ports"]]
            self.wanted |= {("tcp", *port, network(cidr)) for port in ports for cidr in rule["cidrs"]}
        if text := open_to_all(admins):
            self.warnings.append(text)

    def there(self):
        """A map from each rule to what `revoke` takes, a list: a cloud may have several that are the same here."""
        found = {}
        for rule, what in self.rules() if self.row is not None else ():
            found.setdefault(rule, []).append(what)
        return found

    @property
    def to_add(self):
        return self.wanted - set(self.there())

    @property
    def to_remove(self):
        return set(self.there()) - self.wanted

    def change(self, plan):
        if self.row is not None and not self.to_add and not self.to_remove:
            return None
        have = sorted(map(rule_text, self.there())) if self.row is not None else "absent"
        return have, sorted(map(rule_text, self.wanted))

    def prepare(self):
        """Make the group, and start adding the rules that are missing. Machines can be deployed meanwhile."""
        if self.row is None:
            self.row = self.create()
        self._adding = [self.authorize(rule) for rule in sorted(self.to_add, key=rule_text)]

    def finish(self, machines):
        """Remove the rules that are too many once the new ones are there, so that nobody is locked out in between."""
        have, unwanted = self.there(), sorted(self.to_remove, key=rule_text)
        self._wait(self._adding)
        self._wait([self.revoke(what) for rule in unwanted for what in have[rule] if what])
        if unknown := [rule_text(rule) for rule in unwanted if not all(have[rule])]:
            raise CloudError(
                None,
                f"the cloud API returned no IDs for these unwanted rules, so they cannot be removed from {self.label}: {', '.join(unknown)}",
                "Remove them manually.",
            )

    def _wait(self, jobs):
        for job in jobs:
            job.label = self.label
        self._client.finish(jobs, self._on_progress)

    def removal(self, going, staying, whole=True):
        if not self.ours:
            return None
        members = [machine for machine in staying if self.has_member(machine)]
        if self.is_used([machine for machine in members if machine.state != GONE]):
            return None
        if members or self.is_held(going):
            self.warnings.append(f"Keeping security group {self.name}. {self.held}")
            return None
        return sorted(map(rule_text, self.there()))

    def revoke_own(self):
        """Start revoking the rules that let the group itself in: a cloud keeps a group that any rule names. A list of Jobs."""
        rules = [what for rule, found in self.there().items() if rule[3] == f"group {self.name}" for what in found]
        return [self.revoke(what) for what in rules if what]

    def remove(self):
        self._wait(self.revoke_own())
        return super().remove()

    def why_in_use(self, error):
        if groups := self.let_in_by():
            return f"it is referenced by rules in {', '.join(groups)}. Remove those rules and run again."
        return super().why_in_use(error)
