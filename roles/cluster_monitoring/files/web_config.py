# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes the login and the certificate of a secured cluster's Prometheus, which wants passwords as bcrypt makes them."""

from __future__ import annotations

import json
import os
import shutil
from pathlib import Path

import bcrypt

TO = Path("/run/aurora-cluster/prometheus-web.yml")
CERTIFICATE = "/etc/aurora-cluster/cluster-monitoring.pem"  # with its key

known = json.loads(Path("/etc/aurora-cluster/credentials.json").read_text(encoding="utf-8"))
# bcrypt reads only 72 bytes of a password, and newer versions of the library refuse more.
users = {name: bcrypt.hashpw(password.encode()[:72], bcrypt.gensalt(10)).decode() for name, password in known["logins"]}
settings = {"basic_auth_users": users}
if known["authority"]:
    settings["tls_server_config"] = {"cert_file": CERTIFICATE, "key_file": CERTIFICATE}
os.umask(0o077)
TO.write_text(json.dumps(settings), encoding="utf-8")
shutil.chown(TO, "root", "prometheus")
TO.chmod(0o640)
