# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How Exoscale is reached: each setting from the options, else from EXOSCALE_* variables."""

from __future__ import annotations

import os
from urllib.parse import urlsplit

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.settings import Settings
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.errors import ExoscaleError

# Any zone will do: it lists all of them, and shares what belongs to none.
ENDPOINT = "https://api-ch-gva-2.exoscale.com/v2"


def _endpoint(text):
    try:
        parts = urlsplit(str(text).strip())
    except ValueError:
        # Such as half an IPv6 address.
        parts = urlsplit("")
    if parts.scheme not in ("http", "https") or not parts.hostname or parts.username or parts.query or parts.fragment:
        raise ValueError(f"Expected a URL such as {ENDPOINT}.")
    return str(text).strip().rstrip("/")


def _seconds(low):
    def convert(text):
        try:
            number = float(text)
        except ValueError:
            number = float("nan")
        if not low <= number < float("inf"):
            raise ValueError(f"Expected a number of seconds (at least {low:g}).")
        return number

    return convert


def _credential(text):
    # A file may begin with a byte-order mark.
    text = str(text).replace("\ufeff", "").strip()
    if not text.isascii() or not text.isprintable():
        raise ValueError("Expected printable ASCII characters only: copy the value again.")
    return text


# option: (variable, conversion, default)
SETTINGS = {
    "endpoint": ("EXOSCALE_API_ENDPOINT", _endpoint, ENDPOINT),
    "key": ("EXOSCALE_API_KEY", _credential, None),
    "secret": ("EXOSCALE_API_SECRET", _credential, None),
    "timeout": ("EXOSCALE_API_TIMEOUT", _seconds(1), 10.0),
    "poll_interval": ("EXOSCALE_API_POLL_INTERVAL", _seconds(0.01), 3.0),
}
# The options of the documentation fragment, as a module declares them.
ARGUMENT_SPEC = {
    "endpoint": {"type": "str"},
    "key": {"type": "str", "no_log": True},
    "secret": {"type": "str", "no_log": True},
    "timeout": {"type": "float"},
}


def resolve(options, environ=None):
    """Settings from `options` (what is None there counts as not given) and the environment."""
    environ = os.environ if environ is None else environ
    values, origins = {}, {}
    for option, (variable, convert, default) in SETTINGS.items():
        given = [(options.get(option), f"option `{option}`"), (environ.get(variable), variable)]
        value, origins[option] = next(((v, o) for v, o in given if v not in (None, "")), (default, "the default"))
        try:
            values[option] = value if value is None else convert(value)
        except ValueError as error:
            shown = "" if option in ("key", "secret") else f" {str(value)!r}"
            raise ExoscaleError(None, f"invalid value{shown} for {origins[option]}", str(error)) from None
    missing = [option for option in ("key", "secret") if not values[option]]
    if missing:
        names = " and ".join(f"`{name}` (or {SETTINGS[name][0]})" for name in missing)
        raise ExoscaleError(None, f"missing Exoscale API {' and '.join(missing)}", f"Set {names}.")
    return Settings("Exoscale", values, origins)
