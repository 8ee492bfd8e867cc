# SPDX-License-Identifier: GPL-3.0-or-later
"""The double itself: it has to refuse what the API refuses, or the tests against it show little."""

from __future__ import annotations

import json
import time
import urllib.error
import urllib.request

import pytest
from doubles.exoscale import Double, Fault
from doubles.exoscale.catalogue import BOOKWORM
from doubles.exoscale.signature import sign
from exoscale.api.v2 import Client
from exoscale_auth import ExoscaleV2Auth

GROUP = {"name": "blue"}


@pytest.fixture
def double():
    with Double() as double:
        yield double


@pytest.fixture
def client(double):
    return Client("alice-key", "alice-secret", url=double.endpoint)


def ask(double, method, path, body=b"", who=("alice-key", "alice-secret"), lives=600, header=None):
    """Status and answer of a request that is signed here."""
    full = f"/ch-gva-2/v2{path}"
    expires = int(time.time()) + lives
    key, secret = who
    signature = sign(secret, method, full, body, {}, expires)
    header = header or f"EXO2-HMAC-SHA256 credential={key},expires={expires},signature={signature}"
    request = urllib.request.Request(
        f"{double.server.url}{full}", data=body or None, method=method, headers={"Authorization": header}
    )
    try:
        with urllib.request.urlopen(request, timeout=60) as answer:
            return answer.status, json.load(answer)
    except urllib.error.HTTPError as error:
        return error.code, json.load(error)


def done(client, operation):
    """The operation once it is no longer pending."""
    while operation["state"] == "pending":
        operation = client.get_operation(id=operation["id"])
    return operation


def creation(double, **fields):
    kind = double.cloud.rows["instance-type"][1]["id"]
    template = next(row["id"] for row in double.cloud.rows["template"] if row["name"] == BOOKWORM)
    return {"name": "web", "instance_type": {"id": kind}, "template": {"id": template}, "disk_size": 50, **fields}


def test_the_signature_is_that_of_the_vendors_library():
    class Request:
        method, url, body, headers = "GET", "https://h/v2/template?visibility=public&family=x", None, {}

    ExoscaleV2Auth("k", "s")._sign_request(Request, 1700000000)
    mine = sign("s", "GET", "/v2/template", b"", {"visibility": "public", "family": "x"}, 1700000000)
    assert Request.headers["Authorization"].endswith(f"signature={mine}")


@pytest.mark.parametrize(("lives", "status"), [(600, 200), (-5, 403)])
def test_a_request_is_good_until_it_expires(double, lives, status):
    assert ask(double, "GET", "/instance", lives=lives)[0] == status


@pytest.mark.parametrize(
    "other",
    [{"who": ("alice-key", "another")}, {"who": ("nobody", "alice-secret")}, {"header": "EXO2-HMAC-SHA256 nonsense"}],
)
def test_a_wrong_secret_or_header_is_refused(double, other):
    assert ask(double, "GET", "/instance", **other)[0] == 403


@pytest.mark.parametrize(
    ("method", "path", "body", "why"),
    [
        ("POST", "/security-group", {}, "'name' is a required property"),
        ("POST", "/security-group", {"name": "x", "descripton": "y"}, "Additional properties"),
        ("POST", "/instance", {"name": "web"}, "'disk-size' is a required property"),
        ("GET", "/instance/web", None, "is not a 'uuid'"),
        ("GET", "/virtual-machine", None, "Path not found"),
    ],
)
def test_a_request_that_the_description_does_not_allow_is_refused_and_kept(double, method, path, body, why):
    status, answer = ask(double, method, path, json.dumps(body).encode() if body is not None else b"")
    assert (status, why in answer["message"]) == (400, True)
    assert [why in violation for violation in double.server.violations] == [True]


def test_an_answer_that_the_description_does_not_allow_is_kept(double):
    double.add_instance("web", state="Running")
    assert ask(double, "GET", "/instance")[0] == 400
    assert "'Running' is not one of" in double.server.violations[0]


def test_an_instance_is_made_started_stopped_and_deleted(double, client):
    operation = client.create_instance(**creation(double, labels={"a": "b"}))
    assert operation["state"] == "pending"
    assert done(client, operation)["state"] == "success"
    found = client.list_instances()["instances"][0]
    assert (found["id"], found["state"], found["labels"]) == (operation["reference"]["id"], "running", {"a": "b"})
    assert done(client, client.stop_instance(id=found["id"]))["state"] == "success"
    assert done(client, client.start_instance(id=found["id"], rescue_profile="netboot"))["state"] == "success"
    assert done(client, client.delete_instance(id=found["id"]))["state"] == "success"
    assert client.list_instances() == {"instances": []}
    assert double.server.violations == []


@pytest.mark.parametrize("outcome", ["failure", "timeout"])
def test_operations_fail_and_time_out(double, client, outcome):
    double.cloud.faults.append(Fault("create-instance", "no room", outcome=outcome))
    ended = done(client, client.create_instance(**creation(double)))
    assert (ended["state"], ended["reason"], ended["message"]) == (outcome, "unavailable", "no room")
    assert double.instance("web")["state"] == "error"


def test_operations_stay_pending_and_are_interrupted_by_a_restart(client, double, tmp_path):
    state = tmp_path / "state.json"
    with Double(seconds={"create-instance": 60}, state=state) as first:
        slow = Client("alice-key", "alice-secret", url=first.endpoint)
        operation = slow.create_instance(**creation(first))
        assert slow.get_operation(id=operation["id"])["state"] == "pending"
    with Double(state=state) as second:
        again = Client("alice-key", "alice-secret", url=second.endpoint)
        assert again.get_operation(id=operation["id"])["reason"] == "interrupted"
        assert second.instance("web")["state"] == "stopped"


def test_a_private_network_leases_addresses_and_takes_them_back(double, client):
    row = double.add_instance("web")
    network = double.cloud.by_name("private-network", "backend")["id"]
    done(client, client.attach_instance_to_private_network(id=network, instance={"id": row["id"]}))
    assert client.get_private_network(id=network)["leases"] == [{"ip": "10.42.0.10", "instance-id": row["id"]}]
    done(client, client.delete_instance(id=row["id"]))
    assert client.get_private_network(id=network)["leases"] == []


def test_zones_have_instances_of_their_own_and_share_groups(double, client):
    double.add_instance("web", zone="de-fra-1")
    client.create_security_group(**GROUP)
    other = Client("alice-key", "alice-secret", url=client.list_zones()["zones"][1]["api-endpoint"])
    assert client.list_instances() == {"instances": []}
    assert [row["name"] for row in other.list_instances()["instances"]] == ["web"]
    assert "blue" in [row["name"] for row in other.list_security_groups()["security-groups"]]


def test_a_key_that_reads_changes_nothing(double):
    reader = Client("reader-key", "reader-secret", url=double.endpoint)
    assert reader.list_instances() == {"instances": []}
    with pytest.raises(Exception, match="Forbidden by role policy"):
        reader.create_security_group(**GROUP)


def test_an_anti_affinity_group_spreads_eight_instances_over_as_many_hypervisors(double, client):
    operation = client.create_anti_affinity_group(name="masters")
    spread = [{"id": operation["reference"]["id"]}]
    done(client, operation)
    double.cloud.hypervisors = 1
    ends = [
        done(client, client.create_instance(**creation(double, name=name, anti_affinity_groups=spread)))["state"]
        for name in ("one", "two")
    ]
    assert ends == ["success", "failure"]
    double.cloud.hypervisors = 8
    for number in range(6):
        done(client, client.create_instance(**creation(double, name=f"m{number}", anti_affinity_groups=spread)))
    with pytest.raises(Exception, match="is full"):
        client.create_instance(**creation(double, anti_affinity_groups=spread))
