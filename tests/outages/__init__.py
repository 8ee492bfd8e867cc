# SPDX-License-Identifier: GPL-3.0-or-later
"""Rounds of faults and operations on a running cluster. docs/maintaining.md says how to run them."""
