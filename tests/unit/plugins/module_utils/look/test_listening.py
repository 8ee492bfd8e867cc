# SPDX-License-Identifier: GPL-3.0-or-later
"""A daemon whose process stays after it has ended itself, which systemd calls active."""

from __future__ import annotations

import socket

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import listening


@pytest.fixture
def port():
    """One at which nobody listens."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        yield probe.getsockname()[1]


def active_since(text):
    return lambda _arguments: (0, f"{text}\n", "")


@pytest.mark.parametrize(
    ("since", "now", "told"),
    [
        ("100000000", 400, True),
        ("100000000", 220, False),  # still starting
        ("0", 400, False),  # never was active
        ("", 400, False),
    ],
)
def test_it_is_told_once_it_has_had_time_to_start(port, since, now, told):
    said = listening.silence(active_since(since), "aurora-scheduler.service", port, now=now)
    assert (f"nothing is listening on port {port}" in said) is told


def test_one_that_listens_at_any_address_is_not_told(port):
    with socket.create_server(("127.0.0.1", 0)) as server:
        assert listening.silence(active_since("1"), "x.service", server.getsockname()[1], now=400) == ""


def test_a_machine_that_does_not_tell_its_sockets_is_given_the_benefit(tmp_path, port):
    assert listening.listens(port, str(tmp_path))
