# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Generate and recognise the passwords of the lookup aurora.cluster.password.

Such a password ends with its own checksum. So it differs from a value that a person chose in every copy of its file, also in a later run.
"""

from __future__ import annotations

import hashlib
import re
import secrets

LENGTH, RANDOM_LENGTH = 32, 26  # hexadecimal digits


def _append_checksum(digits: str) -> str:
    return (digits + hashlib.sha256(f"aurora.cluster {digits}".encode()).hexdigest())[:LENGTH]


def generate_password() -> str:
    return _append_checksum(secrets.token_hex(RANDOM_LENGTH // 2))


def identify_generated(text: str) -> list[str]:
    """Return a digest of each generated password in a text, such as a URL. A chosen password gets none, because its digest would allow guessing."""
    candidates = re.findall(f"(?=([0-9a-f]{{{LENGTH}}}))", text)
    generated = [word for word in candidates if word == _append_checksum(word[:RANDOM_LENGTH])]
    return [hashlib.sha256(word.encode()).hexdigest()[:16] for word in generated]
