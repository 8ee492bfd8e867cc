# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import machines as preflight
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from members import MACHINE

NGINX = {"port": 5050, "address": "0.0.0.0", "pid": 812, "command": "nginx", "unit": "nginx.service"}
DEFAULTS = {
    "mesos_master_port": 5050,
    "mesos_slave_work_dir": "/var/lib/mesos/agent",
    "zookeeper_client_port": 2181,
    "zookeeper_java_options": "-Xms128m -Xmx256m",
}
V1 = ["blkio", "cpu", "cpuacct", "freezer", "memory"]
EMPTY = {
    "path": "/var/lib/zookeeper",
    "found": "/var/lib",
    "free_mb": 5000,
    "files_left": 9,
    "read_only": False,
    "size_mb": 9000,
    "noexec": False,
}
WORK = {**EMPTY, "path": "/var/lib/mesos/agent"}
TRIXIE = {"id": "debian", "version": "13", "name": "Debian GNU/Linux 13 (trixie)"}


def said_of(machine, variables=None, components=("zookeeper",)):
    """Return problems and warnings of the machine a, at 10.0.0.1, in these groups."""
    hosts = {"a": {"ansible_host": "10.0.0.1", **(variables or {})}}
    groups = {component: ["a"] for component in components}
    problems, warnings = Problems(), Problems()
    preflight.check_machine({**MACHINE, **machine}, "a", hosts, groups, DEFAULTS, problems, warnings)
    return problems.lines(), warnings.lines()


def test_a_machine_as_it_should_be():
    assert said_of({}) == ([], [])


def test_a_user_is_told_that_local_machines_need_root(monkeypatch):
    monkeypatch.setattr("os.geteuid", lambda: 1000)
    problem = {"kind": "failed", "reason": "Unable to create local directories"}
    (line,), _warnings = said_of({"problem": problem}, {"aurora_cluster_provider": "local"})
    assert line.endswith("need root, and `ansible-playbook aurora.cluster.provision` creates them")


@pytest.mark.parametrize(
    ("kind", "reason", "said"),
    [
        (
            "unreachable",
            'Data could not be sent to "a". Make sure this host can be reached over ssh: ssh: connect to host: refused',
            "does not answer at 10.0.0.1 (ssh: connect to host: refused): start the machine",
        ),
        (
            "become",
            "sudo: sorry, you must have a tty to run sudo",
            "cannot become root (sudo: sorry, you must have a tty to run sudo): remove requiretty",
        ),
        (
            "become",
            "Missing sudo password",
            "cannot become root (Missing sudo password): provide the sudo password",
        ),
        (
            "become",
            "Duplicate prompt.\n[sudo via ansible, key=abc] password:Sorry, try again.\n[sudo via ansible, key=abc] password:",
            "cannot become root (Sorry, try again.): provide the sudo password with --ask-become-pass",
        ),
        (
            "become",
            "Premature end of stream.\n>>> Standard Error\n/bin/sh: 1: sudo: not found",
            "cannot become root (/bin/sh: 1: sudo: not found): install sudo, or",
        ),
        (
            "python",
            "The module interpreter '/usr/bin/python3' was not found.",
            "no working Python found (The module interpreter '/usr/bin/python3' was not found.): install the python3 package",
        ),
        (
            "failed",
            "failed to transfer file to /tmp/x /root/.ansible/tmp/ansible-tmp-1-2/AnsiballZ_machine_info.py:\n\n"
            "dd: error writing '/root/.ansible/tmp/ansible-tmp-1-2/AnsiballZ_machine_info.py': No space left on device\n"
            "1+0 records in\n0+0 records out\n0 bytes copied, 0.000148839 s, 0.0 kB/s\n",
            "cannot write to /root/.ansible/tmp (No space left on device): free up space or repair the disk",
        ),
        (
            "unreachable",
            "Failed to create temporary directory. mkdir: cannot create directory \u2018/home/ann/.ansible/tmp/ansible-tmp-1\u2019: "
            "Read-only file system",
            "cannot write to /home/ann/.ansible/tmp (Read-only file system): free up space or repair the disk",
        ),
        (
            "failed",
            "OSError: [Errno 28] No space left on device",
            "cannot write to Ansible's remote temp directory (No space left on device): free up space or repair the disk",
        ),
        (
            "failed",
            "FileNotFoundError: [Errno 2] No usable temporary directory found in ['/tmp', '/root']",
            "a disk is full or read-only: No usable temporary directory found in ['/tmp', '/root']. Free up or repair the disk. "
            "On the machine, `df -h` shows the free space, and `df -i` the free inodes",
        ),
        (
            "failed",
            "/proc/net/tcp is missing",
            "failed to inspect the machine (/proc/net/tcp is missing): run `ansible a -m",
        ),
    ],
)
def test_a_machine_that_cannot_be_asked(kind, reason, said):
    (line,) = said_of({"problem": {"kind": kind, "reason": reason}})[0]
    assert line.startswith(f"host a: {said}")


@pytest.mark.parametrize("version", ["12", "13"])
def test_releases_that_are_taken(version):
    assert said_of({"system": {"id": "debian", "version": version, "name": "Debian"}}) == ([], [])


@pytest.mark.parametrize(
    ("fact", "value", "said"),
    [
        (
            "system",
            {"id": "debian", "version": "11", "name": "Debian 11"},
            "runs Debian 11, which is not supported: use",
        ),
        (
            "system",
            {"id": "debian", "version": "", "name": "Debian trixie/sid"},
            "runs Debian trixie/sid, which is not supported",
        ),
        (
            "system",
            {"id": "ubuntu", "version": "24.04", "name": "Ubuntu 24.04"},
            "runs Ubuntu 24.04, which is not supported: use Debian 12 or 13",
        ),
        ("system", {"id": "", "version": "", "name": ""}, "runs an unknown operating system"),
        ("service_manager", "sysvinit", "unsupported service manager (sysvinit)"),
        (
            "user",
            {"name": "debian", "id": 1000},
            "tasks run as user debian, but the roles require root: set ansible_become",
        ),
        ("architecture", "riscv64", "unsupported CPU architecture (riscv64)"),
        (
            "python",
            {"version": "3.8.10", "executable": "/usr/bin/python3"},
            "Python 3.8.10 is too old: install 3.11 or later",
        ),
    ],
)
def test_another_system(fact, value, said):
    (line,) = said_of({fact: value})[0]
    assert line.startswith("host a: ")
    assert said in line


@pytest.mark.parametrize(
    ("variables", "said"),
    [
        ({}, None),
        ({"cluster_address": ["10.0.0.1", "fd00::1"]}, None),
        ({"ansible_host": "203.0.113.9", "cluster_address": "10.0.0.1"}, None),
        ({"ansible_host": "127.0.0.11"}, None),
        ({"ansible_host": "203.0.113.9", "hosts_candidates": ["inner_address"]}, None),
        (
            {"cluster_address": "10.0.0.2"},
            "cluster_address (10.0.0.2) is not assigned to any interface (addresses found: 10.0.",
        ),
        ({"ansible_host": "203.0.113.9"}, "ansible_host (203.0.113.9) is not assigned to any interface"),
        ({"cluster_address": ["10.0.0.1", "fd00::2"]}, "cluster_address (fd00::2) is not assigned to any interface"),
    ],
)
def test_an_address_that_the_machine_has_or_has_not(variables, said):
    lines = said_of({}, variables)[0]
    if said is None:
        assert lines == []
    else:
        (line,) = lines
        assert line.startswith(f"host a: {said}")
        assert "set cluster_address to the address that other machines use to reach this one" in line


def test_addresses_that_are_not_told():
    assert said_of({"addresses": None}, {"cluster_address": "10.0.0.2"}) == ([], [])


@pytest.mark.parametrize(
    ("memory", "components", "variables", "said"),
    [
        (256, ["zookeeper"], {}, None),
        (None, ["zookeeper"], {}, None),
        (255, ["zookeeper"], {}, "has 255 MiB, but its components need 256 MiB (zookeeper: 256)"),
        (
            400,
            ["zookeeper", "mesos_master", "mesos_slave"],
            {},
            "need 512 MiB (zookeeper: 256, mesos_master: 128, mesos_slave: 128)",
        ),
        (2000, ["zookeeper"], {"zookeeper_java_options": "-Xmx512m -Xmx4G"}, "lower -Xmx in zookeeper_java_options"),
        (200, ["aurora_scheduler"], {"aurora_scheduler_java_options": "-Xmx512m"}, None),
        (
            200,
            ["aurora_scheduler"],
            {"aurora_scheduler_java_options": "-Xmx524288k", "aurora_scheduler_java_home": "/opt/jdk8"},
            "need 512 MiB (aurora_scheduler: 512)",
        ),
    ],
)
def test_memory(memory, components, variables, said):
    lines = said_of({"memory_mb": memory}, variables, components)[0]
    if said is None:
        assert lines == []
    else:
        (line,) = lines
        assert line.startswith("host a: not enough memory: the machine has ")
        assert said in line


@pytest.mark.parametrize(
    ("state", "said"),
    [
        ({}, None),
        ({"free_mb": 64}, None),
        ({"files_left": None}, None),
        (
            {"free_mb": 3},
            "the file system containing /var/lib has only 3 MiB free: free up space, or use a different directory",
        ),
        ({"files_left": 0}, "the file system containing /var/lib has run out of inodes"),
        ({"read_only": True}, "the file system containing /var/lib is read-only"),
    ],
)
def test_a_disk_without_room(state, said):
    lines = said_of({"directories": [{**EMPTY, **state}]}, {"zookeeper_data_dir": "/var/lib/zookeeper"})[0]
    if said is None:
        assert lines == []
    else:
        (line,) = lines
        assert line.startswith("host a: zookeeper_data_dir (/var/lib/zookeeper): ")
        assert said in line


def test_a_full_disk_is_told_once():
    variables = {"zookeeper_data_dir": "/srv/a", "zookeeper_data_log_dir": "/srv/b"}
    states = [{**EMPTY, "path": path, "found": "/srv", "free_mb": 0} for path in ("/srv/a", "/srv/b")]
    assert len(said_of({"directories": states}, variables)[0]) == 1


@pytest.mark.parametrize(
    ("offset", "said"),
    [(-29, None), (3600.2, "3600 s ahead of the controller"), (-7200.0, "7200 s behind the controller")],
)
def test_a_clock_is_worth_a_warning(offset, said):
    problems, warnings = said_of({"clock_offset": offset})
    assert problems == []
    if said is None:
        assert warnings == []
    else:
        (line,) = warnings
        assert line.startswith("host a: the clock is ")
        assert said in line


def test_ports_are_not_seen_by_other_users_than_root():
    machine = {"listening": [NGINX], "user": {"name": "debian", "id": 1000}}
    (line,) = said_of(machine, components=["mesos_master"])[0]
    assert "tasks run as user debian" in line


@pytest.mark.parametrize(
    ("groups", "variables", "listening", "said"),
    [
        (
            ["mesos_master"],
            {},
            [NGINX],
            "port 5050 (mesos_master_port) is already in use by nginx (pid 812, unit nginx.service)",
        ),
        (["mesos_master"], {}, [{**NGINX, "unit": "mesos-master.service"}], None),
        (["mesos_master"], {"mesos_master_port": 5055}, [NGINX], None),
        (["mesos_master"], {"mesos_master_port": "5055"}, [{**NGINX, "port": 5055}], "port 5055 (mesos_master_port)"),
        (["zookeeper"], {}, [NGINX], None),
        (
            ["mesos_slave"],
            {"mesos_slave_port": 5051},
            [{**NGINX, "port": 5051, "unit": "mesos-agent.service", "job": "shop/prod/web"}],
            "port 5051 (mesos_slave_port) is already in use by a task of the job shop/prod/web (nginx, pid 812)",
        ),
        (
            ["mesos_slave", "aurora_scheduler"],
            {"mesos_slave_observer_port": 5050},
            [NGINX],
            "(mesos_slave_observer_port)",
        ),
        (["mesos_slave"], {"mesos_slave_observer_port": 5050}, [NGINX], None),
        (
            ["mesos_slave", "aurora_scheduler"],
            {"mesos_slave_observer_port": 5050, "mesos_slave_observer": False},
            [NGINX],
            None,
        ),
        (["mesos_master"], {}, [{**NGINX, "pid": None, "command": None, "unit": None}], "in use by an unknown process"),
    ],
)
def test_ports(groups, variables, listening, said):
    problems = Problems()
    members = {group: ["a"] for group in groups}
    preflight.check_taken_ports("a", {"a": variables}, members, DEFAULTS, listening, problems)
    if said is None:
        assert problems.lines() == []
    else:
        (line,) = problems.lines()
        assert line.startswith("host a: ")
        assert said in line


@pytest.mark.parametrize(
    ("variables", "writable", "said"),
    [
        ({}, [], None),
        ({"mesos_slave_launcher": "auto"}, [], None),
        ({"mesos_slave_launcher": "linux"}, V1, None),
        ({"mesos_slave_launcher": "linux"}, [], "mesos_slave_launcher is set to linux"),
        ({"mesos_slave_images": "mesos"}, V1, None),
        ({"mesos_slave_images": "mesos"}, [], "mesos_slave_images is set to mesos"),
        ({"mesos_slave_isolation": ["posix/cpu"]}, [], None),
        ({"mesos_slave_isolation": ["cgroups/cpu", "cgroups/mem"]}, V1, None),
        ({"mesos_slave_isolation": ["cgroups/cpu", "posix/mem"]}, [], "mesos_slave_isolation includes cgroups/cpu,"),
    ],
)
def test_cgroups(variables, writable, said):
    lines = said_of({"cgroup_controllers": writable}, variables, ["mesos_slave"])[0]
    if said is None:
        assert lines == []
    else:
        (line,) = lines
        assert line.startswith(f"host a: {said}")
        assert "no writable v1 hierarchy for cpu, cpuacct, freezer, memory" in line


CLUSTERD = {"aurora_cluster_mesos_distribution": "clusterd"}
OWN_SOURCE = {**CLUSTERD, "aurora_cluster_mesos_packages": {"directory": "/srv/packages"}}
SIDE_BY_SIDE = {"cgroup2": "/sys/fs/cgroup/unified", "cgroup_controllers": V1}


@pytest.mark.parametrize(
    ("machine", "variables", "components", "said"),
    [
        ({}, CLUSTERD, ["mesos_master", "mesos_slave"], ""),
        ({"cgroup2": "/sys/fs/cgroup"}, CLUSTERD, ["mesos_slave"], ""),
        ({"cgroup_controllers": V1}, CLUSTERD, ["mesos_slave"], ""),
        (SIDE_BY_SIDE, {}, ["mesos_slave"], ""),
        (SIDE_BY_SIDE, CLUSTERD, ["mesos_master"], ""),
        (SIDE_BY_SIDE, CLUSTERD, ["mesos_slave"], "cgroup v2 is mounted at /sys/fs/cgroup/unified alongside cgroup v1"),
        ({"system": TRIXIE}, CLUSTERD, ["mesos_master"], "clusterd has no upstream package for Debian 13"),
        ({"system": TRIXIE}, OWN_SOURCE, ["mesos_master"], ""),
        ({"system": TRIXIE}, CLUSTERD, ["aurora_scheduler"], ""),
        (
            {},
            {**CLUSTERD, "update_machines_release": "trixie"},
            ["mesos_slave"],
            "clusterd has no upstream package for Debian 13",
        ),
    ],
)
def test_where_clusterd_cannot_run(machine, variables, components, said):
    lines = said_of(machine, variables, components)[0]
    assert len(lines) == bool(said)
    for line in lines:
        assert line.startswith(f"host a: {said}")
        assert "set aurora_cluster_mesos_distribution to apache for this machine" in line


def test_a_system_that_is_not_supported_is_told_once():
    ubuntu = {"system": {"id": "ubuntu", "version": "22.04", "name": "Ubuntu 22.04"}}
    (line,) = said_of(ubuntu, {}, ["mesos_master", "mesos_slave"])[0]
    assert line.startswith("host a: runs Ubuntu 22.04, which is not supported: use Debian 12 or 13")


def test_a_proxy_that_refuses():
    (line,), _warnings = said_of({"silent_proxies": {"proxy:3128": "Connection refused"}})
    assert line.startswith(
        "host a: cannot reach the proxy at proxy:3128 (Connection refused): start the proxy, or correct aurora_cluster_proxy"
    )


@pytest.mark.parametrize("what", [{"mesos_slave_launcher": "linux"}, {"mesos_slave_images": "mesos"}])
def test_debian_13_is_not_told_to_boot_with_cgroup_version_1(what):
    """Its kernel cannot limit memory by it, so the same refusal would follow, and no task would be limited any more."""
    told = {
        system: said_of({"system": {**TRIXIE, "version": system}}, what, ["mesos_slave"])[0] for system in ("12", "13")
    }
    assert ["boot with" in line for lines in told.values() for line in lines] == [True, False]
    assert "Debian 13 cannot limit memory with cgroup v1, so set" in told["13"][0]


def test_a_debian_13_that_limits_no_task():
    booted = {"system": TRIXIE, "cgroup_controllers": ["cpu", "cpuacct", "freezer"]}
    problems, (warning,) = said_of(booted, {}, ["mesos_slave"])
    assert problems == []
    assert "remove systemd.unified_cgroup_hierarchy=0 from the kernel command line" in warning
    assert said_of({"system": TRIXIE}, {}, ["mesos_slave"]) == ([], [])


@pytest.mark.parametrize(
    ("noexec", "components", "refused"),
    [
        (True, ["mesos_slave", "aurora_scheduler"], True),
        (False, ["mesos_slave", "aurora_scheduler"], False),
        (True, ["mesos_slave"], False),  # without Aurora's executor, nothing is started there
    ],
)
def test_a_disk_from_which_no_program_starts(noexec, components, refused):
    problems, warnings = said_of({"directories": [{**WORK, "noexec": noexec}]}, {}, components)
    assert warnings == []
    assert len(problems) == refused
    for line in problems:
        assert line.startswith(
            "host a: mesos_slave_work_dir (/var/lib/mesos/agent): the file system containing /var/lib is mounted noexec"
        )
        assert "remount it with exec, or use a different directory" in line


@pytest.mark.parametrize(
    ("resources", "said"),
    [
        ({}, None),
        ({"mem": 2000, "disk": 9000, "ports": "[31000-32767]"}, None),
        ({"mem": 900000}, "mem is 900000, but the machine has only 2000 MiB of memory"),
        ({"mem(web)": 1500, "mem(*)": 1500}, "mem is 3000, but the machine has only 2000 MiB of memory"),
        ({"disk": 9000000}, "disk is 9000000, but the machine has only 9000 MiB of disk space at /var/lib"),
        ({"ports(web)": "[31000-33000]"}, "Linux uses ports 32768-33000 for outgoing connections"),
    ],
)
def test_more_than_the_machine_has(resources, said):
    problems, warnings = said_of({"directories": [WORK]}, {"mesos_slave_resources": resources}, ["mesos_slave"])
    assert problems == []
    assert len(warnings) == bool(said)
    assert all(said in line for line in warnings)


def test_the_upstream_scheduler_needs_the_machines_own_name():
    machine = {"unresolved_hostname": "two"}
    embedded = {"aurora_scheduler_install_method": "package", "aurora_scheduler_package_version": "0.22.0+embedded1"}
    assert said_of(machine, embedded, ["aurora_scheduler"]) == ([], [])
    [problem], _warnings = said_of(machine, {**embedded, "aurora_scheduler_release": "0.25.0"}, ["aurora_scheduler"])
    assert "own host name two" in problem
    assert "hosts_aliases: [two]" in problem


def test_an_agent_that_cannot_separate_tasks_is_refused():
    [line] = said_of({"separation_obstacle": "/ is not a shared mount"}, {}, ["mesos_slave"])[0]
    assert "/ is not a shared mount" in line
