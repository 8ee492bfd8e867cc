#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Copy the revisions of the embedded packages from their sources to the roles' defaults, specs and READMEs.

The sources are VERSION in embedded/aurora/aurora/__init__.py, and RELEASES in embedded/mesos/build.py.
"""

from __future__ import annotations

import re
import runpy
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
COPIES = ("roles/*/defaults/main.yml", "roles/*/meta/argument_specs.yml", "plugins/plugin_utils/_inventory/mesos.py")
# A copy is a whole value at the end of its line, so that an example in a description stays.
AURORA_COPY = re.compile(r"(?<=: )[\d.]+\+embedded\d+$", re.MULTILINE)
MESOS_COPY = re.compile(r'(?<=: )\d+\.\d+\.\d+-\d+$|(?<= version=")\d+\.\d+\.\d+-\d+(?=",$)', re.MULTILINE)


def read_aurora_version() -> str:
    return str(runpy.run_path(str(ROOT / "embedded/aurora/aurora/__init__.py"))["VERSION"])


def read_mesos_version() -> str:
    directory = ROOT / "embedded/mesos"
    sys.path.append(str(directory))  # build.py imports the files beside it
    build = runpy.run_path(str(directory / "build.py"))
    revision, _checksum = build["RELEASES"][build["RELEASE"]]
    return f"{build['RELEASE']}-{revision}"


def main() -> None:
    aurora, mesos = read_aurora_version(), read_mesos_version()
    for pattern in COPIES:
        for path in sorted(ROOT.glob(pattern)):
            text = path.read_text(encoding="utf-8")
            wanted = MESOS_COPY.sub(mesos, AURORA_COPY.sub(aurora, text))
            if wanted != text:
                path.write_text(wanted, encoding="utf-8")
                print(path.relative_to(ROOT), flush=True)
    sys.exit(subprocess.run([sys.executable, ROOT / "tools/role_reference.py"], check=False).returncode)


if __name__ == "__main__":
    main()
