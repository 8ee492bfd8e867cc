# SPDX-License-Identifier: GPL-3.0-or-later
"""The entry point `install` creates the daemon's user and removes an archive's links, whether it installs a package or not."""

from __future__ import annotations

import json
import re

import pytest
from layouts.cluster import Cluster
from layouts.inventories import Layout

LAYOUT = Layout("one machine")
pytestmark = [
    pytest.mark.operation,
    pytest.mark.xdist_group(str(LAYOUT)),
    pytest.mark.parametrize("cluster", [LAYOUT], indirect=True, ids=str),
]
# The first case installs the package, and the second finds it.
CASES = [("package", "first"), ("package", "second"), ("none", "third")]


def install(cluster: Cluster, role: str, variables: dict[str, str], *options: str) -> bool:
    """Return whether the run has reported a change."""
    task = {"ansible.builtin.include_role": {"name": f"aurora.cluster.{role}", "tasks_from": "install"}}
    playbook = cluster.home / "install.yml"
    playbook.write_text(json.dumps([{"hosts": "one", "gather_facts": False, "vars": variables, "tasks": [task]}]))
    done = cluster.machines.play(cluster.inventory, playbook, *options)
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr
    return bool(re.search(r"changed=[1-9]", done.stdout))


def test_the_user_is_created(cluster: Cluster) -> None:
    for method, user in CASES:
        variables = {"zookeeper_install_method": method, "zookeeper_user": user}
        assert install(cluster, "zookeeper", variables, "--check")
        assert f"\n{user}:" not in cluster.run_command("one", "cat /etc/passwd")
        assert install(cluster, "zookeeper", variables)
        assert f"\n{user}:" in cluster.run_command("one", "cat /etc/passwd")
        assert not install(cluster, "zookeeper", variables)


def test_only_the_links_of_the_archive_are_removed(cluster: Cluster) -> None:
    cluster.run_command("one", "mkdir -p /usr/local/bin && ln -s /opt/tools-of-mine/bin/x /usr/local/bin/link-mine")
    for method, link in CASES:
        variables = {"devtools_install_method": method, "devtools_archive_directory": "/opt/tools"}
        cluster.run_command("one", f"ln -s /opt/tools/bin/x /usr/local/bin/link-{link}")
        assert install(cluster, "devtools", variables, "--check")
        assert install(cluster, "devtools", variables)
        assert cluster.run_command("one", "cd /usr/local/bin && echo link-*") == "link-mine\n"
        assert not install(cluster, "devtools", variables)
