# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The one client of Exoscale's API v2.

The vendor's library `exoscale` knows the operations, signs and sends. What it leaves open is done here: an endpoint for each
zone, time limits, trying reads again, several operations side by side, and errors a person can act upon.
"""

from __future__ import annotations

import time
from importlib.metadata import version

from ansible.module_utils.basic import missing_required_lib
from ansible_collections.aurora.cluster.plugins.module_utils._clouds import network
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.client import Client, Job
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import find_one, said_in
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.errors import (
    ExoscaleError,
    from_answer,
    from_operation,
)
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.settings import resolve

try:
    import requests
    from exoscale.api.exceptions import ExoscaleAPIException
    from exoscale.api.v2 import Client as Library
except ImportError:
    HAS_LIBRARY = False
else:
    HAS_LIBRARY = True

TESTED_LIBRARY = "0.16.4"
PAGE_REMEDIES = {None: "Check the endpoint, HTTPS_PROXY and NO_PROXY."}


def from_options(options, log=None, seconds=None):
    """A client for what `options` (of a module or plugin) and EXOSCALE_* variables say.

    `log`, if given, is called with sentences about waiting and trying again. After `seconds`, all waiting ends.
    """
    if not HAS_LIBRARY:
        raise ExoscaleError(None, missing_required_lib("exoscale"))
    return Exoscale(resolve(options), log, seconds)


class Operation(Job):
    """An operation of the API, which is asked for in the zone that has it."""

    def __init__(self, command, jobid, resource, zone):
        super().__init__(command, jobid, resource)
        self.zone = zone


class Exoscale(Client):
    error = ExoscaleError

    def __init__(self, settings, log=None, seconds=None):
        super().__init__(settings.poll_interval, log, seconds)
        self.settings = settings
        # The operation that was asked for last, for whoever reads about an answer that nobody understands.
        self.last = None
        self._zones = None
        self._libraries = {}
        self._response = None

    def zones(self):
        """All zones, each a map with `name`. None is passed over, because its machines would seem to be gone."""
        if self._zones is None:
            rows = self.list("list-zones")
            if not rows or not all(isinstance(row, dict) and row.get("name") for row in rows):
                raise ExoscaleError("list-zones", "the response has no valid zone list", "Check the endpoint.")
            self._zones = rows
        return self._zones

    def call(self, operation, zone=None, **params):
        """What the API answers to `operation`, a map. Without a `zone`, for what belongs to none."""
        reads = operation.startswith(("list-", "get-"))
        return self.patiently(operation, lambda: self._once(operation, zone, params), reads)

    def list(self, operation, zone=None, **params):
        """The rows of a listing, which always comes whole."""
        answer = self.call(operation, zone, **params)
        rows = answer.get(operation[len("list-") :])
        if not isinstance(rows, list):
            raise ExoscaleError(operation, "the response contains no list", "Check the endpoint.")
        self._log(f"{operation}: {len(rows)} rows")
        return rows

    def start(self, operation, zone=None, **params):
        """Start a change, as a job."""
        answer = self.call(operation, zone, **params)
        reference = answer.get("reference")
        resource = reference.get("id") if isinstance(reference, dict) else None
        job = Operation(operation, answer.get("id"), resource, zone)
        job.result = self._result(job, answer)
        if job.result is None and not job.jobid:
            text = said_in(answer) or "the response has no operation ID"
            job.result = ExoscaleError(operation, self._clean(text), "Run again to check the result.")
        return job

    def carry_out(self, operation, label=None, **params):
        """Start a change and wait for its end; the id of what it was about. Raises ExoscaleError."""
        job = self.start(operation, **params)
        job.label = label or operation
        self.finish([job])
        return job.resource

    def outcome(self, job):
        return self._result(job, self.call("get-operation", job.zone, id=job.jobid))

    def _result(self, job, answer):
        state = answer.get("state")
        if state == "success":
            return answer
        if state in ("failure", "timeout"):
            return from_operation(job.command, answer, self._clean(said_in(answer) or ""))
        return None

    def _endpoint(self, zone):
        """Where the API answers for a zone, or, without one, for what belongs to none."""
        if zone is None:
            return self.settings.endpoint
        found = find_one("zone", zone, [{"id": row["name"], **row} for row in self.zones()]).get("api-endpoint")
        if not isinstance(found, str):
            raise ExoscaleError("list-zones", f"the response has no endpoint for zone {zone}", "Run again.")
        return found

    def _library(self, zone):
        endpoint = self._endpoint(zone)
        if endpoint not in self._libraries:
            library = Library(self.settings.key, self.settings.secret, url=endpoint)
            session = getattr(library, "http_client", None)
            if session is None:
                raise self._unknown_library()
            # A redirect would carry a signed request to somewhere else.
            session.max_redirects = 0
            send = session.request

            def request(method, url, **more):
                if url.endswith(":start"):
                    # The library leaves a body out when nothing is in it, and the API's description asks for one here.
                    more.setdefault("json", {})
                self._response = send(method, url, timeout=self.settings.timeout, **more)
                return self._response

            session.request = request
            self._libraries[endpoint] = library
        return self._libraries[endpoint]

    def _send(self, operation, zone, params):
        if operation != "list-zones":
            return getattr(self._library(zone), operation.replace("-", "_"))(**params)
        # Unsigned, because a role may forbid a key to list zones. The library has no time limit here.
        # Without `auth`, requests would read ~/.netrc, and fail at a comment in Latin-1.
        url = f"{self.settings.endpoint}/zone"
        self._response = requests.get(url, timeout=self.settings.timeout, auth=lambda request: request)
        if self._response.status_code != 200:
            raise ExoscaleAPIException("", self._response)
        return self._response.json()

    def _once(self, operation, zone, params):
        if zone is not None:
            self._library(zone)
        self.calls += 1
        self.last = operation
        self._response = None
        try:
            answer = self._send(operation, zone, params)
        # No `from`: what the library and requests say quotes addresses and answers.
        except ExoscaleAPIException as exc:
            raise self._refusal(operation, exc.response) from None
        except (requests.exceptions.RequestException, ValueError) as exc:
            # A reply that is not JSON raises ValueError. So does an invalid address, which gets no reply.
            if isinstance(exc, ValueError) and self._response is not None:
                raise self._page(operation, self._response) from None
            raise self._unreached(operation, exc, self._endpoint(zone)) from None
        if self._response is None:
            # It went past `request` above, without a time limit. The first question shows it, before anything is changed.
            raise self._unknown_library()
        if not isinstance(answer, dict):
            raise self._page(operation, self._response)
        return answer

    def _unknown_library(self):
        text = f"version {version('exoscale')} of the exoscale Python library is not compatible with this collection"
        return ExoscaleError(None, text, f"Install the tested version: exoscale=={TESTED_LIBRARY}.")

    def _refusal(self, operation, response):
        try:
            document = response.json()
        except ValueError:
            document = None
        if not isinstance(document, dict):
            return self._page(operation, response)
        text = said_in(document) or "no reason given"
        return from_answer(
            operation, response.status_code, response.headers, self._clean(text), self.settings, time.time()
        )

    def _page(self, operation, response):
        return network.from_page(
            ExoscaleError,
            operation,
            response.status_code,
            response.headers,
            self._clean(response.text),
            self.settings.endpoint,
            PAGE_REMEDIES,
        )

    def _unreached(self, operation, exc, endpoint):
        error = network.from_exception(ExoscaleError, operation, exc, endpoint, self.settings.timeout, self._clean)
        if isinstance(exc, requests.exceptions.SSLError):
            error.remedy = (
                "Check the endpoint. If your proxy uses a private CA, set REQUESTS_CA_BUNDLE to the CA certificate."
            )
        return error
