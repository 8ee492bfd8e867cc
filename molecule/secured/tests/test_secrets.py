# SPDX-License-Identifier: GPL-3.0-or-later
"""Where the cluster's passwords are, and where they must not be."""

from __future__ import annotations

import base64

import pytest
from conftest import CLUSTER, KEYS, NAMES, SECRETS, SECRETS_DIRECTORY

# Encoded, for the command that looks for them is in the list of processes too.
PATTERNS = base64.b64encode("\n".join([*SECRETS.values(), *KEYS]).encode()).decode()
LOOK = f"""
    umask 077; echo {PATTERNS} | base64 --decode >/root/patterns
    look() {{ grep --fixed-strings --file=/root/patterns "$@"; }}
    look --quiet /etc/aurora-cluster/credentials.json && echo found
    journalctl --no-pager --output=cat | look
    cat /proc/[0-9]*/cmdline | tr '\\0' '\\n' | look
    runuser -u nobody -- find /etc /home /run /srv /tmp /var -type f -readable -print0 2>/dev/null |
        xargs --null grep --files-with-matches --no-messages --fixed-strings --file=/root/patterns
    rm /root/patterns
"""


@pytest.mark.parametrize("name", NAMES)
def test_no_password_in_the_journal_the_list_of_processes_and_files_of_others(name):
    assert CLUSTER.machine(name).run(LOOK).stdout.splitlines() == ["found"]


def test_a_run_shows_no_password():
    """Not even one that sees a changed login, with all that Ansible can say."""
    guest = {"guest": "guest-may-read-this"}
    run = CLUSTER.play(
        "aurora.cluster.site", "--check", "--diff", "-vvv", variables={"mesos_master_credentials": guest}
    )
    assert (run.status, "mesos-master-credentials.json" in run.said) == (0, True), run.said[-3000:]
    assert [secret for secret in [*SECRETS.values(), *KEYS] if secret in run.said] == []


def test_a_secured_cluster_is_not_opened_in_passing():
    no_teams = {"firewall_team_cidrs": [], "aurora_cluster_logins": {}, "aurora_cluster_job_roles": {}}
    opened = {"aurora_cluster_security": "none", "aurora_scheduler_tls_port": 0, **no_teams}
    run = CLUSTER.play("aurora.cluster.site", variables=opened)
    assert run.status != 0
    assert "would change the security configuration" in run.words, run.said
    assert run.changes == {}


def test_another_set_of_passwords_is_refused(tmp_path):
    run = CLUSTER.play("aurora.cluster.site", variables={"aurora_cluster_secrets_directory": str(tmp_path)})
    assert run.status != 0
    assert f"{tmp_path} (aurora_cluster_secrets_directory) lacks the passwords" in run.words, run.said
    assert ([*tmp_path.iterdir()], run.changes) == ([], {})
    assert (SECRETS_DIRECTORY / "agent").read_text().strip() == SECRETS["agent"]
