# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Why a variable has no value before its role runs: what its template, and those it refers to, name.

A value that a role will know (its defaults, loop variables) is no fault; one that nothing sets is, and so is a fact nobody gathered.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.words import misspelt
from jinja2 import Environment, TemplateSyntaxError, nodes

# What Ansible and Jinja2 give every template, or a role's task gives its own.
GIVEN = frozenset(
    [
        *("hostvars", "vars", "environment", "lookup", "query", "q", "now", "undef", "omit"),
        *("range", "dict", "lipsum", "cycler", "joiner", "namespace", "true", "false", "none", "True", "False", "None"),
        *("loop", "caller", "varargs", "kwargs", "self"),
    ]
)
LATE = frozenset(["item", "role_name", "role_path", "role_names", "play_hosts"])
# Facts that are variables too, where Ansible is told so (inject_facts_as_vars).
FACTS = re.compile(
    r"ansible_(facts$|default_ipv|all_ipv|hostname|fqdn|nodename|domain|distribution|os_family|architecture|processor|mem|swap|"
    r"interfaces|eth|en[opsx]|bond|mounts|devices|date_time|virtualization|product_|"
    r"(machine(_id)?|kernel(_version)?|system(_vendor)?|python(_version)?|env|lsb|dns|selinux|pkg_mgr|service_mgr|uptime_seconds|"
    r"user_(id|uid|gid|dir|shell))$)"
)
# Nothing that Ansible or a plugin sets by itself is a letter away from these. Of longer names that cannot be told.
SHORT = ("ansible_host", "ansible_port", "ansible_user")
# Jinja2's own syntax is all that matters: what filters there are is not asked when a template is only parsed.
JINJA = Environment(extensions=["jinja2.ext.do", "jinja2.ext.loopcontrols"])  # noqa: S701 nothing is rendered


def names_in(text):
    """Return the variables that a template needs; not those it asks about before it uses them, by default() or `is defined`."""
    try:
        tree = JINJA.parse(text)
    except TemplateSyntaxError:
        return []
    asked = [
        node.node for node in tree.find_all(nodes.Filter) if node.name in ("default", "d") and node.node is not None
    ]
    asked += [node.node for node in tree.find_all(nodes.Test) if node.name in ("defined", "undefined")]
    guarded = {
        name.name for node in asked for name in ([node] if isinstance(node, nodes.Name) else node.find_all(nodes.Name))
    }
    everything = list(tree.find_all(nodes.Name))
    own = {name.name for name in everything if name.ctx != "load"} | {
        macro.name for macro in tree.find_all(nodes.Macro)
    }
    return [name.name for name in everything if name.name not in guarded | own]


def stays_shut(value):
    """Whether a raw value is one that ansible-vault encrypted, and no password that was given opens it."""
    from ansible.parsing.vault import (
        EncryptedString,
    )  # since ansible-core 2.19; an older one still has to load this file

    if not isinstance(value, EncryptedString):
        return False
    try:
        str(value)
    except AnsibleError:
        return True
    return False


def find_templates(value: object) -> Iterator[str]:
    """Yield the texts in a raw value that may be templates, also those from a vault."""
    if isinstance(value, (Mapping, list, tuple)):
        for item in value.values() if isinstance(value, Mapping) else value:
            yield from find_templates(item)
    elif not stays_shut(value) and re.search(r"\{[{%]|^#jinja2:", str(value)):
        yield str(value)


def refers_to(raw: Mapping[str, object], name: str, wanted: str) -> bool:
    """Return whether a variable's template mentions the wanted variable, itself or through others."""
    waiting, seen = [name], set()
    while waiting:
        if (found := waiting.pop()) not in seen and found in raw and not stays_shut(raw[found]):
            seen.add(found)
            for expression in re.findall(r"\{[{%].*?[%}]\}", str(raw[found]), re.DOTALL):
                waiting += re.findall(r"\w+", expression)
    return wanted in seen


class Search:
    """What a variable of a host refers to, near and far."""

    def __init__(self, raw, role_variables):
        self._raw = raw
        self._role_variables = role_variables
        self._seen = set()
        self.unknown = []  # names that nothing sets
        self.late = []  # names that only the role knows
        self.facts = []  # names of facts, which the playbooks of this collection do not gather
        self.encrypted = []  # encrypted variables that no password opens

    def follow(self, name):
        if name in self._seen:
            return self
        self._seen.add(name)
        if name in self._raw and name != "ansible_facts":
            self._look_into(name, self._raw[name])
        elif FACTS.match(name):
            if not (self._raw.get("ansible_facts") or {}).get("module_setup"):
                self.facts.append(name)
        elif name.startswith("ansible_") and name not in SHORT and misspelt(name, SHORT, "ansible_"):
            self.unknown.append(name)
        elif name in LATE or name.startswith(("ansible_", "__")) or name in self._role_variables:
            self.late.append(name)
        elif name not in GIVEN:
            self.unknown.append(name)
        return self

    def _look_into(self, name, value):
        if stays_shut(value):
            self.encrypted.append(name)
        elif isinstance(value, str):
            for used in names_in(value) if "{" in value else ():
                self.follow(used)
        elif isinstance(value, Mapping):
            for item in value.values():
                self._look_into(name, item)
        elif isinstance(value, (list, tuple)):
            for item in value:
                self._look_into(name, item)
