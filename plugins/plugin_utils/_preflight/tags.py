# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tags of the command line that no play and no task has."""

from __future__ import annotations

import functools
import os

from ansible import context
from ansible.parsing.dataloader import DataLoader
from ansible.playbook import Playbook
from ansible.playbook.block import Block
from ansible.vars.manager import VariableManager
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.words import did_you_mean
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import (
    find_playbook_path,
    list_vault_passwords,
)

# These need no task that carries them.
SPECIAL_TAGS = {"all", "always", "never", "tagged", "untagged"}


def tags_of(blocks):
    for block in blocks:
        for task in block.block + block.rescue + block.always:
            if isinstance(task, Block):
                yield from tags_of([task])
            else:
                yield from task.tags


@functools.cache
def tags_of_playbook(path):
    """Return the tags of a playbook's plays and tasks, those of imported ones too, as --list-tags does."""
    loader = DataLoader()
    loader.set_vault_secrets(list(list_vault_passwords()))  # roles of the user's own may have encrypted files
    loader.set_basedir(os.path.dirname(path))
    found = set()
    for play in Playbook.load(path, variable_manager=VariableManager(loader=loader), loader=loader).get_plays():
        found.update(play.tags)
        found.update(tags_of(play.compile()))
    return found


def tag_problems(arguments=None):
    """Yield what is wrong with --tags and --skip-tags: with a tag that nothing has, a run does nothing, or too much.

    A tag to be skipped that is not even like one there may be a habit (Molecule skips notest in every playbook), and skips nothing.
    """
    arguments = context.CLIARGS if arguments is None else arguments
    asked = {option: [str(tag) for tag in arguments.get(option) or ()] for option in ("tags", "skip_tags")}
    if all(set(tags) <= SPECIAL_TAGS for tags in asked.values()):
        return
    paths = [find_playbook_path(name) for name in arguments.get("args") or ()]
    if None in paths:  # the run continues, and skips this check
        return
    there = set().union(*map(tags_of_playbook, paths)) - SPECIAL_TAGS
    for option, tags in asked.items():
        for tag in tags:
            likely = did_you_mean(tag, there)
            if tag not in there | SPECIAL_TAGS and (likely or option == "tags"):
                yield (
                    f"--{option.replace('_', '-')} {tag}: no play or task has this tag{likely} "
                    f"(available tags: {', '.join(sorted(there)) or 'none'})"
                )
