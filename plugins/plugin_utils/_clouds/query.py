# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The inventory's machine filters that work the same way for every cloud."""

from __future__ import annotations

from ansible.module_utils.basic import missing_required_lib
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import text

try:
    import jmespath
except ImportError:
    jmespath = None


def condition(option, expression):
    """Return a function that tests whether the JMESPath `expression` is true for a row; None without an expression."""
    if not expression:
        return None
    if jmespath is None:
        raise ValueError(f"`{option}` requires jmespath. {missing_required_lib('jmespath')}")
    try:
        search = jmespath.compile(expression).search
    except (jmespath.exceptions.JMESPathError, TypeError) as exc:
        said = " ".join(str(exc).split())
        raise ValueError(f"`{option}` is not a valid JMESPath expression: {said}") from None

    def true_for(row):
        found = search(row)
        # By the rules of JMESPath, in which 0 is true.
        return not (found is None or found is False or found in ("", [], {}))

    return true_for


def texts(value):
    return [str(one) for one in (value if isinstance(value, (list, tuple)) else [value])]


def check_tags(option, tags):
    """Raise ValueError if a requested tag or label has no value, or a value that YAML has converted."""
    for key, value in tags.items():
        if isinstance(value, dict) or value in (None, []):
            raise ValueError(f"`{option}` has no value for {key!r}. Specify a string or a list of strings.")
        for one in value if isinstance(value, (list, tuple)) else [value]:
            # YAML converts true, yes and 1.10, so the search would be for True or 1.1 and never match.
            if one is None or isinstance(one, (bool, float)):
                said = "null" if one is None else str(one).lower()
                raise ValueError(
                    f"`{option}` requires a string for {key!r}, but YAML parsed the value as {said}. Quote the value."
                )


def in_states(row, states):
    """Return whether a machine is in one of `states`, if any are given.

    A machine without a reported state matches, so that it is listed with a warning instead of being dropped silently.
    """
    state = text(row.get("state"))
    return not states or state is None or state.strip().lower() in [wanted.lower() for wanted in states]


def has_tags(have, wanted):
    """Return whether the tags in `have` include each tag of `wanted`. A wanted value is a string or a list of accepted strings."""
    return all(have.get(str(key)) in texts(value) for key, value in wanted.items())
