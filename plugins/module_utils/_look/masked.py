# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Prepare settings that contain secrets for `--diff`: show each line, but hide secret values."""

from __future__ import annotations

import re

from ansible_collections.aurora.cluster.plugins.module_utils._logins import remove_logins
from ansible_collections.aurora.cluster.plugins.module_utils._look import formats

# Matches a secret's name up to the separator before its value (in JSON also "key": "password"), or the user and password of a URL.
SECRET = re.compile(
    r"(?:credential|passw|passphrase|secret|superDigest|token|(?:api|access|private)_?key)[\w.-]*\\*[\"']?\s*[=:,]|://[^/]*@",
    re.IGNORECASE,
)
# A value that is only the path of a secret.
PLACE = re.compile(r"(file://)?/(etc|home|opt|root|run|srv|usr|var)/[\w./-]+")
HIDDEN = "(secret)"


def _shown(name: str, value: str) -> str:
    """Return a value with its secrets hidden. name is empty if the value includes its own name."""
    if PLACE.fullmatch(value) or not SECRET.search(f"{name}={value}"):
        return value
    open_url = remove_logins(value, f"{HIDDEN}@")
    return HIDDEN if SECRET.search(f"{name}={open_url.replace(f'://{HIDDEN}@', '://')}") else open_url


def is_secret(name: str, value: str) -> bool:
    return _shown(name, value) != value


def _flags(value: str) -> str:
    """Return the flags of a command with their secrets hidden. The word after a flag without = may be its value."""
    found, before = [], ""
    for word in formats.words(value):
        name, equals, rest = word.partition("=")
        flag = word.startswith("-")
        found.append(f"{name}={_shown(name, rest)}" if flag and equals else word if flag else _shown(before, word))
        before = name if flag and not equals else ""
    return " ".join(found)


def _settings(form: str, content: bytes) -> dict[str, str]:
    return formats.properties(content) if form == "properties" else formats.environment(content)


def lines(form: str, before: bytes, after: bytes) -> tuple[str, str] | None:
    """Return the settings before and after, one per line; None if they cannot be read or are equal."""
    try:
        old, new = _settings(form, before), _settings(form, after)
    except ValueError:
        return None
    if old == new:
        return None

    def text(settings: dict[str, str], mark: str = "") -> str:
        shown = {
            name: _flags(value) if value.startswith("-") else _shown(name, value) for name, value in settings.items()
        }
        other = {name for name in settings if HIDDEN in shown[name] and old.get(name, settings[name]) != settings[name]}
        return "".join(f"{name}={shown[name]}{mark if name in other else ''}\n" for name in sorted(settings))

    return text(old), text(new, " (changed)")
