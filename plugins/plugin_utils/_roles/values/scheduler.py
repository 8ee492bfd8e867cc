# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Values that the role aurora_scheduler computes."""

from __future__ import annotations

import shlex
from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import setting

ANNOUNCER_LOGIN = "/etc/aurora-cluster/aurora-executor-zookeeper.json"


def compose_executor_flags(
    hostvars: Any, groups: Mapping[str, list[str]], endpoints: str, secured: bool
) -> dict[str, Any]:
    """The filter _executor_flags: return the scheduler's flags about executors: where they announce tasks, how they get images, and what they need."""

    def read_agents(name: str) -> Any:
        return setting(hostvars, groups, f"mesos_slave_{name}")

    words = [f"--announcer-ensemble={endpoints}"]
    if secured:
        words.append(f"--announcer-zookeeper-auth-config={ANNOUNCER_LOGIN}")
    if read_agents("images") == "executor":
        words.append("--images")
        if registry := read_agents("options").get("docker_registry"):
            words.append(f"--image-registry={shlex.quote(str(registry))}")
    flags: dict[str, Any] = {"thermos_executor_flags": " ".join(words)}
    # Only the needs of the embedded executor are known. Others get the scheduler's defaults.
    if read_agents("executor_install_method") == "package" and "embedded" in read_agents("executor_package_version"):
        flags.update(thermos_executor_cpu=0.01, thermos_executor_ram="48MB")
    return flags


def compose_java_environment(options: str, java_home: str, mesos_prefix: str) -> dict[str, str]:
    """The filter _java_environment: return the environment of the upstream scheduler's Java."""
    environment = {
        # Java 11 has lost a part that the pages /pendingtasks and /maintenance need. Any Java ignores a file that is not there.
        "JAVA_OPTS": f"-Xbootclasspath/a:/usr/share/java/jaxb-api.jar {options}",
        # Java 8 would not start with these options, and ignores this variable. Webhooks need java.util, to turn their events into JSON.
        "JDK_JAVA_OPTIONS": "--add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/java.util=ALL-UNNAMED",
        "JAVA_HOME": "/usr/local/lib/aurora-cluster-java",
    }
    if java_home:
        environment["AURORA_JAVA_HOME"] = java_home
    if mesos_prefix != "/usr":
        environment["MESOS_NATIVE_JAVA_LIBRARY"] = f"{mesos_prefix}/lib/libmesos.so"
    return environment


def describe_release_source(kept: Mapping[str, str], source: Mapping[str, Any]) -> dict[str, Any]:
    """The filter _release_source: return the package source for a release that the controller keeps. Its dependencies may be in the user's directory."""
    directory = {"directory": source["directory"]} if "directory" in source else {}
    return {**directory, "deb": kept["path"], "checksum": kept["checksum"]}
