# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How the flags of the upstream scheduler's releases differ from those of 0.22, which flags/aurora_scheduler.yml lists."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

Release = tuple[int, int] | None  # None if the inventory does not tell
EMBEDDED = (0, 22)


class Span(NamedTuple):
    """The releases that have a flag."""

    added: tuple[int, int] = (0, 0)
    removed: Release = None
    successor: str = ""


SPANS = {
    "dlog_shutdown_grace_period": Span(removed=(0, 23)),
    "http_offer_set_endpoint": Span((0, 24)),
    "http_offer_set_filter_enabled": Span((0, 26)),
    "http_offer_set_max_retries": Span((0, 24)),
    "http_offer_set_max_starting_tasks_per_slave": Span((0, 26)),
    "http_offer_set_task_fetch_interval": Span((0, 26)),
    "http_offer_set_timeout": Span((0, 26)),
    "http_offer_set_timeout_ms": Span((0, 24), (0, 26), "http_offer_set_timeout"),
    "max_update_action_batch_size": Span(removed=(0, 23)),
    "probabilistic_priority_assigner_exponent": Span((0, 26)),
    "probabilistic_priority_assigner_task_fetch_interval": Span((0, 26)),
}
# The scheduler knows a flag with such a prefix only if another flag loads its module.
MODULES = {
    "http_offer_set_": ("offer_set_module", "io.github.aurora.scheduler.offers.HttpOfferSetModule"),
    "probabilistic_priority_assigner_": (
        "task_assigner_modules",
        "io.github.aurora.scheduler.scheduling.ProbabilisticPriorityAssignerModule",
    ),
}
# The embedded scheduler does not start with a value for one of these (embedded/aurora/aurora/scheduler/flags.json).
ONLY_UPSTREAM = frozenset(
    {
        *(
            "custom_executor_config",
            "kerberos_server_keytab",
            "kerberos_server_principal",
            "mesos_role",
            "offer_set_module",
        ),
        *(
            "preemption_slot_finder_modules",
            "shiro_after_auth_filter",
            "shiro_credentials_matcher",
            "task_assigner_modules",
        ),
        *("thrift_method_interceptor_modules", "webhook_config", "zk_in_proc"),
    }
)


def is_surely_embedded(variables: Mapping[str, Any]) -> bool:
    source = variables.get("aurora_scheduler_package_source") or variables.get("aurora_cluster_packages") or {}
    return (
        variables.get("aurora_scheduler_install_method", "package") == "package"
        and not variables.get("aurora_scheduler_release")
        and "embedded" in str(variables.get("aurora_scheduler_package_version", "embedded"))
        and isinstance(source, Mapping)
        and "deb" not in source
    )


def find_embedded_problems(flag: str, variables: Mapping[str, Any]) -> Iterator[str]:
    """Yield why the embedded scheduler would not start with a flag, if the machine is certain to get that scheduler."""
    value = str(variables["aurora_scheduler_options"].get(flag) or "")
    if flag in ONLY_UPSTREAM and value.lower() not in ("", "false") and is_surely_embedded(variables):
        yield f"{flag!r} needs the upstream scheduler: remove the flag, or set aurora_scheduler_release"


def find_release(variables: Mapping[str, Any]) -> Release:
    """Return the scheduler release that a machine gets. A snapshot lies between two releases, so its number says nothing certain."""
    method = variables.get("aurora_scheduler_install_method", "package")
    if variables.get("aurora_scheduler_release"):
        named = variables["aurora_scheduler_release"]
    elif method == "package":
        named = variables.get("aurora_scheduler_package_version", "embedded")
    else:
        named = variables.get("aurora_scheduler_archive_url") if method == "archive" else ""
    name = named.rpartition("/")[2] if isinstance(named, str) else ""
    if "embedded" in name:
        return EMBEDDED
    found = re.match(r"(?:aurora-scheduler[-_])?0\.(\d+)\.", name)
    return (0, int(found[1])) if found and "SNAPSHOT" not in name else None


def find_problems(flag: str, variables: Mapping[str, Any]) -> Iterator[str]:
    """Yield why a machine's scheduler would not start with a flag of SPANS."""
    span, release = SPANS[flag], find_release(variables)
    if release and release < span.added:
        yield f"{flag!r} needs release 0.{span.added[1]} or later of the upstream scheduler: remove the flag, or change aurora_scheduler_release"
    elif release and span.removed and release >= span.removed:
        remedy = f"use {span.successor}" if span.successor else "remove the flag"
        yield f"{flag!r} does not exist in release 0.{release[1]} of the upstream scheduler: {remedy}"
    else:
        for prefix, (loader, module) in MODULES.items():
            if flag.startswith(prefix) and loader not in variables["aurora_scheduler_options"]:
                yield f"{flag!r} belongs to a module that is not loaded: add '{loader}: {module}'"


def list_flags(variables: Mapping[str, Any]) -> set[str]:
    """Return the flags of SPANS that a machine's scheduler release has."""
    release = find_release(variables)
    return {
        flag
        for flag, span in SPANS.items()
        if not release or (span.added <= release and not (span.removed and span.removed <= release))
    }
