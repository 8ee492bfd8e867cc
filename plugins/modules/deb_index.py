#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: deb_index
version_added: 0.1.0
short_description: (internal) Turn a directory of .deb files into an apt source
description:
  - Writes the file C(Packages), which apt needs to install from a directory of C(.deb) files. It only needs C(dpkg-deb), which every Debian
    machine has.
  - The directory can then be used as the apt source C(deb [trusted=yes] file:DIRECTORY ./). With O(source), the module adds this line.
options:
  path:
    description: The directory.
    type: path
    required: true
  source:
    description: A file below C(/etc/apt/sources.list.d) to write the source to. apt then reads the index of the directory, but no other lists.
    type: path
extends_documentation_fragment:
  - aurora.cluster.common
attributes:
  platform:
    platforms: debian
"""

EXAMPLES = r"""
- name: Index the packages copied to this machine
  aurora.cluster.deb_index:
    path: /var/lib/aurora-cluster/packages
    source: /etc/apt/sources.list.d/aurora-cluster.list
"""

RETURN = r"""
packages:
  description: Name and version of every package in the directory, in the order of the file names.
  returned: always
  type: list
  elements: dict
  sample: [{"name": "mesos", "version": "1.11.0-1"}]
"""

import os
import tempfile

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils import _debs
from ansible_collections.aurora.cluster.plugins.module_utils._apt.calls import Apt, Failed
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported


def write(module: AnsibleModule, path: str, text: str) -> bool:
    """Write a file that everybody may read; return whether it was another one before."""
    try:
        with open(path, "rb") as stream:
            if stream.read() == text.encode():
                return False
    except FileNotFoundError:
        pass
    if not module.check_mode:
        with tempfile.NamedTemporaryFile(dir=module.tmpdir, delete=False) as stream:
            stream.write(text.encode())
        os.chmod(stream.name, 0o644)
        module.atomic_move(stream.name, path)
    return True


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={"path": {"type": "path", "required": True}, "source": {"type": "path"}}, supports_check_mode=True
    )
    path, source = module.params["path"], module.params["source"]
    if not os.path.isdir(path):
        module.fail_json(msg=f"path: {path} is not a directory on this machine.")
    text, packages = _debs.index(module, path)
    changed = write(module, os.path.join(path, "Packages"), text)
    if source:
        changed = write(module, source, f"deb [trusted=yes] file:{path} ./\n") or changed
        if not module.check_mode:
            try:
                Apt(module.run_command).refresh_source(source)
            except Failed as error:
                module.fail_json(msg=str(error))
    module.exit_json(changed=changed, packages=packages)


if __name__ == "__main__":
    main()
