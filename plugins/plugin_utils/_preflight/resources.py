# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What agents offer to tasks (mesos_slave_resources), as Mesos reads it: NAME or NAME(ROLE), and the amount, ranges or set."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.offered import bare, offered, ranges, task_ports
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.words import misspelt
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.written import spelling

RESOURCES = ("cpus", "disk", "gpus", "mem", "ports")
# Other words for them, which are no slips.
ALSO_CALLED = {
    **dict.fromkeys(("core", "cores", "processor", "processors", "vcpu", "vcpus"), "cpus"),
    **dict.fromkeys(("memory", "ram"), "mem"),
    **dict.fromkeys(("disk_space", "diskspace", "hdd", "storage"), "disk"),
}
# The memory in MB that Mesos' smallest executor takes (MIN_MEMORY): with less, no task runs.
LEAST_MEMORY = 32
# 8.192, by which some write 8192.
THOUSANDS = re.compile(r"[1-9]\d{0,2}\.\d{3}")


def amount(resources: object, name: str) -> float:
    """Return how much of a resource is offered to all roles together; 0 where nothing is said, or no number."""
    numbers = [re.fullmatch(r"\d+(\.\d+)?", str(value)) for value in offered(resources, name)]
    return sum(float(number[0]) for number in numbers if number)


def _problems(resources: Mapping[object, object]) -> Iterator[str]:
    known = {bare(name) for name in resources}
    for name, value in resources.items():
        word = bare(name)
        meant = ALSO_CALLED.get(word.lower()) or misspelt(word.lower(), RESOURCES)
        # A range is of ports, a number of all else; what has another form is the user's own.
        alike = re.match(r"\[" if meant == "ports" else r"\d", str(value))
        if meant and alike and word not in RESOURCES and meant not in known:
            yield (
                f"{name} is not a standard Mesos resource, so '{meant}' would default to the machine's full capacity: "
                f"rename the resource to {str(name).replace(word, meant)}, or set {meant} as well"
            )
        for first, last in ranges(value) if str(value).startswith("[") else ():
            if first > last:
                yield f"{name}: the range {first}-{last} is reversed: use {last}-{first}"
        written = value if isinstance(value, str) else spelling(value)
        if word in ("mem", "disk") and written and THOUSANDS.fullmatch(written):
            yield f"{name} is {written}, which Mesos reads as {float(written):g} MB: use {written.replace('.', '')}"
            return
    if 0 < amount(resources, "mem") < LEAST_MEMORY:
        yield f"mem is {amount(resources, 'mem'):g} MB, but a task needs at least {LEAST_MEMORY} MB: specify the amount in MB, such as 4096"


def check_resources(hosts: Mapping[str, Mapping], groups: Mapping[str, list[str]], problems: Any) -> None:
    """An agent does not start with a range that ends before it begins, and takes a name that it does not know for a resource of the user's own."""
    for host in groups.get("mesos_slave", []):
        resources = hosts[host].get("mesos_slave_resources")
        for text in _problems(resources) if isinstance(resources, Mapping) else ():
            problems.add(f"mesos_slave_resources: {text}", host)


def check_offered(
    variables: Mapping[str, object], work_dir: object, machine: Mapping[str, Any], host: str, warnings: Any
) -> None:
    """An agent offers what it is told to, whether the machine has it or not."""
    resources = variables.get("mesos_slave_resources")
    work: Mapping[str, Any] = next((entry for entry in machine["directories"] if entry["path"] == work_dir), {})
    for name, there, what in (
        ("mem", machine["memory_mb"], "memory"),
        ("disk", work.get("size_mb"), f"disk space at {work.get('found')}"),
    ):
        told = amount(resources, name)
        if there is not None and told > there:
            warnings.add(
                f"mesos_slave_resources: {name} is {told:.15g}, but the machine has only {there} MiB of {what}, so the agent would be overcommitted: set "
                "a lower value",
                host,
            )
    for first, last in task_ports(variables):
        for begin, end in machine["outgoing_ports"]:
            if first <= end and begin <= last:
                warnings.add(
                    f"mesos_slave_resources: Linux uses ports {max(first, begin)}-{min(last, end)} for outgoing connections, so a task may find "
                    "its port already in use: offer a different range, or reserve these ports with the net.ipv4.ip_local_reserved_ports sysctl",
                    host,
                )
