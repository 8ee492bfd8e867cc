# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep a running cluster as it is where the defaults are stricter than its deployment.

An open cluster waits for its operator's choice. A secured cluster gets new protections only from a run that deploys their component.
After an interrupted or limited run, the machines differ. What one of them lacks is held back, and each machine keeps what it has.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import ENSEMBLES
from ansible_collections.aurora.cluster.plugins.module_utils._look.lacking import (
    OBSERVER_LOGIN,
    PROXY,
    READING,
    SECURITY,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import (
    DEFAULT_LEVEL,
    HELD_BACK,
    LEVEL,
    TLS_PORT,
    may_have_proxy,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import raw
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import Row
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.steps import join_command

Groups = Mapping[str, list[str]]
Answers = Mapping[str, Mapping[str, Any]]
SCHEDULER, AGENT = "aurora_scheduler", "mesos_slave"
MOST_AGENTS = 3  # to ask
ADDITIONS = {
    SCHEDULER: {
        PROXY: "The schedulers will get the proxy, which encrypts the clients' logins.",
        READING: "Reading jobs will need a login, unless aurora_scheduler_open_reading is set.",
    },
    AGENT: {OBSERVER_LOGIN: "The observers will ask local users for a login."},
}


def describe_choice() -> str:
    """Return why nothing is deployed to an open cluster, with both ways."""
    return (
        f"This cluster runs without passwords, so anyone who can reach its ports can run programs as root. The inventory does not set {LEVEL}, "
        "so aurora.cluster.site and the other playbooks that deploy stop. Choose one:\n"
        f"- To keep the cluster open, write `{LEVEL}: none` for the group all.\n"
        "- Or secure the cluster, which moves each task. Clients on other computers then need aurora.cluster.client_settings.\n"
        f"  Run: {join_command('secure')}"
    )


def choose_candidates(
    groups: Groups, written: str, deployed: Collection[str], holds_level: bool
) -> dict[str, list[str]]:
    """The filter _security_candidates: return the machines to ask in turn about the schedulers, and about the agents.

    written: the inventory's level, or "". deployed: the components that get their new protections from this run.
    """
    asks_level = holds_level and not written
    asked: dict[str, list[str]] = {SCHEDULER: [], AGENT: []}
    if asks_level or (written != "none" and SCHEDULER not in deployed):
        components = reversed(ENSEMBLES) if asks_level else [SCHEDULER]  # the schedulers first
        asked[SCHEDULER] = [*dict.fromkeys(host for name in components for host in groups.get(name, []))]
    if asks_level or (written != "none" and AGENT not in deployed):
        asked[AGENT] = list(groups.get(AGENT, [])[:MOST_AGENTS])
    return asked


def index_answers(results: Iterable[Mapping[str, Any]]) -> Answers:
    """Return the results of a loop over `__machine` by machine, without the skipped ones."""
    return {result["__machine"]: result for result in results if not result.get("skipped")}


def find_next(groups: Groups, candidates: Groups, answers: Answers) -> str:
    """Return the machine to ask next, or "" if the answers are enough. Only a deployed machine knows what it lacks."""
    for host in candidates[SCHEDULER]:
        if host not in answers:
            return host
        lacking = answers[host].get("lacking")
        # An interrupted upgrade leaves the schedulers unlike each other. In an open cluster, the first answer is enough.
        if lacking is not None and (SECURITY in lacking or host not in groups.get(SCHEDULER, [])[:-1]):
            break
    for host in candidates[AGENT]:
        if host not in answers:
            return host
        if answers[host].get("lacking") is not None:
            break
    return ""


def list_held_back(
    results: Iterable[Mapping[str, Any]], hostvars: Any, deployed: Collection[str], holds_level: bool
) -> list[str]:
    """The filter _held_back: return what the cluster lacks and this run must not add. results: those of machine_info, the ensembles' first."""
    answers = [result for result in results if result.get("lacking") is not None]
    if answers and SECURITY in answers[0]["lacking"]:
        return [SECURITY] if holds_level and LEVEL not in raw(hostvars, answers[0]["__machine"]) else []
    held = set()
    for answer in answers:
        variables = hostvars[answer["__machine"]]
        names = [] if AGENT in deployed else [OBSERVER_LOGIN]
        if SCHEDULER not in deployed:
            is_default = TLS_PORT not in variables and variables.get(LEVEL, DEFAULT_LEVEL) == "tls"
            names += [READING, PROXY] if is_default else [READING]
        held.update(set(names).intersection(answer["lacking"]))
    return sorted(held)


def warn_of_held_back(variables: Mapping[str, Any]) -> list[str]:
    """Return the warnings of status."""
    held = variables.get(HELD_BACK, ())
    if SECURITY in held:
        return f"Warning: {describe_choice()}".splitlines()
    words = {PROXY: "TLS for the scheduler's logins", READING: "a login for reading jobs"}
    if lacking := [text for name, text in words.items() if name in held]:
        return [f"Warning: this cluster lacks {' and '.join(lacking)} until the next run of aurora.cluster.site."]
    return []


def _list_added(hostvars: Any, host: str) -> set[str]:
    """Return what preflight has found lacking on a machine, and this run does not hold back."""
    lacking = (raw(hostvars, host).get("_common_machine") or {}).get("lacking")
    if not lacking:
        return set()
    variables = hostvars[host]
    added = {*lacking}.difference(variables.get(HELD_BACK, ()))
    return added if may_have_proxy(variables) and str(variables.get(TLS_PORT)) != "0" else added - {PROXY}


def describe_additions(hostvars: Any, rows: list[Row]) -> list[str]:
    """Return the plan's lines for the protections that running members get."""
    lines = []
    for component, words in ADDITIONS.items():
        hosts = (row.host for row in rows if row.component == component and row.turn)
        added = next(filter(None, (_list_added(hostvars, host) & words.keys() for host in hosts)), set())
        lines += [text for name, text in words.items() if name in added]
    return lines


def describe_new_proxy(hostvars: Any, groups: Groups) -> str:
    """Return the advice after a run that has given running schedulers their proxy, or ""."""
    if not any(PROXY in _list_added(hostvars, host) for host in groups.get(SCHEDULER, [])):
        return ""
    return (
        "The schedulers now have a port with TLS. Members' settings still work, but send their logins unencrypted: "
        "write them again with aurora.cluster.client_settings."
    )
