# SPDX-License-Identifier: GPL-3.0-or-later
"""The hardware: power, and one small disk for each machine. Only these disks are ever filled or broken."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

from outages.cluster import Cluster, require

DISK, SIZE = "/srv/disk", "600M"
# A machine does not see this computer's devices, so it makes the node at each boot.
UNIT = """\
[Unit]
DefaultDependencies=no
Before=sysinit.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=mknod /dev/outage-disk b {major} {minor}
ExecStart=mount --mkdir -t ext4 -o errors=remount-ro /dev/outage-disk {disk}
[Install]
WantedBy=sysinit.target
"""


def find_image(cluster: Cluster, machine: str) -> Path:
    return cluster.scenario.state / "machines" / machine / "disk.img"


def list_devices(image: Path) -> list[str]:
    return subprocess.check_output(
        ["losetup", "--noheadings", "--output=NAME", "--associated", image], text=True
    ).split()


def add_disk(cluster: Cluster, machine: str) -> None:
    image = find_image(cluster, machine)
    subprocess.run(["mkfs.ext4", "-q", "-m0", image, SIZE], check=True, stdout=subprocess.DEVNULL)
    device = subprocess.check_output(["losetup", "--find", "--show", image], text=True).strip()
    number = os.stat(device).st_rdev
    unit = UNIT.format(major=os.major(number), minor=os.minor(number), disk=DISK)
    cluster.run_on(machine, "cat >/etc/systemd/system/outage-disk.service; systemctl enable --now outage-disk", unit)


def release_disk(image: Path) -> None:
    for device in list_devices(image):
        subprocess.run(["losetup", "--detach", device], check=True)


def break_disk(cluster: Cluster, machine: str) -> None:
    """Report an error to the file system. It then refuses all writes, also to open files, until it is mounted again."""
    [device] = list_devices(find_image(cluster, machine))
    Path("/sys/fs/ext4", Path(device).name, "trigger_fs_error").write_text("outage test")


def freeze_disk(cluster: Cluster, machine: str, longest: int) -> None:
    """Let all writes to the disk wait. The machine thaws it after `longest` seconds, also if the test is killed."""
    [device] = list_devices(find_image(cluster, machine))
    number = os.stat(device).st_rdev
    cluster.run_on(machine, f"test $(mountpoint --fs-devno {DISK}) = {os.major(number)}:{os.minor(number)}")
    cluster.run_on(machine, f"systemd-run --collect --on-active={longest} fsfreeze --unfreeze {DISK}")
    cluster.run_on(machine, f"fsfreeze --freeze {DISK}")


def thaw_disk(cluster: Cluster, machine: str) -> None:
    """This fails, and does no harm, if the disk is not frozen."""
    cluster.try_on(machine, f"mountpoint {DISK} && fsfreeze --unfreeze {DISK}")


def has_power(cluster: Cluster, machine: str) -> bool:
    try:
        pid = (cluster.scenario.state / "machines" / machine / "process.pid").read_text().strip()
        return bool(Path("/proc", pid, "cmdline").read_bytes())
    except OSError:
        return False


def cut_power(cluster: Cluster, machine: str) -> None:
    if not has_power(cluster, machine):
        return
    # The link goes first, because a machine without power does not close its connections.
    script = "sleep 1; ip link set host0 down; systemctl poweroff --force --force"
    cluster.try_on(machine, f"systemd-run sh -c '{script}'")
    require(lambda: "it still runs" if has_power(cluster, machine) else "", f"after the power cut of {machine}")
    for socket in cluster.scenario.state.glob("control/*"):
        subprocess.run(["ssh", f"-oControlPath={socket}", "-O", "stop", machine], check=False, capture_output=True)


def reboot(cluster: Cluster, machine: str) -> None:
    mark = "/run/outage-before-reboot"
    cluster.run_on(machine, f"touch {mark}; systemd-run sh -c 'sleep 1; systemctl reboot'")
    require(
        lambda: "it is not back" if cluster.try_on(machine, f"test ! -e {mark}").status else "",
        f"after the reboot of {machine}",
    )


def power_on(cluster: Cluster) -> None:
    """Start all machines that are off, and create missing machines."""
    cluster.play("provision")
    for machine in cluster.machines:
        if not find_image(cluster, machine).exists():
            add_disk(cluster, machine)


def erase(cluster: Cluster, machine: str) -> None:
    cut_power(cluster, machine)
    release_disk(find_image(cluster, machine))
    shutil.rmtree(find_image(cluster, machine).parent)


def destroy(cluster: Cluster) -> None:
    for image in cluster.scenario.state.glob("machines/*/disk.img"):
        if has_power(cluster, image.parent.name):
            thaw_disk(cluster, image.parent.name)  # or its daemons could not end
        release_disk(image)  # the kernel waits until the machine has ended
    cluster.play("destroy")
