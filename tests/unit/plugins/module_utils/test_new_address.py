# SPDX-License-Identifier: GPL-3.0-or-later
"""After a machine's address has changed, a restart writes the new address and nothing else."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.action.component_files import AUTHORITY, list_files_with_address
from ansible_collections.aurora.cluster.plugins.module_utils._new_address import select_files
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets

OLD, NEW = "192.0.2.10", "192.0.2.1"
SETTINGS = 'FLAGS="-ip={0} -quorum={2}"\nLIBPROCESS_IP="{1}"\n'


@pytest.fixture(scope="module")
def certificates(tmp_path_factory):
    store = Secrets(str(tmp_path_factory.mktemp("secrets")))
    names = {"old": [OLD], "new": [NEW], "renewed": [NEW, "other"]}
    return {kind: "".join(store.certificate(kind, ["one", *more])[::-1]) for kind, more in names.items()}


def select(deployed, wanted):
    warnings = []
    selected = select_files({"/file": {"content": wanted, "address": NEW}}, lambda _path: deployed, warnings.append)
    return bool(selected), bool(warnings)


@pytest.mark.parametrize(
    ("deployed", "written", "warned"),
    [
        ((OLD, OLD, 2), True, False),
        ((OLD, OLD, 1), False, True),
        ((NEW, NEW, 1), False, False),
        (("0.0.0.0", NEW, 2), False, False),
        (("192.0.2.7", OLD, 2), False, True),
    ],
)
def test_settings_are_written_if_only_the_address_differs(deployed, written, warned):
    assert select(SETTINGS.format(*deployed), SETTINGS.format(NEW, NEW, 2)) == (written, warned)


@pytest.mark.parametrize(
    ("clients", "written"),
    [
        ([NEW, "192.0.2.5"], True),
        ([NEW, "192.0.2.5", OLD], True),
        ([NEW], False),
        ([NEW, "192.0.2.5", "192.0.2.6"], False),
    ],
)
def test_a_list_of_all_machines_may_change_with_the_address(clients, written):
    deployed = f"bind {OLD}:6379\nsrc 192.0.2.5\nsrc {OLD}\n"
    wanted = f"bind {NEW}:6379\n" + "".join(f"src {client}\n" for client in clients)
    assert select(deployed, wanted) == (written, not written)


def test_a_certificate_is_written_only_if_the_deployed_one_lacks_the_address(certificates):
    assert select(certificates["old"], certificates["new"]) == (True, False)
    assert select(certificates["new"], certificates["renewed"]) == (False, False)


@pytest.mark.parametrize(("differs", "offered"), [({}, True), ({AUTHORITY: "content"}, False)])
def test_a_certificate_of_another_authority_is_not_offered(certificates, differs, offered):
    path = "/etc/aurora-cluster/mesos-master.pem"
    files = {path: {"content": certificates["new"]}, "/other": {"content": "quorum=2"}}
    component = SimpleNamespace(about={"ask": {"address": NEW}}, own_files={AUTHORITY: {}}, files={"unit": files})
    seen = {"differs": differs, "daemons": {"unit": {"differs": dict.fromkeys(files, "content")}}}
    assert list(list_files_with_address(component, seen)) == [path] * offered
