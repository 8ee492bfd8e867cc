# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which template a wish means. An ID may name any template. A name means only the project's, the account's or the provider's."""

from __future__ import annotations

from datetime import datetime

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import find_all, listed, near
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import boolean, text
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.errors import CloudStackError

INVALID = 431
DESCRIBED = ("id", "displaytext", "created")
OWNED = ("id", "account", "project", "domain", "arch", "created")
AMD64 = (None, "x86_64")  # servers before 4.20 do not tell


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


def list_visible(lookup, zone_id, scope):
    """All templates that machines in the zone can be made from, those of other accounts included."""
    # "executable" is what is public or the owner's; what others have shared with it is in a listing of its own.
    rows = [*lookup.list("listTemplates", zoneid=zone_id, templatefilter="executable", **scope)]
    rows += list_optional(lookup, zone_id, "sharedexecutable", scope)
    return rows + (list_optional(lookup, zone_id, "executable", {}) if scope else [])


def list_optional(lookup, zone_id, which, scope):
    try:
        return lookup.list("listTemplates", zoneid=zone_id, templatefilter=which, **scope)
    except CloudStackError as error:
        # Not every cloud knows all filters.
        if error.code != INVALID:
            raise
        return []


def list_trusted(lookup, zone_id, scope, visible):
    """The templates of the project, of the account and of the provider, as one list for each owner.

    The server says which are the account's, because the names of accounts repeat in other domains. Any account may publish
    a template, but only the provider can feature one.
    """
    own = [list_optional(lookup, zone_id, "self", asked) for asked in ([scope, {}] if scope else [{}])]
    return [*own, [row for row in visible if boolean(row.get("isfeatured")) is True]]


def find_by_name(wanted, owners):
    """The templates for amd64 of this name, of the first owner who has any."""
    usable = [row for rows in owners for row in rows if text(row.get("arch")) in AMD64]
    named = find_all(wanted, usable)
    for rows in owners:
        ids = {row["id"] for row in rows}
        if found := [row for row in named if row["id"] in ids]:
            return found
    return []


def choose_newest(lookup, machine, wanted, found):
    ready = [row for row in found if boolean(row.get("isready")) is not False]
    if not ready:
        lookup.problem(
            machine,
            f"template {wanted!r} is not ready in this zone yet: try again later, or use a different template",
        )
        return None
    row = ready[0] if len(ready) == 1 else newest(ready)
    if row is None:
        lookup.problem(
            machine,
            f"template name {wanted!r} is ambiguous, and the newest match cannot be determined. "
            f"Specify one of these IDs: {listed(ready, DESCRIBED)}.",
        )
        return None
    lookup.chosen[wanted] = {
        **{field: text(row.get(field)) for field in ("id", "name", "displaytext", "created")},
        "of": len(ready),
    }
    return row


def find_template(lookup, machine, wanted, zone_id, scope):
    """The row of the template, or None, and then `lookup` has the problem. `lookup` lists and collects problems.

    A name that may not be used is a problem only for a new machine. The row then has that name and no ID.
    """
    visible = list_visible(lookup, zone_id, scope)
    named = find_all(wanted, visible)
    if any(str(row["id"]) == wanted for row in named):
        return choose_newest(lookup, machine, wanted, named)
    owners = list_trusted(lookup, zone_id, scope, visible)
    trusted = {row["id"] for rows in owners for row in rows}
    lookup.foreign_templates[machine] = [row for row in named if row["id"] not in trusted]
    if found := find_by_name(wanted, owners):
        return choose_newest(lookup, machine, wanted, found)
    if named:
        lookup.refuse_new(
            machine,
            f"neither the provider nor this account has a template {wanted!r} for amd64. If you trust the owner of one of "
            f"these templates, specify its ID: {listed(named, OWNED)}.",
        )
        return {"name": named[0].get("name")}
    similar = near(wanted, [row.get("name") for row in visible if row["id"] in trusted])
    lookup.problem(machine, f"Template {wanted!r} not found or not visible to this API key. {similar}")
    return None


def describe_foreign_origin(machine, foreign):
    """A warning if a machine that exists was made from one of these templates of other accounts, else None."""
    made_from = [row for row in foreign if text(row["id"]) == text(machine.row.get("templateid"))]
    if not made_from:
        return None
    return (
        f"{machine} was created from a template of another account: {listed(made_from, OWNED)}. If you trust that account, "
        "specify the template by its ID. Otherwise, replace the machine and change the cluster's secrets."
    )
