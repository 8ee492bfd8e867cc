#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: alert_receiver
version_added: 1.0.0
short_description: (internal) Check a receiver of alerts
description:
  - Checks a configuration with C(amtool), or sends a test alert through the Alertmanager on the machine.
options:
  settings:
    description: Alertmanager's configuration as JSON. It has one receiver.
    type: str
    required: true
  secrets:
    description: Values to hide in error messages.
    type: list
    elements: str
    default: []
  state:
    description:
      - With V(valid), C(amtool) must accept O(settings).
      - With V(delivered), the module sends a test alert. Each destination of the receiver must accept the alert.
    type: str
    choices: [valid, delivered]
    default: valid
  port:
    description: The port of Alertmanager at 127.0.0.1.
    type: int
    default: 9093
  timeout:
    description: Seconds to wait for the delivery.
    type: int
    default: 60
extends_documentation_fragment:
  - aurora.cluster.common
attributes:
  check_mode:
    details: No alert is sent. If C(amtool) is not installed yet, the configuration is not checked.
"""

EXAMPLES = r"""
- name: Check the receiver
  aurora.cluster.alert_receiver:
    settings: "{{ settings | to_json }}"
  vars:
    settings:
      route: {receiver: people}
      receivers: [{name: people, webhook_configs: [{url: "https://chat.example.org/hook"}]}]
"""

RETURN = r"""
delivered:
  description: The integrations that delivered the test alert.
  returned: success
  type: list
  elements: str
  sample: [email]
"""

import json
import os
import time

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._alerts import count_destinations, send_test_alert
from ansible_collections.aurora.cluster.plugins.module_utils._controls import remove_controls
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._logins import remove_logins

UNIT = "cluster-alertmanager.service"
REMEDY = (
    "Correct cluster_monitoring_receiver, cluster_monitoring_alerts_to or the cluster_monitoring_mail_* variables,"
    " and run the same command again."
)
PLAIN_MAIL = (
    "Mail to cluster_monitoring_alerts_to is sent without STARTTLS and without a login. If the mail server needs them,"
    " put the address into cluster_monitoring_receiver with email_configs instead (see the collection's docs/metrics.md)."
)


def hide_secrets(module: AnsibleModule, text: str) -> str:
    """Since ansible-core 2.22, a module sends its result unmasked, and leaves no_log values to the controller."""
    for secret in sorted(filter(None, module.params["secrets"]), key=len, reverse=True):
        text = text.replace(secret, "********")
    return remove_logins(text)


def check_settings(module: AnsibleModule, destinations: dict[str, int]) -> None:
    amtool = module.get_bin_path("amtool")
    if not amtool:
        if not module.check_mode:
            module.warn("The receiver of alerts was not checked because amtool is not installed.")
        return
    path = os.path.join(module.tmpdir, "alertmanager.yml")
    with open(os.open(path, os.O_WRONLY | os.O_CREAT, 0o600), "w", encoding="utf-8") as stream:
        json.dump(json.loads(module.params["settings"]), stream, ensure_ascii=False)
    status, output, errors = module.run_command([amtool, "check-config", path])
    if status:
        reason = " ".join((output.partition("FAILED:")[2] or output + errors).replace("line 1: ", "").split())
        module.fail_json(
            msg=f"Alertmanager rejects the receiver, so it was not deployed: {hide_secrets(module, reason)}. {REMEDY}"
        )
    if not destinations:
        module.fail_json(msg=f"The receiver has no destination, so it was not deployed. {REMEDY}")


def check_delivery(module: AnsibleModule, destinations: dict[str, int]) -> list[str]:
    since = int(time.time())
    try:
        outcomes = send_test_alert(module.params["port"], destinations, module.params["timeout"])
    except OSError as error:
        module.fail_json(msg=f"Cannot send the test alert to Alertmanager: {error}. Check: journalctl -u {UNIT}")
    delivered = [name for name, outcome in outcomes.items() if outcome == "delivered"]
    if missing := [name for name in outcomes if name not in delivered]:
        log = module.run_command(["journalctl", "--no-pager", "--output=cat", f"--since=@{since}", f"--unit={UNIT}"])[1]
        errors = [line for line in log.splitlines() if "notify" in line.lower()][-5:]
        silent = f"Alertmanager logged no error within {module.params['timeout']} s. The receiver may be unreachable, or the alert silenced."
        lines = [
            f"The test alert was not delivered by {', '.join(missing)}.",
            *([f"It was delivered by {', '.join(delivered)}."] if delivered else []),
            *(remove_controls(hide_secrets(module, line)) for line in errors or [silent]),
            *([PLAIN_MAIL] if "email" in missing else []),
            REMEDY,
        ]
        module.fail_json(msg="\n".join(lines))
    return delivered


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "settings": {"type": "str", "required": True, "no_log": True},
            "secrets": {"type": "list", "elements": "str", "default": [], "no_log": True},
            "state": {"type": "str", "choices": ["valid", "delivered"], "default": "valid"},
            "port": {"type": "int", "default": 9093},
            "timeout": {"type": "int", "default": 60},
        },
        supports_check_mode=True,
    )
    destinations = count_destinations(json.loads(module.params["settings"])["receivers"][0])
    if module.params["state"] == "valid":
        check_settings(module, destinations)
    elif not module.check_mode:
        module.exit_json(changed=False, delivered=check_delivery(module, destinations))
    module.exit_json(changed=False, delivered=[])


if __name__ == "__main__":
    main()
