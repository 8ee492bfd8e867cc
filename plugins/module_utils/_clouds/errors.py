# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What went wrong with a cloud, in one sentence that says what to do about it."""

from __future__ import annotations

import difflib
import html
import re
from email.utils import parsedate_to_datetime
from urllib.parse import quote

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import text

BUSY = "The cloud API is unavailable or overloaded: try again later."
REFUSED = "The cloud API rejected the request: fix the reported problem, or contact your cloud provider."
# What tells things of one name apart, as far as they have it.
DESCRIBED = ("id", "path", "displaytext", "description", "domain")
# Where a single error says what it is about.
ABOUT = ("pointer", "parameter", "header", "field", "path", "name")
# How many of them are told.
MOST_ERRORS = 5
# How many of a unit are a second.
UNITS = {"ms": 1000, "milli": 1000, "s": 1, "sec": 1, "min": 1 / 60}


class Problems(Exception):
    """What is wrong with a wish, all of it, found before anything was changed."""

    def __init__(self, problems):
        super().__init__("\n".join(problems))
        self.problems = problems


class CloudError(Exception):
    """`command` failed; `text` is what the server (or the network) said, `remedy` what the user can do.

    `code` is the API's error code, or the HTTP status where the API did not speak; `detail` a finer code that the
    provider may ask for, in words. `retry_after`: the seconds after which a refused command may be sent again. `passing` says that
    trying again may help, `outcome_unknown` that the server may have carried the command out all the same.
    """

    # A subclass says whose API it is.
    cloud = "Cloud API call"

    def __init__(
        self, command, text, remedy="", code=None, retry_after=None, passing=False, outcome_unknown=False, detail=None
    ):
        self.command = command
        self.text = " ".join(str(text).split()).rstrip(".")
        self.remedy = remedy
        self.code = code
        self.detail = detail
        self.retry_after = retry_after
        self.passing = passing
        self.outcome_unknown = outcome_unknown
        super().__init__(command, text)

    @property
    def refused(self):
        """Whether the API itself says no, as it would again."""
        return bool(self.code) and not self.passing and self.retry_after is None

    def __str__(self):
        said = f"{self.text} ({self.code})" if self.code else self.text
        failed = f"{self.cloud} {self.command} failed: {said}." if self.command else f"{said[:1].upper()}{said[1:]}."
        detail = f"({self.detail})" if self.detail else ""
        return " ".join(part for part in (failed, self.remedy, detail) if part)


def scrub(text, secrets):
    """`text` without any of `secrets`, whichever way they were encoded, and without signatures."""
    text = str(text)
    for secret in secrets:
        if not secret or len(secret) < 4:
            continue
        for form in (secret, quote(secret, safe=""), quote(secret, safe="*"), html.escape(secret), secret.lower()):
            text = text.replace(form, "********")
    text = re.sub(r"(?i)\b(secretkey|password)(=|%3D)[^&\s\"'<>]+", r"\1\2********", text)
    return re.sub(r"(?i)\b(signature|apikey)([\"']?\s*[=:]\s*[\"']?|%3D)[^&\s\"'<>,}]+", r"\1\2********", text)


def said_in(answer):
    """What an error says, in whichever field APIs and the gateways before them put it; None if it says nothing.

    As RFC 9457 has it, `title` is the kind of error, and `errors` may tell more than `detail`.
    """
    found = None
    for field in ("errortext", "displaytext", "message", "error", "detail", "text", "title"):
        value = answer.get(field)
        if found := said_in(value) if isinstance(value, dict) else text(value):
            break
    single = [one for one in _single(answer.get("errors")) if one != found]
    more = f" and {len(single) - MOST_ERRORS} more" if len(single) > MOST_ERRORS else ""
    return ": ".join(filter(None, [found, "; ".join(single[:MOST_ERRORS]) + more])) or None


def _single(errors):
    """The texts of single errors: a list, or a map from what they are about."""
    if isinstance(errors, dict):
        return [f"{name}: {'; '.join(_single(one)) or 'invalid'}" for name, one in errors.items()]
    texts = []
    for error in errors if isinstance(errors, list) else [errors]:
        said = said_in(error) if isinstance(error, dict) else text(error)
        if isinstance(error, dict):
            about = next((where for where in map(text, map(error.get, ABOUT)) if where), None)
            said = ": ".join(filter(None, [about, said]))
        if said:
            texts.append(said)
    return texts


def near(wanted, known, limit=5):
    """The names of `known` that look like `wanted`, or else the first ones there are."""
    names = sorted({str(name) for name in known if name not in (None, "")})
    folded = {name.casefold(): name for name in names}
    close = [folded[match] for match in difflib.get_close_matches(str(wanted).casefold(), folded, n=limit, cutoff=0.5)]
    inside = [name for name in names if str(wanted).casefold() in name.casefold() and name not in close]
    if close or inside:
        return "Similar names: " + ", ".join((close + inside)[:limit]) + "."
    if not names:
        return "None are available."
    more = f" and {len(names) - limit} more" if len(names) > limit else ""
    return "Available: " + ", ".join(names[:limit]) + more + "."


def find_all(wanted, rows, names=("name",)):
    """The rows whose id, or else whose first of `names` that fits, is `wanted`; exact spelling before any other."""
    wanted = str(wanted)
    folded = wanted.strip().casefold()
    rows = [row for row in rows if isinstance(row, dict)]
    found = {str(row.get("id")): row for row in rows if str(row.get("id")) == wanted}
    for name in names:
        found = found or {str(row.get("id")): row for row in rows if str(row.get(name)) == wanted}
    # Exact spelling first, so that names that differ only in case can be told apart.
    for name in names:
        found = found or {
            str(row.get("id")): row for row in rows if str(row.get(name, "")).strip().casefold() == folded
        }
    return list(found.values())


def find_one(kind, wanted, rows, names=("name",), described=DESCRIBED, error=None):
    """The row that `wanted` names; an error if it is none, or several, with what tells them apart (`described`).

    `error` makes a CloudError of a text and a remedy.
    """
    error = error or (lambda text, remedy: CloudError(None, text, remedy))
    found = find_all(wanted, rows, names)
    if len(found) == 1:
        return found[0]
    if found:
        raise error(
            f"{kind} name {str(wanted)!r} is ambiguous", f"Specify one of these IDs: {listed(found, described)}."
        )
    known = [row.get(name) for row in rows if isinstance(row, dict) for name in names]
    raise error(f"{kind} {str(wanted)!r} not found or not visible to this API key", near(wanted, known))


def listed(rows, described):
    """The ids of `rows`, each with the other fields of `described` that it has."""
    texts = []
    for row in rows:
        more = [str(row[field]) for field in described if field != "id" and row.get(field) not in (None, "")]
        texts.append(f"{row.get('id')} ({', '.join(more)})" if more else str(row.get("id")))
    return ", ".join(sorted(texts))


def retry_after(text, headers):
    """Seconds to wait after a refusal: what the text or the header says, else one second."""
    # No date, which begins with a number too.
    told = re.search(r"retry after\D{0,10}(\d+)(?!\d|-\d)\W{0,5}(ms|milli|min|s\b|sec)?", text, re.IGNORECASE)
    if told and told.group(2):
        return int(told.group(1)) / UNITS[told.group(2).lower()]
    header = headers.get("Retry-After", "")
    if header.isdigit():
        return float(header)
    return float(told.group(1)) if told else 1.0


def clock_skew(headers, now):
    """How many seconds the local clock is ahead of the server's, None if it does not say."""
    try:
        return now - parsedate_to_datetime(headers.get("Date", "")).timestamp()
    except (TypeError, ValueError):
        return None
