# SPDX-License-Identifier: GPL-3.0-or-later
"""An agent's data on real mounts, in a mount namespace: the modules, the look, and the check that systemd would run."""

from __future__ import annotations

import ctypes
import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import power_cut
import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look.component import see
from ansible_collections.aurora.cluster.plugins.module_utils._mounts import table
from ansible_collections.aurora.cluster.plugins.module_utils._mounts.record import find_entries
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.component import packed

ROOT = Path(__file__).parents[2]
CLONE_NEWNS = 0x20000
UNIT = Path("/etc/systemd/system/mesos-agent.service")
DROP_INS = Path(f"{UNIT}.d")
RECORD = Path("/var/lib/aurora-cluster-installed/mounts/mesos_slave")
COPY = Path("/etc/aurora-cluster-mounts/mesos_slave")
RIGHTS = {"owner": "root", "group": "root", "mode": "0755"}


def call(*words):
    subprocess.run([*map(str, words)], check=True)


def mount_disk(point):
    point.mkdir(parents=True, exist_ok=True)
    call("mount", "-t", "tmpfs", "tmpfs", point)


def bind(source, point, options="bind"):
    point.mkdir(parents=True, exist_ok=True)
    call("mount", "-o", options, source, point)


@pytest.fixture(autouse=True)
def machine(tmp_path, monkeypatch):
    """Give the test its own mounts, /etc and /var/lib, and a systemctl that notes its arguments."""
    libc, directory = ctypes.CDLL(None, use_errno=True), os.getcwd()
    with open("/proc/self/ns/mnt") as computer:
        assert libc.unshare(CLONE_NEWNS) == 0
        try:
            call("mount", "--make-rprivate", "/")
            mount_disk(scratch := tmp_path / "scratch")
            for name in ("etc", "work", "bin"):
                (scratch / name).mkdir()
            layers = f"lowerdir=/etc,upperdir={scratch}/etc,workdir={scratch}/work"
            call("mount", "-t", "overlay", "overlay", "-o", layers, "/etc")
            mount_disk(Path("/var/lib"))
            mount_disk(UNIT.parent)
            UNIT.write_text("# Written by Ansible; a change by hand is undone by the next run\n")
            (scratch / "bin/systemctl").write_text(f'#!/bin/sh\necho "$*" >>{tmp_path}/systemctl\n')
            (scratch / "bin/systemctl").chmod(0o755)
            monkeypatch.setenv("PATH", f"{scratch}/bin:{os.environ['PATH']}")
            yield
        finally:
            assert libc.setns(computer.fileno(), CLONE_NEWNS) == 0
            os.chdir(directory)


def run_module(name, **options):
    done = subprocess.run(
        [sys.executable, ROOT / f"plugins/modules/{name}.py"],
        env={**os.environ, "PYTHONPATH": str(ROOT / "collections")},
        input=json.dumps({"ANSIBLE_MODULE_ARGS": options}),
        capture_output=True,
        text=True,
        check=False,
    )
    return json.loads(done.stdout)


def deploy(directory, left=(), **more):
    mounts = {"component": "mesos_slave", "directories": [str(directory)], "units": [UNIT.name], "left": left}
    return run_module("component_files", files=packed({}), directories={str(directory): RIGHTS}, mounts=mounts, **more)


def look(directory, serves=False, deployed=None):
    settings = Path("/etc/agent-settings")
    settings.write_text(f'MESOS_WORK_DIR="{deployed or directory}"\n')
    daemon = {"unit": UNIT.name, "files": {str(directory): RIGHTS}, "masked": [], "packages": [], "archives": []}
    params = {
        "component": "mesos_slave",
        "daemons": [daemon, {**daemon, "unit": "thermos.service", "files": {}}],
        "settings": {"path": str(settings), "form": "mesos", "names": ["work_dir"]},
        "state": {"settings": ["work_dir"], "directories": [str(directory)], "patterns": ["meta"], "member": ""},
        "files": {},
        "wanted": {},
        "ask": None,
        **{name: [] for name in ("foreign", "needed", "packages", "archives")},
    }
    return see(lambda _command: (0, f"ActiveState={'active' if serves else 'activating'}\n", ""), params)


def try_start():
    """Return the error of the drop-in's command, or "" if the daemon would start."""
    command = (DROP_INS / "aurora-cluster-mounts.conf").read_text().partition("ExecStartPre=+")[2]
    done = subprocess.run(command.split(), capture_output=True, text=True, check=False)
    assert bool(done.returncode) == bool(done.stderr)
    return done.stderr.removeprefix("ERROR ").strip()


def on_a_disk(base):
    mount_disk(base / "disk")
    return base / "disk/agent", base / "disk"


def at_the_mount_point(base):
    mount_disk(base / "disk")
    return f"{base}//disk/", base / "disk"


def behind_a_link_to_an_awkward_name(base):
    mount_disk(disk := base / 'my  "dïsk" \\n $HOME %i *')
    (base / "link").symlink_to(disk.name)
    return base / "link/agent", disk


def behind_a_link_on_another_disk(base):
    mount_disk(base / "links")
    mount_disk(base / "disk")
    (base / "links/link").symlink_to("../disk")
    return base / "links/link/agent", base / "links"


def on_a_nested_mount(base):
    mount_disk(base / "outer")
    mount_disk(base / "outer/inner")
    return base / "outer/inner/agent", base / "outer/inner"


def above_a_hidden_mount(base):
    mount_disk(base / "disk/agent")
    return on_a_disk(base)


def on_a_bind_mount(base):
    (base / "source").mkdir()
    bind(base / "source", base / "bound")
    return base / "bound/agent", base / "bound"


@pytest.mark.parametrize(
    "arrange",
    [
        on_a_disk,
        at_the_mount_point,
        behind_a_link_to_an_awkward_name,
        behind_a_link_on_another_disk,
        on_a_nested_mount,
        above_a_hidden_mount,
        on_a_bind_mount,
    ],
)
def test_nothing_starts_or_is_written_until_the_mount_is_back(arrange, tmp_path):
    directory, point = arrange(tmp_path)
    assert str(point) in look(directory)["mounts"]["change"]
    assert deploy(directory)["changed"]
    assert look(directory)["mounts"] == {"units": [UNIT.name], "absent": [], "left": [], "refusal": "", "change": ""}
    assert not try_start()

    (tmp_path / "away").mkdir()
    call("mount", "--move", point, tmp_path / "away")
    beneath = list(point.rglob("*"))
    seen = look(directory)
    assert (seen["mounts"]["absent"], seen["state"]) == ([str(point)], None)
    assert try_start() == seen["mounts"]["refusal"] == deploy(directory)["msg"]
    assert f"{point} is not mounted" in try_start()
    assert f"remove the files {COPY} and {RECORD}" in try_start()
    assert list(point.rglob("*")) == beneath

    call("mount", "--move", tmp_path / "away", point)
    assert not try_start()
    assert not look(directory)["mounts"]["refusal"]


@pytest.mark.parametrize(
    ("relation", "unit", "mounted_at", "is_repeated"),
    [
        pytest.param("WantedBy", "local-fs.target", 0, True, id="late"),
        pytest.param("WantedBy", "other.service", 0, True, id="late, for a service"),
        pytest.param("RequiredBy", "remote-fs.target", 0, True, id="late network disk without nofail"),
        pytest.param("WantedBy", "local-fs.target", 5000, False, id="unmounted by hand"),
        pytest.param("WantedBy", "", 0, False, id="noauto"),
        pytest.param("RequiredBy", "other.service", 0, False, id="noauto, for another service"),
    ],
)
def test_only_a_mount_that_the_boot_has_missed_is_tried_again(relation, unit, mounted_at, is_repeated, tmp_path):
    directory, point = on_a_disk(tmp_path)
    deploy(directory)
    call("umount", point)
    with (tmp_path / "scratch/bin/systemctl").open("a") as program:
        program.write(f'case "$*" in *{relation}*) echo {unit};; *ActiveEnter*) echo {mounted_at};; esac\n')
    assert try_start()
    assert (f"start --no-block {point}\n" in (tmp_path / "systemctl").read_text()) == is_repeated


def test_the_check_comes_once_and_restarts_nothing(tmp_path):
    directory, _point = on_a_disk(tmp_path)
    assert str(RECORD) in deploy(directory, _ansible_check_mode=True)["written"]
    assert not RECORD.exists()
    assert [deploy(directory)["changed"] for _run in range(2)] == [True, False]
    assert (tmp_path / "systemctl").read_text() == "daemon-reload\n"


def test_data_on_the_root_file_system_gets_no_check():
    assert not find_entries(["/no-such-directory/agent"])
    assert not look("/no-such-directory/agent")["mounts"]["change"]


def test_the_agents_own_bind_mount_is_not_awaited(tmp_path):
    directory, _point = on_a_disk(tmp_path)
    deploy(directory)
    bind(directory, directory)
    assert not look(directory)["mounts"]["change"]


def test_a_disk_that_is_bound_from_beneath_its_mount_is_absent(tmp_path):
    mount_disk(tmp_path / "disk")
    bind(tmp_path / "disk", bound := tmp_path / "bound")
    deploy(bound)
    call("umount", bound)
    bind("/", bound, "bind,ro")
    assert try_start() == look(bound)["mounts"]["refusal"] != ""


def test_an_automount_counts_only_with_its_disk():
    root = table.Mount("1", "0", "8:1", "/", "/", "ext4")
    waiting = table.Mount("2", "1", "0:40", "/", "/data", "autofs")
    disk = table.Mount("3", "2", "8:16", "/", "/data", "ext4")
    assert table.find_kind("/data", [root, waiting]) == ""
    assert table.find_kind("/data", [root, waiting, disk]) == table.DISK
    assert table.find_mount_point("/data/agent", [disk, waiting, root]) == "/data"


def test_no_other_task_creates_or_empties_the_directory(tmp_path):
    directory, point = on_a_disk(tmp_path)
    deploy(directory)
    call("umount", point)
    created = run_module("component_files", files=packed({}), directories={str(directory): RIGHTS})
    assert "is not mounted" in created["msg"]
    assert "is not mounted" in run_module("data_absent", directories=[str(directory)])["msg"]
    assert not directory.exists()


def test_the_way_out_works(tmp_path):
    directory, point = on_a_disk(tmp_path)
    deploy(directory)
    call("umount", point)
    RECORD.unlink()
    assert try_start()
    COPY.unlink()
    assert not try_start()
    assert not look(directory)["mounts"]["refusal"]
    assert deploy(directory)["changed"]
    assert DROP_INS.exists() == bool(find_entries([str(directory)]))  # this computer's /tmp may be a mount


def test_the_inventory_moves_the_directory_only_with_the_deployed_setting(tmp_path):
    old, point = on_a_disk(tmp_path)
    deploy(old)
    call("umount", point)
    mount_disk(new := tmp_path / "new")
    assert look(new, deployed=old)["mounts"]["absent"] == [str(point)]
    assert look(new)["mounts"]["change"] == f"will wait for {new} before each start"
    deploy(new)
    assert RECORD.read_text() == COPY.read_text() == f"disk\t{new}\t{new}\n"


def test_a_daemon_that_serves_from_another_mount_updates_the_record(tmp_path):
    link, old, new = (tmp_path / name for name in ("link", "old", "new"))
    mount_disk(old)
    mount_disk(new)
    link.symlink_to(old)
    deploy(link)
    link.unlink()
    link.symlink_to(new)
    call("umount", old)
    assert look(link, serves=True)["mounts"]["refusal"]
    (new / "meta").mkdir()
    assert look(link)["mounts"]["refusal"]
    mounts = look(link, serves=True)["mounts"]
    assert (mounts["refusal"], mounts["left"]) == ("", [str(old)])
    assert deploy(link, mounts["left"])["changed"]
    assert not try_start()


def store_state(directory):
    (directory / "meta/slaves").mkdir(parents=True)
    (directory / "meta/slaves/latest").symlink_to("S0")


def change_link(base):
    mount_disk(base / "new disk")
    (base / "link").unlink()
    (base / "link").symlink_to("new disk")


def link_to_the_root_disk(base):
    (base / "plain").mkdir()
    (base / "old").rmdir()
    (base / "old").symlink_to("plain")


def mount_deeper(base):
    mount_disk(base / "old/agent")


@pytest.mark.parametrize("move", [change_link, link_to_the_root_disk, mount_deeper])
def test_only_data_in_another_place_excuses_an_absent_mount(move, tmp_path):
    mount_disk(tmp_path / "old")
    (tmp_path / "link").symlink_to("old")
    deploy(directory := tmp_path / "link/agent")
    call("umount", tmp_path / "old")
    move(tmp_path)
    (directory / "lost+found").mkdir(parents=True)
    assert try_start() == look(directory)["mounts"]["refusal"] == deploy(directory)["msg"]

    store_state(directory)
    assert not try_start()
    assert not look(directory)["mounts"]["refusal"]
    assert not run_module("data_absent", directories=[str(directory)], _ansible_check_mode=True).get("failed")
    assert deploy(directory)["changed"]
    assert not look(directory)["mounts"]["change"]


@pytest.mark.parametrize("arrange", [on_a_disk, on_a_nested_mount, behind_a_link_to_an_awkward_name])
def test_an_old_copy_beneath_the_mount_excuses_nothing(arrange, tmp_path):
    directory, point = arrange(tmp_path)
    deploy(directory)
    call("umount", point)
    store_state(directory)
    bind(directory, directory)  # as an agent does
    assert try_start() == look(directory)["mounts"]["refusal"] != ""


@pytest.mark.parametrize(("way", "is_absolute"), [("disk/agent", True), ("links/second/agent", False)])
def test_a_link_beneath_the_mount_is_a_move_only_if_it_is_newer_than_the_record(way, is_absolute, tmp_path):
    directory, point = tmp_path / way, tmp_path / "disk"
    link = point / ("agent" if way == "disk/agent" else "data")
    target = tmp_path / "former" if is_absolute else "../former"
    store_state(tmp_path / ("former" if way == "disk/agent" else "former/agent"))
    (tmp_path / "link").symlink_to("disk/data/")
    (tmp_path / "links").mkdir()
    (tmp_path / "links/second").symlink_to("../link")
    point.mkdir()
    link.symlink_to(target)
    mount_disk(point)
    link.mkdir()
    deploy(directory)
    assert not try_start()

    call("umount", point)
    assert f"{point} is not mounted" in try_start()
    assert try_start() == look(directory)["mounts"]["refusal"] == deploy(directory)["msg"]
    assert look(directory, serves=True)["mounts"]["absent"] == [str(point)]

    link.unlink()
    link.symlink_to(target)
    assert not try_start()
    assert not look(directory)["mounts"]["refusal"]
    assert deploy(directory)["changed"]


def test_an_old_link_that_has_moved_with_the_data_is_no_obstacle(tmp_path):
    mount_disk(point := tmp_path / "disk")
    deploy(directory := point / "data/agent")
    call("umount", point)
    mount_disk(point / "data")
    store_state(point / "data/agent-2")
    directory.symlink_to("agent-2")
    os.utime(directory, (0, 0), follow_symlinks=False)  # as after `cp --archive`
    assert not try_start()
    assert not look(directory)["mounts"]["refusal"]


@pytest.mark.parametrize("old_record", ["", "disk\t/proc\t/proc/agent\n"])
def test_a_disk_at_var_lib_is_missed(old_record):
    store_state(directory := Path("/var/lib/agent"))
    if old_record:
        RECORD.parent.mkdir(parents=True)
        RECORD.write_text(old_record)
    call("mount", "--move", "/var/lib", "/mnt")
    mount_disk(Path("/var/lib"))
    deploy(directory)
    call("umount", "/var/lib")
    # This hides the computer's own /var/lib, and is no mount at /var/lib.
    mount_disk(Path("/var"))
    call("cp", "--archive", "/mnt", "/var/lib")
    assert "/var/lib is not mounted" in look(directory)["mounts"]["refusal"]
    assert "/var/lib is not mounted" in try_start()


def test_a_record_of_1_4_counts_until_a_run_copies_it(tmp_path):
    directory, point = on_a_disk(tmp_path)
    deploy(directory)
    COPY.unlink()
    assert deploy(directory)["written"] == [str(COPY)]
    COPY.unlink()
    call("umount", point)
    assert try_start() == look(directory)["mounts"]["refusal"] != ""


def test_a_disk_that_leaves_a_running_daemon_stays_in_the_record(tmp_path):
    (tmp_path / "disk/agent/meta").mkdir(parents=True)  # the copy from before the data moved to the disk
    directory, point = on_a_disk(tmp_path)
    deploy(directory)
    call("umount", point)
    assert look(directory, serves=True)["mounts"]["absent"] == [str(point)]
    shutil.rmtree(DROP_INS)  # only now can the daemon have started from that copy
    assert look(directory, serves=True)["mounts"]["left"] == [str(point)]


@pytest.mark.parametrize("content", [b"", b"\n", b"\0" * 40, b"disk\t/data\t/data/ag", b"/data\n", b"\xff\t/a\t/b\n"])
@pytest.mark.parametrize("record", [RECORD, COPY])
def test_a_damaged_record_is_not_taken_for_none(record, content, tmp_path):
    directory, _point = on_a_disk(tmp_path)
    deploy(directory)
    (directory / "meta").mkdir()
    record.write_bytes(content)
    assert try_start() == look(directory)["mounts"]["refusal"]
    assert "empty or unreadable" in try_start()
    assert look(directory, serves=True)["mounts"]["change"]


def test_the_check_goes_with_its_unit_and_the_record_stays_with_the_data(tmp_path):
    directory, _point = on_a_disk(tmp_path)
    deploy(directory)
    assert run_module("component_files", state="absent", paths=[], unwanted=[UNIT.name])["changed"]
    assert not list(UNIT.parent.iterdir())
    assert RECORD.exists()


def test_the_record_and_the_check_survive_a_power_cut(tmp_path):
    directory, _point = on_a_disk(tmp_path)
    with power_cut.mount_disk() as disk:
        for name, point in (("lib", Path("/var/lib")), ("units", UNIT.parent), ("copies", COPY.parent)):
            (disk.path / name).mkdir()
            bind(disk.path / name, point)
        deploy(directory)
        assert len(disk.cut_power()) == 4
        assert not disk.list_lost()
