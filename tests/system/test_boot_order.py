# SPDX-License-Identifier: GPL-3.0-or-later
"""systemd computes a boot with the units for the names, beside the order that cloud-init has on each kind of machine."""

from __future__ import annotations

import subprocess

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._components import UNIT_OF
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.boot_unit import BootUnit

EARLY = "DefaultDependencies=no\nBefore=network-online.target sysinit.target cloud-config.target"
LATE = "Wants=network-online.target\nAfter=network-online.target"
CLOUD_INIT = {
    "Debian 12": {"cloud-init.service": EARLY},
    "Debian 13": {"cloud-init-network.service": EARLY},
    "upgraded": {"cloud-init-network.service": EARLY, "cloud-init.service": LATE},
}


def find_cycle(root, units):
    """Return what systemd says of a cycle in a boot that starts these units, and the unit for the names."""
    directory = root / "etc/systemd/system"
    BootUnit(str(root)).install_files({}, check_mode=False)
    for name, order in units.items():
        (directory / name).write_text(f"[Unit]\n{order}\n[Service]\nExecStart=/bin/true\n")
    (directory / "cloud-config.target").write_text("[Unit]\nDefaultDependencies=no\n")
    wanted = " ".join([*units, "cloud-config.target", "aurora-cluster-hosts.service"])
    (directory / "boot.target").write_text(f"[Unit]\nWants={wanted}\n")
    command = ["systemd-analyze", "verify", "--man=no", directory / "boot.target"]
    said = subprocess.run(command, capture_output=True, text=True, check=False).stderr
    return [line for line in said.splitlines() if "ordering cycle" in line]


@pytest.mark.parametrize("system", CLOUD_INIT)
def test_no_boot_has_a_cycle(system, tmp_path):
    assert not find_cycle(tmp_path, CLOUD_INIT[system] | dict.fromkeys(UNIT_OF, LATE))


@pytest.mark.parametrize("system", CLOUD_INIT)
def test_a_daemon_follows_each_stage_of_cloud_init(system, tmp_path):
    """The opposite order closes a cycle."""
    for stage in CLOUD_INIT[system]:
        assert find_cycle(
            tmp_path, CLOUD_INIT[system] | {"zookeeper.service": f"DefaultDependencies=no\nBefore={stage}"}
        )


@pytest.mark.parametrize("system", CLOUD_INIT)
def test_a_unit_that_waits_for_the_network_follows_the_names(system, tmp_path):
    assert find_cycle(
        tmp_path, CLOUD_INIT[system] | {"own.service": f"{LATE}\nBefore=aurora-cluster-hosts-early.service"}
    )
