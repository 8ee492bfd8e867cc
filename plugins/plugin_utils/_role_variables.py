# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A role's variables on one machine, for what asks machines about their components outside of a role's tasks.

Ansible compiles each template anew, for each machine and each time that it is mentioned; a role has over a hundred. Those of our own roles are
compiled once here, for all machines, and worked out once for each. What a user sets, and what needs a lookup, goes through Ansible.
"""

from __future__ import annotations

import functools
import re
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

import jinja2
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import filter_loader, test_loader
from ansible.template import Templar
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._role_defaults import defaults
from jinja2.nativetypes import NativeEnvironment, NativeTemplate
from jinja2.runtime import Context, missing

ROLES = Path(__file__).parents[2] / "roles"
VARIABLES = "__variables"
REFERENCE = re.compile(r"\{\{ (\w+) \}\}")
# What all machines have in common, and would take as long as there are machines.
SHARED = ("groups", "hostvars")


class _Plugins(dict[str, Any]):
    """Filters or tests by name: Jinja's, and Ansible's where it has none."""

    def __init__(self, jinja: Mapping[str, Any], loader: Any) -> None:
        super().__init__(jinja)
        self._loader = loader

    def __missing__(self, name: str) -> Any:
        if (found := self._loader.get(name)) is None:
            raise KeyError(name)
        self[name] = found.j2_function
        return self[name]

    def get(self, name: str, default: Any = None) -> Any:
        try:
            return self[name]
        except KeyError:
            return default


class _Context(Context):
    def resolve_or_missing(self, key: str) -> Any:
        found = super().resolve_or_missing(key)
        return self.parent[VARIABLES].get(key, missing) if found is missing else found


class _Environment(NativeEnvironment):
    context_class = _Context

    @staticmethod
    def concat(values: Iterable[Any]) -> Any:
        """Return what a template says, of whatever type it is."""
        found = list(values)
        if len(found) != 1:
            return "".join(map(str, found)) if found else None
        return list(found[0]) if isinstance(found[0], Iterator) else found[0]


class _Template(NativeTemplate):
    environment_class = _Environment


_Environment.template_class = _Template


@functools.cache
def _environment() -> _Environment:
    made = _Environment(
        trim_blocks=True,
        keep_trailing_newline=True,
        undefined=jinja2.StrictUndefined,
        autoescape=False,
    )
    made.filters, made.tests = _Plugins(made.filters, filter_loader), _Plugins(made.tests, test_loader)
    return made


@functools.cache
def _compiled(text: str) -> jinja2.Template:
    return _environment().from_string(text)


@functools.cache
def _read(role: str, kind: str) -> dict[str, Any]:
    path = ROLES / role / kind / "main.yml"
    found = DataLoader().load_from_file(str(path), cache="none", trusted_as_template=True) if path.is_file() else None
    return found or {}


class RoleVariables(Mapping[str, Any]):
    """given: what a task would see without the role; templar: Ansible's, of that task."""

    def __init__(self, role: str, given: Mapping[str, Any], templar: Templar) -> None:
        place = str(ROLES / role)
        self._given = {
            **given,
            "role_path": place,
            "ansible_search_path": [place, *given.get("ansible_search_path", [])],
        }
        defaults, own = ({**_read("_common", kind), **_read(role, kind)} for kind in ("defaults", "vars"))
        # Within the role a task sees its defaults too.
        self._ours = {**{name: value for name, value in defaults.items() if given.get(name, value) == value}, **own}
        self.all = {**self._given, **self._ours}
        self._templar = templar.copy_with_new_env(available_variables=self.all)
        self._found: dict[str, Any] = {name: given[name] for name in SHARED if name in given}

    def __getitem__(self, name: str) -> Any:
        if name not in self._found:
            self._found[name] = self._work_out(self._ours[name]) if name in self._ours else self._ask(self._given[name])
        return self._found[name]

    def __iter__(self) -> Iterator[str]:
        return iter(self.all)

    def __len__(self) -> int:
        return len(self.all)

    def _ask(self, value: Any) -> Any:
        """Return what Ansible makes of a value, or something undefined, which is an error for whoever uses it: a template asks for all names in it."""
        if isinstance(value, str) and (named := REFERENCE.fullmatch(value)) and named[1] in self.all:
            return self[named[1]]
        try:
            return self._templar.template(value)
        except AnsibleError as error:
            return jinja2.StrictUndefined(str(error))

    def _work_out(self, value: Any) -> Any:
        if isinstance(value, dict):
            return {self._work_out(name): self._work_out(item) for name, item in value.items()}
        if isinstance(value, list):
            return [self._work_out(item) for item in value]
        if not isinstance(value, str) or ("{{" not in value and "{%" not in value):
            return value
        if "lookup(" in value:
            return self._ask(value)
        try:
            return _compiled(value).render({VARIABLES: self})
        except Exception as error:  # of any filter
            return jinja2.StrictUndefined(str(error))


def preload(roles: Iterable[str]) -> None:
    """Read and compile in the process that starts one for each machine what they would all read and compile."""

    def compile_all(value: Any) -> None:
        if isinstance(value, dict):
            compile_all([*value, *value.values()])
        elif isinstance(value, list):
            for item in value:
                compile_all(item)
        elif isinstance(value, str) and ("{{" in value or "{%" in value) and "lookup(" not in value:
            _compiled(value)

    for role in COMPONENTS:
        defaults(role)
    for role in ("_common", "hosts", *roles):
        for kind in ("defaults", "vars"):
            compile_all(_read(role, kind))
