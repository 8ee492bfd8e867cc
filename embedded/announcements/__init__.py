# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the instances that executors announce in ZooKeeper. The roles copy this package beside the watcher and the exporter."""
