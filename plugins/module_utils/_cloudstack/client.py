# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The one CloudStack client of the collection.

`cs` sends the requests; what it leaves open is done here: paging that loses no machine, waiting when the cloud says so,
trying reads again, several jobs side by side, and errors a person can act upon.
"""

from __future__ import annotations

import time
import traceback
from collections.abc import Callable
from functools import cached_property, partial

from ansible.module_utils.basic import missing_required_lib
from ansible_collections.aurora.cluster.plugins.module_utils._clouds import client, network
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import said_in
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import boolean, integer
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.errors import (
    CloudStackError,
    from_answer,
    from_page,
    is_error,
    unexpected,
)
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.pages import (
    PAGE_SIZE,
    collect,
    identity,
    payload,
    rows_of,
)
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.settings import resolve
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.signature import add_signature

try:
    import cs
    import requests
except ImportError:
    cs = None
    CS_IMPORT_ERROR = traceback.format_exc()
else:
    CS_IMPORT_ERROR = None

READS = ("list", "get", "query")
QUERY_JOB = "queryAsyncJobResult"
BAD_PARAMETER, INTERNAL = 431, 530
# Listings that only names are looked up in. What one of them hides is told as missing, and makes nothing twice.
LOOKUPS = (
    "listDiskOfferings",
    "listDomains",
    "listNetworkOfferings",
    "listNetworks",
    "listProjects",
    "listServiceOfferings",
    "listTemplates",
    "listZones",
)
# Servers, most of them older ones, count the machines, rules or tags of these along with them.
MISCOUNTED = ("listAffinityGroups", "listSecurityGroups", "listVolumes")


def from_options(options, log=None, seconds=None, warn=None, strict=False):
    """A client for what `options` (of a module or plugin), CLOUDSTACK_* variables and cloudstack.ini say.

    `log`, if given, is called with sentences about waiting and trying again, `warn` with what the user has to know.
    After `seconds`, all waiting ends. With `strict`, a listing that hides rows is an error.
    """
    if CS_IMPORT_ERROR:
        raise CloudStackError(None, missing_required_lib("cs"))
    return CloudStack(resolve(options), log, seconds, warn, strict)


class Job(client.Job):
    """A job may continue as another one. Both functions start that Job and return it, or return None.

    `otherwise(error)` is called if the job fails, and `then(result)` if the job or its substitute succeeds.
    """

    otherwise: Callable | None = None
    then: Callable | None = None


class CloudStack(client.Client):
    error = CloudStackError

    def __init__(self, settings, log=None, seconds=None, warn=None, strict=False):
        super().__init__(settings.poll_interval, log, seconds)
        self.settings = settings
        # The command that was sent last, and how many listings turned out to hide rows.
        self.last = None
        self.short = 0
        self.warn = warn or self._log
        self._strict = strict
        # Shrinks to what the server allows.
        self._page_size = PAGE_SIZE
        session = requests.Session()
        # A redirect would carry a signed request to somewhere else, or turn a POST into an empty GET.
        session.max_redirects = 0
        self._cs = cs.CloudStack(
            settings.endpoint,
            settings.key,
            settings.secret,
            timeout=settings.timeout,
            method=settings.method,
            verify=settings.ca_file,
            cert=settings.cert,
            cert_key=settings.cert_key,
            dangerous_no_tls_verify=settings.dangerous_no_tls_verify,
            session=session,
        )
        if settings.secret:
            self._cs._sign = partial(add_signature, settings.secret)  # `cs` has no option for this

    def call(self, command, **params):
        """What the server answers to `command`, without the wrappers around it."""
        return payload(self._request(command, params))

    def list(self, command, **params):
        """All rows of a listing, over as many pages as it takes."""
        rows, self._page_size = collect(
            command,
            lambda **page: self._page(command, {**params, **page}),
            self._page_size,
            self._log,
            lambda counted, listed: self._hides(command, counted, listed),
        )
        self._log(f"{command}: {len(rows)} rows")
        return rows

    def _page(self, command, params):
        answer = self._request(command, params)
        # Where nothing is listed, the count still tells that something is hidden.
        if command in MISCOUNTED and rows_of(command, answer):
            return {key: value for key, value in answer.items() if key != "count"}
        return answer

    def _hides(self, command, counted, listed):
        """Tell, or refuse, a listing that is shorter than the server itself says."""
        text = f"the API reported a total of {counted} but returned {listed}"
        remedy = "Run again, and contact your cloud provider if the problem persists."
        if self._strict and command not in LOOKUPS:
            raise CloudStackError(command, text, remedy)
        self.short += 1
        self.warn(f"The {command} response is incomplete: {text}. {remedy}")

    def start(self, command, **params):
        """Start an asynchronous command. One that the server carried out at once is a job that is done."""
        answer = self._request(command, params)
        resource = identity(answer)
        if answer.get("jobid") not in (None, ""):
            return Job(command, str(answer["jobid"]), resource)
        return Job(command, None, resource, payload(answer))

    def start_or(self, otherwise: Callable, command: str, **params: object) -> Job:
        """Start a command. `otherwise` is as in Job, and also gets an error that comes immediately."""
        try:
            job: Job = self.start(command, **params)
            job.otherwise = otherwise
        except CloudStackError as error:
            job = otherwise(error)
            if job is None:
                raise
        return job

    def chain(self, job: Job, then: Callable) -> Job:
        """Give a job its `then`, also if the server has carried it out immediately."""
        job.then = then
        if job.done:
            job.result = self._go_on(job, job.result)
        return job

    @cached_property
    def capabilities(self) -> dict:
        """What the cloud's settings allow this account. Empty if the cloud refuses to say."""
        try:
            return dict(self.call("listCapabilities"))
        except CloudStackError as error:
            if not error.refused:
                raise
            return {}

    @cached_property
    def may_start(self) -> bool:
        """Whether the account may start machines. The server checks that before it finds that no machine is named."""
        command = "startVirtualMachine"
        try:
            self.patiently(command, lambda: self._once(command, {}), reads=True)
        except CloudStackError as error:
            if not error.refused:
                raise
            return bool(error.code == BAD_PARAMETER)
        return False

    def internal(self, error):
        return error.code == INTERNAL

    def outcome(self, job):
        answer = self._request(QUERY_JOB, {"jobid": job.jobid})
        status = answer.get("jobstatus")
        if status in (None, "") or integer(status) == 0:
            return None
        result = answer.get("jobresult", {})
        result = payload(result) if isinstance(result, dict) else {"text": result}
        if integer(status) == 1 and not integer(answer.get("jobresultcode")) and not is_error(result):
            # Some servers tell the id only here.
            job.resource = job.resource or identity(result)
            return self._failure(job.command, result) or self._go_on(job, result)
        code = result.get("errorcode") or answer.get("jobresultcode") or INTERNAL
        said = said_in(result) or f"job {job.jobid} failed and the server gave no reason"
        error = self._api_error(job.command, 200, {}, {**result, "errorcode": code, "errortext": said})
        return self._instead(job, error) if job.otherwise else error

    def _instead(self, job, error):
        """What a failed job comes to: its error, or whatever the job comes to that takes its place."""
        try:
            other = job.otherwise(error)
        except CloudStackError as failure:
            return failure
        if other is None:
            return error
        # What was refused has changed nothing.
        self.changes -= 1
        job.jobid, job.otherwise = other.jobid, other.otherwise
        return self._go_on(job, other.result) if other.done else None

    def _go_on(self, job: Job, result: dict) -> object:
        """What a successful job comes to: its result, or whatever the job comes to that follows it."""
        try:
            other = job.then(result) if job.then else None
        except CloudStackError as failure:
            return failure
        if other is None:
            return result
        job.command, job.jobid, job.otherwise, job.then = other.command, other.jobid, other.otherwise, other.then
        return other.result

    def _failure(self, command, result):
        """The error of an answer that calls itself no success, else None."""
        if "success" not in result or boolean(result["success"]) is not False:
            return None
        said = result.get("displaytext") or "the server gave no reason"
        return CloudStackError(
            command, self._clean(said), "Run again, and contact your cloud provider if the problem persists."
        )

    def _request(self, command, params):
        """The answer to one command, tried again where that is safe and promises something."""
        return self.patiently(command, lambda: self._once(command, params), command.startswith(READS))

    def _once(self, command, params):
        self.calls += 1
        self.last = command
        try:
            answer = getattr(self._cs, command)(**params)
        except cs.CloudStackException as exc:
            answer = self._read_again(command, exc)
        # No `from`: these exceptions quote the address, and with it key and signature.
        except (requests.exceptions.RequestException, ValueError) as exc:
            raise network.from_exception(
                CloudStackError, command, exc, self.settings.endpoint, self.settings.timeout, self._clean
            ) from None
        if not isinstance(answer, dict):
            raise unexpected(command, answer, self.settings)
        if is_error(answer) and not answer.get("jobid"):
            raise self._api_error(command, 200, {}, answer)
        # What a job came to is no answer to the question after it.
        if command != QUERY_JOB and (failure := self._failure(command, payload(answer))):
            raise failure
        return answer

    def _read_again(self, command, exc):
        """The answer that `cs` could not make sense of: an error, or a document with one key too many."""
        response = exc.response
        if response is None:
            raise CloudStackError(command, self._clean(exc)) from None
        try:
            document = response.json()
        except ValueError:
            document = None
        if not isinstance(document, dict) or not document:
            raise from_page(
                command, response.status_code, response.headers, self._clean(response.text), self.settings
            ) from None
        wrapped = [document.get(f"{command}response".lower()), document.get("errorresponse")]
        answer = next((value for value in [*wrapped, *document.values()] if isinstance(value, dict)), document)
        if response.status_code != 200:
            raise self._api_error(command, response.status_code, response.headers, answer) from None
        return answer

    def _api_error(self, command, status, headers, answer):
        said = said_in(answer)
        clean = {**answer, "errortext": self._clean(said) if said else None}
        return from_answer(command, status, headers, clean, self.settings, time.time())
