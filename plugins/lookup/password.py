# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
name: password
author: The aurora.cluster authors (!UNKNOWN)
version_added: 1.2.0
short_description: A generated password for a job, kept with the secrets of the cluster
description:
  - Reads a password from C(aurora_cluster_secrets_directory). A missing password is created once and then kept.
  - In check mode, and in playbooks that only read, it returns a stand-in for a missing password.
    In CI and AWX, it fails instead of writing, unless C(aurora_cluster_write_secrets) is true.
  - Unlike P(ansible.builtin.password#lookup), it follows C(aurora_cluster_secrets_encrypted). So each clone of the inventory has the same password.
  - A generated password replaces a deployed secret or login only if C(aurora_cluster_replace_passwords) names its file.
options:
  _terms:
    description: The names of the files, of letters, digits, C(-) and C(_). The names of the cluster's own passwords are refused.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
aurora_cluster_job_roles:
  shop:
    uid: 2001
    secrets:
      database: "{{ lookup('aurora.cluster.password', 'shop-database') }}"
"""

RETURN = r"""
_raw:
  description: The password for each name.
  type: list
  elements: str
"""

import os
from typing import Any

from ansible.errors import AnsibleError, AnsibleUndefinedVariable
from ansible_collections.aurora.cluster.plugins.module_utils._generated_passwords import generate_password
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Lookup
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import read
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.warnings import is_first_time, warn
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import run_mode, vault
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.directory import find_directory
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.stored import PASSWORD_NAME, PASSWORDS


def read_password(store: Secrets, name: str) -> str:
    if not PASSWORD_NAME.fullmatch(name):
        raise ValueError("its name may contain only letters, digits, - and _")
    if name.lower() in PASSWORDS:
        raise ValueError("the cluster has a password of that name. Choose another name")
    store.review_vault()
    password, path = store.password(name, generate_password), store.path(name)
    is_plain = os.path.exists(path) and not vault.is_encrypted(store.read_raw(name) or b"")
    if is_plain and store.find_vault_password() and is_first_time(f"plain {path}"):
        warn(
            f"{path} is not encrypted, so git ignores it, and a clone would get another password. "
            "Encrypt it with `ansible-vault encrypt`, and run aurora.cluster.secrets."
        )
    return password


class LookupModule(Lookup):
    # The variables that this lookup reads by itself. _inventory/team_values.py relies on this.
    VARIABLES = ("aurora_cluster_secrets_directory", "inventory_dir", vault.SETTING, *run_mode.VARIABLES)

    def run(self, terms: list[str], variables: Any = None, **kwargs: Any) -> list[str]:
        known = {name: self._templar.template(variables[name]) for name in self.VARIABLES if name in variables}
        directory, inventory = known.get("aurora_cluster_secrets_directory"), known.get("inventory_dir")
        if not (directory or inventory):
            raise AnsibleUndefinedVariable("This host has neither inventory_dir nor aurora_cluster_secrets_directory")
        try:
            store = Secrets(find_directory(directory, inventory), None, bool(read(known, vault.SETTING)), known)
            return [read_password(store, str(name)) for name in terms]
        except (OSError, TypeError, ValueError) as error:
            raise AnsibleError(f"Cannot load the password {', '.join(map(str, terms))}: {error}") from error
