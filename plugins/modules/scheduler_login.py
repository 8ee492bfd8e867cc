#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: scheduler_login
version_added: 2.0.0
short_description: (internal) Try a login at a scheduler, as Aurora's client would
description:
  - On Python 3.13, M(ansible.builtin.uri) refuses some authorities that the clients accept.
options:
  url:
    description: The scheduler's address.
    type: str
    required: true
  login:
    description: The user's name. Without it, no login is sent.
    type: str
  password:
    description: The user's password.
    type: str
  authority:
    description: The CA file for an address with C(https).
    type: path
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Try a login
  aurora.cluster.scheduler_login:
    url: https://aurora1:8443
    login: ann
    password: "{{ vault_ann }}"
    authority: /etc/aurora-cluster/ca.crt
"""

RETURN = r"""
status:
  description: The HTTP status. The module fails only if there is no response.
  returned: success
  type: int
"""

import http.client

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import build_request, send

CALL = b'[1,"getRoleSummary",1,0,{}]'


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "url": {"type": "str", "required": True},
            "login": {"type": "str"},
            "password": {"type": "str", "no_log": True},
            "authority": {"type": "path"},
        },
        required_together=[("login", "password")],
        supports_check_mode=True,
    )
    url, name, password = (module.params[key] for key in ("url", "login", "password"))
    request = build_request(f"{url}/api", CALL, [name, password] if name else None)
    request.add_header("Content-Type", "application/x-thrift")
    try:
        status, _answer = send(request, 30, module.params["authority"])
    except (OSError, http.client.HTTPException) as error:
        module.fail_json(msg=f"{url}: {getattr(error, 'reason', error)}")
    module.exit_json(changed=False, status=status, msg=f"{url} returned HTTP {status}")


if __name__ == "__main__":
    main()
