# SPDX-License-Identifier: GPL-3.0-or-later
"""What election_znodes_absent runs. tests/system/test_withdraw.py shows which znodes these programs delete."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml
from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.testing import patch_module_args
from ansible_collections.aurora.cluster.plugins.module_utils._look import look
from ansible_collections.aurora.cluster.plugins.modules import election_znodes_absent

ROOT = Path(__file__).parents[4]
DAEMONS = {
    "mesos_master": lambda variables: variables["__mesos_master_about"]["daemons"][0],
    "aurora_scheduler": lambda variables: variables["__aurora_scheduler_daemon"],
}
SETTINGS = b'MESOS_PORT="5050"\nAURORA_FLAGS="-hostname=one -cluster_name=\'a b\'"\n'


@pytest.fixture
def run(monkeypatch, capsys, tmp_path):
    """Return the module's answer and its commands. The unit has the role's lines and a command of the user's."""

    def run_module(role, state="inactive", **options):
        daemon, commands = DAEMONS[role](yaml.safe_load((ROOT / f"roles/{role}/vars/main.yml").read_text())), []
        lines = [f"EnvironmentFile={daemon['environment_file']}", "ExecStopPost=-+/usr/bin/notify ended now"]
        lines.append(f"ExecStopPost={daemon['fixed_service_section']['ExecStopPost']}")
        (tmp_path / daemon["unit"]).write_text("\n".join(lines))

        def run_command(_module, words, environ_update=None, **_options):
            if words[0] == "systemctl":
                return 0, f"ActiveState={state}\n", ""
            commands.append((words, environ_update))
            return 0, "It has left the leader election: deleted /a.\n", ""

        monkeypatch.setattr(look, "UNITS", str(tmp_path))
        monkeypatch.setattr(Path, "read_bytes", lambda path: {daemon["environment_file"]: SETTINGS}[str(path)])
        monkeypatch.setattr(AnsibleModule, "run_command", run_command)
        with patch_module_args({"units": [daemon["unit"]], **options}), pytest.raises(SystemExit):
            election_znodes_absent.main()
        return json.loads(capsys.readouterr().out), commands

    return run_module


@pytest.mark.parametrize(
    ("role", "end"),
    [
        ("mesos_master", ["ended", "/run/cluster-master/settings.json"]),
        ("aurora_scheduler", ["-hostname=one", "-cluster_name=a b"]),
    ],
)
def test_only_the_role_s_command_runs_with_the_daemon_s_settings(run, role, end):
    said, [(words, variables)] = run(role)
    assert (words[0], words[-2:], variables["MESOS_PORT"], said["changed"]) == ("/usr/bin/setpriv", end, "5050", True)


@pytest.mark.parametrize("state", ["active", "activating", "deactivating", ""])
def test_a_daemon_that_may_run_keeps_its_znodes(run, state):
    said, commands = run("mesos_master", state)
    assert (said["changed"], commands) == (False, [])


def test_check_mode_deletes_nothing(run):
    assert run("mesos_master", _ansible_check_mode=True)[1] == []
