# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the secrets among the values that job files get, and hide them in plans and messages."""

from __future__ import annotations

import base64
import contextlib
import functools
import itertools
import json
import os
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any
from urllib.parse import quote, quote_plus

from ansible.errors import AnsibleError
from ansible.parsing.vault import VaultHelper, is_encrypted_file
from ansible_collections.aurora.cluster.plugins.module_utils._generated_passwords import identify_generated
from ansible_collections.aurora.cluster.plugins.module_utils._logins import remove_logins
from ansible_collections.aurora.cluster.plugins.module_utils._look.masked import HIDDEN, SECRET, is_secret
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import (
    find_origin,
    require_origins,
)

TEXTS = ("notes", "away")
ERRORS = ("errors", "msg", "why", "said", "module_stdout", "module_stderr")  # these can quote a job file or a task
SHORT = 6  # a shorter secret is hidden only as a whole word
PIECE = 8  # so many characters in a row count as a piece of a secret; fewer are often an ordinary word
WORD = re.compile(r"""(?:\\?["'])?[^\s"'\\]+""")
FREE_TEXT = re.compile(r'(?m)^(. *"(?:cmdline|shell_command|endpoint|value)": )(".*?)(,?)$')  # in differences
LETTERS = re.compile(r"[^\W_]+")
OURS = "aurora-executor-unpack"  # the command that Unpack writes
UNKNOWN = "(hidden)"


@functools.cache
def _is_vault_file(path: str) -> bool:
    with contextlib.suppress(OSError), open(path, "rb") as stream:
        return bool(is_encrypted_file(stream))
    return False


def _is_from_vault(value: Any) -> bool:
    origin = find_origin(value)
    inline = VaultHelper.get_ciphertext(value, with_tags=False) is not None
    return inline or bool(origin and origin.path and _is_vault_file(origin.path))


def _list_vault_texts(
    raw: Any, variables: Mapping[str, Any], seen: set[str], key: str = ""
) -> Iterator[tuple[str, str]]:
    """Yield (key, text) for what an untemplated value takes from a vault. key is set if a filter may change the text of that entry."""
    if isinstance(raw, Mapping):
        for name, item in raw.items():
            filtered = isinstance(item, str) and "{{" in item and "|" in item
            yield from _list_vault_texts(item, variables, seen, str(name) if filtered else key)
    elif isinstance(raw, (list, tuple)):
        for item in raw:
            yield from _list_vault_texts(item, variables, seen, key)
    elif raw is not None:
        if _is_from_vault(raw):
            with contextlib.suppress(AnsibleError):  # a vault without a password is not in use
                yield key, str(raw)
        if isinstance(raw, str) and ("{{" in raw or "{%" in raw):
            for name in {*re.findall(r"\w+", raw)} - seen - {"hostvars", "vars", "groups"}:
                if name in variables:
                    yield from _list_vault_texts(variables[name], variables, seen | {name}, key)


def find_secrets(given: list[dict[str, str]], written: list[Any], task_vars: Mapping[str, Any]) -> set[str]:
    """Return the given values that come from a vault or look like secrets. written is the task as the user wrote it."""
    if any(given):
        require_origins("tell which values for job files come from a vault, and would show them in the plan")
    hostvars, sources = task_vars["hostvars"], [task_vars]
    for name in ("jobs_bind", "jobs_environment"):  # the inventory may set them for other machines only
        if name not in task_vars and any(given):
            sources += [raw for raw in map(hostvars.raw_get, task_vars["groups"]["all"]) if name in raw][:1]
    vault = {found for variables in sources for found in _list_vault_texts(written, variables, set())}
    secrets = set()
    for name, value in (pair for values in given for pair in values.items()):
        parts = {text for _key, text in vault if text and (text == value or (len(text) >= SHORT and text in value))}
        whole = any(key == name or (name in text and value in text) for key, text in vault)  # NAME=VALUE in a vault
        secrets |= {value, *parts} if parts or whole or is_secret(name, value) else set()
    return {secret.strip() for secret in secrets} - {""}


def _list_encodings(value: str) -> Iterator[str]:
    """Yield a value in hexadecimal, and the letters that it has in base64 at any place of a longer text, such as a login."""
    data = os.fsencode(value)
    yield from (data.hex(), data.hex().upper())
    for before in range(3):
        first, last = (before * 4 + 2) // 3, (before + len(data)) * 4 // 3  # the others share bits with its neighbours
        for encode in (base64.b64encode, base64.urlsafe_b64encode):
            yield encode(bytes(before) + data)[first:last].decode()


def _list_pieces(text: str) -> list[str]:
    return [text[start : start + PIECE] for start in range(len(text) - PIECE + 1)]


class Secrets:
    def __init__(self, values: set[str]) -> None:
        encoded = {form for value in values if len(value) >= SHORT for form in _list_encodings(value)}
        values = values | {
            line.strip() for value in values for line in value.splitlines() if len(line.strip()) >= SHORT
        }
        # As job files put a value into an address or a command line.
        values |= {
            changed
            for value in values
            for changed in (quote(value), quote(value, safe=""), quote_plus(value), value.replace("'", "'\"'\"'"))
        }
        forms = {form for value in values for form in (value, json.dumps(value)[1:-1], repr(value)[1:-1])}
        patterns = [
            re.escape(form) if len(form) >= SHORT else rf"(?<![^\W_]){re.escape(form)}(?![^\W_])"
            for form in sorted(forms | encoded, key=len, reverse=True)
        ]
        # Encoders break long lines, and a job file may encode only a piece. Indentation is no secret.
        lines = {line for form in forms | encoded for line in re.split(r"\s\s+|\n", form)}
        self.pieces = {piece for line in lines for piece in _list_pieces(line)}
        self.pattern, self.has_values = re.compile("|".join(patterns) or "(?!)"), bool(values)

    def hide(self, text: str) -> str:
        return self.pattern.sub(HIDDEN, text)

    def hide_with_pieces(self, text: str) -> str:
        """Also hide what a job file or a task has cut out of a secret, such as the password in a database's address."""
        text, covered = self.hide(text), set[int]()
        for start, piece in enumerate(_list_pieces(text)):
            if piece in self.pieces:
                covered.update(range(start, start + PIECE))
        shown = ""
        for is_covered, places in itertools.groupby(range(len(text)), covered.__contains__):
            shown += HIDDEN if is_covered else "".join(text[place] for place in places)
        return shown

    def hide_in_change(self, change: str) -> str:
        """Hide secrets in differences. An old line may have a secret's former value, which only the scheduler knows."""
        lines, shown = change.split("\n"), []
        new = [(_name_field(line), {*self.pattern.findall(line)}) for line in lines if line.startswith("+")]
        for line in lines:
            field, has = _name_field(line), {*self.pattern.findall(line)}
            if line.startswith("-") and any(other == field and found - has for other, found in new):
                indent = line[: len(line) - len(line[1:].lstrip())]
                shown.append(f"{indent}{field}{HIDDEN}")
            else:
                shown.append(_hide_assignments(self.hide(line)))
        return "\n".join(shown)

    def hide_unknown_words(self, rows: list[dict[str, Any]], sources: Iterable[str]) -> None:
        """Keep only the words of commands that the sources have, wherever secrets are in play.

        Any other word may be a secret that a job file has encoded or cut up, or that only the old version had.
        """
        rows = [row for row in rows if row["change"] and (self.has_values or _had_secret(row["change"]))]
        known = {*LETTERS.findall(f"{OURS} {HIDDEN}"), *map(str, range(1000))}
        for text in sources if rows else ():
            known.update(LETTERS.findall(text))

        def hide_word(word: re.Match[str]) -> str:
            return word[0] if known.issuperset(LETTERS.findall(word[0])) else UNKNOWN

        def hide_text(line: re.Match[str]) -> str:
            try:
                text = json.loads(line[2])
            except ValueError:  # a secret has taken a part of an escape with it
                text = UNKNOWN
            return line[1] + json.dumps(re.sub(r"""[^\s"'=]+""", hide_word, text)) + line[3]

        for row in rows:
            row["change"] = FREE_TEXT.sub(hide_text, row["change"])

    def hide_in_answer(self, value: Any, name: str = "") -> Any:
        """Return an answer of the module with secrets hidden in its texts. Keys, states and paths stay as they are."""
        if isinstance(value, dict):
            return {key: self.hide_in_answer(item, key) for key, item in value.items()}
        if value and isinstance(value, list) and name == "lines":
            return self.hide_with_pieces("\n".join(value)).split("\n")
        if isinstance(value, list):
            return [self.hide_in_answer(item, name) for item in value]
        if isinstance(value, str) and name == "change":
            return self.hide_in_change(value)
        if isinstance(value, str) and name in ERRORS:
            return self.hide_with_pieces(value)
        return self.hide(value) if isinstance(value, str) and name in TEXTS else value


def _had_secret(change: str) -> bool:
    """Return whether a generated password shows, or the new version reads more of the role's secrets, which the old one may have had in a command."""
    signs = [line[0] for line in change.split("\n") for _use in range(line.count("AURORA_SECRETS"))]
    return signs.count("+") > signs.count("-") or bool(identify_generated(change))


def _name_field(line: str) -> str:
    """Return `"cmdline": ` for a line of differences, or an empty string for an item of a list."""
    found = re.match(r'.\s*("[^"]*": )', line)
    return found[1] if found else ""


def _hide_assignments(line: str) -> str:
    """Hide the value in TOKEN=VALUE and the login of a URL, also if this run was not given them."""
    for found in reversed([*SECRET.finditer(line)]):
        value = WORD.match(line, found.end()) if found[0].endswith("=") else None
        if value and is_secret(found[0][:-1], value[0]):
            line = f"{line[: value.start()]}{HIDDEN}{line[value.end() :]}"
    return remove_logins(line, f"{HIDDEN}@")
