#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: scheduler_release
version_added: 0.4.0
short_description: (internal) Cache a released Aurora scheduler package on the controller
description:
  - Downloads the package if it is missing, and saves its checksum beside it. From then on, a file with a different checksum is rejected.
  - You can also put the package into O(directory) yourself.
  - The module runs on the controller and does not contact the machines. It uses a proxy from the environment, such as V(https_proxy).
options:
  release:
    description: The release, such as V(0.25.0).
    type: str
    required: true
  url:
    description:
      - The base URL of the releases. The package is at C(RELEASE/aurora-scheduler_RELEASE_amd64.deb) below it.
      - If the repository C(aurora-scheduler/scheduler) has no such file, the module tries its former name, C(aurora-scheduler/aurora).
      - A login in the URL or in C(~/.netrc) is not sent to other servers that the URL redirects to.
    type: str
    required: true
  directory:
    description: The directory on the controller.
    type: path
    required: true
extends_documentation_fragment:
  - aurora.cluster.common
attributes:
  platform:
    platforms: posix
"""

EXAMPLES = r"""
- name: Cache the Aurora scheduler package
  aurora.cluster.scheduler_release:
    release: 0.25.0
    url: https://github.com/aurora-scheduler/scheduler/releases/download
    directory: /srv/cluster/packages/releases
"""

RETURN = r"""
path:
  description: The package.
  returned: success
  type: str
checksum:
  description: Its checksum, as V(sha256:…). Empty in check mode if the package would be downloaded.
  returned: success
  type: str
"""
