# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a load balancer needs from the controller: its certificates, and the settings of its watcher."""

from __future__ import annotations

import datetime
import os
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.routes import (
    ANY_HOST,
    GROUP,
    Groups,
    announcing,
    cluster_routes,
    describe_backends,
    is_local,
    list_public,
    normalize_host,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import setting
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.offered import bare, task_ports
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import InvalidValueError, read
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import TLS_PORT, may_have_proxy
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.shared import compute_once
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import get_loader
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import certificates as security_certificates
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import run_mode, vault
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.stored import StoredSecrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.verification import certificate_names

CERTIFICATES = "cluster_balancer_certificates"
AUTHORITY = "authority"
# The status playbook reports when a certificate in this directory expires.
FILE = "/etc/aurora-cluster/cluster-balancer-{}.pem"
WEAK_SIGNATURES = {"1.2.840.113549.1.1.4": "MD5", "1.2.840.113549.1.1.5": "SHA-1", "1.2.840.10045.4.1": "SHA-1"}


def normalize_name(written: object) -> str:
    """Return the name of a certificate: a host name, a wildcard such as *.example.org, or *."""
    wildcard = "*." if str(written).startswith("*.") else ""
    host = normalize_host(str(written).removeprefix(wildcard))
    if not isinstance(written, str) or not host or (wildcard and host == ANY_HOST):
        raise ValueError("the name must be a host name, a wildcard such as *.example.org, or '*'")
    return wildcard + host


def _load_file(path: object, loader: Any, parse: Any) -> Any:
    path = os.path.expanduser(str(path))
    if not os.path.isabs(path) or not os.path.isfile(path):
        raise ValueError(
            f"{path} is not the absolute path of a file on the controller (you can start it with {{{{ inventory_dir }}}})"
        )
    try:  # the loader decrypts a file from ansible-vault
        return parse(loader.get_text_file_contents(path, encoding="latin-1").encode("latin-1"))
    except (ValueError, AnsibleError) as error:
        raise ValueError(f"{path}: {error}".replace("FILE", path)) from None


def _check_strength(chain: list[Any], path: object) -> None:
    """Debian's OpenSSL refuses such a chain, and HAProxy then does not start. It ignores the signature of a root."""
    for certificate in chain:
        key = certificate.public_key()
        bits, least = getattr(key, "key_size", None), 224 if hasattr(key, "curve") else 2048
        digest = WEAK_SIGNATURES.get(certificate.signature_algorithm_oid.dotted_string)
        if bits and bits < least:
            weakness = f"a key of {bits} bits"
        elif digest and certificate.issuer != certificate.subject:
            weakness = f"a signature with {digest}"
        else:
            continue
        raise ValueError(
            f"{path}: {certificate.subject.rfc4514_string()} has {weakness}, which HAProxy refuses: "
            f"use certificates with keys of at least {least} bits, signed with SHA-256"
        )


def _check_key_type(certificate: Any, path: object) -> None:
    """The library writes an RSA-PSS key as a plain RSA key, which then does not fit its certificate."""
    key, forms = certificate.public_key(), security_certificates.serialization
    written = key.public_bytes(forms.Encoding.DER, forms.PublicFormat.SubjectPublicKeyInfo)
    if not hasattr(key, "curve") and written not in certificate.tbs_certificate_bytes:
        raise ValueError(
            f"{path} has an RSA-PSS key, which is not supported: use a certificate with an RSA or ECDSA key"
        )


def load_certificate(name: str, source: object, loader: Any) -> tuple[str, datetime.datetime]:
    """Return a user's certificate with its chain and key as one PEM text, and when it expires. Raise ValueError if it does not fit the name."""
    files = {"certificate": source, "key": source} if isinstance(source, str) else source
    if not isinstance(files, Mapping) or files.keys() != {"certificate", "key"}:
        raise ValueError(f"expected {AUTHORITY}, the path of one PEM file, or {{certificate: PATH, key: PATH}}")
    chain = _load_file(files["certificate"], loader, security_certificates.certificates)
    key = _load_file(files["key"], loader, security_certificates.server_key)
    # HAProxy needs the server's own certificate first.
    chain.sort(key=lambda certificate: certificate.public_key() != key.public_key())
    if chain[0].public_key() != key.public_key():
        raise ValueError(f"the key in {files['key']} does not match the certificate in {files['certificate']}")
    _check_key_type(chain[0], files["certificate"])
    _check_strength(chain, files["certificate"])
    if early := security_certificates.describe_early(chain[0], datetime.datetime.now(datetime.UTC)):
        raise ValueError(f"{files['certificate']} {early}: keep the former certificate until then")
    names = [known.lower() for known in certificate_names(chain[0])]
    if name != ANY_HOST and name not in names and f"*.{name.partition('.')[2]}" not in names:
        raise ValueError(
            f"{files['certificate']} is not valid for {name} (subject alternative names: {', '.join(names) or 'none'}): use another certificate"
        )
    return "".join(map(security_certificates.pem, [*chain, key])), chain[0].not_valid_after_utc


def _read_dates(content: str) -> dict[str, int]:
    own = security_certificates.certificates(content.encode())[0]
    start, end = (int(date.timestamp()) for date in (own.not_valid_before_utc, own.not_valid_after_utc))
    return {"expires": end, "lifetime": end - start}


def _read_sources(hostvars: Any, groups: Groups, machine: str) -> dict[str, Any]:
    """Return where each certificate of a balancer comes from, by name. The default certificate is first."""
    has_https = machine in groups.get(GROUP, []) and not is_local(hostvars[machine])
    given = read(hostvars[machine], CERTIFICATES) if has_https else {}
    return dict(sorted((normalize_name(name), source) for name, source in given.items()))


@contextmanager
def _name_variable(machine: str) -> Iterator[None]:
    try:
        yield
    except (OSError, ValueError) as error:
        raise InvalidValueError(f"host {machine}: {CERTIFICATES}: {error}") from None


def issue_certificate(
    hostvars: Any, groups: Groups, own_names: list[str], directory: str, aliases: Sequence[str] = ()
) -> None:
    """Create or renew the one certificate that a balancer gets from the cluster's authority, if it needs one.

    own_names: the names and addresses of the machine, its inventory name first. directory: the cluster's secrets. aliases: its other names.
    """
    machine = own_names[0]
    with _name_variable(machine):
        issued = [name for name, source in _read_sources(hostvars, groups, machine).items() if source == AUTHORITY]
        if not issued:
            return
        others = [*own_names, *(route["host"] for route in cluster_routes(hostvars, groups) if not route["listen"])]
        names = [name for name in dict.fromkeys(issued + others * (ANY_HOST in issued)) if name != ANY_HOST]
        store = Secrets(directory, encrypt=read(hostvars[machine], vault.SETTING), variables=hostvars[machine])
        store.review_vault()
        if not all(store.certificate(f"{machine}.balancer", names, aliases if ANY_HOST in issued else ())):
            raise ValueError(f"{directory} has no ca.key to sign a certificate: specify certificate files instead")


def balancer_certificates(hostvars: Any, groups: Groups, machine: str, directory: str) -> list[dict[str, Any]]:
    """The filter _balancer_certificates: return name, path, content and dates of each certificate of a balancer, the default certificate first.

    Before issue_certificate has run, a certificate of the authority is empty, and has no dates. A draft of the configuration needs neither.
    """
    found = []
    with _name_variable(machine):
        for name, source in _read_sources(hostvars, groups, machine).items():
            if source == AUTHORITY:
                store = StoredSecrets(directory, stand_ins=run_mode.find_stand_ins(directory))
                content = "".join(store.read_certificate(f"{machine}.balancer"))
            else:
                content = load_certificate(name, source, get_loader(hostvars))[0]
            dates = _read_dates(content) if content else {}
            found.append({"name": name, "path": FILE.format(name.replace("*", "_")), "content": content, **dates})
    return found


def _offered_ports(agent: Mapping[str, Any]) -> list[tuple[int, int]]:
    """Read no other resource, because its value may be a template that only the agent's own role can evaluate."""
    resources = agent.get("mesos_slave_resources") or {}
    return task_ports({"mesos_slave_resources": {name: resources[name] for name in resources if bare(name) == "ports"}})


def login_file(hostvars: Any, groups: Groups, path: str) -> dict[str, Any]:
    """Return the entry of mesos_slave_files that puts the executors' login at this path, or {}."""
    files = setting(hostvars, groups, "mesos_slave_files") if path else {}
    return dict(files.get(path, {})) if isinstance(files, Mapping) else {}


def copy_login_file(hostvars: Any, groups: Groups, path: str, copy: str) -> dict[str, dict[str, Any]]:
    """The filter _login_copy: return the `user_files` that give root a copy of the executors' login, if mesos_slave_files has the login."""
    source = login_file(hostvars, groups, path)
    return {copy: {**source, "owner": "root", "group": "root", "mode": "0600"}} if source else {}


def list_certificate_files(certificates: list[Mapping[str, Any]], group: str) -> list[dict[str, Any]]:
    """The filter _certificate_files: return an entry of `files` for each certificate with its key."""
    return [
        {"path": certificate["path"], "content": certificate["content"], "group": group, "mode": "0640", "secret": True}
        for certificate in certificates
    ]


def match_encoded(word: str) -> str:
    """The filter _match_encoded: return a pattern for a word in lower case whose letters may be percent-encoded, any number of times and in either case."""
    pattern = ""
    for letter in word:
        lower, upper = f"{ord(letter):x}", f"{ord(letter.upper()):x}"  # they differ in the first digit only
        pattern += f"({letter}|%(25|u00)*[{lower[0]}{upper[0]}]{lower[1]})"
    return pattern


def _describe_ports(hostvars: Any, groups: Groups) -> dict[str, Any]:
    agents = [hostvars[host] for host in groups.get("mesos_slave") or []] or [{}]
    ranges = sorted({part for agent in agents for part in _offered_ports(agent)})
    # One agent may offer a port on which a daemon of another machine listens.
    daemons = {
        int(str(setting(hostvars, groups, variable, host)))
        for name, card in COMPONENTS.items()
        for host in groups.get(name) or []
        for variable in (*card.ports, *card.on_all_machines)
        if variable != TLS_PORT or may_have_proxy(hostvars[host])
    }
    return {
        "ports": [list(part) for part in ranges],
        "reserved_ports": sorted(port for port in daemons if any(low <= port <= high for low, high in ranges)),
    }


def watcher_settings(hostvars: Any, groups: Groups, local: bool = False, stop_wait: int = 0) -> dict[str, Any]:
    """The filter _watcher_settings: return what the watcher reads in ZooKeeper, which announced ports it accepts, and how long a stop waits."""
    if not groups.get(GROUP):
        return {}

    def describe_ports(_balancers: list[str], variables: Any) -> dict[str, Any]:
        return _describe_ports(variables, groups)

    return {
        **announcing(hostvars, groups),
        **compute_once(describe_ports, groups[GROUP], hostvars),
        **describe_backends([route for route in cluster_routes(hostvars, groups) if route["listen"] or not local]),
        # The wait lets a proxy in front move to another balancer.
        "stop_wait": stop_wait if not local and len(list_public(hostvars, groups)) > 1 else 0,
    }
