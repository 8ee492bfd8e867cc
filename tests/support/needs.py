# SPDX-License-Identifier: GPL-3.0-or-later
"""The marker `system`: a test needs root, or a program that `make test-tools` installs. Every run of pytest loads this plugin.

A computer without them skips such tests. It does not with `-m system`, so that `make test-all` cannot pass by skipping.
"""

from __future__ import annotations

import functools
import os
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
DIRECTORIES = ("tests/system", "tests/layouts", "embedded/mesos/tests")
# Fixtures that unpack Debian packages or start daemons.
FIXTURES = {"installed"}


@functools.cache
def is_prepared() -> bool:
    if os.geteuid() != 0 or not (ROOT / ".cache/promtool").exists():
        return False
    return subprocess.run(["unshare", "--mount", "true"], capture_output=True, check=False).returncode == 0


@pytest.hookimpl(tryfirst=True)  # before -m selects
def pytest_collection_modifyitems(config, items):
    demanded = "system" in config.option.markexpr
    for item in items:
        in_directory = any(item.path.resolve().is_relative_to(ROOT / directory) for directory in DIRECTORIES)
        if in_directory or FIXTURES.intersection(item.fixturenames):
            item.add_marker("system")
        if item.get_closest_marker("system") and not demanded and not is_prepared():
            item.add_marker(pytest.mark.skip(reason="needs root with all rights, and `make test-tools`"))
