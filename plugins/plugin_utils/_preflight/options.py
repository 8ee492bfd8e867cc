# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The playbooks' options, such as jobs_only: which playbooks read them, and the names that are probably meant as one of them."""

from __future__ import annotations

import functools
from pathlib import Path

from ansible.parsing.dataloader import DataLoader
from ansible.utils.vars import load_extra_vars
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import COLLECTION, Known
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.words import misspelt, slips
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.run import list_running_playbooks

# The playbooks that read an option, where the beginning of its name does not say that.
USERS = {
    "backup_directory": ("backup_schedule", "plays/take_backup", "plays/gather_status"),
    "backup_keep": ("backup_schedule", "plays/take_backup"),
    "backup_pause_timeout": ("backup_schedule", "plays/take_backup"),
    "backup_schedule": ("backup_schedule",),
    "import_timeout": ("import_jobs", "replace_scheduler"),
    "machines": ("drain", "undrain", "remove"),
    "rotate_over_tasks": ("rotate", "restore"),
    "status_timeout": ("status", "state", "collect"),
}


@functools.cache
def _list_playbooks() -> list[str]:
    return sorted(path.stem for path in Path(COLLECTION, "playbooks").glob("[a-z]*.yml"))


def find_prefix(name: str) -> str:
    """Return how the options of a playbook begin, if a name begins like that: jobs_ for jobs, import_ for import_jobs."""
    if name.startswith("update_machines_"):
        return "update_machines_"
    word, gap, _rest = name.partition("_")
    return word + gap if gap and any(f"{stem}_".startswith(word + gap) for stem in _list_playbooks()) else ""


def list_options(known: Known) -> list[str]:
    """Return the variables that belong to a playbook and to no role."""
    own = (
        name
        for name in known.inventory
        if not known.role_of(name) and not name.startswith(("aurora_cluster_", "cluster_"))
    )
    return [name for name in own if find_prefix(name) or name == "machines"]


def find_meant(name: str, known: Known) -> str | None:
    """Return the option that differs from a name only by a typo, by case, by hyphens, by one more word, or by the order of words."""
    tidy = name.lower().replace("-", "_")
    options = list_options(known)
    if not (prefix := find_prefix(tidy)):  # job_only: the slip is in the playbook's name
        rest = tidy.partition("_")[2]
        alike = (option for option in options if rest and option.partition("_")[2] == rest)
        return next((option for option in alike if slips(tidy, option) == 1), None)
    words = set(tidy.split("_"))
    similar = (
        option
        for option in options
        if option.startswith(prefix) and set(option.split("_")) <= words and len(words) <= len(option.split("_")) + 1
    )
    # For update_machines_security_only, the option that the name begins with is the better guess.
    return misspelt(tidy, options, prefix) or min(similar, key=lambda option: not tidy.startswith(option), default=None)


def list_users(option: str) -> tuple[str, ...]:
    """Return the playbooks that read an option."""
    return USERS.get(option) or tuple(stem for stem in _list_playbooks() if f"{stem}_".startswith(find_prefix(option)))


def list_unused_options(known: Known) -> set[str]:
    """Return the options that no playbook of this run reads. A variable with such a name may belong to somebody else's role."""
    running = list_running_playbooks()
    of_build = [name for name in known.options if name.startswith("build_")]  # a role that only the playbook build runs
    return {option for option in [*list_options(known), *of_build] if running.isdisjoint(list_users(option))}


def check_option_name(name: str, known: Known, meant: str | None = None) -> tuple[str | None, str | None]:
    """Return (problem, warning) for an unknown name that resembles an option of a playbook, such as `meant`.

    An inventory also serves other roles, which may well have variables such as backup_keep_days.
    """
    if not (meant := meant or find_meant(name, known)):
        return None, None
    text = f"{name} is not an option of any playbook: did you mean {meant}?"
    if name in load_extra_vars(DataLoader()) and meant not in list_unused_options(known):
        return text, None
    return None, text
