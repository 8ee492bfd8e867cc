# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether apt and others can read aurora_cluster_proxy: each proxy is a URL, or a host with its port."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import complete_proxies

URL = re.compile(r"(https?|socks(4a?|5h?))://[^\s/]\S*", re.IGNORECASE)


def check_proxies(hosts: Mapping[str, Mapping], problems: Any) -> None:
    for host, variables in hosts.items():
        proxies = variables.get("aurora_cluster_proxy")
        for name, value in complete_proxies(proxies).items() if isinstance(proxies, Mapping) else ():
            if isinstance(value, str) and value and "no_proxy" not in str(name).lower() and not URL.fullmatch(value):
                # A password may be in it.
                problems.add(
                    f"aurora_cluster_proxy: {name} must be the address of an HTTP or SOCKS proxy, such as http://proxy.example.org:3128",
                    host,
                )
