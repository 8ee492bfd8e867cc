# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Expand the lists in a role's description of a component into the dictionaries that _roles/component.py and the modules take.

docs/architecture.md describes the keys. A dictionary in place of a list is already expanded, and stays as it is.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.plan import programs
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.component import Files
from jinja2 import pass_context
from jinja2.runtime import Context

Entry = Mapping[str, Any]
Lookup = Callable[..., Any]  # Ansible's lookup(), with the variables of the role
FILE_RIGHTS = {"owner": "root", "group": "root", "mode": "0644"}
DIRECTORY_RIGHTS = {"owner": "root", "group": "root", "mode": "0755"}


def select_wanted(entries: Iterable[Entry]) -> list[Entry]:
    """The filter _wanted: return the entries whose `when` is true or absent. A list among them is flattened.

    It reads no other key, because in a task each key is evaluated when it is read.
    """
    wanted = []
    for entry in entries:
        if isinstance(entry, list):
            wanted += select_wanted(entry)
        elif "when" not in entry or entry["when"]:
            wanted.append(entry)
    return wanted


def _copy_wanted(entries: Iterable[Entry]) -> list[dict[str, Any]]:
    return [{key: entry[key] for key in entry if key != "when"} for entry in select_wanted(entries)]


def _read_content(entry: Entry, lookup: Lookup) -> Any:
    if "template" in entry:
        more = plain(entry.get("template_vars", {}))
        return lookup("ansible.builtin.template", entry["template"], template_vars=more)
    if "src" in entry:
        return lookup("ansible.builtin.file", entry["src"], rstrip=False)
    return entry["content"]


def expand_files(entries: Iterable[Entry] | Entry, lookup: Lookup) -> Files:
    """Return path -> content and rights. An entry without `path` is such a dictionary, from a filter that makes several files."""
    if isinstance(entries, Mapping):
        return dict(entries)
    files: Files = {}
    for entry in select_wanted(entries):
        if "path" not in entry:
            files.update(entry)
            continue
        rights = {key: entry.get(key, default) for key, default in FILE_RIGHTS.items()}
        marks = {key: entry[key] for key in ("secret", "form") if entry.get(key)}
        files[entry["path"]] = {"content": _read_content(entry, lookup), **rights, **marks}
    return files


@pass_context
def expand_files_in_template(context: Context, entries: Iterable[Entry]) -> Files:
    """The filter _files: expand a list of files in a task."""
    return expand_files(entries, context.resolve("lookup"))


def list_file_paths(entries: Iterable[Entry] | Entry) -> list[str]:
    """The filter _file_paths: return the paths of a list of files, without reading a template or a file."""
    if isinstance(entries, Mapping):
        return list(entries)
    paths = []
    for entry in select_wanted(entries):
        paths += [entry["path"]] if "path" in entry else list(entry)
    return paths


def expand_directories(entries: Iterable[Entry] | Entry) -> Files:
    """Return path -> rights."""
    if isinstance(entries, Mapping):
        return dict(entries)
    return {
        entry["path"]: {key: entry.get(key, default) for key, default in DIRECTORY_RIGHTS.items()}
        for entry in select_wanted(entries)
    }


def expand_programs(entries: Iterable[Entry]) -> list[dict[str, str]]:
    """Return the packages and archives that the entries install. An entry without `install_method` is already one of them."""
    found = []
    for entry in _copy_wanted(entries):
        if "install_method" not in entry:
            found.append(entry)
            continue
        archive = {key: entry[key] for key in ("directory", "checksum", "url") if key in entry}
        found += programs(entry["install_method"], entry["package"], entry["version"], entry["dependencies"], **archive)
    return found


def merge_environment(layers: Iterable[Entry] | Entry) -> dict[str, Any]:
    """Return one dictionary, in which later layers override earlier ones."""
    if isinstance(layers, Mapping):
        return dict(layers)
    return {name: value for layer in layers for name, value in layer.items()}


def expand_description(description: Entry, lookup: Lookup) -> dict[str, Any]:
    """Return the description of a component, a daemon or a machine as plain data."""
    expanders: dict[str, Callable[[Any], Any]] = {
        "daemons": lambda daemons: [expand_description(daemon, lookup) for daemon in _copy_wanted(daemons)],
        "directories": expand_directories,
        "environment": merge_environment,
        "files": lambda files: expand_files(files, lookup),
        "identity": _copy_wanted,
        "needs": _copy_wanted,
        "programs": expand_programs,
    }
    return {key: plain(expanders[key](value) if key in expanders else value) for key, value in description.items()}
