# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read how the HTTP routes have answered in the last minute. Each balancer counts that in a stick table; see haproxy.cfg.j2."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._agents.routes import fetch_page, read_servers

STICK_TABLE = "route-responses"
HANDFUL = 10  # fewer errors are no symptom, and this many good responses in a row end it


@dataclass
class Responses:
    """The responses of one route, at all balancers."""

    count: int = 0
    errors: int = 0  # status 500 or above
    lasting_errors: int = 0  # at the balancers where they have not ended
    slower: Counter[int] = field(default_factory=Counter)  # milliseconds -> the responses that took longer

    def add(self, counted: Mapping[str, Any]) -> None:
        errors = min(counted["errors"], counted["count"])  # HAProxy estimates each rate by itself
        self.count += counted["count"]
        self.errors += errors
        if counted["since_error"] < HANDFUL:
            self.lasting_errors += errors
        self.slower.update({int(limit): count for limit, count in counted["slower"].items()})

    @property
    def is_failing(self) -> bool:
        return self.lasting_errors >= HANDFUL and self.lasting_errors > self.count / 2

    def summarize(self) -> dict[str, int | None]:
        """median_ms is the lowest limit that half of the responses have kept, or None without such a limit."""
        kept = [limit for limit, count in self.slower.items() if self.count and count <= self.count / 2]
        return {"count": self.count, "errors": self.errors, "median_ms": min(kept, default=None)}


def add_responses(
    found: dict[str, Responses], member: Mapping[str, Any], routes: Iterable[Mapping[str, Any]], table: str
) -> None:
    """Add a balancer's responses to those of each route. table: its statistics in CSV."""
    backends = read_servers(table)
    if STICK_TABLE not in backends:  # no HTTP routes, a user's own track-sc2, or the settings of 2.0
        return
    for route in routes:
        if route["backend"] in backends and not route["listen"]:
            counted = json.loads(fetch_page(member, f"/responses?{route['backend']}"))
            found.setdefault(route["name"], Responses()).add(counted)
