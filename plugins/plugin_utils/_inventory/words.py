# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which known word somebody may have meant."""

from __future__ import annotations

import difflib


def did_you_mean(word, known):
    """Return the question for the nearest of the known words, or nothing, to put behind an error."""
    close = difflib.get_close_matches(word, sorted(known), n=1)
    return f": did you mean {close[0]}?" if close else ""


def slips(one, other):
    """Return how many letters were left out, added, changed or swapped with their neighbour between two words.

    The optimal string alignment distance.
    """
    before, last, row = [], [], list(range(len(other) + 1))
    for i, letter in enumerate(one, start=1):
        before, last, row = last, row, [i]
        for j, wanted in enumerate(other, start=1):
            row.append(min(last[j] + 1, row[j - 1] + 1, last[j - 1] + (letter != wanted)))
            if i > 1 and j > 1 and letter == other[j - 2] and one[i - 2] == wanted:
                row[j] = min(row[j], before[j - 2] + 1)
    return row[-1]


def misspelt(word, known, prefix=""):
    """Return the known word that a word is but for a slip or two, or None; the prefix they share says nothing.

    Of a short word, one letter is a tenth of it or more, and another word is as likely as a slip.
    """
    rest = word[len(prefix) :]
    best = None
    for name in sorted(known):
        if not name.startswith(prefix):
            continue
        candidate = name[len(prefix) :]
        allowed = 1 if max(len(rest), len(candidate)) < 6 else 2
        # What differs at both ends is no slip, and comparing letters takes its time.
        near = abs(len(rest) - len(candidate)) <= allowed and (rest[:1] == candidate[:1] or rest[-1:] == candidate[-1:])
        if near and min(len(rest), len(candidate)) > 2:
            distance = slips(rest, candidate)
            if distance <= allowed and (best is None or distance < best[0]):
                best = (distance, name)
    return best[1] if best else None
