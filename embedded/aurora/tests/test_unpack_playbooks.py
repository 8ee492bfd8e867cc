# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook jobs, the module aurora_job and the client make the same job of a directory."""

import json
import subprocess

from test_commands import KEY
from test_job_directory import play, world  # noqa: F401 - fixtures
from test_unpack import JOB, PUBLIC, unpack_running, write_project


def test_all_three_pack_the_same_files(play, world, tmp_path):  # noqa: F811
    file = write_project(play.directory / "shop", 'Unpack("app", hidden=[".hidden"])')
    subprocess.run(["git", "init", "-q", tmp_path], check=True)
    (tmp_path / ".git/info/exclude").write_text("notes\n.ansible\n")
    (file.parent / "app/notes").write_text("only the controller's git knows this rule")
    code, said = play()
    assert (code, "'secrets.yml' (a secret)" in said) == (0, True), said
    assert unpack_running(world.scheduler, tmp_path / "sandbox").keys() == {*PUBLIC, "main.py", "static/.hidden/a"}

    ways = [{"file": str(file)}, {"content": file.read_text(), "directories": ["jobs/shop/app/"], "hidden": ".hidden"}]
    tasks = [{"aurora.cluster.aurora_job": {"key": KEY, "state": "updated", **way}} for way in ways]
    (tmp_path / "own.yml").write_text(json.dumps([{"hosts": "devtools", "gather_facts": False, "tasks": tasks}]))
    code, said = play(playbook="own.yml")
    assert (code, "ok=2" in said, "changed=0" in said) == (0, True, True), said


def test_the_plan_warns_of_hidden_and_ignored_files(play):  # noqa: F811
    write_project(play.directory)
    (play.directory / ".gitignore").write_text("app.py")
    code, said = play("--check")
    assert (code, "'static/.hidden' (hidden)" in said, "can read a job: 'app.py'" in said) == (0, True, True), said


def test_a_job_file_cannot_pack_what_it_may_not_read(play, world, tmp_path):  # noqa: F811
    write_project(tmp_path / "other")
    (play.directory / "link").symlink_to(tmp_path / "other/app")
    (play.directory / "web.aurora").write_text(JOB % "Unpack('link')")
    code, said = play()
    assert (code, "other/app is outside jobs_from" in said) == (2, True), said
    assert not world.scheduler.store.tasks
