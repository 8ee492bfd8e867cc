# SPDX-License-Identifier: GPL-3.0-or-later
"""The users of daemons, with the real systemd-sysusers on an /etc of the test's own."""

from __future__ import annotations

import grp
import pwd
import subprocess
from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.modules.deb_packages import create_user


@pytest.mark.parametrize(
    ("name", "group", "created"),
    [("svc.mesos", "svc.mesos", False), ("svc.mesos", "new", True), ("new", "svc.mesos", True), ("new", "new", True)],
)
def test_a_user_or_group_that_exists_may_have_a_dot(tmp_path, monkeypatch, name, group, created):
    def read(file):
        lines = [line.split(":") for line in (tmp_path / "etc" / file).read_text().splitlines()]
        return {words[0]: words for words in lines}

    def run_command(words):
        done = subprocess.run([*words, f"--root={tmp_path}"], capture_output=True, text=True, check=False)
        return done.returncode, done.stdout, done.stderr

    (tmp_path / "etc").mkdir()
    (tmp_path / "etc/passwd").write_text("svc.mesos:x:1500:1500::/:/bin/false\n")
    (tmp_path / "etc/group").write_text("svc.mesos:x:1500:\n")
    monkeypatch.setattr(pwd, "getpwnam", lambda name: read("passwd")[name])
    monkeypatch.setattr(grp, "getgrnam", lambda name: SimpleNamespace(gr_gid=int(read("group")[name][2])))
    module = SimpleNamespace(check_mode=False, run_command=run_command, fail_json=lambda msg, remedy: pytest.fail(msg))
    assert [create_user(module, name, group, "/") for _run in range(2)] == [created, False]
    assert read("passwd")[name][3] == ("1500" if name == "svc.mesos" else read("group")[group][2])
