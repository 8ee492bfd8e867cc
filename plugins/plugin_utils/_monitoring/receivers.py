# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Alertmanager's configuration, from the variables that say where alerts go."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._alerts import TEST_ALERT

URL = re.compile(r"https?://")
SECRET_KEY = re.compile(r"url|password|secret|key|token|credentials")


def alertmanager_settings(
    alerts_to: str | list[str], sender: str, server: str, other: Mapping[str, Any]
) -> dict[str, Any]:
    """Return Alertmanager's configuration. The arguments are the role's variables alerts_to, mail_from, mail_server and receiver."""
    destinations = [alerts_to] if isinstance(alerts_to, str) else alerts_to
    urls = [item for item in destinations if URL.match(item)]
    # Alertmanager reads a list of addresses with commas.
    to = ", ".join(item.strip(", ") for item in destinations if item and not URL.match(item))
    receiver: dict[str, Any] = {"name": "people"}
    if to:
        receiver["email_configs"] = [
            {"to": to, "from": sender, "smarthost": server, "require_tls": False, "send_resolved": True}
        ]
    if urls:
        receiver["webhook_configs"] = [{"url": url} for url in urls]
    for name, value in other.items():
        # A second mail address or webhook is added to those of alerts_to.
        both = isinstance(receiver.get(name), list) and isinstance(value, list)
        receiver[name] = [*receiver[name], *value] if both else value
    # Each test alert is a group of its own, so Alertmanager sends it immediately.
    test = {"matchers": [f'alertname="{TEST_ALERT}"'], "group_by": ["..."], "group_wait": "0s"}
    route = {"receiver": receiver["name"], "group_by": ["alertname"], "group_wait": "30s", "repeat_interval": "4h"}
    return {"route": {**route, "routes": [test]}, "receivers": [receiver]}


def _secrets(value: Any, secret: bool) -> Iterator[str]:
    if isinstance(value, Mapping):
        for name, item in value.items():
            yield from _secrets(item, bool(SECRET_KEY.search(str(name))))
    elif isinstance(value, list):
        for item in value:
            yield from _secrets(item, secret)
    elif secret and isinstance(value, str) and value:
        yield value


def receiver_secrets(settings: Mapping[str, Any]) -> list[str]:
    """Return the passwords, tokens and URLs of a configuration. Alertmanager quotes them in error messages."""
    return list(_secrets(settings, False))
