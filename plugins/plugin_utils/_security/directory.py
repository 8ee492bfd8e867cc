# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Where a cluster's secrets directory is."""

from __future__ import annotations

import os


def find_directory(named: object, inventory_dir: object) -> str:
    """The filter _secrets_directory: return the secrets directory. named is aurora_cluster_secrets_directory."""
    if named:
        return str(named)
    has_place = inventory_dir and inventory_dir != "None"  # with `-i host,`, Ansible gives this text
    return os.path.join(str(inventory_dir) if has_place else ".", ".secrets")
