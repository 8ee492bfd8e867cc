# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How a cloud is reached: each setting from the options, else CLOUDSTACK_* variables, else a cloudstack.ini section."""

from __future__ import annotations

import os
import re
from urllib.parse import urlsplit

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import near, scrub
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.settings import Settings
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack import ini
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.errors import CloudStackError
from ansible_collections.aurora.cluster.plugins.module_utils._logins import remove_login

DEFAULT_REGION = "cloudstack"


def _number(low):
    def convert(text):
        number = float(text)
        if not low <= number < float("inf"):
            raise ValueError(f"Expected a number of at least {low:g}")
        return number

    return convert


def _boolean(text):
    word = str(text).strip().lower()
    if word in ("1", "yes", "true", "on", "y", "t"):
        return True
    if word in ("0", "no", "false", "off", "n", "f"):
        return False
    raise ValueError("Expected true or false")


def _method(text):
    if str(text).lower() not in ("get", "post"):
        raise ValueError("Expected get or post")
    return str(text).lower()


def _endpoint(text):
    text = str(text).strip()
    try:
        parts = urlsplit(text)
    except ValueError:
        # Such as half an IPv6 address.
        parts = urlsplit("")
    if parts.scheme not in ("http", "https") or not parts.hostname:
        raise ValueError("Expected a URL such as https://cloud.example.org/client/api")
    if parts.username or parts.password or parts.query or parts.fragment:
        raise ValueError("Expected a URL without a user name, password, query or fragment")
    return text


def _credential(text):
    """Without the line break and the byte-order mark that come from a file, or from where a secret was encrypted."""
    return str(text).replace("\ufeff", "").strip()


def _path(text):
    return os.path.expanduser(os.path.expandvars(str(text)))


def _file(text):
    path = _path(text)
    if str(text).strip().lower() in ("true", "false", "yes", "no", "0", "1"):
        raise ValueError(
            "Expected the path to a certificate file; to disable verification, use dangerous_no_tls_verify"
        )
    if not os.path.isfile(path):
        raise ValueError(f"File not found: {path}")
    return path


# option: (name in CLOUDSTACK_* and in the ini section, conversion, default)
SETTINGS = {
    "endpoint": ("endpoint", _endpoint, None),
    "key": ("key", _credential, None),
    "secret": ("secret", _credential, None),
    "timeout": ("timeout", _number(1), 10.0),
    "method": ("method", _method, "post"),
    "ca_file": ("verify", _file, None),
    "dangerous_no_tls_verify": ("dangerous_no_tls_verify", _boolean, False),
    "cert": ("cert", _file, None),
    "cert_key": ("cert_key", _file, None),
    "poll_interval": ("poll_interval", _number(0.01), 2.0),
}


# The options of the documentation fragment, as a module declares them.
ARGUMENT_SPEC = {
    "endpoint": {"type": "str"},
    "key": {"type": "str", "no_log": True},
    "secret": {"type": "str", "no_log": True},
    "config": {"type": "path"},
    "region": {"type": "str"},
    "timeout": {"type": "float"},
    "method": {"type": "str"},
    "ca_file": {"type": "path"},
    "dangerous_no_tls_verify": {"type": "bool"},
}


def _ini_section(options, environ):
    """The section of the ini files that is asked for, and a name for it in messages."""
    region = options.get("region") or environ.get("CLOUDSTACK_REGION")
    named = options.get("config") or environ.get("CLOUDSTACK_CONFIG")
    paths = [os.path.expanduser("~/.cloudstack.ini"), os.path.join(os.getcwd(), "cloudstack.ini")]
    if named:
        named = _path(named)
        if not os.path.isfile(named):
            raise CloudStackError(None, f"configuration file {named} not found", "Check `config` or CLOUDSTACK_CONFIG.")
        paths = [named]
    section = str(region or DEFAULT_REGION)
    parser, read = ini.read(paths, section, {name for name, _convert, _default in SETTINGS.values()})
    if named and not read:
        raise CloudStackError(None, f"cannot read {named}", "Make the file readable by the user running Ansible.")
    if parser.has_section(section):
        return dict(parser.items(section)), f"[{section}] of {' and '.join(read)}"
    if region:
        known = near(section, parser.sections()) if read else f"No configuration file found (tried {', '.join(paths)})."
        raise CloudStackError(None, f"configuration section [{section}] not found for region {section!r}", known)
    return {}, f"section [{section}] of {named}" if named else ""


def resolve(options, environ=None):
    """Settings from `options` (what is None there counts as not given), the environment and the ini files."""
    environ = os.environ if environ is None else environ
    said, section = _ini_section(options, environ)
    values, origins = {}, {}
    for option, (name, convert, default) in SETTINGS.items():
        variable = f"CLOUDSTACK_{name.upper()}"
        given = [
            (options.get(option), f"option `{option}`"),
            (environ.get(variable), variable),
            (said.get(name), f"`{name}` in {section}"),
        ]
        value, origin = next(((v, o) for v, o in given if v not in (None, "")), (default, "the default"))
        try:
            values[option] = default if origin == "the default" else convert(value)
        except ValueError as exc:
            shown = scrub(remove_login(str(value), "********@"), [])
            # What float() says is no help to anybody.
            why = exc if str(exc).startswith(("Expected", "File not found")) else "Expected a number"
            raise CloudStackError(None, f"invalid value {shown!r} for {origin}", f"{why}.") from None
        origins[option] = origin
    for option in ("key", "secret"):
        if re.search(r"[\s'\"]", values[option] or ""):  # never shown
            raise CloudStackError(
                None,
                f"{origins[option]} contains quotes or spaces, which would become part of the value",
                f"Specify only the {option} value, and put any comment on a separate line.",
            )
    missing = [option for option in ("endpoint", "key", "secret") if not values[option]]
    if missing:
        raise CloudStackError(
            None,
            "missing CloudStack connection settings: " + ", ".join(missing),
            "Set "
            + ", ".join(f"`{m}` (or CLOUDSTACK_{m.upper()})" for m in missing)
            + f", or add the missing settings to {section or f'section [{DEFAULT_REGION}] of ~/.cloudstack.ini or ./cloudstack.ini'}.",
        )
    if values["dangerous_no_tls_verify"] and values["ca_file"]:
        raise CloudStackError(
            None,
            f"{origins['dangerous_no_tls_verify']} disables certificate verification, but {origins['ca_file']} specifies a CA file",
            "Remove one of them.",
        )
    return Settings("CloudStack", values, origins)
