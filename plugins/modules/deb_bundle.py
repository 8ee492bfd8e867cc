#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: deb_bundle
version_added: 0.2.0
short_description: (internal) Complete a directory of .deb files with all dependencies
description:
  - Downloads packages and all their dependencies, as for an empty machine. So the directory is enough to install them.
  - It uses C(apt-get) with the apt sources of the computer that the module runs on. C(apt-get) gets its own state directory, so the module does
    not need root. The computer must run the Debian release that the packages are for.
  - The file C(SHA256SUMS) in the directory then lists all files below it. The preflight checks verify it.
options:
  path:
    description: The directory. Packages in it take precedence over packages from the apt sources.
    type: path
    required: true
  packages:
    description: Packages to add, in the form that C(apt-get install) takes. Packages that are already in the directory need not be named.
    type: list
    elements: str
    default: []
extends_documentation_fragment:
  - aurora.cluster.common
attributes:
  check_mode:
    support: none
  platform:
    platforms: debian
"""

EXAMPLES = r"""
- name: Download ZooKeeper and Java with all dependencies
  aurora.cluster.deb_bundle:
    path: /srv/packages
    packages: [libzookeeper-java, default-jre-headless]
"""

RETURN = r"""
downloaded:
  description: Names of the files that were added to the directory.
  returned: always
  type: list
  elements: str
"""

import functools
import os
import shutil
import tempfile

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils import _debs
from ansible_collections.aurora.cluster.plugins.module_utils._apt.calls import Hung, run_refresh
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._durable import sync_file_systems, write_file


class Apt:
    """apt-get with the computer's own sources, a directory of packages, and nothing installed."""

    def __init__(self, module: AnsibleModule, directory: str, work: str) -> None:
        self.module = module
        self.archives = os.path.join(work, "archives")
        own, parts = os.path.join(work, "own"), os.path.join(work, "sources.list.d")
        for place in (os.path.join(self.archives, "partial"), os.path.join(work, "lists/partial"), own):
            os.makedirs(place)
        for name in os.listdir(directory):
            if name.lower().endswith(".deb"):
                os.symlink(os.path.join(directory, name), os.path.join(own, name))
        text, self.own = _debs.index(module, own)
        self._write(own, "Packages", text)
        self._write(work, "status", "")
        shutil.copytree("/etc/apt/sources.list.d", parts)
        self._write(parts, "own.list", f"deb [trusted=yes] file:{own} ./\n")
        options = {
            "Dir::State": work,
            "Dir::State::status": os.path.join(work, "status"),
            "Dir::Cache": work,
            "Dir::Etc::SourceParts": parts,
            "APT::Sandbox::User": "",
            "APT::Install-Recommends": "false",
        }
        self.command = ["apt-get", "--yes", *(f"--option={name}={value}" for name, value in options.items())]

    @staticmethod
    def _write(directory: str, name: str, text: str) -> None:
        with open(os.path.join(directory, name), "w", encoding="utf-8") as stream:
            stream.write(text)

    def run(self, *arguments: str) -> None:
        run = self.module.run_command
        if arguments == ("update",):
            run = functools.partial(run_refresh, run)
        try:
            status, out, error = run([*self.command, *arguments], environ_update={"LC_ALL": "C.UTF-8"})
        except Hung as hung:
            self.module.fail_json(msg=str(hung))
        # apt-get update warns of a source that it cannot reach, and goes on without it.
        failures = [line for line in error.splitlines() if line.startswith(("E: ", "W: Failed"))]
        if status or failures:
            self.module.fail_json(
                msg=f"apt-get {' '.join(arguments[:2])} failed on the controller: {' '.join(failures or [error or out[-500:]])}",
                rc=status,
            )


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "path": {"type": "path", "required": True},
            "packages": {"type": "list", "elements": "str", "default": []},
        }
    )
    path = os.path.abspath(module.params["path"])
    os.makedirs(path, exist_ok=True)
    downloaded = []
    with tempfile.TemporaryDirectory(dir=module.tmpdir) as work:
        apt = Apt(module, path, work)
        apt.run("update")
        own = [f"{package['name']}={package['version']}" for package in apt.own]
        named = {name.partition("=")[0] for name in module.params["packages"]}
        wanted = module.params["packages"] + [name for name in own if name.partition("=")[0] not in named]
        apt.run("install", "--download-only", *wanted)
        for name in sorted(os.listdir(apt.archives)):
            if name.endswith(".deb") and not os.path.exists(os.path.join(path, name)):
                shutil.copyfile(os.path.join(apt.archives, name), os.path.join(path, name))
                downloaded.append(name)
    manifest = os.path.join(path, _debs.MANIFEST)
    text, old = _debs.manifest(path), None
    if os.path.exists(manifest):
        with open(manifest, encoding="utf-8", errors="replace") as stream:
            old = stream.read()
    if text != old:
        sync_file_systems(path)  # no later run copies a package again
        write_file(manifest, text, 0o644)
    module.exit_json(changed=text != old, downloaded=downloaded)


if __name__ == "__main__":
    main()
