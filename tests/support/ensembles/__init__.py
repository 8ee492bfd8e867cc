# SPDX-License-Identifier: GPL-3.0-or-later
"""A model of small ensembles, against which the real plan and the real advice are checked."""
