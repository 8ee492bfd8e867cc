# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import os
import socket

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils import _machine
from ansible_collections.aurora.cluster.plugins.modules import machine_info as module

HEADER = "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n"
ROW = "   {n}: {local} 00000000:0000 {state} 00000000:00000000 00:00000000 00000000     0        0 {inode} 1 0 100 0 0 10 0\n"


@pytest.fixture
def proc(tmp_path):
    """A small /proc: a master on 5050, an unseen process on 8081, a connection that does not listen."""
    net = tmp_path / "net"
    net.mkdir()
    (net / "tcp").write_text(
        HEADER
        + ROW.format(n=0, local="00000000:13BA", state="0A", inode=111)
        + ROW.format(n=1, local="0100007F:1F91", state="0A", inode=222)
        + ROW.format(n=2, local="0100007F:13BA", state="01", inode=333)
    )
    (net / "tcp6").write_text(HEADER + ROW.format(n=0, local="0" * 24 + "01000000:0885", state="0A", inode=444))
    for pid, command, cgroup, inode in [
        (812, "mesos-master", "1:name=systemd:/system.slice/mesos-master.service\n", 111),
        (90, "java", "0::/machine.slice/box.scope/system.slice/zookeeper.service\n", 444),
    ]:
        directory = tmp_path / str(pid)
        (directory / "fd").mkdir(parents=True)
        os.symlink(f"socket:[{inode}]", directory / "fd" / "7")
        os.symlink("/dev/null", directory / "fd" / "0")
        (directory / "comm").write_text(f"{command}\n")
        (directory / "cgroup").write_text(f"4:memory:/user.slice\n{cgroup}")
    return str(tmp_path)


def test_sockets_and_their_holders(proc):
    assert module.listening(proc) == [
        {"port": 2181, "address": "::1", "pid": 90, "command": "java", "unit": "zookeeper.service"},
        {"port": 5050, "address": "0.0.0.0", "pid": 812, "command": "mesos-master", "unit": "mesos-master.service"},
        {"port": 8081, "address": "127.0.0.1", "pid": None, "command": None, "unit": None},
    ]


@pytest.mark.parametrize(
    ("text", "unit"),
    [
        ("0::/system.slice/nginx.service\n", "nginx.service"),
        ("0::/system.slice/nginx.service/worker\n", "nginx.service"),
        ("12:cpu:/x.service\n1:name=systemd:/user.slice/user-0.slice/session-3.scope\n", "session-3.scope"),
        ("0::/init.scope\n", "init.scope"),
        ("0::/\n", None),
        ("", None),
    ],
)
def test_unit_of_a_process(text, unit):
    assert _machine.parse_unit(text) == unit


@pytest.mark.parametrize(("family", "address"), [(socket.AF_INET, "127.0.0.1"), (socket.AF_INET6, "::1")])
def test_a_real_socket_is_found(family, address):
    with socket.socket(family) as server:
        try:
            server.bind((address, 0))
        except OSError:
            pytest.skip(f"this machine has no {address}")
        port = server.getsockname()[1]
        assert [entry for entry in module.listening() if entry["port"] == port] == []
        server.listen()
        (found,) = [entry for entry in module.listening() if entry["port"] == port]
    assert (found["address"], found["pid"]) == (address, os.getpid())
    assert found["command"]


@pytest.mark.parametrize(
    ("text", "system"),
    [
        (
            'PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\nNAME="Debian GNU/Linux"\nVERSION_ID="12"\nID=debian\n',
            {"id": "debian", "version": "12", "name": "Debian GNU/Linux 12 (bookworm)"},
        ),
        (
            "NAME='Debian GNU/Linux'\nID=debian\nVERSION_CODENAME=sid\n",
            {"id": "debian", "version": "", "name": "Debian GNU/Linux"},
        ),
        ("", {"id": "", "version": "", "name": ""}),
    ],
)
def test_the_system(text, system):
    assert _machine.parse_os_release(text) == system


FIB_TRIE = """\
Main:
  +-- 0.0.0.0/0 3 0 5
     |-- 0.0.0.0
        /0 universe UNICAST
        +-- 127.0.0.0/31 1 0 0
           |-- 127.0.0.0
              /8 host LOCAL
     +-- 192.0.2.0/30 2 0 2
        |-- 192.0.2.0
           /24 link UNICAST
        |-- 192.0.2.2
           /32 host LOCAL
     |-- 192.0.2.255
        /32 link BROADCAST
Local:
     |-- 192.0.2.2
        /32 host LOCAL
"""


def test_addresses():
    inet6 = "fd000000000000000000000000000002 0a 40 00 80     eth0\n"
    assert _machine.local_addresses(FIB_TRIE, inet6) == ["127.0.0.0/8", "192.0.2.2", "fd00::2"]
    assert _machine.local_addresses("", "") == []


@pytest.mark.parametrize(
    ("limits", "megabytes"),
    [([], 2000), (["max\n", ""], 2000), (["", "9223372036854771712\n"], 2000), (["536870912\n"], 512)],
)
def test_memory_is_what_a_container_leaves_of_it(limits, megabytes):
    assert _machine.memory_mb("MemTotal:        2048000 kB\nMemFree: 1 kB\n", limits) == megabytes


def test_memory_that_is_not_told():
    assert _machine.memory_mb("", []) is None


def test_cgroups_that_can_be_written():
    mounts = (
        "cgroup /sys/fs/cgroup/cpu cgroup rw,nosuid,relatime,cpu,cpuacct 0 0\n"
        "cgroup /sys/fs/cgroup/memory cgroup ro,nosuid,memory 0 0\n"
        "cgroup /sys/fs/cgroup/systemd cgroup rw,xattr,name=systemd 0 0\n"
        "cgroup2 /sys/fs/cgroup cgroup2 rw,freezer 0 0\n"
    )
    assert _machine.writable_controllers(mounts) == ["cpu", "cpuacct"]
    assert _machine.cgroup2_mount(mounts) == "/sys/fs/cgroup"
    assert _machine.cgroup2_mount(mounts.partition("cgroup2")[0]) == ""


def test_a_directory_that_would_be_made(tmp_path):
    state = module.file_system(str(tmp_path / "a" / "b"))
    assert (state["found"], state["read_only"]) == (str(tmp_path), False)
    assert state["free_mb"] > 0


def test_a_directory_behind_a_link(tmp_path):
    (tmp_path / "disk").mkdir()
    (tmp_path / "link").symlink_to(tmp_path / "disk")
    assert module.file_system(str(tmp_path / "link" / "new"))["found"] == str(tmp_path / "disk")


def test_this_machine():
    found = module.machine(["/"])
    assert found["architecture"] == os.uname().machine
    assert found["user"]["id"] == os.geteuid()
    assert found["memory_mb"] > 0
    assert "127.0.0.0/8" in found["addresses"]
    assert found["directories"][0]["path"] == "/"
    with open("/proc/1/comm") as comm:
        assert found["service_manager"] in ("systemd", comm.read().strip())


def test_a_proxy_is_tried_and_its_password_not_told():
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]
        assert module.silent_proxies([f"http://127.0.0.1:{port}", f"127.0.0.1:{port}"]) == {}
    assert module.silent_proxies([f"http://user:secret@127.0.0.1:{port}/"]) == {
        f"127.0.0.1:{port}": "Connection refused"
    }


@pytest.mark.parametrize(
    ("hostname", "own_names", "found"),
    [("a" * 64, [], "a" * 64), ("a" * 64, ["A" * 64], ""), ("a" * 64, None, ""), ("localhost", [], "")],
)
def test_a_host_name_that_nothing_resolves_is_returned(monkeypatch, hostname, own_names, found):
    """No resolver is asked for a label of 64 letters."""
    monkeypatch.setattr(socket, "gethostname", lambda: hostname)
    assert module.find_unresolved_hostname(own_names) == found
