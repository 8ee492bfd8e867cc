# SPDX-License-Identifier: GPL-3.0-or-later
"""Certificates and keys as people save them: each form works, or is named with its remedy, and what was checked is what goes to machines."""

from __future__ import annotations

import codecs
import re
import ssl
import subprocess
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import certificates
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from cryptography import x509
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.serialization import pkcs7 as _pkcs7
from cryptography.hazmat.primitives.serialization import pkcs12 as _pkcs12

NAMES = ["one", "192.0.2.1"]
FILES = ("ca.crt", "one.crt", "one.key")
# What ZooKeeper finds in a file of PEM: no blanks at line ends, and no form of keys but PKCS #8.
FOUND_BY_ZOOKEEPER = r"(?i)-+BEGIN\s+.*%s[^-]*-+\s+([a-z0-9+/=\r\n]+)-+END\s+.*%s[^-]*-+"


@pytest.fixture(scope="module")
def made(tmp_path_factory):
    store = Secrets(str(tmp_path_factory.mktemp("secrets") / "new"))
    store.certificate("one", NAMES)
    return {name: store.data(name) for name in (*FILES, "ca.key")}


@pytest.fixture
def bring(made, tmp_path):
    """Put a user's files, some of them changed, where secrets are; there is no key to make others with."""

    def put(**changes: bytes) -> Secrets:
        for name in FILES:
            (tmp_path / name).write_bytes(changes.get(name.replace(".", "_"), made[name]))
        return Secrets(str(tmp_path))

    return put


def der(data: bytes) -> bytes:
    """Return what Windows exports by default."""
    return ssl.PEM_cert_to_DER_cert(data.decode())


def password(data: bytes) -> bytes:
    key = serialization.load_pem_private_key(data, None)
    closed = serialization.BestAvailableEncryption(b"hush")
    return key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, closed)


def older(data: bytes) -> bytes:
    key = serialization.load_pem_private_key(data, None)
    form = serialization.PrivateFormat.TraditionalOpenSSL
    return key.private_bytes(serialization.Encoding.PEM, form, serialization.NoEncryption())


def pkcs7(made: dict[str, bytes], encoding: serialization.Encoding) -> bytes:
    found = [x509.load_pem_x509_certificate(made["one.crt"])]
    return _pkcs7.serialize_certificates(found, encoding)


def pkcs12(made: dict[str, bytes]) -> bytes:
    """Return what Windows exports with the key."""
    key = serialization.load_pem_private_key(made["one.key"], None)
    found = x509.load_pem_x509_certificate(made["one.crt"])
    closed = serialization.BestAvailableEncryption(b"hush")
    return _pkcs12.serialize_key_and_certificates(b"one", key, found, None, closed)


DER = (serialization.Encoding.DER, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
FORMS = {
    "as it was": lambda data: data,
    "no newline at the end": bytes.rstrip,
    "blanks at line ends": lambda data: data.replace(b"\n", b" \n"),
    "blanks at both ends": lambda data: re.sub(rb"(?m)^(.*)$", rb"  \1\t", data),
    "CRLF": lambda data: data.replace(b"\n", b"\r\n"),
    "a byte-order mark": lambda data: codecs.BOM_UTF8 + data,
    "UTF-16": lambda data: data.decode().encode("utf-16"),
    "words around": lambda data: b"Bag Attributes\n    friendlyName: one\n" + data + b"\nThat is all.\n",
    "Latin-1 around": lambda data: b"friendlyName: B\xfcro\n" + data,
    "blank lines": lambda data: b"\n\n" + data.replace(b"-----\n", b"-----\n\n"),
}


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("name", FILES)
def test_a_file_in_another_form_goes_to_machines_as_all_daemons_read_it(made, bring, tmp_path, name, form):
    store = bring(**{name.replace(".", "_"): FORMS[form](made[name])})
    assert store.certificate_problem("one", NAMES) == ""
    certificate, key = store.certificate("one", NAMES)
    for text, kind, clean in (
        (store.authority(), "CERTIFICATE", made["ca.crt"]),
        (certificate, "CERTIFICATE", made["one.crt"]),
        (key, "PRIVATE KEY", made["one.key"]),
    ):
        [body] = re.findall(FOUND_BY_ZOOKEEPER % (kind, kind), text)
        assert body.split() == clean.decode().split("-----")[2].split()
    (tmp_path / "both.pem").write_text(key + certificate)
    ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(tmp_path / "both.pem")


@pytest.mark.parametrize("form", ["as it was", "no newline at the end", "words around", "CRLF"])
def test_a_good_file_stays_so_that_no_daemon_restarts(made, bring, form):
    """What release 0.2.0 brought to machines: the text as Python reads it."""
    changed = {name.replace(".", "_"): FORMS[form](made[name]) for name in FILES}
    before = {name: data.decode().replace("\r\n", "\n") for name, data in changed.items()}
    store = bring(**changed)
    assert store.authority() == before["ca_crt"]
    assert store.certificate("one", NAMES) == (before["one_crt"], before["one_key"].rstrip("\n") + "\n")


@pytest.mark.parametrize("glue", [b"", b"\n", b"Bag Attributes\n"])
def test_no_key_leaves_in_a_file_for_everybody(made, bring, glue):
    both = [made["ca.key"], made["ca.crt"]]
    for parts in (both, both[::-1], [older(both[0]), both[1]], [password(both[0]), both[1]]):
        store = bring(ca_crt=glue.join([b"", *parts]))
        assert store.certificate_problem("one", NAMES) == ""
        assert store.authority() == made["ca.crt"].decode()


@pytest.mark.parametrize("option", [["-text", "-noout"], ["-text"]])
@pytest.mark.system
def test_no_key_leaves_that_is_spelled_out(made, bring, option):
    """As people do who look at a key and save what they see."""
    spelled = subprocess.run(["openssl", "pkey", *option], input=made["ca.key"], check=True, capture_output=True).stdout
    store = bring(ca_crt=spelled + made["ca.crt"])
    assert store.certificate_problem("one", NAMES) == ""
    assert store.authority() == made["ca.crt"].decode()


def test_key_and_certificate_may_lie_in_one_file(made, bring):
    both = made["one.key"] + made["one.crt"]
    store = bring(one_crt=both, one_key=both)
    assert store.certificate_problem("one", NAMES) == ""
    assert store.certificate("one", NAMES) == (made["one.crt"].decode(), made["one.key"].decode())
    Path(store.path("one.key")).unlink()
    assert store.certificate_problem("one", NAMES).endswith("The key is in one.crt: copy that file to one.key")


@pytest.mark.parametrize(
    ("change", "said"),
    [
        (lambda made: {"one_crt": der(made["one.crt"])}, "invalid one.crt: expected PEM, found DER"),
        (lambda made: {"ca_crt": der(made["ca.crt"])}, "openssl x509 -inform DER -in ca.crt -out NEW"),
        (
            lambda made: {"one_key": password(made["one.key"])},
            "Remove the passphrase with: openssl pkey -in one.key -out NEW && mv NEW one.key",
        ),
        (
            lambda made: {"one_key": serialization.load_pem_private_key(made["one.key"], None).private_bytes(*DER)},
            "openssl pkey -inform DER -in one.key -out NEW && mv NEW one.key",
        ),
        (lambda made: {"one_key": made["one.crt"]}, "invalid one.key: no PEM private key found"),
        (lambda made: {"one_crt": made["one.key"]}, "invalid one.crt: no PEM certificate found"),
        (lambda made: {"one_crt": made["one.crt"][:-60]}, "invalid one.crt"),
        (lambda made: {"one_crt": b""}, "invalid one.crt"),
        (
            lambda made: {"one_crt": pkcs7(made, serialization.Encoding.PEM)},
            "openssl pkcs7 -print_certs -in one.crt -out NEW",
        ),
        (
            lambda made: {"ca_crt": pkcs7(made, serialization.Encoding.DER)},
            "openssl pkcs7 -inform DER -print_certs -in ca.crt -out NEW",
        ),
        (
            lambda made: {"one_key": pkcs12(made)},
            "expected PEM, found PKCS #12. Convert it with: openssl pkcs12 -nodes -in one.key",
        ),
        (lambda made: {"one_crt": pkcs12(made)}, "openssl pkcs12 -nodes -in one.crt -out NEW && mv NEW one.crt"),
        # Quoted in a mail, and taken from JSON.
        (
            lambda made: {"one_crt": made["one.crt"].replace(b"\nM", b"\n> M")},
            "is corrupt: copy the original file again",
        ),
        (
            lambda made: {"one_key": made["one.key"].replace(b"\n", b"\\n")},
            "invalid one.key: the text between",
        ),
        (lambda made: {"one_crt": made["ca.crt"] + made["one.crt"]}, "put the machine's own certificate first"),
        (
            lambda made: {"one_crt": made["one.crt"].rstrip() + made["ca.crt"]},
            "invalid one.crt: a newline is missing between two certificates",
        ),
        (
            lambda made: {"ca_crt": made["ca.crt"].rstrip() + made["ca.crt"]},
            "contains an invalid ca.crt: a newline",
        ),
    ],
)
def test_what_cannot_be_used_is_named_with_its_remedy(made, bring, change, said):
    assert said in bring(**change(made)).certificate_problem("one", NAMES)


def test_an_authority_s_key_in_the_wrong_file_is_named_where_it_is_needed(made, bring):
    store = bring(ca_crt=made["ca.key"] + made["ca.crt"])
    Path(store.path("one.crt")).unlink()
    assert store.certificate_problem("one", NAMES).endswith("using the key in ca.crt, copy ca.crt to ca.key")
    Path(store.path("ca.key")).write_bytes(Path(store.path("ca.crt")).read_bytes())
    assert store.certificate_problem("one", NAMES) == ""
    assert store.certificate("one", NAMES)[1].startswith("-----BEGIN PRIVATE KEY-----")


def test_what_is_written_anew_is_the_same_certificate(made):
    [found] = certificates.certificates(FORMS["blanks at line ends"](made["one.crt"]))
    assert found == x509.load_pem_x509_certificate(made["one.crt"])
