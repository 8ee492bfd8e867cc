# SPDX-License-Identifier: GPL-3.0-or-later
"""A machine as a cloud makes it, with a disk and a unit of its operator, and the first deployment."""

from __future__ import annotations

import json

from taking_over.machines import CLOUD_INIT_FILES, SEED

from . import disks, jobs
from .life import MACHINE, Life
from .releases import Release

SEEN_BY_OWN_UNIT = "/run/own-unit"
OWN_UNIT = f"""\
[Unit]
Wants=network-online.target
After=network-online.target
[Service]
Type=oneshot
ExecStart=cp /etc/hosts {SEEN_BY_OWN_UNIT}
[Install]
WantedBy=multi-user.target
"""


def name_machine(life: Life, name: str) -> None:
    """From the next boot on, this name has Debian's line 127.0.1.1 in the hosts file."""
    life.write(f"{SEED}/meta-data", json.dumps({"instance-id": name, "local-hostname": name}))


def begin_life(life: Life, release: Release) -> None:
    life.install(release)
    life.set_variables(instances_local_release="bookworm")
    life.play("provision")
    for path, settings in CLOUD_INIT_FILES.items():
        life.write(path, f"#cloud-config\n{json.dumps(settings)}\n")
    name_machine(life, "vm7")
    life.shell("apt-get update; DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends cloud-init")
    life.write("/etc/systemd/system/own.service", OWN_UNIT)
    life.shell("systemctl enable own.service")
    disks.mount_disk(life, disks.add_disk(life), "/mnt/disk0")
    life.shell(f"mkdir /mnt/disk0/data; ln --symbolic /mnt/disk0/data {disks.DATA}")
    life.reboot()
    life.shell(f"cloud-init status --wait; grep 127.0.1.1.vm7 /etc/hosts; ! grep {MACHINE} /etc/hosts")
    life.deploy()
    jobs.submit_first_jobs(life)


def end_life(life: Life) -> None:
    if life.scenario.state.exists():
        disks.release_disks(life)  # the kernel waits until the machine has ended
        life.play("destroy")
