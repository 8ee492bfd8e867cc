# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Values that the role aurora_scheduler computes."""

from __future__ import annotations

import shlex
from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.routes import read_executor_flags
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import setting
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import split_list

ANNOUNCER_LOGIN = "/etc/aurora-cluster/aurora-executor-zookeeper.json"


def _list_servers(ensemble: str) -> set[str]:
    servers = split_list(ensemble.partition("/")[0].lower())
    return {server if ":" in server else f"{server}:2181" for server in servers}


def _merge_flags(defaults: Mapping[str, str], options: Mapping[str, Any]) -> Any:
    """Put the default flags that the operator has not named before the operator's text, which a shell will read."""
    given = options.get("thermos_executor_flags", "")
    try:
        named = read_executor_flags(options) or {}
    except ValueError:  # only the shell understands its quotes
        return given
    if "thermos_executor_flags" in options and not named:  # an empty value asks for no flags at all
        return given
    wanted = {name: value for name, value in defaults.items() if name not in named}
    own = defaults["announcer-ensemble"]
    if not _list_servers(named.get("announcer-ensemble", own)) <= _list_servers(own):
        wanted.pop("announcer-zookeeper-auth-config", None)
    words = [f"--{name}={shlex.quote(value)}" if value else f"--{name}" for name, value in wanted.items()]
    words += map(str, given if isinstance(given, list) else [given])
    return " ".join(filter(None, words))


def compose_executor_flags(
    hostvars: Any,
    groups: Mapping[str, list[str]],
    endpoints: str,
    secured: bool,
    options: Mapping[str, Any] | None = None,
) -> dict[str, Any]:
    """The filter _executor_flags: return the scheduler's flags about executors: where they announce tasks, how they get images, and what they need."""

    def read_agents(name: str) -> Any:
        return setting(hostvars, groups, f"mesos_slave_{name}")

    defaults = {"announcer-ensemble": endpoints}
    if secured:
        defaults["announcer-zookeeper-auth-config"] = ANNOUNCER_LOGIN
    if read_agents("images") == "executor":
        defaults["images"] = ""
        if registry := read_agents("options").get("docker_registry"):
            defaults["image-registry"] = str(registry)
    flags: dict[str, Any] = {"thermos_executor_flags": _merge_flags(defaults, options or {})}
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
