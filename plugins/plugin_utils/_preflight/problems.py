# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What all checks of the inventory share: the list of problems, and values that cannot be resolved."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS

TOP_GROUP = "aurora_cluster"
# Machines that leave the cluster once aurora.cluster.resize has stopped their daemons.
LEAVING_GROUP = "aurora_cluster_leaving"
# One variable names an external ZooKeeper for all components. Clients also find the schedulers through it.
FOREIGN_ZOOKEEPER = "aurora_cluster_zookeeper"


class Unresolved:
    """A variable's value that cannot be resolved before its role runs, and the reason."""

    def __init__(self, reason="", unknown=(), encrypted=(), final=False):
        self.reason = reason  # Ansible's error message
        self.unknown = list(unknown)  # names it refers to that nothing sets
        self.encrypted = list(encrypted)  # encrypted variables it refers to, or itself
        self.final = final  # whether it stays unresolved even with role defaults, facts and the like
        self.facts = []  # facts it refers to that have not been gathered
        self.late = []  # names it refers to that only its role knows
        self.known = []  # candidates for what the unknown names were meant to be


class Problems:
    """Problems in the order they were found, each with the hosts that share it."""

    def __init__(self, all_hosts=()):
        self._all_hosts = list(all_hosts)
        self._found = {}

    def add(self, text, host=None):
        hosts = self._found.setdefault(text, {})
        if host is not None:
            hosts[host] = None

    def lines(self):
        return ["%s%s" % (self._prefix(list(hosts)), text) for text, hosts in self._found.items()]

    def _prefix(self, hosts):
        if not hosts:
            return ""
        if len(hosts) == 1:
            return "host %s: " % hosts[0]
        if len(hosts) == len(self._all_hosts):
            return "all %d hosts: " % len(hosts)
        return "hosts %s: " % ", ".join(hosts)


def disagreement(group, variable, values, problems):
    if len(set(values.values())) > 1:
        problems.add(
            "group %s: members disagree on %s (%s): set one value for the whole group"
            % (group, variable, ", ".join("%s: %s" % item for item in values.items()))
        )


def as_int(value):
    """Return a variable's value as an integer, or None if it is not an integer. Role specs accept numbers written as text."""
    if isinstance(value, bool):
        return None
    try:
        return int(str(value))
    except ValueError:
        return None


def cluster_hosts(groups):
    """Return the machines of the cluster in the inventory's order."""
    members = dict.fromkeys(groups.get(TOP_GROUP, []))
    for group in COMPONENTS:
        members.update(dict.fromkeys(groups.get(group, [])))
    return list(members)
