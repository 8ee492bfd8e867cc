# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ask for all secrets that the roles and the inventory would ask for, so that the missing secrets are created in one place."""

from __future__ import annotations

import contextlib
import functools
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from ansible.errors import AnsibleUndefinedVariable
from ansible.template import Templar
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing import balancer
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.team_values import (
    TEAMS,
    Evaluation,
    evaluate_in_turn,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import raw
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.variables import RoleVariables
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import run_mode

LOOKUP = re.compile(r"""["']aurora\.cluster\.(password|secrets)["']""")
NOT_OF_THE_INVENTORY = ("_", "ansible_facts", "groups", "hostvars")  # how their names begin


def _find_lookups(value: Any) -> Iterator[str]:
    if isinstance(value, str) and LOOKUP.search(value):
        yield value
    elif isinstance(value, (Mapping, list)):
        for item in value.values() if isinstance(value, Mapping) else value:
            yield from _find_lookups(item)


def _run_lookups(value: Any, templar: Templar) -> dict[str, Any]:
    results = {}
    for template in _find_lookups(value):
        with contextlib.suppress(AnsibleUndefinedVariable):  # only a role of the user's can evaluate it
            results[template] = templar.template(template)
    return results


def provide_secrets(hostvars: Any, groups: Mapping[str, list[str]], hosts: Iterable[str], templar: Templar) -> None:
    """Create and renew what these machines need. AnsibleError or UndefinedError says why that is impossible."""
    teams: dict[str, list[Evaluation]] = {name: [] for name in TEAMS}
    for host in hosts:
        given = {**raw(hostvars, host), "hostvars": hostvars, "groups": groups}
        variables = RoleVariables("_common", given, templar)
        plain(variables["_common_secrets"])
        if host in groups.get(balancer.GROUP, []):
            certified, directory = plain(variables["_common_certified"]), plain(variables["_common_secrets_directory"])
            balancer.issue_certificate(hostvars, groups, certified["names"], directory, certified["aliases"])
        own = templar.copy_with_new_env(available_variables=given)
        for name, value in given.items():
            if name in teams:
                evaluate_in_turn(teams[name], given, name, functools.partial(_run_lookups, value, own))
            elif not name.startswith(NOT_OF_THE_INVENTORY):
                _run_lookups(value, own)


def describe_discarded(hostvars: Any, groups: Mapping[str, list[str]], hosts: list[str], templar: Templar) -> str:
    """Return why a deployment must stop because its job would discard secrets, or "". Stand-ins show which secrets it needs."""
    if not run_mode.discards_files(hostvars[hosts[0]]):
        return ""
    with run_mode.use_stand_ins():
        provide_secrets(hostvars, groups, hosts, templar)
        files = run_mode.list_stand_ins()
    return f"{run_mode.describe_discarding(files)}." if files else ""
