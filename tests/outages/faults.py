# SPDX-License-Identifier: GPL-3.0-or-later
"""The kinds of fault: how each begins, how its outside cause ends, and what `status` must report."""

from __future__ import annotations

import random
import shlex
from dataclasses import dataclass
from typing import ClassVar

from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import drill

from outages import machines, settings
from outages.certificates import expire_certificates
from outages.cluster import ENSEMBLES, LONGEST_RUN, UNITS, Cluster
from outages.machines import DISK

STATE = {
    "zookeeper": f"{DISK}/zookeeper/version-2",
    "mesos_master": f"{DISK}/master/replicated_log",
    "aurora_scheduler": f"{DISK}/scheduler/db",  # only the upstream scheduler has one
}
TITLES = {
    "zookeeper": "the ZooKeeper server",
    "mesos_master": "the Mesos master",
    "aurora_scheduler": "the Aurora scheduler",
    "mesos_slave": "the Mesos agent",
}
STEPS = ("Write the configuration and systemd units for", "Enable and start")


@dataclass
class Fault:
    cluster: Cluster
    daemon: str
    machine: str
    chance: random.Random

    causes: ClassVar[tuple[str, ...]]  # `status` must say one of these
    alerts: ClassVar[str] = "."  # a pattern for the names of the alerts that fit; "" if none can name the machine
    cluster_alert: ClassVar[str] = ""  # an alert about the whole cluster, which must fire and end
    daemons: ClassVar[tuple[str, ...]] = ()  # to draw from; without any, the whole machine is hit
    lasts: ClassVar[bool] = True  # whether the cluster cannot be healthy until somebody acts
    isolates: ClassVar[bool] = False  # whether the machine takes no part in the cluster
    destroys: ClassVar[bool] = False  # two such faults could destroy the last copy of the state

    @property
    def is_outside(self) -> bool:
        """Whether the test ends the cause. No run of the collection can."""
        return type(self).end is not Fault.end

    def list_machines(self) -> list[str]:
        """Return the machines at fault."""
        return [self.machine]

    def list_harmed(self, daemon: str) -> list[str]:
        """Return the machines on which a daemon need not work."""
        return self.list_machines() if self.daemon in (daemon, "") else []

    def begin(self) -> None:
        raise NotImplementedError

    def end(self) -> None:
        """Take the outside cause away. What is left is the collection's work."""

    def clean_up(self) -> None:
        """Remove the test's own additions from the healed cluster."""

    def run(self, script: str) -> None:
        self.cluster.run_on(self.machine, script)

    def send_signal(self, name: str) -> None:
        """Signal the daemon, unless the round's other fault has ended it."""
        unit = UNITS[self.daemon]
        self.run(f"{shlex.join(drill.signal_daemon(unit, name))} || ! systemctl is-active {unit}")

    def list_peers(self) -> list[str]:
        return [name for name in self.cluster.machines if name != self.machine]


class KilledRun(Fault):
    causes, daemons, lasts = ("unfinished", "is stopped"), tuple(UNITS), False

    def list_machines(self) -> list[str]:
        return self.cluster.machines

    def list_harmed(self, daemon: str) -> list[str]:
        return []

    def begin(self) -> None:
        self.kill_site(self.chance.randint(1, 3), self.chance.choice(STEPS), self.chance.uniform(0, 3))

    def kill_site(self, turn: int, step: str, pause: float) -> None:
        settings.change_setting(self.cluster, self.daemon)
        task = f"{step} {TITLES[self.daemon]}"
        self.cluster.note(f"site is killed {pause:.1f} s after turn {turn} of: {task}")
        self.cluster.scenario.cut(task, "aurora.cluster.site", times=turn, pause=pause)


class KilledFirstRun(KilledRun):
    """It begins on new machines."""

    causes, lasts = ("unfinished", "is not installed", "is stopped"), True
    daemons = ("zookeeper", "aurora_scheduler", "mesos_slave", "mesos_master")

    def list_machines(self) -> list[str]:
        # The agents' balancers start before the agents, so only monitoring is missing after the schedulers' start.
        return list(self.cluster.monitors) if self.daemon == "aurora_scheduler" else self.cluster.machines

    def list_harmed(self, daemon: str) -> list[str]:
        return self.cluster.machines

    def begin(self) -> None:
        if self.daemon == "aurora_scheduler":  # the schedulers start, and their znode gets no ACL for the executors
            self.kill_site(1, "Wait until", 0)
        else:
            self.kill_site(1, self.chance.choice(STEPS), self.chance.uniform(0, 3))


class Expired(Fault):
    causes, alerts = ("expired",), "CertificateHasExpired"

    def list_machines(self) -> list[str]:
        return self.cluster.machines

    def list_harmed(self, daemon: str) -> list[str]:
        # ZooKeeper's servers keep their connections, and tasks need none.
        return self.cluster.machines if daemon in ("mesos_master", "aurora_scheduler") else []

    def begin(self) -> None:
        expire_certificates(self.cluster)


class Damaged(Fault):
    causes, daemons, destroys = ("cannot read its state",), ENSEMBLES, True

    def begin(self) -> None:
        damage = "truncate --size=8 log.*" if self.daemon == "zookeeper" else "truncate --size=0 CURRENT"
        unit = UNITS[self.daemon]
        self.run(f"systemctl stop {unit}; cd {STATE[self.daemon]}; {damage}; systemctl start --no-block {unit}")


class LostMajority(Fault):
    """The machine is the survivor. Without a daemon, all ensembles lose their state."""

    causes, daemons, destroys = ("has lost its state",), (*ENSEMBLES, ""), True

    def list_machines(self) -> list[str]:
        return self.list_peers()

    def list_harmed(self, daemon: str) -> list[str]:
        return super().list_harmed(daemon) if daemon in ENSEMBLES else []

    def begin(self) -> None:
        daemons = [self.daemon] if self.daemon else ENSEMBLES
        units, files = " ".join(UNITS[name] for name in daemons), " ".join(f"{STATE[name]}/*" for name in daemons)
        for script in (f"systemctl stop {units}; rm -rf {files}", f"systemctl start --no-block {units}"):
            for machine in self.list_peers():
                self.cluster.run_on(machine, script)


class Stopped(Fault):
    causes, daemons = ("is stopped",), tuple(UNITS)

    def begin(self) -> None:
        self.run(f"systemctl stop {UNITS[self.daemon]}")


class FullDisk(Fault):
    causes, alerts = ("disk is full",), "DiskIsFull"

    def begin(self) -> None:
        # The writer goes on, so that it also takes the space that a daemon frees.
        fill = f"while :; do dd if=/dev/zero bs=4k >>{DISK}/filler 2>/dev/null; sleep 2; done"
        self.run(f"mountpoint {DISK}; fallocate --length 1G {DISK}/filler || true")
        self.run(f"systemd-run --collect --unit=outage-filler sh -c '{fill}'")

    def end(self) -> None:
        self.run(f"systemctl stop outage-filler || true; rm -f {DISK}/filler")


class ReadOnlyDisk(Fault):
    causes, alerts = ("read-only",), "DiskIsReadOnly"

    def begin(self) -> None:
        machines.break_disk(self.cluster, self.machine)
        self.run(f"! touch {DISK}/writable")

    def end(self) -> None:
        machines.cut_power(self.cluster, self.machine)
        machines.power_on(self.cluster)


class CutOff(Fault):
    """As in a drill, the machine drops all packets from and to its peers. The controller reaches all."""

    causes, isolates = ("cut off from",), True

    def begin(self) -> None:
        self.run("command -v nft || apt-get install --yes --no-install-recommends nftables")
        self.run(shlex.join(drill.cut_off(self.list_peers(), lasts=3 * LONGEST_RUN)))

    def end(self) -> None:
        self.run(f"! systemctl is-active {drill.UNIT} || systemctl stop {drill.UNIT}")  # a reboot has ended it too


class Killed(Fault):
    causes, daemons, lasts = (), tuple(UNITS), False

    def list_harmed(self, daemon: str) -> list[str]:
        return []

    def begin(self) -> None:
        self.send_signal("KILL")


class Frozen(Fault):
    causes, daemons = ("does not answer",), tuple(UNITS)

    def begin(self) -> None:
        self.send_signal("STOP")


class Paused(Frozen):
    """The daemon thaws by itself, so the round needs no run of site. No seed draws it."""

    def end(self) -> None:
        self.send_signal("CONT")


class Emptied(Fault):
    causes, destroys = ("is not installed", "has lost its state"), True

    def begin(self) -> None:
        machines.erase(self.cluster, self.machine)
        machines.power_on(self.cluster)


class PowerCut(Fault):
    causes, isolates = ("unreachable",), True

    def begin(self) -> None:
        machines.cut_power(self.cluster, self.machine)

    def end(self) -> None:
        machines.power_on(self.cluster)


# Faults begin in this order, in which none prevents a later one, and end in the opposite order.
KINDS: dict[str, type[Fault]] = {
    "killed-first-run": KilledFirstRun,
    "killed-run": KilledRun,
    "expired": Expired,
    "damaged": Damaged,
    "lost-majority": LostMajority,
    "stopped": Stopped,
    "full-disk": FullDisk,
    "read-only": ReadOnlyDisk,
    "cut-off": CutOff,
    "killed": Killed,
    "frozen": Frozen,
    "paused": Paused,
    "emptied": Emptied,
    "power-cut": PowerCut,
}
