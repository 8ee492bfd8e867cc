# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The archives that aurora.cluster.build keeps on the controller, and versions that the inventory does not know."""

from __future__ import annotations

import os
import re

from ansible.parsing.dataloader import DataLoader
from ansible.utils.vars import load_extra_vars
from ansible_collections.aurora.cluster.plugins.plugin_utils._packages import archives


def build_problems(directory: str, kept: dict[str, dict[str, str]]) -> list[str]:
    """Return what is wrong with archives in a directory: those in which the roles would not find their programs."""
    found = (
        (
            product,
            archives.layout_problem(
                os.path.join(os.path.expanduser(directory), entry["file"]), archives.PRODUCTS[product], {}
            ),
        )
        for product, entry in kept.items()
    )
    return [f"the {product} archive is {problem}" for product, problem in found if problem]


def given_for_this_run(pattern: str) -> list[str]:
    """Return the names of the variables that the command line gives (--extra-vars), of those that a regular expression finds."""
    return sorted(name for name in load_extra_vars(DataLoader()) if re.search(pattern, name))
