# SPDX-License-Identifier: GPL-3.0-or-later
"""A failed run does not block the next, and a run can wait for the lock."""

from __future__ import annotations

import json
import re
import shlex
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from layouts.cluster import crashes
from layouts.interruptions import GIVE_DATA, check_refusal, check_success, run_printed
from layouts.inventories import Layout
from layouts.runs import Run

pytestmark = [pytest.mark.operation, pytest.mark.xdist_group("lock")]
three_servers = pytest.mark.parametrize("cluster", [Layout("only ZooKeeper")], indirect=True, ids=str)
LOCK = "/run/aurora-cluster/lock"
# As 2.0.0 wrote it.
OTHER = {
    "id": "runner-7-1234",
    "who": "ci@runner",
    "computer": "another one",
    "pid": 7,
    "started": "1234",
    "playbook": "aurora.cluster.site",
    "since": "2026-12-17 06:00:00+00:00",
}
WAIT = "-e aurora_cluster_lock_timeout=600"
# Ansible takes the status 255 of ssh for a lost connection.
PYTHON = """#!/bin/sh
module=$(cat)
case "$module" in *"modules.{module}'"*) exit {status} ;; esac
printf '%s\\n' "$module" | exec /usr/bin/python3
"""


def write_locks(cluster, run, hosts=None):
    text = shlex.quote(json.dumps(run) if run else "")
    for host in hosts or cluster.addresses:
        cluster.run_command(host, f"mkdir -p /run/aurora-cluster; printf %s {text} >{LOCK}")


def find_holders(cluster):
    notes = {host: cluster.run_command(host, f"cat {LOCK} 2>&-; :") for host in cluster.addresses}
    return {host: json.loads(note)["id"] for host, note in notes.items() if note}


def play_broken(cluster, playbook, hosts, module, status=1, options=""):
    for host in cluster.addresses:
        script = PYTHON.format(module=module if host in hosts else "none", status=status)
        cluster.run_command(host, f"printf %s {shlex.quote(script)} >/etc/python; chmod +x /etc/python")
    done = cluster.play(playbook, Run(f"-e ansible_python_interpreter=/etc/python {options}"))
    assert done.returncode != 0, done.stdout[-3000:]
    return done.stdout


@pytest.fixture
def servers(cluster):
    write_locks(cluster, None)
    if not hasattr(cluster, "is_deployed"):
        check_success(cluster.play("zookeeper", Run()))
        cluster.is_deployed = True
    return cluster


@three_servers
@pytest.mark.parametrize("hosts", [["zk2"], ["zk1", "zk2", "zk3"]], ids=["one", "all"])
def test_a_failed_installation_releases_it(cluster, hosts):
    said = play_broken(cluster, "zookeeper", hosts, "deb_packages")
    assert "Acquire the cluster lock" in said
    assert find_holders(cluster) == {}


@three_servers
def test_a_waiting_run_without_work_releases_it(servers):
    assert "(item=zk3)" in check_success(servers.play("zookeeper", Run(WAIT))).partition("Gather facts")[0]
    assert find_holders(servers) == {}


@three_servers
@pytest.mark.parametrize("options", ["-e zookeeper_tick_time=soon", "-e zookeeper_data_dir=/srv/other"])
def test_a_refusal_releases_the_lock_of_a_waiting_run(servers, options):
    check_refusal(servers.play("zookeeper", Run(f"{WAIT} {options}")), "Nothing has been changed")
    assert find_holders(servers) == {}


@three_servers
@pytest.mark.parametrize(("module", "options"), [("machine_info", "--limit zk3"), ("component_facts", "")])
def test_a_failed_inspection_releases_the_lock_of_a_waiting_run(servers, module, options):
    play_broken(servers, "zookeeper", ["zk3"], module, options=f"{WAIT} {options}")
    assert find_holders(servers) == {}


@three_servers
@pytest.mark.parametrize("playbook", ["balancer_absent", "monitoring_absent"])
def test_a_failed_inspection_releases_the_lock_of_a_waiting_removal(cluster, playbook):
    write_locks(cluster, None)
    play_broken(cluster, playbook, ["zk3"], "component_facts", options=f"{WAIT} --limit zk3")
    assert find_holders(cluster) == {}


@three_servers
def test_a_wait_ends_and_leaves_only_the_other_lock(servers):
    write_locks(servers, OTHER, ["zk2"])
    done = servers.play("zookeeper", Run("-e aurora_cluster_lock_timeout=1"))
    check_refusal(done, "ci@runner has been changing this cluster")
    assert "Gather facts" not in done.stdout
    assert find_holders(servers) == {"zk2": OTHER["id"]}


@three_servers
def test_the_printed_command_takes_over_only_that_lock(servers):
    write_locks(servers, OTHER)
    servers.run_command("zk3", f"systemctl stop zookeeper; {GIVE_DATA}")
    done = servers.play("zookeeper", Run())
    check_refusal(done, "If that run has ended")
    command = re.search(r"Run: (.*take_over_from=[\w-]+)", done.stdout)[1]
    write_locks(servers, {**OTHER, "id": "later"})
    check_refusal(run_printed(servers, command), "take_over_from=later")
    assert set(find_holders(servers).values()) == {"later"}
    write_locks(servers, OTHER)
    check_success(run_printed(servers, command))
    assert find_holders(servers) == {}


@three_servers
def test_two_waiting_runs_plan_one_after_the_other(servers):
    write_locks(servers, OTHER, ["zk3"])
    with ThreadPoolExecutor() as pool:
        runs = [pool.submit(servers.play, "zookeeper", Run(WAIT)) for _run in range(2)]
        while "zk2" not in find_holders(servers):
            assert not any(run.done() for run in runs), [run.result().stdout for run in runs]
            time.sleep(0.5)
        servers.run_command("zk3", f"systemctl stop zookeeper; {GIVE_DATA}")
        write_locks(servers, None, ["zk3"])
        said = [check_success(run.result()) for run in runs]
    assert sorted(bool(re.search(r"zookeeper +zk3 +start", text)) for text in said) == [False, True]
    assert find_holders(servers) == {}


@three_servers
def test_a_failed_final_check_releases_it(servers):
    servers.run_command("zk3", f"systemctl stop zookeeper; {GIVE_DATA}")
    said = play_broken(servers, "zookeeper", ["zk2"], "component_units")
    assert "fatal: [zk2]" in said.partition("Wait until every unit runs")[2]
    assert find_holders(servers) == {}


@three_servers
def test_a_failed_rollout_releases_it(servers):
    said = play_broken(
        servers, "zookeeper", servers.addresses, "systemd_service", options="-e zookeeper_tick_time=3000"
    )
    assert "The remaining members were not changed" in said
    assert find_holders(servers) == {}


@three_servers
def test_it_stays_while_an_unreachable_machine_may_still_change(servers):
    play_broken(servers, "zookeeper", servers.addresses, "systemd_service", 255, "-e zookeeper_tick_time=4000")
    assert list(find_holders(servers)) == list(servers.addresses)


@three_servers
def test_it_stays_if_one_member_fails_while_another_becomes_unreachable(servers):
    for host, status in {"zk1": 1, "zk2": 255, "zk3": 1}.items():
        script = shlex.quote(PYTHON.format(module="component_service", status=status))
        servers.run_command(host, f"printf %s {script} >/etc/python; chmod +x /etc/python")
        servers.run_command(host, f"systemctl stop zookeeper; {GIVE_DATA}")
    done = servers.play("zookeeper", Run("-e ansible_python_interpreter=/etc/python"))
    assert ("UNREACHABLE" in done.stdout, "failed to update" in done.stdout) == (True, True), done.stdout[-3000:]
    assert list(find_holders(servers)) == list(servers.addresses)


@pytest.mark.parametrize("cluster", [Layout("one machine", security="tls")], indirect=True, ids=str)
def test_a_failed_rotation_releases_it_and_still_stops_site(cluster):
    check_success(cluster.play("site", Run()))
    said = play_broken(cluster, "rotate", ["one"], "component_health")
    assert ("failed to update" in said, find_holders(cluster)) == (True, {})
    done = cluster.play("site", Run(WAIT))
    check_refusal(done, "aurora.cluster.rotate has not finished")
    assert (crashes(done.stdout), find_holders(cluster)) == ([], {})


@pytest.mark.parametrize("cluster", [Layout("three of each")], indirect=True, ids=str)
def test_a_failed_write_of_the_routes_releases_it(cluster):
    check_success(cluster.play("site", Run()))
    routes = '{"cluster_balancer_routes":{"blog.example.org":"www-data/prod/blog"}}'
    said = play_broken(cluster, "mesos_slave", ["two"], "component_files", options=f"-e {routes}")
    assert "fatal: [two]" in said.partition("PLAY [Write the agents' routes")[2]
    assert find_holders(cluster) == {}
