# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The instance group that the cloud creates with a cluster's first machine, and never deletes by itself."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.provider import GONE, Machine, Removable
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import rows
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.wishes import cluster_mark
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.client import CloudStack
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.errors import CloudStackError


class InstanceGroup(Removable):
    """A group costs nothing. So no refusal makes the run fail."""

    def __init__(self, cloud: CloudStack, scope: dict, cluster: str) -> None:
        self._name = cluster_mark(cluster)
        super().__init__(f"instance group {self._name}")
        self._cloud = cloud
        self._scope = scope
        self._cluster = cluster
        self._ids: list[str] = []

    def removal(self, going: list[Machine], staying: list[Machine], whole: bool = True) -> str | None:
        try:
            listed = rows(self._cloud.list("listInstanceGroups", name=self._name, **self._scope))
        except CloudStackError as error:
            if not error.refused:
                raise
            if any(machine.begun == self._cluster for machine in going):
                self.warnings.append(f"Keeping {self.label}: {error.text}.")
            return None
        # The server may ignore case.
        self._ids = [row["id"] for row in listed if row.get("name") == self._name and row.get("id")]
        members = [machine for machine in staying if machine.state != GONE and machine.begun == self._cluster]
        return "present" if self._ids and not self.is_used(members) else None

    def delete(self) -> None:
        for ident in self._ids:
            self._cloud.call("deleteInstanceGroup", id=ident)

    def in_use(self, error: CloudStackError) -> bool:
        return bool(error.refused)
