# SPDX-License-Identifier: GPL-3.0-or-later
"""A mistake in or near an address is refused, and the message lacks the password."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import reader, roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.sources import source_problems

KNOWN = roles.load_roles()
MALFORMED = [f"SEC{character}RET" for character in "/#? "] + ["/SECRET", "123#SECRET"]
PASSWORDS = [*MALFORMED, "SEC@RET", "SEC@R/ET", "SEC\\RET", "SEC'RET"]


def place_address(url):
    return {
        "zookeeper_archive_url": url,
        "aurora_scheduler_release_url": url,
        "aurora_cluster_packages": {"url": url},
        "devtools_package_source": {"deb": url},
        "aurora_cluster_proxy": {"http_proxy": url},
    }.items()


def check_refusal(problems):
    said = "\n".join(problems)
    assert said
    assert not re.search("SEC|ET@", said)
    return said


@pytest.mark.parametrize("password", MALFORMED)
def test_a_password_that_breaks_its_address_is_refused(password):
    for name, value in place_address(f"http://ann:{password}@host:8080"):
        assert "percent-encode" in check_refusal(reader.find_problems(name, value, KNOWN))


@pytest.mark.parametrize(
    "url", ["http://ann:p@ss@host", "http://ann:a%2Fb@[::1]:80/a", "https://host:8443/@scope/a?to=a@b"]
)
def test_a_valid_address_is_accepted(url):
    assert [problem for name, value in place_address(url) for problem in reader.find_problems(name, value, KNOWN)] == []


@pytest.mark.parametrize("password", PASSWORDS)
def test_other_mistakes_do_not_show_the_password(password):
    bare = f"ann:{password}@host/a.tar"
    url = f"https://{bare}"
    for name, value in {
        "aurora_cluster_proxy": url,
        "devtools_package_source": [url],
        "aurora_scheduler_release_url": bare,
    }.items():
        check_refusal(reader.find_problems(name, value, KNOWN))
    for variables in (
        {"zookeeper_install_method": "archive", "zookeeper_archive_url": url},
        {"zookeeper_package_source": {"deb": url}},
        {"zookeeper_package_source": {"directory": url}},
    ):
        check_refusal(source_problems(variables, KNOWN.defaults, "zookeeper"))


def test_a_user_is_not_taken_for_a_scheme():
    variables = {"zookeeper_package_source": {"url": "ann:SECRET@host/debian"}}
    assert "has no scheme" in check_refusal(source_problems(variables, KNOWN.defaults, "zookeeper"))


def test_no_task_has_an_address_in_its_name():
    """Ansible prints the name of a skipped task too."""
    named = re.compile(r"- name: .*(_fetched|[_.]url|\.deb|_package_source) }}")
    files = list(Path(__file__).parents[5].glob("roles/*/tasks/**/*.yml"))
    assert files
    assert [path.name for path in files if named.search(path.read_text())] == []
