# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A wish for machines: what is wrong with it is collected, and told at once."""

from __future__ import annotations

import base64
import gzip
import re

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import (
    DESCRIBED,
    CloudError,
    Problems,
    find_one,
)
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.hosts import roles_of
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS

HOST_NAME = re.compile(r"[A-Za-z]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?")
CLUSTER_NAME = re.compile(r"[A-Za-z0-9]([A-Za-z0-9-]{0,40}[A-Za-z0-9])?")
CLUSTER_TAG, ROLE_TAG = "aurora_cluster", "aurora_role"
RESERVED_GROUPS = ("all", "ungrouped")


def cluster_mark(cluster):
    """The name that things of a cluster have in a cloud where the name of the cluster alone says too little."""
    return f"aurora-cluster-{cluster}"


def wish_problems(params, missing):
    """Problems that show without asking the cloud, as texts. `missing(wish)` names what a wish for a machine lacks."""
    problems = []
    if not CLUSTER_NAME.fullmatch(params["cluster"]):
        problems.append(
            f"cluster: {params['cluster']!r} is not a valid name. Use up to 42 letters, digits and hyphens, with no leading or trailing hyphen"
        )
    if params["state"] != "present":
        return problems
    if not params["machines"]:
        problems.append("machines: the list is empty. To destroy all machines, set `state: absent`")
    for wish in params["machines"] or []:
        if lacks := missing(wish):
            problems.append(f"{wish['name']}: missing {', '.join(lacks)}. Specify a name or ID")
        if not isinstance(wish["user_data"], (str, type(None))):
            problems.append(
                f"{wish['name']}: user_data must be a string. Use a YAML block scalar (`user_data: |`) with `#cloud-config` as the first line"
            )
    groups = {group for wish in params["machines"] or [] for group in wish["groups"]}
    for group in params["spread"]:
        if group not in groups and group not in COMPONENTS:
            problems.append(f"spread: no machine is in the group {group}. Correct the name, or remove it")
    for part in ("security_group", "public_access"):
        if params.get(part) and not params[part]["admin_cidrs"]:
            problems.append(
                f"{part}: admin_cidrs is empty, so the machines would be unreachable. List the networks you connect "
                "from, such as 203.0.113.7/32"
            )
    return problems


def encoded_user_data(text, limit):
    """User data as APIs take it, compressed where it would be longer than `limit` otherwise, which cloud-init understands."""
    # cloud-init knows what it is given by its first characters, and a byte-order mark is none of them.
    plain = text.lstrip("\ufeff").encode()
    encoded = base64.b64encode(plain)
    return (encoded if len(encoded) <= limit else base64.b64encode(gzip.compress(plain, mtime=0))).decode()


class Lookup:
    """Looks names up and collects what it does not find, as problems of machines.

    A subclass may say what the cloud takes as tags: `role_value` and `tag_problem`.
    """

    def __init__(self):
        self.problems = []

    def problem(self, machine, text):
        """Remember a problem; machines that share one are named together."""
        for entry in self.problems:
            if entry[1] == text:
                entry[0].append(machine)
                return
        self.problems.append(([machine], text))

    def find(self, machine, kind, wanted, rows, described=DESCRIBED):
        """The row that `wanted` names, or None. That nothing is named is told before."""
        if not wanted:
            return None
        try:
            return find_one(kind, wanted, rows, described=described)
        except CloudError as error:
            self.problem(machine, str(error))
            return None

    def names(self, wishes):
        """Check the names of all machines."""
        names = [wish["name"] for wish in wishes]
        # To a network, capitals are small letters.
        same = [name.lower() for name in names]
        for name in sorted({name for name in names if same.count(name.lower()) > 1}):
            self.problem(name, "duplicate name: machine names must be unique")
        for name in names:
            if not HOST_NAME.fullmatch(name):
                self.problem(
                    name,
                    "invalid machine name. Use up to 63 letters, digits and hyphens, starting with a letter and not ending with a hyphen",
                )

    def tags(self, wish, cluster):
        """The tags of a machine: those of the wish, its groups and its cluster."""
        if ROLE_TAG in wish["tags"] or CLUSTER_TAG in wish["tags"]:
            self.problem(
                wish["name"],
                f"the tags {CLUSTER_TAG} and {ROLE_TAG} are set automatically from `cluster` and `groups`. Remove these two tags from `tags`",
            )
        for key, value in wish["tags"].items():
            if isinstance(value, (dict, list)) or value is None:
                self.problem(wish["name"], f"tag {key!r} must have a string value")
        tags = {str(key): str(value) for key, value in wish["tags"].items()}
        if wish["groups"]:
            tags[ROLE_TAG] = self.role_value(wish["groups"])
        for word in roles_of(",".join(wish["groups"]), RESERVED_GROUPS)[1]:
            self.problem(wish["name"], f"groups: {word!r} is not a valid inventory group name. Use a different name")
        tags[CLUSTER_TAG] = cluster
        for key, value in tags.items():
            if problem := self.tag_problem(key, value):
                about = {CLUSTER_TAG: "cluster", ROLE_TAG: "groups"}.get(key, f"tag {key!r}")
                self.problem(wish["name"], f"{about}: {problem}")
        return tags

    def role_value(self, groups):
        """The tag that says in which groups a machine is."""
        return ",".join(groups)

    def tag_problem(self, key, value):
        """Why the cloud would refuse a tag, and what to do; nothing if it takes it."""
        return ""

    def describe(self, remark=""):
        return [f"{', '.join(machines)}{remark}: {text}" for machines, text in self.problems]

    def check(self):
        if self.problems:
            raise Problems(self.describe())
