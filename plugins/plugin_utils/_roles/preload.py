# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Load once, before a play, what the process of each task would load again."""

from __future__ import annotations

from ansible import context
from ansible_collections.aurora.cluster.plugins.module_utils._components import DAEMONS
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.core_version import core_problem
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import load_roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.values import form_of
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.component import load_templates
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.settings import truth_values
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.variables import preload
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.memory import freeze_objects

LISTING = ("syntax", "listhosts", "listtasks", "listtags")  # --syntax-check, --list-hosts and so on


def preloaded(hosts: str) -> str:
    """Return a play's hosts unchanged, and preload the filters and the roles' specs.

    Ansible loads all filters of a collection in the first process that needs one. Each task has its own process, and would load them again.
    The parent of these processes evaluates hosts, so the tasks inherit what is loaded here.
    """
    if any(context.CLIARGS.get(option) for option in LISTING):
        return hosts  # no task follows
    if core_problem():
        return hosts  # loading would fail, and preflight reports the version
    form_of("", load_roles().forms)  # no pattern matches, so all patterns are compiled
    load_templates()
    truth_values()
    preload(DAEMONS)  # the other components are on one machine as a rule, or on none
    freeze_objects()
    return hosts
