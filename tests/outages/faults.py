# SPDX-License-Identifier: GPL-3.0-or-later
"""The kinds of fault: how each begins, how its outside cause ends, and what `status` must report."""

from __future__ import annotations

import random
from dataclasses import dataclass
from typing import ClassVar

from outages import machines, settings
from outages.certificates import expire_certificates
from outages.cluster import ENSEMBLES, UNITS, Cluster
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


@dataclass
class Fault:
    cluster: Cluster
    daemon: str
    machine: str
    chance: random.Random

    causes: ClassVar[tuple[str, ...]]  # `status` must say one of these
    alerts: ClassVar[str] = "."  # a pattern for the names of the alerts that fit
    daemons: ClassVar[tuple[str, ...]] = ()  # to draw from; without any, the whole machine is hit
    lasts: ClassVar[bool] = True  # whether the cluster cannot be healthy until somebody acts
    isolates: ClassVar[bool] = False  # whether the machine takes no part in the cluster
    destroys: ClassVar[bool] = False  # two such faults could destroy the last copy of the state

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

    def run(self, script: str) -> None:
        self.cluster.run_on(self.machine, script)

    def send_signal(self, name: str) -> None:
        """Signal the daemon, unless the round's other fault has ended it."""
        self.run(f"pid=$(systemctl show --value -p MainPID {UNITS[self.daemon]}); [ $pid = 0 ] || kill -{name} $pid")

    def list_peers(self) -> list[str]:
        return [name for name in self.cluster.machines if name != self.machine]


class KilledRun(Fault):
    causes, daemons, lasts = ("unfinished", "is stopped"), tuple(UNITS), False

    def list_machines(self) -> list[str]:
        return self.cluster.machines

    def list_harmed(self, daemon: str) -> list[str]:
        return []

    def begin(self) -> None:
        self.kill_site(turn=self.chance.randint(1, 3))

    def kill_site(self, turn: int) -> None:
        settings.change_setting(self.cluster, self.daemon)
        step = self.chance.choice(["Write the configuration and systemd units for", "Enable and start"])
        task, pause = f"{step} {TITLES[self.daemon]}", self.chance.uniform(0, 3)
        self.cluster.note(f"site is killed {pause:.1f} s after turn {turn} of: {task}")
        self.cluster.scenario.cut(task, "aurora.cluster.site", times=turn, pause=pause)


class KilledFirstRun(KilledRun):
    """It begins on new machines."""

    causes, lasts = ("unfinished", "is not installed", "is stopped"), True

    def list_harmed(self, daemon: str) -> list[str]:
        return self.cluster.machines

    def begin(self) -> None:
        self.kill_site(turn=1)


class Expired(Fault):
    causes, alerts = ("expired",), "Certificate|DoesNotAnswer"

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
    causes, alerts = ("disk is full",), "Disk"

    def begin(self) -> None:
        # The writer goes on, so that it also takes the space that a daemon frees.
        fill = f"while :; do dd if=/dev/zero bs=4k >>{DISK}/filler 2>/dev/null; sleep 2; done"
        self.run(f"mountpoint {DISK}; fallocate --length 1G {DISK}/filler || true")
        self.run(f"systemd-run --collect --unit=outage-filler sh -c '{fill}'")

    def end(self) -> None:
        self.run(f"systemctl stop outage-filler || true; rm -f {DISK}/filler")


class ReadOnlyDisk(Fault):
    causes = ("read-only",)

    def begin(self) -> None:
        machines.break_disk(self.cluster, self.machine)
        self.run(f"! touch {DISK}/writable")

    def end(self) -> None:
        machines.cut_power(self.cluster, self.machine)
        machines.power_on(self.cluster)


class CutOff(Fault):
    """Packets between the machine and its peers go to a hardware address that nobody has. The controller reaches all."""

    causes, isolates = ("cannot reach",), True

    def run_on_both_ends(self, script: str) -> None:
        for peer in self.list_peers():
            for here, there in ((self.machine, peer), (peer, self.machine)):
                self.cluster.run_on(here, script.format(self.cluster.scenario.addresses[there]))

    def begin(self) -> None:
        self.run_on_both_ends("ip neighbour replace {} dev host0 lladdr 02:00:00:00:00:01 nud permanent")

    def end(self) -> None:
        self.run_on_both_ends("ip neighbour flush to {} dev host0 nud permanent")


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
    "emptied": Emptied,
    "power-cut": PowerCut,
}
