# SPDX-License-Identifier: GPL-3.0-or-later
"""What the operator does during the outage. Each operation also asks whether a run that succeeded has its result."""

from __future__ import annotations

import tarfile
import tempfile
from pathlib import Path

from outages import settings, workload
from outages.cluster import UNITS, Cluster, Outcome, wait_until_right
from outages.draw import Step


def run_site(cluster: Cluster, step: Step) -> tuple[Outcome, str]:
    settings.change_setting(cluster, step.daemon)
    outcome = cluster.try_play("site")
    return outcome, settings.find_old_setting(cluster, step.daemon, cluster.machines)


def run_restart(cluster: Cluster, step: Step) -> tuple[Outcome, str]:
    script = f"systemctl show --value -p InvocationID {UNITS[step.daemon]}"
    before = {machine: cluster.try_on(machine, script) for machine in cluster.machines}
    outcome = cluster.try_play("restart", restart_components=step.daemon)
    same = [machine for machine in cluster.machines if cluster.try_on(machine, script) == before[machine]]
    return outcome, f"{step.daemon} has not restarted on {same}" if same else ""


def run_backup(cluster: Cluster, _step: Step) -> tuple[Outcome, str]:
    with tempfile.TemporaryDirectory() as directory:
        outcome = cluster.try_play("backup", backup_directory=directory)
        content = b""
        for file in Path(directory).glob("*/zookeeper*.tar.gz"):
            with tarfile.open(file) as archive:
                content += b"".join(archive.extractfile(member).read(1 << 24) for member in archive if member.isfile())
    return outcome, "" if b"outage_web" in content else "the backup of ZooKeeper lacks the announced service"


def run_drain(cluster: Cluster, step: Step) -> tuple[Outcome, str]:
    def find_tasks() -> str:
        if cluster.try_on(step.place, "true").status:
            return ""  # it has no power
        left = workload.list_processes(cluster, [step.place])
        return f"{sorted(left)} still run" if left else ""

    outcome = cluster.try_play("drain", machines=step.place)
    return outcome, wait_until_right(find_tasks, 0 if outcome.status else 30)


RUN = {"site": run_site, "restart": run_restart, "backup": run_backup, "drain": run_drain}
