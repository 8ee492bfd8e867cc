# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Start Java for the upstream scheduler, with the guard, a correction for its ZooKeeper client, and a watch over its shutdown.

The scheduler's start script runs this program as $JAVA_HOME/bin/java, or as the first `java` on the PATH. AURORA_JAVA_HOME names the real Java;
without it, Java is found on the rest of the PATH.
"""

from __future__ import annotations

import os
import re
import sys
import tempfile

OWN_DIRECTORY = os.path.dirname(os.path.realpath(__file__))
sys.path.insert(0, OWN_DIRECTORY)  # Python's option -I leaves it out

from guard_loader import load_guard
from shutdown_watch import kill_after_shutdown
from zookeeper_correction import correct_class_path

CLASS_PATH_OPTIONS = ("-classpath", "-cp", "--class-path")
TUNNEL = [sys.executable, "-BES", "/usr/local/lib/cluster-scheduler/zookeeper_tunnel.py"]


def choose_java() -> str:
    """Return the real Java, and remove this program from the environment."""
    directories = [entry for entry in os.get_exec_path() if os.path.realpath(entry) != OWN_DIRECTORY]
    os.environ["PATH"] = os.pathsep.join(directories)
    os.environ.pop("JAVA_HOME", None)
    if home := os.environ.get("AURORA_JAVA_HOME"):
        os.environ["JAVA_HOME"] = home
        return os.path.join(home, "bin/java")
    return "java"


def extend_arguments(java: str, arguments: list[str], is_scheduler: bool) -> list[str]:
    """Return Java's arguments with the correction and the guard. A class path in the environment is extended there."""
    places = [index + 1 for index, option in enumerate(arguments[:-1]) if option in CLASS_PATH_OPTIONS]
    class_path = arguments[places[-1]] if places else os.environ.get("CLASSPATH", "")
    if not class_path or "-jar" in arguments:  # with -jar, Java ignores the class path
        return arguments
    if is_scheduler:
        class_path, arguments = load_guard(java, class_path, arguments)
    class_path = correct_class_path(class_path)
    if not places:
        os.environ["CLASSPATH"] = class_path
        return arguments
    return [*arguments[: places[-1]], class_path, *arguments[places[-1] + 1 :]]


def main() -> None:
    java, pid = choose_java(), os.getpid()
    # Classes go to memory, because the disk may be full. systemd removes the directory when the scheduler stops.
    tempfile.tempdir = os.environ.get("RUNTIME_DIRECTORY", "").partition(":")[0] or None
    port = re.search(r"(?:^| )-http_port[= ](\d+)", " ".join(sys.argv[1:]))
    arguments = extend_arguments(java, sys.argv[1:], is_scheduler=bool(port))
    if port and os.fork() == 0:
        kill_after_shutdown(pid, int(port[1]))
        return
    command = [*(TUNNEL if port and "ZOOKEEPER_TUNNEL" in os.environ else []), java, *arguments]
    try:
        os.execvp(command[0], command)  # Java takes the place of this process, so systemd signals Java itself
    except OSError as error:
        sys.exit(
            f"Cannot start {java}: {error.strerror}. Check aurora_scheduler_java_home, and run aurora.cluster.site."
        )


if __name__ == "__main__":
    main()
