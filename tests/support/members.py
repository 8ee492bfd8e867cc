# SPDX-License-Identifier: GPL-3.0-or-later
"""Members of ensembles and agents as component_facts sees them, for tests of the plan."""

from __future__ import annotations

import copy

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import states

IDENTITY = {
    "zookeeper": [
        {"setting": "dataDir", "variable": "zookeeper_data_dir", "value": "/data"},
        {"setting": "member", "variable": "zookeeper_id", "value": "1"},
        {"setting": "members", "variable": "the group zookeeper", "value": "1=a 2=b 3=c", "part": "words"},
        {
            "setting": "ports",
            "variable": "zookeeper_peer_port",
            "value": "1=2888:3888",
            "part": "words",
            "while_down": True,
        },
    ],
    "mesos_master": [
        {"setting": "quorum", "variable": "mesos_master_quorum", "value": 2},
        {
            "setting": "zk",
            "variable": "mesos_master_zk",
            "value": "zk://a:2181,b:2181/mesos",
            "part": "path",
            "while_down": True,
        },
    ],
    "mesos_slave": [
        {"setting": "resources", "variable": "mesos_slave_resources", "value": "cpus:2;mem:512", "additive": False},
    ],
    "aurora_scheduler": [
        {"setting": "native_log_file_path", "variable": "aurora_scheduler_log_file_path", "value": "/db"}
    ],
}
for items in IDENTITY.values():
    for item in items:
        item.update(stake="Much.", change="Put it back.")
SETTINGS = {
    "zookeeper": {"dataDir": "/data", "members": "1=a 2=b 3=c", "ports": "1=2888:3888"},
    "mesos_master": {"quorum": "2", "zk": "zk://a:2181,b:2181/mesos"},
    "mesos_slave": {"resources": "cpus:2;mem:512"},
    "aurora_scheduler": {"native_log_file_path": "/db"},
}
UNITS = {name: component.units[0] for name, component in COMPONENTS.items() if component.units}
GROUP = ["a", "b", "c"]
# What machine_info returns of a machine that passes preflight.
MACHINE = {
    "problem": None,
    "system": {"id": "debian", "version": "12", "name": "Debian GNU/Linux 12 (bookworm)"},
    "service_manager": "systemd",
    "architecture": "x86_64",
    "python": {"version": "3.11.2", "executable": "/usr/bin/python3"},
    "user": {"name": "root", "id": 0},
    "memory_mb": 2000,
    "clock_offset": 0.4,
    "addresses": ["127.0.0.0/8", "10.0.0.1", "::1", "fe80::1", "fd00::1"],
    "cgroup_controllers": [],
    "directories": [],
    "silent_proxies": {},
    "listening": [],
    "outgoing_ports": [[32768, 60999]],
}


def member(component: str, mode: str = "follower", **changes) -> dict:
    """What component_facts returns of a member that is as it is wanted; changes with __ go into its daemon."""
    daemon = {"active": True, "enabled": True, "words": "", "differs": {}, "unread": "", "unmasked": [], "hangs": ""}
    seen = {
        "problems": [],
        "packages": {"prog": "1.0-1"},
        "archives": {},
        "settings": copy.deepcopy(SETTINGS.get(component)),
        "state": True,
        "directories": ["/data"],
        "member": "1" if component == "zookeeper" else "",
        "daemons": {UNITS[component]: daemon} if component in UNITS else {},
        "differs": {},
        "units": [],
        "unwanted": [],
        "answer": {"mode": mode, "healthy": mode in ("leader", "follower", "standalone"), "message": ""},
        "wanted": {
            "programs": [{"name": "prog", "version": "1.*"}],
            "identity": copy.deepcopy(IDENTITY.get(component, [])),
        },
    }
    for name, value in changes.items():
        if name.startswith("unit_"):
            daemon[name[5:]] = value
        else:
            seen[name] = value
    if component in UNITS and not daemon["active"]:
        seen["answer"] = None
    return seen


def fresh(component: str, **changes) -> dict:
    """A machine that has nothing yet."""
    nothing = {
        "settings": None,
        "state": False,
        "member": "",
        "packages": {},
        "unit_active": False,
        "unit_enabled": False,
    }
    return member(component, **{**nothing, "unit_differs": {"/etc/x": "missing"}, **changes})


def rows(component: str, **looks: dict) -> dict[str, tuple[str, str]]:
    """host -> state and turn."""
    return {row.host: (row.state, row.turn) for row in states.plan({component: looks}, {component: GROUP})}


def reason(component: str, **looks: dict) -> str:
    return " ".join(row.reason for row in states.plan({component: looks}, {component: GROUP}))
