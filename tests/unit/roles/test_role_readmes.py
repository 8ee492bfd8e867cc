# SPDX-License-Identifier: GPL-3.0-or-later
"""Every example in a role's README is one that preflight accepts, once the files it names are there."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._packages import archives
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import sources
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.variables import (
    check_names,
    check_role_variables,
)
from archive_files import make_archive
from deb_files import make_deb

EXAMPLES = [
    pytest.param(readme.parent.name, example, id=f"{readme.parent.name}-{number}")
    for readme in sorted((Path(__file__).parents[3] / "roles").glob("*/README.md"))
    for number, example in enumerate(
        # Plays are written by tools/role_reference.py, and are no settings.
        re.findall(r"^```yaml\n(?!- name: )(.*?)^```$", readme.read_text(encoding="utf-8"), re.MULTILINE | re.DOTALL),
        start=1,
    )
]
KNOWN = roles.load_roles()


def sets_of_variables(example: dict) -> list[dict]:
    """The variables of each host of an example, which may also show groups, or the source of an inventory."""
    if set(example) <= set(COMPONENTS):
        return [variables for group in example.values() for variables in group["hosts"].values()]
    return [] if set(example) == {"compose"} else [example]


def bring_files(variables: dict, controller: Path) -> dict:
    """Make the files on the controller that a host's variables name by whole paths; return the variables with their checksums."""
    brought = dict(variables)

    def package(prefix: str, file: Path) -> None:
        file.parent.mkdir(parents=True, exist_ok=True)
        name, version = (
            variables.get(f"{prefix}_package_{part}", KNOWN.defaults.get(f"{prefix}_package_{part}"))
            for part in ("name", "version")
        )
        make_deb(file, name, version)

    for name, value in variables.items():
        if name.endswith("_package_source") and value.get("directory"):
            package(name.removesuffix("_package_source"), Path(value["directory"], "package.deb"))
        elif name.endswith("_package_source") and value.get("deb"):
            package(name.removesuffix("_package_source"), Path(value["deb"]))
            brought[name] = {**value, "checksum": sources.sha256(value["deb"])}
        elif name.endswith("_archive_url") and str(value).startswith(f"{controller}/"):
            layouts = [file for files in archives.LAYOUTS.values() for file in files]
            make_archive(Path(value), *layouts)
            brought[name.replace("_url", "_checksum")] = sources.sha256(value)
    return brought


def test_every_component_has_examples():
    assert {example.values[0] for example in EXAMPLES} >= set(COMPONENTS)


@pytest.mark.parametrize(("role", "example"), EXAMPLES)
def test_preflight_accepts(role, example, tmp_path):
    example = yaml.safe_load(
        example.replace("{{ inventory_dir }}", str(tmp_path)).replace("sha256:…", "sha256:" + "0" * 64)
    )
    for variables in sets_of_variables(example):
        assert [name for name in variables if KNOWN.role_of(name) is None] == []
        hosts = {"host": bring_files(variables, tmp_path)}
        groups = {"aurora_cluster": ["host"], role: ["host"]}
        problems, warnings = Problems(["host"]), Problems(["host"])
        check_names({"host": list(variables)}, KNOWN, problems, warnings)
        check_role_variables(hosts, groups, KNOWN, problems)
        sources.check_sources(hosts, groups, KNOWN, problems)
        assert (problems.lines(), warnings.lines()) == ([], [])
