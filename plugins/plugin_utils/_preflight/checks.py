# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""All checks of an inventory, in the order in which their problems are shown."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.groups import cluster_hosts
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain_groups, plain_hosts
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import load_roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.written import check_attributes
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.agreement import (
    check_agreement,
    check_packaged_executor,
    check_spare_members,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.balancers import check_balancers
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.colocation import (
    COLOCATED,
    list_colocated,
    needs_acceptance,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.directories import check_archives
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.foreign import (
    check_foreign_groups,
    check_foreign_variables,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.imported import check_imported, find_imported
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.inventory import (
    check_inventory,
    misspelt_groups,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.job_roles import ROLES, check_job_roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.names import check_left_out, check_named
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.options import list_unused_options
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.owners import find_owner_problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.receivers import check_receivers
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.run import (
    describe_partly_read_variables,
    describe_unread_variables,
    list_playbook_relative,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.sources import (
    check_files,
    check_sources,
    check_versions,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.tags import tag_problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.variables import (
    check_names,
    check_role_variables,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import (
    find_task_variables,
    get_loader,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.warnings import warn


def inventory_problems(hostvars, groups, chosen, refuses_colocation):
    """Return a line for each problem of the inventory; `chosen` are the hosts of the run, which --limit may have reduced."""
    known = load_roles()
    groups = plain_groups(groups)
    meant = misspelt_groups(groups)
    groups.update({wanted: groups[name] for name, wanted in meant.items()})
    imported = find_imported(hostvars, find_task_variables())
    hosts, names = plain_hosts(hostvars, groups, known, imported)
    unused = list_unused_options(known)
    hosts = {
        host: {name: value for name, value in found.items() if name not in unused} for host, found in hosts.items()
    }
    problems, warnings = Problems(hosts), Problems(hosts)
    for text in [*tag_problems(), *find_owner_problems(hostvars, groups)]:
        problems.add(text)
    for name, wanted in meant.items():
        problems.add(
            f"group {name} is not used by this collection: did you mean {wanted}? It can stay as a child group of {wanted}"
        )
    check_foreign_groups(groups, names, warnings)
    check_inventory(hosts, groups, known.defaults, problems)
    check_named(hosts, problems)
    check_left_out({host: hosts[host] for host in cluster_hosts(groups)}, warnings)
    check_agreement(hosts, groups, known.defaults, problems)
    check_spare_members(hosts, groups, warnings)
    check_packaged_executor(hosts, groups, known.defaults, warnings)
    check_archives(hosts, groups, known, problems)
    check_names(names, known, problems, warnings)
    check_foreign_variables(names, hosts, known, warnings)
    for text in describe_unread_variables(known.options.keys() - unused - set().union(*names.values())):
        warnings.add(text)
    for text in describe_partly_read_variables(known.options.keys() - unused):
        problems.add(text)
    for host in hosts:
        for name in list_playbook_relative(hostvars, host, known.options.keys() - unused):
            problems.add(f"{name} depends on playbook_dir, which differs between plays: use inventory_dir", host)
    check_imported(imported, hosts, hostvars, known, problems, warnings)
    check_role_variables(hosts, groups, known, problems)
    check_job_roles(hosts, groups, known.defaults, problems, warnings)
    for host in list_colocated(groups):
        if needs_acceptance(hosts[host].get(ROLES), hosts[host]):
            (problems if refuses_colocation else warnings).add(COLOCATED, host)
    check_receivers(hosts, groups, problems)
    check_balancers(hosts, groups, get_loader(hostvars), problems, warnings)
    check_attributes(hosts, groups, warnings)
    check_sources(hosts, groups, known, problems)
    check_versions(hosts, groups, known, chosen, problems)
    check_files(hosts, groups, known, problems)
    for line in warnings.lines():
        warn(line)
    return problems.lines()
