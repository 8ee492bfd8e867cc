# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The listing of machines, for inventory and module alike."""

from __future__ import annotations

from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import find_all, find_one
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import rows, text
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.errors import CloudStackError

# Everything but the statistics, which cost the server a question to each hypervisor.
DETAILS = "group,nics,secgrp,tmpl,servoff,diskoff,affgrp,iso"


def find_scope(cloud: Any, project: str | None) -> dict:
    """Return the parameters that confine a command to a project, or to the key's own account."""
    if not project:
        return {}
    listed = rows(cloud.list("listProjects"))
    # An administrator need not be a member. The own projects come first, because names repeat in other domains.
    if not find_all(project, listed):
        listed = rows(cloud.list("listProjects", listall=True))
    known = [row for row in listed if text(row.get("id"))]
    return {"projectid": find_one("project", project, known)["id"]}


def list_machines(cloud, **params):
    try:
        return cloud.list("listVirtualMachines", details=DETAILS, **params)
    except CloudStackError as error:
        # An old server does not know all of the details.
        if error.code != 431 or "detail" not in error.text.lower():
            raise
        return cloud.list("listVirtualMachines", **params)
