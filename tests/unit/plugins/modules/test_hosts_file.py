# SPDX-License-Identifier: GPL-3.0-or-later
"""The module as Ansible runs it: a process of its own, on real files."""

from __future__ import annotations

import glob
import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import ansible
import pytest
from run_ansible import run_ansible

ROOT = Path(__file__).parents[4]
RUN = """
import json, sys
from ansible.module_utils.testing import patch_module_args
from ansible_collections.aurora.cluster.plugins.modules import hosts_file
if len(sys.argv) > 2:
    hosts_file.HOSTS, hosts_file.ROOT = sys.argv[2:]
with patch_module_args(json.loads(sys.argv[1])):
    hosts_file.main()
"""
ALPHA = {"address": "10.0.0.1", "names": ["alpha", "a"]}
BETA = {"address": "fd00::2", "names": ["beta"]}
USER = b"127.0.0.1 localhost\n"
BLOCK = b"# BEGIN aurora.cluster hosts: blue\n10.0.0.1\talpha a\nfd00::2\tbeta\n# END aurora.cluster hosts: blue\n"


def command(path, python=sys.executable, **options):
    arguments = {"path": str(path), "block": "blue", "entries": [ALPHA, BETA], **options}
    return [
        python,
        "-c",
        RUN,
        json.dumps({key: value for key, value in arguments.items() if value is not None}),
    ]


def environment():
    # Other Pythons use this one's ansible-core.
    return {
        **os.environ,
        "PYTHONPATH": os.pathsep.join([str(ROOT / "collections"), str(Path(ansible.__path__[0]).parent)]),
    }


def run(path, prefix=(), **options):
    done = subprocess.run(
        [*prefix, *command(path, **options)], env=environment(), capture_output=True, text=True, check=False
    )
    assert done.stdout, done.stderr
    return json.loads(done.stdout)


def warnings(result):
    return [str(item["event"]["msg"] if isinstance(item, dict) else item) for item in result.get("warnings", [])]


@pytest.fixture
def hosts(tmp_path):
    path = tmp_path / "hosts"
    path.write_bytes(USER)
    return path


def test_present_again_and_absent(hosts):
    result = run(hosts, brief=True)
    assert hosts.read_bytes() == USER + BLOCK
    assert result["changed"] is True
    assert result["path"] == str(hosts)
    assert "alpha" not in json.dumps(result), "a brief result does not repeat its input"

    before = hosts.stat()
    folder = hosts.parent.stat()
    result = run(hosts)
    assert result["changed"] is False
    assert result["released"] == []
    assert (hosts.stat().st_ino, hosts.stat().st_mtime_ns) == (before.st_ino, before.st_mtime_ns)
    assert hosts.parent.stat().st_mtime_ns == folder.st_mtime_ns

    assert run(hosts, entries=[BETA])["changed"] is True
    assert b"alpha" not in hosts.read_bytes()
    assert run(hosts, entries=None, state="absent")["changed"] is True
    assert run(hosts, entries=None, state="absent")["changed"] is False
    assert hosts.read_bytes() == USER
    assert os.listdir(hosts.parent) == ["hosts"]


@pytest.mark.ansible
@pytest.mark.smoke
def test_ansible_writes_the_block_once(hosts):
    arguments = json.dumps({"path": str(hosts), "block": "blue", "entries": [ALPHA, BETA]})
    here = ["-i", "here,", "-c", "local", "-e", json.dumps({"ansible_python_interpreter": sys.executable}), "here"]
    for result in ("CHANGED", "SUCCESS"):
        done = run_ansible(["ansible", *here, "-m", "aurora.cluster.hosts_file", "-a", arguments], cwd=ROOT)
        assert f"here | {result}" in done.stdout, done.stdout + done.stderr
        assert hosts.read_bytes() == USER + BLOCK


def test_check_mode_and_diff_tell_exactly_what_a_run_does(hosts):
    hosts.write_bytes(b"127.0.1.1 alpha # caf\xe9")
    options = {"loopback": "release", "_ansible_diff": True}
    predicted = run(hosts, _ansible_check_mode=True, **options)
    assert hosts.read_bytes() == b"127.0.1.1 alpha # caf\xe9"
    assert os.listdir(hosts.parent) == ["hosts"]
    done = run(hosts, **options)
    own = {"invocation", "size", "atomic"}
    assert {key: done[key] for key in done.keys() - own} == {key: predicted[key] for key in predicted.keys() - own}
    assert done["diff"]["before"] == "127.0.1.1 alpha # caf\\xe9"
    assert done["diff"]["after"] == hosts.read_bytes().decode("utf-8", "backslashreplace")
    assert done["released"] == [{"line": 1, "address": "127.0.1.1", "names": ["alpha"]}]


def test_a_result_tells_what_came_went_and_stayed(hosts):
    hosts.write_bytes(USER + b"# START ours\n10.0.0.1 alpha\n10.0.0.3 gamma\n# STOP ours\n")
    marked = {"writer": "blockinfile", "marker": "# {mark} ours", "marker_begin": "START", "marker_end": "STOP"}
    result = run(hosts, adopt=[marked], validate="grep -q beta %s")
    assert hosts.read_bytes() == USER + BLOCK
    assert (result["block"], result["atomic"], result["entries"]) == ("blue", True, [ALPHA, BETA])
    assert result["added"] == [{"address": "10.0.0.1", "names": ["a"]}, BETA]
    assert result["removed"] == [{"address": "10.0.0.3", "names": ["gamma"]}]
    assert result["kept"] == [{"address": "10.0.0.1", "names": ["alpha"]}]
    assert result["adopted"] == [{"first_line": 2, "last_line": 5}]
    again = run(hosts)
    assert (again["added"], again["removed"], again["kept"]) == ([], [], [ALPHA, BETA])
    gone = run(hosts, entries=None, state="absent")
    assert (gone["entries"], gone["removed"]) == ([], [ALPHA, BETA])


def test_a_refused_file_is_left_alone(hosts):
    hosts.write_bytes(USER + BLOCK[:-10])
    result = run(hosts, backup=True)
    assert result["failed"] is True
    assert "line 2: the block '# {mark} aurora.cluster hosts: blue' has no end marker" in result["msg"]
    assert hosts.read_bytes() == USER + BLOCK[:-10]
    assert os.listdir(hosts.parent) == ["hosts"]


@pytest.mark.parametrize(
    ("options", "told"),
    [
        ({"entries": [{"address": "10.0.0.1", "names": ["a\n6.6.6.6 bank"]}]}, "is not a valid host name"),
        ({"entries": [{"address": "10.0.0.1", "names": ["a 6.6.6.6"]}]}, "is not a valid host name"),
        ({"entries": [{"address": "10.0.0.1\n6.6.6.6", "names": ["a"]}]}, "is not an IPv4 or IPv6 address"),
        ({"block": "a\nb"}, "is not a valid block name"),
        ({"entries": None}, "state is present but all of the following are missing: entries"),
        ({"entries": [ALPHA, {"address": "10.0.0.2", "names": ["a"]}]}, "a has two addresses, 10.0.0.1 and 10.0"),
        ({"entries": [None]}, "entry 1: expected a mapping with the keys address and names, got None"),
        (
            {"entries": [{"address": "10.0.0.1"}]},
            "entry 1: expected a mapping with the keys address and names, got {'address': '10.0.0.1'}",
        ),
        ({"entries": {"address": "10.0.0.1", "names": ["a"]}}, "expected a list or text in hosts file format"),
        (
            {"adopt": [{"writer": "blockinfile", "marker": "none"}]},
            "adopt: the marker 'none' must start with # and contain {mark}",
        ),
        ({"validate": "grep %s '"}, "No closing quotation"),
        ({"validate": "true"}, "validate must contain %s"),
        ({"validate": "grep -q gamma %s"}, "validate failed with exit status 1"),
    ],
)
def test_what_is_refused_changes_nothing(hosts, options, told):
    result = run(hosts, backup=True, **options)
    assert result["failed"] is True
    assert told in result["msg"]
    assert hosts.read_bytes() == USER
    assert os.listdir(hosts.parent) == ["hosts"]


def test_entries_that_hold_nothing_are_refused(hosts):
    """`entries:` with nothing behind it is null in YAML."""
    given = command(hosts)
    given[3] = json.dumps({"path": str(hosts), "block": "blue", "entries": None})
    done = subprocess.run(given, env=environment(), capture_output=True, text=True, check=False)
    assert json.loads(done.stdout)["msg"] == (
        "entries: expected a list or text in hosts file format, got None; use [] for an empty block"
    )
    assert hosts.read_bytes() == USER


def test_entries_can_be_lines_of_a_hosts_file(hosts):
    assert run(hosts, entries="fd00::2 beta\n10.0.0.1\talpha  a\n")["changed"] is True
    assert hosts.read_bytes() == USER + BLOCK
    assert run(hosts)["changed"] is False


def test_a_name_may_have_two_addresses(hosts):
    result = run(hosts, entries=[ALPHA, {"address": "10.0.0.2", "names": ["A"]}], duplicates="warn")
    assert warnings(result) == ["entries: entry 2: A has two addresses, 10.0.0.1 and 10.0.0.2"]
    assert b"\n10.0.0.1\talpha a\n10.0.0.2\tA\n" in hosts.read_bytes()


def test_a_name_with_an_underscore_is_written_and_told(hosts):
    result = run(hosts, entries=[{"address": "10.0.0.1", "names": ["zk_1"]}])
    assert b"\n10.0.0.1\tzk_1\n" in hosts.read_bytes()
    assert "zk_1: RFC 1123 does not allow underscores" in warnings(result)[0]


PYTHONS = sorted(
    {
        found
        for version in ("3.11", "3.13")
        for found in [
            shutil.which(f"python{version}"),
            *glob.glob(f".cache/pythons/{version}/bin/python3"),  # from tools/find_python.sh
            *glob.glob(os.path.expanduser(f"~/.pyenv/versions/{version}.*/bin/python")),
        ]
        if found and subprocess.run([found, "-c", ""], check=False, capture_output=True).returncode == 0
    }
)


@pytest.mark.parametrize("python", [sys.executable, *PYTHONS])
def test_every_python_writes_the_same(hosts, python):
    """What Python calls an IPv4 address in IPv6 clothes, and whether it is a loopback address, changed in 3.13."""
    hosts.write_bytes(b"::ffff:127.0.0.1 alpha\n::ffff:10.0.0.9 beta\n")
    entries = [{"address": "::ffff:10.0.0.9", "names": ["alpha", "beta"]}, {"address": "FD00:0::2", "names": ["beta"]}]
    result = run(hosts, python=python, entries=entries, loopback="release")
    assert result["released"] == [{"line": 1, "address": "127.0.0.1", "names": ["alpha"]}]
    block = BLOCK.replace(b"10.0.0.1\talpha a", b"10.0.0.9\talpha beta")
    released = b"# aurora.cluster released [blue=alpha] from 1: ::ffff:127.0.0.1 alpha\n"
    assert hosts.read_bytes() == released + b"::ffff:10.0.0.9 beta\n" + block


def test_the_machines_own_name_on_a_loopback_line_is_told(hosts):
    name = os.uname().nodename
    hosts.write_bytes(b"127.0.1.1 %s.corp.example.org\n" % name.encode())
    (told,) = warnings(run(hosts, entries=[{"address": "198.51.100.1", "names": [name]}], loopback="release"))
    assert told.startswith(f"line 1 still maps {name}.corp.example.org to 127.0.1.1: ")
    assert warnings(run(hosts, entries=[{"address": "198.51.100.1", "names": ["alpha"]}], block="red")) == []


def test_a_block_of_somebody_else_survives_an_adoption_that_stays_configured(hosts):
    adopt = [{"writer": "blockinfile"}, {"writer": "vagrant_hostmanager", "id": "any"}]
    run(hosts, adopt=adopt)
    foreign = b"# BEGIN ANSIBLE MANAGED BLOCK\n10.5.5.5 licence-server.corp\n# END ANSIBLE MANAGED BLOCK\n"
    with hosts.open("ab") as stream:
        stream.write(foreign)
    for state in ("present", "absent"):
        result = run(hosts, adopt=adopt, state=state)
        assert foreign in hosts.read_bytes()
        assert ["contains none of the requested names" in told for told in warnings(result)] == [True] * (
            state == "present"
        )


@pytest.mark.slow
@pytest.mark.parametrize("exists", [True, False])
def test_a_line_another_program_writes_meanwhile_is_kept(hosts, exists):
    """A shell adds a line at every moment; see the tests of update() for each moment of a run."""
    if not exists:
        hosts.unlink()
    stop = hosts.with_name("stop")
    script = 'i=0; while [ ! -e "$2" ]; do i=$((i+1)); echo "10.9.9.9 printer$i" >> "$1"; sleep 0.004; done; echo $i'
    writer = subprocess.Popen(["sh", "-c", script, "sh", str(hosts), str(stop)], stdout=subprocess.PIPE)
    for state in ("present", "absent") * 4:
        assert "failed" not in run(hosts, state=state, backup=True)
    stop.touch()
    lines = [b"10.9.9.9 printer%d" % number for number in range(1, int(writer.communicate()[0]) + 1)]
    # One that went into the old file while it was replaced comes after those that the new one got meanwhile.
    assert sorted(line for line in hosts.read_bytes().splitlines() if b"printer" in line) == sorted(lines)


def test_a_backup_is_the_old_file(hosts):
    result = run(hosts, backup=True)
    assert Path(result["backup_file"]).read_bytes() == USER
    assert "backup_file" not in run(hosts, backup=True)


def test_a_symbolic_link_stays_one(hosts, tmp_path):
    link = tmp_path / "etc-hosts"
    link.symlink_to("hosts")
    refused = run(link, follow=False)
    assert (refused["failed"], hosts.read_bytes()) == (True, USER)
    assert "is a symbolic link: set follow to true to edit its target" in refused["msg"]
    assert run(link)["path"] == str(hosts)
    assert link.is_symlink()
    assert hosts.read_bytes() == USER + BLOCK


def test_a_missing_file_is_created_and_told(tmp_path):
    result = run(tmp_path / "hosts", _ansible_check_mode=True)
    assert result["changed"] is True
    assert not (tmp_path / "hosts").exists()
    result = run(tmp_path / "hosts")
    assert (tmp_path / "hosts").read_bytes() == BLOCK
    assert (tmp_path / "hosts").stat().st_mode & 0o777 == 0o644
    assert "does not exist and will be created" in warnings(result)[0]
    assert run(tmp_path / "none", entries=None, state="absent")["changed"] is False
    assert not (tmp_path / "none").exists()


def test_ten_runs_at_once_all_end_up_in_the_file(hosts):
    names = [f"set{number}" for number in range(10)]
    runs = [
        subprocess.Popen(
            command(hosts, block=name, entries=[{"address": f"10.0.1.{number}", "names": [f"machine-{name}"]}]),
            env=environment(),
            stdout=subprocess.PIPE,
        )
        for number, name in enumerate(names)
    ]
    results = [json.loads(process.communicate(timeout=60)[0]) for process in runs]
    assert all(result["changed"] for result in results)
    content = hosts.read_bytes()
    assert content.startswith(USER)
    for number, name in enumerate(names):
        block = f"# BEGIN aurora.cluster hosts: {name}\n10.0.1.{number}\tmachine-{name}\n# END aurora.cluster hosts: {name}\n"
        assert content.count(block.encode()) == 1
    assert len(content.splitlines()) == 1 + 3 * len(names)
    assert os.listdir(hosts.parent) == ["hosts"]


needs_namespaces = pytest.mark.system


@needs_namespaces
@pytest.mark.parametrize("folder", ["rw", "ro"])
def test_a_bind_mounted_file_is_written_in_place(hosts, tmp_path, folder):
    """As /etc/hosts in a container: the name is a mount point, so no rename can replace it."""
    inside = tmp_path / "etc"
    inside.mkdir()
    (inside / "hosts").touch()
    prepare = 'mount -t tmpfs none "$1" && touch "$1/hosts" && mount --bind "$2" "$1/hosts"'
    if folder == "ro":
        prepare += ' && mount -o remount,ro "$1"'
    script = f'set -e; {prepare}; shift 2; exec "$@"'
    prefix = ["unshare", "-m", "sh", "-c", script, "sh", str(inside), str(hosts)]
    number = hosts.stat().st_ino
    result = run(inside / "hosts", prefix)
    assert result["changed"] is True
    assert hosts.read_bytes() == USER + BLOCK
    assert run(inside / "hosts", prefix)["changed"] is False
    assert run(inside / "hosts", prefix, entries=None, state="absent")["changed"] is True
    assert hosts.read_bytes() == USER
    assert hosts.stat().st_ino == number


@needs_namespaces
def test_check_mode_tells_what_a_run_could_not_write(hosts, tmp_path):
    """Whoever may not write, and where nothing can be written, a prediction of a change would be wrong."""
    script = 'set -e; mount --bind "$1" "$1"; mount -o remount,ro,bind "$1"; shift; exec "$@"'
    prefix = ["unshare", "-m", "sh", "-c", script, "sh", str(hosts.parent)]
    for check in (True, False):
        result = run(hosts, prefix, _ansible_check_mode=check, backup=True)
        assert result["msg"] == f"cannot edit {hosts}: [Errno 30] Read-only file system: '{hosts}'"
        assert os.listdir(hosts.parent) == ["hosts"]
    hosts.write_bytes(USER + BLOCK)
    assert run(hosts, prefix, _ansible_check_mode=True)["changed"] is False


@needs_namespaces
def test_the_resolver_reads_what_was_written(hosts):
    hosts.write_bytes(b"127.0.0.1 localhost alpha\r\n10.7.7.7 beta # stale\r\n")
    run(hosts, loopback="release", on_conflict="release")
    script = 'set -e; mount --bind "$1" /etc/hosts; for name in alpha a beta localhost; do getent -s files ahosts $name; done'
    done = subprocess.run(
        ["unshare", "-m", "sh", "-c", script, "sh", str(hosts)], capture_output=True, text=True, check=True
    )
    assert {line.split()[0] for line in done.stdout.splitlines()} - {"::1"} == {"10.0.0.1", "fd00::2", "127.0.0.1"}
    assert "10.7.7.7" not in done.stdout


@pytest.mark.parametrize(
    ("value", "loopback", "told"),
    [
        ("true", "warn", "regenerate {hosts} without this block"),
        ("localhost", "release", "own name to a loopback address again"),
        ("localhost", "warn", None),
        ("false", "release", None),
    ],
)
def test_cloud_init_is_named_when_it_would_undo_the_work(hosts, tmp_path, value, loopback, told):
    (tmp_path / "etc/cloud").mkdir(parents=True)
    (tmp_path / "etc/cloud/cloud.cfg").write_text(f"manage_etc_hosts: {value}\n")
    done = subprocess.run(
        [*command(hosts, loopback=loopback), str(hosts), str(tmp_path)],
        env=environment(),
        capture_output=True,
        check=True,
    )
    found = " ".join(warnings(json.loads(done.stdout)))
    if told:
        assert told.format(hosts=hosts) in found
        assert (
            f"{tmp_path}/etc/cloud/cloud.cfg sets manage_etc_hosts: {value}. Set manage_etc_hosts: false in that file"
            in found
        )
    else:
        assert found == ""


def test_proxmox_is_named_also_when_its_section_is_adopted(hosts, tmp_path):
    hosts.write_text("# --- BEGIN PVE ---\n10.0.0.1 alpha\n# --- END PVE ---\n")
    given = command(hosts, adopt=[{"writer": "blockinfile", "marker": "# --- {mark} PVE ---"}])
    done = subprocess.run([*given, str(hosts), str(tmp_path)], env=environment(), capture_output=True, check=True)
    assert "create /etc/.pve-ignore.hosts" in " ".join(warnings(json.loads(done.stdout)))
    assert hosts.read_bytes() == BLOCK


def test_a_name_that_settings_reach_stays_until_they_do_not(tmp_path):
    """Mesos reaches no ZooKeeper while a single name in its settings is unknown."""
    path, settings = tmp_path / "hosts", tmp_path / "mesos-cluster"
    (tmp_path / "old-cluster").mkdir()
    gone = [
        {"address": "10.0.0.1", "names": ["alpha", "a", "old-1"]},
        {"address": "10.0.0.9", "names": ["zk9", "nine"]},
    ]
    run(path, entries=gone)
    settings.write_text("MESOS_ZK=zk://mesos:secret@alpha:2181,zk9:2181,old-1:2181/mesos\nMESOS_HOSTNAME=nine\n")
    for changed in (True, False):
        result = run(path, entries=[BETA, ALPHA], keep_reached_by=[f"{tmp_path}/*-cluster", "/nowhere/*"])
        assert result["changed"] is changed
        assert path.read_bytes().split(b"\n")[1:4] == [b"10.0.0.1\talpha a old-1", b"10.0.0.9\tzk9", b"fd00::2\tbeta"]
    settings.write_text("MESOS_ZK=zk://alpha:2181/mesos\n")
    run(path, keep_reached_by=[str(settings)])
    assert path.read_bytes() == BLOCK
    run(path, state="absent", entries=None, keep_reached_by=[str(settings)])
    assert path.read_bytes() == b""


def test_a_name_is_not_kept_for_settings_where_somebody_has_given_it_another_address(hosts, tmp_path):
    (tmp_path / "mesos").write_text("MESOS_ZK=zk://alpha:2181,zk9:2181/mesos\n")
    by_hand = USER + b"10.9.9.9 zk9\n"
    hosts.write_bytes(by_hand + BLOCK.replace(b"fd00", b"10.0.0.9\tzk9\nfd00"))
    assert run(hosts, keep_reached_by=[f"{tmp_path}/mesos"])["changed"] is True
    assert hosts.read_bytes() == by_hand + BLOCK
