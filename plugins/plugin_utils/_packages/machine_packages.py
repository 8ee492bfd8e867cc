# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The Debian packages that the roles install on an inventory's machines."""

from __future__ import annotations

import re

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.groups import programs, released
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain_groups, plain_hosts
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import read
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import effective_value, load_roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import may_have_proxy
from ansible_collections.aurora.cluster.plugins.plugin_utils._packages.scheduler_kind import (
    JAVA_PACKAGES,
    has_upstream_scheduler,
)

# Ansible's module for apt needs it, and a small Debian lacks it.
ALWAYS = ("python3-apt",)
# What the role mesos_slave installs besides, so that its executor can bring images.
IMAGES = ["skopeo", "umoci"]
# The role cluster_monitoring installs these even if its list of dependencies leaves them out.
MONITORING = ["prometheus-node-exporter", "python3-bcrypt", "python3-kazoo"]


def machine_packages(hostvars, groups):
    known = load_roles()
    groups = plain_groups(groups)
    hosts, _names = plain_hosts(hostvars, groups, known)
    found = dict.fromkeys(ALWAYS)
    for host, _role, prefix in programs(hosts, groups, known):
        found.update(dict.fromkeys(packages_of(hosts[host], known.defaults, prefix)))
    if any(read(variables, "firewall_enabled") for variables in hosts.values()):
        found["nftables"] = None
    return list(found)


def packages_of(variables, defaults, prefix):
    """Return what is installed for one of a role's sources, whose variables begin with the prefix."""

    def effective(name):
        return effective_value(variables, defaults, f"{prefix}_{name}")

    has_proxy = prefix == "aurora_scheduler" and may_have_proxy(variables) and int(effective("tls_port") or 0)
    proxy = ["nginx"] if has_proxy else []
    if released(variables, prefix):  # its package is there already (playbooks/plays/download_scheduler.yml)
        return [*JAVA_PACKAGES, *proxy, *(effective("package_dependencies") or [])]
    own = [f"{effective('package_name')}={effective('package_version')}"]
    with_images = prefix == "mesos_slave_executor" and variables.get("mesos_slave_images") == "executor"
    more = list(effective("package_dependencies") or []) + (IMAGES if with_images else [])
    more += proxy
    if prefix == "aurora_scheduler" and has_upstream_scheduler(variables, defaults):
        more += JAVA_PACKAGES
    if prefix == "cluster_monitoring":
        more += [name for name in MONITORING if name not in [re.split("[=/]", other)[0] for other in more]]
    return (own if effective("install_method") == "package" else []) + more
