# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What stood between this machine and a cloud's API, in words: network, certificates, proxies, pages that are no API."""

from __future__ import annotations

import html
import re
import socket

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import retry_after

try:
    import requests
except ImportError:
    requests = None


def innermost(exc):
    """The first cause of `exc`. The outer ones quote the address, and with it key and signature."""
    seen = []
    while exc not in seen:
        seen.append(exc)
        inner = [exc.__cause__, exc.__context__, getattr(exc, "reason", None), *exc.args]
        exc = next((one for one in inner if isinstance(one, BaseException)), exc)
    return exc


def from_exception(error, command, exc, endpoint, timeout, clean):
    """An `error` (a class) for `exc` of requests: its innermost reason, which names no address.

    `clean` takes secrets out of a text.
    """
    errors = requests.exceptions
    if isinstance(exc, ValueError) and not isinstance(exc, errors.InvalidSchema):
        # Not in its own words, which may quote the password of a proxy.
        text = f"the endpoint ({endpoint}) or a proxy URL is malformed"
        return error(command, text, "Check the endpoint, HTTPS_PROXY, HTTP_PROXY and NO_PROXY.")
    if isinstance(exc, errors.TooManyRedirects):
        target = exc.response.headers.get("Location", "") if exc.response is not None else ""
        text = f"{endpoint} redirects to {target.split('?', 1)[0] or 'another address'}"
        return error(command, clean(text), "If the redirect target is the cloud API, use that URL as the endpoint.")
    if isinstance(exc, errors.Timeout):
        sent = not isinstance(exc, errors.ConnectTimeout)
        text = f"{endpoint} did not respond within {timeout:g} s"
        return error(command, text, "Increase `timeout` if the cloud API is slow.", passing=True, outcome_unknown=sent)
    reason = innermost(exc)
    said = clean(getattr(reason, "strerror", None) or reason)
    if isinstance(exc, errors.SSLError):
        remedy = "Check the host name. If the cloud uses a private CA, set `ca_file` to the CA certificate."
        return error(command, f"cannot establish a TLS connection to {endpoint}: {said}", remedy)
    if isinstance(exc, errors.ProxyError):
        remedy = "Check HTTPS_PROXY, HTTP_PROXY and NO_PROXY."
        return error(command, f"cannot reach {endpoint} through the proxy: {said}", remedy, passing=True)
    broken = isinstance(exc, (errors.ConnectionError, errors.ChunkedEncodingError, errors.ContentDecodingError))
    remedy = "Check the endpoint and your network connection, and make sure the cloud API is up."
    sent = not isinstance(reason, (ConnectionRefusedError, socket.gaierror))
    text = f"cannot reach {endpoint}: {said}"
    return error(command, text, remedy, passing=broken, outcome_unknown=broken and sent)


def from_page(error, command, status, headers, body, endpoint, remedies):
    """An `error` (a class) for an answer that is not the API's: a proxy's page, a login page, a broken document.

    `remedies` maps a status, and None for all others, to what the user can do.
    """
    kind = headers.get("Content-Type", "no content type").split(";")[0]
    title = re.search(r"<title[^>]*>(.*?)</title>", body, re.IGNORECASE | re.DOTALL)
    said = html.unescape(title.group(1)) if title else re.sub(r"<[^>]*>", " ", body)[:160]
    said = " ".join(said.split())
    shown = repr(said) if said else "no text in the body"
    text = f"{endpoint} returned HTTP {status} ({kind}) instead of a JSON API response: {shown}"
    if status == 407:
        remedy = "The proxy requires authentication: add the user name and password to HTTPS_PROXY."
    elif status in (502, 503, 504):
        remedy = "The cloud API behind the proxy or load balancer is unavailable or overloaded: try again later."
    elif status in (401, 403):
        remedy = "A proxy or gateway rejected the request: check HTTPS_PROXY and NO_PROXY."
    else:
        remedy = remedies.get(status, remedies[None])
    passing = status in (500, 502, 503, 504)
    result = error(command, text, remedy, passing=passing, outcome_unknown=passing)
    if status == 429:
        result.retry_after = retry_after(body, headers)
    return result
