# SPDX-License-Identifier: GPL-3.0-or-later
"""A resize may be cut off after any of its steps: the same command then completes it, and no member that lacks data ever begins without those that have it."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import resize, states
from test_resize import look


@dataclass
class Member:
    """One machine: which members its settings count ("" for no settings), whether it runs, how much of what was agreed on it has, and its unit."""

    counts: str = ""
    up: bool = False
    data: int = 0
    unit: bool = False


class Ensemble:
    """What playbooks/plays/remove_members.yml and the rollout do with a plan, step by step. A step ends with each `yield`."""

    def __init__(self, component: str, before: str, machines: str) -> None:
        self.component = component
        self.members = {name: Member(before, True, 1, True) if name in before else Member() for name in machines}

    def healthy(self) -> list[str]:
        """Return the members that serve: those of a majority by their own count, and who follows them."""
        up = [name for name, member in self.members.items() if member.up]
        serving = [name for name in up if len(up) >= resize.majority(len(self.members[name].counts))]
        return up if serving else []

    def plan(self, group: str, operation: str) -> list[dict]:
        looks = {}
        for name, member in self.members.items():
            seen = look(self.component, name, member.counts, group, name in self.healthy())
            seen["state"] = bool(member.data)
            unit, daemon = next(iter(seen["daemons"].items()))
            daemon["active"] = member.up
            seen["units"] = [unit] if member.unit else []
            if not member.up:
                seen["answer"] = None
            elif seen["answer"]["healthy"]:
                seen["answer"]["mode"] = "leader" if name == self.healthy()[0] else "follower"
            looks[name] = seen
        return states.plan({self.component: looks}, {self.component: list(group)}, operation)

    def run(self, group: str, operation: str = "resize") -> Iterator[None]:
        rows = self.plan(group, operation)
        assert [row.reason for row in rows if row.state == "refused"] == []

        def hosts(*turns: str) -> list[str]:
            return [row.host for row in rows if row.turn in turns]

        if stopping := hosts("leave", "still"):
            deployed = [name for name in stopping if self.members[name].counts]
            source = next(iter(self.healthy()), deployed[0])
            nobody_runs = not hosts("still") and not any(self.members[name].up for name in stopping)
            assert self.healthy() or len(deployed) == 1 or nobody_runs, "one member has to lead"
            for needs in [row.needs for row in rows if row.turn == "leave" and not nobody_runs and not hosts("still")]:
                there = [name for name in needs or group if name in self.healthy()]
                assert len(there) >= (len(needs) or resize.majority(len(group))), "those that stay do not serve"
            for name in stopping:
                self.members[name].up = False
            yield
            for name in hosts("still"):
                self.members[name].data = self.members[source].data
                yield
        yield from self.start(group, hosts("start", "still"))
        for name in [*hosts("roll"), *hosts("join")]:
            needs = {row.host: row.needs for row in rows}[name]
            others = [other for other in needs or group if other != name and other in self.healthy()]
            assert len(others) >= (len(needs) or resize.majority(len(group))), f"{name} is needed"
            yield from self.start(group, [name])
        for name in hosts("leave"):
            self.members[name].data = 0
            yield
            self.members[name].unit = False
            yield
            self.members[name] = Member()
            yield

    def start(self, group: str, names: list[str]) -> Iterator[None]:
        for name in names:
            self.members[name].counts = group
            self.members[name].unit = True
            yield
        for name in names:
            self.members[name].up = True
        if names:
            assert any(self.members[name].data for name in self.healthy()), "they begin without the data"
            yield
        self.agree()

    def agree(self) -> None:
        """Those who serve write something, and have it all then."""
        newest = max(member.data for member in self.members.values())
        if self.healthy():
            assert any(self.members[name].data == newest for name in self.healthy()), "what was agreed on is lost"
            for name in self.healthy():
                self.members[name].data = newest + 1


def again(ensemble: Ensemble, before: str, after: str) -> None:
    """Run the same command, and first do what it asks for if it is refused."""
    refused = " ".join(row.reason for row in ensemble.plan(after, "resize") if row.state == "refused")
    if refused:
        assert "epair the member with aurora.cluster.site, and run this again." in refused
        list(ensemble.run(before if "Revert the group change" in refused else after, ""))
    list(ensemble.run(after))


@pytest.mark.parametrize("component", states.ENSEMBLES)
@pytest.mark.parametrize(
    ("before", "after"),
    [
        *[("a", "abc"), ("abc", "abcde"), ("abcde", "abc"), ("abcde", "cde"), ("abc", "b")],
        *[("abc", "abd"), ("abcde", "abcfg"), ("abcdefg", "abcdh")],
    ],
)
@pytest.mark.parametrize("stopped", [False, True], ids=["", "and all are stopped"])
def test_what_was_cut_off_is_completed(component, before, after, stopped):
    machines = "".join(sorted({*before, *after}))
    steps = len(list(Ensemble(component, before, machines).run(after)))
    assert steps > 0
    for cut in range(steps):
        ensemble = Ensemble(component, before, machines)
        for _step in zip(range(cut + 1), ensemble.run(after), strict=False):
            pass
        for member in ensemble.members.values():
            member.up = member.up and not stopped
        again(ensemble, before, after)
        again(ensemble, before, after)  # clears up where the first one had to bring the members up
        assert [row for row in ensemble.plan(after, "resize") if row.state != "same"] == [], f"after step {cut + 1}"
        assert ensemble.healthy() == sorted(after)


@pytest.mark.parametrize("component", states.ENSEMBLES)
@pytest.mark.parametrize("up", [True, False])
def test_one_that_went_on_alone_is_the_one_that_has_the_data(component, up):
    """The others got their settings before the run was cut off, and then the group was put back for a while."""
    ensemble = Ensemble(component, "a", "abc")
    ensemble.members.update(a=Member("a", up, 7), b=Member("abc", False, 1), c=Member("abc", False, 1))
    again(ensemble, "a", "abc")
    assert ensemble.healthy() == ["a", "b", "c"]
    assert min(member.data for member in ensemble.members.values()) >= 7
