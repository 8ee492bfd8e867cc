# SPDX-License-Identifier: GPL-3.0-or-later
"""What was reported as done is on the disk, and what an earlier power cut has emptied is repaired or named. A loop device is the disk."""

from __future__ import annotations

import hashlib
import os
import sys
import tarfile
from pathlib import Path
from types import SimpleNamespace

import pytest
import yaml
from ansible_collections.aurora.cluster.plugins.module_utils import _git, _paths
from ansible_collections.aurora.cluster.plugins.module_utils._apt import calls
from ansible_collections.aurora.cluster.plugins.module_utils._hosts import write
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.boot_unit import RULES, BootUnit
from ansible_collections.aurora.cluster.plugins.module_utils._look import look
from ansible_collections.aurora.cluster.plugins.module_utils._updates import sources
from ansible_collections.aurora.cluster.plugins.modules import scheduler_guard
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.backup import cluster_backups
from ansible_collections.aurora.cluster.plugins.plugin_utils._packages import releases
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from power_cut import mount_disk, run
from root_home import make_python
from run_ansible import run_ansible

ROOT = Path(__file__).parents[2]


@pytest.fixture
def disk():
    with mount_disk() as mounted:
        yield mounted


def put(disk, name, text):
    """Write a file that is on the disk before the work begins."""
    path = disk.path / name
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    run("sync", "--file-system", path)
    return path


def play(tmp_path, tasks, variables):
    variables = {"ansible_python_interpreter": sys.executable, **variables}
    content = [{"hosts": "localhost", "gather_facts": False, "vars": variables, "tasks": tasks}]
    (tmp_path / "play.yml").write_text(yaml.safe_dump(content))
    command = ["ansible-playbook", "-i", "localhost,", "-c", "local", tmp_path / "play.yml"]
    done = run_ansible(command, cwd=ROOT, env={**os.environ})
    assert done.returncode == 0, done.stdout + done.stderr


def include(name):
    return [{"ansible.builtin.include_role": {"name": "aurora.cluster._common", "tasks_from": name}}]


def find_tasks(content, names):
    if isinstance(content, dict) and content.get("name") in names:
        return [content]
    items = content.values() if isinstance(content, dict) else content if isinstance(content, list) else []
    return [task for item in items for task in find_tasks(item, names)]


def take_tasks(file, *names):
    return find_tasks(yaml.safe_load((ROOT / file).read_text()), names)


def test_an_archive_survives_and_an_emptied_archive_is_unpacked_again(disk, tmp_path):
    (tmp_path / "program").write_text("content")
    archive, link = tmp_path / "thing.tar", disk.path / "thing"
    with tarfile.open(archive, "w") as tar:
        tar.add(tmp_path / "program", "thing/program")
    checksum = hashlib.sha256(archive.read_bytes()).hexdigest()
    variables = {
        "_common_component": "zookeeper",
        "_common_proxy": {},
        "_common_package_dependencies": [],
        "_common_fetch_only": False,
        "_common_download_directory": str(tmp_path / "downloads"),
        "_common_archive_url": str(archive),
        "_common_archive_checksum": f"sha256:{checksum}",
        "_common_archive_directory": str(link),
    }
    play(tmp_path, include("install/archive"), variables)
    assert disk.list_lost() == []
    assert look.archive(str(link)) == checksum[:12]

    for file in [*link.iterdir(), tmp_path / "downloads/thing.tar"]:
        file.write_text("")
    assert look.archive(str(link)) == "", "the plan has to install"
    play(tmp_path, include("install/archive"), variables)
    assert disk.cut_power()[f"thing-{checksum[:12]}/program"] == b"content"


def test_a_backup_survives_and_an_emptied_backup_is_named(disk, tmp_path, capsys):
    part, backup = disk.path / "it's partial", disk.path / "example-20270101T000000Z"
    part.mkdir()
    for name in ("manifest.json", "zookeeper-0.tar.gz"):
        (part / name).write_text("content")
    tasks = take_tasks("playbooks/plays/take_backup.yml", "Rename the finished backup")
    play(tmp_path, tasks, {"__part": str(part), "__backup": {"path": str(backup)}})
    assert disk.list_lost() == []
    assert cluster_backups(str(disk.path), "example") == [str(backup)]
    (backup / "zookeeper-0.tar.gz").write_text("")
    assert cluster_backups(str(disk.path), "example") == []
    assert "zookeeper-0.tar.gz is empty" in " ".join(capsys.readouterr().err.split())


def test_the_own_lines_of_netrc_survive(disk, tmp_path):
    put(disk, ".netrc", "machine mine\n")
    variables = {"_common_secured": True, "_common_login": True, "_common_secrets": {"operator": "x"}}
    tasks = [{**task, "vars": variables} for task in include("security/netrc")]
    schedulers = {"ansible.builtin.group_by": {"key": "aurora_scheduler"}}
    play(tmp_path, [schedulers, *tasks], {"ansible_python_interpreter": make_python(tmp_path, disk.path)})
    assert disk.cut_power()[".netrc"].startswith(b"machine mine\n# BEGIN")


def test_the_hosts_file_its_copy_and_its_unit_survive(disk):
    hosts = put(disk, "etc/hosts", "127.0.0.1 localhost\n")
    write.update(None, str(hosts), lambda _old: SimpleNamespace(content=b"new\n"), backup=True)
    assert disk.list_lost() == []
    unit = BootUnit(str(disk.path))
    unit.keep_block(b"", {"block": "blue", **dict.fromkeys(RULES)}, check_mode=False)
    assert disk.list_lost() == []


def test_a_deleted_file_stays_deleted(disk):
    _paths.delete(SimpleNamespace(check_mode=False), [str(put(disk, "etc/settings", "old"))])
    assert disk.cut_power() == {}


def test_what_the_scripts_of_a_package_write_survives(disk, monkeypatch):
    policy = put(disk, "policy-rc.d", "the user's")
    monkeypatch.setattr(calls, "POLICY", str(policy))
    monkeypatch.setattr(calls, "FRONTEND_LOCK", str(disk.path / "lock"))
    with calls.prevent_starts():
        assert disk.cut_power()["policy-rc.d"] == calls.NO_STARTS.encode()
        (disk.path / "by-postinst").write_text("content")
    assert disk.cut_power() == {"policy-rc.d": b"the user's", "by-postinst": b"content"}


@pytest.mark.parametrize("emptied", [False, True])
def test_the_former_apt_sources_survive(disk, emptied):
    text = "deb http://deb.example.org/debian bookworm main\n"
    put(disk, "etc/apt/sources.list", text)
    if emptied:
        put(disk, "former/etc%apt%sources.list", "")
    sources.change("bookworm", "trixie", str(disk.path / "former"), str(disk.path))
    assert disk.cut_power()["former/etc%apt%sources.list"] == text.encode()


def test_secrets_stay_out_of_git_and_an_emptied_password_is_named(disk):
    store = Secrets(str(disk.path / "secrets"))
    store.password("operator")
    _git.add_line(str(disk.path / ".gitignore"), "/report")
    assert disk.list_lost() == []
    password = put(disk, "secrets/operator", "")
    with pytest.raises(ValueError, match="secrets/operator is empty"):
        store.password("operator")
    assert password.read_text() == ""


def test_a_release_survives_and_an_emptied_release_is_downloaded_again(disk, monkeypatch):
    monkeypatch.setattr(releases, "_chunks", lambda _url: [b"package"])
    monkeypatch.setattr(releases, "check", lambda _path, _release: None)
    release = releases.Release("0.25.0", "https://releases.example.org", str(disk.path))
    release.keep()
    assert disk.list_lost() == []
    release.path.write_text("")
    release.keep()
    assert disk.cut_power()[release.path.name] == b"package"


def test_the_compiled_guard_is_on_the_disk(disk, monkeypatch):
    guard = put(disk, "guard/0123.jar", "")
    monkeypatch.setattr(scheduler_guard, "CLASSES", str(disk.path / "guard"))

    def compile_again(*_command, **_options):
        guard.write_text("class")
        return 0, "", ""

    module = SimpleNamespace(params={"keep": True}, check_mode=False, run_command=compile_again)
    scheduler_guard.compile_guard(module, "", "", [])
    assert disk.cut_power() == {"guard/0123.jar": b"class"}
