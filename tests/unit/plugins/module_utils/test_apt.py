# SPDX-License-Identifier: GPL-3.0-or-later
"""The real apt and dpkg in a directory: locks, pins, holds and failing scripts."""

from __future__ import annotations

import fcntl
import socket
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._apt import calls, packages
from ansible_collections.aurora.cluster.plugins.module_utils._apt.calls import Apt, Failed
from ansible_collections.aurora.cluster.plugins.module_utils._apt.programs import find_missing_programs
from doubles.apt_root import AptRoot, run_command

pytestmark = pytest.mark.system


@pytest.fixture
def machine(tmp_path, monkeypatch):
    return AptRoot(tmp_path, monkeypatch)


@pytest.mark.parametrize(
    "path", ["lib/apt/lists/lock", "cache/apt/archives/lock", "lib/dpkg/lock", "lib/dpkg/lock-frontend"]
)
def test_each_lock_is_waited_for(machine, path):
    machine.publish("main", ("tool", "1"))
    refused = []
    with open(machine.root / "var" / path, "w") as lock:
        fcntl.lockf(lock, fcntl.LOCK_EX)

        def run_and_unlock(words, **more):
            answer = run_command(words, **more)
            if answer[0]:
                refused.append(answer[2])
                fcntl.lockf(lock, fcntl.LOCK_UN)
            return answer

        Apt(run_and_unlock).refresh()
        Apt(run_and_unlock).get("install", "--assume-yes", "tool")
    assert len(refused) == 1
    assert machine.list_versions() == {"tool": "1"}


def test_a_lock_that_stays_is_reported(machine, monkeypatch):
    monkeypatch.setattr(calls, "PATIENCE", 0)
    with open(machine.root / "var/lib/apt/lists/lock", "w") as lock:
        fcntl.lockf(lock, fcntl.LOCK_EX)
        with pytest.raises(Failed, match=r"after waiting 0 s.*held by process"):
            machine.apt.refresh()


@pytest.mark.parametrize("hangs", [1, 2])
def test_a_refresh_that_hangs_gets_one_more_try(machine, hangs):
    machine.publish("main", ("tool", "1"))
    hook = f"echo >>{machine.root}/tries; [ $(wc -l <{machine.root}/tries) -gt {hangs} ] || sleep 600"
    machine.write("etc/apt/apt.conf.d/hang", f'APT::Update::Pre-Invoke:: "{hook}";')
    limits = iter(["1", "1" if hangs == 2 else "600"])  # only a try that hangs has to be short

    def run(words, **more):
        assert words[:3] == ["timeout", "--kill-after=10", "600"]
        tries = (machine.root / "tries").read_text() if (machine.root / "tries").exists() else ""
        answer = run_command([*words[:2], next(limits), *words[3:]], **more)
        machine.write("tries", tries + "\n")  # a busy computer may not have reached the hook
        return answer

    if hangs == 1:
        Apt(run).refresh(strict=True)
    else:
        with pytest.raises(
            Failed, match=rf"on {socket.gethostname()} did not end within 600 s, in two tries. Check the"
        ):
            Apt(run).refresh(strict=True)
    assert list(limits) == []


def test_an_installation_has_no_time_limit(machine):
    machine.publish("main", ("tool", "1"))
    programs = set()

    def run(words, **more):
        programs.add(words[0])
        return run_command(words, **more)

    packages.install(Apt(run), ["tool"])
    assert ("apt-get" in programs, "timeout" in programs) == (True, False)


def test_a_source_that_fails_is_named_with_the_remedy(machine):
    machine.write("etc/apt/sources.list.d/gone.list", f"deb copy:{machine.root}/gone stable main\n")
    with pytest.raises(Failed, match=r"/gone.* disable that source in /etc/apt/sources.list"):
        machine.apt.refresh(strict=True)


@pytest.mark.parametrize("strict", [True, False])
def test_a_source_with_a_new_label_is_named_with_the_remedy(machine, strict):
    machine.publish("main", ("tool", "1"))
    machine.publish("main", ("tool", "2"), label="Renamed", listed=False)
    with pytest.raises(Failed, match=r"'Renamed'.* run `apt-get update --allow-releaseinfo-change`"):
        machine.apt.refresh(strict=strict)
    machine.apt.get("update", "--allow-releaseinfo-change")
    machine.apt.refresh(strict=strict)


def test_the_lines_of_a_failed_script_are_shown(machine):
    script = 'echo "The disk is gone." >&2; for n in 1 2 3 4 5; do echo "advice $n"; done; exit 1'
    machine.publish("main", ("tool", "1", "", script))
    with pytest.raises(Failed, match=r"The disk is gone\..*exit status 1") as error:
        packages.install(machine.apt, ["tool"])
    assert "advice 5" in str(error.value)
    with pytest.raises(Failed, match=r"The disk is gone\."):
        machine.apt.repair()


def test_a_script_that_prints_latin_1_gives_valid_text(machine):
    machine.publish("main", ("tool", "1", "", r"printf 'Ger\344t fehlt\n'; exit 1"))
    with pytest.raises(Failed, match="Ger\ufffdt fehlt"):
        packages.install(machine.apt, ["tool"])


def test_daemons_do_not_start_and_the_policy_of_the_machine_comes_back(machine):
    policy = Path(calls.POLICY)
    policy.write_text("of the machine")
    machine.publish("main", ("tool", "1", "", f"{policy}; [ $? = 101 ]"))
    packages.install(machine.apt, ["tool"])
    assert policy.read_text() == "of the machine"

    # An interrupted run leaves this behind.
    policy.rename(f"{policy}.aurora-cluster")
    policy.write_text(calls.NO_STARTS)
    packages.install(machine.apt, ["tool"])
    assert [path.read_text() for path in policy.parent.iterdir()] == ["of the machine"]


def test_a_policy_is_left_only_with_our_text_and_without_an_installation(machine):
    policy = Path(calls.POLICY)
    assert not calls.is_policy_left(run_command)
    policy.write_text(f"{calls.NO_STARTS}# with the user's line\n")
    assert not calls.is_policy_left(run_command)
    policy.write_text(calls.NO_STARTS)
    assert calls.is_policy_left(run_command)

    hold = f"import fcntl; lock = open({calls.FRONTEND_LOCK!r}, 'w'); fcntl.lockf(lock, fcntl.LOCK_EX); print(flush=True); input()"
    with subprocess.Popen([sys.executable, "-c", hold], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as holder:
        holder.stdout.readline()
        assert not calls.is_policy_left(run_command)
        holder.communicate(b"\n")

    machine.publish("main", ("tool", "1", "", "false"))
    with pytest.raises(Failed):
        machine.apt.get("install", "--assume-yes", "tool")
    assert not calls.is_policy_left(run_command)


def test_versions_follow_the_pins(machine):
    machine.publish("main", ("tool", "1.1"), ("tool", "1.2"), ("tool", "2.0"))
    assert packages.choose_missing(machine.apt, ["tool=1.*"]) == ["tool=1.2"]
    machine.write("etc/apt/preferences.d/own", "Package: tool\nPin: version 1.2\nPin-Priority: -1\n")
    assert packages.choose_missing(machine.apt, ["tool=1.*"]) == ["tool=1.1"]
    with pytest.raises(Failed, match=r"A pin .* forbids tool 1\.2"):
        packages.install(machine.apt, ["tool=1.2"])
    machine.write("etc/apt/preferences.d/own", "Package: tool\nPin: version 1.1\nPin-Priority: 1001\n")
    with pytest.raises(Failed, match=r"forbids tool 2\.0"):
        packages.install(machine.apt, ["tool=2.*"])


def test_a_held_package_keeps_its_version(machine):
    machine.install(("tool", "1"))
    machine.publish("main", ("tool", "2"), ("other", "1"))
    machine.hold("tool")
    with pytest.raises(Failed, match="apt-mark unhold tool"):
        packages.install(machine.apt, ["tool=2"])
    packages.install(machine.apt, ["tool", "other"])
    assert machine.list_versions() == {"tool": "1", "other": "1"}


def test_a_download_happens_once_in_any_language(machine, monkeypatch):
    monkeypatch.setenv("LANGUAGE", "de")
    machine.publish("main", ("tool", "1"))
    assert [packages.download(machine.apt, ["tool"]) for _run in range(2)] == [True, False]
    assert machine.list_versions() == {}


def test_a_package_with_the_same_files_is_removed_but_no_other(machine):
    machine.install(("mesos", "1"), ("scheduler", "1", "mesos"))
    machine.publish("main", ("clusterd", "1"))
    with pytest.raises(packages.Needed, match="mesos must be removed, which would also remove scheduler"):
        packages.make_way(machine.apt, ["clusterd"], ["mesos"])
    assert "mesos" in machine.list_versions()
    packages.remove(machine.apt, ["scheduler"])
    packages.make_way(machine.apt, ["clusterd"], ["mesos"])
    assert machine.list_versions() == {}


def test_a_removal_leaves_held_and_needed_packages(machine):
    machine.install(
        ("lib", "1"), ("theirs", "1", "lib"), ("base", "1"), ("held", "1", "base"), ("a", "1"), ("b", "1", "a")
    )
    machine.hold("held")
    removed, kept = packages.remove(machine.apt, ["lib", "base", "held", "a", "b", "unknown"], purge=True)
    assert removed == ["a", "b"]
    assert kept == {"lib": "it is needed by theirs", "held": "it is on hold", "base": "it is needed by held"}
    assert sorted(machine.list_versions()) == ["base", "held", "lib", "theirs"]


@pytest.mark.parametrize(
    "setting", ["AutomaticRemove", "Purge", "Download-Only", "Simulate", "Assume-No", "Trivial-Only"]
)
def test_a_setting_of_the_machine_does_not_change_what_a_command_does(machine, setting):
    machine.install(("orphan", "1"))
    machine.apt.call("apt-mark", "auto", "orphan")
    machine.publish("main", ("tool", "1", "library"), ("library", "1"))
    machine.write("etc/apt/apt.conf.d/own", f'APT::Get::{setting} "true";\n')
    packages.install(machine.apt, ["tool"])
    machine.apt.repair()
    assert {*machine.list_versions()} == {"orphan", "tool", "library"}
    assert "Remv tool" in machine.apt.get("--simulate", "remove", "tool")
    assert "tool" in machine.list_versions()


def test_the_hook_of_needrestart_is_suspended(machine):
    machine.publish("main", ("tool", "1"))
    machine.write(
        "etc/apt/apt.conf.d/own", f'DPkg::Post-Invoke {{"echo $NEEDRESTART_SUSPEND >{machine.root}/seen";}};\n'
    )
    packages.install(machine.apt, ["tool"])
    assert (machine.root / "seen").read_text().strip()


def test_an_installation_removes_no_package_of_the_user(machine, monkeypatch):
    machine.install(("mesos", "1"), ("framework", "1", "mesos (= 1)"))
    machine.publish("main", ("mesos", "2"))
    with pytest.raises(Failed, match="would remove framework, which this collection did not install"):
        packages.install(machine.apt, ["mesos=2"])
    assert machine.list_versions() == {"mesos": "1", "framework": "1"}
    monkeypatch.setattr(packages, "find_our_packages", lambda: ["framework"])
    packages.install(machine.apt, ["mesos=2"])
    assert machine.list_versions() == {"mesos": "2"}


FILES = "/usr/bin/tool /usr/bin/diverted /usr/bin/excluded /usr/share/doc/tool/bin/sample /etc/tool.py"


def test_only_a_program_that_dpkg_would_install_is_missing_and_it_returns_in_its_version(machine):
    tool = ("tool", "1", "", "", FILES)
    machine.install(tool)
    machine.publish("main", tool, ("tool", "2", "", "", FILES))
    for path in FILES.split():
        Path(f"{machine.root}{path}").unlink()
    machine.write("var/lib/dpkg/diversions", "/usr/bin/diverted\n/usr/bin/elsewhere\n:\n")
    machine.write("etc/dpkg/dpkg.cfg.d/small", "path-exclude=/usr/bin/*\npath-include /usr/bin/[dt]*\n")
    machine.write("etc/dpkg/dpkg.cfg.d/small.old", "path-exclude=*\n")
    assert find_missing_programs(run_command, ["tool", "unknown"]) == {"tool": ["/usr/bin/tool"]}
    packages.reinstall(machine.apt, ["tool"])
    assert (machine.root / "usr/bin/tool").read_text() == "1"


def test_a_program_that_cannot_be_put_back_is_an_error(machine):
    machine.publish("main", ("tool", "2", "", "", FILES))
    machine.install(("tool", "1", "", "", FILES))
    (machine.root / "usr/bin/tool").unlink()
    with pytest.raises(Failed, match="could not put it back from tool 1"):
        packages.reinstall(machine.apt, ["tool"])
    machine.hold("tool")
    with pytest.raises(calls.Forbidden, match="apt-mark unhold tool"):
        packages.reinstall(machine.apt, ["tool"])
