# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The part of preflight with which the playbooks begin that do not run all of it: misspelt names, and invalid options."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.drain_settings import CAREFUL
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.groups import cluster_hosts
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import (
    plain_groups,
    plain_hosts,
    plain_variables,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import find_problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import load_roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.unresolved import Unresolved
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.agreement import check_agreement
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.colocation import (
    COLOCATED,
    list_colocated,
    needs_acceptance,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.imported import check_paths, find_imported
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.job_roles import ROLES
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.options import (
    check_option_name,
    find_meant,
    list_options,
    list_unused_options,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.owners import find_owner_problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.run import list_running_playbooks
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.variables import check_names
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.warnings import warn


def find_secrets_problems(hostvars: Any, groups: Mapping[str, list[str]]) -> list[str]:
    """Return the problems of the secrets, and of what the machines must agree on. The playbook secrets needs no packages."""
    known, groups = load_roles(), plain_groups(groups)
    hosts, _names = plain_hosts(hostvars, groups, known)
    problems = Problems(hosts)
    check_agreement(hosts, groups, known.defaults, problems)
    return problems.lines()


def find_option_problems(hostvars: Any, groups: Mapping[str, list[str]], task_vars: Mapping[str, Any]) -> list[str]:
    """Return a line for each misspelt variable, and for each invalid option of this run's playbooks."""
    known, hosts = load_roles(), cluster_hosts(groups) or ["localhost"]
    options, problems, names = set(list_options(known)) - list_unused_options(known), Problems(hosts), {}
    options.update(f"mesos_slave_drain_{key}" for key in CAREFUL)  # the options of drain and remove
    for host in hosts:
        names[host] = [name for name in hostvars.raw_get(host) if not name.startswith("ansible_")]
        given = [name for name in names[host] if name in options]
        for name, value in plain_variables(hostvars[host], given).items() if given else ():
            for problem in () if isinstance(value, Unresolved) else find_problems(name, value, known):
                problems.add(problem, host)
    imported = find_imported(hostvars, task_vars)
    check_paths(imported, known, problems)
    names[hosts[0]] += imported
    check_names(names, known, problems, Problems(hosts))
    if "plays/preflight" not in list_running_playbooks():  # which shows all warnings
        for name in sorted(set().union(*names.values()) - known.options.keys()):
            meant = find_meant(name, known)
            if meant in options and (warning := check_option_name(name, known, meant)[1]):
                warn(warning)
        warnings = Problems(hosts)
        for host in list_colocated(groups):
            if needs_acceptance(hostvars.raw_get(host).get(ROLES), hostvars[host]):
                warnings.add(COLOCATED, host)
        for line in warnings.lines():
            warn(line)
    return [*find_owner_problems(hostvars, groups), *problems.lines()]
