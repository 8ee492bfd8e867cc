# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The arguments that the modules for the machines of a cluster share."""

from __future__ import annotations

from ansible.module_utils.basic import AnsibleModule

# One machine.
MACHINE_SPEC = {
    "name": {"type": "str", "required": True},
    "groups": {"type": "list", "elements": "str", "default": []},
    "zone": {"type": "str"},
    "template": {"type": "str"},
    "offering": {"type": "str"},
    "networks": {"type": "list", "elements": "str", "default": []},
    "affinity_groups": {"type": "list", "elements": "str", "default": []},
    "key_pair": {"type": "str", "no_log": False},
    "root_disk": {"type": "int"},
    "security_groups": {"type": "list", "elements": "str", "default": []},
    # As a text, a map would reach the machine as Python writes it.
    "user_data": {"type": "raw", "no_log": True},
    "tags": {"type": "dict", "default": {}},
    "least_memory": {"type": "int", "default": 0},
}
# All but `machines` and how the cloud is reached.
INSTANCES_SPEC = {
    "cluster": {"type": "str", "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "purge": {"type": "bool", "default": False},
    "key_pair": {
        "type": "dict",
        "no_log": False,
        "options": {
            "name": {"type": "str", "required": True},
            "public_key": {"type": "str", "no_log": False},
            "public_key_file": {"type": "path", "no_log": False},
        },
        "mutually_exclusive": [("public_key", "public_key_file")],
    },
    "security_group": {
        "type": "dict",
        "options": {
            "name": {"type": "str", "required": True},
            "admin_cidrs": {"type": "list", "elements": "str"},
            "admin_ports": {"type": "list", "elements": "str", "default": ["22"]},
            "peer_cidrs": {"type": "list", "elements": "str", "default": []},
            "rules": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": {
                    "cidrs": {"type": "list", "elements": "str", "required": True},
                    "ports": {"type": "list", "elements": "str", "required": True},
                },
            },
        },
    },
    "spread": {"type": "list", "elements": "str", "default": []},
    "job_timeout": {"type": "int", "default": 900},
    "progress_file": {"type": "path"},
}


class InstancesModule(AnsibleModule):
    def _log_invocation(self):
        # The log shows a list as Python writes it, and there a text of several lines is not the one to be left out.
        texts = [machine.get("user_data") for machine in self.params["machines"] or []]
        self.no_log_values.update(repr(text)[1:-1] for text in texts if text)
        super()._log_invocation()
