# SPDX-License-Identifier: GPL-3.0-or-later
"""An ordinary user with the collection's archive, and with the inventory, the ansible.cfg and the commands that README prints.

readme_user.py install            make the home, or renew it around the cluster's secrets
readme_user.py deploy             run README's playbooks
readme_user.py play ARGUMENT...   run ansible-playbook
"""

from __future__ import annotations

import re
import shutil
import sys
import time
from collections.abc import Callable

import yaml
from installed import ROOT, User
from virtual_machine import ADDRESS, DIRECTORY, HERE, HOME, run

OPERATOR = User(HOME)
README = (ROOT / "README.md").read_text().partition("## Deploy it to your machines")[2]


def read_block(language: str) -> str:
    return re.findall(rf"```{language}\n(.*?)```", README, re.DOTALL)[0]


def write_inventory() -> None:
    """Write README's inventory for one machine, with the embedded scheduler."""
    inventory = yaml.safe_load(read_block("yaml").replace("192.0.2.11", ADDRESS))
    del inventory["aurora_cluster"]["children"]["mesos_slave"]["hosts"]["node2"]
    del inventory["aurora_cluster"]["vars"]["aurora_scheduler_release"]
    (OPERATOR.project / "inventory.yml").write_text(yaml.safe_dump(inventory, sort_keys=False))
    (OPERATOR.project / "group_vars").mkdir(exist_ok=True)
    shutil.copy(HERE / "additions.yml", OPERATOR.project / "group_vars/all.yml")


def install() -> None:
    packages = OPERATOR.project / "packages"
    run("rm", "--recursive", "--force", packages, HOME / ".ansible", *HOME.glob("aurora-cluster-*.tar.gz"))
    shutil.copytree(ROOT / ".cache/packages", packages)  # so that `packages` need not build them again
    write_inventory()
    (OPERATOR.project / "ansible.cfg").write_text(read_block("ini"))
    [requirement] = re.findall(r"pip install '(ansible-core[^']*)'", read_block("sh"))
    OPERATOR.install(requirement)


def play(*arguments: str, status: int = 0) -> str:
    """Run ansible-playbook, and return its output. A run takes minutes, so runs.log gets each line immediately."""
    lines = []
    with OPERATOR.start("ansible-playbook", *arguments) as process, (DIRECTORY / "runs.log").open("a") as log:
        print(time.strftime("%T"), "$ ansible-playbook", *arguments, file=log, flush=True)
        for line in process.stdout:
            print(time.strftime("%T"), line, end="", file=log, flush=True)
            lines.append(line)
    said = "".join(lines)
    assert process.returncode == status, said
    return said


def deploy() -> None:
    playbooks = re.findall(r"^ansible-playbook (\S+)", read_block("sh"), re.MULTILINE)
    assert "aurora.cluster.site" in playbooks, playbooks
    for playbook in playbooks:
        print(play(playbook))


if __name__ == "__main__":
    commands: dict[str, Callable[..., object]] = {"install": install, "deploy": deploy, "play": play}
    commands[sys.argv[1]](*sys.argv[2:])
