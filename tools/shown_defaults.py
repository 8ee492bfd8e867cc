# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe a role's default that is a template: its usual value, and the variables and groups that it is made of."""

from __future__ import annotations

import re
import runpy
from collections.abc import Mapping
from pathlib import Path

import jinja2

ROOT = Path(__file__).parents[1]
JINJA = jinja2.Environment(undefined=jinja2.StrictUndefined)  # noqa: S701 # the values are no HTML
JINJA.filters["aurora.cluster._mesos"] = runpy.run_path(str(ROOT / "plugins/plugin_utils/_inventory/mesos.py"))["mesos"]
LONGEST_VALUE = 60
ROLES = "|".join(role.name for role in ROOT.glob("roles/[!_]*"))
VARIABLE = re.compile(rf"({ROLES}|aurora_cluster|inventory|ansible)_\w+")
# Filters and internal variables whose inputs do not stand in the template.
HIDDEN_INPUTS = {
    "cluster_name": "aurora_cluster_name",
    "mesos_zk": "mesos_master_zk",
    "_scheduler_cluster_name": "aurora_scheduler_cluster_name",
    "__aurora_scheduler_mesos_prefix": "aurora_scheduler_mesos_install_method",
    "__devtools_endpoints": "aurora_scheduler_zk_endpoints",
    "__devtools_images": "mesos_slave_images",
}


def render_default(template: str, defaults: Mapping[str, object]) -> str:
    """Return the value if no variable is set, or nothing if the value depends on the inventory or is long."""
    if "inventory_" in template:
        return ""
    fixed = {name: value for name, value in defaults.items() if "{{" not in str(value)}
    try:
        value = JINJA.from_string(template).render(fixed)
    except jinja2.TemplateError:
        return ""
    return value if value != "{}" and len(value) <= LONGEST_VALUE else ""


def list_inputs(template: str) -> list[str]:
    inputs = [f"the group `{group}`" for group in re.findall(r"groups\['(\w+)'\]", template)]
    for word in re.findall(r"\w+", template.replace("default([inventory_hostname]", "")):
        if VARIABLE.fullmatch(name := HIDDEN_INPUTS.get(word, word)):
            inputs.append(f"`{name}`")
    return list(dict.fromkeys(inputs))


def describe_template(template: str, defaults: Mapping[str, object]) -> str:
    if re.fullmatch(r"[^{]*\{\{ [a-z]\w+ \}\}[^{]*", template):
        return f"`{template}`"
    inputs = ", ".join(list_inputs(template))
    if not inputs:
        raise ValueError(f"what is {template} made of? Add its input to HIDDEN_INPUTS in tools/shown_defaults.py")
    value = render_default(template, defaults)
    return f"`{value}`; depends on {inputs}" if value else f"from {inputs}"
