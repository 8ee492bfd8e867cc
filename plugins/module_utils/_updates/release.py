# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks before and after an upgrade to the next Debian. The numbers are sections of the release notes of Debian 13."""

from __future__ import annotations

import glob
import os
import re
import shutil
from collections.abc import Callable

from ansible_collections.aurora.cluster.plugins.module_utils._apt.calls import Apt
from ansible_collections.aurora.cluster.plugins.module_utils._listening import read
from ansible_collections.aurora.cluster.plugins.module_utils._look.look import packages
from ansible_collections.aurora.cluster.plugins.module_utils._updates import sources

ROOT = "/"
MB = 10**6
BOOT_ROOM = 300 * MB  # 5.1.5
SAFE_SSH = "1:9.2p1-2+deb12u7"  # 5.1.1


def read_system(key: str) -> str:
    """Return a value of /etc/os-release."""
    return "".join(re.findall(rf"^{key}=[\"']?([\w.-]+)", read(ROOT, "etc/os-release"), re.MULTILINE)[:1])


def read_codename() -> str:
    return read_system("VERSION_CODENAME")


def count_releases_ahead(apt: Apt) -> int:
    """Return by how many Debian releases apt would move the machine. The version of base-files begins with the number of its release."""
    offer = apt.find_offers(["base-files"]).get("base-files") if read_system("ID") == "debian" else None
    numbers = [re.match(r"\d+", version) for version in (offer.installed, offer.candidate)] if offer else [None, None]
    return int(numbers[1][0]) - int(numbers[0][0]) if numbers[0] and numbers[1] else 0


def find_obstacles(release: str, ahead: int) -> list[str]:
    """Return why the machine must not be updated. release: the wanted release, or "". ahead: the result of count_releases_ahead."""
    old = read_codename()
    if release in ("", old):
        stray = (
            f"apt's sources offer a newer Debian than {old}, so an ordinary update would install a part of it. "
            f"Put {old} into the sources, or upgrade with update_machines_release."
        )
        return [stray] if ahead > 0 else []
    if (system := read_system("ID")) != "debian":
        return [
            f"update_machines_release upgrades only Debian, but this machine runs {system}. Do not set the variable for this machine."
        ]
    found = []
    if ahead > 1 or not (ahead or sources.find_files(old, ROOT)):
        found.append(
            f"No apt source names {old}, so the sources cannot be changed to {release}. Replace suites such as oldstable with {old}."
        )
    boot = os.path.join(ROOT, "boot")
    if os.path.ismount(boot) and (free := shutil.disk_usage(boot).free) < BOOT_ROOM:
        found.append(
            f"The upgrade needs {BOOT_ROOM // MB} MB in /boot, but only {free // MB} MB is free. Remove old kernels with `apt-get autoremove`."
        )
    return found


def list_cautions(apt: Apt, release: str) -> list[str]:
    """Return what the user should know before the upgrade."""
    if release in ("", read_codename()):
        return []
    found = []
    if re.search(r"^\s*[^#;\s]", read(ROOT, "etc/sysctl.conf"), re.MULTILINE):  # 5.1.15
        found.append(
            "Debian 13 ignores the settings in /etc/sysctl.conf. Move them to /etc/sysctl.d/local.conf before the upgrade."
        )
    if holds := apt.list_holds():
        found.append(f"The upgrade stops before the drain if it needs a package that is on hold ({', '.join(holds)}).")
    return found


def check_ssh(run: Callable) -> str:
    """Return a sentence if the SSH server could refuse logins after an interrupted upgrade."""
    version = packages(run, ["openssh-server"]).get("openssh-server")
    if not version or run(["dpkg", "--compare-versions", version, "lt", SAFE_SSH])[0]:
        return ""
    return f"openssh-server {version} may refuse logins after an interrupted upgrade. Install {SAFE_SSH} or later from bookworm or bookworm-updates first."


def check_interfaces(run: Callable) -> str:
    """Return a sentence if a network interface would get another name at the next boot (5.1.17)."""
    udevadm = shutil.which("udevadm")
    rules = "".join(map(read, glob.glob(os.path.join(ROOT, "etc/udev/rules.d/*.rules"))))
    changes = []
    for device in sorted(glob.glob(os.path.join(ROOT, "sys/class/net/*/device"))) if udevadm else []:
        name = os.path.basename(path := os.path.dirname(device))
        if re.search(rf'^[^#\n]*\bNAME:?="{re.escape(name)}"', rules, re.MULTILINE):
            continue  # a rule outranks the name that this test reports
        output = run([udevadm, "test-builtin", "net_setup_link", path])[1]
        changes += [
            f"{name} to {new}" for new in re.findall(r"^\s*ID_NET_NAME=(\S+)", output, re.MULTILINE)[-1:] if new != name
        ]
    if not changes:
        return ""
    return (
        f"A reboot would rename network interfaces ({', '.join(changes)}), so the machine could lose its network. Keep each name with a file in "
        "/etc/systemd/network (see `man systemd.link`) and run `update-initramfs -u`. Or change the network settings and reboot the machine yourself."
    )
