# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of docs/production.md that share the secrets, as printed."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

PAGE = (Path(__file__).parents[3] / "docs/production.md").read_text()
PACK, UNPACK = re.findall(r"```sh\n(cd ~/cluster/inventory\n.*?)```", PAGE, re.DOTALL)
pytestmark = pytest.mark.ansible


def run(commands, home, key_file="password"):
    environment = {
        "HOME": str(home),
        "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
        "LANG": "C.UTF-8",
        "ANSIBLE_VAULT_PASSWORD_FILE": str(home / key_file),
    }
    return subprocess.run(["bash", "-c", commands], env=environment, capture_output=True, input=b"", check=False)


def test_only_a_whole_and_encrypted_copy_is_committed(tmp_path):
    secrets = tmp_path / "cluster/inventory/.secrets"
    secrets.mkdir(parents=True)
    (secrets / "operator").write_text("the operator's password")
    (tmp_path / "password").write_text("of the vault")
    run("cd ~/cluster; git init; git config user.name test; git config user.email test@example.org", tmp_path)
    assert run(PACK, tmp_path).returncode == 0
    shared = run("git -C ~/cluster show HEAD:secrets.vault", tmp_path).stdout
    assert shared.startswith(b"$ANSIBLE_VAULT")

    assert run(PACK, tmp_path, key_file="missing").returncode != 0
    shutil.rmtree(secrets)
    assert run(PACK, tmp_path).returncode != 0
    assert run("git -C ~/cluster show HEAD:secrets.vault", tmp_path).stdout == shared

    assert run(UNPACK, tmp_path).returncode == 0
    assert (secrets / "operator").read_text() == "the operator's password"
