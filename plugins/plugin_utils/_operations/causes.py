# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the causes of an outage in the machines' own answers, and leave out what only follows from them."""

from __future__ import annotations

import datetime
import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, ENSEMBLES, HELPERS
from ansible_collections.aurora.cluster.plugins.module_utils._look.ask import LEADING
from ansible_collections.aurora.cluster.plugins.module_utils._look.zookeeper_tls import FRONT
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.disks import name_disk_fault
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.copied_agents import name_id_file
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import contradictions
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.answers import OUTAGE, Groups, Looks
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.faults import SEPARATE, SYMPTOMS, Fault, Kind
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.mounts import find_mount_faults
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import raw
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.losses import Loss, find_losses, note_unreadable
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import join_names
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.turns import list_expired
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.ways_out import can_rejoin
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.asked import explain_silence, list_disk_problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.findings import Findings

Answers = Mapping[str, Mapping[str, Mapping[str, Any]]]  # component -> host -> answer
Connections = Mapping[str, Mapping[str, Mapping[str, str]]]  # machine -> peer -> component -> error


TRACED = 3  # daemons whose last lines are shown
# No restart ends this error of ZooKeeper. The survivor of a lost majority has it too, and must keep its state.
AHEAD = re.compile(r"Leaders epoch, \w+ is less than accepted epoch")
GONE = "Agent has been marked gone"  # the master's reason, in the agent's log


def _find_machine_fault(hostvars: Any, groups: Groups, host: str) -> Fault | None:
    machine = raw(hostvars, host).get("_common_machine", {})
    if seconds := machine.get("exceeded"):
        return Fault(host, Kind.SILENT, f"does not answer within {seconds} s, so its state is unknown")
    if (problem := machine.get("problem")) or machine.get("unreachable"):
        error = str(problem["reason"] if problem else machine.get("msg", ""))
        reason, is_disk = explain_silence(error)
        if is_disk:
            return Fault(host, Kind.DISK, name_disk_fault(reason))
        return Fault(host, Kind.UNREACHABLE, f"unreachable ({reason})")
    if disks := list_disk_problems(hostvars, groups, host):
        return Fault(host, Kind.DISK, name_disk_fault(disks[0].partition(f"host {host}: ")[2] or disks[0]))
    return None


def _is_closed(host: str, connections: Connections) -> bool:
    """Return whether several machines have tried a member of an ensemble, and only the member's own machine has reached it."""
    for component in ENSEMBLES:
        errors = {
            name: peers[host][component] for name, peers in connections.items() if component in peers.get(host, {})
        }
        if errors.pop(host, None) == "" and len(errors) > 1 and all(errors.values()):
            return True
    return False


def find_cuts(connections: Connections, answers: Answers) -> Iterator[Fault]:
    """Yield each machine that no other reaches, and the fewest further machines that explain the failed connections.

    A connection counts only if the daemon's own machine could make it.
    """
    broken: dict[str, dict[str, str]] = {host: {} for host in connections}
    for host, peers in connections.items():
        for peer, errors in peers.items():
            for component, error in errors.items():
                if error and connections.get(peer, {}).get(peer, {}).get(component) == "":
                    broken[host][peer] = f"{host} to {error}"
                    broken[peer].setdefault(host, f"{host} to {error}")

    def weigh_blame(host: str) -> tuple[int, int]:
        serving = [name for name in ENSEMBLES if answers.get(name, {}).get(host, {}).get("healthy")]
        return len(broken[host]), -len(serving)

    # With the same firewall on all machines, a repair of the fewest would bring a quorum back, and hide the last closed machine.
    closed = {host: dict(broken[host]) for host in connections if _is_closed(host, connections)}
    while closed or any(broken.values()):
        host = next(iter(closed), "") or max(broken, key=weigh_blame)
        lost = closed.pop(host, broken[host])
        for peer in broken.pop(host):
            del broken[peer][host]
        yield Fault(host, Kind.CUT_OFF, f"cut off from {join_names(sorted(lost))} (from {lost[min(lost)]})")


def find_tls_faults(hostvars: Any, groups: Groups, known: list[Fault]) -> tuple[list[Fault], bool]:
    """Return the ZooKeeper servers whose TLS port fails for no known reason, and whether a machine gets TLS from no server."""
    failed: dict[str, dict[str, str]] = {}
    is_out = False
    for host in groups.get("aurora_cluster", []):
        errors = raw(hostvars, host).get("_common_machine", {}).get("zookeeper_tls", {}).get("faults", {})
        is_out |= bool(errors) and len(errors) == len(groups.get("zookeeper", []))
        for server, error in errors.items():
            failed.setdefault(server, {})[host] = error
    explained = {fault.host for fault in known if fault.unit == FRONT or fault.kind == Kind.EXPIRED}
    faults = []
    for server, errors in failed.items():
        if server not in explained:
            text = f"ZooKeeper answers, but its TLS port fails for {join_names([*errors])} ({errors[min(errors)]})"
            faults.append(Fault(server, Kind.NO_TLS, text, "zookeeper"))
    return faults, is_out


def _judge_unit(unit: str, seen: Mapping[str, Any], answer: Mapping[str, Any] | None) -> tuple[Kind, str] | None:
    """Return what is wrong with a unit. answer: None for a unit that is not queried."""
    daemon = seen["daemons"][unit]
    if answer and answer["healthy"]:  # it is newer than the look at the unit
        return None
    if not daemon["active"]:
        if unit not in seen.get("units", [unit]):
            return None if unit in HELPERS else (Kind.MISSING, "is not installed")
        words = daemon.get("words", "")
        # After each crash, a unit is deactivating while its ExecStopPost runs.
        has_crashed = "ActiveState=deactivating" in words and "Result=success" not in words
        if has_crashed or "ActiveState=activating" in words:
            return Kind.FAILS, "keeps failing"
        return Kind.STOPPED, "is stopped"
    if daemon.get("hangs"):
        return Kind.HANGS, daemon["hangs"]
    if not answer:
        return None
    if daemon.get("just_restarted"):
        return Kind.FAILS, "keeps failing"
    verb = "answer" if answer["mode"] in ("silent", "down", "unknown") else "serve"
    return Kind.IDLE, f"does not {verb} ({answer['message']})"


def _find_unit_faults(
    component: str,
    host: str,
    seen: Mapping[str, Any],
    answer: Mapping[str, Any] | None,
    errors: Mapping[str, Any],
    others_serve: bool,
    findings: Findings,
) -> Iterator[Fault]:
    expired = list_expired(component, seen)
    if component == "cluster_monitoring":  # a restore renews only the other certificates
        expired = [path for daemon in seen.get("daemons", {}).values() for path in daemon.get("expired", [])]
    if expired:
        end = datetime.datetime.fromtimestamp(seen["certificates"][expired[0]], datetime.UTC)
        yield Fault(host, Kind.EXPIRED, f"the certificate expired on {end:%F}", component)
    queried = next(iter(COMPONENTS[component].ports.values()), "")
    for unit in seen.get("daemons", {}):
        if not (verdict := _judge_unit(unit, seen, answer if unit == queried else None)):
            continue
        kind, words = verdict
        error = errors.get(unit, {}) if kind in SYMPTOMS else {}
        if others_serve and AHEAD.search(error.get("line", "")):
            kind, words = Kind.LOST, "has a state that its leader does not accept"
        if GONE in error.get("line", "") and seen.get("member"):
            text = "mesos-agent cannot register, because the master has marked its id as gone"
            yield Fault(host, Kind.GONE, text, component, unit, path=name_id_file(seen["settings"]))
            continue
        fault = Fault(host, kind, f"{unit.removesuffix('.service')} {words}", component, unit)
        if kind in (Kind.STOPPED, *SYMPTOMS):
            fault = contradictions.explain_failure(fault, seen, findings)
        yield fault if fault.kind in SEPARATE or not error else replace(fault, text=fault.text + _quote(error))


def _quote(error: Mapping[str, Any]) -> str:
    return f". Its last error: {error['line']}" if error.get("line") else ""


def judge_losses(hostvars: Any, groups: Groups, looks: Looks) -> dict[str, Loss]:
    """Return the plan's judgement of each ensemble, with what the daemons have logged since the look."""
    newer: Looks = {}
    for component in ENSEMBLES:
        newer[component] = dict(looks[component])
        for host, seen in looks[component].items():
            errors = raw(hostvars, host).get(OUTAGE, {}).get("errors", {})
            if errors.get(COMPONENTS[component].units[0], {}).get("unreadable"):
                newer[component][host] = note_unreadable(seen)
    return find_losses(newer, groups)


def _find_loss(
    component: str, host: str, seen: Mapping[str, Any], loss: Loss | None, errors: Mapping[str, Any]
) -> Fault | None:
    """Return the fault of a member whose disk lacks the state. A machine without the component joins by an ordinary run."""
    if loss and host in loss.doubted:
        return Fault(host, Kind.DOUBTED, f"zookeeper {loss.doubted[host]}", component)
    if not loss or host not in loss.lost or (seen["settings"] is None and not loss.majority_lost):
        return None
    unit = COMPONENTS[component].units[0]
    words = "has lost its state"
    if host in loss.damaged:
        words = f"cannot read its state ({loss.damaged[host]}){_quote(errors.get(unit, {}))}"
    return Fault(host, Kind.LOST, f"{unit.removesuffix('.service')} {words}", component)


def list_leaderless(groups: Groups, answers: Answers) -> list[str]:
    """Return the ensembles without a leader that serves."""
    found = []
    for component in filter(groups.get, ENSEMBLES):
        if not any(answer["healthy"] and answer["mode"] in LEADING for answer in answers.get(component, {}).values()):
            found.append(component)
    return found


def _drop_consequences(faults: list[Fault], groups: Groups, leaderless: list[str]) -> list[Fault]:
    """Return the faults without the symptoms of components that only wait for another member or component."""
    waiting = set()
    for component, card in COMPONENTS.items():
        needs = ["zookeeper"] if component == "cluster_balancer" else card.needs
        if any(needed in leaderless or needed in waiting for needed in needs):
            waiting.add(component)
    for fault in faults:
        if fault.kind == Kind.REMOVED:  # the master rejects each scheduler that registers
            waiting.add("aurora_scheduler")
        for component in leaderless if fault.kind not in SYMPTOMS else []:
            if fault.component in ("", component) and fault.host in groups[component]:
                waiting.add(component)
    return [fault for fault in faults if fault.kind not in SYMPTOMS or fault.component not in waiting]


def find_faults(
    hostvars: Any,
    groups: Groups,
    looks: Looks,
    state: Mapping[str, Any],
    losses: Mapping[str, Loss],
    findings: Findings,
) -> list[Fault]:
    """Return the faults that need a remedy, the most basic first. state: what the module cluster_state saw."""
    hosts, answers = groups.get("aurora_cluster", []), state["members"]
    examined = {host: raw(hostvars, host).get(OUTAGE, {}) for host in hosts}
    faults = [fault for host in hosts if (fault := _find_machine_fault(hostvars, groups, host))]
    faults += find_mount_faults(looks)
    # An empty machine does not have the names of its peers yet.
    deployed = {host for found in looks.values() for host, seen in found.items() if seen.get("settings") is not None}
    tried = {host: said["connections"] for host, said in examined.items() if "connections" in said and host in deployed}
    for host in hosts:
        unresolved = [peer for peer in examined[host].get("unresolved", []) if peer in deployed]
        if host in deployed and (fault := contradictions.find_name_fault(host, looks, unresolved, findings)):
            faults.append(fault)
            tried.pop(host, None)
    faults += find_cuts(tried, answers)
    out = {fault.host for fault in faults}
    for host in hosts:
        if hanging := raw(hostvars, host).get("_common_machine", {}).get("hanging"):
            faults.append(
                Fault(host, Kind.SILENT, f"the inspection of {join_names(hanging)} hangs, so that state is unknown")
            )
    for component, seen_by_host in looks.items():
        for host, seen in seen_by_host.items():
            if host in out:
                continue
            errors = examined.get(host, {}).get("errors", {})
            if lost := _find_loss(component, host, seen, losses.get(component), errors):
                faults.append(lost)
            else:
                answer = answers.get(component, {}).get(host)
                others_serve = component == "zookeeper" and can_rejoin(component, host, seen_by_host, groups[component])
                faults += _find_unit_faults(component, host, seen, answer, errors, others_serve, findings)
    faults += contradictions.find_ignored_masters(looks)
    faults += contradictions.find_guard_faults(looks)
    faults += contradictions.find_launch_faults(hostvars, looks, findings)
    faults += contradictions.find_framework_faults(state)
    for host in looks["zookeeper"]:
        if not faults and "/aurora" in raw(hostvars, host).get("_common_acls", {}).get("closed", []):
            text = "a run was left unfinished: the ACL of the znode /aurora, where services announce themselves, is not set"
            faults.append(Fault(host, Kind.UNFINISHED, text))
    tls_faults, is_out = find_tls_faults(hostvars, groups, faults)
    leaderless = list_leaderless(groups, answers) + (["zookeeper"] if is_out else [])
    faults = _drop_consequences(faults, groups, leaderless) + tls_faults
    explained = {fault.host for fault in faults if fault.kind not in SYMPTOMS + SEPARATE}
    faults = [fault for fault in faults if fault.kind not in SYMPTOMS or fault.host not in explained]
    return sorted(faults, key=lambda fault: fault.kind)


def describe_causes(faults: list[Fault]) -> list[str]:
    """Return one line for each machine, with its faults of the first kind, and the faults that this kind does not explain."""
    first: dict[str, Kind] = {}
    texts: dict[str, list[str]] = {}
    for fault in faults:
        if fault.kind in SEPARATE or first.setdefault(fault.host, fault.kind) == fault.kind:
            texts.setdefault(fault.host, []).append(fault.text)
    return [f"{host}: {'; '.join(dict.fromkeys(said))}" for host, said in texts.items()]


def describe_unknown(faults: list[Fault], hostvars: Any) -> list[str]:
    """Return what is known of the first daemons whose cause no comparison has found. A logged error need not be the cause."""
    lines = []
    for fault in [fault for fault in faults if fault.kind in SYMPTOMS][:TRACED]:
        unit = fault.unit.removesuffix(".service")
        said = f"The cause for {unit} on {fault.host} is {'not certain' if fault.kind == Kind.DIFFERS else 'unknown'}."
        traces = raw(hostvars, fault.host).get(OUTAGE, {}).get("errors", {}).get(fault.unit, {})
        if "last_lines" in traces:
            lines.append(f"{said} Restarts by systemd: {traces['restarts']}. The last lines of journalctl -u {unit}:")
            lines += [f"  {line}" for line in traces["last_lines"]]
        else:
            lines.append(f"{said} Read journalctl -u {unit} on that machine.")
    return lines
