# SPDX-License-Identifier: GPL-3.0-or-later
"""What apt-get says of its updates."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._updates import simulation
from ansible_collections.aurora.cluster.plugins.module_utils._updates.simulation import list_removed

SAID = """Reading package lists...
The following packages have been kept back:
  linux-image-amd64 zookeeper
  libzookeeper-java
The following packages will be upgraded:
  libssl3
Inst libssl3 [3.0.15-1~deb12u1] (3.0.17-1~deb12u2 Debian:12.12/oldstable, Debian-Security:12/oldstable-security [amd64]) []
Inst tzdata [2024b-0+deb12u1] (2025b-0+deb12u2 Debian:12.12/oldstable [all])
Inst linux-image-6.1.0-40-amd64 (6.1.153-1 Debian-Security:12/oldstable-security [amd64])
Inst own [1.0] (1.1 192.0.2.1 [all])
Remv exim4-base [4.96-15]
Conf libssl3 (3.0.17-1~deb12u2 Debian:12.12/oldstable [amd64])
"""


def test_updates_are_read_with_their_archives():
    found = simulation.updates(SAID)
    assert [(each["name"], each["old"], each["new"], each["security"]) for each in found] == [
        ("libssl3", "3.0.15-1~deb12u1", "3.0.17-1~deb12u2", True),
        ("tzdata", "2024b-0+deb12u1", "2025b-0+deb12u2", False),
        ("linux-image-6.1.0-40-amd64", "", "6.1.153-1", True),
        ("own", "1.0", "1.1", False),
    ]
    assert list_removed(SAID) == ["exim4-base"]
    assert simulation.held(SAID) == ["linux-image-amd64", "zookeeper", "libzookeeper-java"]
    assert simulation.held("Reading package lists...\n") == []


def test_sizes_are_bytes():
    text = "Need to get 1,234 kB/12.5 MB of archives.\nAfter this operation, 1.5 MB of additional disk space will be used.\n"
    assert simulation.needs(text) == {"download": 1234000, "installed": 1500000}
    assert simulation.needs(
        "Need to get 0 B/12.5 MB of archives.\nAfter this operation, 2,048 B disk space will be freed."
    ) == {
        "download": 0,
        "installed": 0,
    }
