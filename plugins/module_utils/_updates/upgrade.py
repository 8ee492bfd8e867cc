# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Choose and install the updates of a machine. The choice only forbids versions, so it never overrules the machine's pins."""

from __future__ import annotations

import fnmatch
import os
from collections.abc import Callable, Iterable

from ansible_collections.aurora.cluster.plugins.module_utils._apt.calls import Apt, Failed, Offer
from ansible_collections.aurora.cluster.plugins.module_utils._apt.status import COMPLETE
from ansible_collections.aurora.cluster.plugins.module_utils._listening import read
from ansible_collections.aurora.cluster.plugins.module_utils._updates import simulation

PREFERENCES = "/etc/apt/preferences"


class Upgrade:
    """The updates of this machine.

    run: AnsibleModule.run_command. directory: for temporary files. versions: package -> the versions that the inventory allows.
    full: whether packages may be removed, as a new release requires. only: the installed packages that may be updated, or None for all.
    """

    def __init__(
        self,
        run: Callable,
        directory: str,
        versions: dict[str, str],
        only_security: bool,
        full: bool,
        only: list[str] | None = None,
    ) -> None:
        self.versions, self.only_security, self.full, self.only = versions, only_security, full, only
        # apt downgrades only what the machine's pins demand. Without the option, such a pin would stop all updates.
        self.words = [*(["full-upgrade"] if full else ["upgrade", "--with-new-pkgs"]), "--allow-downgrades"]
        self.preferences = os.path.join(directory, "apt-preferences")
        self.apt = Apt(run, f"Dir::Etc::Preferences={self.preferences}")
        self._forbid([])

    def _forbid(self, versions: Iterable[tuple[str, str]]) -> None:
        """Forbid (package, version) for the commands of this object only."""
        with open(self.preferences, "w", encoding="utf-8") as stream:
            stream.write(simulation.preferences(read(PREFERENCES), versions))

    def _simulate_without(self, versions: Iterable[tuple[str, str]]) -> str:
        self._forbid(versions)
        return self.apt.get("--simulate", *self.words)

    def _is_allowed(self, name: str, version: str) -> bool:
        return (self.only is None or name in self.only) and fnmatch.fnmatchcase(version, self.versions.get(name) or "*")

    def _list_security_archives(self) -> set[str]:
        return simulation.list_security_archives(self.apt.call("apt-cache", "policy"))

    def _list_fixes(self, offers: dict[str, Offer]) -> set[tuple[str, str]]:
        """Return (package, version) of the versions that a security archive has."""
        archives = self._list_security_archives() if offers else set()
        return {
            (name, version)
            for name, offer in offers.items()
            for version, sources in offer.sources.items()
            if archives & sources
        }

    def simulate(self) -> str:
        """Choose the updates, and return what apt-get would do. The other methods work on this choice."""
        said = self._simulate_without([])
        offers = self.apt.find_offers([*simulation.list_upgraded(said), *simulation.held(said)])
        offered = {
            (name, version)
            for name, offer in offers.items()
            for version in offer.priorities
            if version != offer.installed
        }
        forbidden = {pair for pair in offered if not self._is_allowed(*pair)}
        if not self.only_security:
            return self._simulate_without(forbidden) if forbidden else said
        others = offered - self._list_fixes(offers)
        said = self._simulate_without(forbidden | others)
        if not (blocked := self.apt.find_offers(simulation.held(said))):
            return said
        # A fix may need a newer version of an installed package from another archive.
        self._forbid(forbidden)
        for name in sorted({*blocked} - {*self.apt.list_holds()}):
            trial = self.apt.get(
                "--simulate", "--no-remove", "install", f"{name}={blocked[name].candidate}", may_fail=True
            )
            others -= {(update["name"], update["new"]) for update in simulation.updates(trial)}
        return self._simulate_without(forbidden | others)

    def explain_missed_fixes(self, held: list[str]) -> dict[str, str]:
        """Return package -> why it does not get its security update."""
        offers = self.apt.find_offers(held)
        missed = sorted(name for name, version in self._list_fixes(offers) if version == offers[name].candidate)
        holds = self.apt.list_holds() if missed else []
        blocked = "it needs a package that is held, pinned or missing, or the removal of a package"
        return {name: "it is on hold" if name in holds else blocked for name in missed}

    def list_cautions(self, said: str) -> list[str]:
        """Return what the user would not expect of these updates. said: from `simulate`."""
        found = [
            f"A pin in /etc/apt/preferences or preferences.d downgrades {each['name']} from {each['old']} to {each['new']}."
            for each in simulation.list_downgrades(said)
        ]
        if self.only_security and not self._list_security_archives():
            found.append(
                "No apt source has 'security' in its suite or label, so update_machines_security finds no updates. "
                "Add the security archive to the sources, or do not set the variable."
            )
        return found

    def find_repair_obstacles(self) -> list[str]:
        """Return why an interrupted installation must not be finished. Only a release upgrade may remove packages."""
        said = "" if self.full else self.apt.get("--simulate", "--fix-broken", "install", may_fail=True)
        if not (names := " ".join(simulation.list_removed(said))):
            return []
        return [
            f"An installation is unfinished, and apt would finish it by removing {names}. "
            "Install what these packages need, or run `apt-get --fix-broken install` on the machine to remove them."
        ]

    def list_repair_cautions(self) -> list[str]:
        """Return what apt adds when it finishes an interrupted installation. Until then, apt cannot list the updates."""
        said = self.apt.get("--simulate", "--fix-broken", "install", may_fail=True)
        names = ", ".join(update["name"] for update in simulation.updates(said))
        return [f"To finish the interrupted installation, apt installs {names}."] if names else []

    def repair(self) -> None:
        """Finish an interrupted installation. If a package's script fails, its update may have the fix."""
        try:
            self.apt.repair(may_remove=self.full)
        except Failed:
            unfinished = {name for name, state in self.apt.list_states().items() if state not in COMPLETE}
            offers = self.apt.find_offers(sorted(unfinished - {*self.apt.list_holds()}))
            newer = [
                name
                for name, offer in offers.items()
                if offer.candidate not in ("", offer.installed) and self._is_allowed(name, offer.candidate)
            ]
            if not newer:
                raise
            self.apt.repair(*newer, may_remove=self.full)

    def needs(self) -> dict[str, int]:
        """Return how many bytes the updates need."""
        # It ends with an error, because the answer to its question is no.
        return simulation.needs(self.apt.get("--assume-no", "--option=Debug::NoLocking=1", *self.words, may_fail=True))

    def download(self) -> None:
        self.apt.get("--assume-yes", "--download-only", *self.words)

    def install(self) -> None:
        self.apt.get("--assume-yes", *self.words)
