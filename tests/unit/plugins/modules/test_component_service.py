# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands that component_service runs in each state of a unit."""

from __future__ import annotations

import json

import pytest
from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.testing import patch_module_args
from ansible_collections.aurora.cluster.plugins.modules import component_service

RUNS, STOPPED = ("enabled", "active"), ("enabled", "inactive")


@pytest.fixture
def run(monkeypatch, capsys):
    """Return the module's answer and its changing commands. units: name -> what is-enabled and is-active print."""

    def run_module(units, failing=(), load_state="loaded", **options):
        changes = []

        def run_command(_module, words):
            if words[1] in ("is-enabled", "is-active"):
                state = units[words[2]][words[1] == "is-active"]
                return int(state not in ("enabled", "enabled-runtime", "active")), f"{state}\n", ""
            if words[1] == "show":
                return 0, f"LoadState={load_state}\n", ""
            changes.append("sync" if words[0] == "sync" else " ".join(words[1:]))
            return (1, "", "the reason\n") if changes[-1] in failing else (0, "", "")

        monkeypatch.setattr(AnsibleModule, "run_command", run_command)
        with patch_module_args({"units": list(units), **options}), pytest.raises(SystemExit):
            component_service.main()
        return json.loads(capsys.readouterr().out), changes

    return run_module


@pytest.mark.parametrize(
    ("state", "options", "verb", "was_down"),
    [
        ("active", {}, "", False),
        ("activating", {}, "", False),
        ("deactivating", {}, "start", False),
        ("inactive", {}, "start", True),
        ("failed", {"restart": True, "reloading": ["a"]}, "start", True),
        ("activating", {"restart": True}, "restart", False),
        ("activating", {"restart": True, "reloading": ["a"]}, "restart", False),
        ("active", {"restart": True, "reloading": ["a"]}, "reload", False),
    ],
)
def test_the_state_decides_the_verb(run, state, options, verb, was_down):
    said, changes = run({"a": ("enabled", state)}, **options)
    assert changes == ["daemon-reload", *([f"{verb} a"] if verb else [])]
    assert (said["changed"], said["were_down"]) == (bool(verb), was_down)


def test_a_restart_leaves_out_a_helper_that_an_earlier_release_lacks(run, monkeypatch, tmp_path):
    monkeypatch.setattr(component_service, "UNITS", str(tmp_path))
    units = {"a": ("enabled", "active"), "aurora-ports.service": ("not-found", "inactive")}
    assert run(units, restart=True)[1] == ["daemon-reload", "restart a"]


@pytest.mark.parametrize("link", ["disabled", "enabled-runtime"])
def test_a_new_link_is_on_the_disk_before_a_start(run, link):
    said, changes = run({"a": (link, "active"), "b": STOPPED})
    assert changes == ["enable --no-reload a", "sync", "daemon-reload", "start b"]
    assert (said["changed"], said["were_down"]) == (True, False)


def test_a_masked_unit_fails_with_the_reason_and_the_others_start(run):
    said, changes = run({"a": ("masked", "active"), "b": STOPPED}, failing=["enable --no-reload a"])
    assert (said["failed"], said["msg"]) == (True, "`systemctl enable --no-reload a` failed: the reason")
    assert changes[-1] == "start b"


def test_a_running_unit_that_could_not_start_again_fails(run):
    said, changes = run({"a": RUNS}, load_state="bad-setting")
    assert (said["failed"], changes) == (True, ["daemon-reload"])
    assert "a runs, but systemd cannot load its files" in said["msg"]


def test_nothing_restarts_if_systemd_has_not_read_the_files(run):
    said, changes = run({"a": RUNS}, failing=["daemon-reload"], restart=True)
    assert (said["failed"], changes) == (True, ["daemon-reload"])


def test_check_mode_only_asks(run):
    said, changes = run({"a": ("not-found", "inactive"), "b": RUNS}, restart=True, _ansible_check_mode=True)
    assert (said["changed"], changes) == (True, [])
