# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Evaluate the teams' variables, which have a template for each secret, for two machines and not for all.

A machine gets the value of the two only if they agree, and if it has the same variables that the templates can read.
"""

from __future__ import annotations

import contextlib
import dataclasses
import hashlib
import itertools
import re
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from ansible import constants, template
from ansible.parsing import vault
from ansible.plugins.loader import filter_loader, lookup_loader, test_loader
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.shared import open_secret_list
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.templates import JINJA, find_templates
from jinja2 import TemplateSyntaxError, nodes

TEAMS = ("aurora_cluster_job_roles", "aurora_cluster_logins")
# With these a template reads what differs on each machine, or variables that it does not name.
UNSHARED = re.compile(r"\b(inventory_hostname|hostvars|vars)\b|\{%\W*(include|import|from|extends)\b|^#jinja2:")
UNSHARED_LOOKUPS = ("", "config", "template", "varnames")  # the first has its name from a variable
LOOKUP = re.compile(r"""\b(?:lookup|query|q)\b(?:\(\s*["']([\w.]+)["']\s*[,)])?""")
# Filters that call another filter or a test -> the position of its name.
CALLERS = {"map": 0, "select": 0, "reject": 0, "selectattr": 1, "rejectattr": 1}
MOST_VALUES = 8  # with more, the machines' variables differ too much for a search to pay

Variables = Mapping[str, Any]  # of one machine, without templating


@dataclasses.dataclass
class Evaluation:
    inputs: list[str]  # the variables that it depends on
    digest: str  # of their values
    hosts: set[str]  # the machines on which it has given this value
    value: Any  # None if each machine must evaluate it


def _list_lookup_inputs(name: str) -> list[str] | None:
    """Return the variables that a lookup reads by itself, or None if they are unknown."""
    if name.rpartition(".")[2] in UNSHARED_LOOKUPS or (plugin := lookup_loader.get(name, class_only=True)) is None:
        return None
    if not plugin.ansible_name.startswith("ansible.builtin."):  # it may read any variable, as merge_variables does
        return list(plugin.VARIABLES) if hasattr(plugin, "VARIABLES") else None
    options = constants.config.get_configuration_definitions("lookup", plugin._load_name).values()
    declared = [variable["name"] for option in options for variable in option.get("vars", [])]
    return [*declared, "ansible_search_path"]


def _has_reading_filter(text: str) -> bool:
    """Return whether a template may use a third party's filter or test to which Jinja gives all variables."""
    try:
        calls = list(JINJA.parse(text).find_all((nodes.Filter, nodes.Test)))
    except TemplateSyntaxError:
        return True
    names = {call.name for call in calls}
    for call in calls:
        if (position := CALLERS.get(call.name.rpartition(".")[2])) is not None and position < len(call.args):
            if not isinstance(argument := call.args[position], nodes.Const):
                return True
            names.add(str(argument.value))
    for name, loader in itertools.product(names, (filter_loader, test_loader)):
        with contextlib.suppress(KeyError):  # for `==`, and for a collection without this kind of plugin
            plugin = loader.get(name)
            is_foreign = plugin and not plugin.ansible_name.startswith("ansible.builtin.")
            if is_foreign and hasattr(plugin.j2_function, "jinja_pass_arg"):
                return True
    return False


def _list_inputs(variables: Variables, name: str) -> list[str] | None:
    """Return the variables, set or not, on which a variable may depend; or None if they are unknown."""
    waiting, seen = [name], set()
    while waiting:
        if (word := waiting.pop()) in seen:
            continue
        seen.add(word)
        for text in find_templates(variables.get(word)):
            if UNSHARED.search(text) or _has_reading_filter(text):
                return None
            waiting += re.findall(r"\w+", text)
            for lookup in LOOKUP.findall(text):
                if (inputs := _list_lookup_inputs(lookup)) is None:
                    return None
                waiting += inputs
    return sorted(seen)


def _describe(value: Any) -> Any:
    """Return a value in a form to compare. A vault stays closed, because opening it takes long."""
    if isinstance(value, Mapping):
        return {key: _describe(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [_describe(item) for item in value]
    if isinstance(value, vault.EncryptedString):
        value = vault.VaultHelper.get_ciphertext(value, with_tags=True)
    return value, template.is_trusted_as_template(value)


def _digest(variables: Variables, inputs: Iterable[str]) -> str:
    values = {name: variables[name] for name in inputs if name in variables}
    return hashlib.sha256(ascii(_describe(values)).encode()).hexdigest()


def _recall(known: list[Evaluation], variables: Variables, name: str, evaluate: Callable[[], Any]) -> Any:
    """Return the value, and record its evaluation in `known`; or None if this machine shares no value."""
    host = str(variables.get("inventory_hostname"))
    same = next((one for one in known if one.digest == _digest(variables, one.inputs)), None)
    if same is None:
        if len(known) == MOST_VALUES:
            return None
        if (inputs := _list_inputs(variables, name)) is None:
            known.append(Evaluation([name], _digest(variables, [name]), set(), None))
            return None
        value = evaluate()
        known.append(Evaluation(inputs, _digest(variables, inputs), {host}, value if isinstance(value, dict) else None))
        return value
    if same.value is None or host in same.hosts or len(same.hosts) > 1:
        return same.value
    # The second machine shows a random value, and a lookup that reads the machine's name by itself.
    value = evaluate()
    same.hosts.add(host)
    if value != same.value:
        same.value = None
    return value


def evaluate_in_turn(known: list[Evaluation], variables: Variables, name: str, evaluate: Callable[[], Any]) -> Any:
    """Return evaluate() or an equal value, in a loop over machines. `known` is an empty list for the first machine."""
    value = _recall(known, variables, name, evaluate)
    return evaluate() if value is None else value


def evaluate_in_play(variables: Variables, name: str, evaluate: Callable[[], Any]) -> Any:
    """Return evaluate(), or an equal value from another task of this play."""
    with open_secret_list(name) as known:
        value = None if known is None else _recall(known, variables, name, evaluate)
    return evaluate() if value is None else value  # other tasks need not wait for this
