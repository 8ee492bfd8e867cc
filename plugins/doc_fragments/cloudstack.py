# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How a CloudStack cloud is reached, for all that reaches one."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  endpoint:
    description:
      - The address of the CloudStack API, such as V(https://cloud.example.org/client/api).
    type: str
  key:
    description:
      - The API key of the account.
    type: str
  secret:
    description:
      - The secret that belongs to O(key). It signs the requests and is never sent, shown or logged.
    type: str
  config:
    description:
      - The ini file to read instead of C(~/.cloudstack.ini) and C(./cloudstack.ini). If both exist, the second takes precedence.
    type: path
  region:
    description:
      - The section of the ini file. If specified, it must exist. By default, the V(cloudstack) section is used if it exists.
    type: str
  timeout:
    description:
      - The request timeout in seconds.
      - V(10) by default.
    type: float
  method:
    description:
      - How requests are sent, V(get) or V(post). With V(get), key and signature show up in the logs of servers and proxies on the way, and
        long user data does not fit.
      - V(post) by default.
    type: str
  ca_file:
    description:
      - A file with the certificates that the cloud's certificate is checked against, instead of the system's authorities.
      - The variable and the ini key are called C(CLOUDSTACK_VERIFY) and C(verify), as in other programs.
    type: path
  dangerous_no_tls_verify:
    description:
      - Accept any server, without checking its certificate.
      - V(false) by default.
    type: bool
requirements:
  - cs >= 5.2.0
notes:
  - Each connection setting comes from the first source that has it - the option, the environment variable C(CLOUDSTACK_*), the section O(region)
    of the ini file. The sources can be mixed.
  - C(CLOUDSTACK_CERT) and C(CLOUDSTACK_CERT_KEY) specify a client certificate and its key. C(CLOUDSTACK_POLL_INTERVAL)
    sets the job polling interval in seconds. Like all other settings, these can also be set in the ini file.
  - After HTTP 429, the request is retried after the delay that the API specifies. Reads are retried after network errors; changes are not.
"""

    # Only plugins take options from the environment by declaration; a module's options are looked up when it runs.
    PLUGIN = r"""
options:
  endpoint:
    env: [{name: CLOUDSTACK_ENDPOINT}]
  key:
    env: [{name: CLOUDSTACK_KEY}]
  secret:
    env: [{name: CLOUDSTACK_SECRET}]
  config:
    env: [{name: CLOUDSTACK_CONFIG}]
  region:
    env: [{name: CLOUDSTACK_REGION}]
  timeout:
    env: [{name: CLOUDSTACK_TIMEOUT}]
  method:
    env: [{name: CLOUDSTACK_METHOD}]
  ca_file:
    env: [{name: CLOUDSTACK_VERIFY}]
  dangerous_no_tls_verify:
    env: [{name: CLOUDSTACK_DANGEROUS_NO_TLS_VERIFY}]
"""
