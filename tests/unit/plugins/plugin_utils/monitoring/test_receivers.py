# SPDX-License-Identifier: GPL-3.0-or-later
"""The forms in which people say where alerts go."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import InvalidValueError, read
from ansible_collections.aurora.cluster.plugins.plugin_utils._monitoring.receivers import alertmanager_settings
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.receivers import check_receivers

TO, FROM = "cluster_monitoring_alerts_to", "cluster_monitoring_mail_from"
HOOK = "https://ann:pw@chat.example.org/hook?rooms=a,b"


@pytest.mark.parametrize(
    ("value", "to", "urls"),
    [
        ("", [], []),
        ("ops@example.org", ["ops@example.org"], []),
        ("a@example.org, b@example.org,", ["a@example.org, b@example.org"], []),
        ('Ops <ops@example.org>,"Doe, Jo" <jo@example.org>', ['Ops <ops@example.org>,"Doe, Jo" <jo@example.org>'], []),
        (HOOK, [], [HOOK]),
        (["a@example.org", HOOK, "B <b@example.org>"], ["a@example.org, B <b@example.org>"], [HOOK]),
    ],
)
def test_addresses_and_urls_reach_the_receiver(value, to, urls):
    [receiver] = alertmanager_settings(read({TO: value}, TO), "a@b", "localhost:25", {})["receivers"]
    assert [mail["to"] for mail in receiver.get("email_configs", [])] == to
    assert [hook["url"] for hook in receiver.get("webhook_configs", [])] == urls


def test_another_receiver_of_the_same_kind_replaces_no_destination():
    other = {"email_configs": [{"to": "b@example.org"}], "webhook_configs": [{"url": "https://pager.example.org"}]}
    [receiver] = alertmanager_settings(["a@example.org", HOOK], "a@b", "localhost:25", other)["receivers"]
    assert [mail["to"] for mail in receiver["email_configs"]] == ["a@example.org", "b@example.org"]
    assert [hook["url"] for hook in receiver["webhook_configs"]] == [HOOK, "https://pager.example.org"]


@pytest.mark.parametrize("name", [TO, FROM])
@pytest.mark.parametrize(
    "value", ["Prometheus", "mailto:ops@example.org", "a@b c@d", "a@b; c@d", "Ops <ops@example.org"]
)
def test_what_no_mail_server_takes_is_refused(name, value):
    with pytest.raises(InvalidValueError, match="email address"):
        read({name: value}, name)


@pytest.mark.parametrize("value", ["prometheus@one", "Prometheus <prometheus@example.org>"])
def test_a_sender_may_have_a_name(value):
    assert read({FROM: value}, FROM) == value


@pytest.mark.parametrize(
    ("variables", "words"),
    [
        ({"cluster_monitoring_test_alert": "yes"}, "alerts have no receiver"),
        ({TO: {"ops": "ops@example.org"}}, "must be a string or a list"),
        ({"cluster_monitoring_test_alert": "yes", TO: HOOK}, ""),
    ],
)
def test_preflight_refuses_a_test_without_a_receiver(variables, words):
    problems = Problems({"one": variables})
    check_receivers({"one": variables}, {"cluster_monitoring": ["one"]}, problems)
    assert [words in line for line in problems.lines()] == ([True] if words else [])
