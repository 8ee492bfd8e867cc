# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The one reader for the variables that users set. Preflight reports what `find_problems` finds, and the work gets what `read` returns.

A variable's spec is in its role's argument specs or in _preflight/variables.yml. Its form is in _preflight/forms.yml.
"""

from __future__ import annotations

import contextlib
import datetime
import json
import re
from collections.abc import Iterator, Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible.module_utils.common.validation import check_type_dict
from ansible.vars.hostvars import HostVars
from ansible_collections.aurora.cluster.plugins.module_utils import _logins
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.groups import cluster_hosts
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain, plain_variables
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import Known, effective_value, load_roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.shared import compute_once
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.team_values import TEAMS, evaluate_in_play
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.unresolved import Unresolved
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.values import form_of, is_true, value_problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.words import did_you_mean
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.written import spelling, written_problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import (
    find_host_variables,
    find_task_variables,
)
from jinja2 import pass_context
from jinja2.runtime import Context, missing

Spec = Mapping[str, Any]
# The endings of the variables that say where downloads come from.
DOWNLOADS = (
    "_archive_url",
    "_release_url",
    "_package_source",
    "_mirror",
    "aurora_cluster_packages",
    "aurora_cluster_proxy",
)


class InvalidValueError(AnsibleError):
    """A variable has a value that preflight refuses too."""


def _remove_tags(value: Any) -> Any:
    """Return built-in types only. Ansible tags a value from a vault, and to_yaml would write it encrypted again."""
    if isinstance(value, Mapping):
        return {_remove_tags(key): _remove_tags(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [_remove_tags(item) for item in value]
    if isinstance(value, str):
        return "".join(iter(value))
    if isinstance(value, bool):
        return value
    return int(value) if isinstance(value, int) else float(value) if isinstance(value, float) else value


def split_list(value: Any) -> list[Any]:
    """Return the items of a list, or of a text with commas, without blanks around them and without empty items."""
    if isinstance(value, (list, tuple)):
        items = [one for item in value for one in (split_list(item) if isinstance(item, (list, tuple)) else [item])]
    else:
        items = value.split(",") if isinstance(value, str) else [value]
    items = [item.strip() if isinstance(item, str) else item for item in items]
    return [item for item in items if item is not None and item != ""]


def complete_proxies(proxies: Mapping[str, Any]) -> dict[str, Any]:
    """Return proxy variables in the form that apt needs: each address with a scheme, and no_proxy without blanks."""

    def complete(name: str, text: str) -> str:
        if "no_proxy" in str(name).lower():
            return ",".join(re.findall(r"[^,\s]+", text))
        return f"http://{text}" if text and "://" not in text else text

    return {name: complete(name, text.strip()) if isinstance(text, str) else text for name, text in proxies.items()}


def _find_spec(name: str, known: Known) -> Spec:
    """Return a variable's spec. A role's spec may have only Ansible's keys, so the form adds the reader's keys."""
    form = form_of(name, known.forms) or {}
    return {**known.options[name], **{key: form[key] for key in ("commas", "text") if key in form}}


def _tidy(value: Any, spec: Spec) -> Any:
    """Return a value in the shape that its spec describes, if the user has chosen another valid spelling."""
    if spec.get("commas"):
        return [] if value is False else split_list(value)  # jobs_remove: false
    if spec.get("text") and isinstance(value, str):  # -e jobs_bind=version=1.1
        with contextlib.suppress(ValueError):
            return json.loads(value, parse_float=str)
        with contextlib.suppress(TypeError):
            return check_type_dict(value) if value.strip() else {}
    if spec.get("bytes") and isinstance(value, Mapping):  # YAML's !!binary
        return {k: v.decode(errors="surrogateescape") if isinstance(v, bytes) else v for k, v in value.items()}
    if spec.get("proxies") and isinstance(value, Mapping):
        return complete_proxies(value)
    if spec.get("type") == "bool" and isinstance(value, str):
        value = value.strip()
    # A pipeline writes -e reset_data=$WIPE.
    return spec["default"] if spec.get("optional") and value in ("", None) else value


def _convert(value: Any, spec: Spec) -> Any:
    kind = spec.get("type", "str")
    if keys := spec.get("entries"):
        return {
            name: {key: _convert_value(entry.get(key, inner.get("default")), inner) for key, inner in keys.items()}
            for name, entry in value.items()
        }
    if kind == "list":
        items = [_convert(item, {"type": spec.get("elements", "raw")}) for item in value]
        return list(dict.fromkeys(items)) if spec.get("commas") else items
    converters: dict[str, Any] = {"bool": is_true, "int": int, "float": float, "str": str, "path": str}
    return converters[kind](value) if kind in converters else value


def _convert_value(value: Any, spec: Spec) -> Any:
    return _convert(_remove_tags(_tidy(value, spec)), spec)


def _find_entry_problems(name: str, entry: Any, keys: Mapping[str, Spec], known: Known) -> Iterator[str]:
    if not isinstance(entry, Mapping):
        yield f"{name}: must be a dictionary with the keys {', '.join(keys)}"
        return
    for key, value in entry.items():
        if key in keys:
            yield from _find_value_problems(f"{name}.{key}", value, keys[key], known)
        else:
            yield f"{name}: unknown key {key} (valid keys: {', '.join(keys)}){did_you_mean(str(key), keys)}"
    yield from (f"{name}: {key} is missing" for key, spec in keys.items() if "default" not in spec and key not in entry)


def find_problems(name: str, value: Any, known: Known) -> list[str]:
    """Return what is wrong with the value of a variable."""
    spec = _find_spec(name, known)
    found = _find_value_problems(name, value, spec, known)
    for key, entry in value.items() if "entries" in spec and isinstance(value, Mapping) else ():
        found += _find_entry_problems(f"{name}.{key}", entry, spec["entries"], known)
    if name.endswith(DOWNLOADS) and any(map(_is_malformed, _logins.list_texts(_tidy(value, spec)))):
        found.append(f"{name} has an address with a malformed login or port: {_logins.ENCODING_ADVICE}")
    return [_logins.hide_logins(problem, value) for problem in found]


def _is_malformed(text: str) -> bool:
    return bool(re.match(r"[\w+]+://", text)) and _logins.has_malformed_login(text)


def _find_value_problems(name: str, value: Any, spec: Spec, known: Known) -> list[str]:
    tidied = _tidy(value, spec)
    if spec.get("selects") and not tidied and not isinstance(value, (list, tuple)):
        return [f"{name} is empty, so it selects nothing: specify at least one name, or do not set the variable"]
    written = written_problems(name, tidied, spec)
    found: list[str] = value_problems(name, tidied, spec, known.forms)
    if isinstance(tidied, (dict, list)):
        return written + found
    if (written or found) and isinstance(tidied, (int, float, datetime.date)) and spec.get("type") in ("str", "path"):
        # Quotes are bad advice if the quoted value would be refused too.
        quoted = spelling(tidied) or str(tidied).lower()
        return value_problems(name, quoted, spec, known.forms) or written or found
    # For a single value, what the user wrote says more than what YAML made of it.
    return written or found


def read(variables: Mapping[str, Any], name: str) -> Any:
    """Return the value of a variable in the type of its spec, or its default, or None if it has neither.

    `variables` are those of one machine, for example hostvars[host] or task_vars after templating.
    """
    if name in TEAMS and name in (raw := getattr(variables, "untemplated", None) or find_host_variables(variables)):
        return evaluate_in_play(raw, name, lambda: _read(variables, name))
    return _read(variables, name)


def _read(variables: Mapping[str, Any], name: str) -> Any:
    known = load_roles()
    spec = _find_spec(name, known)
    if name not in variables:
        return _remove_tags(spec.get("default", effective_value(variables, known.defaults, name)))
    value = plain(variables[name])
    if problems := find_problems(name, value, known):
        host = variables.get("inventory_hostname")
        raise InvalidValueError(f"{f'host {host}: ' if host else ''}{'; '.join(problems)}")
    return _convert_value(value, spec)


def _pick_host_for_each_value(hosts: list[str], hostvars: HostVars, name: str) -> list[str]:
    values: dict[str, Any] = {}
    for host in hosts:
        variables = hostvars[host]
        if name in variables and (value := read(variables, name)) not in values.values():
            values[host] = value
    return list(values)


def read_for_run(variables: Mapping[str, Any], name: str) -> Any:
    """Return an option that has one value for the whole run, so that every play gets the same value.

    A play may run on localhost, or once on any machine. So the value counts wherever the cluster's inventory sets it.
    """
    hostvars, here = variables.get("hostvars"), variables.get("inventory_hostname")
    if not isinstance(hostvars, HostVars):
        return read(variables, name)
    hosts = compute_once(_pick_host_for_each_value, cluster_hosts(variables["groups"]), hostvars, name)
    found = {host: read(hostvars[host], name) for host in hosts}
    if not found:
        return read(variables, name)
    own, inventory = plain_variables(variables, [name]), plain_variables(hostvars[here], [name]) if here else {}
    if own and own != inventory and not isinstance(own[name], Unresolved):  # a variable of the play or of an import
        return read(variables, name)
    first, value = next(iter(found.items()))
    if other := next((host for host in found if found[host] != value), None):
        raise InvalidValueError(
            f"{name} applies to the whole run, but it is {value!r} on {first} and {found[other]!r} on {other}: set one value, for example with -e"
        )
    return value


def select_hosts(hosts: list[str], hostvars: Mapping[str, Any], name: str) -> list[str]:
    """The filter _select_hosts: return the hosts on which a boolean variable is true."""
    return [host for host in hosts if host in hostvars and read(hostvars[host], name)]


def match_names(names: list[str], choices: list[str]) -> list[str]:
    """The filter _match_names: return each name once, spelt as in `choices`. A name that matches no choice in any case is unchanged."""
    known = {str(choice).lower(): choice for choice in choices}
    exact = set(choices)
    return list(dict.fromkeys(name if name in exact else known.get(name.lower(), name) for name in names))


class _TemplateVariables(Mapping[str, Any]):
    """The variables that a template sees."""

    def __init__(self, context: Context) -> None:
        self._context = context

    @property
    def untemplated(self) -> Mapping[str, Any]:
        """The second engine's context has its own (_roles/quick_templates.py)."""
        own = getattr(self._context, "untemplated", None)
        return find_task_variables() if own is None else own

    def __getitem__(self, name: str) -> Any:
        if (value := self._context.resolve_or_missing(name)) is missing:
            raise KeyError(name)
        return value

    def __iter__(self) -> Iterator[str]:
        return iter(self._context.get_all())

    def __len__(self) -> int:
        return len(self._context.get_all())


@pass_context
def read_in_template(context: Context, name: str, variables: Mapping[str, Any] | None = None) -> Any:
    """The filter _read: `'reset_data' | aurora.cluster._read`, or `| aurora.cluster._read(hostvars[host])` for another machine."""
    name = str(name)
    if variables is not None:
        return read(variables, name)
    return (read_for_run if load_roles().options[name].get("per_run") else read)(_TemplateVariables(context), name)


@pass_context
def read_delegated(context: Context, name: str, host: str) -> Any:
    """The filter _read_delegated: return the value for a task that is delegated to `host`. A variable of the play applies there too."""
    name, variables = str(name), _TemplateVariables(context)
    here, there = (variables["hostvars"][one] for one in (variables["inventory_hostname"], host))
    value = read(variables, name)
    is_of_play = value != read(here, name)
    return value if is_of_play else read(there, name)
