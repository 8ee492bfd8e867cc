# SPDX-License-Identifier: GPL-3.0-or-later
"""A restore that only stops, swaps and starts, with no check and no flush: what the daemons themselves need."""

from __future__ import annotations

import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

DIRECTORIES = {"zookeeper": "/var/lib/zookeeper", "aurora_scheduler": "/var/lib/aurora/scheduler/db"}
# The backup has the sessions of its time, whose znodes would hold up both elections until the sessions expire.
START = """(set -a; . /etc/default/{unit}-cluster
    python3 -BES /usr/local/lib/{program} ended /dev/null ${{AURORA_FLAGS-}} >/dev/null
    systemctl start {unit})"""
SCRIPTS = (
    # A master that stops without ZooKeeper waits for it.
    "systemctl stop aurora-scheduler mesos-agent mesos-master",
    "systemctl stop zookeeper",
    f"""for directory in {" ".join(DIRECTORIES.values())}; do
      cd $directory; mkdir replaced-floor
      find . -mindepth 1 -maxdepth 1 -not -name 'replaced-*' -not -name myid -exec mv --target-directory=replaced-floor {{}} +
      find replaced-by -mindepth 1 -maxdepth 1 -exec mv --target-directory=. {{}} +
      rmdir replaced-by
    done
    systemctl start mesos-agent zookeeper
    until (exec 3<>/dev/tcp/$(hostname)/2181; echo srvr >&3; grep -q ^Mode <&3) 2>/dev/null; do sleep 0.1; done
    {START.format(unit="mesos-master", program="cluster-master/withdraw.py")} &
    {START.format(unit="aurora-scheduler", program="cluster-scheduler/withdraw_scheduler.py")}
    wait $!""",
)


def run_on_all(scenario: Any, script: str, given: bytes = b"") -> None:
    # One login for all calls, as Ansible has.
    shared = ["-oControlMaster=auto", "-oControlPersist=10", f"-oControlPath={scenario.state}/control/floor-%n"]

    def run(machine: str) -> None:
        command = ["ssh", "-F", str(scenario.state / "ssh_config"), *shared, machine, f"set -e; {script}"]
        subprocess.run(command, input=given, check=True, timeout=300)

    with ThreadPoolExecutor() as threads:
        list(threads.map(run, scenario.addresses))


def restore_by_script(scenario: Any, backup: Path) -> None:
    for component, directory in DIRECTORIES.items():
        script = f"cd {directory}; rm -rf replaced-*; mkdir replaced-by; tar --extract --gzip --directory=replaced-by"
        run_on_all(scenario, script, (backup / f"{component}-0.tar.gz").read_bytes())
    for script in SCRIPTS:
        run_on_all(scenario, script)
