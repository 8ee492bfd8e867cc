# SPDX-License-Identifier: GPL-3.0-or-later
"""Which packages the real apt removes, in a directory that it takes for a machine."""

from __future__ import annotations

import json
import os
import signal
import socket

import pytest
from ansible.module_utils.testing import patch_module_args
from ansible_collections.aurora.cluster.plugins.module_utils import _ownership
from ansible_collections.aurora.cluster.plugins.modules import deb_packages
from ansible_collections.aurora.cluster.plugins.modules.software_absent import remove_ours
from doubles.apt_root import AptRoot

pytestmark = pytest.mark.system


@pytest.fixture
def machine(tmp_path, monkeypatch) -> AptRoot:
    for name, place in {"RECORD": "record", "DPKG_STATUS": "var/lib/dpkg/status", "NODE_EXPORTER_MARK": "mark"}.items():
        monkeypatch.setattr(_ownership, name, str(tmp_path / place))
    monkeypatch.setitem(_ownership.PURGED_DATA, "prometheus", f"{tmp_path}/metrics*")
    return AptRoot(tmp_path, monkeypatch)


def test_packages_of_the_user_stay_with_what_they_need(machine):
    machine.install(("prometheus", "1"))
    names = ["prometheus", "mesos", "libzookeeper-java"]
    with _ownership.record_installation(names):
        machine.install(("mesos", "1"), ("libzookeeper-java", "1"), ("zookeeper", "1", "libzookeeper-java"))
    assert remove_ours(machine.apt, names, purge=True) == (
        ["mesos"],
        {"prometheus": "this collection did not install it", "libzookeeper-java": "it is needed by zookeeper"},
    )
    assert {*machine.list_versions()} == {"prometheus", "libzookeeper-java", "zookeeper"}
    assert _ownership.list_recorded_packages() == ["libzookeeper-java"]


@pytest.mark.parametrize(("removed_by_user", "with_data"), [(False, False), (True, False), (False, True)])
def test_what_the_user_left_of_a_package_is_not_purged(machine, removed_by_user, with_data):
    def install() -> None:
        machine.install(("prometheus", "1"))
        # dpkg remembers a removed package only if there is something to purge.
        machine.write("var/lib/dpkg/info/prometheus.postrm", f'#!/bin/sh\necho "$1" >>{machine.root}/asked\n')
        (machine.root / "var/lib/dpkg/info/prometheus.postrm").chmod(0o755)

    if removed_by_user:
        install()
        machine.apt.get("--assume-yes", "remove", "prometheus")
    with _ownership.record_installation(["prometheus"]):
        install()
    if with_data:
        machine.write("metrics2/wal/00000000", "")
    assert remove_ours(machine.apt, ["prometheus"], purge=True) == (["prometheus"], {})
    assert ("purge" in (machine.root / "asked").read_text()) != (removed_by_user or with_data)


def call_deb_packages(capsys, **options) -> dict:
    with patch_module_args(options), pytest.raises(SystemExit):
        deb_packages.main()
    return json.loads(capsys.readouterr().out)


def test_a_failed_installation_records_only_what_it_has_unpacked(machine, capsys):
    assert call_deb_packages(capsys, packages=["prometheus"])["failed"]
    machine.publish("stable", ("mesos", "1", "", "exit 1"))
    assert call_deb_packages(capsys, packages=["mesos"])["failed"]
    machine.install(("prometheus", "1"))
    assert _ownership.find_our_packages() == ["mesos"]


@pytest.mark.parametrize("unpacked", [False, True])
def test_a_killed_installation_records_only_what_it_has_unpacked(machine, capsys, monkeypatch, unpacked):
    def install_and_die(*arguments, install=deb_packages.packages.install):
        if unpacked:
            install(*arguments)
        os.kill(os.getpid(), signal.SIGKILL)

    machine.publish("stable", ("prometheus", "1"))
    monkeypatch.setattr(deb_packages.packages, "install", install_and_die)
    if not (pid := os.fork()):
        try:
            call_deb_packages(capsys, packages=["prometheus"])
        finally:
            os._exit(1)
    assert os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) == -signal.SIGKILL
    if not unpacked:
        machine.install(("prometheus", "1"))  # the user, later
    assert remove_ours(machine.apt, ["prometheus"], purge=True)[0] == (["prometheus"] if unpacked else [])
    assert (_ownership.list_recorded_packages(), [*machine.root.glob("record/installing-*")]) == ([], [])


def test_a_hold_and_a_dead_named_source_are_told_apart(machine, capsys):
    machine.publish("stable", ("mesos", "2"))
    machine.install(("mesos", "1"))
    machine.hold("mesos")
    assert call_deb_packages(capsys, packages=["mesos=2"])["remedy"] == "Fix the problem on the machine"
    sources = machine.root / "etc/apt/sources.list.d"
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{closed.getsockname()[1]}/debian"
        machine.write("etc/apt/apt.conf.d/quick", 'Acquire::Retries "0"; Acquire::http::Proxy "DIRECT";')
        (sources / "named.sources").write_text(f"Types: deb\nURIs: {url}\nSuites: ./\n")
        dead = call_deb_packages(capsys, packages=[], source=f"{sources}/named.sources")
        assert (dead["failed"], url in dead["msg"], "remedy" in dead) == (True, True, False)
        assert "failed" not in call_deb_packages(capsys, packages=[], source=f"{sources}/stable.list")
