# SPDX-License-Identifier: GPL-3.0-or-later
"""What every role promises: its defaults, its argument specs, its task files and its README say the same."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import find_problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.role_defaults import read_role_files
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import load_roles

ROLES_DIR = Path(__file__).parents[3] / "roles"
ROLES = sorted(path.name for path in ROLES_DIR.iterdir() if path.is_dir())
# The others are called by these alone, and have no argument specs.
PUBLIC = [role for role in ROLES if not role.startswith("_")]
# What a machine's variables may say besides, which no role declares.
INVENTORY_VARIABLES = yaml.safe_load(
    (ROLES_DIR.parent / "plugins/plugin_utils/_preflight/variables.yml").read_text(encoding="utf-8")
)["inventory"]


def load(role: str, path: str):
    file = ROLES_DIR / role / path
    return (yaml.safe_load(file.read_text(encoding="utf-8")) or {}) if file.exists() else {}


def defaults_of(role: str) -> dict:
    return load(role, "defaults/main.yml")


def entry_points(role: str) -> dict[str, dict]:
    specs = load(role, "meta/argument_specs.yml").get("argument_specs", {})
    return {entry: spec.get("options") or {} for entry, spec in specs.items()}


def is_literal(value) -> bool:
    return "{{" not in str(value) and "{%" not in str(value)


def test_there_are_roles():
    assert {"_common", "zookeeper", "mesos_master", "mesos_slave", "aurora_scheduler", "devtools"} <= set(ROLES)


@pytest.mark.parametrize("role", PUBLIC)
def test_each_public_task_file_is_an_entry_point_with_a_spec(role):
    files = {path.stem for path in (ROLES_DIR / role / "tasks").glob("*.yml") if not path.stem.startswith("_")}
    specs = load(role, "meta/argument_specs.yml").get("argument_specs", {})
    assert files == set(specs), "a task file that is not an entry point starts with an underscore"
    for entry, spec in specs.items():
        assert spec.get("short_description"), f"entry point {entry} has no short_description"


@pytest.mark.parametrize("role", PUBLIC)
def test_every_default_is_documented(role):
    documented = set().union(*entry_points(role).values())
    assert set(defaults_of(role)) - documented == set()


@pytest.mark.parametrize("role", PUBLIC)
def test_every_option_is_required_or_has_a_default(role):
    defaults = defaults_of(role)
    for entry, options in entry_points(role).items():
        for name, option in options.items():
            where = f"{role}, entry point {entry}, {name}"
            if option.get("required"):
                assert name not in defaults, f"{where}: required and yet in defaults/main.yml"
                assert "default" not in option, f"{where}: required and yet with a default"
            else:
                assert name in defaults, f"{where}: neither required nor in defaults/main.yml"


@pytest.mark.parametrize("role", PUBLIC)
def test_spec_and_file_name_the_same_default(role):
    defaults = defaults_of(role)
    for entry, options in entry_points(role).items():
        for name, option in options.items():
            if name not in defaults or not is_literal(defaults[name]):
                continue
            where = f"{role}, entry point {entry}, {name}"
            empty = defaults[name] in ("", None, [], {})
            assert "default" in option or empty, f"{where}: the spec does not tell the default"
            if "default" in option:
                assert option["default"] == defaults[name], where


@pytest.mark.parametrize("role", PUBLIC)
def test_literal_defaults_pass_their_own_spec(role):
    literal = {name: value for name, value in defaults_of(role).items() if is_literal(value)}
    for entry, options in entry_points(role).items():
        spec = {name: {**option, "required": False} for name, option in options.items()}
        given = {name: value for name, value in literal.items() if name in spec}
        assert ArgumentSpecValidator(spec).validate(given).error_messages == [], f"{role}, entry point {entry}"


@pytest.mark.parametrize("role", PUBLIC)
def test_readme_names_every_variable(role):
    readme = (ROLES_DIR / role / "README.md").read_text(encoding="utf-8")
    names = set().union(*entry_points(role).values())
    assert sorted(name for name in names if name not in readme) == []


def names_of(tasks) -> set[str]:
    """The variables that a list of tasks leaves behind: registered ones and facts."""
    names = set()
    for task in tasks:
        for block in ("block", "rescue", "always"):
            names |= names_of(task.get(block) or [])
        names |= {task["register"]} if "register" in task else set()
        names |= {name for name in task.get("ansible.builtin.set_fact") or {} if name != "cacheable"}
    return names


@pytest.mark.parametrize("role", ROLES)
def test_every_name_in_a_role_starts_with_the_role_s(role):
    names = set(defaults_of(role)) | set(read_role_files(role, "vars"))
    for file in (ROLES_DIR / role / "tasks").rglob("*.yml"):
        names |= names_of(yaml.safe_load(file.read_text(encoding="utf-8")) or [])
    assert sorted(name for name in names if not name.startswith((f"{role}_", f"__{role}_"))) == []


# A flag of the scheduler's that is called like a variable of another role.
FLAGS = {"mesos_master_address"}


def variables_read(role: str) -> set[str]:
    """What looks like a variable of the role in roles, playbooks and inventories; not files, and not prefixes of several variables."""
    tree = ROLES_DIR.parent
    files = [path for name in ("roles", "playbooks", "inventory", "molecule") for path in (tree / name).rglob("*")]
    found = set()
    for path in files:
        if path.suffix in (".yml", ".j2") and path.parent.name != "meta":
            text = path.read_text(encoding="utf-8")
            found |= set(re.findall(rf"(?<![\w./'-]){role}_[a-z0-9_]+\b(?!\.yml|\.py|[(/-])", text))
    return found - FLAGS


@pytest.mark.parametrize("role", PUBLIC)
def test_every_variable_that_is_read_is_documented(role):
    known = set().union(*entry_points(role).values()) | set(INVENTORY_VARIABLES)
    unknown = {name for name in variables_read(role) if not any(f"{one}_".startswith(f"{name}_") for one in known)}
    assert unknown == set()


def test_readme_names_every_entry_point_that_has_no_spec():
    readme = (ROLES_DIR / "_common/README.md").read_text(encoding="utf-8")
    callers = [*ROLES_DIR.glob("*/tasks/**/*.yml"), *ROLES_DIR.parent.glob("playbooks/**/*.yml")]
    text = "".join(path.read_text(encoding="utf-8") for path in callers)
    called = set(re.findall(r"aurora\.cluster\._common\s+tasks_from: (\S+)", text))
    assert called == set(re.findall(r"^\| `(\w+/\w+)`", readme, re.MULTILINE))
    assert [name for name in called if not (ROLES_DIR / f"_common/tasks/{name}.yml").is_file()] == []


def test_every_internal_task_file_is_used():
    tasks = list(ROLES_DIR.glob("*/tasks/**/*.yml"))
    text = "".join(path.read_text(encoding="utf-8") for path in [*tasks, *ROLES_DIR.parent.glob("playbooks/**/*.yml")])
    internal = [path for path in tasks if path.name.startswith("_")]
    internal += ROLES_DIR.glob("_common/tasks/*/*.yml")
    names = {path: path.relative_to(ROLES_DIR).with_suffix("").as_posix().partition("/tasks/")[2] for path in internal}
    used = r"{0}\.yml|tasks_from: {0}\n|'(\S+/)?{1}(\.yml)?'"  # the last is a part of a computed name
    assert [path for path, name in names.items() if not re.search(used.format(name, path.stem), text)] == []


@pytest.mark.parametrize("role", COMPONENTS)
@pytest.mark.parametrize("value", [None, "", " yes ", "a, b", 0, 1.5, False, [], ["a"], {}], ids=repr)
def test_ansible_accepts_what_preflight_accepts(role, value):
    """A play with `roles:` validates the variables again, after earlier plays have changed machines."""
    known = load_roles()
    accepted = {
        name: option for name, option in entry_points(role)["main"].items() if not find_problems(name, value, known)
    }
    if not value:
        accepted.pop("cluster_balancer_addresses", None)  # the balancers' own check refuses it
    assert ArgumentSpecValidator(accepted).validate(dict.fromkeys(accepted, value)).error_messages == []
