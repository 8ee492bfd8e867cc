# SPDX-License-Identifier: GPL-3.0-or-later
"""At which commit each round has passed, for tools/release.sh. All rounds take too long for one run."""

from __future__ import annotations

from pathlib import Path

from outages.draw import ROUNDS, Story, take_story


def record_round(directory: Path, story: Story, commit: str) -> None:
    """Write the commit at which the round has passed. Without a commit, remove the round's record."""
    if story.seed not in ROUNDS or story != take_story(story.seed):
        return  # the whole test lacks this round
    record = directory / str(story.seed)
    if commit:
        directory.mkdir(parents=True, exist_ok=True)
        record.write_text(f"{commit}\n")
    else:
        record.unlink(missing_ok=True)
