# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Send a request through the proxy that adds TLS to the scheduler of this machine."""

from __future__ import annotations

import http.client
import socket
import ssl
import time
from dataclasses import dataclass

from ansible_collections.aurora.cluster.plugins.module_utils._listening import listening
from ansible_collections.aurora.cluster.plugins.module_utils._look.hanging import PATIENCE

PROXY = "aurora-proxy.service"
# Each scheduler answers this page itself, with or without a leader. /leaderhealth has its own status 502.
PAGE = "/health"
NO_UPSTREAM = (502, 504)
REFUSED_LOGIN = (401, 403)
PAUSE = 1


@dataclass
class Passage:
    """Both texts are empty if the request got through, or if only its login was refused."""

    fault: str = ""
    unchecked: str = ""  # why the request shows nothing. A user's firewall or TLS settings may admit only the clients


def ask_proxy(address: str, port: int) -> Passage:
    """The request has no secret, so any certificate will do."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    url = f"https://{address}:{port}{PAGE}"
    try:
        plain = socket.create_connection((address, port), PATIENCE)
    except OSError as error:
        return Passage(unchecked=f"{url}: {error}")
    connection = http.client.HTTPConnection(address, port)
    try:
        with plain, context.wrap_socket(plain) as connection.sock:
            connection.request("GET", PAGE)
            with connection.getresponse() as response:
                status = response.status
    except TimeoutError:
        return Passage(fault=f"cannot reach its scheduler: {url} gave no answer within {PATIENCE} s")
    except (OSError, http.client.HTTPException) as error:
        return Passage(unchecked=f"{url}: {error}")
    if status in NO_UPSTREAM:
        return Passage(fault=f"cannot reach its scheduler: {url} returned HTTP {status}")
    return Passage() if status < 400 or status in REFUSED_LOGIN else Passage(unchecked=f"{url} returned HTTP {status}")


def check_proxy(patience: float = 0) -> Passage:
    """Ask the running proxy where it listens. patience: seconds for a scheduler that is just restarting."""
    end = time.monotonic() + patience
    for entry in listening():
        if entry["unit"] == PROXY:
            while (passage := ask_proxy(entry["address"], entry["port"])).fault and time.monotonic() < end:
                time.sleep(PAUSE)
            return passage
    return Passage(unchecked="the proxy has no open port")
