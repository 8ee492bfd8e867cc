# SPDX-License-Identifier: GPL-3.0-or-later
"""The programs behind the playbook `jobs`: read many job files, plan the changes, and apply them."""
