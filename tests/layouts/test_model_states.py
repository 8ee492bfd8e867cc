# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks and the role do what the model of tests/support/ensembles says. The daemons are simulated."""

from __future__ import annotations

import base64
import json
import re

import pytest
from ensembles import runs, truth
from ensembles.facts import pack_log
from layouts.cluster import CRASH
from layouts.inventories import Layout
from layouts.runs import CONFIRM, Run

pytestmark = [
    pytest.mark.beyond_core,
    pytest.mark.xdist_group("model states"),
    pytest.mark.parametrize("cluster", [Layout("only ZooKeeper")], indirect=True, ids=str),
]
HOSTS = {"a": "zk1", "b": "zk2", "c": "zk3"}
DATA, NOTES = "/var/lib/zookeeper/version-2", "/run/layouts/cluster"
STOP = "systemctl stop zookeeper"
GAP = f"echo {base64.b64encode(pack_log((50, 1))).decode()} | base64 -d >{DATA}/log.32"  # the snapshot is number 1
SCRIPTS = {
    "runs": ":",
    "stopped": STOP,
    "emptied": f"{STOP}; rm -r {DATA}",
    "hangs": f"touch {NOTES}/hangs=$(uname -n)",
    "gap": f"{STOP}; {GAP}",
    "runs-gap": GAP,
}
SHOW = "echo $(uname -n) $(systemctl is-active zookeeper) $(systemctl show --property=MainPID zookeeper)"


def play_own(cluster, *options, **content):
    playbook = cluster.home / "own.yml"
    playbook.write_text(json.dumps([{"hosts": "zookeeper", "gather_facts": False, **content}]))
    return cluster.machines.play(cluster.inventory, playbook, *options)


def list_processes(cluster, script=":", **variables):
    done = play_own(cluster, "-v", vars=variables, tasks=[{"shell": f"{script}; {SHOW}"}])
    assert done.returncode == 0, done.stdout
    return dict(re.findall(r"(zk\d) active [^\"]*?MainPID=(\d+)", done.stdout))


def bring_into(cluster, kinds):
    if not (cluster.home / "deployed").exists():
        assert cluster.play("zookeeper", Run("")).returncode == 0
        list_processes(cluster, f"touch {NOTES}/quorum=2; cp -a $(find /etc -name zoo.cfg) /root/zoo.cfg")
        (cluster.home / "deployed").touch()
    reset = f"rm -f {DATA}/log.* {DATA}/../initialize; cp -a /root/zoo.cfg $(find /etc -name zoo.cfg); systemctl restart zookeeper"
    script = f"{reset}; {{{{ scripts[inventory_hostname] }}}}; chown -R zookeeper: {DATA}"
    return list_processes(cluster, script, scripts=dict(zip(HOSTS.values(), map(SCRIPTS.get, kinds), strict=False)))


def long(*case):
    return pytest.param(*case, marks=pytest.mark.operation)


@pytest.mark.parametrize(
    ("kinds", "changed", "verb", "named"),
    [
        ("runs runs gap", True, "role", ""),
        ("runs stopped gap", True, "role", ""),
        long("runs runs gap", True, "site", ""),
        long("runs runs gap", False, "role", ""),
        long("runs runs gap", True, "reinit", "c"),
        long("runs stopped gap", True, "site", ""),
        long("runs runs runs", True, "role", ""),
        long("runs hangs emptied", False, "site", ""),
        long("stopped hangs emptied", True, "role", ""),
        long("runs-gap stopped stopped", True, "site", ""),
        long("runs stopped stopped", False, "restart", ""),
        long("stopped emptied emptied", False, "restore", "a"),
    ],
)
def test_a_run_ends_as_in_the_model(cluster, kinds, changed, verb, named):
    model = runs.run(truth.make_world(truth.ZOOKEEPER, *kinds.split(), changed=changed), verb, named)
    before = bring_into(cluster, kinds.split())
    options = ["-e", "zookeeper_tick_time=2500"] if changed else []
    if verb == "role":
        done = play_own(cluster, *options, roles=["aurora.cluster.zookeeper"])
    elif verb == "reinit":
        done = cluster.play(
            "restart", Run(f"-e restart_components=zookeeper -e restart_reinit={HOSTS[named]}"), *options
        )
    else:
        done = cluster.play(verb, Run(f"-e restore_from={HOSTS[named]} {CONFIRM}" if named else ""), *options)
    said, after = done.stdout + done.stderr, list_processes(cluster)
    outcome = "succeeds" if not done.returncode else "refused" if "Nothing has been changed" in said else "fails"
    assert (outcome, CRASH.findall(said)) == (model.outcome, []), said[-6000:]
    for letter, host in HOSTS.items():
        ran = [world.named[letter].unit != "down" for world in model.way]
        assert (host in after, host in after and after[host] == before.get(host)) == (ran[-1], all(ran)), host


@pytest.mark.operation
@pytest.mark.parametrize(("entry", "kind"), [("service", "gap"), ("restart", "runs-gap")])
def test_an_entry_point_without_a_plan_leaves_only_the_server_with_a_gap_alone(cluster, entry, kind):
    before = bring_into(cluster, ["runs", "stopped", kind])
    done = play_own(cluster, tasks=[{"include_role": {"name": "aurora.cluster.zookeeper", "tasks_from": entry}}])
    after = list_processes(cluster)
    assert "zookeeper on zk3: would start without some of its data" in done.stdout
    assert ("zk2" in after, after.get("zk3")) == (True, before.get("zk3"))


@pytest.mark.operation
@pytest.mark.parametrize(("moment", "starts"), [(1, True), (2, False)])
@pytest.mark.parametrize("with_plan", [True, False])
def test_a_limited_run_starts_only_a_server_with_the_history_of_the_others(cluster, moment, starts, with_plan):
    bring_into(cluster, ["runs", "runs", "stopped"])
    moments = {"zk1": 1, "zk2": 1, "zk3": moment}
    logs = {host: base64.b64encode(pack_log((2, time))).decode() for host, time in moments.items()}
    script = f"echo {{{{ logs[inventory_hostname] }}}} | base64 -d >{DATA}/log.2; chown -R zookeeper: {DATA}"
    list_processes(cluster, script, logs=logs)
    service = [{"include_role": {"name": "aurora.cluster.zookeeper", "tasks_from": "service"}}]
    done = (
        cluster.play("zookeeper", Run("--limit zk3")) if with_plan else play_own(cluster, "--limit=zk3", tasks=service)
    )
    assert ("has another history" in done.stdout + done.stderr) != starts
    assert (done.returncode == 0, "zk3" in list_processes(cluster)) == (starts, starts)
