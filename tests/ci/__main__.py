# SPDX-License-Identifier: GPL-3.0-or-later
"""Drive the sample project through its steps, with the archive of this checkout."""

from __future__ import annotations

import argparse
import shutil
import subprocess
import time

from ci.runners import MEMORY, ORIGIN, ROOT, WORK, Runner, find_archive, run_provider
from ci.steps import STEPS


def run_steps(names: list[str]) -> None:
    subprocess.run([ROOT / "tools/build.py", WORK], check=True)
    if ORIGIN.exists() and "first" not in names:  # a kept project gets today's collection
        operator = Runner(is_ci=False).clone()
        shutil.copy(find_archive(), operator.project / "aurora-cluster.tar.gz")
        operator.push()
    for name in names:
        began = time.monotonic()
        STEPS[name]()
        shutil.rmtree(WORK / "runners")
        print(f"long-ci: {name} passed after {time.monotonic() - began:.0f} s", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(prog="make long-ci STEPS=", description=__doc__)
    parser.add_argument("steps", nargs="*", choices=STEPS, help="all by default; later steps need the kept machines")
    parser.add_argument("--keep", action="store_true", help="keep the machines, also after a failure")
    parser.add_argument("--destroy", action="store_true", help="only remove the kept machines")
    options = parser.parse_args()
    if options.destroy or not options.steps:
        run_provider("destroy", [*MEMORY])
    if options.destroy:
        return
    try:
        run_steps(options.steps or [*STEPS])
    finally:
        if not options.keep:
            run_provider("destroy", [*MEMORY])


try:
    main()
finally:
    shutil.rmtree(WORK)
