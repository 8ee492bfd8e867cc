# SPDX-License-Identifier: GPL-3.0-or-later
"""The operator of this scenario: an ordinary user who follows the README, and has nothing of the checkout.

The home has the newest Ansible that the README's command installs, the collection's archive, and the README's inventory with additions.
It has no ansible.cfg. It lies in the machines' directory, so `destroy` removes it.

operator_home.py install            make the home
operator_home.py play ARGUMENT...   run ansible-playbook there
"""

from __future__ import annotations

import re
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any

import yaml
from installed import ROOT, User

HERE = Path(__file__).parent
MACHINES = Path("/var/lib/aurora-cluster/mol-secured")
EXAMPLE_NETWORK = "192.0.2."
VAULT = "--vault-password-file=vault_password"
OPERATOR = User(MACHINES / "home")
SECRETS_DIRECTORY = OPERATOR.project / ".secrets"


def merge(inventory: Any, addition: Any) -> Any:
    """Return an inventory with more in it. Dictionaries are merged at every depth, and other values are replaced."""
    if not (isinstance(inventory, dict) and isinstance(addition, dict)):
        return addition
    return inventory | {name: merge(inventory.get(name), value) for name, value in addition.items()}


def write_inventories(page: str) -> None:
    """Write inventory.yml, and smaller.yml with one master and one scheduler."""
    network = re.findall(r"HostName (\S+\.)\d+", (MACHINES / "ssh_config").read_text())[0]
    inventory = yaml.safe_load(re.findall(r"```yaml\n(.*?)```", page, re.DOTALL)[0])
    for name, addition in (("smaller.yml", "inventory_additions.yml"), ("inventory.yml", "inventory_three.yml")):
        inventory = merge(inventory, yaml.safe_load((HERE / addition).read_text()))
        text = yaml.safe_dump(inventory, sort_keys=False)
        (OPERATOR.project / name).write_text(text.replace(EXAMPLE_NETWORK, network))


def allow_ssh() -> None:
    """Give the user the machines' key and their host keys. The machines accept that key for every user."""
    directory = OPERATOR.project / "ssh"
    directory.mkdir(mode=0o700)
    for name in ("ssh_key", "known_hosts"):
        shutil.copy(MACHINES / name, directory)
    (directory / "config").write_text(
        f'IdentityFile "{directory}/ssh_key"\nUserKnownHostsFile "{directory}/known_hosts"\n'
    )


def empty_home() -> None:
    """Remove what an earlier `molecule converge` has installed. The secrets stay, because the running cluster has them."""
    for path in [*OPERATOR.project.glob("*"), *OPERATOR.home.glob("*")]:
        if path not in (OPERATOR.project, SECRETS_DIRECTORY):
            subprocess.run(["rm", "--recursive", "--force", path], check=True)


def install() -> None:
    page = (ROOT / "README.md").read_text()
    empty_home()
    shutil.copytree(HERE / "project", OPERATOR.project, dirs_exist_ok=True)
    shutil.copytree(ROOT / ".cache/packages", OPERATOR.project / "packages")
    write_inventories(page)
    allow_ssh()
    [requirement] = re.findall(r"pip install '(ansible-core[^']*)'", page)
    OPERATOR.install(requirement)


def play(*arguments: str) -> int:
    process = OPERATOR.start("ansible-playbook", "--inventory=inventory.yml", VAULT, *arguments)
    print(process.communicate()[0])
    return process.returncode


if __name__ == "__main__":
    commands: dict[str, Any] = {"install": install, "play": play}
    sys.exit(commands[sys.argv[1]](*sys.argv[2:]))
