# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the variables that say where alerts go."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import InvalidValueError, read
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems

NAMES = ("cluster_monitoring_alerts_to", "cluster_monitoring_receiver", "cluster_monitoring_test_alert")


def check_receivers(hosts: Mapping[str, Any], groups: Mapping[str, list[str]], problems: Problems) -> None:
    for host in groups.get("cluster_monitoring", []):
        try:
            alerts_to, receiver, test = (read(hosts[host], name) for name in NAMES)
        except InvalidValueError:
            continue  # the check of values reports it
        if isinstance(alerts_to, Mapping):
            problems.add(f"{NAMES[0]}: must be a string or a list. Use {NAMES[1]} for a dictionary", host)
        elif test and not alerts_to and not receiver:
            problems.add(f"{NAMES[2]} is true, but alerts have no receiver: set {NAMES[0]} or {NAMES[1]}", host)
