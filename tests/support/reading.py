# SPDX-License-Identifier: GPL-3.0-or-later
"""How tests read an inventory: by the plugin, with everything around it real: options, InventoryData and Templar."""

from __future__ import annotations

import yaml
from ansible import constants as C
from ansible.inventory.data import InventoryData
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.doc_fragments import constructed, inventory_cache
from ansible_collections.aurora.cluster.plugins.doc_fragments import clouds


def define(name, plugin, fragment):
    """Make a plugin's options known as the plugin loader would, composed of the documentation and its fragments."""
    options = {}
    for text in (
        constructed.ModuleDocFragment.DOCUMENTATION,
        inventory_cache.ModuleDocFragment.DOCUMENTATION,
        fragment.DOCUMENTATION,
        fragment.PLUGIN,
        clouds.ModuleDocFragment.INVENTORY,
        plugin.DOCUMENTATION,
    ):
        for option, meaning in yaml.safe_load(text)["options"].items():
            options.setdefault(option, {}).update(meaning)
    for option, meaning in options.items():
        meaning["name"] = option
    C.config.initialize_plugin_configuration_definitions("inventory", name, options)


class Recorder:
    """Takes the place of the display and keeps what a user would see."""

    def __init__(self):
        self.warnings, self.details = [], []

    def warning(self, text):
        self.warnings.append(text)

    def vv(self, text):
        self.details.append(text)

    vvv = vvvv = debug = vv


class Read:
    """An inventory that was read, and what it said."""

    def __init__(self, plugin, path, cache=True, before=None):
        plugin._load_name = plugin.ansible_name = plugin.NAME
        plugin._redirected_names = [plugin.NAME]
        self.shown = plugin.display = Recorder()
        self.inventory = InventoryData()
        if before:
            before(self.inventory)
        assert plugin.verify_file(str(path))
        plugin.parse(self.inventory, DataLoader(), str(path), cache)
        self.inventory.reconcile_inventory()
        # As the inventory manager does after each source.
        if hasattr(plugin, "_cache"):
            plugin.update_cache_if_changed()

    @property
    def warnings(self):
        return self.shown.warnings

    @property
    def names(self):
        return sorted(self.inventory.hosts)

    @property
    def groups(self):
        groups = self.inventory.get_groups_dict()
        return {name: sorted(hosts) for name, hosts in groups.items() if name not in ("all", "ungrouped")}

    def vars(self, name):
        return self.inventory.get_host(name).get_vars()
