# SPDX-License-Identifier: GPL-3.0-or-later
"""When a generated password may replace a job's secret or a login."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.lookup.password import read_password
from ansible_collections.aurora.cluster.plugins.module_utils._look import secret_marks
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import deployed_secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.team_passwords import LOGINS, OPTION, ROLES
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets

GROUPS = {"mesos_slave": ["down", "old", "new"]}
DATABASE = "SECRETS/shop/database"


@pytest.fixture
def store(tmp_path):
    return Secrets(str(tmp_path / "controller"))


@pytest.fixture
def compare(store, tmp_path, monkeypatch):
    """Compare as a run with --limit new does, while one other agent has a file and one is down."""
    for name in ("SECRETS", "LOGINS", "SCHEDULER_LOGINS"):
        monkeypatch.setattr(secret_marks, name, str(tmp_path / name))
    monkeypatch.setattr(deployed_secrets, "warn", pytest.fail)
    (tmp_path / DATABASE).parent.mkdir(parents=True)

    def act(file, content, variables):
        (tmp_path / file).write_text(content)
        source = {"level": "none", "directory": store.directory, "given": {}, "replacing": False}
        hostvars = dict.fromkeys(GROUPS["mesos_slave"], variables)
        answers = {"old": secret_marks.read_marks(), "new": {"teams": {}}}
        assert content not in json.dumps(answers)
        witnesses = deployed_secrets.list_witnesses(hostvars, GROUPS, source)
        asked = [{"__witness": host, "deployed_with": answers.get(host)} for host in witnesses]
        return deployed_secrets.compare_secrets(hostvars, GROUPS, source, asked)

    return act


def declare(**secrets):
    return {ROLES: {"shop": {"uid": 2001, "secrets": secrets}}}


def test_only_the_option_with_its_name_lets_it_replace(store, compare):
    password = read_password(store, "db")
    said = compare(DATABASE, "running", {**declare(database=password), OPTION: "other"})
    assert (said.endswith(f"{OPTION}=db"), "shop/database on old." in said, password in said) == (True, True, False)
    assert compare(DATABASE, "running", {**declare(database=password), OPTION: "other, DB"}) == ""
    assert compare(DATABASE, "running", declare(another=password)) == ""


def test_the_text_around_a_password_may_change(store, compare):
    password = read_password(store, "db")
    wanted = declare(database=f"redis://:abc{password}@new")
    assert compare(DATABASE, f"redis://:{password}@old", wanted) == ""
    assert "would replace" in compare(DATABASE, f"redis://:abc{read_password(store, 'other')}@new", wanted)


def test_an_edited_value_needs_no_option(store, compare):
    generated = read_password(store, "db")
    Path(store.path("db")).write_text("0123456789abcdef" * 2)
    assert compare(DATABASE, generated, declare(database=read_password(store, "db"))) == ""
    assert compare(DATABASE, "running", declare(database=generated)) == ""  # pasted into the inventory


@pytest.mark.parametrize(
    ("file", "form"),
    [
        ("LOGINS", '{"credentials": [{"principal": "ann", "secret": "%s"}]}'),
        ("SCHEDULER_LOGINS", '[users]\nann = "%s", job-role-shop\n\n[roles]\nann = *\n'),
    ],
)
def test_a_login_counts_too(store, compare, file, form):
    password = read_password(store, "ann")
    assert compare(file, form % password, {LOGINS: {"ann": password}}) == ""
    assert "the login ann on old" in compare(file, form % "running", {LOGINS: {"ann": password}})
