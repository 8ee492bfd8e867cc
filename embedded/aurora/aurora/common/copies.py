# SPDX-License-Identifier: GPL-3.0-or-later
"""What client and executor both know about a copy of `aurora job run`."""

PROCESS = "aurora-run"  # it runs the user's command, and its output is the result
