# SPDX-License-Identifier: GPL-3.0-or-later
"""Prepare Redis for this version. Each step is safe to repeat, and the former version keeps working."""

from __future__ import annotations

from app import STYLE, STYLE_DIGEST, store

store.setnx("orders", 0)
store.hset("styles", STYLE_DIGEST, STYLE)
