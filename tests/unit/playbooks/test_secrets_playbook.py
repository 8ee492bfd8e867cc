# SPDX-License-Identifier: GPL-3.0-or-later
"""playbooks/secrets.yml and preflight.yml with machines that do not answer. tests/layouts/test_secrets.py has a running cluster."""

from __future__ import annotations

import datetime
import json
import os
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import stored
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from run_ansible import run_ansible

ROOT = Path(__file__).parents[3]
pytestmark = [pytest.mark.ansible, pytest.mark.beyond_core]


def play(place, playbook, *options, **of_two):
    silent = {"ansible_connection": "local", "ansible_python_interpreter": "/none", "ansible_become": False}
    hosts = {"one": {"ansible_host": "192.0.2.1"}, "two": {"ansible_host": "192.0.2.2", **of_two}}
    variables = {**silent, "mesos_slave_master": "zk://192.0.2.200:2181/mesos", "aurora_cluster_security": "tls"}
    inventory = {"aurora_cluster": {"vars": variables, "children": {"mesos_slave": {"hosts": hosts}}}}
    (place / "hosts.json").write_text(json.dumps(inventory))
    command = ["ansible-playbook", "-i", place / "hosts.json", f"playbooks/{playbook}.yml", *options]
    done = run_ansible(command, cwd=ROOT, env={**os.environ, "CI": "true" if playbook == "secrets" else ""})
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def test_a_job_renews_a_due_certificate_and_adds_a_new_machine_s(tmp_path, monkeypatch):
    store, then = Secrets(f"{tmp_path}/.secrets"), stored._now() - datetime.timedelta(days=stored.HOST_DAYS - 200)
    monkeypatch.setattr(stored, "_now", lambda: then)
    identity, (due, _key) = store.identity(), store.certificate("one", ["one", "192.0.2.1"])
    said = play(tmp_path, "secrets")
    named = [name for name in store.list_names() if store.path(name) in said]
    assert (named, store.identity()) == (["one.crt", "one.key", "two.crt", "two.key"], identity)
    assert store.read("one.crt") != due


def test_a_host_outside_the_limit_gets_a_stand_in_too(tmp_path):
    environment = {"TOKEN": "{{ lookup('aurora.cluster.password', 'of-two') }}"}
    play(tmp_path, "preflight", "--limit=one", "--skip-tags=preflight_machines", mesos_slave_environment=environment)
    assert not (tmp_path / ".secrets").exists()
