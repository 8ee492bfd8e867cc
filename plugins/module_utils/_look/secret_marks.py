# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell with which secrets a machine was deployed, without knowing or showing a secret."""

from __future__ import annotations

import contextlib
import glob
import hashlib
import json
import os
import re
import ssl
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, ENSEMBLES
from ansible_collections.aurora.cluster.plugins.module_utils._generated_passwords import identify_generated
from ansible_collections.aurora.cluster.plugins.module_utils._job_roles import LOGINS, SECRETS
from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import CREDENTIALS
from ansible_collections.aurora.cluster.plugins.module_utils._ownership import read_text

# roles/_common/templates/environment.j2 writes the mark into these files.
SETTINGS = {
    name: f"/etc/default/{COMPONENTS[name].units[0].rpartition('.')[0]}-cluster" for name in (*ENSEMBLES, "mesos_slave")
}
BALANCER_CERTIFICATES = "/etc/aurora-cluster/cluster-balancer-*.pem"
SCHEDULER_LOGINS = "/etc/aurora-cluster/aurora-scheduler-shiro.ini"
# Names each set of passwords that playbooks/rotate.yml has begun to replace.
FORMER = "/etc/aurora-cluster/former-passwords"
# A playbook's record stays from before its first stop until its end. See plugin_utils/_plan/unfinished.py.
UNFINISHED = {playbook: f"/etc/aurora-cluster/unfinished-{playbook}" for playbook in ("rotate", "restore")}
# Where the roles write each password.
PASSWORD_PLACES = {
    "operator": (CREDENTIALS, r'"operator",\s*"(.+?)"'),
    "agent": ("/etc/aurora-cluster/mesos-agent-credential.json", r'"secret": "(.+?)"'),
    "framework": ("/etc/aurora-cluster/aurora-scheduler-framework.properties", r"_secret=(\S+)"),
    "executors": ("/etc/aurora-cluster/mesos-agent-executors", r"(\S+)"),
    "zookeeper_servers": (CREDENTIALS, r'"super": "(.+?)"'),
    "zookeeper_mesos": (CREDENTIALS, r'"mesos": "(.+?)"'),
    "zookeeper_aurora": (CREDENTIALS, r'"aurora": "(.+?)"'),
}


def find_issuer(text: str) -> str:
    """Return the name of the generated authority that signed the first certificate in a text, or "" for any other authority."""
    first = re.search(f"{ssl.PEM_HEADER}.*?{ssl.PEM_FOOTER}", text, re.DOTALL)
    with contextlib.suppress(ValueError):
        if first and (name := re.search(rb"aurora\.cluster CA [0-9a-f]{8}", ssl.PEM_cert_to_DER_cert(first[0]))):
            return name[0].decode()
    return ""


def name_secret(role: str, secret: str) -> str:
    return f"the secret {SECRETS}/{role}/{secret}"


def name_login(login: str) -> str:
    return f"the password of the login {login}"


def _identify_team_passwords() -> dict[str, list[str]]:
    """Return each deployed secret of a job and each login, with the digests of the generated passwords in it."""
    users = read_text(SCHEDULER_LOGINS).partition("\n[roles]")[0]
    values = {name_login(login): line for login, line in re.findall(r"^(\S+) = (.*)", users, re.MULTILINE)}
    with contextlib.suppress(ValueError, KeyError, TypeError):  # a run repairs a damaged file
        for member in json.loads(read_text(LOGINS))["credentials"]:
            values.setdefault(name_login(member["principal"]), str(member["secret"]))
    for directory, _others, names in os.walk(SECRETS):
        for name in names:
            values[name_secret(os.path.basename(directory), name)] = read_text(f"{directory}/{name}")
    return {place: identify_generated(value) for place, value in values.items()}


def digest_password(password: str) -> str:
    """The digest is slow, because a user may have chosen the password."""
    return hashlib.pbkdf2_hmac("sha256", os.fsencode(password), b"aurora.cluster.rotate", 100_000, 16).hex()


def digest_deployed_passwords() -> dict[str, str]:
    found = {name: re.search(pattern, read_text(path)) for name, (path, pattern) in PASSWORD_PLACES.items()}
    return {name: digest_password(password[1]) for name, password in found.items() if password}


def _read_unfinished() -> dict[str, dict[str, Any]]:
    records: dict[str, dict[str, Any]] = {}
    for playbook, path in UNFINISHED.items():
        if os.path.exists(path):
            records[playbook] = {}  # a damaged record still says that the run has not finished
            with contextlib.suppress(ValueError, TypeError):
                records[playbook] = dict(json.loads(read_text(path)))
    return records


def read_marks() -> dict[str, Any]:
    """Return `has_secrets`, `marks`, component -> its mark, and `issuers`, a balancer's certificate -> the generated authority that signed it.

    `teams` has the secrets of jobs and the logins, `former` has the names in FORMER, and `unfinished` the records.
    """
    marks = {}
    for component, path in SETTINGS.items():
        if mark := re.search(r"^# Security: (.*?)\s*$", read_text(path), re.MULTILINE):
            marks[component] = mark[1]
    issuers = {path: find_issuer(read_text(path)) for path in sorted(glob.glob(BALANCER_CERTIFICATES))}
    return {
        "has_secrets": os.path.exists(CREDENTIALS),
        "marks": marks,
        "issuers": {path: name for path, name in issuers.items() if name},
        "teams": _identify_team_passwords(),
        "former": read_text(FORMER).split(),
        "unfinished": _read_unfinished(),
    }
