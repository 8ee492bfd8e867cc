# SPDX-License-Identifier: GPL-3.0-or-later
"""A unit that systemd cannot start, or restart with new settings; small programs act as systemctl and journalctl."""

from __future__ import annotations

import json
import os
import sys
from pathlib import Path

import pytest
from run_ansible import run_ansible

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]
SYSTEMCTL = """#!/bin/sh
case "$1" in
  show) printf 'Id=x.service\\nLoadState=loaded\\nActiveState={state}\\nUnitFileState=enabled\\n' ;;
  is-enabled) echo enabled ;;
  is-active) echo {state} ;;
  start | restart | reload) echo "Job for x.service failed. See journalctl -xeu x.service" >&2; exit 1 ;;
esac
"""


def fail_service(tmp_path, state, restart, **daemon):
    for name, text in {
        "systemctl": SYSTEMCTL.replace("{state}", state),
        "journalctl": "#!/bin/sh\necho 'No such directory: /srv/mesos'\n",
    }.items():
        (tmp_path / name).write_text(text)
        (tmp_path / name).chmod(0o755)
    about = {"component": "mesos_slave", "title": "the test", "daemons": [{"unit": "x.service", **daemon}]}
    role = {"name": "aurora.cluster._common", "tasks_from": "daemon/service"}
    play = {"hosts": "localhost", "gather_facts": False, "tasks": [{"ansible.builtin.import_role": role}]}
    play["vars"] = {"ansible_python_interpreter": sys.executable, "_common_about": about, "_common_restart": restart}
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    done = run_ansible(
        ["ansible-playbook", "-i", "localhost,", "-c", "local", tmp_path / "play.yml"],
        cwd=ROOT,
        env={**os.environ, "PATH": f"{tmp_path}:{os.environ['PATH']}", "ANSIBLE_NOCOLOR": "1"},
    )
    assert done.returncode == 2, done.stdout + done.stderr
    return " ".join(done.stdout.replace("\\n", " ").split())


@pytest.mark.parametrize("restart", [False, True])
def test_its_log_is_shown(tmp_path, restart):
    said = fail_service(tmp_path, "failed", restart)
    assert "localhost: systemd could not start the test. x.service is not running" in said
    assert "Last log lines: No such directory: /srv/mesos" in said


def test_the_log_of_a_failed_reload_is_shown(tmp_path):
    said = fail_service(tmp_path, "active", True, exec_reload=["/bin/false"])
    assert "See journalctl -xeu x.service No such directory: /srv/mesos" in said
