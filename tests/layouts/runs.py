# SPDX-License-Identifier: GPL-3.0-or-later
"""How each playbook is run that users call. A new one is found by its file, and runs without arguments unless it is named here."""

from __future__ import annotations

from pathlib import Path
from typing import NamedTuple

PLAYBOOKS = Path(__file__).parents[2] / "playbooks"


class Run(NamedTuple):
    """How one playbook is run.

    arguments: what is typed behind its name.
    refuses: a part of what it says where it rightly ends with an error.
    needs: the playbook that must have run before.
    secured: further arguments on a cluster with passwords.
    """

    arguments: str = ""
    refuses: str = ""
    needs: str = "site"
    secured: str = ""


CONFIRM = "-e aurora_cluster_confirm=example"
# On machines that have nothing yet.
FIRST = {
    "plan": Run(),
    "provision": Run(refuses="aurora_cluster_provider is not set"),
    "site": Run(),
}
# What takes something away, in this order.
LAST = {
    "restore": Run(f"-e restore_from=NEWEST {CONFIRM}", needs="backup"),
    "secure": Run("-e aurora_cluster_security=tls"),
    "rotate": Run("-e aurora_cluster_security=tls", needs="secure"),
    "audit": Run("-e aurora_cluster_security=tls", refuses="This cluster is not secure", needs="secure"),
    "remove": Run("-e machines=AGENT -e aurora_cluster_security=tls", needs="secure"),
    "balancer_absent": Run(),
    "reset": Run(CONFIRM),
    "hosts_absent": Run(),
    "destroy": Run(refuses="aurora_cluster_provider is not set"),
}
BETWEEN = {
    "backup_schedule": Run("-e backup_schedule=never"),
    # These work on the controller, and take minutes.
    "build": Run("--check", refuses="build_checkout"),
    "bundle": Run(refuses="aurora_cluster_packages does not specify a directory"),
    "packages": Run("--check"),
    "client_settings": Run(secured="-e client_settings_login=operator"),
    "drain": Run("-e machines=AGENT"),
    "drill": Run(f"-e drill_failures=scheduler-leader {CONFIRM}"),
    "firewall": Run("-e firewall_enabled=true -e firewall_admin_cidrs=192.0.2.254/32"),
    "import_jobs": Run(refuses="import_from is not set"),
    "jobs": Run(refuses="jobs_from is not set"),
    "replace_scheduler": Run(refuses="The cluster already runs the embedded scheduler"),
    "restart": Run("-e restart_components=zookeeper,mesos_slave"),
    "upgrade": Run("-e zookeeper_package_version=3.9.*"),
    "undrain": Run("-e machines=AGENT", needs="drain"),
}

# Only these may write secrets on the controller, and none with --check. A new playbook must write none, unless it is named here.
WRITE_SECRETS = {
    *("site", "install", "zookeeper", "mesos_master", "mesos_slave", "aurora_scheduler", "devtools", "monitoring"),
    *("reconfigure", "replace_scheduler", "resize", "restart", "restore", "update_machines", "upgrade"),
    *("secrets", "secure", "rotate"),
}


def called_by_users() -> list[str]:
    """Return the playbooks by their files, without those that only tell a new name."""
    files = [
        path for path in PLAYBOOKS.glob("[!_]*.yml") if "import_playbook: plays/former.yml" not in path.read_text()
    ]
    return [path.stem for path in files]


def ordered() -> dict[str, Run]:
    """Return the playbooks in an order in which each finds what it needs."""
    found = called_by_users()
    between = {name: BETWEEN.get(name, Run()) for name in sorted(found) if name not in {*FIRST, *LAST}}
    every = {**FIRST, **between, **LAST}
    assert {*every, *BETWEEN} == {*found}, "tests/layouts/runs.py names a playbook that is not there"
    return every


RUNS = ordered()
