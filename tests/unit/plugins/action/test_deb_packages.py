# SPDX-License-Identifier: GPL-3.0-or-later
"""What a machine lacks, of what it says it has."""

from __future__ import annotations

import tarfile
from unittest.mock import Mock

import pytest
from ansible.utils.hashing import checksum_s
from ansible_collections.aurora.cluster.plugins.action.deb_packages import (
    ActionModule,
    archive,
    failure,
    lacking,
    remedy,
)
from ansible_collections.aurora.cluster.plugins.module_utils._apt.errors import explain_failure

KNOWN = [
    ("mesos", "install ok installed", "1.11.0-3"),
    ("openjdk-17-jre-headless", "hold ok installed", "17.0.9"),
    ("nginx", "deinstall ok config-files", "1.22.1"),
    ("virtual-thing", "unknown ok not-installed", ""),
]
SHOWN = "".join(f"Package: {name}\nStatus: {status}\nVersion: {version}\n\n" for name, status, version in KNOWN)


@pytest.mark.parametrize(
    ("packages", "missing", "first_is_there"),
    [
        (["mesos=1.11.*", "openjdk-17-jre-headless"], [], True),
        (["mesos"], [], True),
        (["mesos=1.1*", "nginx"], ["nginx"], True),  # removed, and its settings are there
        (["mesos=1.9.*"], ["mesos=1.9.*"], True),
        (["new-component", "mesos=1.9.*"], ["new-component", "mesos=1.9.*"], False),
        (["virtual-thing", "never-heard-of=2"], ["virtual-thing", "never-heard-of=2"], False),
    ],
)
def test_what_is_lacking(packages, missing, first_is_there):
    assert lacking(packages, SHOWN) == (missing, first_is_there)
    in_a_terminal = f"\nsudo: unable to resolve host one\n\n{SHOWN}".replace("\n", "\r\n")
    assert lacking(packages, in_a_terminal) == (missing, first_is_there)


@pytest.fixture
def directory(tmp_path):
    for name, text in {"a_1_all.deb": "a", "b_1_all.deb": "b", "SHA256SUMS": "…"}.items():
        (tmp_path / name).write_text(text)
    (tmp_path / "a_1_all.deb").chmod(0o600)
    return tmp_path


def line(name: str, text: str) -> str:
    return f"{checksum_s(text)}  {name}\n"


def test_a_machine_without_any_gets_all_packages_and_nothing_else(directory):
    with tarfile.open(archive(str(directory), "", directory)) as packed:
        members = [(member.name, member.mode, member.uid) for member in packed]
        assert packed.extractfile("b_1_all.deb").read() == b"b"
    assert members == [("a_1_all.deb", 0o644, 0), ("b_1_all.deb", 0o644, 0)]


def test_a_machine_gets_what_it_lacks_or_has_with_other_content(directory):
    there = line("a_1_all.deb", "a") + line("b_1_all.deb", "of another build")
    with tarfile.open(archive(str(directory), there, directory)) as packed:
        assert packed.getnames() == ["b_1_all.deb"]


def test_a_machine_that_has_them_all_gets_nothing(directory):
    assert archive(str(directory), line("a_1_all.deb", "a") + line("b_1_all.deb", "b"), directory) is None


def test_machines_that_lack_the_same_share_a_tarball_until_a_package_is_another(directory):
    first = archive(str(directory), "", directory)
    assert archive(str(directory), "", directory) == first
    (directory / "a_1_all.deb").write_text("built anew")
    assert archive(str(directory), "", directory) != first


def test_the_reason_of_a_failure_names_the_packages_that_are_needed():
    errors = "E: Unable to correct problems, you have held broken packages.\n"
    output = "The following packages have unmet dependencies:\n aurora-executor : Depends: python2.7 but it is not installable\n"
    assert explain_failure(output, errors).endswith(
        "broken packages. aurora-executor : Depends: python2.7 but it is not installable"
    )
    assert explain_failure("no network", "") == "no network"


FAILED = "E: Sub-process /usr/bin/dpkg returned an error code (1)\n"
TAKEN = """(Reading database ... 100%\r
Preparing to unpack .../aurora-tools_0.22.0-1_amd64.deb ...\r
Unpacking aurora-tools (0.22.0-1) ...\r
dpkg: error processing archive /var/x/aurora-tools_0.22.0-1_amd64.deb (--unpack):\r
 trying to overwrite '/usr/bin/aurora', which is also in package old-aurora 0.12\r
Errors were encountered while processing:\r
 /var/x/aurora-tools_0.22.0-1_amd64.deb\r
"""
FULL = """dpkg: error processing archive /var/x/mesos.deb (--unpack):
 cannot copy extracted data for './usr/lib/libmesos.so' to '/usr/lib/libmesos.so.dpkg-new': failed to write (No space left on device)
dpkg-deb: error: paste subprocess was killed by signal (Broken pipe)
"""
SCRIPT = """Setting up mesos (1.11.0-3) ...
Failed to enable unit: File /etc/systemd/system/mesos-slave.service already exists.
dpkg: error processing package mesos (--configure):
 installed mesos package post-installation script subprocess returned error exit status 1
dpkg: dependency problems prevent configuration of aurora-executor:
 aurora-executor depends on mesos; however:
dpkg: error processing package aurora-executor (--configure):
 dependency problems - leaving unconfigured
"""


@pytest.mark.parametrize(
    ("output", "cause"),
    [
        (TAKEN, "trying to overwrite '/usr/bin/aurora', which is also in package old-aurora 0.12"),
        (FULL, "'/usr/lib/libmesos.so.dpkg-new': failed to write (No space left on device)"),
        (SCRIPT, "File /etc/systemd/system/mesos-slave.service already exists."),
    ],
)
def test_the_reason_of_a_failure_is_dpkgs_own(output, cause):
    said = explain_failure(output, FAILED)
    assert cause in said
    assert "Sub-process" not in said
    assert "dependency problems" not in said
    assert failure({"msg": said}).result["elsewhere"] is False


def test_two_packages_with_the_same_file_are_named_with_the_command():
    assert remedy(explain_failure(TAKEN, FAILED)) == (
        "The packages aurora-tools and old-aurora both contain /usr/bin/aurora, so they cannot be installed together. Run "
        "`apt-get remove old-aurora` on the machine"
    )
    assert remedy(explain_failure(FULL, FAILED)) == "Fix the problem on the machine"


@pytest.mark.parametrize(
    ("said", "elsewhere"),
    [
        ("E: Version '9.9.9' for 'mesos' was not found", True),
        ("No package matching 'mesos' is available", True),
        ("mesos : Depends: libsvn1 but it is not installable", True),
        ("E: Held packages were changed and -y was used without --allow-change-held-packages.", False),
        ("E: You don't have enough free space in /var/cache/apt/archives/.", False),
        ("E: dpkg was interrupted, you must manually run 'dpkg --configure -a' to correct the problem.", False),
        ("E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 12 (apt)", False),
    ],
)
def test_another_source_is_no_remedy_for_what_is_wrong_on_the_machine(said, elsewhere):
    assert failure({"msg": said}).result["elsewhere"] is elsewhere


@pytest.mark.parametrize("found", [True, False])
@pytest.mark.parametrize("update", [True, False])
def test_a_dead_source_fails_only_a_package_that_the_others_lack(found, update):
    missing, dead = failure({"msg": "Unable to locate mesos"}), failure({"msg": "vendor answers 404", "stale": True})
    answers = [*([] if update else [missing]), dead, {"changed": True} if found else missing]
    action = Mock(_module=Mock(side_effect=answers))
    given = dict.fromkeys(("masked", "replaces", "fetch_only", "repair", "record", "bring"))
    given.update(packages=["mesos"], update=update)
    if found:
        assert ActionModule._with_lists(action, given, {"inventory_hostname": "one"}) == {"changed": True}
        assert "vendor answers 404" in action._display.warning.call_args.args[0]
    else:
        with pytest.raises(type(missing), match="Unable to locate mesos vendor answers 404"):
            ActionModule._with_lists(action, given, {"inventory_hostname": "one"})
