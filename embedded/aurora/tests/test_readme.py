# SPDX-License-Identifier: GPL-3.0-or-later
"""The README's lists against the code."""

import ast
import json
import re
import runpy

from aurora.scheduler import capacity
from conftest import SOURCE

README = (SOURCE / "README.md").read_text()
CODE = SOURCE / "aurora"


def section(title):
    return re.search(rf"^### {title}\n(.*?)^##", README, re.MULTILINE | re.DOTALL)[1]


def methods(module, prefix):
    tree = ast.parse((CODE / f"{module}.py").read_text())
    names = [node.name for node in ast.walk(tree) if isinstance(node, ast.FunctionDef)]
    return {name.removeprefix(prefix).replace("_json", ".json") for name in names if name.startswith(prefix)}


def test_every_module_is_explained():
    modules = [path for path in CODE.glob("*/**/*.py") if path.stem != "__init__"]
    assert [path for path in modules if not ast.get_docstring(ast.parse(path.read_text()))] == []


def test_pages_are_those_that_are_served():
    named = set(re.findall(r"/([a-z]+(?:\.json)?)\b", section("HTTP")))
    served = methods("scheduler/api", "get_") | methods("scheduler/api", "post_") | methods("common/web", "get_")
    assert named == served
    named = set(re.findall(r"`/([a-z]+(?:\.json)?)\b", section("Observer")))
    assert named == methods("observer/observer", "get_") | methods("common/web", "get_")


def data(name):
    return json.loads((CODE / f"{name}.json").read_text())


def test_commands_and_options_of_the_client():
    named = {
        f"{noun} {verb}"
        for noun, verbs in re.findall(r"`aurora (\w+) ([a-z, -]+)`", section("Clients"))
        for verb in verbs.split(", ")
    }
    assert named | {"version"} == {*data("client/commands/commands")["commands"]}


def test_states_and_commands_of_maintenance(aurora):
    named = set(re.findall(r"\bhost_[a-z]+", section("Maintenance")))
    named |= set(re.findall(r"`aurora-admin ([a-z_, ]+)`", section("Clients"))[0].split(", "))
    assert named == set(aurora.admin.COMMANDS)


def test_size_of_a_task(aurora):
    assert f"more than {aurora.store.LIMIT - aurora.scheduler.MARGIN:,} bytes is refused" in README
    manual = (SOURCE.parents[1] / "docs/which-aurora.md").read_text()
    assert f"All jobs together may take {capacity.DEFAULT_MB} MB" in manual
    assert f"exceed {capacity.DEFAULT_MB * capacity.WITH_HISTORY:.0f} MB" in manual


def test_version_is_the_one_that_is_built():
    from aurora import VERSION

    assert runpy.run_path(str(SOURCE / "build.py"))["VERSION"] == VERSION
