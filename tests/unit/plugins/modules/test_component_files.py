# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings and units as files of this computer, written by the module as Ansible runs it."""

from __future__ import annotations

import grp
import json
import os
import pwd
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.component import packed

ROOT = Path(__file__).parents[4]
ME = {"owner": pwd.getpwuid(os.geteuid()).pw_name, "group": grp.getgrgid(os.getegid()).gr_name}


def run(
    files: dict,
    directories: dict | None = None,
    masked: list[str] = (),
    unwanted: list[str] = (),
    umask: int = -1,
    state: str = "present",
    **how,
) -> dict:
    options = {
        "files": packed(files),
        "directories": directories or {},
        "masked": list(masked),
        "unwanted": list(unwanted),
        "state": state,
    }
    done = subprocess.run(
        [sys.executable, ROOT / "plugins/modules/component_files.py"],
        env={**os.environ, "PYTHONPATH": str(ROOT / "collections")},
        input=json.dumps(
            {"ANSIBLE_MODULE_ARGS": {**options, **{f"_ansible_{name}": is_so for name, is_so in how.items()}}}
        ),
        capture_output=True,
        text=True,
        check=False,
        umask=umask,
    )
    return json.loads(done.stdout)


@pytest.fixture
def wanted(tmp_path) -> tuple[dict, dict]:
    """Two files, of which one holds a secret, and their directory, whose parent is not there either."""
    directory = tmp_path / "etc/cluster"
    files = {
        f"{directory}/settings": {"content": "port=1 # é\n", "mode": "0640", **ME},
        f"{directory}/login": {"content": "hush\n", "mode": "0600", "secret": True, **ME},
    }
    return files, {str(directory): {"mode": "0750", **ME}}


def test_all_is_written_once(wanted, tmp_path):
    files, directories = wanted
    first = run(files, directories)
    assert first["written"] == [*directories, *files]
    for path, file in files.items():
        assert Path(path).read_text() == file["content"]
        assert Path(path).stat().st_mode & 0o7777 == int(file["mode"], 8)
    assert [path.stat().st_mode & 0o7777 for path in (tmp_path / "etc", tmp_path / "etc/cluster")] == [0o755, 0o750]
    second = run(files, directories)
    assert (second["changed"], second["written"]) == (False, [])
    assert sorted(path.name for path in (tmp_path / "etc/cluster").iterdir()) == ["login", "settings"]


def test_check_mode_tells_and_writes_nothing(wanted, tmp_path):
    said = run(*wanted, check_mode=True)
    assert said["changed"]
    assert not (tmp_path / "etc").exists()


def test_the_difference_of_a_secret_file_is_not_shown(wanted):
    files, directories = wanted
    run(files, directories)
    for file in files.values():
        file["content"] = file["content"].replace("hush", "whisper").replace("1", "2")
    said = run(files, directories)
    shown = {part["before_header"].rpartition("/")[2]: part for part in said["diff"]}
    assert (shown["settings"]["before"], shown["settings"]["after"]) == ("port=1 # é\n", "port=2 # é\n")
    assert "hush" not in json.dumps(said)
    assert "whisper" not in json.dumps(said)


def test_settings_with_a_secret_show_the_other_lines_that_change(tmp_path):
    """All settings of a secured agent were hidden, because they name files of secrets."""
    path = tmp_path / "mesos-agent-cluster"
    path.write_text("MESOS_PORT=5051\nSHOP_TOKEN=hush\n")
    file = {
        "content": "MESOS_PORT=5052\nSHOP_TOKEN=hush\n",
        "mode": "0640",
        "secret": True,
        "form": "environment",
        **ME,
    }
    [difference] = run({str(path): file}, check_mode=True, diff=True)["diff"]
    assert "MESOS_PORT=5051\n" in difference["before"]
    assert "MESOS_PORT=5052\n" in difference["after"]
    assert "hush" not in json.dumps(difference)


@pytest.mark.parametrize("data", [bytes(range(256)), b"log.dir=/var/log/b\xfcro\r\n", b"\xff\xfea\0", b"\xed\xb2\x80"])
def test_bytes_that_are_no_text_are_written_as_they_are(tmp_path, data):
    """A keystore, a keytab, a file in Latin-1 or UTF-16. Ansible reads a file so."""
    path = tmp_path / "brought"
    files = {str(path): {"content": data.decode(errors="surrogateescape"), "mode": "0644", **ME}}
    done = run(files, diff=True)
    assert done["changed"], done
    assert path.read_bytes() == data
    assert not run(files)["changed"]


def test_a_mode_alone_is_mended_in_place(wanted):
    files, directories = wanted
    run(files, directories)
    path = next(iter(files))
    os.chmod(path, 0o600)
    before = os.stat(path).st_ino
    assert run(files, directories)["written"] == [path]
    assert (os.stat(path).st_ino, os.stat(path).st_mode & 0o7777) == (before, 0o640)


def test_a_mask_in_the_place_of_a_unit_makes_way_for_it(wanted):
    files, directories = wanted
    run({}, directories)
    path = Path(next(iter(files)))
    path.symlink_to("/dev/null")
    assert run(files, directories)["written"] == list(files)
    assert path.is_file()
    assert not path.is_symlink()


def test_what_cannot_be_written_is_named(wanted, tmp_path):
    files, directories = wanted
    (directory,) = directories
    (tmp_path / "etc").write_text("")
    said = run(files)
    assert said["msg"] == f"Cannot write {next(iter(files))}: {tmp_path}/etc is not a directory"
    (tmp_path / "etc").unlink()
    (tmp_path / "etc").symlink_to("/nowhere")  # such as a disk that is not mounted
    said = run(files, directories)
    assert said["msg"] == f"Cannot write {directory}: {tmp_path}/etc is a broken symbolic link to /nowhere"


@pytest.fixture
def unit(tmp_path, monkeypatch):
    """A unit file that this computer does not have, and a systemctl that answers as for a unit that is not there."""
    systemctl = tmp_path / "systemctl"
    systemctl.write_text(f'#!/bin/sh\necho "$@" >>{tmp_path}/asked\nexit 5\n')
    systemctl.chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    link = Path(f"/etc/systemd/system/aurora-cluster-unit-test-{os.getpid()}.service")  # tests may run side by side
    yield link
    link.unlink(missing_ok=True)


needs_root = pytest.mark.system  # masks a unit of this computer


@needs_root
def test_a_unit_is_masked_and_stopped_before_its_package_comes(unit, tmp_path):
    assert run({}, masked=[unit.name], check_mode=True)["written"] == [str(unit)]
    assert not unit.is_symlink()
    assert run({}, masked=[unit.name])["written"] == [str(unit)]
    assert os.readlink(unit) == "/dev/null"
    assert not run({}, masked=[unit.name])["changed"]
    assert (tmp_path / "asked").read_text() == f"stop {unit.name}\n"


@needs_root
def test_a_persons_unit_is_not_overwritten(unit):
    unit.write_text("[Service]\n")
    assert run({}, masked=[unit.name])["msg"] == f"Cannot mask {unit}: File exists"
    assert unit.read_text() == "[Service]\n"


@needs_root
def test_a_unit_that_is_not_wanted_any_more_is_stopped_and_removed(unit, tmp_path):
    (tmp_path / "systemctl").write_text(f'#!/bin/sh\necho "$@" >>{tmp_path}/asked\n')
    unit.write_text("[Service]\n")
    settings = Path(f"/etc/default/{unit.stem}-cluster")
    settings.write_text("")
    assert run({}, unwanted=[unit.name], check_mode=True)["written"] == [str(unit)]
    assert unit.exists()
    assert run({}, unwanted=[unit.name])["written"] == [str(unit)]
    assert (unit.exists(), settings.exists()) == (False, False)
    assert not run({}, unwanted=[unit.name])["changed"]
    assert (tmp_path / "asked").read_text() == f"disable --now {unit.name}\nreset-failed {unit.name}\n"


def test_a_drop_in_directory_is_deleted_with_its_last_file(tmp_path):
    ours = ["only-ours.service.d/clean-up.conf", "shared.service.d/clean-up.conf", "default/settings"]
    files = {str(tmp_path / path): {"content": "", "mode": "0644", **ME} for path in ours}
    run(files)
    (tmp_path / "shared.service.d/override.conf").touch()
    assert set(run(files, state="absent")["written"]) == set(files)
    left = sorted(str(path.relative_to(tmp_path)) for path in tmp_path.rglob("*"))
    assert left == ["default", "shared.service.d", "shared.service.d/override.conf"]


@pytest.mark.parametrize("end", ["", "/"])
def test_a_linked_directory_gets_its_owner_and_mode(tmp_path, end):
    (tmp_path / "disk").mkdir(mode=0o700)
    (tmp_path / "data").symlink_to("disk")
    owner = "nobody" if os.geteuid() == 0 else ME["owner"]
    directories = {f"{tmp_path}/data{end}": {**ME, "owner": owner, "mode": "0750"}}
    assert run({}, directories)["changed"]
    assert ((tmp_path / "disk").owner(), (tmp_path / "disk").stat().st_mode & 0o777) == (owner, 0o750)
    assert (tmp_path / "data").is_symlink()
    assert not run({}, directories)["changed"]


def test_a_link_that_another_user_could_have_made_is_not_followed(tmp_path):
    (tmp_path / "disk").mkdir(mode=0o700)
    (tmp_path / "open").mkdir()
    (tmp_path / "open").chmod(0o777)
    (tmp_path / "open/data").symlink_to("../disk")
    assert f"Use {tmp_path}/disk in the inventory" in run({}, {f"{tmp_path}/open/data": {**ME, "mode": "0755"}})["msg"]
    assert (tmp_path / "disk").stat().st_mode & 0o777 == 0o700


def test_a_link_to_a_file_with_another_mode_is_replaced(tmp_path):
    (tmp_path / "theirs").write_text("hush")
    (tmp_path / "theirs").chmod(0o644)
    (tmp_path / "login").symlink_to("theirs")
    files = {f"{tmp_path}/login": {"content": "hush", "mode": "0600", **ME}}
    assert run(files)["changed"]
    assert [(tmp_path / name).stat().st_mode & 0o777 for name in ("theirs", "login")] == [0o644, 0o600]
    assert not run(files)["changed"]


@pytest.mark.parametrize("left", [[], ["cluster-monitoring", "mine.yml"]])
def test_own_directories_go_with_their_last_file(tmp_path, left):
    directory = tmp_path / "etc/cluster-monitoring"
    files = {f"{directory}/{name}": {"content": "x", "mode": "0644", **ME} for name in ("rules.yml", "consoles/a.html")}
    run(files)
    if left:
        (directory / "mine.yml").touch()
    run(files, state="absent")
    assert sorted(path.name for path in (tmp_path / "etc").rglob("*")) == left


@pytest.mark.parametrize(
    ("before", "file"),
    [
        ("PORT=1\nSHOP_TOKEN=hush\n", {"mode": "0640", "form": "environment"}),
        ("PORT=1\nssl.keyStore.password=hush\n", {"mode": "0644", "form": "properties"}),
        ("stats auth ann:hush\n", {"mode": "0644"}),
    ],
)
def test_the_last_secret_is_not_shown_when_it_is_removed(tmp_path, before, file):
    path = tmp_path / "settings"
    path.write_text(before)
    path.chmod(0o640)
    said = json.dumps(run({str(path): {"content": "PORT=2\n", **file, **ME}})["diff"])
    assert ("hush" in said, "PORT=2" in said) == (False, "form" in file)
