# SPDX-License-Identifier: GPL-3.0-or-later
"""What the operator does during the outage. Each operation also asks whether a run that succeeded has its result."""

from __future__ import annotations

import shlex
import tarfile
import tempfile
from pathlib import Path

from outages import settings, truth, workload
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


def run_bad_reload(cluster: Cluster, _step: Step) -> tuple[Outcome, str]:
    """HAProxy accepts the line, and then does not listen. The operation succeeds if the run fails and goes back."""

    def read_settings() -> list[str]:
        return [cluster.run_on(name, "cat /etc/cluster-balancer/haproxy.cfg") for name in cluster.balancers]

    before, lines = read_settings(), {"cluster_balancer_frontend_lines": ["disabled"]}
    outcome = cluster.run(
        shlex.join(cluster.scenario.command(("aurora.cluster.site", "--tags=cluster_balancer"), lines))
    )
    problems = [truth.find_route_problem(cluster, name) for name in cluster.balancers]
    if read_settings() != before:
        problems.append("the bad settings have stayed")
    for words in ("does not listen on port 80", "was restored, and the load balancer runs with it"):
        if not outcome.status or words not in outcome.said:
            problems.append(f"the run did not fail with `{words}`")
    return Outcome(0, outcome.said), "; ".join(filter(None, problems))


RUN = {"site": run_site, "restart": run_restart, "backup": run_backup, "drain": run_drain, "bad-reload": run_bad_reload}
