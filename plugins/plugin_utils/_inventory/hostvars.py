# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""From Ansible's hostvars to the plain data that the preflight checks work on."""

from __future__ import annotations

import functools
from collections.abc import Mapping

from ansible.errors import AnsibleError
from ansible.vars.hostvars import HostVarsVars
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.facts import read_raw_variables
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.groups import cluster_hosts
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.role_defaults import read_role_files
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import HELD_BACK, KEPT
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.team_values import TEAMS, evaluate_in_turn
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.templates import Search
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.unresolved import Unresolved
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import drop_omitted, get_loader
from jinja2 import Undefined, UndefinedError

ADDRESS_VARIABLES = ("ansible_host", "ansible_ssh_host", "ansible_port", "cluster_address")
# Read by Ansible when it connects. They are looked at for the same reasons as the roles' own; their values are not shown.
CONNECTION_VARIABLES = (
    "ansible_user",
    "ansible_password",
    "ansible_ssh_pass",
    "ansible_ssh_private_key_file",
    "ansible_ssh_common_args",
    "ansible_python_interpreter",
    "ansible_become",
    "ansible_become_user",
    "ansible_become_pass",
    "ansible_become_password",
    "ansible_sudo_pass",
)
# Variables of one machine that the roles read for others too, which do not have what only its own role knows.
READ_BY_OTHERS = {
    *(variable for component in COMPONENTS.values() for variable in component.ports),
    *("aurora_scheduler_cluster_name", "aurora_scheduler_health_timeout", "aurora_scheduler_hostname"),
    *("aurora_scheduler_backup_dir", "aurora_scheduler_log_zk_group_path"),
    *("aurora_scheduler_serverset_path", "mesos_master_credentials", "mesos_master_zk", "mesos_slave_hostname"),
    *("mesos_slave_executor_install_method", "mesos_slave_executor_package_version"),
    *("mesos_slave_images", "mesos_slave_options"),
    *("mesos_slave_observer", "mesos_slave_serial", "mesos_slave_work_dir", "zookeeper_id"),
}


class Members(list):
    """The hosts of a group in the inventory's order. Whether one is among them is asked for each host, and told at once."""

    def __init__(self, hosts):
        super().__init__(hosts)
        self._known = frozenset(self)

    def __contains__(self, host):
        return host in self._known


def plain_groups(groups):
    return {str(name): Members(map(str, members)) for name, members in groups.items()}


def plain(value):
    """Return ordinary dictionaries and lists: Ansible's own carry all variables with them, whenever they are copied.

    Raises UndefinedError for a template that has no value.
    """
    if isinstance(value, Undefined):
        str(value)
    if isinstance(value, Mapping):
        return {name: plain(item) for name, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [plain(item) for item in value]
    return value


def _plain_variable(variables, name):
    try:
        return plain(variables[name])
    except (AnsibleError, UndefinedError) as error:
        return Unresolved(" ".join(str(error.__cause__ or error).split()).rstrip("."))


def plain_variables(variables, names):
    """Return those of a machine's variables that are set. hostvars templates a value when it is read."""
    return {name: _plain_variable(variables, name) for name in names if name in variables}


def plain_in_turn(raw, names, loader, host, teams=()):
    """Return what plain_variables does, from the untemplated variables `raw`.

    Ansible evaluates a variable again wherever a template mentions it. Here, later templates get the values that are already known.
    teams: variable -> its evaluations on the machines before this one (team_values.py).
    """
    known, values = dict(raw), {}
    variables = HostVarsVars(known, loader, host)
    for name in names:
        evaluate = functools.partial(_plain_variable, variables, name)
        values[name] = evaluate_in_turn(teams[name], raw, name, evaluate) if name in teams else evaluate()
        if isinstance(values[name], (str, int)) and "{" not in str(values[name]):  # which Ansible could evaluate twice
            known[name] = values[name]
    return values


def evaluate_in_role(raw, hostvars, host, role, name):
    """Return the value that a variable has while its role runs, where the role's defaults exist too; or Unresolved."""
    variables = {**read_role_files(role, "defaults"), **raw, "hostvars": hostvars}
    return plain_variables(HostVarsVars(variables, get_loader(hostvars), host), [name])[name]


def looked_at(name, known):
    """Whether a variable is read here. One that only begins like a role's may be of somebody else's roles, which know what it refers to."""
    return (
        name in known.options
        or name in ("inventory_dir", HELD_BACK, KEPT)  # where the secrets are, and how far the cluster is secured
        or name in ADDRESS_VARIABLES
        or name in CONNECTION_VARIABLES
    )


def plain_hosts(hostvars, groups, known, imported=None):
    """Return, for each machine of the cluster, what the inventory sets for it and the checks look at, and the names of all it sets.

    Both are dictionaries by host. The names leave out the variables that Ansible itself sets. `imported` are variables that override the inventory's.
    """
    hosts, names = {}, {}
    wanted, teams = {}, {name: [] for name in TEAMS}
    for host in cluster_hosts(groups):
        raw = {**read_raw_variables(hostvars, host), **(imported or {})}
        for name in raw:
            if name not in wanted:
                wanted[name] = looked_at(name, known)
        hosts[host] = plain_in_turn(raw, [name for name in raw if wanted[name]], get_loader(hostvars), host, teams)
        # A role's own templates may look at other machines; what is read for other machines may not.
        looking = [
            name
            for name in hosts[host]
            if name not in READ_BY_OTHERS and name not in ADDRESS_VARIABLES and "hostvars" in str(raw.get(name))
        ]
        if looking:
            own = HostVarsVars({**raw, "hostvars": hostvars}, get_loader(hostvars), host)
            hosts[host].update(plain_variables(own, looking))
        for name, value in hosts[host].items():
            if isinstance(value, Unresolved) and name not in READ_BY_OTHERS and (role := known.role_of(name)):
                hosts[host][name] = evaluate_in_role(raw, hostvars, host, role.name, name)
            if name.endswith("_options"):
                hosts[host][name] = drop_omitted(hosts[host][name])
        names[host] = [name for name in raw if not name.startswith("ansible_")]
        unresolved = {name: value for name, value in hosts[host].items() if isinstance(value, Unresolved)}
        if unresolved:
            explain(unresolved, raw, known)
    return hosts, names


def explain(unresolved, raw, known):
    """Note at each of the values without a value what it refers to."""
    words = {
        *known.options,
        *ADDRESS_VARIABLES,
        *CONNECTION_VARIABLES,
        *(name for name in raw if not name.startswith("ansible_")),
    }
    for name, value in unresolved.items():
        search = Search(raw, known.options).follow(name)
        value.unknown, value.encrypted, value.known = search.unknown, search.encrypted, words
        value.facts, value.late = search.facts, search.late
        value.final = not search.late
