# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How the members of a replicated log recognise each other: masters by their addresses, and upstream schedulers by certificates."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import setting
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import certificates
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.verification import allows_client_use

Groups = Mapping[str, list[str]]
UNKNOWN = "?"  # then no master filters
ANY = "0.0.0.0"  # noqa: S104 - nothing listens here
# Mesos takes the first that is set.
ADDRESS_SETTINGS = ("MESOS_ADVERTISE_IP", "advertise_ip", "LIBPROCESS_ADVERTISE_IP", "MESOS_IP", "ip")
COMMAND_SETTINGS = ("MESOS_IP_DISCOVERY_COMMAND", "ip_discovery_command")


def find_own_address(hostvars: Any, groups: Groups, host: str) -> str:
    """Return the address that the user has chosen for a master, or "" if it uses the address of its name."""
    given: dict[str, Any] = {}
    try:
        for variable in ("mesos_master_options", "mesos_master_environment"):
            values: Any = setting(hostvars, groups, variable, host)
            given |= values or {}
    except AnsibleError:  # such as a fact of a machine outside --limit
        return UNKNOWN
    address = next((str(given[name]).strip() for name in ADDRESS_SETTINGS if given.get(name)), "")
    if address == ANY or (not address and any(map(given.get, COMMAND_SETTINGS))):
        return UNKNOWN
    return address


def format_members(hostvars: Any, groups: Groups) -> str:
    """Return the file that embedded/mesos/src/log_members.hpp reads."""
    hosts = sorted(groups.get("mesos_master", []))
    lines = [f"{host} {find_own_address(hostvars, groups, host)}".strip() for host in hosts]
    return "\n".join([*lines, ".\n"])


def allow_client_use(groups: Groups, directory: str) -> bool:
    """Return whether all machines that connect to a scheduler can show their certificates. A missing one will be generated for both uses."""
    if not groups.get("mesos_master"):
        return False  # the certificates of other people's masters are unknown
    store = Secrets(directory)
    for name in dict.fromkeys(["ca", *groups["mesos_master"], *groups.get("aurora_scheduler", [])]):
        with contextlib.suppress(ValueError):  # preflight reports a file that cannot be read
            data = store.data(f"{name}.crt")
            if data and not all(map(allows_client_use, certificates.certificates(data))):
                return False
    return True
