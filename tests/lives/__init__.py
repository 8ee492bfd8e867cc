# SPDX-License-Identifier: GPL-3.0-or-later
"""Seeded lives of a machine: events that operators meet, each followed by a reboot without a run (docs/maintaining.md)."""
