# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes a Debian package of a directory, with the same bytes each time."""

from __future__ import annotations

import hashlib
import os
import pathlib
import subprocess

# In KiB, and not measured: it differs between compilers, and apt offers a package of the same version and another size as an update.
INSTALLED_SIZE = 77000
EPOCH = "1606232317"  # when the library was built: every file's time, so that the same sources give the same bytes


class BuildError(Exception):
    pass


class UnsuitableSystem(BuildError):
    """Another system could build the package."""

    STATUS = 3  # build.py's exit status


def run(*command: str | os.PathLike) -> str:
    print("+ " + " ".join(map(str, command)), flush=True)
    result = subprocess.run(command, check=False, stdout=subprocess.PIPE, text=True)
    if result.returncode:
        raise BuildError(f"{command[0]} failed with exit code {result.returncode}")
    return result.stdout


def is_current(package: pathlib.Path, wanted: str) -> bool:
    """Tell whether a package was made from what has this fingerprint."""
    if not package.exists():
        return False
    found = subprocess.run(["dpkg-deb", "--info", package, "fingerprint"], check=False, capture_output=True, text=True)
    return found.returncode == 0 and found.stdout.strip() == wanted


def pack(root: pathlib.Path, package: pathlib.Path, mark: str, text: str) -> None:
    """Write a package of the files below root; `text` is its control file without the size."""
    control = root / "DEBIAN"
    files = sorted(file for file in root.rglob("*") if file.is_file() and not file.is_symlink())
    control.mkdir()
    (control / "md5sums").write_text(
        "".join(
            f"{hashlib.md5(file.read_bytes(), usedforsecurity=False).hexdigest()}  {file.relative_to(root)}\n"
            for file in files
        )
    )
    (control / "control").write_text(f"{text}Installed-Size: {INSTALLED_SIZE}\n")
    (control / "conffiles").write_text("".join(f"/{f.relative_to(root)}\n" for f in files if "etc" in f.parts))
    (control / "fingerprint").write_text(mark + "\n")
    for path in root.rglob("*"):  # whatever the caller's umask is, and also where the directory is mounted noexec
        if not path.is_symlink():
            path.chmod(0o755 if path.is_dir() or path.stat().st_mode & 0o100 else 0o644)
    root.chmod(0o755)
    part = package.with_name(f".{package.name}.{os.getpid()}")
    try:
        os.environ["SOURCE_DATE_EPOCH"] = EPOCH
        # The control files get gzip, which preflight can read on a controller without dpkg.
        run("dpkg-deb", "--root-owner-group", "-Zzstd", "-z9", "--no-uniform-compression", "--build", root, part)
        part.replace(package)
    finally:
        part.unlink(missing_ok=True)
