# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How Exoscale is reached, for all that reaches it."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  key:
    description:
      - The API key. Its role has to permit the operations for instances, templates, networks, keys and groups.
    type: str
  secret:
    description:
      - The secret that belongs to O(key). It signs the requests and is never sent, shown or logged.
    type: str
  endpoint:
    description:
      - The address of the API in any of its zones. It lists the addresses of all others.
      - V(https://api-ch-gva-2.exoscale.com/v2) by default.
    type: str
  timeout:
    description:
      - The request timeout in seconds.
      - V(10) by default.
    type: float
requirements:
  - exoscale >= 0.16.4
notes:
  - Each connection setting that is not given comes from C(EXOSCALE_API_KEY), C(EXOSCALE_API_SECRET), C(EXOSCALE_API_ENDPOINT) or
    C(EXOSCALE_API_TIMEOUT). C(EXOSCALE_API_POLL_INTERVAL) sets the operation polling interval in seconds, V(3) by default.
  - After HTTP 429, the request is retried after the delay that the API specifies. Reads are retried after network errors; changes are not.
"""

    # Only plugins take options from the environment by declaration; a module's options are looked up when it runs.
    PLUGIN = r"""
options:
  key:
    env: [{name: EXOSCALE_API_KEY}]
  secret:
    env: [{name: EXOSCALE_API_SECRET}]
  endpoint:
    env: [{name: EXOSCALE_API_ENDPOINT}]
  timeout:
    env: [{name: EXOSCALE_API_TIMEOUT}]
"""
