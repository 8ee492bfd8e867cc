# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the files that a daemon needs after its machine's address has changed, without any other change from the inventory."""

from __future__ import annotations

import base64
import ipaddress
import re
from collections import Counter
from collections.abc import Callable

CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----([A-Za-z0-9+/=\s]+)-----END CERTIFICATE-----")
# In DER, this precedes an IPv4 address among the subject alternative names. Machines may lack a library that reads certificates.
ALTERNATIVE_ADDRESS = b"\x87\x04"
# A daemon that listens on all addresses, or on the loopback, has no old address.
OLD_ADDRESS = r"(?<![\d.])(?!0\.0\.0\.0|127\.0\.0\.1\b)\d+\.\d+\.\d+\.\d+"


def _split_at(text: str, address: str) -> list[str]:
    return re.split(rf"(?<![\d.]){re.escape(address)}(?![\d.])", text)


def names_address(text: str, address: str) -> bool:
    """Return whether settings contain an IPv4 address, or whether a certificate is valid for it."""
    try:
        packed = ipaddress.IPv4Address(address).packed
        if certificate := CERTIFICATE.search(text):
            return ALTERNATIVE_ADDRESS + packed in base64.b64decode(certificate[1])
    except ValueError:
        return False
    return len(_split_at(text, address)) > 1


def differs_only_in_address(deployed: str, wanted: str, address: str) -> bool:
    """In a list of all machines' addresses, the new address may have another place, and the old address may stay beside it."""
    before, after = Counter(deployed.splitlines()), Counter(wanted.splitlines())
    gone, added = before - after, after - before
    for old in set(re.findall(OLD_ADDRESS, "\n".join(gone))):
        moved = {line: address.join(_split_at(line, old)) for line in before if len(_split_at(line, old)) > 1}
        if all(moved.get(line) in added for line in gone) and set(added) <= set(moved.values()):
            return True
    return False


def select_files(files: dict[str, dict], read: Callable[[str], str], warn: Callable[[str], None]) -> dict[str, dict]:
    """Return the files to write. Each of `files` has the wanted `content`, and the `address` that this content names."""
    selected = {}
    for path, file in files.items():
        deployed, wanted, address = read(path), file["content"], file["address"]
        if names_address(deployed, address):
            continue
        if CERTIFICATE.search(wanted) or differs_only_in_address(deployed, wanted, address):
            selected[path] = file
        else:
            warn(
                f"{path} does not get the address {address}, because the file has other changes too. Run aurora.cluster.site to apply them."
            )
    return selected
