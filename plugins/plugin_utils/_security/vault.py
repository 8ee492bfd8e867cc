# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Files of the secrets directory under Ansible Vault, and the rules that let git see only these files and certificates."""

from __future__ import annotations

import functools
import re
from collections.abc import Iterable
from typing import Any

from ansible import constants
from ansible.errors import AnsibleError
from ansible.parsing.vault import VaultLib, parse_vaulttext_envelope
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import list_vault_passwords
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.certificates import text_of

SETTING = "aurora_cluster_secrets_encrypted"
REMEDY = "pass the vault's password with --ask-vault-pass or --vault-password-file"
# In .gitignore. It also records that new secrets must be encrypted, because git may track their files.
HEADING = "# aurora.cluster: encrypted files and certificates"
OWNER = ".inventory"  # a line each for the inventory file and the cluster to which the directory belongs
# Both must match a whole file, so that no secret beside them gets into git.
ENCRYPTED = re.compile(rb"\$ANSIBLE_VAULT;[^\n]*\n[0-9a-f\s]+")
CERTIFICATES = re.compile(rb"(-----BEGIN CERTIFICATE-----[\w+/=\s]+-----END CERTIFICATE-----\s*)+")


def _trim(data: bytes) -> bytes:
    return text_of(data).lstrip().encode()


def is_encrypted(data: bytes) -> bool:
    return _trim(data).startswith(b"$ANSIBLE_VAULT;")


def may_be_shared(data: bytes) -> bool:
    return bool(ENCRYPTED.fullmatch(_trim(data)) or CERTIFICATES.fullmatch(_trim(data)))


@functools.cache  # deriving the key is slow on purpose, and a task reads a file many times
def _open_vault(name: str, data: bytes, passwords: tuple[tuple[str, Any], ...]) -> tuple[bytes, str, Any]:
    if not passwords:
        raise ValueError(f"{name} is encrypted: {REMEDY}")
    try:
        return VaultLib(list(passwords)).decrypt_and_get_vault_id(_trim(data))
    except (AnsibleError, ValueError):
        raise ValueError(f"cannot decrypt {name}: the vault's password is wrong, or the file is damaged") from None


def decrypt(name: str, data: bytes) -> bytes:
    """Return a file's plain content, whether the file is encrypted or not."""
    return _open_vault(name, data, list_vault_passwords())[0] if is_encrypted(data) else data


def choose_password(samples: Iterable[tuple[str, bytes]]) -> tuple[str, Any]:
    """Return vault id and secret for new files. They get both from the first sample that opens: name and content of an encrypted file."""
    passwords = list_vault_passwords()
    errors = []
    for name, data in samples:
        try:
            secret = _open_vault(name, data, passwords)[2]
        except ValueError as error:
            errors.append(error)
        else:  # the run may know the password under another id
            return parse_vaulttext_envelope(_trim(data))[3], secret
    if errors:
        raise errors[0]
    if not passwords:
        raise ValueError(f"new secrets must be encrypted ({SETTING}, or the directory's .gitignore): {REMEDY}")
    named = constants.DEFAULT_VAULT_ENCRYPT_IDENTITY
    fitting = [password for password in passwords if not named or password[0] == named]
    if len({secret.bytes for _id, secret in fitting}) != 1:
        ids = ", ".join(vault_id for vault_id, _secret in passwords)
        raise ValueError(f"new secrets need one vault id of {ids}: name it in ANSIBLE_VAULT_ENCRYPT_IDENTITY")
    return fitting[0]


def encrypt(text: str, vault_id: str, secret: Any) -> str:
    return VaultLib().encrypt(text, secret, vault_id).decode()


def compose_rules(present: str, shared: Iterable[str]) -> str:
    """Return a .gitignore that excepts the shared files. The user's own lines stay."""
    before, _heading, after = present.partition(HEADING)
    lines = before.splitlines()
    if "*" not in lines:
        lines.insert(0, "*")
    lines += [HEADING, "!/.gitignore", f"!/{OWNER}"]
    lines += ["!/" + re.sub(r"[\\*?\[ ]", r"\\\g<0>", name) for name in sorted(shared) if name.isprintable()]
    lines += [line for line in after.splitlines() if line and not line.startswith("!/")]
    return "\n".join(lines) + "\n"
