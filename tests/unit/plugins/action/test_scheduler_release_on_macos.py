# SPDX-License-Identifier: GPL-3.0-or-later
"""urllib asks macOS for proxies only if the environment names none, and that question crashes Ansible's worker."""

import os
import urllib.request

import pytest
from ansible_collections.aurora.cluster.plugins.action import scheduler_release


@pytest.mark.parametrize(
    ("platform", "environment", "proxies"),
    [
        ("darwin", {}, {"no": "*"}),
        ("darwin", {"https_proxy": "http://proxy:3128"}, {"https": "http://proxy:3128"}),
        ("linux", {}, {}),
    ],
)
def test_proxies_come_only_from_the_environment(monkeypatch, platform, environment, proxies):
    with monkeypatch.context() as patch:
        patch.setattr(os, "environ", dict(environment))
        patch.setattr(scheduler_release.sys, "platform", platform)
        scheduler_release.avoid_system_proxies()
        assert urllib.request.getproxies_environment() == proxies
