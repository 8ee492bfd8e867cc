# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The machines of an organisation at Exoscale as an inventory."""

from __future__ import annotations

DOCUMENTATION = r"""
name: exoscale
short_description: The machines of an organisation at Exoscale
version_added: 0.2.0
author:
  - The aurora.cluster authors (!UNKNOWN)
description:
  - Lists every machine the API key can see, through Exoscale's API v2, and adds each machine to the groups named in its O(role_tag) label.
    The options use the term tag for Exoscale labels.
  - The name of the configuration file must be C(exoscale.yml) or end in C(.exoscale.yml). The C(.yaml) extension is also accepted.
  - The connection options and O(tags) may be templates. They can use extra variables and the variables in C(group_vars/all)
    next to the file, so the key and secret only need to be defined once.
  - C(ansible_user) is the default user of the machine's template. Use O(compose) to override it.
  - A machine with invalid data causes a warning and does not affect the other machines. Values from the cloud are never
    treated as templates.
  - The plugin sends one request for the zone list and one per zone. If it finds machines, it also sends one per template and instance type in
    use, one for the security group names, and one for each zone in which machines have private networks.
extends_documentation_fragment:
  - aurora.cluster.exoscale
  - aurora.cluster.exoscale.plugin
  - aurora.cluster.clouds.inventory
  - ansible.builtin.constructed
  - ansible.builtin.inventory_cache
options:
  plugin:
    choices: [aurora.cluster.exoscale]
  zones:
    description:
      - Names of the zones to query. An empty list selects all zones. The list may be a template.
    type: raw
    default: []
  states:
    choices: [running, stopped, starting, stopping, migrating, error, destroying, destroyed, expunging]
  hostnames:
    description:
      - Sources for the inventory host name, in order of preference. The machine ID is always the last resort.
      - V(name), V(id), or V(tag:KEY) for the value of a label.
      - Names with spaces or punctuation are ignored, as are C(localhost), C(all) and C(ungrouped).
    type: list
    elements: str
    default: [name]
  ansible_host:
    description:
      - Sources for C(ansible_host), the address that the controller uses to reach the machine, in order of preference.
      - V(public) is its public IPv4 address, V(ipv6) its public IPv6 address.
      - V(private) is the first address that a private network leases to it. V(network:NAME) is its address in the private network with that name or
        ID. Unmanaged networks do not lease addresses.
      - A machine with none of these addresses causes a warning and has no C(ansible_host).
    type: list
    elements: str
    default: [public, private, ipv6]
  cluster_address:
    default: [private, public, ipv6]
  hostvars_prefix:
    default: exoscale_
  group:
    default: exoscale
"""

EXAMPLES = r"""
# exoscale.yml: all running machines of all zones. Key and secret come from EXOSCALE_API_KEY and EXOSCALE_API_SECRET.
plugin: aurora.cluster.exoscale

---
# blue.exoscale.yml: the cluster whose machines carry the label aurora_cluster=blue, stopped members too, at two requests fewer
plugin: aurora.cluster.exoscale
zones: [ch-gva-2]
tags:
  aurora_cluster: blue
states: [running, starting, stopping, stopped, migrating]

---
# exoscale.yml: settings that the role instances_exoscale reads from group_vars/all too
plugin: aurora.cluster.exoscale
key: "{{ instances_exoscale_key }}"
secret: "{{ instances_exoscale_secret }}"
tags:
  aurora_cluster: "{{ instances_exoscale_cluster }}"

---
# Talking to each other over the private network "backend"; variables and groups of one's own
plugin: aurora.cluster.exoscale
cluster_address: ["network:backend"]
exclude: "manager.type == 'instance-pool'"
compose:
  ansible_user: "'ops'"
keyed_groups:
  - key: exoscale_zone
    prefix: zone
"""

from functools import partial

from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.client import from_options
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.settings import ARGUMENT_SPEC, resolve
from ansible_collections.aurora.cluster.plugins.plugin_utils._clouds.inventory import CloudInventory
from ansible_collections.aurora.cluster.plugins.plugin_utils._exoscale.host import facts
from ansible_collections.aurora.cluster.plugins.plugin_utils._exoscale.query import fetch


class InventoryModule(CloudInventory):
    NAME = "aurora.cluster.exoscale"
    FILES = ("exoscale.yml", "exoscale.yaml")
    QUERY = ("zones", "tags", "states")
    ADDRESSES = ("public", "private", "network", "ipv6")
    NAMES = ("name", "id", "tag")

    def check(self) -> None:
        zones = self.filled("zones", self.wanted["zones"]) or []
        names = zones if isinstance(zones, list) else str(zones).split(",")
        self.wanted["zones"] = [str(name).strip() for name in names]

    def connection(self):
        self._connection = self.given(ARGUMENT_SPEC)
        return resolve(self._connection).identity

    def ask(self, warn):
        cloud = from_options(self._connection, self.display.vv)
        machines = fetch(cloud, **self.wanted, warn=warn)
        self.display.vv(f"{cloud.settings}: {len(machines)} machines found in {cloud.calls} API calls")
        return {"machines": machines}, True

    def rows(self, data):
        for row in data["machines"]:
            yield row, partial(facts, row)
