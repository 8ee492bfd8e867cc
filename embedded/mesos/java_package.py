# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes the package mesos-java of the package mesos: the library for Java and mesos-log, in a directory that no other package of Mesos has."""

from __future__ import annotations

import hashlib
import pathlib
import tempfile

from packing import is_current, pack, run
from portability import write_depends

PREFIX = "usr/lib/mesos-java"
# Below usr/ in the package mesos, and then below PREFIX: their places relative to one another stay the same.
MOVED = ("bin/mesos-log", "lib/libmesos.so", "lib/mesos", "libexec/mesos/mesos")
HERE = pathlib.Path(__file__).resolve().parent


def build(mesos: pathlib.Path) -> None:
    """Write the package beside the package of Mesos, unless it is current."""
    control = write_depends((HERE / "debian/mesos-java.control").read_text())
    _name, version, architecture = mesos.stem.split("_")
    package = mesos.with_name(f"mesos-java_{version}_{architecture}.deb")
    mark = hashlib.sha256(mesos.read_bytes() + control.encode() + pathlib.Path(__file__).read_bytes()).hexdigest()
    if is_current(package, mark):
        print(f"{package} is current")
        return
    with tempfile.TemporaryDirectory(prefix="mesos-build-") as scratch:
        unpacked, root = pathlib.Path(scratch, "unpacked"), pathlib.Path(scratch, "root")
        run("dpkg-deb", "--extract", mesos, unpacked)
        for name in MOVED:
            target = root / PREFIX / name
            target.parent.mkdir(parents=True, exist_ok=True)
            (unpacked / "usr" / name).rename(target)
        settings = root / PREFIX / "lib/mesos/java.env"
        settings.write_text(settings.read_text().replace("/usr/lib/mesos/", f"/{PREFIX}/lib/mesos/"))
        notice = root / "usr/share/doc/mesos-java/copyright"
        notice.parent.mkdir(parents=True)
        (unpacked / "usr/share/doc/mesos/copyright").rename(notice)
        release = version.partition("-")[0]
        pack(root, package, mark, control.replace("@VERSION@", version).replace("@RELEASE@", release))
    print(f"{package}: {package.stat().st_size} bytes")
