# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The operating systems and processors that a machine may have. `system` is what aurora.cluster.machine_info returns under that name."""

from __future__ import annotations

import fnmatch
from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import mesos, reader
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import effective_value
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems

Variables = Mapping[str, Any]

DEBIAN_13 = "Debian 13"
TESTED = ("Debian 12", DEBIAN_13)
UNTESTED = ("Ubuntu 24.04",)
GATE = "aurora_cluster_untested_systems"
AMD64 = "x86_64"
# The second one only with a Mesos that the user brings.
ARCHITECTURES = (AMD64, "aarch64")
# How the variables of a package of Mesos begin: with the name of its component.
MESOS_PREFIXES = ("mesos_master", "mesos_slave", "aurora_scheduler_mesos")


def check_release(variables: Variables, system: Variables, host: str, problems: Problems, warnings: Problems) -> None:
    release, name = mesos.name_release(system), system["name"] or "an unknown operating system"
    if release in TESTED:
        return
    admitted = reader.read(variables, GATE)
    if admitted and release in UNTESTED:
        warnings.add(f"runs {name}, on which this collection has not been tested ({GATE} is set)", host)
        return
    more = ""
    if release in UNTESTED:
        more = f", or set {GATE} to true to try this untested system"
    elif admitted:
        more = f" ({GATE} admits only {' and '.join(UNTESTED)})"
    problems.add(f"runs {name}, which is not supported: use Debian 12 or 13{more}", host)


def gets_embedded_mesos(variables: Variables, defaults: Variables, prefix: str) -> bool:
    """Tell whether a role installs a package of Mesos that this collection builds."""
    method, name, version = (
        effective_value(variables, defaults, f"{prefix}_{part}")
        for part in ("install_method", "package_name", "package_version")
    )
    embedded = mesos.DISTRIBUTIONS[mesos.DEFAULT]
    if method != "package" or name not in (embedded.package, mesos.JAVA_LIBRARY):
        return False
    if f"{prefix}_package_source" in variables or mesos.source_variable(prefix, variables) == mesos.SOURCE:
        return bool(version == embedded.version)
    # The shared source may also hold an earlier revision.
    return fnmatch.fnmatchcase(embedded.version, str(version or "*")) or fnmatch.fnmatchcase(
        str(version), "1.1[01].0-?"
    )


def check_embedded_mesos(
    variables: Variables, components: list[str], defaults: Variables, architecture: str, host: str, problems: Problems
) -> None:
    if architecture == AMD64 or architecture not in ARCHITECTURES:
        return
    prefixes = [prefix for prefix in MESOS_PREFIXES if prefix.startswith(tuple(components))]
    if embedded := [prefix for prefix in prefixes if gets_embedded_mesos(variables, defaults, prefix)]:
        settings = "; ".join(f"{prefix}_package_source and {prefix}_package_version" for prefix in embedded)
        problems.add(
            f"the CPU architecture is {architecture}, but this collection's Mesos package is only for amd64: use an amd64 machine, or "
            f"specify your own Mesos for {architecture} ({settings})",
            host,
        )
