# SPDX-License-Identifier: GPL-3.0-or-later
"""The scenario's machines, and what their cluster holds."""

from __future__ import annotations

import json
from pathlib import Path

from scenario import Scenario

HERE = Path(__file__).parents[1]
CLUSTER = Scenario("mol-grow", HERE / "inventory.yml")
NAMES = ["one", "two", "three"]
JARS = "/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar"
ZOOKEEPER = f"java -XX:TieredStopAtLevel=1 -cp {JARS} org.apache.zookeeper.ZooKeeperMain -server one:2181"


def znode(command: str) -> str:
    done = CLUSTER.machine("one").run(f"{ZOOKEEPER} {command} 2>/dev/null")
    return done.stdout.splitlines()[-1] if done.stdout else ""


def task() -> tuple[str, str]:
    """Status and id of the one active task of Hello World."""
    said = CLUSTER.machine("one").check_output("aurora job status --write-json example/www-data/prod/hello")
    [active] = json.loads(said)[0]["active"]
    return active["status"], active["assignedTask"]["taskId"]


def agents() -> dict[str, str]:
    """Name and id of each agent that is registered."""
    # Asked from a machine, which knows the names that a follower sends to.
    known = json.loads(CLUSTER.machine("one").check_output("curl --silent --fail --location http://one:5050/slaves"))
    return {agent["hostname"]: agent["id"] for agent in known["slaves"] if agent["active"]}
