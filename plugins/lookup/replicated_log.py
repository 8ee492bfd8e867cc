# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
name: replicated_log
author: The aurora.cluster authors (!UNKNOWN)
version_added: 3.0.0
short_description: (internal) Tell a member of a replicated log how it can recognise its peers
description:
  - The lookup reads the variables or the certificates of all masters and schedulers, whatever C(--limit) says. It writes nothing.
options:
  _terms:
    description:
      - V(members) returns the masters' list of members.
      - V(client_use), followed by the secrets directory, returns whether the certificates of all masters and schedulers allow client use.
    required: true
"""

EXAMPLES = r"""
- name: Show the masters' list of members
  ansible.builtin.debug:
    msg: "{{ lookup('aurora.cluster.replicated_log', 'members') }}"
"""

RETURN = r"""
_raw:
  description: One text or one boolean.
  type: list
"""

from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Lookup
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.log_peers import allow_client_use, format_members


class LookupModule(Lookup):
    def run(self, terms: list[Any], variables: dict[str, Any], **_kwargs: Any) -> list[Any]:
        if terms[0] == "members":
            return [format_members(variables["hostvars"], variables["groups"])]
        return [allow_client_use(variables["groups"], terms[1])]
