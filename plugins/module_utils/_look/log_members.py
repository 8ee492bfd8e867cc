# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read whose messages the running master's replicated log accepts. embedded/mesos/README.md describes both files."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._ownership import read_text

MEMBERS = "/etc/aurora-cluster/mesos-master-members"
STATE = "/run/cluster-master/log-members"


def read_log_members() -> dict[str, str]:
    """Return `address`, and either `admits` or `open`. The result is empty for a master that is stopped, or has no filter."""
    return dict(line.partition(" ")[::2] for line in read_text(STATE).splitlines())
