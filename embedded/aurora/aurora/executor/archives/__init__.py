# SPDX-License-Identifier: GPL-3.0-or-later
"""An archive at a URL: downloaded, kept and unpacked by a process of the task's user."""
