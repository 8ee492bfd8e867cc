# SPDX-License-Identifier: GPL-3.0-or-later
"""One machine in QEMU, with KVM where there is one. It reaches only this computer, and gets Debian's packages from a cache there.

virtual_machine.py create [SNAPSHOT]   start a new machine, or continue from a snapshot
virtual_machine.py save SNAPSHOT       keep the machine's memory and disks, and the operator's home
virtual_machine.py destroy             remove everything but the image, the snapshots and the downloads
"""

from __future__ import annotations

import hashlib
import os
import select
import shutil
import signal
import socket
import subprocess
import sys
import time
import warnings
from collections.abc import Callable
from pathlib import Path

import yaml

HERE = Path(__file__).parent
CACHE = Path("/var/cache/aurora-cluster-machine")
DIRECTORY = Path("/var/lib/aurora-cluster/mol-machine")
# What a snapshot holds. The home has the cluster's secrets.
STATE = DIRECTORY / "state"
HOME = STATE / "home"
SSH_CONFIG = HOME / "ssh/config"
BRIDGE, TAP = "ac-mol-machine", "ac-mol-node1"
COMPUTER, ADDRESS, MAC = "10.213.7.1", "10.213.7.11", "52:54:00:00:00:0b"
CACHE_PORT = 3142
DATA_MOUNT = "/srv/data"
DATA_DISK = "virtio-blk-pci,drive=data,addr=0x10"
# Seconds. A boot without KVM takes three minutes on an idle computer.
PATIENCE = 1800


def run(*command: object) -> None:
    subprocess.run([str(word) for word in command], check=True, stdin=subprocess.DEVNULL)


def wait_until(what: str, is_done: Callable[[], object], pause: float = 10) -> None:
    deadline = time.monotonic() + PATIENCE
    while not is_done():
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited {PATIENCE} s until {what}. The console is in {DIRECTORY}/console.log")
        time.sleep(pause)


def try_shell(script: str) -> subprocess.CompletedProcess[str]:
    """Run a script on the machine, as root."""
    command = ["ssh", "-F", str(SSH_CONFIG), "-o", "ConnectTimeout=60", "-o", "ServerAliveInterval=30"]
    return subprocess.run(
        [*command, f"admin@{ADDRESS}", "sudo -H sh -e"], input=script, capture_output=True, text=True, check=False
    )


def shell(script: str) -> str:
    done = try_shell(script)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout.strip()


def tell_qemu(command: str) -> None:
    """Run a command of QEMU's monitor. These commands print nothing unless they fail."""
    with socket.socket(socket.AF_UNIX) as monitor:
        monitor.connect(str(DIRECTORY / "monitor"))
        monitor.sendall(f"{command}\n".encode())
        said = b""
        while said.count(b"(qemu) ") < 2:
            received = monitor.recv(65536)
            assert received, f"QEMU ended during {command}"
            said += received
    _greeting, _echo, *errors, _prompt = said.decode().splitlines()
    assert not errors, errors


def find_process(name: str) -> int | None:
    """Return the id of the process that this scenario has started under this name, if it still runs."""
    pid_file = DIRECTORY / f"{name}.pid"
    try:
        pid = int(pid_file.read_text())
        # After a reboot of this computer, another process may have the id.
        return pid if bytes(pid_file) in Path(f"/proc/{pid}/cmdline").read_bytes() else None
    except (FileNotFoundError, ProcessLookupError):
        return None


def kill_process(name: str) -> None:
    if pid := find_process(name):
        # /proc shows only the first thread, and the last one releases the locks. This descriptor waits for all.
        with os.fdopen(os.pidfd_open(pid)) as process:
            os.kill(pid, signal.SIGKILL)
            wait_until(f"{name} has ended", lambda: select.select([process], [], [], 0)[0], pause=0.1)


def provide_image() -> Path:
    """Return the image. It is named after its script, so a changed script makes a new image."""
    image = CACHE / f"image-{hashlib.sha256((HERE / 'image.sh').read_bytes()).hexdigest()[:12]}.raw"
    if not image.exists():
        run(HERE / "image.sh", image)
    return image


def start_network() -> None:
    if not Path("/sys/class/net", BRIDGE).exists():
        run("ip", "link", "add", BRIDGE, "up", "address", "52:54:00:00:00:01", "type", "bridge")
        run("ip", "address", "add", f"{COMPUTER}/24", "dev", BRIDGE)
        run("ip", "tuntap", "add", TAP, "mode", "tap")
        run("ip", "link", "set", TAP, "master", BRIDGE, "up")
    if not find_process("cache"):
        (CACHE / "apt").mkdir(exist_ok=True)
        settings = [f"CacheDir={CACHE}/apt", f"LogDir={DIRECTORY}", f"PidFile={DIRECTORY}/cache.pid", "SocketPath="]
        run("apt-cacher-ng", *settings, f"BindAddress={COMPUTER}", f"Port={CACHE_PORT}", "ForeGround=0")


def make_keys() -> None:
    keys = SSH_CONFIG.parent
    keys.mkdir(parents=True)
    for name in ("admin", "host"):
        run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", name, "-f", keys / name)
    (keys / "known_hosts").write_text(f"{ADDRESS} {(keys / 'host.pub').read_text()}")
    SSH_CONFIG.write_text(f"IdentityFile {keys}/admin\nUserKnownHostsFile {keys}/known_hosts\nBatchMode yes\n")


def make_seed() -> None:
    """Write what a cloud would tell cloud-init. The machine gets no gateway and no name server."""
    keys = SSH_CONFIG.parent
    admin = {"name": "admin", "shell": "/bin/bash", "sudo": "ALL=(ALL) NOPASSWD:ALL"}
    files = {
        "meta-data": {"instance-id": "node1", "local-hostname": "node1"},
        "network-config": {
            "version": 2,
            "ethernets": {"eth0": {"match": {"macaddress": MAC}, "addresses": [f"{ADDRESS}/24"]}},
        },
        "user-data": {
            "manage_etc_hosts": True,
            "mounts": [["LABEL=data", DATA_MOUNT, "ext4", "defaults,nofail", "0", "2"]],
            "users": [admin | {"ssh_authorized_keys": [(keys / "admin.pub").read_text().strip()]}],
            "ssh_keys": {
                "ed25519_private": (keys / "host").read_text(),
                "ed25519_public": (keys / "host.pub").read_text(),
            },
            "apt": {"preserve_sources_list": True, "http_proxy": f"http://{COMPUTER}:{CACHE_PORT}"},
        },
    }
    seed = STATE / "seed"
    seed.mkdir(mode=0o700)
    for name, content in files.items():
        (seed / name).write_text("#cloud-config\n" + yaml.safe_dump(content))
    run("xorrisofs", "-quiet", "-output", STATE / "seed.iso", "-volid", "cidata", "-joliet", "-rock", seed)


def make_disks() -> None:
    run("qemu-img", "create", "-q", "-f", "qcow2", "-F", "raw", "-b", provide_image(), STATE / "root.qcow2")
    run("mke2fs", "-q", "-t", "ext4", "-L", "data", STATE / "data.raw", "8G")
    run("qemu-img", "convert", "-O", "qcow2", STATE / "data.raw", STATE / "data.qcow2")
    (STATE / "data.raw").unlink()


def choose_accelerator() -> str:
    """Some clouds offer /dev/kvm without the processor's support. An ordinary kernel does not boot there."""
    flags = set(Path("/proc/cpuinfo").read_text().split())
    if os.access("/dev/kvm", os.W_OK) and flags & {"vmx", "svm"}:
        return "kvm"
    return "tcg,thread=multi,tb-size=1024"


def power_on(*more: str, data_disk: bool = True) -> None:
    options = [
        ("-accel", choose_accelerator()),
        ("-cpu", "qemu64,+ssse3,+sse4.1,+sse4.2,+popcnt"),
        ("-smp", "2"),
        ("-m", "4096"),
        ("-display", "none"),
        ("-drive", f"file={STATE}/root.qcow2,if=none,id=root"),
        ("-drive", f"file={STATE}/data.qcow2,if=none,id=data"),
        ("-drive", f"file={STATE}/seed.iso,if=none,id=seed,format=raw,readonly=on"),
        ("-device", "virtio-blk-pci,drive=root,bootindex=0"),
        ("-device", "virtio-blk-pci,drive=seed"),
        ("-device", "virtio-rng-pci"),
        ("-nic", f"tap,ifname={TAP},script=no,downscript=no,model=virtio-net-pci,mac={MAC}"),
        ("-chardev", f"file,id=console,path={DIRECTORY}/console.log,append=on"),
        ("-serial", "chardev:console"),
        ("-monitor", f"unix:{DIRECTORY}/monitor,server,nowait"),
        ("-pidfile", f"{DIRECTORY}/qemu.pid"),
    ]
    if data_disk:
        options.append(("-device", DATA_DISK))
    run("qemu-system-x86_64", "-nodefaults", "-daemonize", *(word for option in options for word in option), *more)


def cut_power() -> None:
    """The machine loses whatever its kernel has not yet written to the disks."""
    kill_process("qemu")


def plug_in_data_disk() -> None:
    tell_qemu(f"device_add {DATA_DISK}")


def read_boot_id() -> str:
    return shell("cat /proc/sys/kernel/random/boot_id")


def reset_after_emulation_fault() -> None:
    """Without KVM, a processor can still see a breakpoint that the kernel has removed from its own code. The kernel then panics."""
    console = DIRECTORY / "console.log"
    last_boot = console.read_bytes().rpartition(b"Linux version")[2].rstrip()
    if b"Oops: int3" in last_boot and last_boot.endswith(b"Fatal exception in interrupt ]---"):
        with console.open("a") as stream:  # the next boot is silent at first, and must not be reset again
            stream.write("\nThe test resets the machine.\n")
        warnings.warn("QEMU's emulation made the kernel panic, so the machine is reset", stacklevel=1)
        tell_qemu("system_reset")


def wait_for_boot(former_id: str = "none") -> None:
    # cloud-init writes this file at the end of each boot.
    script = f"test -e /run/cloud-init/result.json; test $(cat /proc/sys/kernel/random/boot_id) != {former_id}"

    def has_booted() -> bool:
        reset_after_emulation_fault()
        return try_shell(script).returncode == 0

    wait_until("the machine has booted", has_booted, pause=20)


def resume() -> None:
    """The machine's clock stands still during a pause, and no time server corrects it."""
    tell_qemu("cont")
    wait_until("the machine answers", lambda: try_shell("true").returncode == 0)
    shell("date --set=@$(cat /sys/class/rtc/rtc0/since_epoch)")


def save(snapshot: str) -> None:
    target = CACHE / "snapshots" / snapshot
    target.parent.mkdir(mode=0o700, exist_ok=True)
    tell_qemu("stop")
    try:
        tell_qemu("savevm kept")
        run("rm", "--recursive", "--force", target)
        run("cp", "--archive", STATE, target)
    finally:
        resume()


def create(snapshot: str = "") -> None:
    kept = CACHE / "snapshots" / snapshot
    if snapshot and not kept.is_dir():
        sys.exit(f"There is no snapshot {kept}. Without SNAPSHOT, the scenario starts a new machine.")
    if STATE.exists():
        sys.exit(f"{STATE} exists. First run: molecule destroy --scenario-name machine")
    CACHE.mkdir(exist_ok=True)
    DIRECTORY.mkdir(parents=True, exist_ok=True)
    start_network()
    if snapshot:
        run("cp", "--archive", kept, STATE)
        power_on("-loadvm", "kept")
        resume()
    else:
        make_keys()
        make_seed()
        make_disks()
        power_on()
        wait_for_boot()


def destroy() -> None:
    kill_process("qemu")
    kill_process("cache")
    for link in (TAP, BRIDGE):
        if Path("/sys/class/net", link).exists():
            run("ip", "link", "delete", link)
    if DIRECTORY.exists():
        shutil.rmtree(DIRECTORY)


if __name__ == "__main__":
    commands: dict[str, Callable[..., None]] = {"create": create, "save": save, "destroy": destroy}
    commands[sys.argv[1]](*sys.argv[2:])
