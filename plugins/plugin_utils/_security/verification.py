# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether daemons and browsers would accept a certificate."""

from __future__ import annotations

import contextlib
import ipaddress
import os
import ssl
import tempfile
from collections.abc import Sequence
from typing import Any

try:
    from cryptography import x509
except ImportError:  # ansible-core depends on it; ansible-test imports plugins without it
    x509 = None  # type: ignore[assignment]


def greet(authority: str, certificate: str, key: str, is_mutual: bool = True) -> None:
    """Have a client and a server with these texts begin to speak TLS; ssl.SSLError where one does not accept the other."""
    there, back = ssl.MemoryBIO(), ssl.MemoryBIO()
    ends = []
    with tempfile.TemporaryDirectory() as directory:  # only its owner can read it; OpenSSL reads keys from files only
        for name, text in {"authority": authority, "own": key + certificate}.items():
            with open(os.path.join(directory, name), "w", encoding="utf-8") as stream:
                stream.write(text)
        for side, ways in ((ssl.PROTOCOL_TLS_CLIENT, (back, there)), (ssl.PROTOCOL_TLS_SERVER, (there, back))):
            context = ssl.SSLContext(side)
            verifies = is_mutual or side == ssl.PROTOCOL_TLS_CLIENT
            context.check_hostname, context.verify_mode = False, ssl.CERT_REQUIRED if verifies else ssl.CERT_NONE
            context.load_verify_locations(os.path.join(directory, "authority"))
            context.load_cert_chain(os.path.join(directory, "own"), password="")
            ends.append(context.wrap_bio(*ways, server_side=side == ssl.PROTOCOL_TLS_SERVER))
    for end in ends * 2:
        with contextlib.suppress(ssl.SSLWantReadError):  # it waits for the other
            end.do_handshake()


def find_extension(chain: list[x509.Certificate], kind: type) -> Any:
    values = (extension.value for certificate in chain for extension in certificate.extensions)
    return next((value for value in values if isinstance(value, kind)), None)


def allows_client_use(certificate: x509.Certificate) -> bool:
    """Return whether OpenSSL accepts a certificate in the chain of a client."""
    purposes = find_extension([certificate], x509.ExtendedKeyUsage)
    if purposes is not None and x509.ExtendedKeyUsageOID.CLIENT_AUTH not in purposes:
        return False
    usage = find_extension([certificate], x509.KeyUsage)
    return usage is None or may_sign(certificate) or usage.digital_signature or usage.key_agreement


def may_sign(certificate: x509.Certificate) -> bool:
    try:
        return certificate.extensions.get_extension_for_class(x509.BasicConstraints).value.ca
    except x509.ExtensionNotFound:
        return False


def names_other_key(certificate: x509.Certificate, authority: x509.Certificate) -> bool:
    named = find_extension([certificate], x509.AuthorityKeyIdentifier)
    own = find_extension([authority], x509.SubjectKeyIdentifier)
    return bool(named and own and named.key_identifier not in (None, own.digest))


def encode_name(name: str) -> x509.GeneralName:
    try:
        return x509.IPAddress(ipaddress.ip_address(name.partition("%")[0]))  # a zone is the controller's own matter
    except ValueError:
        return x509.DNSName(name if name.isascii() else name.encode("idna").decode())


def certificate_names(certificate: x509.Certificate) -> list[str]:
    try:
        found = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except x509.ExtensionNotFound:
        return []
    return [str(name.value) for name in found]


def list_uncovered(certificate: x509.Certificate, aliases: Sequence[str]) -> list[str]:
    """Return the aliases for which a browser would refuse a certificate."""
    known = {name.lower() for name in certificate_names(certificate)}
    spelt = {alias: str(encode_name(alias).value).lower() for alias in aliases}
    return [alias for alias, name in spelt.items() if not known & {name, f"*.{name.partition('.')[2]}"}]
