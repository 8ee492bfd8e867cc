# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A destroyed machine holds its name until it is expunged, so it is renamed first: web becomes gone-1f0c29ab-web.

The new name contains the old one. So a machine whose removal was interrupted is still found by its old name.
"""

from __future__ import annotations

from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.provider import Machine, Part
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import text

LONGEST_NAME = 63


def _make_prefix(machine_id: object) -> str:
    return f"gone-{str(machine_id)[:8]}-"


def make_gone_name(machine: Machine) -> str:
    return f"{_make_prefix(machine.id)}{machine.name}"[:LONGEST_NAME].rstrip("-")


def is_gone_name(name: object, machine_id: object) -> bool:
    return str(name).startswith(_make_prefix(machine_id))


def read_name(row: dict) -> str | None:
    """Return a machine's name. Until the machine is destroyed, that is the name from before the renaming."""
    name: str | None = text(row.get("name"))
    if not is_gone_name(name, row.get("id")) or str(row.get("state")).lower() in ("destroyed", "expunging"):
        return name
    former = str(name)[len(_make_prefix(row.get("id"))) :]
    shown = str(row.get("displayname"))
    may_be_cut = len(str(name)) >= LONGEST_NAME - 1
    return shown if may_be_cut and shown.startswith(former) else former


def free_name(cloud: Any, machine: Machine) -> None:
    name = make_gone_name(machine)
    if machine.row.get("name") != name:
        whole = {} if name == _make_prefix(machine.id) + machine.name else {"displayname": machine.name}
        cloud.call("updateVirtualMachine", id=machine.id, name=name, **whole)


def restore_name(cloud: Any, machine: Machine) -> None:
    cloud.call("updateVirtualMachine", id=machine.id, name=machine.name)


class Names(Part):
    """Gives wanted machines their names back, after an interrupted removal or after their recovery."""

    def __init__(self, cloud: Any) -> None:
        super().__init__("machine names")
        self._cloud = cloud
        self._renamed: list[Machine] = []

    def change(self, plan: Any) -> tuple[list[str], list[str]] | None:
        kept = [step.machine for step in plan.steps if step.wanted and step.machine]
        self._renamed = [machine for machine in kept if is_gone_name(machine.row.get("name"), machine.id)]
        if not self._renamed:
            return None
        return [machine.row["name"] for machine in self._renamed], [machine.name for machine in self._renamed]

    def prepare(self) -> None:
        for machine in self._renamed:
            restore_name(self._cloud, machine)
