# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Send a test alert through the local Alertmanager, and find out whether it was delivered."""

from __future__ import annotations

import datetime
import re
import time
from collections import Counter
from collections.abc import Mapping

from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import fetch

TEST_ALERT = "TestAlert"
PAUSE = 0.5
ANSWER = 10  # seconds for Alertmanager to answer
ATTEMPTS = 3  # Alertmanager retries for minutes, but further attempts tell nothing new
COUNTER = re.compile(r'^alertmanager_(notification\w+)_total\{[^}]*integration="(\w+)"[^}]*\} (\S+)$', re.MULTILINE)


def _request(port: int, path: str, post: object = None) -> str:
    status, body = fetch("127.0.0.1", port, path, ANSWER, post, known={})
    text = body.decode("utf-8", "replace")
    if status != 200:
        raise OSError(f"{path} returned HTTP {status}: {text.strip()[:500]}")
    return text


def read_counters(port: int) -> Counter[tuple[str, str]]:
    """Return Alertmanager's counters of notifications, by name and integration."""
    found: Counter[tuple[str, str]] = Counter()
    for name, integration, value in COUNTER.findall(_request(port, "/metrics")):
        found[name, integration] += int(float(value))
    return found


def count_destinations(receiver: Mapping[str, object]) -> dict[str, int]:
    """Return how many destinations a receiver has for each integration, such as email or slack."""
    return {
        name.removesuffix("_configs"): len(configs)
        for name, configs in receiver.items()
        if name.endswith("_configs") and isinstance(configs, list) and configs
    }


def _outcome(added: Counter[tuple[str, str]], integration: str, destinations: int) -> str:
    failed = added["notification_requests_failed", integration]
    if added["notification_requests", integration] - failed >= destinations:
        return "delivered"
    return "failed" if failed >= ATTEMPTS or added["notifications_failed", integration] else "pending"


def send_test_alert(port: int, destinations: Mapping[str, int], timeout: float) -> dict[str, str]:
    """Return delivered, failed or pending for each integration. Raises OSError if Alertmanager does not answer."""
    before, started = read_counters(port), time.monotonic()
    now = datetime.datetime.now(datetime.UTC)
    alert = {
        "labels": {"alertname": TEST_ALERT, "sent": now.isoformat(timespec="milliseconds")},
        "annotations": {
            "summary": "This is a test alert",
            "description": "It was sent with cluster_monitoring_test_alert=true. No action is needed.",
        },
        "endsAt": (now + datetime.timedelta(seconds=max(timeout, 60))).isoformat(),
    }
    _request(port, "/api/v2/alerts", [alert])
    last: dict[str, str] = {}
    while True:
        time.sleep(PAUSE)
        added = read_counters(port) - before
        outcomes = {name: _outcome(added, name, count) for name, count in destinations.items()}
        # Alertmanager counts a request just before it counts the failure, so one reading is not enough.
        if outcomes == last and ("pending" not in outcomes.values() or time.monotonic() - started > timeout):
            return outcomes
        last = outcomes
