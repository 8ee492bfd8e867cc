# SPDX-License-Identifier: GPL-3.0-or-later
"""make long-ci: the project of examples/project, driven by its own workflow on real machines."""
