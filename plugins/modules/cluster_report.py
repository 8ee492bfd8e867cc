#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_report
version_added: 0.2.0
short_description: (internal) Pack the reports of a cluster's machines into one archive
description:
  - Runs on the controller. Combines the archives of M(aurora.cluster.machine_report) into one archive, with a directory for each machine. Then it
    removes the directory that the archives were fetched to.
options:
  directory:
    description: The directory with the machines' archives, each as C(MACHINE.tar.gz). The new archive is called C(DIRECTORY.tar.gz) and unpacks to
      a directory of the same name.
    type: path
    required: true
  texts:
    description: Text files to add, as a mapping of name to content.
    type: dict
    default: {}
extends_documentation_fragment:
  - aurora.cluster.common
attributes:
  platform:
    platforms: posix
"""

EXAMPLES = r"""
- name: Combine the reports in one archive
  aurora.cluster.cluster_report:
    directory: reports
    texts: {note.txt: No job has started since noon.}
  delegate_to: localhost
  run_once: true
"""

RETURN = r"""
path:
  description: The archive.
  returned: success
  type: str
"""

import glob
import io
import os
import shutil
import tarfile
import time

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._git import keep_out_of_git

SUFFIX = ".tar.gz"


def write(stream, top: str, directory: str, texts: dict[str, str]) -> None:
    """Write the texts, and what is in the machines' archives, below one directory."""
    with tarfile.open(fileobj=stream, mode="w:gz") as whole:
        for name, text in texts.items():
            content = f"{text}\n".encode()
            entry = tarfile.TarInfo(f"{top}/{name}")
            entry.size, entry.mtime, entry.mode = len(content), int(time.time()), 0o600
            whole.addfile(entry, io.BytesIO(content))
        for path in sorted(glob.glob(f"{glob.escape(directory)}/*{SUFFIX}")):
            with tarfile.open(path) as machine:
                for entry in machine:
                    content = machine.extractfile(entry)
                    entry.name = f"{top}/{os.path.basename(path)[: -len(SUFFIX)]}/{entry.name}"
                    whole.addfile(entry, content)


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "directory": {"type": "path", "required": True},
            "texts": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    directory = os.path.abspath(module.params["directory"])
    path = directory + SUFFIX
    if not module.check_mode:
        try:
            if warning := keep_out_of_git(path):
                module.warn(warning)
            with open(os.open(path, os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600), "wb") as stream:
                write(stream, os.path.basename(directory), directory, module.params["texts"])
        except OSError as error:
            module.fail_json(
                msg=f"Failed to write the archive: {error}. The individual machine reports are in {directory}."
            )
        shutil.rmtree(directory)
    module.exit_json(changed=True, path=path)


if __name__ == "__main__":
    main()
