# SPDX-License-Identifier: GPL-3.0-or-later
"""Who can add an instance to a route in a secured cluster: executors, and no task of another user (docs/services.md)."""

from __future__ import annotations

import json

from conftest import AGENTS, CLUSTER

# Announces as an executor would, then tries the same as the user of a task.
ANNOUNCE = """
import json, os, pwd, sys
sys.path.append("/usr/share/aurora/bin/thermos_executor.pex")  # an agent has kazoo only there
from kazoo.client import KazooClient
from kazoo.exceptions import NoAuthError
from kazoo.security import make_acl, make_digest_acl

LOGIN, JOB = "/etc/aurora-cluster/aurora-executor-zookeeper.json", "/aurora/announcing/prod/shop"
credential = json.load(open(LOGIN))["auth"][0]["credential"]
acl = [make_digest_acl(*credential.split(":"), all=True), make_acl("world", "anyone", read=True)]
executor = KazooClient("node1:2181", auth_data=[("digest", credential)], default_acl=acl)
task = KazooClient("node1:2181")
executor.start(60)
task.start(60)
member = executor.create(JOB + "/member_", b"{}", ephemeral=True, sequence=True, makepath=True)
os.setuid(pwd.getpwnam("www-data").pw_uid)
attempts = {
    "read the instances": lambda: task.get(member),
    "read the login": lambda: open(LOGIN).close(),
    "add an instance": lambda: task.create(JOB + "/member_", b"{}", sequence=True),
    "add a job": lambda: task.create("/aurora/announcing/prod/other"),
    "add a role": lambda: task.create("/aurora/announcing-other", ephemeral=True),
    "change an instance": lambda: task.set(member, b"{}"),
    "remove an instance": lambda: task.delete(member),
}
allowed = []
for name, attempt in attempts.items():
    try:
        attempt()
        allowed.append(name)
    except (NoAuthError, PermissionError):
        pass
executor.delete("/aurora/announcing/prod", recursive=True)  # executors may only add to /aurora
print(json.dumps(allowed))
"""


def test_a_task_can_read_the_instances_but_cannot_announce():
    assert json.loads(CLUSTER.machine(AGENTS[0]).check_output("python3 -c %s", ANNOUNCE)) == ["read the instances"]
