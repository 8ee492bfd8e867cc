# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which passwords playbooks/rotate.yml replaces, and replace them on the controller.

The machines record digests of the old passwords first. So any controller can finish the run, whatever part of the old set it has.
"""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.module_utils._look.secret_marks import FORMER, digest_password
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import match_names
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import secure, unfinished
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import raw
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.stored import PASSWORDS

DEPLOYED = "_common_passwords"  # see playbooks/rotate.yml
KEPT = "passwords-{}.old"  # a directory among the secrets, named after the set of passwords
READ_ONLY = (
    "{} (aurora_cluster_secrets_directory) is read-only. Run this where the new passwords can be written and kept."
)
GET_BACK = (
    "copy the whole secrets directory, copy the files of {} over those of the copy, "
    "and name the copy in that cluster's aurora_cluster_secrets_directory"
)


def list_generated(groups: Mapping[str, list[str]], given: Mapping[str, str]) -> list[str]:
    """Return the passwords that `rotate` generates again. given is aurora_cluster_secrets."""
    kept = {"executors", *given}  # running tasks log in as executors
    if not groups.get("zookeeper"):  # the nodes of another inventory's ZooKeeper cannot get other passwords
        kept.update(name for name in PASSWORDS if name.startswith("zookeeper_"))
    return [name for name in PASSWORDS if name not in kept]


def plan_rotation(
    hostvars: Any, hosts: list[str], source: Mapping[str, Any], generated: list[str], differs: bool, over_tasks: bool
) -> dict[str, Any]:
    """Return `renew`, the passwords to generate, `differing`, the passwords that differ afterwards, and the `files` that record this.

    generated: the passwords that rotate may generate. differs: whether the controller's secrets differ from the deployed secrets.
    """
    store, answers = Secrets(source["directory"], source["given"]), unfinished.collect_answers(hostvars, hosts)
    record, identity = unfinished.find_records(answers).get("rotate", {}), store.identity()
    former = {name for answer in answers.values() for name in answer.get("former", [])}
    deployed = [secure.read(mark).secrets for answer in answers.values() for mark in answer.get("marks", {}).values()]
    is_old_set = identity in former and set(deployed) != {identity}
    # Otherwise the user has changed some secrets, or an earlier run has.
    renews_all = is_old_set or not (record or differs)
    found = [hostvars[host][DEPLOYED].get("passwords", {}) for host in hosts]
    old, renew, changed = {}, [], []
    for name in PASSWORDS:
        own = digest_password(store.password(name))
        digests = {passwords[name] for passwords in found if name in passwords} - {own}
        digests.update(record.get("old", {}).get(name, []), [own] if renews_all and name in generated else [])
        old[name] = sorted(digests)
        if own in digests and name in generated:
            renew.append(name)
        if name in renew or (digests and own not in digests):
            changed.append(name)
    retired = former | (set(deployed) - {"" if renew else identity, ""})
    first = record.get("set") or deployed[0]
    files = unfinished.describe_record("rotate", {"rotate_over_tasks": over_tasks}, set=first, old=old)
    files[FORMER] = {"content": "\n".join(sorted(retired)) + "\n", "owner": "root", "group": "root", "mode": "0600"}
    kept = KEPT.format(identity if is_old_set else first)
    rotation = {"renew": renew, "differing": changed, "files": files, "kept": kept, "directory": store.directory}
    rotation["old"] = {name: old[name] for name in renew}
    return {**rotation, "refusals": [READ_ONLY.format(store.directory)] if renew and not store.is_writable() else []}


def plan_preparation(
    hostvars: Any, groups: Mapping[str, list[str]], source: Mapping[str, Any], wanted: list[str]
) -> dict[str, Any]:
    """Return what replace_passwords needs for the playbook secrets, and `refusals`. wanted is secrets_rotate."""
    generated, machines = list_generated(groups, source["given"]), groups["aurora_cluster"]
    wanted = match_names(wanted, ["all", *PASSWORDS])
    renew = [name for name in PASSWORDS if name in wanted or ("all" in wanted and name in generated)]
    answers = unfinished.collect_answers(hostvars, machines).values()
    deployed = [secure.read(mark).secrets for answer in answers for mark in answer.get("marks", {}).values()]
    found = [raw(hostvars, host).get("_common_machine", {}).get("passwords", {}) for host in machines]
    old = {name: [passwords[name] for passwords in found if name in passwords] for name in renew}
    refusals = []
    if unknown := [name for name in wanted if name not in ("all", *PASSWORDS)]:
        refusals.append(f"secrets_rotate names {', '.join(unknown)}. Use all, or some of {', '.join(PASSWORDS)}.")
    for name in renew:
        if name in source["given"]:
            refusals.append(f"secrets_rotate names {name}, which is set in aurora_cluster_secrets. Change it there.")
        elif name not in (*generated, "executors"):
            refusals.append(f"secrets_rotate names {name}, which cannot change with another inventory's ZooKeeper.")
    if wanted and (source["level"] == "none" or not any(deployed)):
        refusals.append("secrets_rotate needs a secured cluster that runs and answers. Leave it out for a new cluster.")
    elif unseen := [name for name in renew if not old[name] and (name in wanted or not all(answers))]:
        refusals.append(f"secrets_rotate: no machine that answered has the passwords {', '.join(unseen)}.")
    return {"renew": renew, "old": old, "kept": KEPT.format(max(deployed, default="")), "refusals": refusals}


def replace_passwords(rotation: Mapping[str, Any], options: Mapping[str, Any]) -> None:
    """Generate the new passwords, unless a file already has one. options: those of the lookup secrets."""
    store = Secrets(options["directory"], options["given"], options["encrypt"])

    def is_old(name: str) -> bool:
        return digest_password((store.read(name) or "").strip()) in rotation["old"][name]

    try:
        store.replace_passwords(rotation["renew"], rotation["kept"], is_old)
    except (OSError, ValueError) as error:
        raise AnsibleError(
            f"Cannot replace the passwords in {store.directory}: {error}. Correct that, and run this again."
        ) from error


def describe_rotation(rotation: Mapping[str, Any], check_mode: bool) -> list[str]:
    """Return the last lines of the run."""
    same = [name for name in PASSWORDS if name not in rotation["differing"]]
    heading = "Passwords that would change" if check_mode else "Changed passwords"
    lines = [f"{heading}: {', '.join(rotation['differing']) or 'none'}. Unchanged: {', '.join(same) or 'none'}."]
    if os.path.isdir(kept := os.path.join(rotation["directory"], rotation["kept"])):
        lines.append(f"If another cluster still uses the old passwords, {GET_BACK.format(kept)}.")
    return lines
