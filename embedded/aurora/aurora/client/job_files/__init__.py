# SPDX-License-Identifier: GPL-3.0-or-later
"""Read `.aurora` files, and convert their jobs to the scheduler's format."""
