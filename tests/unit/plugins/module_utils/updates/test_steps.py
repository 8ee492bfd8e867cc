# SPDX-License-Identifier: GPL-3.0-or-later
"""An upgrade to the next release, by the real apt with small packages."""

from __future__ import annotations

import contextlib
import shutil
import subprocess
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._apt.calls import Failed
from ansible_collections.aurora.cluster.plugins.module_utils._updates import note, release, steps
from ansible_collections.aurora.cluster.plugins.module_utils._updates.upgrade import Upgrade
from doubles.apt_root import AptRoot, run_command

BECOME_TRIXIE = 'sed -i s/bookworm/trixie/ "$DPKG_ROOT/etc/os-release"'


@pytest.fixture
def root(tmp_path, monkeypatch):
    found = AptRoot(tmp_path, monkeypatch)
    monkeypatch.setattr(release, "ROOT", str(tmp_path))
    monkeypatch.setattr(note, "PATH", str(tmp_path / "update.json"))
    monkeypatch.setattr(steps, "SOURCES", str(tmp_path / "former"))
    found.write("etc/os-release", "ID=debian\nVERSION_CODENAME=bookworm\n")
    return found


@pytest.fixture
def machine(root):
    root.install(("base-files", "12.4"), ("libc6", "1"))
    root.publish("bookworm", ("curl", "1"))
    root.publish("trixie", ("base-files", "13.8", "", BECOME_TRIXIE), ("libc6", "2"), listed=False)
    return root


def upgrade(machine):
    return Upgrade(run_command, str(machine.root), {}, False, True)


@pytest.mark.system
def test_the_machine_gets_the_release(machine):
    steps.begin(upgrade(machine), "trixie")
    steps.install(upgrade(machine), "trixie")
    assert machine.list_versions() == {"base-files": "13.8", "libc6": "2"}
    assert note.read_note()["installed"]
    note.write_note(installed="an earlier boot")
    steps.install(upgrade(machine), "trixie")
    assert note.read_note()["installed"] == "an earlier boot"


@pytest.mark.system
def test_a_machine_that_reports_its_old_release_has_failed(machine):
    machine.publish("trixie", ("base-files", "13.8"), listed=False)
    steps.begin(upgrade(machine), "trixie")
    with pytest.raises(Failed, match="still runs bookworm"):
        steps.install(upgrade(machine), "trixie")


@pytest.mark.parametrize("cause", ["hold", "pin", "ssh"])
@pytest.mark.system
def test_a_refused_upgrade_leaves_sources_and_lists(machine, cause):
    if cause == "hold":
        machine.hold("libc6")
    elif cause == "pin":
        machine.write("etc/apt/preferences.d/own", "Package: *\nPin: release n=trixie\nPin-Priority: -1\n")
    else:
        machine.install(("openssh-server", "1:9.2p1-2+deb12u6"))
    with pytest.raises(
        Failed, match={"hold": "keep back libc6", "pin": "does not offer trixie", "ssh": "deb12u7"}[cause]
    ):
        steps.begin(upgrade(machine), "trixie")
    assert " bookworm main" in (machine.root / "etc/apt/sources.list.d/bookworm.list").read_text()
    assert machine.apt.find_offers(["curl"])["curl"].candidate == "1"
    assert note.read_note() == {}


def test_obstacles(root, monkeypatch):
    root.write("etc/apt/sources.list", "deb http://mirror.example.org/debian oldstable main\n")
    assert "No apt source names bookworm" in release.find_obstacles("trixie", 0)[0]
    assert release.find_obstacles("trixie", 1) == release.find_obstacles("", 0) == []
    assert "would install a part of it" in release.find_obstacles("", 1)[0]
    monkeypatch.setattr(release.os.path, "ismount", lambda _path: True)
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: SimpleNamespace(free=299 * 10**6))
    assert "needs 300 MB in /boot" in release.find_obstacles("trixie", 1)[0]


@pytest.mark.system
def test_ubuntu_is_not_upgraded(root):
    root.write("etc/os-release", "ID=ubuntu\nID_LIKE=debian\nVERSION_CODENAME=noble\n")
    root.write("etc/apt/sources.list", text := f"deb copy:{root.root} noble main\n")
    with pytest.raises(Failed, match="upgrades only Debian, but this machine runs ubuntu"):
        steps.begin(upgrade(root), "trixie")
    assert (root.root / "etc/apt/sources.list").read_text() == text


@pytest.mark.system
def test_settings_in_sysctl_conf_are_named(root):
    root.write("etc/sysctl.conf", "# vm.swappiness=1\n\n; a comment\n")
    assert release.list_cautions(root.apt, "trixie") == []
    root.write("etc/sysctl.conf", "# a comment\n vm.swappiness=1\n")
    assert "/etc/sysctl.d" in release.list_cautions(root.apt, "trixie")[0]


def test_an_interface_that_would_be_renamed_is_named(root, monkeypatch):
    monkeypatch.setattr(shutil, "which", lambda name: name)
    for name in ("enp1s0", "ens1", "lan"):
        root.write(f"sys/class/net/{name}/device", "")
    root.write("etc/udev/rules.d/70-own.rules", 'SUBSYSTEM=="net", NAME="lan"\n')
    assert "(enp1s0 to ens1)" in release.check_interfaces(
        lambda _words: (0, "ID_NET_DRIVER=igb\nID_NET_NAME=ens1\n", "")
    )


@pytest.mark.parametrize(
    ("text", "codename"),
    [
        ('{"release": ""}', ""),
        ('{"release": "trixie"}', "trixie"),
        ('{"release": "trixie", "installed": "a"}', "trixie"),
        ('{"rel', ""),
    ],
)
def test_notes_of_0_4_0_open(root, text, codename):
    Path(note.PATH).write_text(text)
    note.write_note()
    assert note.read_note().items() >= {"release": codename, "drained": True}.items()
    steps.finish()
    note.write_note()
    assert note.read_note()["drained"] is False


@pytest.mark.system
def test_a_repair_removes_no_package_and_the_plan_names_it(root):
    with pytest.raises(subprocess.CalledProcessError):
        root.install(("needy", "1", "missing"))
    ordinary = Upgrade(run_command, str(root.root), {}, False, False)
    [obstacle] = ordinary.find_repair_obstacles()
    assert "removing needy" in obstacle
    with pytest.raises(Failed):
        steps.begin(ordinary, "")
    assert root.apt.list_states()["needy"] == "unpacked"


@pytest.mark.system
def test_the_plan_names_what_a_repair_installs(root):
    with pytest.raises(subprocess.CalledProcessError):
        root.install(("needy", "1", "missing"))
    root.publish("bookworm", ("missing", "1"))
    ordinary = Upgrade(run_command, str(root.root), {}, False, False)
    assert ordinary.list_repair_cautions() == ["To finish the interrupted installation, apt installs missing."]
    steps.begin(ordinary, "")
    assert root.list_versions() == {"needy": "1", "missing": "1"}


@pytest.mark.parametrize(("allowed", "expected"), [("*", {"broken": "2"}), ("1", {})])
@pytest.mark.system
def test_a_half_configured_package_gets_its_fixed_version(root, allowed, expected):
    with pytest.raises(subprocess.CalledProcessError):
        root.install(("broken", "1", "", "exit 1"))
    root.publish("bookworm", ("broken", "2"))
    ordinary = Upgrade(run_command, str(root.root), {"broken": allowed}, False, False)
    assert ordinary.find_repair_obstacles() == []
    with contextlib.nullcontext() if expected else pytest.raises(Failed):
        steps.begin(ordinary, "")
    assert root.list_versions() == expected
