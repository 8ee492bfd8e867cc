# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Correct the ZooKeeper client of the upstream scheduler's releases 0.26 and 0.27.

That client, 3.4.14, takes a server's name from InetSocketAddress.toString(). Since Java 14, the result is "name/<unresolved>:2181", so the client
never connects. A corrected copy of one class goes first on the class path. No file of the scheduler changes.
"""

from __future__ import annotations

import os
import sys
import tempfile
import zipfile
from pathlib import Path

JAR = "zookeeper-3.4.14.jar"
CLASS = "org/apache/zookeeper/client/StaticHostProvider.class"
# Bytecode in the method getHostString: text = address.toString(); text.substring(0, text.lastIndexOf(':'))
FAULTY = bytes.fromhex("2b b60019 4e 2d 03 2d 103a b6001a b6001b")
# address.getHostName(), which makes no look-up for an unresolved address. The padding with no-ops keeps all jump targets.
CORRECTED = bytes.fromhex("2b b60018").ljust(len(FAULTY), b"\0")


def find_client(class_path: str) -> str:
    """Return the path of the faulty client on a class path, or "" without one. An entry such as lib/* means all jars of a directory."""
    entries = [entry[:-1] + JAR if entry.endswith("*") else entry for entry in class_path.split(os.pathsep)]
    return next((entry for entry in entries if os.path.basename(entry) == JAR and os.path.isfile(entry)), "")


def correct_class_path(class_path: str) -> str:
    """Return the class path with the corrected class first. A client that has other code than the published one is left as it is."""
    if not (client := find_client(class_path)):
        return class_path
    with zipfile.ZipFile(client) as jar:
        code = jar.read(CLASS)
    if code.count(FAULTY) != 1:
        return class_path
    directory = tempfile.mkdtemp(prefix="zookeeper-client-")
    copy = Path(directory, CLASS)
    copy.parent.mkdir(parents=True)
    copy.write_bytes(code.replace(FAULTY, CORRECTED))
    print(
        f"Using a corrected {copy.stem} for {client}, which cannot connect on Java 14 and later",
        file=sys.stderr,
        flush=True,
    )
    return directory + os.pathsep + class_path
