# SPDX-License-Identifier: GPL-3.0-or-later
"""A restore that only stops, swaps and starts, with no check and no flush: what the daemons themselves need."""

from __future__ import annotations

import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

DIRECTORIES = {"zookeeper": "/var/lib/zookeeper", "aurora_scheduler": "/var/lib/aurora/scheduler/db"}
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
    systemctl start mesos-master aurora-scheduler""",
)


def run_on_all(scenario: Any, script: str, given: bytes = b"") -> None:
    def run(machine: str) -> None:
        command = ["ssh", "-F", str(scenario.state / "ssh_config"), machine, f"set -e; {script}"]
        subprocess.run(command, input=given, check=True, timeout=300)

    with ThreadPoolExecutor() as threads:
        list(threads.map(run, scenario.addresses))


def restore_by_script(scenario: Any, backup: Path) -> None:
    for component, directory in DIRECTORIES.items():
        script = f"cd {directory}; rm -rf replaced-*; mkdir replaced-by; tar --extract --gzip --directory=replaced-by"
        run_on_all(scenario, script, (backup / f"{component}-0.tar.gz").read_bytes())
    for script in SCRIPTS:
        run_on_all(scenario, script)
