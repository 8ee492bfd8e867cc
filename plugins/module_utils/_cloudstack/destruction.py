# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Destroys machines so that their names are free immediately, with or without the permission to expunge."""

from __future__ import annotations

import re
from contextlib import suppress
from functools import partial

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.provider import Machine
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import boolean, rows, text
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.client import CloudStack, Job
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.errors import CloudStackError
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.names import (
    free_name,
    is_gone_name,
    make_gone_name,
    restore_name,
)

NOT_PERMITTED = 531
# Older and newer servers say this in the job, with the code of any failure.
NO_EXPUNGE = re.compile("expunge can be passed by admin|permission for expunging", re.IGNORECASE)
# What a deployment calls the disks that it makes, each with the number of the machine behind it.
ROOT_DISK, DATA_DISK = "ROOT-", "DATA-"


class Destruction:
    """`expunge` is the module's option. Warnings are appended to `warnings`."""

    def __init__(self, cloud: CloudStack, scope: dict, expunge: bool, warnings: list[str]) -> None:
        self._cloud = cloud
        self._scope = scope
        self._expunge = expunge
        self._warnings = warnings
        self._expunge_refused = self._disks_refused = False
        self._disks: list[dict] | None = None
        # The present names of the machines that stay in the cloud until it expunges them, by id.
        self._remains: dict[str, str] = {}

    def expunges(self) -> bool:
        if not self._expunge or self._expunge_refused:
            return False
        return boolean(self._cloud.capabilities.get("allowuserexpungerecovervm")) is not False

    def destroy(self, machine: Machine) -> Job:
        params = {"id": machine.id}
        if disks := self._find_data_disks(machine):
            params["volumeids"] = ",".join(disks)
        if not self.expunges():
            return self._rename_and_destroy(machine, params)
        otherwise = partial(self._do_without_expunging, machine, params)
        return self._cloud.start_or(otherwise, "destroyVirtualMachine", expunge=True, **params)

    def _do_without_expunging(self, machine: Machine, params: dict, error: CloudStackError) -> Job | None:
        """An account's role may forbid what the cloud's settings allow."""
        if error.code != NOT_PERMITTED and not NO_EXPUNGE.search(error.text):
            return None
        self._expunge_refused = True
        return self._rename_and_destroy(machine, params)

    def _rename_and_destroy(self, machine: Machine, params: dict) -> Job:
        try:
            free_name(self._cloud, machine)
            self._remains[machine.id] = make_gone_name(machine)
        except CloudStackError as error:
            if not error.refused:
                raise
            self._remains[machine.id] = str(machine)
            self._warnings.append(
                f"The name {machine} may be unusable until the cloud expunges the machine, because the cloud refused "
                f"to rename it: {error.text} ({error.code})."
            )
        return self._cloud.start_or(partial(self._undo_renaming, machine), "destroyVirtualMachine", **params)

    def _undo_renaming(self, machine: Machine, error: CloudStackError) -> None:
        """A machine that was not destroyed would get the new name as its host name at its next start."""
        renamed = self._remains.pop(machine.id) != str(machine)
        if error.refused:  # also after a failed renaming: the server stores the name before it updates DNS
            with suppress(CloudStackError):  # the next run tries again
                restore_name(self._cloud, machine)
                if renamed and machine.row.get("name") == machine.name:
                    self._cloud.changes -= 2  # there and back

    def foresee(self, machines: list[Machine]) -> None:
        """For check mode: find what would stay of the machines."""
        for machine in machines:
            self._find_data_disks(machine)
            if not self.expunges():
                self._remains[machine.id] = make_gone_name(machine)

    def find_earlier_remains(self) -> None:
        """Users do not see destroyed machines, but they see the disks."""
        for disk in self._list_disks():
            destroyed = str(disk.get("vmstate")).lower() == "destroyed"
            if destroyed and is_gone_name(disk.get("vmname"), disk.get("virtualmachineid")):
                self._remains[disk["virtualmachineid"]] = disk["vmname"]

    def warn_of_remains(self) -> None:
        if not self._remains:
            return
        roots = {text(disk.get("virtualmachineid")): disk.get("name") for disk in self._disks or [] if _is_root(disk)}
        named = [f"{name} (disk {roots[ident]})" if ident in roots else name for ident, name in self._remains.items()]
        reason = "This account is not allowed to expunge machines. " if self._expunge and not self.expunges() else ""
        self._warnings.append(
            f"{reason}Once destroyed, these machines stay until the cloud expunges them: {', '.join(sorted(named))}. "
            "Until then, they keep their private addresses and security groups, and their disks count against your "
            "limits and may incur charges. Your cloud provider can expunge them earlier."
        )

    def _list_disks(self, again: bool = False) -> list[dict]:
        if not self._disks_refused and (self._disks is None or again):
            try:
                self._disks = rows(self._cloud.list("listVolumes", **self._scope))
            except CloudStackError as error:
                if not error.refused:
                    raise
                self._warnings.append(
                    f"Data disks of the destroyed machines may have been left behind in the cloud. {error}"
                )
                self._disks_refused = True
        return self._disks or []

    def _find_data_disks(self, machine: Machine) -> list[str]:
        """The ids of the data disks that were made with a machine, which would stay and cost. Others are somebody's."""
        # This run may have made the machine after the last listing.
        listed = any(text(disk.get("virtualmachineid")) == machine.id for disk in self._disks or [])
        attached = [
            disk for disk in self._list_disks(again=not listed) if text(disk.get("virtualmachineid")) == machine.id
        ]
        names = {text(disk.get("id")): f"{disk.get('name')}-" for disk in attached}
        # A disk that was made with another machine, and attached to this one later, has that one's number.
        made = tuple(name.replace(ROOT_DISK, DATA_DISK, 1) for name in names.values() if name.startswith(ROOT_DISK))
        going = [ident for ident, name in names.items() if name.startswith(made)]
        left = [str(disk.get("name")) for disk in attached if text(disk.get("id")) not in going and not _is_root(disk)]
        if left:
            self._warnings.append(
                f"Keeping disks that were attached to {machine} but not created with it: {', '.join(sorted(left))}. "
                "They still incur charges: delete them manually if you no longer need them."
            )
        return going


def _is_root(disk: dict) -> bool:
    return str(disk.get("type")).upper() == "ROOT"
