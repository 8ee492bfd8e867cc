# SPDX-License-Identifier: GPL-3.0-or-later
"""Kill rotate and restore at seeded moments on three machines. What status then prints must finish the work."""

from __future__ import annotations

import argparse
import base64
import contextlib
import http.client
import random
import re
import shlex
import sys
import time
from pathlib import Path

from scenario import Scenario

from outages import truth, workload
from outages.cluster import Cluster, Failed, require
from outages.draw import MACHINES
from outages.rounds import find_problem
from outages.verdicts import read_verdict

LOGS = Path(__file__).parents[2] / ".cache/interruptions"
SEEDS = range(1, 6)
# A seed takes one stretch of the run, and draws a task of it and a pause. A task may come several times.
STRETCHES = {
    "rotate": [
        [("Generate new passwords", 1), ("Stop the daemons on", 1)],
        [("Write the new credentials", 1), ("Write the configuration", 1)],
        [("Wait until", 1), ("Write the configuration", 2)],
        [("Write the configuration", 3), ("Wait until", 2)],
        [("Write the configuration", 4), ("Write the configuration", 5)],
    ],
    "restore": [
        [("Stop the daemons on", 1), ("Move the state aside", 1)],
        [("Move the state aside", 2), ("Record that the members have their state", 1)],
        [
            ("Start the unchanged ZooKeeper servers and agents", 1),
            ("Take the stopped daemons out", 1),
            ("Write the configuration", 1),
        ],
        [("Write the configuration", 2), ("Write the configuration", 3)],
        [("Write the configuration", 4), ("Find the leading master", 1)],
    ],
}
MOMENTS = [f"{playbook}:{seed}" for playbook in STRETCHES for seed in SEEDS]
# Each password, with a login that uses it: user, and the port and page or the znode that needs it.
HTTP = [
    ("operator", "operator", 5050, "/flags"),
    ("operator", "operator", 5051, "/flags"),
    ("agent", "agent", 5050, "/flags"),
    ("framework", "aurora", 5050, "/flags"),
]
ZNODES = [("zookeeper_servers", "super", "/mesos"), ("zookeeper_mesos", "mesos", "/mesos")]
ZNODES += [("zookeeper_aurora", "aurora", "/aurora")]
CLIENT = "java -XX:TieredStopAtLevel=1 -cp /usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar org.apache.zookeeper.ZooKeeperMain"
LATER = "outage_pinned_later"


def draw_moment(playbook: str, seed: int) -> tuple[str, int, float]:
    chance, stretches = random.Random(f"{playbook} {seed}"), STRETCHES[playbook]
    return *chance.choice(stretches[(seed - 1) % len(stretches)]), round(chance.uniform(0, 3), 1)


def read_passwords(cluster: Cluster) -> dict[str, str]:
    return {
        name: (cluster.secrets / name).read_text() for name in ("executors", *(login[0] for login in HTTP + ZNODES))
    }


def ask_with_login(connection: http.client.HTTPConnection, path: str, login: str, body: str | None = None) -> bool:
    headers = {
        "Authorization": f"Basic {base64.b64encode(login.encode()).decode()}",
        "Content-Type": "application/json",
    }
    with contextlib.closing(connection):
        connection.request("POST" if body else "GET", path, body, headers)
        return connection.getresponse().status != 401


def try_logins(cluster: Cluster, passwords: dict[str, str]) -> dict[str, bool]:
    """Return whether each daemon accepts each password."""
    accepted = {}
    for machine, address in cluster.scenario.addresses.items():
        for name, user, port, path in HTTP:
            connection = http.client.HTTPSConnection(address, port, timeout=60, context=truth.TLS)
            accepted[f"{name} at {machine}:{port}"] = ask_with_login(connection, path, f"{user}:{passwords[name]}")
    leader = cluster.scenario.addresses[truth.find_leader(cluster, "aurora_scheduler")]
    connection = http.client.HTTPConnection(leader, 8081, timeout=60)
    login = f"operator:{passwords['operator']}"
    # The call names no job, so it kills nothing.
    accepted["operator at Aurora"] = ask_with_login(connection, "/apibeta/killTasks", login, "{}")
    for machine, (name, user, znode) in zip(cluster.machines, ZNODES, strict=False):
        script = f"addauth digest {user}:{passwords[name]}\ncreate -e {znode}/probe\nquit\n"
        said = cluster.try_on(machine, f"{CLIENT} -server {machine} 2>&1 || true", script).said
        if "Created" not in said and not re.search("Insufficient permission|Authentication is not valid", said):
            raise Failed(f"ZooKeeper on {machine} gave no answer: {said[-600:]}")
        accepted[f"{name} at {machine}"] = "Created" in said
    return accepted


def kill_and_finish(cluster: Cluster, playbook: str, seed: int, **variables: object) -> None:
    task, times, pause = draw_moment(playbook, seed)
    cluster.note(f"{playbook} is killed {pause} s after turn {times} of: {task}")
    cluster.scenario.cut(task, f"aurora.cluster.{playbook}", variables=variables, times=times, pause=pause)
    refused = cluster.try_play("site")
    if not refused.status or f"aurora.cluster.{playbook} has not finished" not in refused.said:
        raise Failed(f"site has not refused: {refused.said[-600:]}")
    commands = read_verdict(cluster.try_play("status")).commands
    if len(commands) != 1 or f"aurora.cluster.{playbook}" not in shlex.split(commands[0]):
        raise Failed(f"status advises {commands}")
    outcome = cluster.run(commands[0])
    if asked := re.search(r"-e\s+(aurora_cluster_confirm=[\w-]+)", outcome.said):
        outcome = cluster.run(f"{commands[0]} -e {asked[1]}")
    if outcome.status:
        raise Failed(f"`{commands[0]}` failed: {outcome.said[-600:]}")
    require(lambda: find_problem(cluster), "in the end")
    verdict = read_verdict(cluster.try_play("status"))
    if not (verdict.healthy and verdict.is_settled):
        raise Failed(f"status still has work: {verdict}")


def interrupt_rotate(cluster: Cluster, seed: int) -> None:
    old, tasks = read_passwords(cluster), workload.list_processes(cluster, cluster.machines)
    kill_and_finish(cluster, "rotate", seed)
    new = read_passwords(cluster)
    if accepted := [login for login, works in try_logins(cluster, old).items() if works]:
        raise Failed(f"old passwords still work: {accepted}")
    if rejected := [login for login, works in try_logins(cluster, new).items() if not works]:
        raise Failed(f"new passwords do not work: {rejected}")
    if new["executors"] != old["executors"] or not tasks <= workload.list_processes(cluster, cluster.machines):
        raise Failed("the password executors has changed, or tasks have ended")


def interrupt_restore(cluster: Cluster, seed: int) -> None:
    directory, client = cluster.scenario.state / "backups", cluster.clients[0]
    cluster.play("backup", backup_directory=str(directory))
    if (created := workload.submit(cluster, client, "job create", LATER, client)).status:
        raise Failed(f"no job can be created: {created.said[-300:]}")
    options = {"restore_over_tasks": True, "restore_start_unfinished": True, "aurora_cluster_confirm": "example"}
    kill_and_finish(cluster, "restore", seed, restore_from=str(max(directory.glob("example-*"))), **options)
    if LATER in cluster.run_on(client, "aurora job list example/www-data") or workload.find_lost_jobs(cluster):
        raise Failed("the jobs are not those of the backup")


def main() -> int:
    parser = argparse.ArgumentParser(prog="outages.interruptions", description=__doc__)
    parser.add_argument("moments", nargs="*", default=MOMENTS, help="a playbook and a seed, such as rotate:3")
    parser.add_argument("--keep", action="store_true", help="keep the machines for the next run")
    arguments = parser.parse_args()
    if unknown := [moment for moment in arguments.moments if not re.fullmatch(r"(rotate|restore):\d+", moment)]:
        parser.error(f"{unknown[0]} is no moment. Use one such as rotate:3")
    LOGS.mkdir(parents=True, exist_ok=True)
    (LOGS / "name.yml").write_text("all: {vars: {instances_local_cluster: interruptions}}\n")
    scenario = Scenario("interruptions", Path(__file__).with_name("inventory.yml"), LOGS / "name.yml")
    cluster = Cluster(scenario, scenario.state / "secrets", LOGS / "machines.log", MACHINES, MACHINES[:2], MACHINES[1:])
    try:
        cluster.play("provision")
        cluster.play("site")
        workload.start_jobs(cluster)
        for moment in arguments.moments:
            playbook, _colon, seed = moment.partition(":")
            cluster.log, began = LOGS / f"{playbook}-{seed}.log", time.monotonic()
            print(f"== {moment}: {draw_moment(playbook, int(seed))}, {cluster.log}", flush=True)
            require(lambda: find_problem(cluster), "before the run")
            {"rotate": interrupt_rotate, "restore": interrupt_restore}[playbook](cluster, int(seed))
            print(f"passed after {time.monotonic() - began:.0f} s", flush=True)
    finally:
        if not arguments.keep:
            cluster.play("destroy")
    return 0


if __name__ == "__main__":
    sys.exit(main())
