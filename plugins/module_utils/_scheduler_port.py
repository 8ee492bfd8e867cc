# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Choose the port for a call that needs a scheduler's login. The scheduler's own port has no TLS."""

from __future__ import annotations

import ipaddress
import socket
import ssl
import urllib.error

from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import create_context, credentials

CONNECT_TIMEOUT = 5  # seconds; a call may take much longer, but status must not wait that long for a closed port


def is_local(host: str, port: int) -> bool:
    """Return whether a connection to the host stays on this machine."""
    try:
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
            probe.connect((host, port))  # this only looks up the route
            own, peer = probe.getsockname()[0], probe.getpeername()[0]
    except OSError:
        return False
    return own == peer or ipaddress.ip_address(peer).is_loopback


def choose_port(host: str, port: int, proxy_port: int | None) -> int:
    """Return the proxy's port, unless the scheduler has no proxy or is on this machine. Raises URLError if the proxy does not answer."""
    authority = credentials().get("authority")
    if not proxy_port or not authority or is_local(host, port):
        return port
    try:
        with socket.create_connection((host, proxy_port), CONNECT_TIMEOUT) as plain:
            create_context(authority).wrap_socket(plain, server_hostname=host).close()
    except ssl.SSLError as error:
        raise urllib.error.URLError(f"TLS with the proxy on port {proxy_port} failed: {error}") from None
    except OSError as error:
        raise urllib.error.URLError(
            f"the proxy on port {proxy_port} does not answer ({error}). Check that aurora-proxy.service runs on {host}, "
            f"and that port {proxy_port} is open between the machines"
        ) from None
    return proxy_port
