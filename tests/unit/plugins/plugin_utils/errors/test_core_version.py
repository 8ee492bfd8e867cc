# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from pathlib import Path

import pytest
from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors import core_version as preflight
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import plan

ROOT = Path(__file__).parents[5]


@pytest.mark.parametrize("version", ["2.14.18", "2.9.27", "2.19.14", "2.21.1rc1"])
def test_an_ansible_core_that_is_too_old(version):
    said = preflight.core_problem(version)
    assert said.startswith(f"This collection requires ansible-core 2.22 or later, but found {version}. ")
    assert "pip install 'ansible-core>=2.22'" in said
    command = said.split("`")[1]
    assert command.replace(" && ", "\n") in (ROOT / "docs/own-machines.md").read_text()


@pytest.mark.parametrize("version", ["2.22.0", "2.22.1", "2.23.0b1", "2.23.0.dev0", "3.0.0"])
def test_one_that_is_new_enough(version):
    assert preflight.core_problem(version) is None


def test_this_one():
    assert preflight.core_problem() is None


def test_no_run_has_a_plan_with_one_that_is_too_old(monkeypatch):
    assert plan.cluster_plan({}, {}, [], [])["rows"] == []
    monkeypatch.setattr(plan, "core_problem", lambda: "ansible-core is 2.14.18 here")
    with pytest.raises(AnsibleError, match=r"^Nothing has been changed\. ansible-core is 2\.14\.18 here$"):
        plan.cluster_plan({}, {}, [], [])


def test_errors_are_of_a_class_that_every_ansible_core_has():
    """AnsibleFilterError is to get a warning from 2.23 on, and its successor came with 2.19, so that older ones could not say that they are too old."""
    plugins = Path(preflight.__file__).parents[2]
    assert plugins.name == "plugins"
    texts = {path: path.read_text(encoding="utf-8") for path in plugins.rglob("*.py")}
    assert [
        name for name, text in texts.items() if "AnsibleFilterError" in text or "AnsibleTemplatePluginError" in text
    ] == []
