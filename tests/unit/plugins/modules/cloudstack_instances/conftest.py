# SPDX-License-Identifier: GPL-3.0-or-later
"""The module cloudstack_instances, run in this process against a double of the cloud."""

from __future__ import annotations

import json
import threading

import pytest
from ansible.module_utils.testing import patch_module_args
from ansible_collections.aurora.cluster.plugins.modules import cloudstack_instances
from doubles.cloudstack import Double
from doubles.cloudstack.scripted import Handler, Quiet
from doubles.cloudstack.told import RAW, WISH, World


@pytest.fixture(autouse=True)
def environment(monkeypatch, tmp_path):
    """No settings of whoever runs the tests, and jobs looked at often."""
    monkeypatch.setenv("CLOUDSTACK_POLL_INTERVAL", "0.02")
    monkeypatch.setenv("HOME", str(tmp_path))
    for name in ("ENDPOINT", "KEY", "SECRET", "CONFIG", "REGION"):
        monkeypatch.delenv(f"CLOUDSTACK_{name}", raising=False)


@pytest.fixture
def double():
    with Double() as double:
        yield double


@pytest.fixture
def expunging(double):
    """A cloud that lets users expunge, so that nothing stays of a destroyed machine."""
    double.cloud.may_expunge = True


@pytest.fixture
def logged(monkeypatch):
    """What the module writes to the machine's log."""
    lines: list[str] = []
    monkeypatch.setattr("syslog.syslog", lambda priority, text: lines.append(text))
    return lines


@pytest.fixture
def run(capsys, monkeypatch, double, logged):
    """Run the module; its result, with `failed` false where it did not fail."""
    # Warnings belong to the process, and this one runs the module again and again.
    warnings: list[str] = []
    monkeypatch.setattr("ansible.module_utils.basic.AnsibleModule.warn", lambda module, text: warnings.append(text))

    def run(check_mode=False, user="alice", **options):
        arguments = {**double.options(user), **options, "_ansible_check_mode": check_mode, "_ansible_diff": True}
        warnings.clear()
        logged.clear()
        with patch_module_args(arguments), pytest.raises(SystemExit):
            cloudstack_instances.main()
        # Since ansible-core 2.22 a module tells the controller, under a name that no user sees, what to mask.
        result = {
            key: value for key, value in json.loads(capsys.readouterr().out).items() if key != "_ansible_new_secrets"
        }
        return {"failed": False, **result, "warnings": list(warnings)}

    return run


@pytest.fixture
def world():
    server = Quiet(("127.0.0.1", 0), Handler)
    thread = threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True)
    thread.start()
    yield World(server)
    server.shutdown()
    server.server_close()


@pytest.fixture
def ask(run, world):
    def ask(**options):
        result = run(**{**WISH, **world.options(), **options})
        said = str(result.get("msg")) + str(result.get("failed_parts")) + str(result["warnings"])
        assert not [raw for raw in RAW if raw in said], said
        return result

    return ask
