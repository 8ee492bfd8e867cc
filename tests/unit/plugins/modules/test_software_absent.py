# SPDX-License-Identifier: GPL-3.0-or-later
"""Which packages the real apt removes, in a directory that it takes for a machine."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils import _ownership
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
    _ownership.record_packages(names)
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
    _ownership.record_packages(["prometheus"])
    install()
    if with_data:
        machine.write("metrics2/wal/00000000", "")
    assert remove_ours(machine.apt, ["prometheus"], purge=True) == (["prometheus"], {})
    assert ("purge" in (machine.root / "asked").read_text()) != (removed_by_user or with_data)
