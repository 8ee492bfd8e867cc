# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Say what an unknown option of an inventory source was probably meant to be. Ansible would ignore it."""

from __future__ import annotations

from collections.abc import Collection

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.words import did_you_mean

# The options of the plugin ngine_io.cloudstack.instance, each with its equivalent here, and how that differs.
NGINE_IO = {
    "api_http_method": ("method", ""),
    "api_key": ("key", ""),
    "api_secret": ("secret", ""),
    "api_timeout": ("timeout", ""),
    "api_url": ("endpoint", ""),
    "api_verify_ssl_cert": ("ca_file", ""),
    "filter_by_domain": ("domain", ""),
    "filter_by_project": ("projects", ", a list"),
    "filter_by_tags": ("tags", ", a dictionary"),
    "filter_by_vpc": ("include", ", with an expression that selects the VPC's networks"),
    "filter_by_zone": ("zones", ", a list"),
    "hostname": ("hostnames", " for the name, and `ansible_host` for the address"),
    "validate_certs": ("dangerous_no_tls_verify", ", which has the opposite meaning"),
}


def is_meant_as_filter(name: str, options: Collection[str], filters: Collection[str]) -> bool:
    hint = did_you_mean(name.lower(), options)
    return name.lower().startswith("filter") or bool(hint and hint == did_you_mean(name.lower(), filters))


def describe_unknown_option(name: str, options: Collection[str]) -> str:
    text = f"`{name}` is not an option, and has no effect"
    equivalent, difference = NGINE_IO.get(name, ("", ""))
    if equivalent in options:
        return f"{text}: the equivalent of ngine_io's option is `{equivalent}`{difference}."
    return text + (did_you_mean(name.lower(), options) or ".")
