# SPDX-License-Identifier: GPL-3.0-or-later
"""What happens to a machine. Each event ends with a boot, and takes only the steps that the manual asks of an operator."""

from __future__ import annotations

import time

from outages import machines
from outages.cluster import Failed

from . import disks, expectations
from .birth import name_machine
from .life import MACHINE, Life
from .releases import install_release

WITH_DATA = "zookeeper mesos-master mesos-agent aurora-scheduler cluster-prometheus cluster-alertmanager"
STOP_ALL = f"systemctl stop thermos {WITH_DATA}; systemctl stop mesos.slice"
APT = "DEBIAN_FRONTEND=noninteractive apt-get -y -o Dpkg::Options::=--force-confold"
NO_ADDRESS = "/etc/systemd/network/05-no-address.network"
NO_PATIENCE = "/etc/systemd/system/systemd-networkd-wait-online.service.d/no-patience.conf"
# The address comes when each daemon has had time to settle without it.
LATE_ADDRESS = f"""\
[Unit]
After={" ".join(f"{unit}.service" for unit in WITH_DATA.split())}
ConditionPathExists={NO_ADDRESS}
[Service]
ExecStart=sh -c 'sleep 30; rm {NO_ADDRESS} {NO_PATIENCE}; systemctl restart systemd-networkd'
[Install]
WantedBy=multi-user.target
"""
POLICY, OWN_POLICY = "/usr/sbin/policy-rc.d", "#!/bin/sh\n# The operator's own.\nexit 0\n"
# dpkg calls this between unpacking and configuring. The machine then starts again without a shutdown.
KILL_INSTALLATION = """\
[ "$DPKG_HOOK_ACTION" = unpack ] || exit 0
rm /etc/dpkg/dpkg.cfg.d/kill
systemctl reboot --force --force
"""


def upgrade_collection(life: Life) -> None:
    life.install(life.today)
    life.deploy()
    life.reboot()


def upgrade_debian_by_playbook(life: Life) -> None:
    """With today's collection, also if that has not run `site` yet."""
    life.install(life.today)
    life.play("update_machines", update_machines_release="trixie", update_machines_outage=True)
    life.shell("grep trixie /etc/os-release")
    life.set_variables(instances_local_release="trixie")
    life.reboot()


def upgrade_debian_by_hand(life: Life) -> None:
    upgrade = f"sed -i s/bookworm/trixie/g /etc/apt/sources.list.d/*.list && {APT} update && {APT} full-upgrade"
    life.shell(f"systemd-run --unit=by-hand --remain-after-exit sh -c '{upgrade}'")
    while life.find_failure("systemctl show --property=SubState by-hand | grep -E 'exited|failed'"):
        time.sleep(5)
    life.shell("systemctl is-active by-hand; grep trixie /etc/os-release")
    life.set_variables(instances_local_release="trixie")
    life.reboot()


def move_data_behind_link(life: Life) -> None:
    life.shell(STOP_ALL)
    old, device = disks.find_data_mount(life), disks.add_disk(life)
    new = device.replace(disks.NODES, "/mnt")
    disks.mount_disk(life, device, new)
    life.shell(f"cp --archive {disks.DATA}/ {new}/data; ln --symbolic --force --no-dereference {new}/data {disks.DATA}")
    disks.remove_disk(life, old)
    life.reboot()


def move_data_by_mount(life: Life) -> None:
    """The new disk is mounted at the directory itself, and the old disk was mounted above."""
    life.shell(STOP_ALL)
    place, device = life.shell(f"realpath {disks.DATA}").strip(), disks.add_copy(life, disks.DATA)
    disks.remove_disk(life, disks.find_data_mount(life))
    disks.mount_disk(life, device, place)
    life.reboot()


def add_disk_at_var_lib(life: Life) -> None:
    """The old copy stays beneath the mount, as it usually does."""
    life.shell(STOP_ALL)
    disks.mount_disk(life, disks.add_copy(life, "/var/lib"), "/var/lib")
    life.reboot()


def boot_without_disks(life: Life) -> None:
    """No daemon may start without its data."""
    life.deploy()  # a run cannot know of a disk that no run has seen
    has_var_lib = not life.find_failure("mountpoint /var/lib")
    waiting = WITH_DATA.split() if has_var_lib else ["zookeeper", "mesos-agent"]
    disks.unplug_disks(life)
    life.reboot()
    for unit in waiting:
        has_run = f"systemctl show --property=ExecMainPID {unit} | grep -vx ExecMainPID=0"
        life.wait_for(f"{has_run} || journalctl --boot --unit={unit} | grep 'is not mounted'", "without the disks")
        if not life.find_failure(has_run):
            raise Failed(f"{unit} has started without its disk")


def return_disks(life: Life) -> None:
    disks.plug_disks(life)
    if not life.find_failure("findmnt --fstab /var/lib"):  # docs/data-disks.md asks for a reboot
        life.wait_for("mountpoint /var/lib", "after the disk has come")
        life.reboot()


def plug_disks_late(life: Life) -> None:
    boot_without_disks(life)
    status = life.try_play("status")
    if not status.status or "is not mounted" not in status.said:
        raise Failed(f"status does not name the absent disk: {status.said[-1500:]}")
    return_disks(life)


def go_back_without_disks(life: Life) -> None:
    """The last release must find the record that today's code has written, and write nothing beneath an absent disk."""
    boot_without_disks(life)
    # That release cannot see a record on an absent disk.
    life.shell(f"if device=$(findmnt -sno SOURCE /var/lib); then mount {disks.UNPLUGGED}/${{device##*/}} /var/lib; fi")
    life.install(install_release("last"))
    site = life.try_play("site")
    if not site.status or "is not mounted" not in site.said:
        raise Failed(f"the last release does not refuse the absent disk: {site.said[-1500:]}")
    life.install(life.today)
    return_disks(life)


def rename_machine(life: Life) -> None:
    """As after a restore from a snapshot, which also changes the id of the instance."""
    name_machine(life, "vm8")
    life.reboot()
    life.wait_for("hostname | grep -x vm8", "after the boot")


def give_address_late(life: Life) -> None:
    life.write(NO_ADDRESS, "[Match]\nName=host0\n[Network]\nLinkLocalAddressing=no\nIPv6AcceptRA=no\n")
    life.write(NO_PATIENCE, "[Service]\nExecStart=\nExecStart=true\n")
    life.write("/etc/systemd/system/late-address.service", LATE_ADDRESS)
    life.shell("systemctl enable late-address")
    life.reboot()


def kill_installation(life: Life) -> None:
    life.write(POLICY, OWN_POLICY, "755")
    life.shell("dpkg --remove aurora-tools")
    life.write("/root/kill.sh", KILL_INSTALLATION)
    life.write("/etc/dpkg/dpkg.cfg.d/kill", "post-invoke=sh /root/kill.sh\n")
    if not life.try_play("site").status:
        raise Failed("the installation was not killed")
    expectations.check_boot(life)
    life.shell("dpkg --audit | grep aurora-tools; dpkg --configure -a")
    expectations.check_daemons(life)
    life.play("plan")
    life.shell(f"grep 'exit 101' {POLICY}")
    life.deploy()
    if (policy := life.shell(f"cat {POLICY}*")) != OWN_POLICY:
        raise Failed(f"after the next run, {POLICY} is not the operator's own: {policy}")
    life.reboot()


def cut_power(life: Life) -> None:
    machines.cut_power(life, MACHINE)
    life.play("provision")


def update_packages(life: Life) -> None:
    """Debian's updates as unattended-upgrades brings them, with all scripts of the packages."""
    life.shell(f"{APT} update; {APT} upgrade; {APT} reinstall libc6 systemd cloud-init haproxy prometheus")
    life.reboot()
