# SPDX-License-Identifier: GPL-3.0-or-later
"""Real packages in a directory, the module as Ansible runs it, and apt as the reader of what it writes."""

from __future__ import annotations

import fcntl
import hashlib
import json
import os
import subprocess
import sys
import threading
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[4]
MODULE = ROOT / "plugins/modules/deb_index.py"


def run(directory, **options):
    done = subprocess.run(
        [sys.executable, MODULE],
        env={**os.environ, "PYTHONPATH": str(ROOT / "collections")},
        input=json.dumps({"ANSIBLE_MODULE_ARGS": {"path": str(directory), **options}}),
        capture_output=True,
        text=True,
        check=False,
    )
    return json.loads(done.stdout)


@pytest.fixture
def repository(tmp_path):
    directory = tmp_path / "packages"
    directory.mkdir()
    return directory


def build(directory, name, version="1.0"):
    """Make a package with a description of several lines, in a file that is named as apt names what it downloads."""
    control = directory.parent / name / "DEBIAN/control"
    control.parent.mkdir(parents=True, exist_ok=True)
    control.write_text(
        f"Package: {name}\nVersion: {version}\nArchitecture: all\nMaintainer: nobody <nobody@example.org>\n"
        "Description: of a test\n Package: not this\n .\n the end\n"
    )
    file = directory / f"{name}_{version.replace(':', '%3a')}_all.deb"
    subprocess.run(["dpkg-deb", "--build", control.parent.parent, file], check=True, capture_output=True)
    return file


def apt(directory, *arguments):
    """Run apt-get with this source only and nothing of the computer's own state."""
    state = directory.parent / "apt"
    for name in ("lists/partial", "archives/partial"):
        (state / name).mkdir(parents=True, exist_ok=True)
    (state / "status").touch()
    (state / "sources.list").write_text(f"deb [trusted=yes] file:{directory} ./\n")
    options = {
        "Dir::Etc::SourceList": state / "sources.list",
        "Dir::Etc::SourceParts": "-",
        "Dir::State": state,
        "Dir::State::status": state / "status",
        "Dir::Cache": state,
        "Debug::NoLocking": 1,
        "APT::Sandbox::User": "",
    }
    command = ["apt-get", *(f"-o{name}={value}" for name, value in options.items()), *arguments]
    done = subprocess.run(command, cwd=state, check=False, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    return state


@pytest.mark.system
def test_apt_takes_a_package_by_the_index(repository):
    file = build(repository, "demo", "1:1.0+x")
    (repository / "README").write_text("no package")
    answer = run(repository)
    assert (answer["changed"], answer["packages"]) == (True, [{"name": "demo", "version": "1:1.0+x"}])
    apt(repository, "update")
    state = apt(repository, "download", "demo=1:1.0+x")
    assert (state / file.name).read_bytes() == file.read_bytes()


@pytest.fixture
def own_lists(tmp_path, monkeypatch):
    """Lists of apt's, so that this computer's stay as they are."""
    (tmp_path / "lists/partial").mkdir(parents=True)
    (tmp_path / "apt.conf").write_text(f'Dir::State::Lists "{tmp_path}/lists"; APT::Sandbox::User "";\n')
    monkeypatch.setenv("APT_CONFIG", str(tmp_path / "apt.conf"))
    return tmp_path / "lists"


@pytest.mark.slow
@pytest.mark.system
def test_another_apt_that_reads_its_lists_is_waited_for(repository, own_lists):
    """apt-daily.service does so twice a day, and apt-get update gives up at once."""
    build(repository, "demo")
    with open(own_lists / "lock", "w") as lock:
        fcntl.lockf(lock, fcntl.LOCK_EX)
        release = threading.Timer(3, fcntl.lockf, (lock, fcntl.LOCK_UN))
        release.start()
        answer = run(repository, source=str(own_lists.parent / "one.list"))
        release.join()
    assert answer.get("msg") is None
    assert answer["changed"] is True


@pytest.mark.system
def test_what_else_apt_says_is_told_at_once(repository, own_lists):
    (own_lists.parent / "apt.conf").write_text("no settings")
    answer = run(repository, source=str(own_lists.parent / "one.list"))
    assert answer["failed"] is True
    assert "Syntax error" in answer["msg"]


@pytest.mark.system
def test_apt_reads_the_index_of_a_source(repository, tmp_path, own_lists):
    build(repository, "demo")
    source = tmp_path / "own.list"
    assert [run(repository, source=str(source))["changed"] for _run in range(2)] == [True, False]
    assert source.read_text() == f"deb [trusted=yes] file:{repository} ./\n"
    only = [f"-oDir::Etc::SourceList={source}", "-oDir::Etc::SourceParts=-", f"-oDir::Cache={tmp_path}"]
    assert "Package: demo" in subprocess.check_output(["apt-cache", *only, "show", "demo"], text=True)


@pytest.mark.system
def test_index_lists_every_package_in_the_order_of_names(repository):
    files = [build(repository, name) for name in ("zeta", "alpha")]
    assert [package["name"] for package in run(repository)["packages"]] == ["alpha", "zeta"]
    index = repository / "Packages"
    assert index.stat().st_mode & 0o777 == 0o644
    stanzas = index.read_text().split("\n\n")
    assert [stanza.splitlines()[0] for stanza in stanzas] == ["Package: alpha", "Package: zeta"]
    for stanza, file in zip(stanzas, sorted(files), strict=False):
        data = file.read_bytes()
        assert stanza.splitlines()[-3:] == [
            f"Filename: ./{file.name}",
            f"Size: {len(data)}",
            f"SHA256: {hashlib.sha256(data).hexdigest()}",
        ]


@pytest.mark.system
def test_second_run_changes_nothing_until_a_file_does(repository):
    file = build(repository, "demo")
    assert [run(repository)["changed"] for _run in range(2)] == [True, False]
    file.unlink()
    build(repository, "demo", "1.1")
    answer = run(repository)
    assert (answer["changed"], answer["packages"]) == (True, [{"name": "demo", "version": "1.1"}])
    assert "Version: 1.0" not in (repository / "Packages").read_text()


@pytest.mark.system
def test_check_mode_says_what_would_change(repository):
    build(repository, "demo")
    assert run(repository, _ansible_check_mode=True)["changed"] is True
    assert not (repository / "Packages").exists()
    run(repository)
    assert run(repository, _ansible_check_mode=True)["changed"] is False


def test_directory_without_packages_gets_an_empty_index(repository):
    assert (run(repository)["packages"], (repository / "Packages").read_text()) == ([], "")
    assert run(repository)["changed"] is False


@pytest.mark.system
def test_file_that_is_no_package_is_named(repository):
    (repository / "broken.deb").write_text("<html>404</html>")
    answer = run(repository)
    assert answer["failed"] is True
    assert "broken.deb" in answer["msg"]
    assert not (repository / "Packages").exists()


def test_missing_directory_is_named(repository):
    answer = run(repository / "nowhere")
    assert answer["failed"] is True
    assert answer["msg"] == f"path: {repository}/nowhere is not a directory on this machine."


def test_the_extension_may_be_in_capitals(repository):
    file = build(repository, "loud")
    file.rename(file.with_suffix(".DEB"))
    run(repository)
    assert "Filename: ./loud_1.0_all.DEB\n" in (repository / "Packages").read_text()
