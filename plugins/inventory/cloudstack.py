# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The machines of a CloudStack cloud as an inventory."""

from __future__ import annotations

DOCUMENTATION = r"""
name: cloudstack
short_description: The machines of a CloudStack cloud
version_added: 0.1.0
author:
  - The aurora.cluster authors (!UNKNOWN)
description:
  - Lists every machine the API key can see, and adds each machine to the groups named in its O(role_tag) tag. A cloud with
    tagged machines needs no other inventory.
  - The name of the configuration file must be C(cloudstack.yml) or end in C(.cloudstack.yml). The C(.yaml) extension is also accepted.
  - The connection options, O(owner) and O(tags) may be templates. They can use extra variables and the variables in C(group_vars/all)
    next to the file, so the key and secret only need to be defined once.
  - A machine with invalid data causes a warning and does not affect the other machines. Values from the cloud are never
    treated as templates.
notes:
  - All host variables always exist. An unknown value is null or empty.
  - O(include) and O(exclude) use the API's field names, such as C(zonename). C(cs listVirtualMachines) shows them.
  - To group by a number, convert it to text, as in C(cloudstack_cpus | string).
  - Each combination of file, endpoint, key and filters has its own cache, without user data and passwords. C(--flush-cache) refreshes it.
  - If the cloud limits requests, the plugin waits up to five minutes. After a network error, it retries for 15 seconds.
  - If the cloud keeps listing fewer machines than it counts, the plugin warns and does not cache the list.
extends_documentation_fragment:
  - aurora.cluster.cloudstack
  - aurora.cluster.cloudstack.plugin
  - aurora.cluster.clouds.inventory
  - ansible.builtin.constructed
  - ansible.builtin.inventory_cache
options:
  # Ansible converts options before their templates are filled in, so that these have to be converted afterwards.
  config:
    type: str
  timeout:
    type: raw
  ca_file:
    type: str
  dangerous_no_tls_verify:
    type: raw
  plugin:
    choices: [aurora.cluster.cloudstack]
  zones:
    description: Zone names or IDs. Machines in other zones are excluded.
    type: list
    elements: str
    default: []
  owner:
    description:
      - Selects the machines of one owner, exactly as M(aurora.cluster.cloudstack_instances) does with this value as its C(project).
      - The value is the name or ID of a project. An empty string stands for the API key's own account, also for an administrator.
      - Cannot be combined with O(projects), O(domain) or O(account).
      - Without it, the plugin warns if C(aurora_cluster_provider) is V(cloudstack), unless C(aurora_cluster_several_owners) is true.
    type: str
    version_added: 1.2.0
  projects:
    description:
      - Project names or IDs. Machines outside these projects are excluded.
      - V(none) selects machines that are not in a project. V(all) selects all machines, whether or not they are in a project.
    type: list
    elements: str
    default: [all]
  domain:
    description: Path, name or ID of a domain. Machines outside this domain and its subdomains are excluded.
    type: str
  account:
    description:
      - Account name (case-insensitive). Machines in other accounts are excluded, as are machines in projects, which have no account.
    type: str
  states:
    choices:
      [running, stopped, starting, stopping, migrating, restoring, shutdown, error, unknown, destroyed, expunging]
  hostnames:
    description:
      - Sources for the inventory host name, in order of preference. The machine ID is always the last resort.
      - V(name), V(displayname), V(id), or V(tag:KEY) for the value of a tag.
      - Names with spaces or punctuation are ignored, as are C(localhost), C(all) and C(ungrouped).
    type: list
    elements: str
    default: [name]
  ansible_host:
    description:
      - Sources for C(ansible_host), the address that the controller uses to reach the machine, in order of preference.
      - V(default) is the IPv4 address of the default NIC. V(network:NAME) is the IPv4 address of the NIC in the network with
        that name or ID.
      - V(public) is the machine's static NAT public IPv4 address.
      - V(port_forward) is the public address that forwards a port to port 22 of the machine. That port becomes C(ansible_port).
        V(port_forward:PORT) is for another port of the machine. This requires an extra API call.
      - V(ipv6) is an IPv6 address of the machine, preferably on its default NIC. V(ipv6:NAME) is the IPv6 address of the NIC in
        the named network.
      - A machine with none of these addresses causes a warning and has no C(ansible_host).
    type: list
    elements: str
    default: [public, default, ipv6]
  cluster_address:
    default: [default, ipv6]
  hostvars_prefix:
    default: cloudstack_
  group:
    default: cloudstack
"""

EXAMPLES = r"""
# cloudstack.yml: all running machines. Endpoint, key and secret come from CLOUDSTACK_* variables or ~/.cloudstack.ini.
plugin: aurora.cluster.cloudstack

---
# blue.cloudstack.yml: the cluster whose machines carry the tag cluster=blue, stopped members too
plugin: aurora.cluster.cloudstack
endpoint: https://cloud.example.org/client/api
region: production
tags:
  cluster: blue
states: [running, starting, stopping, stopped, migrating, restoring, shutdown, unknown]

---
# cloudstack.yml: settings that the role instances_cloudstack reads from group_vars/all.yml too
plugin: aurora.cluster.cloudstack
endpoint: "{{ instances_cloudstack_endpoint }}"
key: "{{ instances_cloudstack_key }}"
secret: "{{ instances_cloudstack_secret }}"
owner: "{{ instances_cloudstack_project | default('') }}"
tags:
  aurora_cluster: "{{ instances_cloudstack_cluster }}"

---
# Reached through forwarded ports, talking to each other over the network "backend"
plugin: aurora.cluster.cloudstack
ansible_host: [port_forward, public, default]
cluster_address: ["network:backend"]

---
# Groups and variables of one's own, and an answer that is good for ten minutes
plugin: aurora.cluster.cloudstack
projects: [none, "Data Science"]
include: "memory >= `4096` && starts_with(templatename, 'Debian')"
exclude: "contains(securitygroup[].name, 'legacy')"
hostnames: ["tag:fqdn", displayname, name]
strict: true
compose:
  ansible_user: "'debian' if cloudstack_template is match('Debian') else 'root'"
groups:
  big: cloudstack_memory_mb >= 16384
keyed_groups:
  - key: cloudstack_zone
    prefix: zone
cache: true
cache_plugin: ansible.builtin.jsonfile
cache_connection: ~/.cache/cloudstack
cache_timeout: 600
"""

from contextlib import suppress
from functools import partial

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.client import from_options
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.host import facts
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.settings import ARGUMENT_SPEC, resolve
from ansible_collections.aurora.cluster.plugins.plugin_utils._clouds.inventory import CloudInventory
from ansible_collections.aurora.cluster.plugins.plugin_utils._cloudstack.query import Query, check, fetch
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.owners import ALLOW, describe_missing_owner


class InventoryModule(CloudInventory):
    NAME = "aurora.cluster.cloudstack"
    FILES = ("cloudstack.yml", "cloudstack.yaml")
    ADDRESSES = ("default", "public", "port_forward", "network", "ipv6")
    NAMES = ("name", "displayname", "id", "tag")
    QUERY = ("zones", "projects", "domain", "account", "tags", "states")

    def check(self):
        preferences = self.get_option("ansible_host") + self.get_option("cluster_address")
        self.wanted["forwards"] = any(str(one).startswith("port_forward") for one in preferences)
        # Projects that nobody asked for are left out where a cloud has none.
        self.wanted["projects_given"] = self.get_option_and_origin("projects")[1] != "default"
        if (owner := self.get_option("owner")) is not None:
            self.wanted["owner"] = str(self.filled("owner", owner) or "")
        else:
            self._warn_of_missing_owner()
        self._query = Query(**self.wanted)
        check(self._query)

    def _warn_of_missing_owner(self) -> None:
        known = self.templar.available_variables
        with suppress(ValueError, AnsibleError):  # preflight reports a wrong value
            given = {
                name: self.filled(name, known[name]) for name in ("aurora_cluster_provider", ALLOW) if name in known
            }
            if given and (warning := describe_missing_owner(given)):
                self.display.warning(warning)

    def connection(self):
        self._connection = self.given(ARGUMENT_SPEC)
        return resolve(self._connection).identity

    def ask(self, warn):
        cloud = from_options(self._connection, self.display.vv, warn=warn)
        data = fetch(cloud, self._query)
        self.display.vv(f"{cloud.settings}: {len(data['machines'])} machines found in {cloud.calls} API calls")
        return data, not cloud.short

    def rows(self, data):
        forwards = {}
        for rule in data.get("forwards") or []:
            if isinstance(rule, dict):
                forwards.setdefault(str(rule.get("virtualmachineid")), []).append(rule)
        for row in data["machines"]:
            ident = str(row.get("id")) if isinstance(row, dict) else None
            yield row, partial(facts, row, forwards.get(ident, ()))
