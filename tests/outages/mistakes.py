# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that a person or another program makes on a sound machine. No seed draws them."""

from __future__ import annotations

import contextlib
import json
import threading

from outages import machines, truth, workload
from outages.cluster import LONGEST_RUN, Failed, require
from outages.faults import STATE, Fault
from outages.machines import DISK

EXECUTOR = "/usr/share/aurora/bin/thermos_executor.pex"
WORK_DIRECTORY = f"{DISK}/agent"


class TornDown(Fault):
    """The leading master ends all tasks, and refuses the framework from then on."""

    causes, daemons = ("has removed Aurora's framework",), ("mesos_master",)
    alerts, cluster_alert = "", "AuroraFrameworkInactive"

    def list_harmed(self, daemon: str) -> list[str]:
        return self.cluster.machines if daemon == "aurora_scheduler" else []

    def begin(self) -> None:
        cluster = self.cluster
        self.machine = truth.find_leader(cluster, "mesos_master")
        [framework] = json.loads(truth.fetch(cluster, self.machine, 5050, "/frameworks")[1])["frameworks"]
        status, answer = truth.fetch(cluster, self.machine, 5050, "/teardown", f"frameworkId={framework['id']}")
        if status != 200:
            raise Failed(f"the teardown ended with status {status}: {answer!r}")
        require(lambda: "tasks run" if workload.list_processes(cluster, cluster.machines) else "", "after the teardown")


class BadAgent(Fault):
    """The agent serves, and its tasks must go on. A new service keeps failing there. No alert knows the machine."""

    alerts = ""
    script: str

    def list_harmed(self, daemon: str) -> list[str]:
        return []

    def begin(self) -> None:
        self.run(self.script)
        self.job = workload.start_failing_service(self.cluster, self.machine)

    def clean_up(self) -> None:
        self.run(f"aurora job killall --no-batching {workload.PREFIX}{self.job}")


class NoExecutor(BadAgent):
    causes, script = (EXECUTOR,), f"mv {EXECUTOR} /root/"


class Noexec(BadAgent):
    causes = ("is mounted noexec",)
    script = f"mount --bind {WORK_DIRECTORY} {WORK_DIRECTORY}; mount -o remount,bind,noexec {WORK_DIRECTORY}"


class EditedResources(Fault):
    causes, daemons = ("cannot start with the edited resources",), ("mesos_slave",)

    def begin(self) -> None:
        edit = r'/^MESOS_RESOURCES=/s/("?)$/;ports:[20000-31500]\1/'
        self.run(f"sed -Ei '{edit}' /etc/default/mesos-agent-cluster; systemctl restart --no-block mesos-agent")


class TakenPort(Fault):
    causes = ("port 80 (cluster_balancer_port) is already in use by python3",)

    def list_harmed(self, daemon: str) -> list[str]:
        return [self.machine] if daemon == "cluster_balancer" else []

    def begin(self) -> None:
        # The other program answers 404, so that the test cannot take it for the route.
        self.run("systemctl stop cluster-balancer; systemd-run --collect python3 -m http.server -d /nonexistent 80")
        self.run("until ss -Hltnp sport 80 | grep python3; do sleep 1; done")
        self.run("systemctl start --no-block cluster-balancer")


class RootOwned(Fault):
    causes, daemons = ("does not own its data",), ("zookeeper",)

    def begin(self) -> None:
        self.run(f"systemctl stop zookeeper; chown -R root:root {STATE['zookeeper']}")
        self.run("systemctl start --no-block zookeeper")


class RewrittenHosts(Fault):
    """As cloud-init does it. After the reboot, the daemons listen on loopback."""

    causes, isolates = ("the hosts file lacks",), True

    def begin(self) -> None:
        self.run(rf"printf '127.0.1.1 {self.machine}\n127.0.0.1 localhost\n' >/etc/hosts")
        machines.reboot(self.cluster, self.machine)


class StalledDisk(Fault):
    """As a network volume does it. Which daemons still answer depends on their next write, so no alert is due.

    The machine is not isolated. ZooKeeper's leader keeps leading there, because two followers are enough to store a write.
    """

    causes, alerts = ("so its state is unknown",), ""

    def begin(self) -> None:
        machines.freeze_disk(self.cluster, self.machine, LONGEST_RUN)

    def end(self) -> None:
        machines.thaw_disk(self.cluster, self.machine)


class HangingRequests(Fault):
    """The instances pass their check, and answer none of the clients' requests: these ask for a named pipe without a writer."""

    causes, lasts = (), False
    alerts, cluster_alert = "", "RouteFailsRequests"

    def list_harmed(self, daemon: str) -> list[str]:
        return []

    def run_in_sandboxes(self, script: str) -> None:
        for process in workload.list_processes(self.cluster, self.cluster.machines):
            if "web" in process.instance:
                self.cluster.run_on(process.machine, f"cd /proc/{process.pid}/cwd; {script}")

    def send_requests(self) -> None:
        while not self.ended.is_set():
            for balancer in self.cluster.balancers:
                with contextlib.suppress(*truth.NO_ANSWER):  # like most clients, it gives up before the balancer
                    truth.fetch(self.cluster, balancer, 80, "/hang")

    def begin(self) -> None:
        self.ended = threading.Event()
        self.run_in_sandboxes("mkfifo hang")
        threading.Thread(target=self.send_requests, daemon=True).start()

    def end(self) -> None:
        self.ended.set()
        self.run_in_sandboxes("exec 3<>hang; rm hang")  # a writer releases the waiting requests


MISTAKES: dict[str, type[Fault]] = {
    "no-executor": NoExecutor,
    "noexec": Noexec,
    "torn-down": TornDown,
    "edited-resources": EditedResources,
    "taken-port": TakenPort,
    "root-owned": RootOwned,
    "rewritten-hosts": RewrittenHosts,
    "stalled-disk": StalledDisk,
    "hanging-requests": HangingRequests,
}
