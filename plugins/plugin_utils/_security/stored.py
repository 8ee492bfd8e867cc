# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read and check the secrets of a cluster, in a directory on the controller. Nothing here writes, so filters may call it; secrets.py writes.

A user's own certificates take the place of made ones by lying there under their names: ca.crt, ca.key, HOST.crt and HOST.key.
"""

from __future__ import annotations

import contextlib
import datetime
import hashlib
import os
import re
import secrets
import ssl
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._security import certificates, vault
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.certificates import pem
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.verification import (
    certificate_names,
    encode_name,
    find_extension,
    greet,
    list_uncovered,
    may_sign,
    names_other_key,
)

try:
    from cryptography import x509
    from cryptography.exceptions import InvalidSignature
    from cryptography.hazmat.primitives import hashes
    from cryptography.hazmat.primitives.asymmetric import ec, rsa
    from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID
except ImportError:  # ansible-core depends on it; ansible-test imports plugins without it
    x509 = InvalidSignature = hashes = ec = rsa = ExtendedKeyUsageOID = NameOID = None

# docs/security.md lists who logs in with each of them.
PASSWORDS = (
    "operator",
    "agent",
    "framework",
    "executors",
    "zookeeper_servers",
    "zookeeper_mesos",
    "zookeeper_aurora",
)
# Each goes into files of several forms and into a URL, and these need no quotes in any of them. Shiro ignores = at the beginning.
PLAIN = re.compile(r"(?!=)[\w.~+=-]+", re.ASCII)
PLAIN_IS = "ASCII letters, digits and . _ ~ + = - (no leading =)"
PASSWORD_NAME = re.compile(r"[\w-]+", re.ASCII)  # of a file that the lookup aurora.cluster.password reads
AUTHORITY_NAME = "aurora.cluster CA"
PENDING = ".ca.crt.new"  # distinguishes the ca.key of an interrupted run from a user's
AUTHORITY_DAYS, HOST_DAYS = 3650, 730
# A run replaces a certificate this many days before its end: a user's certificate, and a generated certificate.
RENEW_DAYS, RENEW_OWN_DAYS = 30, HOST_DAYS // 3
# OpenSSL's numbers for a chain that does not end at an authority that is trusted.
NOT_SIGNED = (2, 7, 18, 19, 20, 21)


class StoredSecrets:
    """given: passwords that the user sets, by name; they are not written down. encrypt: whether new secrets go into a vault.

    stand_ins: a temporary directory whose files count as the directory's own (run_mode.py).
    """

    def __init__(
        self, directory: str, given: Mapping[str, str] | None = None, encrypt: bool = False, stand_ins: str = ""
    ) -> None:
        self.directory, self.given = os.path.expanduser(directory), dict(given or {})
        self.encrypt, self.stand_ins = encrypt, stand_ins

    def path(self, name: str) -> str:
        return os.path.join(self.directory, name)

    def is_writable(self) -> bool:
        return os.access(self.directory, os.W_OK)

    def list_names(self) -> list[str]:
        """Return the files that may be in use."""
        places = filter(os.path.isdir, (self.directory, self.stand_ins))
        names = sorted({name for place in places for name in os.listdir(place)})
        current = [name for name in names if not name.startswith(".") and not name.endswith(".old")]
        return [name for name in current if os.path.isfile(self._locate(name))]

    def _locate(self, name: str) -> str:
        stand_in = os.path.join(self.stand_ins, name)
        return stand_in if self.stand_ins and os.path.exists(stand_in) else self.path(name)

    def read_raw(self, name: str) -> bytes | None:
        try:
            with open(self._locate(name), "rb") as stream:
                return stream.read()
        except FileNotFoundError:
            return None

    def data(self, name: str) -> bytes | None:
        raw = self.read_raw(name)
        return None if raw is None else vault.decrypt(name, raw)

    def find_vault_password(self) -> tuple[str, Any] | None:
        """Return what encrypts new secrets, or None for a plain directory; ValueError if this run lacks it.

        An encrypted directory stays so without the setting, because git would commit a tracked file that has become plain.
        """
        if sample := next(self._read_encrypted((*PASSWORDS, "ca.key")), None):
            return vault.choose_password([sample])
        if self.encrypt or vault.HEADING in self._read_rules():
            return vault.choose_password(self._read_encrypted(self.list_names()))
        return None

    def _read_encrypted(self, names: Iterable[str]) -> Iterator[tuple[str, bytes]]:
        for name in names:
            with contextlib.suppress(OSError):  # data() reports that, if the file is needed
                if vault.is_encrypted(raw := self.read_raw(name) or b""):
                    yield name, raw

    def _read_rules(self) -> str:
        with contextlib.suppress(OSError):
            return os.fsdecode(self.read_raw(".gitignore") or b"")
        return ""

    def read(self, name: str) -> str | None:
        data = self.data(name)
        return None if data is None else certificates.text_of(data)

    def _load(self, name: str, how: Callable[[bytes], object]):
        """Return what is in a file that is there; ValueError with its name where it cannot be used."""
        data = self.data(name) or b""
        try:
            return how(data)
        except ValueError as error:
            raise ValueError(f"invalid {name}: {error}".replace("FILE", name)) from None

    def password(self, name: str) -> str:
        """Return the password of that name; ValueError if a user's password cannot be used."""
        password = str(self.given.get(name) or (self.read(name) or "").strip())
        if not password:
            raise ValueError(f"{self.path(name)} is empty. Restore the file from your copy of the directory")
        if not PLAIN.fullmatch(password):
            raise ValueError(f"the {name} password may contain only {PLAIN_IS}")
        return password

    def missing(self) -> list[str]:
        """Return the passwords that are neither given nor there."""
        return [name for name in PASSWORDS if not self.given.get(name) and self.read(name) is None]

    def identity(self) -> str:
        """Return a name for this set of passwords, to tell one from another."""
        return hashlib.sha256("\n".join(map(self.password, PASSWORDS)).encode()).hexdigest()[:8]

    def identify_authority(self) -> str:
        """Return a name for the authority, to tell one from another."""
        return hashlib.sha256(self.authority().encode()).hexdigest()[:8]

    def authority(self) -> str:
        """Return the certificate of the authority that signs the machines' certificates, and no key that may stand beside it."""
        return self._load("ca.crt", certificates.certificates_to_deploy)

    def _has_foreign_key(self) -> bool:
        with contextlib.suppress(ValueError):
            pending = self._load(PENDING, certificates.certificates)[0]
            return (
                self.data("ca.key") is not None
                and self._load("ca.key", certificates.key).public_key() != pending.public_key()
            )
        return self.data("ca.key") is not None

    def _is_due(self, host: str, names: list[str], aliases: Sequence[str] = (), early: bool = True) -> bool:
        """early: whether a generated certificate is due although it is valid for another month."""
        if self._problem(host, names, self._load("ca.crt", certificates.certificates)[0], RENEW_DAYS):
            return True
        found = self._load(f"{host}.crt", certificates.certificates)[0]
        is_aging = found.not_valid_after_utc < _now() + datetime.timedelta(days=RENEW_OWN_DAYS)
        if early and is_aging and _is_generated(found, host):
            return True
        lacking = list_uncovered(found, aliases) if _is_generated(found, host) and self.is_writable() else []
        return bool(self._select_signable(host, lacking))

    def _select_signable(self, host: str, aliases: Sequence[str]) -> list[str]:
        """One name outside of an authority's name constraints would make the whole certificate invalid."""
        if not aliases or not find_extension(self._load("ca.crt", certificates.certificates), x509.NameConstraints):
            return [*aliases]
        return [alias for alias in aliases if not self._try_authority(host, [alias])]

    def list_missing_aliases(self, host: str, names: list[str], aliases: Sequence[str]) -> list[str]:
        """Return the aliases that the machine's certificate will lack after a run."""
        if not aliases or self.data("ca.crt") is None:
            return []
        if self.data("ca.key") is not None and self._is_due(host, names, aliases):
            signable = self._select_signable(host, aliases)
            return [alias for alias in aliases if alias not in signable]
        return list_uncovered(self._load(f"{host}.crt", certificates.certificates)[0], aliases)

    def read_certificate(self, host: str) -> tuple[str, str]:
        """Return a machine's certificate and key as daemons get them; empty ones where a user's are missing, which preflight refuses."""
        ways = {f"{host}.crt": certificates.certificates_to_deploy, f"{host}.key": certificates.key_to_deploy}
        certificate, key = ("" if self.data(name) is None else self._load(name, how) for name, how in ways.items())
        return certificate, key

    def _sign(self, host: str, names: list[str], key: rsa.RSAPrivateKey | ec.EllipticCurvePrivateKey) -> str:
        authority, signer = self._load("ca.crt", certificates.certificates)[0], self._load("ca.key", certificates.key)
        usage = x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH, ExtendedKeyUsageOID.CLIENT_AUTH])
        builder = _builder(_name(host[:64]), authority.subject, key, HOST_DAYS).add_extension(usage, critical=False)
        signed_by = x509.AuthorityKeyIdentifier.from_issuer_public_key(authority.public_key())
        if identifier := find_extension([authority], x509.SubjectKeyIdentifier):  # an authority chooses it freely
            signed_by = x509.AuthorityKeyIdentifier.from_issuer_subject_key_identifier(identifier)
        builder = builder.add_extension(signed_by, critical=False)
        builder = builder.add_extension(
            x509.SubjectAlternativeName([encode_name(name) for name in names]), critical=False
        )
        digest = hashes.SHA256() if hasattr(signer, "key_size") else None  # Ed25519 has its own
        return pem(builder.sign(signer, digest))

    def _generate_authority(self) -> tuple[str, str]:
        """Return the key and the certificate of a new authority."""
        key = rsa.generate_private_key(65537, 3072)
        name = _name(f"{AUTHORITY_NAME} {secrets.token_hex(4)}")
        constraints = x509.BasicConstraints(ca=True, path_length=0)
        builder = _builder(name, name, key, AUTHORITY_DAYS).add_extension(constraints, critical=True)
        builder = builder.add_extension(_signing(), critical=True)
        return pem(key), pem(builder.sign(key, hashes.SHA256()))

    def _generate_certificate(self, host: str, names: list[str]) -> tuple[str, str]:
        """Return a new key and its certificate."""
        key = rsa.generate_private_key(65537, 2048)
        return pem(key), self._sign(host, names, key)

    def _try_authority(self, host: str, names: list[str]) -> str:
        """Say why machines would refuse a certificate that the authority signs for these names. The trial certificate is discarded."""
        key = ec.generate_private_key(ec.SECP256R1())  # much faster than RSA
        try:
            greet(self.authority(), self._sign(host, names, key), pem(key))
        except ssl.SSLError as error:
            return str(getattr(error, "verify_message", None) or error.reason or error)
        return ""

    def _authority_problem(self, host: str, names: list[str]) -> str:
        """Say why a user's authority cannot sign for this machine."""
        if _made(self.data("ca.crt") or b"") or not (reason := self._try_authority(host, names)):
            return ""
        if not self._is_due(host, names):
            # Only ZooKeeper's ensembles show client certificates, so other clusters work with an authority for servers.
            with contextlib.suppress(ssl.SSLError):
                greet(self.authority(), *self.read_certificate(host), is_mutual=False)
                return ""
        return (
            f"contains a ca.crt whose certificates other machines would not accept ({reason}): use an authority that may sign "
            "for servers and clients, with each machine's name and addresses. To get a generated authority, move ca.crt and ca.key away"
        )

    def _problem(self, host: str, names: list[str], authority: x509.Certificate | None, days: int = 0) -> str:
        """Say what keeps a machine's certificate from being used; empty when nothing does. authority: who has to have signed it."""
        certificate, key = self.data(f"{host}.crt"), self.data(f"{host}.key")
        if certificate is None:
            return f"is missing {host}.crt"
        if key is None:
            there = (
                f". The key is in {host}.crt: copy that file to {host}.key" if certificates.has_key(certificate) else ""
            )
            return f"contains {host}.crt but not its key, {host}.key{there}"
        try:
            found, *others = self._load(f"{host}.crt", certificates.certificates)
            public = self._load(f"{host}.key", certificates.server_key).public_key()
        except ValueError as error:
            return f"contains an {error}"
        if not isinstance(public, (rsa.RSAPublicKey, ec.EllipticCurvePublicKey)):
            return f"contains {host}.key, whose key type is not supported by ZooKeeper: use an RSA or EC key"
        if public in [one.public_key() for one in others] and public != found.public_key():
            return f"contains {host}.crt, whose certificates are in the wrong order: put the machine's own certificate first"
        if public != found.public_key():
            return f"contains {host}.key, which does not match {host}.crt"
        try:
            if authority:
                found.verify_directly_issued_by(authority)
        except (TypeError, ValueError, InvalidSignature):  # the first for a key of another kind
            return f"contains {host}.crt, which was not signed by ca.crt"
        if authority and names_other_key(found, authority):  # as releases before 2.0 wrote it for some authorities
            return f"contains {host}.crt, whose authority key identifier does not match ca.crt"
        if early := certificates.describe_early(found, _now()):
            return f"contains {host}.crt, which {early}: wait until then, or correct the controller's clock"
        if found.not_valid_after_utc < _now() + datetime.timedelta(days=days):
            return f"contains {host}.crt, which is valid only until {found.not_valid_after_utc:%F}"
        known = [name.lower() for name in certificate_names(found)]
        absent = [name for name in names if str(encode_name(name).value).lower() not in known]
        return (
            f"contains {host}.crt, which is not valid for {', '.join(absent)} (subject alternative names: "
            f"{', '.join(certificate_names(found)) or 'none'})"
            if absent
            else ""
        )

    def _refusal(self, host: str) -> str:
        """Say why machines with a user's certificates would not accept this one; they are asked as daemons ask, by OpenSSL."""
        try:
            greet(self.authority(), *self.read_certificate(host))
        except ssl.SSLCertVerificationError as error:
            if error.verify_code in NOT_SIGNED:
                return f"contains {host}.crt, which was not signed by ca.crt or by an intermediate CA included in {host}.crt"
            return f"contains {host}.crt, which other machines would not accept: {error.verify_message}"
        except ssl.SSLError as error:
            return f"contains {host}.crt, which cannot be used: {error.reason or error}"
        return ""

    def password_problem(self) -> str:
        """Say which of the passwords that are there cannot be used."""
        texts = {name: self.read(name) for name in PASSWORDS if not self.given.get(name)}
        odd = [name for name, text in texts.items() if text is not None and not PLAIN.fullmatch(text.strip())]
        return (
            f"contains invalid password files ({', '.join(odd)}): a password must not be empty and may contain only {PLAIN_IS}"
            if odd
            else ""
        )

    def certificate_problem(self, host: str, names: list[str]) -> str:
        """Say what is wrong with the certificates that a user has put here, which cannot be generated again."""
        if host.lower() == "ca":
            return (
                "reserves ca.crt for the CA certificate, which conflicts with this machine's name: rename the machine"
            )
        if self.data("ca.crt") is None:
            # The certificates of a deleted authority of ours are issued again.
            certificate = self.data(f"{host}.crt")
            strange = self._has_foreign_key() or (certificate is not None and not _made(certificate))
            return "contains certificates or a key, but the CA certificate ca.crt is missing" if strange else ""
        try:
            signers = self._load("ca.crt", certificates.certificates)
        except ValueError as error:
            return f"contains an {error}"
        if signers[0].not_valid_after_utc < _now():
            return f"contains a ca.crt that expired on {signers[0].not_valid_after_utc:%F}"
        if early := certificates.describe_early(signers[0], _now()):
            return f"contains a ca.crt that {early}: replace the authority, or correct the controller's clock"
        if not may_sign(signers[0]):
            return "contains a ca.crt that is not a CA certificate"
        above = {one.issuer for one in signers if one.subject == signers[0].subject}
        if not above & {one.subject for one in signers}:
            names_of = " and ".join(sorted(name.rfc4514_string() for name in above))
            return f"contains a ca.crt issued by {names_of}, but the daemons must also trust that issuer: append the issuer's certificate to ca.crt"
        if self.data("ca.key") is not None:
            try:
                same = self._load("ca.key", certificates.key).public_key() == signers[0].public_key()
            except ValueError as error:
                return f"contains an {error}"
            return self._authority_problem(host, names) if same else "contains ca.key, which does not match ca.crt"
        if self.data(f"{host}.crt") is None and certificates.has_key(self.data("ca.crt") or b""):
            return f"is missing {host}.crt. To generate the certificate using the key in ca.crt, copy ca.crt to ca.key"
        return self._problem(host, names, None) or self._refusal(host)


def _is_generated(certificate: x509.Certificate, host: str) -> bool:
    lifetime = certificate.not_valid_after_utc - certificate.not_valid_before_utc
    return lifetime == datetime.timedelta(days=HOST_DAYS) and certificate.subject == _name(host[:64])


def _made(certificate: bytes) -> bool:
    """Tell whether an authority that was made here signed a certificate."""
    try:
        issuer = certificates.certificates(certificate)[0].issuer
    except ValueError:
        return False
    return issuer.rfc4514_string().startswith(f"CN={AUTHORITY_NAME} ")


def _now() -> datetime.datetime:
    return datetime.datetime.now(datetime.UTC)


def _name(text: str) -> x509.Name:
    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, text)])


def _signing() -> x509.KeyUsage:
    """What an authority's key is for. Python 3.13 trusts none that does not say so, and no certificate that does not name its signer's key."""
    others = ("digital_signature", "content_commitment", "key_encipherment", "data_encipherment", "key_agreement")
    return x509.KeyUsage(
        key_cert_sign=True, crl_sign=True, encipher_only=False, decipher_only=False, **dict.fromkeys(others, False)
    )


def _builder(subject: x509.Name, issuer: x509.Name, key: rsa.RSAPrivateKey, days: int) -> x509.CertificateBuilder:
    begin = _now() - datetime.timedelta(days=1)  # for clocks that are behind
    builder = x509.CertificateBuilder().subject_name(subject).issuer_name(issuer).public_key(key.public_key())
    return (
        builder.add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)
        .serial_number(x509.random_serial_number())
        .not_valid_before(begin)
        .not_valid_after(begin + datetime.timedelta(days=days))
    )
