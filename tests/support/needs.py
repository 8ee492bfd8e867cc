# SPDX-License-Identifier: GPL-3.0-or-later
"""The marker `system`: a test needs root, or a program that `make test-tools` installs. Every run of pytest loads this plugin.

A computer without them skips such tests. It does not with `-m system`, so that `make test-all` cannot pass by skipping.

The marker `plays` is set here too: a test of tests/unit takes too long for `make test`, so `make plays` runs it.

The option `--core` leaves out the tests with the marker `beyond_core` or `operation`, and all but the main file of each cloud's module.
Unlike `-m`, it adds to a stage's own selection.
"""

from __future__ import annotations

import contextlib
import functools
import os
import pwd
import shutil
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
DIRECTORIES = ("tests/system", "tests/layouts", "embedded/mesos/tests")
# Fixtures of embedded/aurora/tests that unpack Debian packages, or run tasks as other users.
FIXTURES = {"installed", "execute", "run_task", "shelf", "declared"}
# Each of these tests runs a whole module against the double of a cloud. With the marker `slow`, the stage `oldest` would leave them out.
CLOUDS = ("tests/unit/plugins/modules/cloudstack_instances", "tests/unit/plugins/modules/exoscale_instances")
# Their tests deploy machines, or run hundreds of tasks.
LONG = (
    "molecule",
    "tests/container",
    "tests/fresh",
    "tests/system/compare_elections.py",
    "embedded/aurora/tests/compare_with_upstream.py",
    "embedded/aurora/tests/guard_in_upstream.py",
    "embedded/aurora/tests/client_certificate_in_upstream.py",
    "embedded/aurora/tests/containers_in_upstream.py",
)
LONG_TIMEOUT = 3 * 3600


@functools.cache
def can_mount() -> bool:
    if os.geteuid() != 0 or not shutil.which("unshare"):
        return False
    return subprocess.run(["unshare", "--mount", "true"], capture_output=True, check=False).returncode == 0


def is_prepared() -> bool:
    return can_mount() and (ROOT / ".cache/promtool").exists()


@functools.cache  # without it, this is most of the time of a collection
def is_below(path: Path, directory: str) -> bool:
    return path.resolve().is_relative_to(ROOT / directory)


def belongs_to_plays(item: pytest.Item) -> bool:
    markers = {marker.name for marker in item.iter_markers()}
    if markers & {"system", "smoke"} or not is_below(item.path, "tests/unit"):
        return False
    return bool(markers & {"ansible", "slow"}) or any(is_below(item.path, directory) for directory in CLOUDS)


def is_long(item: pytest.Item) -> bool:
    if item.get_closest_marker("operation") or (item.get_closest_marker("slow") and is_below(item.path, "embedded")):
        return True
    return any(is_below(item.path, directory) for directory in LONG)


def is_in_core(item: pytest.Item) -> bool:
    is_main_file = item.path.name == f"test_{item.path.parent.name}.py"
    if not is_main_file and any(is_below(item.path, directory) for directory in CLOUDS):
        return False
    return not (item.get_closest_marker("beyond_core") or item.get_closest_marker("operation"))


def pytest_addoption(parser):
    parser.addoption("--core", action="store_true", help="only the tests that CI runs for each change")


def pytest_configure():
    os.environ.setdefault("PYTHONWARNINGS", "ignore:DSA is deprecated")  # as the Makefile does
    os.environ.pop("CI", None)  # a deployment would refuse to write secrets. A test of that sets the variable itself
    # Ansible looks up the home directory by the account's name. In a container, the account may have none.
    with contextlib.suppress(KeyError):
        if os.access(pwd.getpwuid(os.geteuid()).pw_dir, os.W_OK):
            return
    os.environ.setdefault("ANSIBLE_REMOTE_TMP", os.path.expanduser("~/.ansible/tmp"))


@pytest.hookimpl(tryfirst=True)  # before -m selects
def pytest_collection_modifyitems(config, items):
    if config.option.core:
        config.hook.pytest_deselected(items=[item for item in items if not is_in_core(item)])
        items[:] = [item for item in items if is_in_core(item)]
    demanded = config.option.markexpr.startswith("system")
    for item in items:
        in_directory = any(is_below(item.path, directory) for directory in DIRECTORIES)
        if in_directory or (is_below(item.path, "embedded") and FIXTURES.intersection(item.fixturenames)):
            item.add_marker("system")
        if is_long(item):
            item.add_marker(pytest.mark.timeout(LONG_TIMEOUT))
        if belongs_to_plays(item):
            item.add_marker("plays")
        if item.get_closest_marker("system") and not demanded and not is_prepared():
            item.add_marker(pytest.mark.skip(reason="needs root with all rights, and `make test-tools`"))
