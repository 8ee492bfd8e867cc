# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Add the guard to the command that starts the upstream scheduler."""

from __future__ import annotations

import os
import sys
import tempfile
import zipfile

from guard_compiler import CompileError, compile_guard, list_jars, locate_kept_classes

# The scheduler adds the values of a repeated flag together, so the user's own modules stay. It exits if it cannot load a module.
MODULE_FLAG = "-thrift_method_interceptor_modules=aurora.cluster.SchedulerGuard"
# The second file also lets members create jobs. It is named only together with the module, so no scheduler has these rights without the guard.
LOGINS_FLAG = "-shiro_ini_path=/etc/aurora-cluster/aurora-scheduler-shiro.ini"
GUARDED_LOGINS_FLAG = "-shiro_ini_path=/etc/aurora-cluster/aurora-scheduler-shiro-guarded.ini"


def provide_classes(java: str, jars: list[str]) -> str:
    """Return a jar or a directory with the guard's classes for these jars, or raise CompileError.

    The kept jar needs no room on the disk. Java holds it open, so an upgrade may remove it while the scheduler runs.
    """
    kept = locate_kept_classes(jars)
    if zipfile.is_zipfile(kept):
        return str(kept)
    # The jars have changed since the role ran, or the start script names others.
    directory = tempfile.mkdtemp(prefix="guard-")
    compile_guard(java, jars, directory)
    return directory


def load_guard(java: str, class_path: str, arguments: list[str]) -> tuple[str, list[str]]:
    """Return the class path and the arguments with the guard, or unchanged if it is optional and does not compile."""
    try:
        classes = provide_classes(java, list_jars(class_path))
    except (CompileError, OSError) as error:
        if os.environ.get("AURORA_GUARD") == "required":
            sys.exit(f"The scheduler does not start without the guard. Run aurora.cluster.site. The reason: {error}")
        print(f"The scheduler starts without the guard: {error}", file=sys.stderr, flush=True)
        return class_path, arguments
    guarded = [GUARDED_LOGINS_FLAG if argument == LOGINS_FLAG else argument for argument in arguments]
    return classes + os.pathsep + class_path, [*guarded, MODULE_FLAG]
