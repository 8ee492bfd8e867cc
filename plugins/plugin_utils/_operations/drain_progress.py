# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How long a drain may take, and what the terminal shows while it runs. All times are seconds since the drain began."""

from __future__ import annotations

from dataclasses import dataclass, field

from ansible.utils.display import Display
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.output import show_progress


@dataclass
class Deadline:
    """SLA policies may hold a drain back for `timeout` seconds. After that, the tasks have `timeout` seconds to leave."""

    timeout: int
    held_until: float = 0.0  # when the policies last held the drain back
    overdue: bool = False  # whether the next step goes on against the policies
    overridden: list[str] = field(default_factory=list)  # the policies that a step has gone against

    def note_held(self, held: list[str], waited: float) -> None:
        """Note the policies that have held a step back."""
        if not held or self.overridden:
            return
        self.held_until = waited
        if self.overdue:
            self.overridden = held
            Display().warning(
                f"SLA policies delayed the drain for more than {self.timeout} s, so it goes on against them: {'; '.join(held)}. "
                "To stop instead, set mesos_slave_drain_strict_sla: true."
            )
        self.overdue = waited > self.timeout

    def has_passed(self, waited: float) -> bool:
        return waited > self.held_until + self.timeout


class Progress:
    """Shows a line whenever there is something new to say."""

    def __init__(self) -> None:
        self.last = ""

    def show_no_leader(self, reason: str, waited: float, limit: int) -> None:
        if reason != self.last:
            show_progress(f"{waited:4.0f} s: {reason}. Retrying for up to {limit} s")
        self.last = reason

    def show_tasks(self, left: dict[str, list[str]], held: list[str], waited: float, deadline: Deadline) -> None:
        if not left:
            return
        text, limit = in_words(left), round(deadline.held_until) + deadline.timeout
        if held and not deadline.overdue:
            text, limit = f"{text}. Waiting for the SLA policy of {'; '.join(held)}", deadline.timeout
        if text != self.last:
            show_progress(f"{waited:4.0f} s of {limit} s: {text}")
        self.last = text


def describe_timeout(timeout: int, left: dict[str, list[str]]) -> str:
    return (
        f"Timed out after {timeout} s waiting for the drain to finish. {in_words(left)}. The drain is still in progress: "
        "run the same command again to keep waiting, or cancel it with aurora.cluster.undrain."
    )


def in_words(left: dict[str, list[str]]) -> str:
    """Return 'agent1: 2 tasks left (www-data/prod/hello, www-data/prod/web)'."""
    said = []
    for agent, tasks in sorted(left.items()):
        names = ", ".join(sorted({*tasks})[:5]) + (", …" if len({*tasks}) > 5 else "")
        said.append(
            f"{agent}: {len(tasks)} task{'s'[: len(tasks) != 1]} left ({names})"
            if tasks
            else f"{agent}: waiting for Mesos to confirm the drain"
        )
    return "; ".join(said)
