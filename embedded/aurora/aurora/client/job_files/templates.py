# SPDX-License-Identifier: GPL-3.0-or-later
"""A limit for what the templates of one string expand to. pystachio has none, so templates that double themselves fill the memory."""

from typing import Any

from pystachio.parsing import MustacheParser

LARGEST_TASK = 4 * 2**20  # bytes that the executor accepts
join_parts = MustacheParser.join


class ExpansionError(Exception):
    """No ValueError, which pystachio would take for a value of another type."""


def join_within_limit(parts: list[Any], *scopes: Any, found_refs: dict[Any, Any]) -> tuple[str, list[Any]]:
    """Join one part after another, because a single round can multiply the size."""
    texts, unbound, size = [], [], 0
    for part in parts:
        if isinstance(part, str):
            texts.append(part)
            size += len(part)
            continue
        text, missing = join_parts([part], *scopes, found_refs=found_refs)
        texts.append(text)
        unbound += missing
        size += len(text)
        if size > LARGEST_TASK:
            limit = f"{LARGEST_TASK // 2**20} MB, the limit for one task"
            raise ExpansionError(f"{part} expands a string beyond {limit}. Look for templates that repeat each other")
    return "".join(texts), unbound


def limit_expansion() -> None:
    MustacheParser.join = staticmethod(join_within_limit)
