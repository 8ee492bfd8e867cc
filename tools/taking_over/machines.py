# SPDX-License-Identifier: GPL-3.0-or-later
"""What users' machines have, and containers lack: a data disk, and a hosts file that cloud-init writes at each boot."""

from __future__ import annotations

import json
import os
import subprocess

from taking_over.commands import MACHINES_DIRECTORY, Failed, ask, run_on, wait_until_right
from taking_over.feature import SINCE_1_0, Feature
from taking_over.holdings import OWN_NAME
from taking_over.inventory import MASTER, TOOLS

IMAGE = MACHINES_DIRECTORY / "machines" / MASTER / "disk.img"
# In a container, systemd ignores the lines of fstab whose device is in /dev.
NODE, MOUNT = "/var/data-disk", "/var/lib/mesos"
SEED = "/var/lib/cloud/seed/nocloud"
CLOUD_INIT_FILES = {
    # With these settings, cloud-init asks no metadata address.
    "/etc/cloud/cloud.cfg.d/99_local.cfg": {"datasource_list": ["NoCloud"], "network": {"config": "disabled"}},
    f"{SEED}/meta-data": {"instance-id": MASTER, "local-hostname": MASTER},
    # The machine already has its disk, its login and its apt sources.
    f"{SEED}/user-data": {
        "manage_etc_hosts": True,
        "growpart": {"mode": "off"},
        "resize_rootfs": False,
        "users": [],
        "disable_root": False,
        "ssh_deletekeys": False,
        "ssh_genkeytypes": ["ed25519"],
        "apt": {"preserve_sources_list": True},
    },
}


def find_failure(machine: str, command: str) -> str:
    try:
        run_on(machine, command)
    except Failed as error:
        return str(error)
    return ""


def reboot(machine: str) -> None:
    run_on(machine, "touch /run/before-reboot; systemd-run sh -c 'sleep 1; systemctl reboot'")
    wait_until_right(lambda: find_failure(machine, "test ! -e /run/before-reboot"))
    run_on(machine, "cloud-init status --wait")


class DataDisk(Feature):
    """The work directories of the master and of one agent are on a disk with `nofail`."""

    title, since = "a data disk", SINCE_1_0

    def prepare(self) -> None:
        subprocess.run(["mkfs.ext4", "-q", IMAGE, "8G"], check=True, stdout=subprocess.DEVNULL)
        device = subprocess.check_output(["losetup", "--find", "--show", IMAGE], text=True).strip()
        number = os.stat(device).st_rdev
        run_on(MASTER, f"mknod {NODE} b {os.major(number)} {os.minor(number)}")
        run_on(MASTER, "cat >>/etc/fstab", given=f"{NODE} {MOUNT} ext4 defaults,nofail 0 0\n")
        run_on(MASTER, f"systemctl daemon-reload && mount --mkdir {MOUNT}")

    def check(self) -> None:
        run_on(MASTER, f"mountpoint {MOUNT}")
        for component in ("mesos_master", "mesos_slave"):
            run_on(MASTER, f"grep --fixed-strings {MOUNT} /var/lib/aurora-cluster-installed/mounts/{component}")

    def clean_up(self) -> None:
        """The kernel releases the device when the machine has ended."""
        command = ["losetup", "--noheadings", "--output=NAME", f"--associated={IMAGE}"]
        for device in subprocess.check_output(command, text=True).split():
            subprocess.run(["losetup", "--detach", device], check=True)


class CloudInit(Feature):
    title, since = "cloud-init's hosts file", SINCE_1_0

    def prepare(self) -> None:
        for path, settings in CLOUD_INIT_FILES.items():
            run_on(MASTER, f"install -D -m 644 /dev/stdin {path}", given=f"#cloud-config\n{json.dumps(settings)}\n")
        install = "DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends cloud-init"
        run_on(MASTER, f"apt-get update && {install}")
        reboot(MASTER)
        run_on(MASTER, "grep manage_etc_hosts /etc/hosts")  # in the comment of cloud-init's template

    def switch_on(self) -> None:
        run_on(MASTER, f"echo {OWN_NAME} >>/etc/cloud/templates/hosts.debian.tmpl")

    def check(self) -> None:
        run_on(MASTER, "systemctl is-enabled aurora-cluster-hosts")

    def check_outage(self) -> None:
        """Without a run, the machine comes back with its names, its disk and its agent's id."""

        def list_agents() -> dict[str, str]:
            agents = ask(TOOLS, "fetch", f"https://{MASTER}:5050/slaves")["slaves"]
            return {agent["hostname"]: agent["id"] for agent in agents if agent["active"]}

        def compare_agents() -> str:
            try:
                found = list_agents()
            except Failed as error:
                return str(error)
            return "" if found == agents else f"the agents were {agents}, and are {found} after the reboot"

        agents, names = list_agents(), run_on(MASTER, f"getent hosts {MASTER} {TOOLS}")
        run_on(MASTER, "echo 192.0.2.78 until-the-boot >>/etc/hosts")
        reboot(MASTER)
        run_on(MASTER, f"! grep until-the-boot /etc/hosts && mountpoint {MOUNT}")
        if (found := run_on(MASTER, f"getent hosts {MASTER} {TOOLS}")) != names:
            raise Failed(f"the names were {names!r}, and are {found!r} after the reboot")
        wait_until_right(compare_agents)
        wait_until_right(lambda: find_failure(TOOLS, "aurora job list example"))
        self.operator.play("status")
