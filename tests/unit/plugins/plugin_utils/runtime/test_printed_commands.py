# SPDX-License-Identifier: GPL-3.0-or-later
"""A printed command selects the cluster of the run that printed it, and shows no password."""

from __future__ import annotations

import os
import subprocess

import pytest
from ansible import context
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.recovery_terms import FROM_BACKUP
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.steps import quote_command, write_command

SITE = "Run: ansible-playbook aurora.cluster.site"


@pytest.fixture(autouse=True)
def given(monkeypatch):
    """Return the options of the command line. Ansible fills in its default for --become-method."""
    options = {"become_method": "sudo", "ssh_common_args": None, "extra_vars": ()}
    monkeypatch.setattr(context, "CLIARGS", options)
    return options


def test_a_plain_run_prints_a_plain_command():
    assert write_command("site") == SITE


@pytest.mark.parametrize("name", ["ANSIBLE_CONFIG", "ANSIBLE_INVENTORY", "CLUSTER", "CLOUDSTACK_REGION"])
def test_the_pasted_command_has_the_selection_of_the_environment(monkeypatch, tmp_path, name):
    (tmp_path / "ansible-playbook").write_text(f"#!/bin/sh\nprintenv {name}\n")
    (tmp_path / "ansible-playbook").chmod(0o755)
    monkeypatch.setenv(name, "Ann's $staging")
    shell = {"PATH": f"{tmp_path}:{os.environ['PATH']}", name: "production"}
    for command in (
        write_command("site").removeprefix("Run: "),
        quote_command("provision").strip("`"),
        str(FROM_BACKUP).partition("Run: ")[2],
    ):
        assert subprocess.check_output(["sh", "-c", command], env=shell, text=True) == "Ann's $staging\n"


def test_another_way_to_become_root_is_repeated(given):
    given["become_method"] = "su"
    assert write_command("site") == "Run: ansible-playbook --become-method su aurora.cluster.site"


@pytest.mark.parametrize(
    ("name", "value", "option"),
    [
        ("ssh_common_args", "-o ProxyCommand='sshpass -p hunter2 ssh jump'", "--ssh-common-args"),
        ("ssh_extra_args", "hunter2", "--ssh-extra-args"),
        ("sftp_extra_args", "hunter2", "--sftp-extra-args"),
        ("scp_extra_args", "hunter2", "--scp-extra-args"),
        ("extra_vars", ("ansible_password=hunter2",), "-e values"),
    ],
)
def test_an_option_that_can_hold_a_password_is_only_named(given, name, value, option):
    given[name] = value
    note, command = write_command("site").splitlines()
    assert command.strip() == SITE
    for said in (note, quote_command("provision")):
        assert option in said
        assert "hunter2" not in said


def test_a_password_file_is_not_repeated_beside_the_question(given):
    """Ansible refuses a command with both options."""
    given |= {"become_password_file": "/configured", "become_ask_pass": True}
    assert write_command("site") == "Run: ansible-playbook --ask-become-pass aurora.cluster.site"
    given |= {"become_password_file": "/given", "become_ask_pass": False}
    assert write_command("site") == "Run: ansible-playbook --become-password-file /given aurora.cluster.site"
