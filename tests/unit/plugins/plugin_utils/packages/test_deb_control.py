# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import shutil
import subprocess

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._packages import deb_control as preflight
from deb_files import make_deb, member


@pytest.mark.parametrize("compression", ["", "gz", "xz", "bz2"])
def test_name_and_version(tmp_path, compression):
    file = make_deb(tmp_path / "a.deb", "mesos", "1:1.11.0-3~deb12", compression)
    assert preflight.package_of(str(file)) == ("mesos", "1:1.11.0-3~deb12")


@pytest.mark.system  # dpkg-deb
@pytest.mark.parametrize("how", ["gzip", "xz", "zstd"])
def test_packages_that_dpkg_makes(tmp_path, how):
    (tmp_path / "tree/DEBIAN").mkdir(parents=True)
    (tmp_path / "tree/DEBIAN/control").write_text(
        "Package: mesos\nVersion: 1:2-3\nArchitecture: all\nMaintainer: a <a@example.org>\nDescription: x\n"
    )
    command = ["dpkg-deb", "--root-owner-group", f"-Z{how}", "--build", str(tmp_path / "tree"), str(tmp_path / "x.deb")]
    subprocess.run(command, check=True, capture_output=True)
    assert preflight.package_of(str(tmp_path / "x.deb")) == ("mesos", "1:2-3")


def test_what_cannot_be_unpacked_here_is_not_known(tmp_path, monkeypatch):
    file = tmp_path / "a.deb"
    file.write_bytes(b"!<arch>\n" + member("debian-binary", b"2.0\n") + member("control.tar.zst", b"?"))
    monkeypatch.setattr(shutil, "which", lambda _name: None)
    assert preflight.package_of(str(file)) is None


@pytest.mark.parametrize(
    ("content", "said"),
    [
        (b"", "not an ar archive"),
        (b"<html>404</html>", "not an ar archive"),
        (b"!<arch>\n", "control.tar is missing"),
        (b"!<arch>\nrubbish", "invalid ar member header"),
        (b"!<arch>\n" + member("control.tar.gz", b"rubbish"), "cannot read control.tar.gz"),
        (b"!<arch>\n" + member("control.tar", b"\0" * 10240), "the control file lacks a Package or Version field"),
    ],
)
def test_a_file_that_is_no_package(tmp_path, content, said):
    file = tmp_path / "a.deb"
    file.write_bytes(content)
    with pytest.raises(preflight.BadPackage, match=said):
        preflight.package_of(str(file))
