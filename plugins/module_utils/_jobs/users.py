# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ask the observers whether roles have a user on their agents."""

from __future__ import annotations

import http.client
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import quote

from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import credentials, fetch_json

TIMEOUT, AT_ONCE = 3, 64


def find_missing_users(observers: dict[str, int], roles: list[str]) -> dict[str, list[str]]:
    """Return role -> the agents that do not have its user. An agent that cannot tell is not listed. observers: host -> port."""
    known, path = {**credentials(), "plain_ports": []}, "/j/users/" + "/".join(quote(role, safe="") for role in roles)

    def ask(host: str) -> dict[str, bool]:
        try:
            return dict(fetch_json(host, observers[host], path, TIMEOUT, known=known))
        except (OSError, ValueError, TypeError, http.client.HTTPException):
            return {}

    with ThreadPoolExecutor(AT_ONCE) as pool:
        answers = dict(zip(observers, pool.map(ask, observers), strict=True))
    return {role: [host for host, users in answers.items() if users.get(role) is False] for role in roles}
