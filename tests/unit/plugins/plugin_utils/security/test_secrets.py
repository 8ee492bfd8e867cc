# SPDX-License-Identifier: GPL-3.0-or-later
"""The directory of a cluster's secrets: what is made there, kept, renewed, and refused."""

from __future__ import annotations

import datetime
import ssl
import stat
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import certificates
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.blockers import find_untimely_certificates
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import stored
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.stored import PASSWORDS
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa
from cryptography.x509.oid import ExtendedKeyUsageOID

NAMES = ["one", "192.0.2.1"]


@pytest.fixture(scope="module")
def made(tmp_path_factory):
    """A directory with an authority and one machine's certificate; the tests leave it as it is."""
    store = Secrets(str(tmp_path_factory.mktemp("secrets") / "new"))
    store.certificate("one", NAMES)
    return store


@pytest.fixture
def copy(made, tmp_path):
    for name in ("ca.crt", "ca.key", "one.crt", "one.key"):
        (tmp_path / name).write_text(made.read(name))
    return Secrets(str(tmp_path)), tmp_path


def test_passwords_are_made_once_and_are_their_owner_s_alone(tmp_path):
    directory = tmp_path / "secrets"
    with ThreadPoolExecutor(8) as many:
        assert len(set(many.map(lambda _: Secrets(str(directory)).password("agent"), range(40)))) == 1
    assert stat.S_IMODE(directory.stat().st_mode) == 0o700
    assert {stat.S_IMODE(path.stat().st_mode) for path in directory.iterdir()} == {0o600}
    assert (directory / ".gitignore").read_text() == "*\n"


def test_a_given_password_is_taken_and_not_written(tmp_path):
    store = Secrets(str(tmp_path / "secrets"), {"operator": "pass"})
    assert store.password("operator") == "pass"
    assert store.missing() == [name for name in PASSWORDS if name != "operator"]
    assert not (tmp_path / "secrets").exists()


@pytest.mark.parametrize(
    "password", ["a b", "a:b", "a@b", "a/b", "a'b", 'a"b', "a$b", "a%b", "a,b", "a\nb", "pä", "=a"]
)
def test_a_password_that_would_need_quotes_somewhere_is_refused_and_not_shown(tmp_path, password):
    with pytest.raises(ValueError, match="the operator password may contain only ASCII letters") as refusal:
        Secrets(str(tmp_path), {"operator": password}).password("operator")
    assert password not in str(refusal.value)


def test_another_password_is_another_set(tmp_path):
    one = Secrets(str(tmp_path))
    assert one.identity() == Secrets(str(tmp_path)).identity() != Secrets(str(tmp_path), {"operator": "x"}).identity()


def test_a_certificate_is_kept_while_it_is_good(made):
    before = made.read("one.crt")
    assert made.certificate("one", NAMES)[0] == before
    assert made.certificate_problem("one", NAMES) == ""


def test_a_certificate_is_renewed_before_its_end_and_for_another_name(copy, monkeypatch):
    store, directory = copy
    before = store.read("one.crt")
    renamed = store.certificate("one", [*NAMES, "uno"])[0]
    assert renamed != before == (directory / "one.crt.old").read_text()
    late = stored._now() + datetime.timedelta(days=stored.HOST_DAYS - 10)
    monkeypatch.setattr(stored, "_now", lambda: late)
    assert store.certificate("one", NAMES)[0] != renamed


@pytest.mark.parametrize(("ahead", "renewed"), [({"days": 2}, True), ({"days": 1, "minutes": 2}, False)])
def test_a_certificate_from_a_clock_that_was_ahead_is_issued_again(copy, monkeypatch, ahead, renewed):
    store, _directory = copy
    wrong = stored._now() + datetime.timedelta(**ahead)
    with monkeypatch.context() as patch:
        patch.setattr(stored, "_now", lambda: wrong)
        before = store.certificate("two", ["two"])[0]
    assert (store.certificate("two", ["two"])[0] != before) == renewed


def test_an_authority_whose_time_has_not_begun_is_named(tmp_path):
    (tmp_path / "ca.crt").write_text(signed("ca", ROOT, "ca", ROOT, AUTHORITY, begin=2))
    (tmp_path / "ca.key").write_text(pem(ROOT))
    assert "contains a ca.crt that is not valid before" in Secrets(str(tmp_path)).certificate_problem("one", NAMES)


@pytest.mark.parametrize(
    ("begin", "difference", "active", "offset", "told"),
    [
        (0, "content", True, 0, ""),
        (0, "content", True, -3700, ""),
        (0, "content", True, -2 * 86400, "is not valid before"),
        (10, "content", True, 0, "is not valid before"),
        (10, "missing", False, 0, "is not valid before"),
        (-10, "content", True, 0, "expired on"),
        (-10, "missing", True, 0, "expired on"),
        (-10, "missing", False, 0, ""),
        (-10, "mode", True, 0, ""),
    ],
)
def test_only_a_certificate_that_is_valid_now_replaces_one(begin, difference, active, offset, told):
    path = "/etc/aurora-cluster/cluster-balancer-_.pem"
    files = {path: {"content": of_one("root", ROOT, begin=begin) + pem(ONE)}}
    seen = {"daemons": {"unit": {"active": active, "differs": {path: difference, "/etc/other": "content"}}}}
    found = find_untimely_certificates(files, seen, offset)
    assert [f"{path} {told}" in text for text in found] == [True] * bool(told)


@pytest.mark.parametrize(("life", "day", "renewed"), [(730, 480, False), (730, 490, True), (365, 300, False)])
def test_only_our_certificates_are_renewed_in_their_last_third(copy, monkeypatch, life, day, renewed):
    store, _directory = copy
    with monkeypatch.context() as patch:
        patch.setattr(stored, "HOST_DAYS", life)
        before = store.certificate("two", ["two"])[0]
    late = stored._now() + datetime.timedelta(days=day)
    monkeypatch.setattr(stored, "_now", lambda: late)
    assert (store.certificate("two", ["two"])[0] != before) == renewed


@pytest.mark.parametrize(
    ("spoil", "told"),
    [
        (lambda directory: (directory / "one.key").unlink(), "but not its key"),
        (lambda directory: (directory / "one.crt").unlink(), "is missing one.crt"),
        (
            lambda directory: (directory / "one.key").write_text((directory / "ca.key.put").read_text()),
            "does not match one.crt",
        ),
        (lambda directory: (directory / "one.crt").write_text("nonsense"), "contains an invalid one.crt"),
        (lambda directory: (directory / "ca.crt").rename(directory / "ca.key"), "the CA certificate ca.crt is missing"),
    ],
)
def test_a_user_s_certificates_that_cannot_work_are_named(copy, spoil, told):
    store, directory = copy
    (directory / "ca.key").rename(directory / "ca.key.put")
    assert store.certificate_problem("one", NAMES) == ""
    spoil(directory)
    assert told in store.certificate_problem("one", NAMES)


def test_a_user_s_certificate_for_another_name_or_of_another_authority_or_too_old_is_named(
    copy, tmp_path_factory, monkeypatch
):
    store, directory = copy
    (directory / "ca.key").unlink()
    assert "not valid for two (subject alternative names: one, 192.0.2.1)" in store.certificate_problem("one", ["two"])
    other = Secrets(str(tmp_path_factory.mktemp("other")))
    (directory / "ca.crt").write_text(other.authority())
    assert "not signed by ca.crt" in store.certificate_problem("one", NAMES)
    late = stored._now() + datetime.timedelta(days=stored.AUTHORITY_DAYS + 1)
    monkeypatch.setattr(stored, "_now", lambda: late)
    assert "ca.crt that expired on" in store.certificate_problem("one", NAMES)


@pytest.mark.parametrize(
    "address", ["FD00::1", "fd00:0:0::1", "fe80::1%eth0", "::ffff:192.0.2.1", "m\u00fcller.example"]
)
def test_an_address_may_be_written_in_several_ways(copy, address):
    """A certificate that seemed to be for another address would be made anew, and its daemons restarted, with each look."""
    store, _directory = copy
    assert store.certificate("one", ["one", address]) == store.certificate("one", ["one", address])


def test_a_key_that_zookeeper_does_not_know_is_named(copy):
    store, directory = copy
    (directory / "ca.key").unlink()
    (directory / "one.key").write_text(pem(ed25519.Ed25519PrivateKey.generate()))
    assert "contains one.key, whose key type is not supported by ZooKeeper" in store.certificate_problem("one", NAMES)


def test_an_authority_s_key_is_not_overwritten(tmp_path):
    (tmp_path / "ca.key").write_text("mine")
    with pytest.raises(ValueError, match=r"ca\.key exists, but the matching CA certificate ca\.crt is missing"):
        Secrets(str(tmp_path)).certificate("one", NAMES)
    assert (tmp_path / "ca.key").read_text() == "mine"


def test_a_machine_s_certificate_does_not_take_the_place_of_the_authority_s(made):
    assert "rename the machine" in made.certificate_problem("ca", ["ca"])


@pytest.mark.parametrize("form", ["PKCS8", "TraditionalOpenSSL"])
def test_daemons_find_key_and_certificate_in_one_file(copy, form):
    store, directory = copy
    (directory / "ca.key").unlink()
    mine = serialization.load_pem_private_key(store.read("one.key").encode(), None)
    (directory / "one.key").write_text(pem(mine, form).rstrip())  # as editors leave it
    certificate, key = store.certificate("one", NAMES)
    assert key.startswith("-----BEGIN PRIVATE KEY-----\n")  # ZooKeeper reads no other
    (directory / "both.pem").write_text(key + certificate)
    ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(directory / "both.pem")


@pytest.mark.parametrize("key", [ec.generate_private_key(ec.SECP256R1()), ed25519.Ed25519PrivateKey.generate()])
def test_a_user_s_authority_signs_with_a_key_of_any_kind(tmp_path, key):
    (tmp_path / "ca.crt").write_text(signed("ca", key, "ca", key, AUTHORITY))
    (tmp_path / "ca.key").write_text(pem(key))
    store = Secrets(str(tmp_path))
    assert store.certificate_problem("one", NAMES) == ""
    assert store.certificate("one", NAMES) == store.certificate("one", NAMES)
    assert store._refusal("one") == ""


AUTHORITY = x509.BasicConstraints(ca=True, path_length=None)
ROOT, MIDDLE, ONE = (rsa.generate_private_key(65537, 2048) for _key in range(3))


def pem(key, form="PKCS8"):
    return key.private_bytes(
        serialization.Encoding.PEM, getattr(serialization.PrivateFormat, form), serialization.NoEncryption()
    ).decode()


def signed(subject, key, issuer, issuer_key, *extensions, begin=0):
    """Return a certificate that somebody else than the collection has made."""
    builder = x509.CertificateBuilder(
        stored._name(issuer), stored._name(subject), key.public_key(), x509.random_serial_number()
    )
    first = stored._now() + datetime.timedelta(days=begin, hours=-1)
    builder = builder.not_valid_before(first).not_valid_after(first + datetime.timedelta(days=9))
    for extension in extensions:
        builder = builder.add_extension(extension, critical=False)
    digest = None if isinstance(issuer_key, ed25519.Ed25519PrivateKey) else hashes.SHA256()
    return builder.sign(issuer_key, digest).public_bytes(serialization.Encoding.PEM).decode()


def of_one(issuer, key, *extensions, **when):
    names = x509.SubjectAlternativeName([stored.encode_name(name) for name in ("ONE", *NAMES[1:])])
    return signed("one", ONE, issuer, key, names, *extensions, **when)


@pytest.fixture(scope="module")
def company():
    """The certificates of an authority with another one below it, which signs those of machines."""
    return {
        "root": signed("root", ROOT, "root", ROOT, AUTHORITY),
        "middle": signed("middle", MIDDLE, "root", ROOT, AUTHORITY),
        "one": of_one("middle", MIDDLE),
        "of root": of_one("root", ROOT),
        "later": of_one("root", ROOT, begin=3),
        "for clients": of_one("root", ROOT, x509.ExtendedKeyUsage([ExtendedKeyUsageOID.CLIENT_AUTH])),
        "root of others": signed("root", ROOT, "others", MIDDLE, AUTHORITY),
        "no authority": signed("root", ROOT, "root", ROOT),
    }


@pytest.mark.parametrize(
    ("authority", "certificate", "told"),
    [
        (["root"], ["of root"], ""),
        (["root"], ["one", "middle"], ""),
        (["middle", "root"], ["one"], ""),
        (["root", "middle"], ["one"], ""),
        (["root", "root of others"], ["of root"], ""),
        (["root"], ["one"], "not signed by ca.crt or by an intermediate CA included in one.crt"),
        (["middle"], ["one"], "contains a ca.crt issued by CN=root, but the daemons must also trust that issuer"),
        (["no authority"], ["of root"], "contains a ca.crt that is not a CA certificate"),
        (["root"], ["later"], "contains one.crt, which is not valid before"),
        (["root"], ["for clients"], "other machines would not accept: unsuitable certificate purpose"),
    ],
)
def test_a_user_s_certificates_are_good_if_daemons_accept_them(tmp_path, company, authority, certificate, told):
    (tmp_path / "ca.crt").write_text("".join(company[name] for name in authority))
    (tmp_path / "one.crt").write_text("".join(company[name] for name in certificate))
    (tmp_path / "one.key").write_text(pem(ONE))
    problem = Secrets(str(tmp_path)).certificate_problem("one", NAMES)
    assert told in problem
    assert bool(told) == bool(problem)


@pytest.mark.system
def test_a_machine_reads_when_its_deployed_certificate_expires(copy, monkeypatch):
    def run(words):
        done = subprocess.run(words, capture_output=True, text=True, check=False)
        return done.returncode, done.stdout, done.stderr

    store, directory = copy
    certificate, key = store.certificate("one", NAMES)
    (directory / "mesos-agent.pem").write_text(key + certificate)
    monkeypatch.setattr(certificates, "DIRECTORY", str(directory))
    paths = [str(directory / name) for name in ("mesos-agent.pem", "missing.pem", "one.key")]
    end = x509.load_pem_x509_certificate(certificate.encode()).not_valid_after_utc.timestamp()
    assert certificates.read_expiry(run, paths) == {paths[0]: end}
