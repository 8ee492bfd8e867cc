# SPDX-License-Identifier: GPL-3.0-or-later
"""Debian's needrestart leaves out every daemon of the cluster, and no other service."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
import yaml
from ansible_collections.aurora.cluster.plugins.module_utils._components import UNIT_OF

VARS = Path(__file__).parents[3] / "roles/_common/vars/main.yml"
# As needrestart reads its settings, and looks a service up in them.
PROGRAM = """
our %nrconf = (override_rc => {qr(^dbus) => 0});
eval do { local $/; <STDIN> }; die $@ if $@;
for my $rc (@ARGV) { for my $re (keys %{$nrconf{override_rc}}) { print "$rc\n" if $rc =~ /$re/ && !$nrconf{override_rc}->{$re}; } }
"""


def test_needrestart_leaves_the_daemons_out():
    settings = yaml.safe_load(VARS.read_text())["_common_needrestart_settings"]
    said = subprocess.run(
        ["perl", "-e", PROGRAM, *UNIT_OF, "ssh.service"], input=settings, check=True, capture_output=True, text=True
    )
    assert sorted(said.stdout.split()) == sorted(UNIT_OF), "name a new unit cluster-….service"


@pytest.mark.parametrize("component", sorted(set(UNIT_OF.values())))
def test_update_machines_can_restart_what_needrestart_leaves_out(component):
    assert (VARS.parents[2] / component / "tasks/restart.yml").is_file()
