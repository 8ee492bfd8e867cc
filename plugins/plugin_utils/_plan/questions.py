# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What tasks ask of a finished plan."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.other_machines import find_given
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.plan import PLAN
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import read_rows
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import list_records

CHANGING = ["repair", "start", "restart", "install", "new"]


def select_rows(rows: Iterable[Mapping[str, Any]], **wanted: str | list[str]) -> list[Mapping[str, Any]]:
    """The filter _rows: return the rows that have these values. A list allows each of its values."""
    allowed = {key: [values] if isinstance(values, str) else values for key, values in wanted.items()}
    return [row for row in rows if all(row[key] in values for key, values in allowed.items())]


def has_pending_changes(hostvars: Any) -> bool:
    """Return whether site.yml would change a component, a hosts file, a firewall or a node exporter."""
    return _is_pending(find_given(hostvars, hostvars, PLAN, {}))


def _is_pending(plan: Mapping[str, Any]) -> bool:
    if any(row["state"] in CHANGING for row in plan.get("rows", [])):
        return True
    return bool(plan.get("hosts_files") or plan.get("firewalls") or plan.get("node_exporters", {}).get("missing"))


def report_plan(plan: Mapping[str, Any]) -> dict[str, Any]:
    """Return the fields of plan_file that come from the plan."""
    rows = read_rows([*plan["rows"], *plan["firewalls"]])
    return {
        "changes": _is_pending(plan),
        "rows": list_records(rows, plan["hosts_files"], plan["node_exporters"]["missing"]),
        "refusals": plan["refusals"],
        "text": plan["table"],
    }
