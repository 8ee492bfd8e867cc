# SPDX-License-Identifier: GPL-3.0-or-later
"""There are few private filters, and no filter writes. Ansible may evaluate a filter any number of times, also with --check."""

from __future__ import annotations

import ast
import functools
import inspect
import re
import sys
import textwrap

from ansible_collections.aurora.cluster.plugins.filter import public
from ansible_collections.aurora.cluster.plugins.plugin_utils import _filters
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.balancer import issue_certificate
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rotation import replace_passwords
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.secrets_owner import record_owner

MOST = 130  # This only falls. A subject with many filters needs an action (docs/architecture.md).
WRITES = re.compile(
    r"\bos\.(chmod|chown|link|makedirs|mkdir|remove|rename|replace|rmdir|symlink|unlink)\(|\bshutil\.(copy|move|rmtree)"
    r"""|\.(mkdir|touch|unlink|write_bytes|write_text)\(|\bopen\(.*["'](r\+|[wax]\+?)b?["']"""
)
# They use only temporary files that end with the command.
SCRATCH = {"compute_once", "open_secret_list", "is_first_time", "greet"}


def is_ours(thing):
    name = thing.__name__ if inspect.ismodule(thing) else getattr(thing, "__module__", "")
    return str(name).startswith("ansible_collections.aurora.cluster.")


@functools.cache
def read_function(function):
    """Return its source, the things of ours that it names, and the methods that it calls."""
    source = textwrap.dedent("".join(inspect.getsourcelines(function)[0]))
    scope, named, attributes = vars(sys.modules[function.__module__]), [], set()
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Name):
            named.append(scope.get(node.id))
        elif isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute):
            attributes.add(node.func.attr)
        elif isinstance(node, ast.Attribute):
            owner = scope.get(getattr(node.value, "id", ""))
            named.append(getattr(owner, node.attr, None) if inspect.ismodule(owner) else None)
    return source, [thing for thing in named if callable(thing) and is_ours(thing)], attributes


def list_writers(functions):
    """Return the writing functions that these can reach. A method counts if its class and its name are both reached."""
    waiting, reached, classes, attributes = list(functions), set(), set(), {"__init__"}
    while waiting:
        for thing in map(inspect.unwrap, waiting):
            if inspect.isclass(thing):
                classes.update(filter(is_ours, thing.__mro__))
            elif inspect.isfunction(thing):
                reached.add(thing)
        waiting = []
        followed = [one for one in reached if one.__qualname__ not in SCRATCH]
        for function in followed:
            waiting += read_function(function)[1]
            attributes |= read_function(function)[2]
        methods = [vars(owner)[name] for owner in classes for name in attributes & vars(owner).keys()]
        waiting += [one for one in methods if inspect.isfunction(one) and one.__code__.co_filename.endswith(".py")]
        waiting = [one for one in map(inspect.unwrap, waiting) if inspect.isclass(one) or inspect.isfunction(one)]
        waiting = [one for one in waiting if is_ours(one) and one not in reached and one not in classes]
    return sorted(one.__qualname__ for one in followed if WRITES.search(read_function(one)[0]))


def test_there_are_few_private_filters():
    assert len(_filters.FilterModule().filters()) <= MOST


def test_no_filter_writes():
    filters = _filters.FilterModule().filters() | public.FilterModule().filters()
    assert list_writers(filters.values()) == []


def test_a_write_through_the_secrets_directory_is_found():
    for function in (issue_certificate, replace_passwords, record_owner):
        assert "write_file" in list_writers([function])
