# SPDX-License-Identifier: GPL-3.0-or-later
"""The machine's data disks. Each is a file on this computer, and a line with `nofail` in /etc/fstab."""

from __future__ import annotations

import os
import subprocess

from outages.machines import release_disk

from .life import MACHINE, Life

DATA = "/srv/data"  # a link
# In a container, systemd ignores the lines of fstab whose device is in /dev.
NODES, UNPLUGGED = "/srv/devices", "/srv/unplugged"


def add_disk(life: Life) -> str:
    """Return the device of a new, empty disk."""
    home = life.scenario.state / "machines" / MACHINE
    name = f"disk{len(list(home.glob('*.img')))}"
    image = home / f"{name}.img"
    subprocess.run(["mkfs.ext4", "-q", "-m0", image, "4G"], check=True, stdout=subprocess.DEVNULL)
    number = os.stat(subprocess.check_output(["losetup", "--find", "--show", image], text=True).strip()).st_rdev
    life.shell(f"mkdir -p {NODES} {UNPLUGGED}; mknod {NODES}/{name} b {os.major(number)} {os.minor(number)}")
    return f"{NODES}/{name}"


def add_copy(life: Life, directory: str) -> str:
    """Return the device of a new disk with the content of a directory."""
    device = add_disk(life)
    life.shell(f"mount --mkdir {device} /run/copy; cp --archive {directory}/. /run/copy; umount /run/copy")
    return device


def mount_disk(life: Life, device: str, point: str) -> None:
    life.shell(f"echo {device} {point} ext4 defaults,nofail 0 0 >>/etc/fstab; systemctl daemon-reload")
    life.shell(f"mount --mkdir {point}")


def remove_disk(life: Life, point: str) -> None:
    device = life.shell(f"findmnt --fstab --noheadings --output SOURCE {point}").strip()
    life.shell(f"umount --recursive {point}; sed -i '\\| {point} |d' /etc/fstab; rm {device}; systemctl daemon-reload")


def find_data_mount(life: Life) -> str:
    return life.shell(f"findmnt --noheadings --output TARGET --target {DATA}/").strip()


def unplug_disks(life: Life) -> None:
    """The next boot finds no disk."""
    life.shell(f"mv {NODES}/* {UNPLUGGED}")


def plug_disks(life: Life) -> None:
    life.shell(f"mv {UNPLUGGED}/* {NODES}")


def release_disks(life: Life) -> None:
    for image in life.scenario.state.glob("machines/*/*.img"):
        release_disk(image)
