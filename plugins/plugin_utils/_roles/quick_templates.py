# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A second Jinja environment for the variables of the collection's own roles, which compiles each template once for all machines.

It must give the same results as Ansible's, and leaves to Ansible what it cannot do in the same way (docs/architecture.md).
"""

from __future__ import annotations

import functools
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

import jinja2
from ansible.plugins.loader import filter_loader, test_loader
from jinja2.nativetypes import NativeEnvironment, NativeTemplate
from jinja2.runtime import Context, missing

VARIABLES = "__variables"
# Lookups except those on the way to the secrets, and backslashes, which Ansible keeps within quotes.
NEEDS_ANSIBLE = re.compile(r"\b(query|q)\(|\blookup\((?!'ansible.builtin.vars', '\w+'\)|'aurora.cluster.secrets')|\\")


class NoValue(jinja2.ChainableUndefined, jinja2.StrictUndefined):
    """An error when it is used, except with the filter default, also after `.key`."""

    __slots__ = ()


def _return_lists(function: Callable[..., Any]) -> Callable[..., Any]:
    """Return a filter that gives a list in place of an iterator, as all filters do in Ansible."""

    @functools.wraps(function)
    def call(*values: Any, **options: Any) -> Any:
        result = function(*values, **options)
        return list(result) if isinstance(result, Iterator) else result

    return call


class _Plugins(dict[str, Any]):
    """Filters or tests by name: Jinja's, and Ansible's where it has none."""

    def __init__(self, jinja: Mapping[str, Any], loader: Any) -> None:
        super().__init__({name: _return_lists(function) for name, function in jinja.items()})
        self._loader = loader

    def __missing__(self, name: str) -> Any:
        if (found := self._loader.get(name)) is None:
            raise KeyError(name)
        self[name] = _return_lists(found.j2_function)
        return self[name]

    def get(self, name: str, default: Any = None) -> Any:
        try:
            return self[name]
        except KeyError:
            return default


class _Context(Context):
    @property
    def untemplated(self) -> Mapping[str, Any]:
        return getattr(self.parent[VARIABLES], "untemplated", {})

    def resolve_or_missing(self, key: str) -> Any:
        if key == "lookup":
            return self.parent[VARIABLES].look_up_secrets
        found = super().resolve_or_missing(key)
        return self.parent[VARIABLES].get(key, missing) if found is missing else found


class _Environment(NativeEnvironment):
    context_class = _Context

    @staticmethod
    def concat(values: Iterable[Any]) -> Any:
        """Return what a template says, of whatever type it is."""
        found = list(values)
        if len(found) != 1:
            return "".join(str(value) for value in found if value is not None) if found else None
        return found[0]


class _Template(NativeTemplate):
    environment_class = _Environment


_Environment.template_class = _Template


@functools.cache
def _make_environment() -> _Environment:
    # A finalizer that takes the context keeps Jinja from turning a constant expression into text when it compiles.
    finalize = jinja2.pass_context(lambda _context, value: value)
    made = _Environment(trim_blocks=True, undefined=NoValue, autoescape=False, finalize=finalize)
    made.filters, made.tests = _Plugins(made.filters, filter_loader), _Plugins(made.tests, test_loader)
    return made


@functools.cache
def compile_template(text: str) -> jinja2.Template | None:
    """Return a template, or None if only Ansible can evaluate the text."""
    return None if NEEDS_ANSIBLE.search(text) else _make_environment().from_string(text)


def render_template(text: str, variables: Mapping[str, Any]) -> Any:
    """Return the value of a template that compile_template accepts, or NoValue."""
    try:
        result = compile_template(text).render({VARIABLES: variables})  # type: ignore[union-attr]
    except Exception as error:  # of any filter
        return NoValue(str(error))
    # Jinja drops the last line break. Ansible puts it back, but only after a text.
    return f"{result}\n" if isinstance(result, str) and text.endswith("\n") else result
