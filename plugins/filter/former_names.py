# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A filter for roles that translates a former name to the current name."""

from __future__ import annotations

from ansible.utils.display import Display
from ansible_collections.aurora.cluster.plugins.module_utils._renamed import current
from ansible_collections.aurora.cluster.plugins.plugin_utils._unforeseen import Filters


def renamed(name: str, kind: str) -> str:
    return current(kind, name, Display().deprecated)


class FilterModule(Filters):
    def filters(self) -> dict[str, object]:
        return {"_renamed": renamed}
