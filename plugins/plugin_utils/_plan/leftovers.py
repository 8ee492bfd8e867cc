# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find members that left their group but still run or are still configured, and agents whose masters are gone. Pure, like the rest of the plan."""

from __future__ import annotations

import re
from collections.abc import Collection

from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import LEFT, Row


def leftover_members(
    component: str, looks: dict[str, dict[str, dict]], group: list[str], there: dict[str, str], leaving: Collection[str]
) -> list[Row]:
    """Return a row for each leftover member. there: machine -> its units of the component. leaving: machines that have a row already."""
    found = {host: f"still installed: {units}" for host, units in there.items() if host not in leaving}
    for host, seen in looks.get(component, {}).items():
        for name in re.findall(r"=(\S+)", (seen["settings"] or {}).get("members", "")):
            if name not in group and name not in leaving:
                found.setdefault(name, f"still listed in the configuration on {host}")
    if component == "mesos_slave":
        looked_at = looks.get(component, {})
        names = {seen["wanted"].get("hostname") for seen in looked_at.values()}
        names |= {(seen["settings"] or {}).get("hostname") for seen in looked_at.values()}
        registered = {
            name for seen in looks.get("mesos_master", {}).values() for name in (seen["answer"] or {}).get("agents", [])
        }
        # An agent that was not inspected may be registered under any name.
        if all(host in looked_at or host in registered for host in group):
            for name in registered - names - set(group):
                found.setdefault(name, "registered with the leading master")
    return [Row(component, host, LEFT, reason) for host, reason in sorted(found.items())]


def orphans(looks: dict[str, dict[str, dict]], groups: dict[str, list[str]]) -> str:
    """Return a warning if agents still belong to masters, or daemons to a ZooKeeper, that lost all state. Otherwise return "".

    This happens, for example, after the only master was lost.
    """

    def anew(component: str) -> bool:
        seen, group = looks.get(component, {}), groups.get(component, [])
        if any(look["problems"] for look in seen.values()):  # the data may only be elsewhere, and the plan refuses
            return False
        return bool(group) and all(
            host in seen and seen[host]["state"] is False and seen[host]["settings"] is None for host in group
        )

    agents = [host for host, seen in looks.get("mesos_slave", {}).items() if seen["state"]]
    if anew("mesos_master") and agents:
        what = (
            f"{', '.join(agents)}: these agents belong to masters that lost all state. "
            "The masters will start empty and will have no record of the jobs running on these agents."
        )
    elif anew("zookeeper") and (hosts := _look_for(groups["zookeeper"], looks)):
        what = (
            f"{', '.join(hosts)}: these machines use the ZooKeeper ensemble on {', '.join(groups['zookeeper'])}, which lost all its data. "
            "ZooKeeper will start empty, so any jobs that an embedded scheduler stored in ZooKeeper are also lost."
        )
    else:
        return ""
    return f"{what} If you have a backup, restore it with aurora.cluster.restore as soon as this run finishes."


def _look_for(servers: list[str], looks: dict[str, dict[str, dict]]) -> list[str]:
    """Return the masters and agents whose deployed settings name one of these ZooKeeper servers."""
    told = {
        host: (seen["settings"] or {}).get(name) or ""
        for component, name in (("mesos_master", "zk"), ("mesos_slave", "master"))
        for host, seen in looks.get(component, {}).items()
    }
    return [host for host, url in told.items() if {*re.findall(r"[^/,@:]+(?=:\d)", url)} & {*servers}]
