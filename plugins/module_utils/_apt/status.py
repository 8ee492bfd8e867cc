# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell which packages are installed. dpkg's database and dpkg-query, with QUERY, give the same stanzas."""

from __future__ import annotations

import re
from typing import NamedTuple

QUERY = ("dpkg-query", "--show", "--showformat=Package: ${Package}\\nStatus: ${Status}\\nVersion: ${Version}\\n\\n")
INSTALLED, REMOVED, ABSENT = "installed", "config-files", "not-installed"
COMPLETE = {INSTALLED, REMOVED, ABSENT}  # states of a package that is not installed in part


class Package(NamedTuple):
    """configuration: a configuration file -> the MD5 that it has in the package. Only the database has these."""

    state: str
    version: str
    configuration: dict[str, str]

    @property
    def is_installed(self) -> bool:
        """Whether the package is ready for use, held or not."""
        return self.state == INSTALLED

    @property
    def has_files(self) -> bool:
        """Whether a removal has anything to remove, also after an interrupted installation."""
        return self.state not in (REMOVED, ABSENT)


def parse_status(text: str) -> dict[str, Package]:
    """Return the packages by name. Other lines, such as those of sudo in a terminal, are ignored."""
    found = []
    for stanza in text.replace("\r\n", "\n").split("\n\n"):
        fields = dict(re.findall(r"^(Package|Status|Version): +(\S.*)$", stanza, re.MULTILINE))
        if "Package" in fields and "Status" in fields:
            configuration = dict(re.findall(r"^ (/.*) ([0-9a-f]{32})\b", stanza, re.MULTILINE))
            package = Package(fields["Status"].split()[-1], fields.get("Version", ""), configuration)
            found.append((fields["Package"], package))
    # Of several architectures, the last in this order counts.
    return dict(sorted(found, key=lambda item: (item[1].state not in COMPLETE, item[1].is_installed)))


def list_versions(text: str) -> dict[str, str]:
    """Return name -> version of the installed packages."""
    return {name: package.version for name, package in parse_status(text).items() if package.is_installed}
