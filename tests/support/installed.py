# SPDX-License-Identifier: GPL-3.0-or-later
"""The built archive, installed as the README says by somebody who is not root, in a path with a blank, with nothing of this checkout."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

ROOT = Path(__file__).parents[2]
# What pip needs to know of this computer's network, and nothing else of this environment.
NETWORK = {name: value for name, value in os.environ.items() if name.startswith("PIP_") or name.endswith("_proxy")}


class User:
    """The user nobody, or the current user if that is not root. `environment` is added to each command's."""

    def __init__(self, home: Path, **environment: str) -> None:
        self.home = home
        self.project = home / "my cluster"
        self.environment = {
            "HOME": str(home),
            "PATH": f"{home}/venv/bin:/usr/bin:/bin",
            "LANG": "C.UTF-8",
            "LD_LIBRARY_PATH": f"{home}/libpython",  # pyenv's Python would look where it was copied from
            **NETWORK,
            **environment,
        }

    def start(self, *command: object, **environment: str) -> subprocess.Popen:
        """Start a command in the project, with its output in a pipe."""
        return subprocess.Popen(
            [str(part) for part in command],
            **({"user": "nobody", "group": "nogroup", "extra_groups": []} if os.geteuid() == 0 else {}),
            cwd=self.project,
            env={**self.environment, **environment},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    def run(self, *command: object, status: int = 0, **environment: str) -> str:
        """Run a command that is to end so, and return what it said."""
        process = self.start(*command, **environment)
        said = process.communicate()[0]
        assert process.returncode == status, said
        assert "[WARNING]" not in said, said
        return said

    def own(self, path: Path) -> None:
        """Give the user a file, or a directory with its content."""
        if os.geteuid() == 0:
            subprocess.run(["chown", "--recursive", "nobody:nogroup", path], check=True)

    def provide_python(self) -> Path:
        """Return the checkout's Python. One outside /usr is copied, because it may be in root's home."""
        python = Path(sys.executable).resolve()
        if python.is_relative_to("/usr"):
            return python
        copy, libraries = self.home / "python", self.home / "libpython"
        subprocess.run(["cp", "--archive", "--no-target-directory", python.parents[1], copy], check=True)
        libraries.mkdir(exist_ok=True)
        for library in copy.glob("lib/libpython*"):
            (libraries / library.name).unlink(missing_ok=True)
            (libraries / library.name).symlink_to(library)
        return copy / "bin" / python.name

    def install(self, *packages: str) -> None:
        """Install `packages` with pip, and the archive. The user becomes the owner of the files in the home."""
        self.project.mkdir(exist_ok=True)
        subprocess.run([ROOT / "tools/build.py", self.home], check=True, stdout=subprocess.DEVNULL)
        python = self.provide_python()
        self.own(self.home)
        self.run(python, "-m", "venv", self.home / "venv")
        self.run("pip", "install", "--quiet", *packages)
        (archive,) = self.home.glob("aurora-cluster-*.tar.gz")
        self.run("ansible-galaxy", "collection", "install", "--offline", archive)


@contextmanager
def installed(*packages: str, files: Iterable[Path]) -> Iterator[User]:
    """Copy files to a new user's home, and install `packages` with pip and the archive there. pip runs one directory below the home."""
    # Not in pytest's directory, which only root can enter.
    home = Path(subprocess.check_output(["mktemp", "--directory", "--suffix=-installed"], text=True).strip())
    try:
        user = User(home, ANSIBLE_REMOTE_TMP=f"{home}/.ansible/tmp")  # nobody has no home in /etc/passwd
        subprocess.run(["cp", "--recursive", *files, home], check=True)
        user.install(*packages)
        yield user
    finally:
        shutil.rmtree(home)
