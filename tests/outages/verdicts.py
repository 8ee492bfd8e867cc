# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the first lines of `status` as an operator does, and compares them with the faults."""

from __future__ import annotations

import itertools
import re
from dataclasses import dataclass

from outages.cluster import Failed, Outcome
from outages.faults import CutOff, Fault, PowerCut

HEAD = re.compile(
    r"^(?:\S+ (?:is|was) (?P<word>healthy|unhealthy:|checked only in part:)|The daemons of \S+ serve, but .*:)$\n?"
    r"(?P<lines>(?:[- ] .*\n)*)(?:What to do:\n(?P<advice>(?:[- ] .*\n)*))?",
    re.MULTILINE,
)
# A refusal may name a cause in other words than `status`.
SYNONYMS = {
    "disk is full": "no space left|has only [0-9]+ mib free",
    "is stopped": "is down",
    "cut off from": "cannot reach",
    "does not answer": "timed out",
    "is not installed": "not deployed",
    "unreachable": "does not answer .*start the machine|failed to connect to the host",
}
# The steps that `status` leaves to the operator, and what the operator types. All values come from the printed words.
MANUAL_STEPS = {
    r"^- (?P<machine>\w+): .*run `(?P<command>chown [^`]+)`": "{command}",
    r"^- (?P<machine>\w+): .*\(pid (?P<pid>\d+),.*stop that process": "kill {pid}",
    r"^- (?P<machine>\w+): .*containing (?P<path>\S+) .*remount it with exec": "mount -o remount,bind,exec {path}",
}


@dataclass(frozen=True)
class ManualStep:
    machine: str
    script: str


@dataclass(frozen=True)
class Verdict:
    healthy: bool  # whether the daemons serve, which the exit code says
    problems: list[str]
    commands: list[str]
    manual_steps: list[ManualStep]
    is_settled: bool  # whether site has nothing left to do
    warns_of_files: bool = False  # whether a member serves, but has a damaged file
    symptoms: tuple[str, ...] = ()  # of the work, while the daemons serve


def read_manual_steps(said: str) -> list[ManualStep]:
    steps = []
    for pattern, script in MANUAL_STEPS.items():
        for found in re.finditer(pattern, said, re.MULTILINE):
            steps.append(ManualStep(found["machine"], script.format_map(found.groupdict())))
    return steps


def read_verdict(outcome: Outcome) -> Verdict:
    if not (head := HEAD.search(outcome.said)):
        raise Failed(f"status gave no verdict: {outcome.said[-600:]}")
    healthy = head["word"] in ("healthy", None)
    if healthy != (outcome.status == 0):
        raise Failed(f"status says `{head[0].splitlines()[0]}` and ends with {outcome.status}")
    lines, commands = (
        re.findall(r"^- (.*)", head["lines"], re.MULTILINE),
        re.findall(r"Run: (.*)", head["advice"] or ""),
    )
    problems, symptoms = ([], tuple(lines)) if healthy else (lines, ())
    is_settled, warns_of_files = "site would make no changes" in outcome.said, " serves, but " in outcome.said
    return Verdict(healthy, problems, commands, read_manual_steps(head[0]), is_settled, warns_of_files, symptoms)


def find_hidden_outage(verdict: Verdict, balancers: set[str]) -> str:
    """balancers: those at which the route has failed, before and after status."""
    named = {line.partition(": ")[0] for line in verdict.symptoms}
    hidden = sorted(balancers - named) if verdict.healthy else []
    return f"status does not say that the route fails on {hidden}" if hidden else ""


def find_wrong_blame(verdict: Verdict, faults: list[Fault], machines: list[str]) -> str:
    """Each machine with a lasting fault needs one line with its cause, and a machine without a fault must have none."""
    wrong = []
    # With the third machine off, nobody can tell which of the other two is isolated.
    undecidable = {CutOff, PowerCut} <= {type(fault) for fault in faults}
    for machine in machines:
        own = [fault for fault in faults if machine in fault.list_machines()]
        causes = [cause for fault in own for cause in fault.causes] + list(CutOff.causes if undecidable else ())
        lines = [line for line in verdict.problems if line.startswith(f"{machine}: ")]
        if len(lines) > 1:
            wrong.append(f"gives {len(lines)} causes for {machine}")
        elif lines and not any(cause in lines[0] for cause in causes):
            wrong.append(f"says `{lines[0]}` instead of {causes or 'nothing'}")
        elif not lines and any(fault.lasts for fault in own):
            wrong.append(f"does not name {machine} with {causes}")
    first = verdict.problems[0] if verdict.problems else "nothing"
    if not verdict.healthy and first.partition(": ")[0] not in machines:
        wrong.append(f"begins with `{first}` ({len(verdict.problems)} lines)")
    return f"status {'; '.join(wrong)}" if wrong else ""


def names_cause(outcome: Outcome, faults: list[Fault]) -> bool:
    """Tell whether a run that stopped has named a machine at fault and its cause, in one line."""
    for said, fault in itertools.product(outcome.said.lower().splitlines(), faults):
        has_cause = any(cause in said or re.search(SYNONYMS.get(cause, cause), said) for cause in fault.causes)
        if has_cause and any(machine.lower() in said for machine in fault.list_machines()):
            return True
    return False
