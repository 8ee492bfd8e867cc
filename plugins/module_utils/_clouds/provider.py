# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a cloud must bring so that the machines of a cluster can be made there.

This package knows no cloud. It takes a wish apart (`wishes`), compares it with what there is (`plan`), carries the
difference out (`apply`) and reports (`run`); it names hosts and chooses their addresses for an inventory (`hosts`,
`query`, and `plugin_utils/_clouds`). A package beside it, one for each cloud, brings

* a client, a subclass of `client.Client`: requests, signing, errors (`errors.CloudError`), the outcome of a job;
* a `Provider`, below: rows of the API as `Machine`, wishes resolved to `Wanted`, and the four commands for machines;
* its `Part`s, below: what a cluster has besides machines. `access.KeyPair` and `access.SecurityGroup` are half done;
* for the inventory, a function from a row to the facts that `hosts` describes.

The module itself is its documentation, its arguments (`arguments`) and one call of `run.main`.
"""

from __future__ import annotations

from typing import NamedTuple

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.client import Job
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import CloudError

# What a machine is doing. The cloud's own word for it is in Machine.facts["state"].
RUNNING, STOPPED, MOVING, FAILED, GONE, OTHER = "running", "stopped", "moving", "failed", "gone", "other"


class Machine(NamedTuple):
    """A machine that the cloud has.

    `state` is one of the words above: MOVING is on its way to another state, FAILED is what a deployment that fails
    leaves, GONE is destroyed, if still listed, and `recoverable` if the cloud keeps it with its disk for a while.
    `tags` is a map of texts. `begun` is the name of the cluster that the machine was deployed for where the cloud
    keeps that apart from the tag, which may not have been given yet; else None. `facts` are what a difference is
    told in: state, zone, offering, template, key_pairs, security_groups and more, of the same names as in
    Wanted.facts; None stands for unknown, and so does an empty list but for those of KNOWN_EMPTY. `address` and
    `public_address` are texts or None. `row` is the API's own object and is for the provider only. `protected`:
    somebody forbade to destroy it. `never_ran`: the cloud has shown that it is stopped, and that its disks were never used.
    """

    name: str
    id: str
    state: str
    zone_id: str | None
    tags: dict
    begun: str | None
    facts: dict
    address: str | None
    public_address: str | None
    row: dict
    protected: bool = False
    recoverable: bool = False
    never_ran: bool = False

    @property
    def report(self):
        """The machine as the module reports it."""
        facts = {name: self.facts.get(name) for name in ("state", "zone", "offering", "template")}
        return {
            "name": self.name or None,
            "id": self.id or None,
            **facts,
            "address": self.address,
            "public_address": self.public_address,
            "tags": self.tags,
        }

    def __str__(self):
        """What a person calls it."""
        return self.name or f"machine {self.id or '<unnamed>'}"


class Wanted(NamedTuple):
    """A machine as it is wanted, all names looked up. `wish` is for the provider only.

    `facts` as in Machine, and compared with them field by field; those of COVERED need only be among those there are, and
    what a machine lacks of the fields `joined` is added by a Part.
    """

    name: str
    zone_id: str | None
    tags: dict
    facts: dict
    wish: dict
    joined: tuple = ()


# Fields of facts in which a machine may have more than is wanted.
COVERED = ("key_pairs", "networks")
# Fields of which an empty list is known to be empty.
KNOWN_EMPTY = ("affinity_groups",)


class Part:
    """Something of a cluster besides its machines: a key pair, a group, an address.

    Called in this order: `check`, before anything is changed; `change`; then, unless in check mode, `prepare` before
    machines are deployed and `finish` once they run. When the cluster goes: `removal`, then `detach` before the machines
    and `remove` after them.
    A part may append to `warnings` at any time. With `per_machine`, `removal` is called also when only some machines go.
    """

    per_machine = False

    def __init__(self, label):
        self.label = label
        self.warnings = []

    def check(self):
        """Raise errors.Problems if it cannot be had."""

    def change(self, plan):
        """(before, after) for the difference, or None if all is as wanted. `plan` is that of the machines."""

    def prepare(self):
        """Make what machines need to be deployed. What may go on meanwhile is only begun."""

    def finish(self, machines):
        """Do what is left, once `machines` (of the cluster, as the cloud has them now) run; raise CloudError.

        True if the machines are listed differently from now on.
        """

    def removal(self, going, staying, whole=True):
        """What there is, for the difference, if it is to be removed with the machines `going`; else None, and perhaps
        a warning that says why. `staying` are all other machines. `whole`: nothing of the cluster shall stay."""

    def detach(self) -> bool:
        """Remove what is found only through the machines that go. Without them, the next run could not finish that.

        True if the machines may be unreachable from now on.
        """
        return False

    def remove(self):
        """Remove it. False if it turned out to stay, with a warning."""


class Removable(Part):
    """A part that goes with the cluster, unless somebody else uses it. A subclass brings `delete`, which raises CloudError."""

    # Why one that seems to be free may be in use for a while.
    held = ""

    def delete(self):
        raise NotImplementedError

    def in_use(self, error):
        """Whether an error of `delete` is about something that uses it."""
        return False

    def why_in_use(self, error):
        """What uses it, as a sentence."""
        return f"{error.text}. {self.held}".rstrip()

    def is_used(self, machines):
        """Warn and return True, if there are any machines."""
        if machines:
            self.warnings.append(f"Keeping {self.label}: still in use by {', '.join(sorted(map(str, machines)))}.")
        return bool(machines)

    def remove(self):
        try:
            self.delete()
        except CloudError as error:
            if not self.in_use(error):
                raise
            self.warnings.append(f"Keeping {self.label}: {self.why_in_use(error)}")
            return False
        return True


class Provider:
    """One cloud, as one run of the module uses it.

    `client` is a client.Client. `parts` are made by `prepare`, in the order in which they are needed.
    `tags_with_deployment` says that a deployment carries the tags; else they are given right after it.
    """

    tags_with_deployment = False
    # What else than another try helps a machine that has never started.
    unstarted_advice = ""

    def __init__(self, module, on_progress):
        """`on_progress` is for client.wait."""
        self.params = module.params
        self.module = module
        self.on_progress = on_progress
        self.parts = []
        self.warnings = []
        # More values for the module to return.
        self.result = {}

    def missing(self, wish):
        """Names of what a wish for one machine lacks (zone, offering, …), before the cloud is asked."""
        return [name for name in ("zone", "offering", "template") if not wish.get(name)]

    def prepare(self):
        """Look up what the options name (project, key pair, groups), and make `parts`."""

    def look_up(self, what, ask):
        """What `ask()` returns. If it is refused while machines are to go, they go all the same: None, and a warning."""
        try:
            return ask()
        except CloudError as error:
            if self.params["state"] == "present" or not error.refused:
                raise
            self.warnings.append(f"{what} may have been left behind in the cloud. {error}")
            return None

    def resolve(self, wishes):
        """The wishes, a list of dicts, as a list of Wanted. Raises errors.Problems with all that is wrong at once."""
        raise NotImplementedError

    def obstacles(self, steps, machines):
        """What else stands in the way of the steps of a plan, as texts. `machines` are those that there are."""
        return []

    def machines(self):
        """All machines that the key can see, as a list of Machine. Raises CloudError if the list is not whole."""
        raise NotImplementedError

    def deploy(self, wanted):
        """Start the deployment of a Wanted; a client.Job whose `resource` is the machine's id, where it is told."""
        raise NotImplementedError

    def find_unstarted(self, stopped: list[Machine]) -> set[str]:
        """Return the ids of those machines that provably never ran."""
        return set()

    def start_first(self, machine: Machine, wanted: Wanted) -> Job:
        """Give a machine of `find_unstarted` the wanted offering, and start it."""
        raise NotImplementedError

    def start(self, machine):
        """Start a machine that is stopped; a Job."""
        raise NotImplementedError

    def destroy(self, machine):
        """Destroy a machine with its disk; a Job."""
        raise NotImplementedError

    def look_for_remains(self, going: list[Machine], whole: bool) -> None:
        """Called before the machines `going` are destroyed, and in check mode. `whole`: all of the cluster goes."""

    def warn_of_remains(self) -> None:
        """At the end of a run, append to `warnings` what stays of destroyed machines."""

    def tag(self, machine_id, remove, add):
        """Change tags of a machine, both maps; a list of Jobs. Tags that are in neither stay."""
        raise NotImplementedError

    def more(self, machine):
        """More of a machine to report, a dict."""
        return {}

    def alive(self):
        """Ask something small. Raises CloudError if the cloud has stopped answering."""
        raise NotImplementedError
