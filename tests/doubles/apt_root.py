# SPDX-License-Identifier: GPL-3.0-or-later
"""A directory that the real apt and dpkg take for a machine, with archives of small packages."""

from __future__ import annotations

import hashlib
import os
import subprocess
import tempfile
from email.utils import formatdate
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._apt import calls
from ansible_collections.aurora.cluster.plugins.module_utils._updates import upgrade

PLACES = (
    "etc/apt/apt.conf.d etc/apt/preferences.d etc/apt/sources.list.d usr/sbin var/cache/apt/archives/partial "
    "var/lib/apt/lists/partial var/lib/dpkg/info var/lib/dpkg/updates var/log/apt"
)


def run_command(words: list[str], environ_update: dict[str, str] | None = None) -> tuple[int, str, str]:
    """Like AnsibleModule.run_command."""
    done = subprocess.run(
        words,
        env={**os.environ, **(environ_update or {})},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        encoding="utf-8",
        errors="surrogateescape",
        check=False,
    )
    return done.returncode, done.stdout, done.stderr


class AptRoot:
    """Sets the environment so that neither apt nor dpkg uses the settings or the state of this computer."""

    def __init__(self, root: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.root, self.apt = root, calls.Apt(run_command)
        for place in PLACES.split():
            (root / place).mkdir(parents=True)
        self.write("var/lib/dpkg/status", "")
        self.dpkg = [
            f"--root={root}",
            f"--log={root}/dpkg.log",
            "--force-script-chrootless",
            "--force-not-root",
            "--force-unsafe-io",
            "--force-bad-path",
        ]
        options = "".join(f'Dpkg::Options:: "{option}";\n' for option in self.dpkg)
        self.write(
            "apt.conf",
            f'Dir "{root}/"; Dir::State::status "{root}/var/lib/dpkg/status"; APT::Sandbox::User "";\n{options}',
        )
        monkeypatch.setenv("APT_CONFIG", str(root / "apt.conf"))
        monkeypatch.setenv("DPKG_ROOT", str(root))
        monkeypatch.setenv("DPKG_ADMINDIR", str(root / "var/lib/dpkg"))
        monkeypatch.setenv("DPKG_FORCE", "downgrade,script-chrootless,not-root,unsafe-io,bad-path")
        monkeypatch.setattr(calls, "POLICY", str(root / "usr/sbin/policy-rc.d"))
        monkeypatch.setattr(calls, "FRONTEND_LOCK", str(root / "var/lib/dpkg/lock-frontend"))
        monkeypatch.setattr(calls, "PAUSE", 0.05)
        monkeypatch.setattr(upgrade, "PREFERENCES", str(root / "etc/apt/preferences"))

    def write(self, path: str, text: str) -> None:
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text)

    def build(self, name: str, version: str, depends: str = "", script: str = "", files: str = "") -> tuple[Path, str]:
        """Return a package's file and its control fields. files: paths, separated by spaces."""
        place = Path(tempfile.mkdtemp(dir=self.root))
        (place / "DEBIAN").mkdir(mode=0o755)
        control = f"Package: {name}\nVersion: {version}\nArchitecture: all\nMaintainer: a test\nDescription: nothing\n"
        control += f"Depends: {depends}\n" if depends else ""
        (place / "DEBIAN/control").write_text(control)
        for path in files.split():
            self.write(f"{place}{path}", version)
        if script:
            (place / "DEBIAN/postinst").write_text(f"#!/bin/sh\n{script}\n")
            (place / "DEBIAN/postinst").chmod(0o755)
        file = self.root / f"{name}_{version}.deb"
        subprocess.run(["dpkg-deb", "-Znone", "--build", place, file], check=True, capture_output=True)
        return file, control

    def install(self, *packages: tuple[str, ...]) -> None:
        files = [self.build(*package)[0] for package in packages]
        subprocess.run(["dpkg", *self.dpkg, "--install", *files], check=True, capture_output=True)

    def publish(self, suite: str, *packages: tuple[str, ...], label: str = "Debian", listed: bool = True) -> None:
        """Make an archive of packages, each as the arguments of `build`. listed: whether it becomes a source."""
        index = "".join(
            f"{control}Filename: {file.name}\nSize: {file.stat().st_size}\nSHA256: {hashlib.sha256(file.read_bytes()).hexdigest()}\n\n"
            for file, control in (self.build(*package) for package in packages)
        )
        self.write(f"dists/{suite}/main/binary-all/Packages", index)
        self.write(
            f"dists/{suite}/Release",
            f"Label: {label}\nSuite: {suite}\nCodename: {suite}\nDate: {formatdate(0, usegmt=True)}\nArchitectures: all\nComponents: main\n"
            f"SHA256:\n {hashlib.sha256(index.encode()).hexdigest()} {len(index)} main/binary-all/Packages\n",
        )
        if listed:
            self.write(
                f"etc/apt/sources.list.d/{suite}.list", f"deb [trusted=yes arch=all] copy:{self.root} {suite} main\n"
            )
            self.apt.refresh(strict=True)

    def hold(self, name: str) -> None:
        self.apt.call("apt-mark", "hold", name)

    def list_versions(self) -> dict[str, str]:
        output = self.apt.call("dpkg-query", "--show", "--showformat=${Package} ${Version} ${db:Status-Status}\\n")
        return {row[0]: row[1] for row in map(str.split, output.splitlines()) if row[-1] == "installed"}
