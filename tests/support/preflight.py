# SPDX-License-Identifier: GPL-3.0-or-later
"""How unit tests run playbooks/preflight.yml, and read the one message that it ends with."""

from __future__ import annotations

import copy
import os
import re
import subprocess
from collections.abc import Callable
from pathlib import Path

import yaml
from deb_files import make_deb
from run_ansible import run_ansible

ROOT = Path(__file__).parents[2]
COMPONENTS = ("zookeeper", "mesos_master", "mesos_slave", "aurora_scheduler", "devtools")


def address(number: int) -> dict:
    return {"ansible_host": f"127.0.0.{number}", "cluster_address": f"192.0.2.{number}"}


def sound_inventory() -> dict:
    """One machine for each component, each with an address of its own; Ansible comes to them on this computer."""
    children = {
        group: {"hosts": {group.replace("_", "-"): address(number)}}
        for number, group in enumerate(COMPONENTS, start=11)
    }
    return {"all": {"children": {"aurora_cluster": {"children": children}}}}


def preflight_in(directory: Path) -> Callable[..., subprocess.CompletedProcess]:
    """Return what runs the playbook on the sound inventory after a change of its groups, kept in this directory."""

    def run(change=None, *arguments: str, playbook: str = "playbooks/preflight.yml") -> subprocess.CompletedProcess:
        inventory = copy.deepcopy(sound_inventory())
        if change:
            change(inventory["all"]["children"]["aurora_cluster"]["children"])
        file = directory / "inventory.yml"
        file.write_text(yaml.safe_dump(inventory))
        return run_ansible(
            ["ansible-playbook", "-i", str(file), playbook, *arguments],
            cwd=ROOT,
            env={**os.environ, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_FORCE_COLOR": "0"},
        )

    return run


def kept_release(directory: Path, release: str = "0.25.0") -> tuple[str, ...]:
    """Return arguments with which the package of a release is there already, so that nobody is asked for one."""
    make_deb(directory / f"aurora-scheduler_{release}_amd64.deb", "aurora-scheduler", release)
    return "-e", f"aurora_scheduler_release_directory={directory} aurora_scheduler_release_url=http://127.0.0.1:9"


def problems_in(result: subprocess.CompletedProcess) -> list[str]:
    """Return the lines of the one message a failed run ends with."""
    assert result.returncode != 0, result.stdout
    assert result.stdout.count("FAILED! =>") == 1, result.stdout + result.stderr
    (message,) = re.findall(r"^    msg: \|-\n((?:^        .*\n)+)", result.stdout, re.MULTILINE)
    first, *lines = message.splitlines()
    assert "Nothing has been changed." in first
    return [line.strip().removeprefix("- ") for line in lines]
