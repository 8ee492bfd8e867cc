# SPDX-License-Identifier: GPL-3.0-or-later
"""The scenario's machines, and the manual's samples with their addresses."""

from __future__ import annotations

import re
import socket
from pathlib import Path

from scenario import ROOT, Scenario

MACHINES = Scenario("mol-roles")
NAMES = ["node1", "node2", "node3"]
# What a user adds to a sample: the way to the machines. These are also small, and may be busy.
REACH = {
    "ansible_user": "root",
    "ansible_ssh_common_args": f"-F {MACHINES.state}/ssh_config",
    "ansible_control_path_dir": f"{MACHINES.state}/control",
    "zookeeper_java_options": "-Xms128m -Xmx256m -XX:TieredStopAtLevel=1",
    "mesos_slave_resources": {"cpus": 1, "mem": 512, "disk": 2048},
    **{f"{role}_health_timeout": 300 for role in ("zookeeper", "mesos_master", "mesos_slave", "aurora_scheduler")},
}


def read_samples(page: str, heading: str) -> list[str]:
    text = (ROOT / page).read_text().partition(f"# {heading}\n")[2].partition("\n#")[0]
    for number, name in enumerate(NAMES, start=11):
        text = text.replace(f"192.0.2.{number}", MACHINES.addresses[name])
    return re.findall(r"^```\w+\n(.*?)^```", text, re.DOTALL | re.MULTILINE)


def read_play(role: str) -> str:
    [play] = read_samples(f"roles/{role}/README.md", "In a playbook of your own")
    return play


def write(path: Path, text: str) -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    return path


def ask_zookeepers() -> dict[str, str]:
    """Return each server's mode, or "" if it does not serve."""
    modes = dict.fromkeys(NAMES, "")
    for name in NAMES:
        try:
            with socket.create_connection((MACHINES.addresses[name], 2181), timeout=60) as connection:
                connection.sendall(b"srvr")
                modes[name] = "".join(re.findall(r"Mode: (\w+)", connection.makefile().read()))
        except OSError:
            continue
    return modes


def read_starts(unit: str) -> dict[str, int]:
    """Return when each member started, by the clock that the machines of one computer share."""
    asked = f"systemctl show --property=ActiveEnterTimestampMonotonic --value {unit}"
    return {name: int(MACHINES.machine(name).check_output(asked)) for name in NAMES}
