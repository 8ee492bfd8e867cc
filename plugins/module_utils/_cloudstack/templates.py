# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which template a wish means: the account's, the project's, those that were shared with either, and of a name the newest."""

from __future__ import annotations

from datetime import datetime

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import find_all, listed, near
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import boolean, text
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.errors import CloudStackError

INVALID = 431
DESCRIBED = ("id", "displaytext", "created")


def created(row):
    """When a template was made, None if the cloud does not say."""
    try:
        return datetime.strptime(str(row.get("created")), "%Y-%m-%dT%H:%M:%S%z")
    except ValueError:
        return None


def newest(rows):
    """The newest of several templates, None if that cannot be told."""
    times = [created(row) for row in rows]
    if None in times or times.count(max(times)) > 1:
        return None
    return rows[times.index(max(times))]


def find_template(lookup, machine, wanted, zone_id, scope):
    """The row of the template, or None, and then `lookup` has the problem. `lookup` lists and collects problems."""
    # "executable" is what is public or the owner's; what others have shared with it is in a listing of its own.
    questions = [{"templatefilter": "executable", **scope}, {"templatefilter": "sharedexecutable", **scope}]
    if scope:
        questions.append({"templatefilter": "executable"})
    known = []
    for question in questions:
        try:
            rows = lookup.list("listTemplates", zoneid=zone_id, **question)
        except CloudStackError as error:
            # Not every cloud knows the other filters.
            if question is questions[0] or error.code != INVALID:
                raise
            continue
        known += rows
        found = find_all(wanted, rows)
        ready = [row for row in found if boolean(row.get("isready")) is not False]
        if found and not ready:
            lookup.problem(
                machine,
                f"template {str(wanted)!r} is not ready in this zone yet: try again later, or use a different template",
            )
            return None
        if len(ready) > 1 and newest(ready) is None:
            lookup.problem(
                machine,
                f"template name {str(wanted)!r} is ambiguous, and the newest match cannot be determined. "
                f"Specify one of these IDs: {listed(ready, DESCRIBED)}.",
            )
            return None
        if ready:
            row = ready[0] if len(ready) == 1 else newest(ready)
            lookup.chosen[str(wanted)] = {
                **{field: text(row.get(field)) for field in ("id", "name", "displaytext", "created")},
                "of": len(ready),
            }
            return row
    lookup.problem(
        machine,
        f"Template {str(wanted)!r} not found or not visible to this API key. {near(wanted, [row.get('name') for row in known])}",
    )
    return None
