# SPDX-License-Identifier: GPL-3.0-or-later
"""{{docker.image[NAME][TAG]}} of job files: the image by its digest, so that a tag that moves changes no running job."""

import http.client
import json
import re
import urllib.error
import urllib.parse
import urllib.request

from ..clusters import entry_of

HUB = "https://registry-1.docker.io"  # unless clusters.json has docker_registry
TYPES = [f"application/vnd.{kind}+json" for kind in ("docker.distribution.manifest.v2", "oci.image.index.v1")]
TYPES.append("application/vnd.oci.image.manifest.v1+json")
PATIENCE = 30  # seconds for one answer


class RegistryError(Exception):
    """The registry does not tell the digest; the message says why."""


def ask(url: str, token: str | None = None) -> http.client.HTTPMessage:
    """Send a HEAD request to the registry, and return the response headers."""
    headers = {"Accept": ", ".join(TYPES), **({"Authorization": f"Bearer {token}"} if token else {})}
    request = urllib.request.Request(url, headers=headers, method="HEAD")
    with urllib.request.urlopen(request, timeout=PATIENCE) as answer:
        return answer.headers


def token_for(challenge: str) -> str:
    """What a registry wants from everybody, also for images that are public."""
    given = dict(re.findall(r'(\w+)="([^"]*)"', challenge))
    url = f"{given.pop('realm')}?{urllib.parse.urlencode(given)}"
    with urllib.request.urlopen(url, timeout=PATIENCE) as answer:
        given = json.load(answer)
    return given.get("token") or given["access_token"]  # of which some have one, and some the other


def digest(url: str) -> str:
    try:
        headers = ask(url)
    except urllib.error.HTTPError as error:
        challenge = error.headers.get("WWW-Authenticate", "")
        if error.code != 401 or not challenge.lower().startswith("bearer "):
            raise
        headers = ask(url, token_for(challenge))
    return headers["Docker-Content-Digest"] or "none"


def image(cluster: str, name: str, tag: str) -> str:
    """[REGISTRY/]NAME@DIGEST. Raises RegistryError."""
    registry = str(entry_of(cluster).get("docker_registry") or HUB).rstrip("/")
    try:
        found = digest(f"{registry}/v2/{name}/manifests/{tag}")
        if ":" not in found:
            raise ValueError("the response contains no digest")
    except (OSError, ValueError, KeyError, http.client.HTTPException) as error:
        raise RegistryError(f"failed to get the digest of {name}:{tag} from {registry}: {error}") from None
    return f"{name}@{found}" if registry == HUB else f"{urllib.parse.urlsplit(registry).netloc}/{name}@{found}"
