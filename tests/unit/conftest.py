# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets `import ansible_collections.aurora.cluster…` find this checkout as Ansible does, by the links below collections/."""

from __future__ import annotations

import gc
import os
import sys
from pathlib import Path

import pytest

try:
    from ansible.plugins.loader import init_plugin_loader
    from hypothesis import HealthCheck, settings
    from preflight import preflight_in
except ModuleNotFoundError as error:
    sys.exit(f"{error}. Run `make test`, or: pip install -r requirements-dev.txt -c constraints.txt")

# Tests read what each task did, which the callback of ansible.cfg leaves out.
os.environ["ANSIBLE_STDOUT_CALLBACK"] = "ansible.builtin.default"
# Printed commands repeat these.
for selector in ("ANSIBLE_CONFIG", "ANSIBLE_INVENTORY", "CLUSTER"):
    os.environ.pop(selector, None)

# Each garbage collection scans all of Ansible, so collect less often.
gc.set_threshold(100_000, 50, 100)

# Before anything of the collection is imported: templates find no filter of one that came another way.
init_plugin_loader([])

# A computer that does other things meanwhile is slow at times, which is no fault of what is tried.
# The examples are seeded, so that a failure in CI also shows on a developer's computer.
settings.register_profile("busy", derandomize=True, deadline=None, suppress_health_check=[HealthCheck.too_slow])
settings.load_profile("busy")


marked = False  # whether the test that runs now may start Ansible


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_protocol(item):
    """Unlike the hook for a test's setup, this one also sees the tests of other directories, which need no marker."""
    global marked  # noqa: PLW0603
    marked = item.get_closest_marker("ansible") is not None or Path(__file__).parent not in item.path.parents


def only_where_marked(event: str, arguments: tuple) -> None:
    """Keep `make test` quick: a test that starts Ansible belongs to `make plays`."""
    if event == "subprocess.Popen" and not marked and os.path.basename(arguments[0] or "") in PROGRAMS:
        raise RuntimeError("This test starts Ansible: mark it with @pytest.mark.ansible, or call the code itself")


PROGRAMS = ("ansible", "ansible-inventory", "ansible-playbook")
sys.addaudithook(only_where_marked)


@pytest.fixture(autouse=True, scope="module")
def forbid_the_real_lock():
    """Two checkouts that test at the same time would refuse each other's runs."""
    lock = "/run/aurora-cluster/lock"
    before = os.path.exists(lock) and os.path.getmtime(lock)
    yield
    assert (os.path.exists(lock) and os.path.getmtime(lock)) == before, f"{lock} was taken: give run_ansible own_run"


@pytest.fixture
def preflight(tmp_path):
    """Run playbooks/preflight.yml in Ansible, on the sound inventory after a change."""
    return preflight_in(tmp_path)


@pytest.fixture
def checked(monkeypatch, tmp_path):
    """Check the sound inventory after a change, as playbooks/preflight.yml does, without a start of Ansible."""
    from inventory_check import check_in  # imports the collection, which is found from here on

    return check_in(monkeypatch, tmp_path)
