# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plan around an absent data disk, from the fact `mounts` (module_utils/_look/mounts.py). Pure, like the rest of the plan."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._look.mounts import Mounts
from ansible_collections.aurora.cluster.plugins.module_utils._mounts.record import WAYS_OUT, name_records


def get_mounts(seen: Mapping[str, Any]) -> Mounts:
    return Mounts(**seen.get("mounts") or {})


def explain_absent_mounts(seen: Mapping[str, Any]) -> str:
    """Return why no run may start a member or write its data, or "". The components on one disk get the same words, which the tables merge."""
    mounts = get_mounts(seen)
    refusal = mounts.refusal
    if mounts.absent:
        causes = [f"{point} is not mounted." for point in mounts.absent]
        refusal = " ".join([*causes, name_records(WAYS_OUT, "COMPONENT")])
    return f"{refusal} Until then, leave this machine out with --limit." if refusal else ""
