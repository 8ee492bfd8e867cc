# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that the controller has the secrets with which the cluster was deployed. None of the cluster's own secrets is generated here.

The ensembles are the witnesses, whatever --limit says. A new machine knows no secrets, and any other machine may have wrong secrets that a run must repair.
For the teams' passwords, each agent and scheduler that has answered counts. They are compared only for a run that would write them.
"""

from __future__ import annotations

import contextlib
import os
import shlex
from collections.abc import Collection, Iterable, Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, ENSEMBLES
from ansible_collections.aurora.cluster.plugins.module_utils._look.lacking import SECURITY
from ansible_collections.aurora.cluster.plugins.module_utils._look.secret_marks import find_issuer
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.balancer import AUTHORITY, CERTIFICATES
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.core_version import core_problem
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import read
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import get_level
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import rotation, secure, team_passwords, unfinished
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.held_back import describe_choice
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import raw
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.secrets_owner import describe_other_owner
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import join_names
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.warnings import warn
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import run_mode, vault
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.directory import find_directory
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.stored import StoredSecrets

Groups = Mapping[str, list[str]]
AGENTS = ("mesos_slave",)
WITH_TEAMS = (*AGENTS, "aurora_scheduler")
SITE_TAGS = {*COMPONENTS, "hosts", "install", "verify"}
FINISHES = "__aurora_cluster_finishes"  # rotate and restore set it to their name
MOST_AGENTS = 3  # to ask, in an inventory without ensembles, or for the teams' passwords
COPY = "Copy the cluster's secrets directory there from the computer that deployed the cluster, or set the variable to your copy (docs/own-playbooks.md)"
REPLACE = "To replace the secrets, or to install a prepared rotation, run aurora.cluster.rotate."
LOST = 'If all copies are lost, follow "If the directory is lost" in docs/security.md'


class Witnesses:
    """What the machines have said about their secrets, to preflight or to the task that asks the others."""

    def __init__(self, hostvars: Any, groups: Groups, asked: Iterable[Mapping[str, Any]] = ()) -> None:
        self.hostvars, self.groups = hostvars, groups
        self.asked = {answer["__witness"]: answer for answer in asked}

    def list_members(self, components: Iterable[str]) -> list[str]:
        return [*dict.fromkeys(host for component in components for host in self.groups.get(component, []))]

    def list_candidates(self) -> list[str]:
        """Return the machines that are asked for their marks, whatever --limit says."""
        return self.list_members(ENSEMBLES) or self.list_members(AGENTS)[:MOST_AGENTS]

    def list_signed_balancers(self) -> list[str]:
        """Return the balancers that get a certificate from the authority, which also works in a cluster that is not secured."""
        balancers = self.list_members(["cluster_balancer"])
        return [host for host in balancers if AUTHORITY in read(self.hostvars[host], CERTIFICATES).values()]

    def choose_team_variables(self, only_for: str, own: Mapping[str, Any] | None) -> Mapping[str, Any]:
        """Return the variables that declare the teams. Preflight requires the same on all machines, but a user's play may have its own."""
        members = self.list_members(WITH_TEAMS)
        if only_for:
            return (own or {}) if only_for in members else {}
        return self.hostvars[members[0]] if members and members[0] in self.hostvars else {}

    def list_team_witnesses(self, only_for: str) -> list[str]:
        """Return the machines that are asked for the teams' passwords, so that a new agent gets no other passwords than the rest."""
        hosts = self.list_members(AGENTS)[:MOST_AGENTS] + self.list_members(["aurora_scheduler"])[:1]
        return [*dict.fromkeys([only_for, *hosts])] if only_for else hosts

    def list_former(self) -> set[str]:
        """Return the sets of passwords that a rotation has begun to replace."""
        hosts = self.groups.get("aurora_cluster", [])
        return {identity for host in hosts for identity in self.get_answer(host).get("former", [])}

    def get_answer(self, host: str) -> Mapping[str, Any]:
        answer = self.asked.get(host) or raw(self.hostvars, host).get("_common_machine") or {}
        return answer.get("deployed_with") or {}

    def runs_open(self, only_for: str) -> bool:
        """Return whether daemons are deployed without passwords. A secured ensemble outweighs a machine that has come from elsewhere."""
        hosts = [only_for, *self.list_candidates()] if only_for else self.list_members((*ENSEMBLES, *AGENTS))
        answers = (self.asked.get(host) or raw(self.hostvars, host).get("_common_machine") or {} for host in hosts)
        return not self.find_marks(ENSEMBLES) and any(SECURITY in (answer.get("lacking") or []) for answer in answers)

    def is_without_secrets(self, only_for: str) -> bool:
        """Tell whether there are witnesses, all have been asked, and none has a mark."""
        asked = [host in self.asked or self.get_answer(host) for host in self.list_candidates()]
        return bool(asked) and all(asked) and not self.choose_marks(only_for)

    def collect_answers(self, only_for: str) -> unfinished.Answers:
        hosts = [only_for] if only_for else self.groups.get("aurora_cluster", [])
        asked = {host: self.get_answer(host) for host in self.asked}
        return {**unfinished.collect_answers(self.hostvars, hosts), **asked}

    def list_holders(self) -> list[str]:
        """Return the machines that are known to have secrets."""
        return [host for host in self.groups.get("aurora_cluster", []) if self.get_answer(host).get("has_secrets")]

    def find_marks(self, components: Iterable[str], among: set[str] | None = None) -> list[tuple[str, secure.Mark]]:
        found = []
        for component in components:
            for host in self.groups.get(component, []):
                if among and host not in among:
                    continue
                if mark := self.get_answer(host).get("marks", {}).get(component):
                    found.append((host, secure.read(mark)))
        return found

    def choose_marks(self, only_for: str) -> list[tuple[str, secure.Mark]]:
        """Return the marks of the ensembles. The agents' marks count only if all members were asked in vain."""
        if marks := self.find_marks(ENSEMBLES):
            return marks
        all_asked = all(host in self.asked or self.get_answer(host) for host in self.list_members(ENSEMBLES))
        among = {only_for, *self.list_candidates()} if only_for else None
        return self.find_marks(AGENTS, among) if all_asked else []


def list_witnesses(hostvars: Any, groups: Groups, source: Mapping[str, Any]) -> list[str]:
    """Return the machines that have yet to be asked. source is _common_secrets_source."""
    # In a user's own playbook, no preflight comes before a role's first change, and this is each role's first step.
    if too_old := core_problem():
        raise AnsibleError(too_old)
    known = Witnesses(hostvars, groups)
    hosts = [] if source["level"] == "tls" else known.list_signed_balancers()
    if source["level"] != "none" and not known.find_marks(ENSEMBLES):
        hosts += known.list_candidates()
    return [host for host in dict.fromkeys(hosts) if not known.get_answer(host)]


def _describe_difference(store: StoredSecrets, mark: secure.Mark) -> str:
    """Return how the controller's secrets differ from a mark, or "" if they match."""
    if missing := store.missing():
        return f"lacks the passwords {', '.join(missing)}"
    if mark.secrets != store.identity():
        return "has other passwords, or aurora_cluster_secrets has"
    if mark.authority and store.data("ca.crt") is None:
        return "lacks the CA certificate, ca.crt"
    if mark.authority and mark.authority != store.identify_authority():
        return "has another CA certificate in ca.crt"
    return ""


def _compare_marks(store: StoredSecrets, marks: list[tuple[str, secure.Mark]], remedy: str) -> str:
    differences = {mark: _describe_difference(store, mark) for mark in {mark for _host, mark in marks}}
    if not (differing := {host: differences[mark] for host, mark in marks if differences[mark]}):
        return ""
    return (
        f"This controller does not have the secrets that are deployed on {join_names([*differing])}: {store.directory} "
        f"(aurora_cluster_secrets_directory) {next(iter(differing.values()))}. {COPY}. "
        f"{remedy}"
    )


def _compare_issuers(store: StoredSecrets, known: Witnesses) -> str:
    for host in known.list_signed_balancers():
        issuers = known.get_answer(host).get("issuers", {})
        if issuers and find_issuer(store.read("ca.crt") or "") not in issuers.values():
            return (
                f"This controller does not have the CA that signed the certificate of the balancer {host}: {store.directory} "
                f"(aurora_cluster_secrets_directory) has another ca.crt, or none. {COPY}. "
                f"To replace the CA, delete {' and '.join(issuers)} on the balancers first."
            )
    return ""


def _compare_retired(store: StoredSecrets, known: Witnesses) -> str:
    """While a member still has a former set, its rotation has not finished, and rotate generates new passwords in its place."""
    retired = known.list_former() - {mark.secrets for _host, mark in known.choose_marks("")}
    if not retired or store.missing() or store.identity() not in retired:
        return ""
    return (
        f"An earlier run of aurora.cluster.rotate has retired the passwords in {store.directory} (aurora_cluster_secrets_directory) "
        "and aurora_cluster_secrets. Get the newest copy from the computer that ran it. "
        "If that copy is lost, move the retired passwords away, except the file executors, and run aurora.cluster.rotate again."
    )


def _compare_cluster(store: StoredSecrets, known: Witnesses, level: str, only_for: str, remedy: str = REPLACE) -> str:
    marks = [] if level == "none" else known.choose_marks(only_for)
    silent = [] if marks else [host for host in known.asked if not known.get_answer(host)]
    needed = known.list_members(["cluster_balancer"]) + ([] if level == "none" else known.list_candidates())
    if silent := [host for host in silent if host in needed]:
        doubt = (
            f"Cannot check that this controller has the cluster's secrets, because {join_names(silent)} did not answer."
        )
        if holders := known.list_holders():
            return f"{doubt} The run could replace the secrets on {join_names(holders)}. Run the command again when a member of an ensemble answers."
        warn(doubt)
    for kept in {store.path(rotation.KEPT.format(mark.secrets)) for _host, mark in marks}:
        if os.path.isdir(kept) and not known.list_former() & {mark.secrets for _host, mark in marks}:
            remedy = (
                "If aurora.cluster.secrets has prepared a rotation, run aurora.cluster.rotate. "
                f"If aurora.cluster.rotate of another cluster has replaced them, {rotation.GET_BACK.format(kept)}."
            )
    problem = _compare_marks(store, marks, remedy)
    return problem if problem or any(mark.authority for _host, mark in marks) else _compare_issuers(store, known)


def _compare_for_restore(store: StoredSecrets, known: Witnesses, level: str, host: str, only_for: str = "") -> str:
    """rotate refuses until a restore has finished, or the members have their state. So that restore can install other secrets."""
    if read(known.hostvars[host], "rotate_over_tasks"):
        return ""
    remedy = f"{LOST}, but first run aurora.cluster.restore with -e rotate_over_tasks=true."
    return _compare_cluster(store, known, level, only_for, remedy)


def _describe_unreadable(store: StoredSecrets, error: Exception) -> str:
    return f"Cannot read the secrets in {store.directory} (aurora_cluster_secrets_directory): {error}."


def compare_secrets(
    hostvars: Any, groups: Groups, source: Mapping[str, Any], asked: Iterable[Any] = (), only_for: str = ""
) -> str:
    """Return why this controller must not change the cluster, or "".

    asked: the witnesses' results.
    only_for: the task's machine, if each machine runs the check. Then only this machine and the witnesses are compared.
    """
    known, store = Witnesses(hostvars, groups, asked), StoredSecrets(source["directory"], source["given"])
    answers = known.collect_answers(only_for)
    pending = unfinished.list_unfinished(answers)
    running = next(filter(None, (raw(hostvars, host).get(FINISHES) for host in answers)), "") if pending else ""
    if refusal := unfinished.refuse_other_runs(answers, running):
        return refusal
    if source.get("is_undecided") and source["level"] != "none" and known.runs_open(only_for):
        return describe_choice()
    try:
        may_be_theirs = source["level"] != "none" and not source.get("is_named") and known.is_without_secrets(only_for)
        if may_be_theirs and (problem := describe_other_owner(hostvars, groups, store)):
            return problem
        if source["replacing"]:
            # This reads all machines, so only the checks that run once do it: in preflight, and before the lock.
            return "" if only_for or unfinished.find_records(answers) else _compare_retired(store, known)
        if running == "restore":
            return _compare_for_restore(store, known, source["level"], only_for or next(iter(answers)), only_for)
        return _compare_cluster(store, known, source["level"], only_for)
    except (OSError, ValueError) as error:
        return _describe_unreadable(store, error)


def compare_for_creation(hostvars: Any, groups: Groups, source: Mapping[str, Any], creates_passwords: bool) -> str:
    """Return why the playbook secrets must not write, or "". Other passwords than the deployed ones are a prepared rotation.

    creates_passwords: whether it would create a password or an authority, which a running cluster may already have.
    """
    if refusal := compare_secrets(hostvars, groups, {**source, "is_undecided": False, "replacing": True}):
        return refusal
    known, store = Witnesses(hostvars, groups), StoredSecrets(source["directory"], source["given"])
    marks = known.find_marks((*ENSEMBLES, *AGENTS))
    silent = [host for host in groups["aurora_cluster"] if not known.get_answer(host)]
    can_tell = known.find_marks(AGENTS) if groups.get("mesos_slave") else marks  # only agents have the jobs' passwords
    if creates_passwords and silent and not can_tell:
        problem = raw(hostvars, silent[0]).get("_common_machine", {}).get("problem") or {}
        return (
            f"{store.directory} lacks passwords, and {join_names(silent)} did not answer, so the cluster may be running with others. "
            f"Run this again when the machines answer. For a new cluster, create its machines first. {silent[0]}: {problem.get('reason')}"
        )
    try:
        if source["level"] != "none":
            marks = known.choose_marks("") or marks
            if not store.missing():
                marks = [(host, mark._replace(secrets=store.identity())) for host, mark in marks]
            if problem := _compare_marks(store, marks, f"{LOST}."):
                return problem
        if not any(mark.authority for _host, mark in marks) and (problem := _compare_issuers(store, known)):
            return problem
    except (OSError, ValueError) as error:
        return _describe_unreadable(store, error)
    return compare_teams(hostvars, groups, source, WITH_TEAMS)


def list_team_writers(configured: Collection[str], tags: Collection[str], skipped: Collection[str]) -> list[str]:
    """Return the components with the teams' passwords whose files a run writes. A user's own tag may select all plays."""
    selected = tags if set(tags) <= SITE_TAGS else configured
    return [name for name in WITH_TEAMS if name in configured and name in selected and name not in skipped]


def list_unasked_for_teams(
    hostvars: Any, groups: Groups, writers: Collection[str], only_for: str = "", own: Mapping[str, Any] | None = None
) -> list[str]:
    """Return the machines that have yet to be asked. own: the teams' variables, as the task of only_for sees them."""
    known = Witnesses(hostvars, groups)
    if not team_passwords.find_wanted(known.choose_team_variables(only_for, own), writers):
        return []
    return [host for host in dict.fromkeys(known.list_team_witnesses(only_for)) if not known.get_answer(host)]


def compare_teams(
    hostvars: Any,
    groups: Groups,
    source: Mapping[str, Any],
    writers: Collection[str],
    asked: Iterable[Any] = (),
    only_for: str = "",
    own: Mapping[str, Any] | None = None,
) -> str:
    """Return why this controller must not write the files of the components in writers, or ""."""
    known, directory = Witnesses(hostvars, groups, asked), source["directory"]
    store = StoredSecrets(directory, source["given"], stand_ins=run_mode.find_stand_ins(directory))
    variables = known.choose_team_variables(only_for, own)
    try:
        if not (wanted := team_passwords.find_wanted(variables, writers)):
            return ""
        hosts = known.list_team_witnesses(only_for) if only_for else known.list_members(WITH_TEAMS)
        deployed = {host: known.get_answer(host).get("teams", {}) for host in hosts}
        return team_passwords.compare_passwords(store, wanted, deployed, variables)
    except (OSError, ValueError) as error:
        return _describe_unreadable(store, error)


def _read_source(variables: Mapping[str, Any]) -> dict[str, Any]:
    named = variables.get("aurora_cluster_secrets_directory")
    return {
        "level": get_level(variables),
        "directory": find_directory(named, variables.get("inventory_dir")),
        "is_named": bool(named),
        "given": variables.get("aurora_cluster_secrets"),
        "replacing": False,
    }


def describe_other_secrets(hostvars: Any, groups: Groups, host: str) -> str:
    """Return why site would be refused for its secrets with the variables of this host, or ""."""
    source = _read_source(hostvars[host])
    return compare_secrets(hostvars, groups, source) or compare_teams(hostvars, groups, source, WITH_TEAMS)


def advise_keeping(hostvars: Any, groups: Groups, host: str) -> str:
    """Return the advice after the run that has first deployed secrets, whichever run generated them."""
    source, known = _read_source(hostvars[host]), Witnesses(hostvars, groups)
    members = known.list_candidates()
    is_first = members and all(known.get_answer(member).get("has_secrets") is False for member in members)
    if source["level"] == "none" or not is_first:
        return ""
    return f"Keep a copy of {os.path.expanduser(source['directory'])}, because later runs need these secrets."


def find_finishing_obstacle(hostvars: Any, groups: Groups, playbook: str) -> str:
    """Return why this controller's secrets would stop rotate or restore, which has not finished; or ""."""
    host = groups["aurora_cluster"][0]
    source = _read_source(hostvars[host])
    store = StoredSecrets(source["directory"], source["given"])
    try:
        if playbook == "restore":
            return _compare_for_restore(store, Witnesses(hostvars, groups), source["level"], host)
        if source["level"] != "none" and "executors" in store.missing():
            return (
                f"{store.directory} lacks the cluster's secrets. {COPY}. A copy with the old passwords will do. {LOST}."
            )
    except (OSError, ValueError) as error:
        return _describe_unreadable(store, error)
    return ""


def describe_login(hostvars: Any, host: str) -> str:
    """Return how to log in to the web interfaces, or "" if they need no login."""
    source = _read_source(hostvars[host])
    if source["level"] == "none":
        return ""
    store = StoredSecrets(source["directory"], source["given"])
    if store.given.get("operator"):
        return "Log in as operator, with the password in aurora_cluster_secrets.operator."
    path = store.path("operator")
    with contextlib.suppress(OSError):  # `verify` needs no secrets on the controller
        if vault.is_encrypted(store.read_raw("operator") or b""):
            return f"Log in as operator. This command shows the password: ansible-vault view {shlex.quote(path)}"
    return f"Log in as operator, with the password in the file {path}"
