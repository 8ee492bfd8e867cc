# SPDX-License-Identifier: GPL-3.0-or-later
"""Pretended clusters, one for each layout."""

from __future__ import annotations

import os

import pytest
from layouts import pretend
from layouts.cluster import Cluster


def remove_all(clusters):
    while clusters:
        clusters.pop().remove()


@pytest.fixture(scope="session")
def clusters():
    """The cluster of the layout whose turn it is, kept from one playbook to the next."""
    if os.geteuid() != 0:
        pytest.skip("only root can pretend machines")
    pretend.enter()
    there: list[Cluster] = []
    yield there
    remove_all(there)


@pytest.fixture
def empty_network(clusters):
    """For a test that makes its own cluster. All clusters have the same links and addresses, so the kept one must go."""
    remove_all(clusters)


@pytest.fixture
def cluster(clusters, request):
    if not clusters or clusters[0].layout is not request.param:
        remove_all(clusters)
        clusters.append(Cluster(request.param))
    return clusters[0]
