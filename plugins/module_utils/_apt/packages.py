# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Install, download and remove packages by name, within the machine's pins and holds."""

from __future__ import annotations

import fnmatch
import shlex

from ansible_collections.aurora.cluster.plugins.module_utils._apt.calls import (
    Apt,
    Failed,
    Forbidden,
    Offer,
    prevent_starts,
)
from ansible_collections.aurora.cluster.plugins.module_utils._apt.programs import find_missing_programs
from ansible_collections.aurora.cluster.plugins.module_utils._apt.status import REMOVED
from ansible_collections.aurora.cluster.plugins.module_utils._look.look import packages as find_installed
from ansible_collections.aurora.cluster.plugins.module_utils._ownership import find_our_packages
from ansible_collections.aurora.cluster.plugins.module_utils._updates.simulation import list_removed

INSTALL = ("install", "--assume-yes", "--no-install-recommends", "--allow-downgrades")
ON_HOLD = "it is on hold"  # a reason of find_kept
TARGET_RELEASE = 990  # only a pin gives a version a higher priority


class Needed(Failed):
    """Packages cannot be removed because `others` need them."""

    def __init__(self, names: list[str], others: list[str]) -> None:
        super().__init__(f"{' and '.join(names)} must be removed, which would also remove {' and '.join(others)}")
        self.others = others


def choose_version(name: str, pattern: str, offer: Offer | None) -> str:
    """Return NAME=VERSION with the matching version that the machine prefers. apt-get itself ignores pins when it is given a version."""
    matching = [version for version in (offer.priorities if offer else ()) if fnmatch.fnmatchcase(version, pattern)]
    if not offer or not matching:
        return f"{name}={pattern}"  # apt-get reports what is missing
    best = offer.candidate if offer.candidate in matching else max(matching, key=offer.priorities.__getitem__)
    if offer.priorities[best] < 0 or (
        best != offer.candidate and offer.priorities.get(offer.candidate, 0) > TARGET_RELEASE
    ):
        raise Forbidden(
            f"A pin in /etc/apt/preferences or /etc/apt/preferences.d forbids {name} {best}; see `apt-cache policy {name}`"
        )
    return f"{name}={best}"


def check_holds(apt: Apt, names: list[str]) -> None:
    if held := sorted({*names} & {*apt.list_holds()}):
        raise Forbidden(f"{', '.join(held)} is on hold; to allow the change, run `apt-mark unhold {' '.join(held)}`")


def choose_missing(apt: Apt, packages: list[str]) -> list[str]:
    """Return the arguments of apt-get for the packages that are not installed in a wanted version. packages: NAME or NAME=PATTERN."""
    wanted = [package.partition("=")[::2] for package in packages]
    installed = find_installed(apt.run, [name for name, _pattern in wanted])
    missing = {
        name: pattern
        for name, pattern in wanted
        if name not in installed or not fnmatch.fnmatchcase(installed[name], pattern or "*")
    }
    check_holds(apt, [*missing])
    offers = apt.find_offers([name for name, pattern in missing.items() if pattern])
    return [choose_version(name, pattern, offers.get(name)) if pattern else name for name, pattern in missing.items()]


def download(apt: Apt, packages: list[str]) -> bool:
    """Download packages without installing them. Return whether there was anything to download."""
    return "Need to get 0 B" not in apt.get(*INSTALL, "--download-only", *choose_missing(apt, packages))


def make_way(apt: Apt, packages: list[str], replaces: list[str]) -> None:
    """Remove packages that contain the same files, once their successors are downloaded and no other package would be removed."""
    replaced = sorted(find_installed(apt.run, replaces))
    if not replaced:
        return
    download(apt, packages)
    simulated = apt.get(*INSTALL, "--simulate", *choose_missing(apt, packages), *(f"{name}-" for name in replaced))
    if others := sorted({*list_removed(simulated)} - {*replaced}):
        raise Needed(replaced, others)
    if held := sorted({*replaced} & {*apt.list_holds()}):
        raise Forbidden(f"{', '.join(held)} is on hold; to allow its removal, run `apt-mark unhold {' '.join(held)}`")
    apt.call("dpkg", "--remove", "--force-depends", *replaced)


def check_removals(apt: Apt, chosen: list[str]) -> None:
    """Fail if apt would solve a conflict by removing a package of the user's."""
    removed = list_removed(apt.get(*INSTALL, "--simulate", *chosen))
    if theirs := " ".join(sorted({*removed} - {*find_our_packages()})):
        raise Failed(
            f"apt would remove {theirs}, which this collection did not install; to allow it, run `apt-get remove {theirs}`"
        )


def install(apt: Apt, packages: list[str], log: str = "") -> None:
    """Install packages. A package must not start a daemon that is not configured yet, nor restart a daemon outside its turn.

    log: a file to which dpkg appends each state that it gives a package.
    """
    logging = [f"--option=Dpkg::Options::=--status-logger=cat >>{shlex.quote(log)}"] if log else []
    there = find_installed(apt.run, [package.partition("=")[0] for package in packages])
    chosen = choose_missing(apt, packages)
    with prevent_starts():
        try:
            apt.get(*logging, *INSTALL, "--no-remove", *chosen)
        except Failed as error:
            if "remove is disabled" not in str(error):
                raise
            check_removals(apt, chosen)
            apt.get(*logging, *INSTALL, *chosen)
    if there:  # so that `apt-get autoremove` keeps them
        apt.call("apt-mark", "manual", *there)


def reinstall(apt: Apt, names: list[str]) -> None:
    """Put back the missing programs of packages. The versions stay, so running daemons need no restart."""
    check_holds(apt, names)
    versions = find_installed(apt.run, names)
    with prevent_starts():
        apt.get(*INSTALL, "--no-remove", "--reinstall", *(f"{name}={version}" for name, version in versions.items()))
    # apt-get also succeeds if it cannot download the version.
    for name, paths in find_missing_programs(apt.run, names).items():
        raise Failed(
            f"{paths[0]} is missing, and apt could not put it back from {name} {versions[name]}; "
            f"provide that version, or upgrade with `apt-get install {name}`"
        )


def list_present(apt: Apt, names: list[str], purge: bool = False) -> list[str]:
    """Return the packages of which a removal has anything to remove."""
    known = apt.list_packages()
    present = {name for name, package in known.items() if package.has_files or (purge and package.state == REMOVED)}
    return [name for name in dict.fromkeys(names) if name in present]


def find_kept(apt: Apt, names: list[str]) -> dict[str, str]:
    """Return package -> why it must stay: it is on hold, or a package that stays needs it. Changes nothing."""
    present, holds = list_present(apt, names), apt.list_holds()
    kept = {name: ON_HOLD for name in present if name in holds}
    leaving = [name for name in present if name not in kept]

    def list_others(*removed: str) -> list[str]:
        simulated = apt.get("--simulate", "--ignore-hold", "remove", *removed)
        return sorted({*list_removed(simulated)} - {*leaving})

    if leaving and list_others(*leaving):
        kept.update({name: f"it is needed by {', '.join(others)}" for name in leaving if (others := list_others(name))})
    return kept


def remove(apt: Apt, names: list[str], purge: bool = False) -> tuple[list[str], dict[str, str]]:
    """Remove packages, and no others. Return the removed packages, and the result of find_kept."""
    kept = find_kept(apt, names)
    leaving = [name for name in list_present(apt, names, purge) if name not in kept]
    if leaving:
        apt.get("--assume-yes", "purge" if purge else "remove", *leaving)
    return leaving, kept
