# SPDX-License-Identifier: GPL-3.0-or-later
"""What a job file is to get from a playbook, as the playbook has it."""

from __future__ import annotations

import sys

import pytest
from run_ansible import run_ansible

pytestmark = pytest.mark.ansible

PLAY = """
- hosts: localhost
  connection: local
  gather_facts: false
  vars: {ansible_python_interpreter: "%s", release: 1.10}
  tasks:
    - aurora.cluster.aurora_job: {key: "example/www-data/prod/shop ", file: shop.aurora, client: "%s", bind: {%s}}
"""
CLIENT = """#!/bin/sh
printf '%s|' "$@" >>"$0.calls"
echo '[]'
"""


@pytest.fixture
def play(tmp_path):
    """What the run said, and what the client was called with."""
    client = tmp_path / "aurora"
    client.write_text(CLIENT)
    client.chmod(0o755)

    def run(bind):
        (tmp_path / "play.yml").write_text(PLAY % (sys.executable, client, bind))
        done = run_ansible(
            ["ansible-playbook", "-i", "localhost,", "--check", tmp_path / "play.yml"],
        )
        calls = tmp_path / "aurora.calls"
        return " ".join((done.stdout + done.stderr).split()), calls.read_text() if calls.exists() else ""

    return run


def test_value_that_yaml_has_changed_is_refused(play):
    said, calls = play("version: '{{ release }}', build: 0123, at: 12:30, debug: yes")
    for text in ("version: 1.10", "build: 0123", "at: 12:30", "debug: yes"):
        assert f"{text.replace(': ', ' is ')}, which Ansible reads as " in said
    assert calls == ""


def test_value_without_text_is_refused(play):
    said, calls = play("tag: ~")
    assert ("bind: tag has no value. Use '' for an empty string" in said, calls) == (True, "")


def test_numbers_that_are_what_was_written_are_taken(play):
    _said, calls = play("version: '1.10', count: 7, share: 1.5, debug: true")
    assert "--bind|version=1.10|--bind|count=7|--bind|share=1.5|--bind|debug=True|" in calls
    assert "|example/www-data/prod/shop|" in calls  # without its blank
