# SPDX-License-Identifier: GPL-3.0-or-later
"""Aurora's programs of aurora.cluster: a room for each, one for what they share, and one for the protocol."""

VERSION = "0.22.0+embedded22"
