# SPDX-License-Identifier: GPL-3.0-or-later
"""The parts of tools/takeover.py. story.py has the order of the steps."""
