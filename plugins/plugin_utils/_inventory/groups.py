# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The groups of a cluster, and the programs that their machines get."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.values import is_true

TOP_GROUP = "aurora_cluster"
# Machines that leave the cluster once aurora.cluster.resize has stopped their daemons.
LEAVING_GROUP = "aurora_cluster_leaving"
# One variable names an external ZooKeeper for all components. Clients also find the schedulers through it.
FOREIGN_ZOOKEEPER = "aurora_cluster_zookeeper"


def cluster_hosts(groups):
    """Return the machines of the cluster in the inventory's order."""
    members = dict.fromkeys(groups.get(TOP_GROUP, []))
    for group in COMPONENTS:
        members.update(dict.fromkeys(groups.get(group, [])))
    return list(members)


def has_observer(variables, groups):
    """Return whether an agent has Aurora's observer. mesos_slave_observer decides if it is set; the default is true if there are schedulers."""
    wish = variables.get("mesos_slave_observer", groups.get("aurora_scheduler"))
    return is_true(wish) if isinstance(wish, str) else bool(wish)


# Of Aurora's own scheduler, and what else names a scheduler and where it comes from.
RELEASE = "aurora_scheduler_release"


def programs(hosts, groups, known):
    """Yield host, role and how the role's variables begin, for everything that is installed on a host."""
    for role in known.roles.values():
        for host in groups.get(role.name, []):
            for variable in role.options:
                prefix = variable.removesuffix("_install_method")
                # The executor comes with the observer.
                if prefix != variable and (prefix != "mesos_slave_executor" or has_observer(hosts[host], groups)):
                    yield host, role, prefix


def released(variables, prefix):
    """Return the release of Aurora's scheduler that a machine gets, nothing for other programs and where none is named."""
    release = variables.get(RELEASE) if prefix == "aurora_scheduler" else None
    return release if isinstance(release, str) else None
