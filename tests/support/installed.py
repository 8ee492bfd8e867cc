# SPDX-License-Identifier: GPL-3.0-or-later
"""The built archive, installed as the README says by somebody who is not root, in a path with a blank, with nothing of this checkout."""

from __future__ import annotations

import os
import shutil
import subprocess
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

ROOT = Path(__file__).parents[2]
# What pip needs to know of this computer's network, and nothing else of this environment.
NETWORK = {name: value for name, value in os.environ.items() if name.startswith("PIP_") or name.endswith("_proxy")}


class User:
    def __init__(self, home: Path) -> None:
        self.home = home
        self.project = home / "my cluster"

    def run(self, *command: object, status: int = 0, **environment: str) -> str:
        """Run a command that is to end so, and return what it said."""
        done = subprocess.run(
            [str(part) for part in command],
            **({"user": "nobody", "group": "nogroup", "extra_groups": []} if os.geteuid() == 0 else {}),
            cwd=self.project,
            env={
                "HOME": str(self.home),
                "PATH": f"{self.home}/venv/bin:/usr/bin:/bin",
                "LANG": "C.UTF-8",
                "ANSIBLE_REMOTE_TMP": f"{self.home}/.ansible/tmp",  # nobody has no home in /etc/passwd
                **NETWORK,
                **environment,
            },
            check=False,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        assert done.returncode == status, done.stdout
        assert "[WARNING]" not in done.stdout
        return done.stdout


@contextmanager
def installed(*packages: str, files: Iterable[Path]) -> Iterator[User]:
    """Copy files to a new user's home, and install `packages` with pip and the archive there. pip runs one directory below the home."""
    # Not in pytest's directory, which is root's alone.
    home = Path(subprocess.check_output(["mktemp", "--directory", "--suffix=-installed"], text=True).strip())
    try:
        user = User(home)
        user.project.mkdir()
        subprocess.run([ROOT / "tools/build.py", home], check=True, stdout=subprocess.DEVNULL)
        subprocess.run(["cp", "--recursive", *files, home], check=True)
        if os.geteuid() == 0:
            subprocess.run(["chown", "--recursive", "nobody:nogroup", home], check=True)
        # Debian's own Python: nobody may not read one in root's home.
        user.run("/usr/bin/python3", "-m", "venv", home / "venv")
        user.run("pip", "install", "--quiet", *packages)
        (archive,) = home.glob("aurora-cluster-*.tar.gz")
        user.run("ansible-galaxy", "collection", "install", "--offline", archive)
        yield user
    finally:
        shutil.rmtree(home)
