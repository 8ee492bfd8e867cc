# SPDX-License-Identifier: GPL-3.0-or-later
"""Python 3.13 verifies certificates more strictly than the daemons. Code that trusts the cluster's authority must turn that off."""

from __future__ import annotations

import subprocess
from pathlib import Path

ROOT = Path(__file__).parents[3]
PRODUCT = ["plugins", "roles", "playbooks", "embedded", ":!*/tests/*", ":!embedded/mesos/download.py"]


def count(text: str) -> list[str]:
    command = ["git", "grep", "--untracked", "--count", "--fixed-strings", text, "--", *PRODUCT]
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False).stdout.split()


def test_each_context_verifies_alike_on_every_python():
    assert count("ssl.create_default_context(") == count("&= ~ssl.VERIFY_X509_STRICT") != []


def test_no_module_of_ansible_is_given_the_authority():
    assert count("ca_path:") == []
