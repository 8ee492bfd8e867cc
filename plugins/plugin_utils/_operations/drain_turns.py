# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Drain the agents of one batch in turn, so that a route with all its instances in the batch stays available."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Any

Answer = dict[str, Any]  # what a module returned
ReachState = Callable[[str, list[str]], Answer]  # takes a state of the module agent_maintenance, and agents


def drain_in_turn(agents: list[str], reach_state: ReachState, wait_for_routes: Callable[[str], Answer]) -> Answer:
    """Return the same keys as a drain of all agents together."""
    began = time.monotonic()
    checked = reach_state("checked", agents)
    if checked.get("failed"):
        return checked
    waiting = list(checked["open"])  # an agent that somebody else has closed is never reopened
    answers = [reach_state("closed", waiting)]
    unknown = []
    for agent in agents:
        if answers[-1].get("failed"):
            break
        answers.append(wait_for_routes(agent))
        if answers[-1].get("failed"):
            break
        drained = reach_state("drained", [agent])
        answers.append(drained)
        unknown += drained.get("unknown", [])
        if drained["changed"] and agent in waiting:
            waiting.remove(agent)
    result = {**combine_answers(answers), "unknown": unknown, "waited": round(time.monotonic() - began, 1)}
    if result.get("failed") and waiting:
        result["msg"] = f"{result['msg'].rstrip('.')}. {reopen_agents(agents, waiting, reach_state)}"
    return result


def combine_answers(answers: list[Answer]) -> Answer:
    result = {**answers[-1], "changed": any(answer.get("changed") for answer in answers)}
    for key in ("overridden", "warnings"):
        if entries := [entry for answer in answers for entry in answer.get(key, [])]:
            result[key] = entries
    return result


def reopen_agents(batch: list[str], waiting: list[str], reach_state: ReachState) -> str:
    """Reopen the agents that wait for their turn. Return sentences about the state of the batch."""
    names = ", ".join(agent for agent in batch if agent in waiting)
    answer = reach_state("open", waiting)
    if answer.get("failed"):
        return f"Cannot reopen {names} ({answer['msg']}). Run the same command again, or aurora.cluster.undrain."
    words = f"Not drained, and open to tasks again: {names}."
    if closed := [agent for agent in batch if agent not in waiting]:
        words += f" Still closed: {', '.join(closed)}. aurora.cluster.undrain reopens an agent."
    return words
