# SPDX-License-Identifier: GPL-3.0-or-later
"""The programs of the role instances_local, on recorded answers of kernels and on real directories."""

from __future__ import annotations

import importlib.util
import json
import os
import subprocess
import sys
import time
from pathlib import Path
from types import SimpleNamespace

import pytest

FILES = Path(__file__).parents[3] / "roles/instances_local/files"


def load(name):
    spec = importlib.util.spec_from_file_location(name, FILES / f"{name}.py")
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


check_host = load("check_host")
wait_machines = load("wait_machines")

ROUTES = """\
Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
eth0\t00000000\t010200C0\t0003\t0\t0\t0\t00000000\t0\t0\t0
eth0\t000200C0\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0
ac-dev\t0026AF0A\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0
tun0\t0000400A\t00000000\t0001\t0\t0\t0\t0000C0FF\t0\t0\t0
"""


def network(**change):
    return {"subnet": "10.175.38", "bridge": "ac-dev", "cache": "10.63.255.1", **change}


def test_a_vpn_for_all_traffic_is_no_overlap():
    half = "tun0 00000000 00000000 0001 0 0 0 00000080 0 0 0"
    assert check_host.route_problems(network(), ROUTES + half) == []


def test_own_bridge_is_no_overlap():
    assert check_host.route_problems(network(), ROUTES) == []


@pytest.mark.parametrize(
    ("change", "told"),
    [
        ({"bridge": "ac-blue"}, "10.175.38.0/24 on interface ac-dev; set instances_local_subnet to a different value"),
        ({"subnet": "192.0.2"}, "192.0.2.0/24 on interface eth0; set instances_local_subnet to a different value"),
        ({"subnet": "10.65.3"}, "10.64.0.0/10 on interface tun0; set instances_local_subnet to a different value"),
        (
            {"cache": "10.64.0.9"},
            "10.64.0.0/10 on interface tun0; set instances_local_cache_address to a different value",
        ),
    ],
)
def test_an_overlap_names_network_interface_and_variable(change, told):
    (problem,) = check_host.route_problems(network(**change), ROUTES)
    assert told in problem


def host(**change):
    return {"name": "box", "number": 2, "memory": "512M", "cpus": 1.0, **change}


def test_good_machines_have_no_problem():
    machines = [host(), host(name="mesos-slave1", number="3", memory="2G", cpus="0.5"), host(name="a", number=254)]
    assert check_host.machine_problems(machines) == []


@pytest.mark.parametrize(
    ("machines", "told"),
    [
        ([], "the aurora_cluster group has no hosts"),
        ([host(number=None)], "box: invalid instances_local_number None"),
        ([host(number=1)], "box: invalid instances_local_number 1"),
        ([host(number=255)], "box: invalid instances_local_number 255"),
        ([host(), host(name="other")], "other: instances_local_number 2 is already used by box"),
        ([host(memory="lots")], "box: invalid instances_local_memory 'lots'"),
        ([host(memory=1024)], "box: invalid instances_local_memory 1024"),
        ([host(cpus=0)], "box: invalid instances_local_cpus 0"),
        ([host(name="Box_")], "Box_: invalid machine name"),
    ],
)
def test_a_bad_machine_is_named_with_its_variable(machines, told):
    (problem,) = check_host.machine_problems(machines)
    assert problem.startswith(told)


def test_all_problems_come_at_once():
    assert len(check_host.machine_problems([host(number=0, memory="x", cpus="y"), host(name="-")])) == 4


def test_existing_machines(tmp_path):
    images = tmp_path / "images"
    (images / "bookworm-1").mkdir(parents=True)
    for name, image in {"kept": "bookworm-1", "other": "trixie-1", "lost": "bookworm-0", "extra": "bookworm-1"}.items():
        (tmp_path / "machines" / name).mkdir(parents=True)
        (tmp_path / "machines" / name / "image").symlink_to(images / image)
    addresses = {"kept": "10.0.0.2", "other": "10.0.0.3", "lost": "10.0.0.4", "new": "10.0.0.5"}
    machines = [host(name=name, address=address, release="bookworm") for name, address in addresses.items()]
    wish = {"directory": str(tmp_path), "machines": machines}
    problems, extra = check_host.existing_machines(wish)
    assert [problem.split()[0] for problem in problems] == ["lost:", "other"]
    assert extra == ["extra"]
    (tmp_path / "machines/extra/process.json").write_text('{"command": ["run", "--address=10.0.0.5"]}')
    assert check_host.existing_machines(wish)[0][-1].startswith(
        "new is new but has the same address as extra, an existing"
    )


@pytest.mark.system
def test_a_user_without_rights_is_told_before_anything_else():
    drop = ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"] if os.geteuid() == 0 else []
    nobody = subprocess.run(
        [*drop, "python3", "-"],
        input=(FILES / "check_host.py").read_text().replace("json.load(sys.stdin)", '{"machines": []}'),
        check=True,
        capture_output=True,
        text=True,
    )
    assert json.loads(nobody.stdout)["problems"] == [
        "you are not root; run the playbook as root",
        "the aurora_cluster group has no hosts",
    ]


DEFAULT = [
    "http://default.example/debian stable main",
    "http://default.example/debian stable-updates main",
    "http://default.example/debian-security stable-security main",
]
OWN = "https://own.example/debian/ bookworm main"


@pytest.mark.parametrize(
    ("debian", "others", "expected"),
    [
        ([OWN, "cdrom://Debian/ bookworm main"], [], [OWN]),
        ([], ["http://own.example/ubuntu/ noble main"], DEFAULT),
        (["cdrom://Debian/ bookworm main", "http://own.example/security/ bookworm-security main"], [], DEFAULT),
        ([], [], []),
    ],
)
def test_machines_get_debians_archive_on_any_system_with_apt(tmp_path, monkeypatch, debian, others, expected):
    (tmp_path / "template").write_text("Suite: sid\nBaseURI: https://default.example/debian/\n")
    monkeypatch.setattr(check_host, "APT_TEMPLATES", [tmp_path / "template"])
    monkeypatch.setattr(check_host, "lines_of", lambda *ask: debian if "Origin: Debian" in ask else debian + others)
    assert check_host.find_archives("") == expected
    assert {line.split()[0] for line in check_host.find_archives("http://named.example")} == {"http://named.example"}


@pytest.mark.system
def test_apt_brings_a_default_mirror(monkeypatch):
    monkeypatch.setattr(check_host, "lines_of", lambda *ask: [] if "Origin: Debian" in ask else ["ubuntu"])
    assert [line.split()[1] for line in check_host.find_archives("")] == ["stable", "stable-updates", "stable-security"]


@pytest.mark.parametrize("mirror", ["mirror.example", "file:/srv", "http://a.example b", "http://me:secret@a.example"])
def test_a_bad_mirror_is_refused(mirror):
    (problem,) = check_host.find_mirror_problems(mirror)
    assert "instances_local_mirror" in problem
    assert "secret" not in problem
    assert check_host.find_mirror_problems("https://mirror.example:8443/debian/") == []


def prepare(directory, *options):
    return subprocess.run(
        [
            *[sys.executable, FILES / "machine.py", "prepare", "--directory", directory, *options],
            *[f"one=127.0.70.2={directory}/image-1", f"two=127.0.70.3={directory}/image-2"],
        ],
        check=True,
        capture_output=True,
        text=True,
    ).stdout.splitlines()


@pytest.mark.system
def test_prepare_makes_what_is_missing_and_no_more(tmp_path):
    wanted = [
        *[f"{what} of {name}" for name in ("one", "two") for what in ("directory", "image", "host key")],
        "ssh key",
    ]
    assert prepare(tmp_path, "--dry-run") == [*wanted, "file ssh_config"]
    assert list(tmp_path.iterdir()) == []
    assert prepare(tmp_path) == [*wanted, "file known_hosts", "file ssh_config"]
    assert prepare(tmp_path) == []

    before = (tmp_path / "known_hosts").read_text()
    assert before.splitlines()[1].startswith("127.0.70.3,two ssh-ed25519 ")
    assert os.stat(tmp_path / "ssh_key").st_mode & 0o777 == 0o600

    # As after an interruption: the private half alone.
    (tmp_path / "machines/one/ssh_host_ed25519_key.pub").unlink()
    assert prepare(tmp_path) == ["host key of one", "file known_hosts"]
    assert (tmp_path / "known_hosts").read_text().splitlines()[1] == before.splitlines()[1]


@pytest.mark.system
def test_ssh_reads_its_configuration_as_meant(tmp_path):
    prepare(tmp_path)
    shown = subprocess.run(
        ["ssh", "-F", tmp_path / "ssh_config", "-G", "two"], check=True, capture_output=True, text=True
    ).stdout.splitlines()
    assert {
        "hostname 127.0.70.3",
        "user root",
        f"identityfile {tmp_path}/ssh_key",
        f"userknownhostsfile {tmp_path}/known_hosts",
        "stricthostkeychecking true",
    } <= set(shown)


@pytest.mark.system
def test_a_machine_that_stays_away_is_shown_with_its_console(tmp_path):
    prepare(tmp_path)
    (tmp_path / "machines/one/output.log").write_text("Failed to mount the disk.\n")
    done = subprocess.run(
        [
            *[sys.executable, FILES / "wait_machines.py", "--directory", tmp_path, "--cache", "127.0.0.1:9"],
            *["--timeout", "1", "--bridge", "ac-dev", "one=127.0.70.2"],
        ],
        check=True,
        capture_output=True,
        text=True,
    )
    answer = json.loads(done.stdout)
    assert answer["summary"].startswith("0 of 1 machines ready after ")
    (problem,) = answer["problems"]
    assert problem.startswith("one (127.0.70.2) is not ready: ")
    assert "Failed to mount the disk." in problem
    assert (
        "If you do not need the data on any machine in this set, you can also recreate the set: run destroy.yml"
        in problem
    )


@pytest.mark.parametrize(
    ("filtering", "lost"),
    [([], set()), (["old"], set()), (["old", "new"], {"old", "new"})],
)
def test_a_machine_may_filter_one_that_it_does_not_know_yet(monkeypatch, filtering, lost):
    """As a member of a cluster with firewall_enabled does with a machine that was just added."""
    machines = {"old": "127.0.70.2", "new": "127.0.70.3"}

    def ask(_config, _name, question, _deadline):
        return "cannot reach it" if any(f"/{machines[name]}/22" in question for name in filtering) else ""

    monkeypatch.setattr(wait_machines, "ask", ask)
    assert set(wait_machines.cut_off(Path("ssh_config"), machines, [*machines])) == lost


@pytest.mark.parametrize(("comes_back", "reason"), [(False, "its process has ended"), (True, "")])
def test_the_wait_ends_with_the_machines_process_unless_it_reboots(tmp_path, monkeypatch, comes_back, reason):
    (home := tmp_path / "machines/one").mkdir(parents=True)
    subprocess.run(["sh", "-c", "echo $$ >process.pid"], cwd=home, check=True)
    clock = [0]

    def ssh(command, **_more):
        clock[0] += 1
        if comes_back and clock[0] == 3:
            (home / "process.pid").write_text(str(os.getpid()))
        return subprocess.CompletedProcess(command, 0 if comes_back and clock[0] > 20 else 255, "", "No route to host")

    monkeypatch.setattr(wait_machines, "time", SimpleNamespace(monotonic=lambda: clock[0], sleep=lambda _seconds: None))
    monkeypatch.setattr(wait_machines.subprocess, "run", ssh)
    assert wait_machines.ask(tmp_path / "ssh_config", "one", "true", 600) == reason
    assert clock[0] < 30


def test_the_time_limit_of_a_path_says_nothing_about_the_boot(tmp_path, monkeypatch):
    def late(command, timeout, **_more):
        raise subprocess.TimeoutExpired(command, timeout)

    monkeypatch.setattr(wait_machines.subprocess, "run", late)
    question = wait_machines.REACHES.format("127.0.70.2", 22)
    assert wait_machines.ask(tmp_path, "new", question, time.monotonic() + 1) == "timed out waiting for a response"


def test_the_remedy_follows_the_reason():
    assert "iifname ac-dev accept" in wait_machines.remedy("cannot reach 10.70.0.9:22", "10.63.255.1:3143", "ac-dev")
    assert "firewall" in wait_machines.remedy("cannot reach 10.63.255.1:3143", "10.63.255.1:3143", "ac-dev")
    assert "package cache" in wait_machines.remedy("cannot reach 10.63.255.1:3143", "10.63.255.1:3143", "ac-dev")
    assert "another machine" in wait_machines.remedy("cannot reach 10.70.0.9:22", "10.63.255.1:3143", "ac-dev")


@pytest.mark.parametrize("content", ["machines", "named-by-address"])
@pytest.mark.system
def test_the_package_cache_ends_with_the_last_set(tmp_path, content):
    sets, lock = tmp_path / "sets", tmp_path / "lock"
    cache, other = sets / ".package-cache", sets / "other"
    command = [sys.executable, FILES / "end_cache.py", f"--lock={lock}", f"--cache={cache}", "--address=127.0.70.9"]

    def end() -> str:
        return subprocess.run(command, check=True, capture_output=True, text=True).stdout

    assert end() == ""
    cache.mkdir(parents=True)
    (other / content).mkdir(parents=True)
    # The shell notes its pid where the process is looked for, as the module local_processes has it.
    shell = ["sh", "-c", f"echo $$ >{cache}/process.pid; exec sleep 60"]
    with subprocess.Popen(shell, env={**os.environ, "AURORA_CLUSTER_PROCESS": str(cache)}) as process:
        while not (cache / "process.pid").exists():
            pass
        assert (end(), process.poll(), cache.exists()) == ("", None, True)
        (other / content).rmdir()
        other.rmdir()
        ending = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
        process.wait(30)
        assert ending.communicate(timeout=30)[0] == "the package cache\n"
    assert not sets.exists()

    cache.mkdir(parents=True)
    (sets / "own-notes").touch()
    (sets / "own-directory").mkdir()
    assert (end(), end()) == ("the package cache\n", "")
    assert {path.name for path in sets.iterdir()} == {"own-notes", "own-directory"}


def test_a_machine_that_was_upgraded_runs_its_new_release(tmp_path):
    home, image = tmp_path / "machines/box", tmp_path / "images/bookworm-1"
    image.mkdir(parents=True)
    (home / "upper/usr/lib").mkdir(parents=True)
    (home / "image").symlink_to(image)
    wish = {"directory": str(tmp_path), "machines": [host(release="trixie", address="10.0.0.2")]}
    [problem] = check_host.existing_machines(wish)[0]
    assert problem.startswith("box runs bookworm, but its instances_local_release is trixie")
    (home / "upper/usr/lib/os-release").write_text('VERSION_CODENAME=trixie\nVERSION_ID="13"\n')
    assert check_host.existing_machines(wish)[0] == []
    # Its command stays, because with another one it would restart.
    assert check_host.upgraded(wish) == ["box"]
    assert check_host.upgraded({**wish, "machines": [host(release="bookworm")]}) == []
