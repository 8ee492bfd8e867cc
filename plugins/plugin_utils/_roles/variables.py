# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A role's variables on one machine, for actions that describe a component outside of the role's tasks.

Each variable is evaluated once. The roles' own templates go to _roles/quick_templates.py, and what a user sets goes through Ansible.
"""

from __future__ import annotations

import functools
import re
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

from ansible import template
from ansible.errors import AnsibleError
from ansible.plugins.loader import lookup_loader
from ansible.template import Templar
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.role_defaults import defaults, read_role_files
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.quick_templates import (
    NoValue,
    compile_template,
    render_template,
)

ROLES = Path(__file__).parents[3] / "roles"
REFERENCE = re.compile(r"\{\{ (\w+) \}\}")
# What all machines have in common, and would take as long as there are machines.
SHARED = ("groups", "hostvars")


def _is_template(value: Any) -> bool:
    return isinstance(value, str) and ("{{" in value or "{%" in value)


def _is_in_our_roles(place: str) -> bool:
    return Path(place).resolve().is_relative_to(ROLES.resolve())


@functools.cache
def _read_templates(role: str) -> dict[str, str]:
    return {path.name: path.read_text(encoding="utf-8") for path in (ROLES / role).glob("templates/*.j2")}


def prefer_users_files(variables: Mapping[str, Any]) -> dict[str, Any]:
    """Return the variables with the collection's roles last in the search path, because a user's file may have the name of a role's file."""
    return {**variables, "ansible_search_path": sorted(variables.get("ansible_search_path", []), key=_is_in_our_roles)}


class RoleVariables(Mapping[str, Any]):
    """given: what a task would see without the role; templar: Ansible's, of that task.

    A variable without a value is NoValue and no error yet, because a template asks for all names in it.
    """

    def __init__(self, role: str, given: Mapping[str, Any], templar: Templar) -> None:
        self._role = role
        place = str(ROLES / role)
        defaults, own = (
            {**read_role_files("_common", kind), **read_role_files(role, kind)} for kind in ("defaults", "vars")
        )
        # Within the role a task sees its defaults too.
        self._ours = {**{name: value for name, value in defaults.items() if given.get(name, value) == value}, **own}
        search_path = [place, *given.get("ansible_search_path", [])]
        self.all = {**given, "role_path": place, "ansible_search_path": search_path, **self._ours}
        self._templar = templar.copy_with_new_env(available_variables=self.all)
        self._found: dict[str, Any] = {name: given[name] for name in SHARED if name in given}

    def __getitem__(self, name: str) -> Any:
        if name not in self._found:
            value = self.all[name]
            self._found[name] = (
                self._evaluate(value) if name in self._ours else self._ask_ansible(value, self._users_templar)
            )
        return self._found[name]

    @functools.cached_property
    def untemplated(self) -> dict[str, Any]:
        """What a user's templates see."""
        return prefer_users_files(self.all)

    @functools.cached_property
    def _users_templar(self) -> Templar:
        return self._templar.copy_with_new_env(available_variables=self.untemplated)

    def __iter__(self) -> Iterator[str]:
        return iter(self.all)

    def __len__(self) -> int:
        return len(self.all)

    def lookup(self, plugin: str, term: str, **options: Any) -> Any:
        """Return what Ansible's lookup() returns in a task of the role."""
        # Not imported by name: an older ansible-core lacks it, and must load the filters to say that it is too old.
        call = template.trust_as_template("lookup(__plugin, __term, **__options)")
        arguments: dict[str, Any] = {"__plugin": plugin, "__term": term, "__options": options}
        # Ansible would read and check the certificate again for each mention in a template.
        if isinstance(secrets := self._found.get("_common_secrets"), dict):
            arguments["_common_secrets"] = secrets
        return self._templar.copy_with_new_env(available_variables={**self.all, **arguments}).evaluate_expression(call)

    def look_up_secrets(self, plugin: str, *terms: str, **options: Any) -> Any:
        """The second engine's lookup(). In each machine's task, Ansible would compile every variable on the way to the secrets."""
        if plugin == "ansible.builtin.vars":
            return self[terms[0]]
        # The filter default would hide the error in a user's value, and a generated password would replace the user's.
        if any(isinstance(value, NoValue) for name, value in self._found.items() if name not in self._ours):
            return self._templar.template(self.all["_common_given_secrets"])
        return lookup_loader.get(plugin, templar=self._templar).run(plain(terms), self.all, **plain(options))[0]

    def look_up_quickly(self, plugin: str, term: str, **options: Any) -> Any:
        """Return what `lookup` returns, but render the role's templates with the second engine, which compiles them once."""
        text = _read_templates(self._role).get(term) if plugin == "ansible.builtin.template" else None
        if text is None or options.get("template_vars") or not compile_template(text):
            return self.lookup(plugin, term, **options)
        # A template that ends with a block already has its last line break.
        return str(render_template(text, self)).rstrip("\n") + "\n"

    def _ask_ansible(self, value: Any, templar: Templar) -> Any:
        if isinstance(value, str) and (named := REFERENCE.fullmatch(value)) and named[1] in self.all:
            return self[named[1]]
        try:
            return templar.template(value)
        except AnsibleError as error:
            return NoValue(str(error))

    def _evaluate(self, value: Any) -> Any:
        """Return a value from the role's files with its templates evaluated."""
        if isinstance(value, dict):
            if "when" in value and self._evaluate(value["when"]) is False:
                return {"when": False}  # nobody reads the rest
            return {key: self._evaluate(item) for key, item in value.items()}
        if isinstance(value, list):
            return [self._evaluate(item) for item in value]
        if not _is_template(value):
            return value
        return render_template(value, self) if compile_template(value) else self._ask_ansible(value, self._templar)


def preload(roles: Iterable[str]) -> None:
    """Read and compile in the process that starts one for each machine what they would all read and compile."""

    def compile_all(value: Any) -> None:
        if isinstance(value, (dict, list)):
            for item in value.values() if isinstance(value, dict) else value:
                compile_all(item)
        elif _is_template(value):
            compile_template(value)

    for role in COMPONENTS:
        defaults(role)
    for plugin in ("aurora.cluster.secrets", "ansible.builtin.file"):
        lookup_loader.get(plugin, class_only=True)
    compile_all(_read_templates("firewall"))
    for role in ("_common", "hosts", "firewall", *roles):
        for kind in ("defaults", "vars"):
            compile_all(read_role_files(role, kind))
