# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys of machines and balancers are checked without the library's test of their primes."""

from __future__ import annotations

import base64

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import certificates
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa


def damage(key, position):
    der = bytearray(
        key.private_bytes(serialization.Encoding.DER, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    )
    der[position] ^= 4
    return b"-----BEGIN PRIVATE KEY-----\n" + base64.encodebytes(der) + b"-----END PRIVATE KEY-----\n"


def test_damage_to_any_number_of_a_key_is_found():
    key = rsa.generate_private_key(65537, 2048)
    for position in range(40, 1200, 50):
        with pytest.raises(ValueError, match="is corrupt"):
            certificates.server_key(damage(key, position))


def test_the_primes_of_a_sound_key_are_not_tested(tmp_path, monkeypatch):
    store = Secrets(str(tmp_path))
    made = store.certificate("agent", ["agent"])
    monkeypatch.setattr(certificates, "key", None)
    assert store.certificate("agent", ["agent"]) == made
    monkeypatch.undo()
    (tmp_path / "ca.key").unlink()
    (tmp_path / "agent.key").write_bytes(damage(certificates.key(made[1].encode()), 700))
    assert "invalid agent.key" in store.certificate_problem("agent", ["agent"])
