# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out whether this computer can run the wanted machines, and leave nothing behind but enabled cgroup controllers.

Reads the wish as JSON from standard input and answers with JSON: problems (it cannot work), notes (it works, but not
fully), extra (machines that exist and are not wanted) and facts about the computer that the role works with.
"""

from __future__ import annotations

import ipaddress
import json
import os
import pathlib
import platform
import re
import shutil
import subprocess
import sys
import tempfile

CONTAINER = "In a checkout of the collection, tools/container.sh up runs the machines in a container instead"
# Where apt's own tools find Debian's default mirror. Ubuntu's package python-apt-common has this file too.
# Its name has a capital letter before version 3.
APT_TEMPLATES = list(pathlib.Path("/usr/share/python-apt/templates").glob("[Dd]ebian.info"))

# Mounts an overlay and makes a bridge and every namespace a machine needs, all of it in namespaces that end with the trial.
TRIALS = {
    "namespaces": (
        ["unshare", "--mount", "--pid", "--fork", "--uts", "--ipc", "--net", "--cgroup", "true"],
        "root needs the CAP_SYS_ADMIN capability, which must be granted explicitly in a container",
    ),
    "bridges": (
        ["unshare", "--net", "sh", "-c", "ip link add trial type bridge && ip link add name a type veth peer name b"],
        "load the bridge and veth kernel modules",
    ),
    "overlay mounts": (
        [
            "unshare",
            "--mount",
            "sh",
            "-c",
            "cd {directory} && mkdir lower upper work root"
            " && mount -t overlay trial -o lowerdir=lower,upperdir=upper,workdir=work root",
        ],
        "load the overlay kernel module, and keep instances_local_directory on a file system that is not itself an overlay",
    ),
}


def platform_problems() -> list[str]:
    uname = os.uname()
    if uname.sysname != "Linux":
        return [f"local machines require Linux, but this computer runs {uname.sysname}"]
    problems = []
    if uname.machine != "x86_64":
        problems.append(f"local machines require amd64 (x86_64), but this computer is {uname.machine}")
    if os.geteuid() != 0:
        problems.append("you are not root; run the playbook as root")
    if not shutil.which("apt-get"):
        problems.append(
            f"apt-get not found; local machines are built from Debian packages with Debian tools. {CONTAINER}"
        )
    return problems


def kernel_problems(directory: pathlib.Path) -> list[str]:
    while not directory.is_dir():
        directory = directory.parent
    problems = []
    for what, (command, remedy) in TRIALS.items():
        if what == "bridges" and not shutil.which("ip"):
            continue  # iproute2 is among the packages that are installed next
        with tempfile.TemporaryDirectory(dir=directory, prefix=".trial-") as scratch:
            argv = [part.format(directory=scratch) for part in command]
            result = subprocess.run(argv, check=False, capture_output=True, text=True)
        if result.returncode:
            problems.append(f"{what} do not work on this computer ({result.stderr.strip()}); {remedy}")
        if what == "namespaces" and problems:
            break  # the other trials need them
    return problems


def limit_obstacle(tree: pathlib.Path, file: str, enable: str = "") -> str:
    """Return what keeps this file of a cgroup from being set, tried in a cgroup made for it, or nothing."""
    scratch = tree / f"aurora-cluster-trial-{os.getpid()}"
    try:
        if enable:
            # Stays enabled: by the end of the trial another set's machines may rely on it.
            (tree / "cgroup.subtree_control").write_text(f"+{enable}\n", encoding="ascii")
        scratch.mkdir()
        try:
            (scratch / file).write_text((scratch / file).read_text(encoding="ascii"), encoding="ascii")
        finally:
            scratch.rmdir()
    except OSError as error:
        return f"cannot set {file} under {tree} ({error.strerror})"
    return ""


def unified_obstacle(tree: pathlib.Path, controller: str, file: str, under_systemd: bool) -> str:
    """Return what keeps a controller of version 2 from limiting machines, or nothing."""
    offered = tree / "cgroup.controllers"
    if not offered.exists() or controller not in offered.read_text(encoding="ascii").split():
        return f"this kernel has no {controller} cgroup controller"
    if under_systemd:
        return ""  # the tree is systemd's, which enables what is offered
    # The kernel's own root has no type, and it alone may hold processes and enable controllers for cgroups below.
    if (tree / "cgroup.type").exists() and (tree / "cgroup.procs").read_text(encoding="ascii").strip():
        return f"cgroup {tree} contains processes (typical in a container)"
    return limit_obstacle(tree, file, controller)


def unenforced_limits(root: pathlib.Path, unified: bool, under_systemd: bool) -> list[str]:
    """Return a note for each limit of the machines that will not hold."""
    notes = []
    for option, controller, v1, v2 in (
        ("cpus", "cpu", "cpu.cfs_quota_us", "cpu.max"),
        ("memory", "memory", "memory.limit_in_bytes", "memory.max"),
    ):
        if not unified and (root / controller).is_dir():
            obstacle = limit_obstacle(root / controller, v1)
        else:
            obstacle = unified_obstacle(root if unified else root / "unified", controller, v2, under_systemd)
        if obstacle:
            notes.append(f"{obstacle}, so instances_local_{option} is not enforced")
    return notes


def cgroup_state(
    root: pathlib.Path = pathlib.Path("/sys/fs/cgroup"), under_systemd: bool = os.path.isdir("/run/systemd/system")
) -> tuple[list[str], list[str]]:
    """Return problems and notes about the cgroup trees."""
    unified = (root / "cgroup.controllers").exists()
    if not unified and not (root / "systemd").is_dir() and not (root / "unified").is_dir():
        return [
            f"neither a cgroup v2 hierarchy nor the systemd hierarchy is mounted under {root}; run: "
            f"mkdir {root}/systemd && mount -t cgroup -o none,name=systemd systemd {root}/systemd"
        ], []
    if not os.access(root / ("cgroup.procs" if unified else "systemd"), os.W_OK):
        return [f"{root} is read-only (typical in a container that is not allowed to create cgroups)"], []
    return [], unenforced_limits(root, unified, under_systemd)


def route_problems(wish: dict, routes: str) -> list[str]:
    """Compare the wanted networks with the kernel's routing table (the format of /proc/net/route)."""
    wanted = {
        ipaddress.ip_network(f"{wish['subnet']}.0/24"): (wish["bridge"], "instances_local_subnet"),
        ipaddress.ip_network(wish["cache"]): ("lo", "instances_local_cache_address"),
    }
    problems = []
    for line in routes.splitlines()[1:]:
        interface, destination, *_rest, mask, _mtu, _window, _irtt = line.split()
        existing = ipaddress.ip_network(
            (int(destination, 16).to_bytes(4, sys.byteorder), bin(int(mask, 16)).count("1"))
        )
        # A VPN splits the default route into a few large parts. No private network is larger than /8.
        if existing.prefixlen < 8:
            continue
        problems += [
            f"{variable} ({network}) overlaps network {existing} on interface {interface}; set {variable} to a different value"
            for network, (ours, variable) in wanted.items()
            if interface != ours and existing.overlaps(network)
        ]
    return problems


def machine_problems(machines: list[dict]) -> list[str]:
    problems = []
    if not machines:
        problems.append("the aurora_cluster group has no hosts")
    taken: dict[int, str] = {}
    for machine in machines:
        name = machine["name"]
        try:
            number = int(machine["number"])
        except (TypeError, ValueError):
            number = 0
        if not re.fullmatch(r"[a-z0-9]([a-z0-9-]{0,40}[a-z0-9])?", name):
            problems.append(
                f"{name}: invalid machine name; use up to 42 lowercase letters, digits and hyphens, with no leading or trailing hyphen"
            )
        if not 2 <= number <= 254:
            problems.append(
                f"{name}: invalid instances_local_number {machine['number']!r}; expected a number from 2 to 254"
            )
        elif number in taken:
            problems.append(
                f"{name}: instances_local_number {number} is already used by {taken[number]}; numbers must be unique"
            )
        else:
            taken[number] = name
        if not re.fullmatch(r"[1-9][0-9]*[MG]", str(machine["memory"])):
            problems.append(
                f"{name}: invalid instances_local_memory {machine['memory']!r}; expected a size such as 512M or 2G"
            )
        try:
            enough = float(machine["cpus"]) >= 0.01
        except (TypeError, ValueError):
            enough = False
        if not enough:
            problems.append(
                f"{name}: invalid instances_local_cpus {machine['cpus']!r}; expected a number of CPUs, such as 0.5 or 2"
            )
    return problems


LOSS = "Removing the set deletes all its machines and their data"


def existing_machines(wish: dict) -> tuple[list[str], list[str]]:
    """Return problems with machines that exist already, and the names of those that are not wanted."""
    directory = pathlib.Path(wish["directory"]) / "machines"
    if not directory.is_dir():
        return [], []
    problems = []
    present = sorted(path.name for path in directory.iterdir() if path.is_dir())
    releases = {machine["name"]: machine["release"] for machine in wish["machines"]}
    for name in present:
        link = directory / name / "image"
        if not link.is_symlink():
            continue  # an interrupted run made the directory and no more
        image = pathlib.Path(os.readlink(link))
        if name in releases and release_of(directory / name, image) != releases[name]:
            problems.append(
                f"{name} runs {release_of(directory / name, image)}, but its instances_local_release is {releases[name]}. Revert the variable, upgrade the "
                f"machine with aurora.cluster.update_machines, or remove this set of machines (destroy.yml). {LOSS}"
            )
        elif not image.is_dir():
            problems.append(
                f"{name}: its image {image} is missing, and {name} cannot start without it; restore it from a copy, "
                f"or remove this set of machines (destroy.yml). {LOSS}"
            )
    wanted = {machine["name"] for machine in wish["machines"]}
    extra = [name for name in present if name not in wanted]
    taken = {address_of(directory / name): name for name in extra}
    problems += [
        f"{machine['name']} is new but has the same address as {taken[machine['address']]}, an existing machine that is no longer in the inventory; "
        "give the new machine a different instances_local_number, or reuse the old name"
        for machine in wish["machines"]
        if machine["address"] in taken
    ]
    return problems, extra


def release_of(machine: pathlib.Path, image: pathlib.Path) -> str:
    """Return the Debian release of a machine: that of its image, unless it was upgraded."""
    own = machine / "upper/usr/lib/os-release"
    upgraded = (
        re.search(r"^VERSION_CODENAME=(\w+)", own.read_text(encoding="utf-8"), re.MULTILINE) if own.is_file() else None
    )
    return upgraded[1] if upgraded else image.name.partition("-")[0]


def upgraded(wish: dict) -> list[str]:
    """Return the machines that were made with another Debian release than they are wanted with."""
    links = {
        machine["name"]: pathlib.Path(wish["directory"], "machines", machine["name"], "image")
        for machine in wish["machines"]
    }
    return [
        machine["name"]
        for machine in wish["machines"]
        if links[machine["name"]].is_symlink()
        and not os.path.basename(os.readlink(links[machine["name"]])).startswith(f"{machine['release']}-")
    ]


def address_of(machine: pathlib.Path) -> str | None:
    """Return the address that a machine was last started with."""
    definition = machine / "process.json"
    words = json.loads(definition.read_text(encoding="utf-8"))["command"] if definition.exists() else []
    return next((word.removeprefix("--address=") for word in words if word.startswith("--address=")), None)


def lines_of(*command: str) -> list[str]:
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout.splitlines()


def find_archives(mirror: str) -> list[str]:
    """Return Debian's archives for the machines, as apt lists them. The list is empty if apt must first update its lists."""
    if mirror:
        return [f"{mirror} stable main", f"{mirror} stable-updates main"]
    ask = ["apt-get", "indextargets", "--format=$(REPO_URI) $(CODENAME) $(COMPONENT)", "Identifier: Packages"]
    debian = lines_of(*ask, "Origin: Debian", "Architecture: amd64")
    own = [line for line in debian if line.startswith(("http:", "https:", "mirror+file:"))]
    if any("-" not in line.split()[1] for line in own):
        return own
    if not lines_of(*ask) or not APT_TEMPLATES:
        return []
    template = APT_TEMPLATES[0].read_text(encoding="utf-8")
    found = re.search(r"^BaseURI: *https?(://\S+/debian)/?$", template, re.MULTILINE)
    return [*find_archives(f"http{found[1]}"), f"http{found[1]}-security stable-security main"] if found else []


def find_mirror_problems(mirror: str) -> list[str]:
    # A login would be copied into the image and the logs, so the message does not repeat the value.
    if not mirror or re.fullmatch(r"https?://[^\s/@]+(/[^\s@]*)?", mirror):
        return []
    return ["invalid instances_local_mirror; expected an address without a login, such as http://mirror.example/debian"]


def gather_facts(wish: dict) -> dict:
    """Ask dpkg, apt and the kernel what the role decides on."""
    packages = (
        line.split() for line in lines_of("dpkg-query", "--show", "--showformat=${Package} ${db:Status-Status}\n")
    )
    settings = {name: "".join(lines_of("apt-config", "dump", "--format", "%v", name)) for name in wish["settings"]}
    addresses = lines_of("ip", "-oneline", "address", "show", "up") if shutil.which("ip") else []
    return {
        "installed": [name for name, status in packages if name in wish["packages"] and status == "installed"],
        "apt_targets": find_archives(wish["mirror"]),
        "debian": platform.freedesktop_os_release()["ID"] == "debian",
        "apt_settings": {name: value for name, value in settings.items() if value},
        "addresses": [" ".join(line.split()[1:4]) for line in addresses],
        "existing": [path for path in wish["paths"] if os.path.exists(path)],
    }


def main() -> None:
    wish = json.load(sys.stdin)
    problems = platform_problems()
    answer: dict = {"notes": [], "extra": []}
    if not problems:
        problems = kernel_problems(pathlib.Path(wish["directory"]))
        cgroup_problems, answer["notes"] = cgroup_state()
        problems += cgroup_problems + find_mirror_problems(wish["mirror"])
        problems += route_problems(wish, pathlib.Path("/proc/net/route").read_text(encoding="ascii"))
        old_problems, answer["extra"] = existing_machines(wish)
        problems += old_problems
        answer["upgraded"] = upgraded(wish)
        answer["facts"] = gather_facts(wish)
    json.dump({"problems": problems + machine_problems(wish["machines"]), **answer}, sys.stdout)


if __name__ == "__main__":
    main()
