# SPDX-License-Identifier: GPL-3.0-or-later
"""Roles and playbooks hold no programs. What loops or computes is a filter in Python, or a template."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import jinja2
import pytest
import yaml

ROOT = Path(__file__).parents[3]
LONGEST = 160
MOST_LONG_ONES = 10
CONDITIONS = ("when", "failed_when", "changed_when", "until", "that")
JINJA = jinja2.Environment()  # noqa: S701 nothing is rendered


def list_expressions(data: object, key: object = None) -> Iterator[str]:
    """Yield each {{ … }}, {% … %} and condition, on one line."""
    if isinstance(data, dict):
        for name, value in data.items():
            yield from list_expressions(value, name)
    elif isinstance(data, list):
        for value in data:
            yield from list_expressions(value, key)
    elif isinstance(data, str):
        expression = ""
        for _line, kind, token in JINJA.lex(f"{{{{ {data} }}}}" if key in CONDITIONS and "{{" not in data else data):
            expression = token if kind.endswith("_begin") else expression + token
            if kind in ("variable_end", "block_end"):
                yield " ".join(expression.split())


@pytest.fixture(scope="module")
def expressions():
    paths = [*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/[!fm]*/**/*.yml")]  # without files and meta
    return [
        (str(path.relative_to(ROOT)), expression)
        for path in sorted(paths)
        for expression in list_expressions(yaml.load(path.read_text(encoding="utf-8"), yaml.CSafeLoader))
    ]


def test_few_expressions_are_long(expressions):
    long_ones = [f"{path}: {expression}" for path, expression in expressions if len(expression) > LONGEST]
    assert len(long_ones) <= MOST_LONG_ONES, "\n".join(long_ones)


def test_no_value_is_built_by_assignments(expressions):
    assert [(path, text) for path, text in expressions if text.lstrip("{%-+ ").startswith("set ")] == []


def test_an_expression_is_counted_whole():
    task = {"when": ["a or b"], "vars": {"c": "x {{ {'d': {'e': 1}}\n  | f }} {% if g %}"}}
    assert list(list_expressions(task)) == ["{{ a or b }}", "{{ {'d': {'e': 1}} | f }}", "{% if g %}"]
