# SPDX-License-Identifier: GPL-3.0-or-later
"""What happens when a later ansible-core drops a private part that the collection imports."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible.errors import AnsibleError
from ansible.release import __version__
from ansible_collections.aurora.cluster.plugins.plugin_utils._jobs.secrets import find_secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.tags import tag_problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime import ansible_private

PLUGINS = Path(__file__).parents[5] / "plugins"
PRIVATE = re.compile(r"^\s*(from|import) ansible(\.\w+)*(\._[a-z]| import (.*, )?_[a-z])", re.MULTILINE)


def test_one_file_imports_private_parts():
    found = {path for path in PLUGINS.rglob("*.py") if PRIVATE.search(path.read_text(encoding="utf-8"))}
    assert found == {PLUGINS / "plugin_utils/_runtime/ansible_private.py"}


def test_tags_are_checked_only_in_playbooks_that_can_be_found(monkeypatch, tmp_path):
    monkeypatch.setattr(ansible_private, "find_playbook", None)
    assert list(tag_problems({"tags": ["zookeper"], "args": ["aurora.cluster.site"]})) == []
    (tmp_path / "own.yml").write_text("[{hosts: all, tags: [zookeeper]}]")
    [problem] = tag_problems({"tags": ["zookeper"], "args": [str(tmp_path / "own.yml")]})
    assert "no play or task has this tag" in problem


def test_values_for_jobs_are_refused_if_a_vault_cannot_be_recognised(monkeypatch):
    monkeypatch.setattr(ansible_private, "Origin", None)
    variables = {"hostvars": {}, "jobs_bind": {}, "jobs_environment": {}}
    assert find_secrets([{}, {}], ["jobs"], variables) == set()
    with pytest.raises(AnsibleError, match=f"With ansible-core {__version__}, .* come from a vault"):
        find_secrets([{"name": "value"}], ["jobs"], variables)


def test_preflight_goes_on_without_the_variables_of_an_import(monkeypatch, checked):
    monkeypatch.setattr(ansible_private, "TemplateContext", None)
    monkeypatch.setattr(ansible_private, "Omit", None)
    assert checked(imported="{firewall_enabled: true}").problems == []


def test_hostvars_of_another_shape_are_reported_with_the_version():
    with pytest.raises(AnsibleError, match=f"With ansible-core {__version__}, .* inject_facts_as_vars"):
        ansible_private.read_without_facts({}, "one", ["aurora_cluster_zookeeper"])
    with pytest.raises(AnsibleError, match=f"With ansible-core {__version__}, .* the inventory's variables"):
        ansible_private.get_loader({})
