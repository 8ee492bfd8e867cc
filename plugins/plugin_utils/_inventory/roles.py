# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the collection's own files say that an inventory may set: specs and defaults of the roles, flags of the daemons."""

from __future__ import annotations

import functools
import os
import re
from dataclasses import dataclass, field
from pathlib import Path

import yaml
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import mesos
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.mesos import SHARED_SOURCE

COLLECTION = str(Path(__file__).resolve().parents[3])
DATA = os.path.join("plugins", "plugin_utils", "_preflight")


@dataclass
class Role:
    name: str
    options: dict = field(default_factory=dict)  # of all its entry points
    defaults: dict = field(default_factory=dict)  # those that need no templating
    shared_source: set = field(
        default_factory=set
    )  # of its package sources, those that are aurora_cluster_packages by default

    @property
    def internal(self):
        """Whether its variables are what the other roles hand to it."""
        return self.name.startswith("_")


@dataclass
class Known:
    """What an inventory may set."""

    roles: dict  # Role by name
    inventory: dict  # specs of the variables that are no role's
    flags: dict  # the set of flags that each daemon knows, by the name its variables begin with
    typed: dict  # of each daemon, which flag has which variable of its own
    flag_types: dict = field(default_factory=dict)  # of each daemon, the flags of each type whose values have a form
    # What a program knows in a dictionary of settings, by how the variable's name ends: it passes over all else.
    settings: dict = field(default_factory=dict)
    forms: list = field(default_factory=list)  # how values must look, by patterns of names

    @functools.cached_property
    def options(self):
        """The spec of every variable, by name."""
        found = dict(self.inventory)
        for role in self.roles.values():
            found.update(role.options)
        return found

    @functools.cached_property
    def defaults(self):
        return {name: value for role in self.roles.values() for name, value in role.defaults.items()}

    def role_of(self, variable):
        """Return the role whose name a variable begins with, of several the longest, or None."""
        owners = [name for name in self.roles if variable.startswith(f"{name}_")]
        return self.roles[max(owners, key=len)] if owners else None


def read_yaml(*parts):
    path = os.path.join(*parts)
    if not os.path.exists(path):
        return {}
    with open(path, encoding="utf-8") as stream:
        return yaml.load(stream, getattr(yaml, "CSafeLoader", yaml.SafeLoader)) or {}  # noqa: S506 both are safe


def read_all(*parts):
    """Return what the files of a directory say together."""
    files = sorted(os.listdir(os.path.join(*parts))) if os.path.isdir(os.path.join(*parts)) else []
    return {key: value for file in files for key, value in read_yaml(*parts, file).items()}


def options_in(value, internals, options, seen=()):
    """Return the variables of roles that a value is made of, also through the role's internal variables."""
    found = []
    for name in re.findall(r"\w+", str(value)):
        if name in options:
            found.append(name)
        elif name in internals and name not in seen:
            found += options_in(internals[name], internals, options, (*seen, name))
    return found


def typed_flags(directory, role, roles):
    """Return, for each daemon of a role, the flags that have a variable of their own, and that variable."""
    internals = read_yaml(directory, role, "vars", "main.yml")
    options = {option for known in roles.values() for option in known.options}
    found = {}
    for name in internals:
        if daemon := re.fullmatch(r"__(\w+)_typed_flags", name):
            variables = {flag: options_in(value, internals, options) for flag, value in internals[name].items()}
            # The launcher, for one, follows from several variables: the one with the flag's name sets it.
            found[daemon[1]] = {
                flag: f"{daemon[1]}_{flag}" if f"{daemon[1]}_{flag}" in names else names[0]
                for flag, names in variables.items()
                if names
            }
    return found


def read_role(directory, name):
    entries = read_yaml(directory, name, "meta", "argument_specs.yml").get("argument_specs", {})
    defaults = read_yaml(directory, name, "defaults", "main.yml")
    return Role(
        name=name,
        options={option: detail for spec in entries.values() for option, detail in (spec.get("options") or {}).items()},
        defaults={key: value for key, value in defaults.items() if "{{" not in str(value)},
        shared_source={
            key for key, value in defaults.items() if key.endswith("_package_source") and SHARED_SOURCE in str(value)
        },
    )


@functools.cache
def load_roles(collection=COLLECTION):
    """Return what an inventory may set, read once from the files of a collection."""
    directory = os.path.join(collection, "roles")
    data = os.path.join(collection, DATA)
    variables = read_yaml(data, "variables.yml")
    roles = {name: read_role(directory, name) for name in sorted(os.listdir(directory))}
    return Known(
        roles=roles,
        inventory=variables.get("inventory") or {},
        flags={daemon: set(names) for daemon, names in read_all(data, "flags").items()},
        typed={daemon: flags for name in roles for daemon, flags in typed_flags(directory, name, roles).items()},
        flag_types=read_all(data, "flag_types"),
        settings=read_all(data, "settings"),
        forms=read_yaml(data, "forms.yml") or [],
    )


def effective_value(variables, defaults, name):
    """Return what a variable is for a machine: as set, or the role's default; None where that is composed later."""
    return variables[name] if name in variables else defaults.get(name, mesos.default(name, variables))
