# SPDX-License-Identifier: GPL-3.0-or-later
"""Which updates the real apt chooses."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._updates import simulation, steps
from ansible_collections.aurora.cluster.plugins.module_utils._updates.upgrade import Upgrade
from doubles.apt_root import AptRoot, run_command

pytestmark = pytest.mark.system


@pytest.fixture
def machine(tmp_path, monkeypatch):
    found = AptRoot(tmp_path, monkeypatch)
    found.install(("app", "1"), ("lib", "1"), ("tool", "1"))
    return found


def choose(machine, versions=None, only_security=False, only=None):
    """Return the new versions, and the security updates that are left out."""
    upgrade = Upgrade(run_command, str(machine.root), versions or {}, only_security, False, only)
    said = upgrade.simulate()
    return {each["name"]: each["new"] for each in simulation.updates(said)}, upgrade.explain_missed_fixes(
        simulation.held(said)
    )


@pytest.mark.parametrize(
    ("suite", "label"),
    [("bookworm-security", "Debian-Security"), ("noble-security", "Ubuntu"), ("own", "Debian-Security")],
)
def test_security_updates_are_found(machine, suite, label):
    machine.publish(suite, ("app", "2"), label=label)
    machine.publish("main", ("app", "3"), ("tool", "2"), label=label.partition("-")[0])
    assert choose(machine, only_security=True) == ({"app": "2"}, {})


@pytest.mark.parametrize("path", ["preferences", "preferences.d/no-trixie"])
def test_security_updates_follow_the_pins(machine, path):
    machine.write(f"etc/apt/{path}", "Package: *\nPin: release n=trixie*\nPin-Priority: -1\n")
    machine.publish("trixie-security", ("tool", "13"), label="Debian-Security")
    machine.publish("main", ("tool", "2"))
    assert choose(machine, only_security=True) == ({}, {})


def test_a_security_update_brings_its_dependencies_or_is_reported(machine):
    machine.publish("bookworm-security", ("app", "2", "lib (>= 2)"))
    machine.publish("main", ("lib", "2"), ("tool", "2"))
    assert choose(machine, only_security=True) == ({"app": "2", "lib": "2"}, {})
    machine.hold("lib")
    chosen, missed = choose(machine, only_security=True)
    assert (chosen, list(missed)) == ({}, ["app"])
    assert "needs a package that is held" in missed["app"]


def test_only_planned_packages_and_allowed_versions_are_chosen(machine):
    machine.write("etc/apt/preferences", "Package: app\nPin: version 2\nPin-Priority: 990\n")
    machine.publish("main", ("app", "2"), ("lib", "2"), ("tool", "1.1"), ("tool", "2"))
    assert choose(machine, {"app": "1", "tool": "1*"}, only=["app", "tool"]) == ({"tool": "1.1"}, {})


def test_a_pin_on_an_older_version_is_announced_and_applies(machine):
    machine.write("etc/apt/preferences.d/app", "Package: app\nPin: version 0.9\nPin-Priority: 1001\n")
    machine.publish("main", ("app", "0.9"), ("tool", "2"))
    upgrade = Upgrade(run_command, str(machine.root), {}, False, False)
    (caution,) = upgrade.list_cautions(upgrade.simulate())
    assert caution.endswith("downgrades app from 1 to 0.9.")
    assert choose(machine, {"app": "1"}) == ({"tool": "2"}, {})
    upgrade.simulate()
    upgrade.download()
    steps.install(upgrade, "")
    assert machine.list_versions() == {"app": "0.9", "lib": "1", "tool": "2"}


def test_security_updates_without_a_security_archive_are_not_silent(machine):
    machine.publish("mirror", ("app", "2"))
    upgrade = Upgrade(run_command, str(machine.root), {}, True, False)
    (caution,) = upgrade.list_cautions(upgrade.simulate())
    assert "Add the security archive" in caution
    machine.publish("bookworm-security", ("app", "2"))
    assert upgrade.list_cautions(upgrade.simulate()) == []
