# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell which of today's protections the deployed daemons of this machine have, and which they lack."""

from __future__ import annotations

import os
import re

from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import CREDENTIALS
from ansible_collections.aurora.cluster.plugins.module_utils._look.secret_marks import SETTINGS
from ansible_collections.aurora.cluster.plugins.module_utils._ownership import read_text

SECURITY, PROXY, READING, OBSERVER_LOGIN = "security", "proxy", "reading", "observer_login"
PROXY_SETTINGS = "/etc/default/aurora-proxy-cluster"
PROXY_CONFIG = "/etc/aurora-cluster/aurora-proxy.conf"
OBSERVER_SETTINGS = "/etc/default/thermos-cluster"


def list_lacking() -> list[str] | None:
    """Return None if the machine has no member of an ensemble and no agent."""
    settings = {component: text for component, path in SETTINGS.items() if (text := read_text(path))}
    if not settings:
        return None
    if not os.path.exists(CREDENTIALS) and not any("\n# Security: " in text for text in settings.values()):
        return [SECURITY]
    lacking = []
    present = list_protections()
    # Since 2.0, each secured scheduler has this setting. If such a scheduler lacks its proxy, that is a fault or a choice.
    if "aurora_scheduler" in settings and READING not in present:
        lacking += [READING] if PROXY in present else [READING, PROXY]
    if read_text(OBSERVER_SETTINGS) and OBSERVER_LOGIN not in present:
        lacking.append(OBSERVER_LOGIN)
    return lacking


def list_protections() -> list[str]:
    """Return what this machine has. A machine without the daemon neither has nor lacks its protections."""
    present = {
        PROXY: os.path.exists(PROXY_SETTINGS),
        READING: "\nAURORA_READING=" in (read_text(SETTINGS["aurora_scheduler"]) or ""),
        OBSERVER_LOGIN: "\nOBSERVER_LOCAL_LOGIN=" in (read_text(OBSERVER_SETTINGS) or ""),
    }
    return [name for name, is_present in present.items() if is_present]


def read_proxy_port() -> int | None:
    """Return the port of the deployed proxy, also of a stopped one. 0: the scheduler has no proxy. None: unknown, or no scheduler."""
    if not os.path.exists(PROXY_SETTINGS):
        return 0 if read_text(SETTINGS["aurora_scheduler"]) else None
    found = re.search(r"^ *listen \S+:(\d+) ssl;", read_text(PROXY_CONFIG), re.MULTILINE)
    return int(found[1]) if found else None
