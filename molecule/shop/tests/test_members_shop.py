# SPDX-License-Identifier: GPL-3.0-or-later
"""The shop's code, data and logs, with the checks of the scenario default, and PostgreSQL. The tests build on each other."""

from __future__ import annotations

import contextlib
import http.client
import json
import re
import shlex
import threading
from collections import Counter

import pytest
import test_shop as shop
from conftest import CLUSTER, PROJECT
from scenario import ROOT
from test_shop import _clients, _files_restored, _orders_last, run  # noqa: F401 - fixtures  # pylint: disable=unused-import

POSTGRES = "example/shop/prod/postgres"
EXAMPLES = re.findall(r"```python\n(.*?)```", (ROOT / "docs/job-reference.md").read_text(), re.DOTALL)
[SCRIPT] = [example for example in EXAMPLES if "initdb" in example]
JOB = """
task = Task(processes=[Process(name="postgres", cmdline=script)], resources=Resources(cpu=0.5, ram=384 * MB, disk=16 * MB))
jobs = [Service(cluster="example", role="shop", environment="prod", task=task, constraints={"host": "mesos-slave1"})]
"""


def ask_postgres(statements: str) -> str:
    shop.wait_until_running(POSTGRES, 1)
    [job] = json.loads(run(f"aurora job status --write-json {POSTGRES}"))
    [task] = job["active"]
    port = task["assignedTask"]["assignedPorts"]["sql"]
    return CLUSTER.machine("mesos-slave1").check_output(f"""
        export PGHOST=mesos-slave1 PGPORT={port} PGUSER=shop PGPASSWORD=only-for-this-scenario PGDATABASE=postgres
        timeout 300 sh -c 'until pg_isready --quiet; do sleep 2; done'
        psql --quiet --no-align --tuples-only --command {shlex.quote(statements)}
    """)


def test_a_member_talks_to_the_upstream_scheduler_over_tls():
    scheduler = "/proc/$(systemctl show --value --property MainPID aurora-scheduler)"
    assert CLUSTER.machine("devtools1").check_output(f"cat {scheduler}/comm") == "java"
    assert "https://devtools1:8443" in run("aurora-admin get_scheduler example")
    assert "ann" in run("aurora job killall example/www-data/prod/hello_web", succeeds=False)


test_the_shop_starts_and_takes_an_order = shop.test_the_shop_starts_and_takes_an_order
test_a_good_release = shop.test_a_good_release
test_a_failed_migration_leaves_the_old_version_serving = shop.test_a_failed_migration_leaves_the_old_version_serving
test_each_instance_logs_ten_times_its_disk = shop.test_each_instance_logs_ten_times_its_disk
test_orders_outlast_a_restart_of_redis = shop.test_orders_outlast_a_restart_of_redis


@contextlib.contextmanager
def order_from(host: str, port: int):
    """Send orders until the block ends, and count the answers by their status. 0 stands for no answer."""
    statuses, over = Counter(), threading.Event()

    def send() -> None:
        while not over.wait(0.1):
            with contextlib.closing(http.client.HTTPConnection(CLUSTER.addresses[host], port, 30)) as connection:
                statuses[shop.ask(connection, "POST", "/orders")[0]] += 1

    client = threading.Thread(target=send)
    client.start()
    try:
        yield statuses
    finally:
        over.set()
        client.join()
        print(f"{host}: {dict(statuses)}")


def test_the_balancer_of_an_agent_has_only_the_route_and_its_status_page():
    agent = CLUSTER.machine("mesos-slave2")
    sockets = agent.check_output("ss --no-header --listening --tcp --numeric --processes | grep haproxy")
    status = f"{CLUSTER.addresses['mesos-slave2']}:8190"
    assert {line.split()[3] for line in sockets.splitlines()} == {"127.0.0.100:6379", status}
    for unit in ("mesos-agent.service", "mesos.slice"):
        assert "cluster-balancer.service" in agent.check_output(f"systemctl show --property=After {unit}")


def test_no_request_to_redis_is_lost_while_the_other_machines_reboot(play):
    def read_boots() -> set[str]:
        return {CLUSTER.machine(host).check_output("cat /proc/sys/kernel/random/boot_id") for host in rebooted}

    rebooted = ["mesos-slave2", "devtools1"]
    boots, before = read_boots(), shop.count_orders()
    [job] = json.loads(CLUSTER.machine("devtools1").check_output(f"aurora job status --write-json {shop.WEB}"))
    ports = {task["assignedTask"]["slaveHost"]: task["assignedTask"]["assignedPorts"]["http"] for task in job["active"]}
    # A client of the route's address on devtools1, which the plan must name.
    CLUSTER.machine("mesos-slave1").check_output("systemd-run bash -c 'exec 3<>/dev/tcp/devtools1/6379; read <&3'")
    with order_from("mesos-slave1", ports["mesos-slave1"]) as direct, order_from("devtools1", 80) as routed:
        said = play(
            "update_machines",
            update_machines_only=",".join(rebooted),
            update_machines_reboot="always",
            update_machines_outage="true",
            mesos_slave_drain_overload="true",
        )
        assert len(shop.read_pages("/")) == 2  # so count_orders also asks the instance on the rebooted agent
    assert not boots & read_boots()
    assert f"lose these TCP routes: redis (from {CLUSTER.addresses['mesos-slave1']})" in said
    assert direct.keys() == {200}
    assert routed.keys() == {200, 0}  # the only public balancer was away
    assert 0 <= shop.count_orders() - before - direct[200] - routed[200] <= routed[0]


def test_rows_outlast_a_restart_of_postgresql():
    CLUSTER.machine("mesos-slave1").check_output("apt-get install --quiet --yes --no-install-recommends postgresql")
    run(f"printf %s {shlex.quote(SCRIPT + JOB)} >~/postgres.aurora; aurora job create {POSTGRES} ~/postgres.aurora")
    ask_postgres("create table orders as select generate_series(1, 100)")
    before = shop.list_running(POSTGRES)
    run(f"aurora job restart --watch-secs=5 {POSTGRES}")
    assert shop.list_running(POSTGRES).keys() - before.keys()
    assert ask_postgres("select count(*) from orders") == "100"


@pytest.mark.usefixtures("_orders_last")
def test_orders_and_rows_outlast_a_drain_of_their_agent(play):
    ask_postgres("insert into orders values (101)")
    try:
        said = play("drain", machines="mesos-slave1")
        assert re.search("wait until it returns: shop/prod/postgres(,| and) shop/prod/redis", said)
        assert shop.list_running(shop.REDIS) == shop.list_running(POSTGRES) == {}
    finally:
        play("undrain", machines="mesos-slave1")
    assert ask_postgres("select count(*) from orders") == "101"
    shop.wait_until_running(shop.REDIS, 1)
    shop.wait_until_running(shop.WEB, 2)
    run(f"aurora job killall {POSTGRES}")


test_a_release_that_fits_on_no_agent = shop.test_a_release_that_fits_on_no_agent
test_a_release_that_breaks_after_its_first_checks = shop.test_a_release_that_breaks_after_its_first_checks
test_status_names_the_route_of_redis = shop.test_status_names_the_route_of_redis


def test_the_shop_and_its_routes_are_removed():
    shop.test_the_shop_is_removed()
    (PROJECT / "group_vars/all/shop.yml").unlink()
    shop.test_the_routes_are_removed()
