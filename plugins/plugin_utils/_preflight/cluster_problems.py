# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find problems in an inventory before any machine is changed."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.core_version import core_problem
from jinja2 import pass_context


@pass_context
def cluster_problems(context, hostvars, groups):
    if old := core_problem():
        return [old]
    # An ansible-core that is too old may lack what the checks are made of.
    from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.checks import inventory_problems

    chosen = context.get("ansible_play_hosts_all") or [*hostvars]
    return inventory_problems(hostvars, groups, chosen, bool(context.get("_run_refuses_colocation")))
