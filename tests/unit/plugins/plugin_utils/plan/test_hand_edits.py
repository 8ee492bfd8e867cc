# SPDX-License-Identifier: GPL-3.0-or-later
"""An agent's checkpoint separates a hand edit from a change of the inventory."""

from __future__ import annotations

import base64

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._stored.registration import read_registration
from members import member, reason, rows

RESOURCES, ATTRIBUTES = "cpus:2;mem:512;mem(web):64;cards:{a,b}", "host:a;rack:1;slots:[1-3]"
# Mesos 1.11 wrote this slave.info for the agent a, with the values above.
CHECKPOINT = base64.b64decode(
    "+wAAAAoBYRoWCgRjcHVzEAAaCQkAAAAAAAAAQDIBKhoVCgNtZW0QABoJCQAAAAAAAIBAMgEqGhcKA21lbRAAGgkJAAAAAAAAUEAyA3dlYhoUCg"
    "VjYXJkcxACKgYKAWEKAWIyASoaFgoEZGlzaxAAGgkJAAAAABjfDkEyASoaGAoFcG9ydHMQASIKCggImPIBEID6ATIBKioNCgRob3N0EAMqAwoB"
    "YSoTCgRyYWNrEAAaCQkAAAAAAADwPyoRCgVzbG90cxABIgYKBAgBEAMyKQonMTJiNWJmY2YtZDc1Mi00Y2M1LWE1ZTMtMDJhNDA3YjE1MzY2LV"
    "MwOAFAjZYC"
)


def read_checkpoint(directory, data=CHECKPOINT):
    path = directory / "meta/slaves/latest/slave.info"
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(data)
    return read_registration(str(directory))


@pytest.mark.parametrize(
    ("setting", "deployed", "wanted", "additive", "state"),
    [
        ("resources", f"{RESOURCES};ports:[20000-31500]", RESOURCES, True, "restart"),
        ("resources", f"{RESOURCES};disk:10", RESOURCES, True, "restart"),
        ("resources", f"{RESOURCES};typo", RESOURCES, True, "restart"),
        ("resources", f"{RESOURCES};ports:[20000-32000]", RESOURCES, False, "restart"),
        ("attributes", "host:a;rack:2", ATTRIBUTES, True, "restart"),
        ("hostname", "b", "a", False, "restart"),
        # The agent can start with the edit.
        ("resources", f"{RESOURCES};ports:[20000-32000]", RESOURCES, True, "refused"),
        # The inventory has changed.
        ("resources", RESOURCES, RESOURCES.replace("cpus:2", "cpus:1"), True, "refused"),
        ("resources", RESOURCES, RESOURCES.replace("cpus:2;", ""), True, "refused"),
        ("resources", f"{RESOURCES};disk:10", "cpus:1", True, "refused"),
        ("resources", f"{RESOURCES};disk:10", "file:///etc/resources", True, "refused"),
        ("hostname", "a", "b", False, "refused"),
    ],
)
def test_only_an_edit_that_stops_the_agent_is_undone(tmp_path, setting, deployed, wanted, additive, state):
    seen = member("mesos_slave", unit_active=False, unit_differs={"/etc/x": "content"}, settings={setting: deployed})
    seen["wanted"]["identity"][0].update(setting=setting, value=wanted, additive=additive)
    assert rows("mesos_slave", a=seen)["a"][0] == "refused", "there is no proof yet"
    seen["registration"] = read_checkpoint(tmp_path)
    assert rows("mesos_slave", a=seen)["a"][0] == state
    assert (f"cannot start with the edited {setting}" in reason("mesos_slave", a=seen)) == (state == "restart")


def test_a_damaged_checkpoint_raises_no_error(tmp_path):
    for at, byte in enumerate(CHECKPOINT):
        assert read_checkpoint(tmp_path, CHECKPOINT[:at]) is None
        read_checkpoint(tmp_path, CHECKPOINT[:at] + bytes([byte ^ 2]) + CHECKPOINT[at + 1 :])
