# SPDX-License-Identifier: GPL-3.0-or-later
"""With one of three members down, the leader crashes and starts again. The roles' programs run as in the units."""

import json
import signal
import subprocess
import urllib.request

import pytest
from conftest import REPO, free_port, get, started, until

ADDRESSES = ["127.0.0.11", "127.0.0.12", "127.0.0.13"]


@pytest.fixture(scope="module")
def daemons(installed):
    with started(installed) as found:
        yield found


def withdraw(daemons, program, *words, **environment):
    environment["PYTHONPATH"] = f"{REPO}/roles/_common/files:{REPO}/plugins/module_utils/_look"
    command = ["/usr/bin/python3", "-B", REPO / program, "ended", daemons.base / "no-record", *words]
    # In its own namespace, the program sees no second scheduler, as on a machine.
    alone = ["unshare", "--pid", "--fork", "--mount-proc"]
    subprocess.run([*alone, *command], env=environment, check=True)


def test_a_master_serves_again(daemons):
    ports = {ip: free_port(ip) for ip in ADDRESSES}

    def describe(ip):
        flags = {"ZK": f"zk://{daemons.zk}/three", "IP": ip, "HOSTNAME": ip, "PORT": ports[ip], "QUORUM": 2}
        return {f"MESOS_{name}": str(value) for name, value in flags.items()}

    def start(ip):
        daemons.spawn(
            ip, daemons.base / "mesos/usr/sbin/mesos-master", f"--work_dir={daemons.base}/{ip}", **describe(ip)
        )

    def crash(ip):
        daemons.stop(ip, signal.SIGKILL)
        withdraw(daemons, "roles/mesos_master/files/withdraw.py", **describe(ip))

    def read_metrics(ip):
        """A starting master may never answer a request, so the next attempt must come soon."""
        with urllib.request.urlopen(f"http://{ip}:{ports[ip]}/metrics/snapshot", timeout=5) as answer:
            return json.load(answer)

    def select(metric):
        running = [ip for ip in ADDRESSES if ip in daemons.processes]
        return [ip for ip in running if read_metrics(ip).get(metric)]

    for ip in ADDRESSES:
        start(ip)
    until("all replicas vote", lambda: select("registrar/log/recovered") == ADDRESSES, 200)
    [leader] = until("a master serves", lambda: select("registrar/state_store_ms"))
    down, survivor = (ip for ip in ADDRESSES if ip != leader)
    crash(down)
    crash(leader)
    until("the survivor is elected", lambda: select("master/elected"))
    start(leader)
    # A leader that has asked a dead replica gives up after a minute.
    assert until("a master serves again", lambda: select("registrar/state_store_ms"), 70) == [survivor]


def test_a_scheduler_serves_again(daemons):
    def start(ip):
        urls[ip] = daemons.start_scheduler(f"scheduler-{ip}", ip, native_log_quorum_size=2, zk_session_timeout="10secs")

    def crash(ip):
        flags = [word for word in daemons.processes[f"scheduler-{ip}"].args if "=" in word]
        daemons.stop(f"scheduler-{ip}", signal.SIGKILL)
        withdraw(daemons, "roles/aurora_scheduler/files/withdraw_scheduler.py", *flags)
        del urls[ip]

    def list_leaders():
        return [ip for ip, url in urls.items() if get(f"{url}/leaderhealth")[0] == 200]

    urls = {}
    for ip in ADDRESSES:
        start(ip)
    [leader] = until("a scheduler leads", list_leaders, 200)
    down, survivor = (ip for ip in ADDRESSES if ip != leader)
    crash(down)
    crash(leader)
    start(leader)
    assert until("a scheduler leads again", list_leaders, 200) == [survivor]
    until("it answers a client", lambda: daemons.aurora("job", "list", "example")[0] == 0)
