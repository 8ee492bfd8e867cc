# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Query a component's running daemon, and note in the look at its unit why it needs a restart."""

from __future__ import annotations

import socket
from functools import partial

from ansible_collections.aurora.cluster.plugins.module_utils._look import (
    hanging,
    listening,
    loopback,
    proxy,
    scheduler_guard,
)
from ansible_collections.aurora.cluster.plugins.module_utils._look.ask import ask
from ansible_collections.aurora.cluster.plugins.module_utils._look.unit import Run

ANSWERING = ("leader", "follower", "none")


def reached_at(host: str, address: str | None) -> str:
    """Return a name, or the address where the name is not known yet: hosts files are written after the look."""
    try:
        socket.getaddrinfo(host, None)
    except OSError:
        return address or host
    return host


def ask_daemon(run: Run, params: dict, unit: str, seen: dict) -> dict | None:
    """Return the fact `answer`. params: the options of component_facts."""
    asked = params["ask"]
    if not asked or not seen["daemons"][unit]["active"]:
        return None
    daemon = seen["daemons"][unit]
    deployed = (seen["settings"] or {}).get(asked["setting"], "")
    more = {name: asked[name] for name in ("library_port", "agents") if asked[name]}
    port = int(deployed) if deployed.isdigit() else asked["port"]
    bound = loopback.find_loopback(unit, port)
    is_astray = bound and seen["settings"] and loopback.binds_to_name(params["settings"], asked["host"])
    # A ZooKeeper server on loopback may still vote, over connections that it opens. So it must not count as down.
    host = bound if is_astray and params["component"] == "zookeeper" else reached_at(asked["host"], asked["address"])
    question = partial(ask, params["component"], host, [port], **more)
    answer = hanging.ask_patiently(question, daemon)
    if answer["mode"] == "down":  # restarted like a daemon that has not read its settings
        daemon["unread"] = daemon["unread"] or listening.silence(run, unit, port)
    if seen["daemons"].get(proxy.PROXY, {}).get("active") and answer["mode"] in ANSWERING:
        passage = proxy.check_proxy()
        seen["daemons"][proxy.PROXY]["unchecked"] = passage.unchecked
        if passage.fault and question()["mode"] in ANSWERING:  # otherwise the scheduler has just ended
            seen["daemons"][proxy.PROXY]["hangs"] = passage.fault
    if asked.get("guard") and answer["mode"] in ANSWERING and scheduler_guard.ask_for_guard(host, port, 5) is False:
        daemon["unguarded"] = True
        daemon["unread"] = daemon["unread"] or scheduler_guard.UNGUARDED  # site restarts it, and fails if it stays so
    if is_astray:
        loopback.note_loopback(daemon, bound, asked["host"], asked["address"] or "")
    return answer
