# SPDX-License-Identifier: GPL-3.0-or-later
"""Help with typing a command: Bash completion from a program's own parser, and suggestions for a misspelt word."""

import argparse
import difflib
import re
import shlex
import sys
from collections.abc import Callable, Iterable

Values = Callable[[argparse.Action, str], Iterable[str] | None]
ASK = "--complete-line"  # the script's request, which users do not type
# Also for the Bash 3 of macOS, which has neither mapfile nor compopt.
SCRIPT = """\
_aurora_complete() {
    local found word
    COMPREPLY=()
    found=$("${1/#\\~/$HOME}" --complete-line "${COMP_LINE:0:COMP_POINT}" 2>/dev/null) || return 0
    compopt +o default 2>/dev/null
    while IFS= read -r word; do
        case $word in "") ;; */) COMPREPLY+=("$word") ;; *) COMPREPLY+=("$word ") ;; esac
    done <<<"$found"
}
complete -o default -o nospace -F _aurora_complete aurora aurora-admin aurora_admin thermos"""


def suggest(word: str, known: Iterable[str]) -> str:
    """Return the end of a message about an unknown word. A known name may have two words, and the last one counts too."""
    names = [*known]
    found = [name for name in names if name.endswith(f" {word}")] or difflib.get_close_matches(word, names, 1, 0.65)
    return f"; did you mean {' or '.join(found)}?" if found else ""


def list_candidates(parser: argparse.ArgumentParser, words: list[str], values: Values) -> Iterable[str] | None:
    """Return what may stand in place of the last word, or None for the names of files."""
    options = {name: action for action in parser._actions for name in action.option_strings}
    places = [action for action in parser._actions if not action.option_strings]
    waiting = None  # the option whose value comes next
    for index, word in enumerate(words[:-1]):
        if waiting:
            waiting = None
        elif word.startswith("-"):
            waiting = options[word] if word in options and options[word].nargs != 0 else None
        elif places and isinstance(below := places[0].choices, dict):
            return list_candidates(below[word], words[index + 1 :], values) if word in below else ()
        elif places and places[0].nargs != "+":
            del places[0]
    if not waiting and (words[-1].startswith("-") or not places):
        return (name for name in options if name.startswith("--"))
    action = waiting or places[0]
    return action.choices or values(action, words[-1])


def answer_bash(parser: argparse.ArgumentParser, values: Values = lambda _action, _word: None) -> None:
    """If the script has started this program, print the completions and exit."""
    if len(sys.argv) != 3 or sys.argv[1] != ASK:
        return
    try:
        *words, last = shlex.split(f"{sys.argv[2]}x")[1:]  # with x, an empty last word is a word too
    except ValueError:  # an open quote
        sys.exit(1)
    last = last[:-1]
    words += last.split("=", 1) if last.startswith("--") else [last]  # Bash replaces only what follows the =
    if (found := list_candidates(parser, words, values)) is None:
        sys.exit(1)
    # Bash inserts a candidate without quotes, and a server may have sent it.
    print(*sorted({w for w in found if w.startswith(words[-1]) and re.fullmatch(r"[\w./-]+", w)}), sep="\n")
    sys.exit(0)
