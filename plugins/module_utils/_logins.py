# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Take user and password out of addresses. In templates, the filter aurora.cluster._remove_logins does this."""

from __future__ import annotations

import re


def remove_login(address: str, instead: str = "") -> str:
    """Return one address without its login. The scheme may be missing, and the password may contain @ and blanks."""
    return re.sub(r"^([^/]*//)?[^/]*@", lambda found: (found[1] or "") + instead, address)


def remove_logins(text: str, instead: str = "") -> str:
    """Return a text, such as a log, without the login of any URL in it."""
    return re.sub(r"://[^/\s]*", lambda found: remove_login(found[0], instead), text)
