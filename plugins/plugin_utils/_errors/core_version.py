# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether ansible-core is new enough. It imports little, because an old one may lack what the other checks are made of."""

from __future__ import annotations

import re

from ansible.release import __version__
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import COLLECTION, read_yaml


def numbers(version):
    return tuple(int(number) for number in re.findall(r"\d+", version)[:2])


def core_problem(version=__version__, collection=COLLECTION):
    """Return what to say of an ansible-core older than meta/runtime.yml asks for, of which Ansible itself only warns; or None."""
    wanted = str(read_yaml(collection, "meta", "runtime.yml").get("requires_ansible", "")).lstrip(">=")
    if numbers(version) >= numbers(wanted):
        return None
    floor = ".".join(map(str, numbers(wanted)))
    # That core needs a newer Python than Debian 12 has, and uv brings one.
    place = f"~/ansible-{floor}"
    return (
        f"This collection requires ansible-core {floor} or later, but found {version}. To install a newer version alongside it, run "
        f"`python3 -m venv ~/uv && ~/uv/bin/pip install uv && ~/uv/bin/uv venv --seed --python 3.15 {place} && "
        f"{place}/bin/pip install 'ansible-core>={floor}'`, then use {place}/bin/ansible-playbook"
    )
