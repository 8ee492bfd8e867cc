# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Sign a request as the server checks it. The server encodes `~` in a value, and the library `cs` does not."""

from __future__ import annotations

import base64
import hmac
from urllib.parse import quote


def add_signature(secret: str, params: dict[str, str]) -> None:
    pairs = [f"{name}={quote(params[name], safe='*').replace('~', '%7E')}" for name in sorted(params)]
    digest = hmac.digest(secret.encode(), "&".join(pairs).lower().encode(), "sha1")
    params["signature"] = base64.b64encode(digest).decode()
