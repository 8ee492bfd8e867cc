# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The patience of a client: trying again where that is safe, waiting when the cloud says so, several jobs side by side."""

from __future__ import annotations

import re
import time
from urllib.parse import quote

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import CloudError, scrub

READ_RETRIES = 5
THROTTLE_RETRIES = 60
THROTTLE_TIME = 300
# A management server that restarts while jobs run is away for a while; the jobs go on or are there afterwards.
JOB_OUTAGE = 120


class Job:
    """An asynchronous job of the cloud. `resource` is the id of what it works on, where the server told it.

    `label` is what a person calls that, `began` when it was started, in seconds since 1970.
    `result` is a dict or a CloudError once it is done, and None before.
    """

    def __init__(self, command, jobid, resource=None, result=None):
        self.command = command
        self.jobid = jobid
        self.began = time.time()
        self.resource = resource
        self.label = command
        # Whether the machine that it deploys has been given its tags.
        self.tagged = False
        self.result = result

    @property
    def done(self):
        return self.result is not None


class Client:
    """The base of each cloud's client. A subclass brings

    settings             with `secrets`, which no message may tell
    outcome(job)         the result of a job, a dict, and None while it runs; a CloudError as the job's result if it
                         failed (returned); raises CloudError when the question itself got no answer
    internal(error)      whether such an error is about this one job's question only (others may be answered)
    """

    # Errors are of this class.
    error = CloudError

    def __init__(self, poll_interval, log=None, seconds=None):
        """`log`, if given, gets sentences about waiting and trying again. After `seconds`, all waiting ends."""
        self.poll_interval = poll_interval
        # Requests sent, and changes that were accepted, or may have been.
        self.calls = self.changes = 0
        # User data as it was sent, which a refusal may quote.
        self.sent_user_data = set()
        self._log = log or (lambda text: None)
        self._sleep = time.sleep
        self._clock = time.monotonic
        self.deadline = None if seconds is None else self._clock() + seconds

    def outcome(self, job):
        raise NotImplementedError

    def internal(self, error):
        return False

    def _clean(self, text):
        """`text` without secrets and without user data, of which it may have but the beginning."""
        text = str(text)
        for sent in self.sent_user_data:
            for beginning in (sent[:16], quote(sent[:16], safe="")):
                text = re.sub(re.escape(beginning) + r"[\w+/=%]*", "********", text)
        return scrub(text, self.settings.secrets)

    def left(self):
        """The seconds until all waiting ends."""
        return float("inf") if self.deadline is None else max(0.0, self.deadline - self._clock())

    def pause(self, seconds):
        """Sleep, but not past the deadline."""
        self._sleep(min(seconds, self.left()))

    def patiently(self, command, send, reads):
        """What `send()` returns, called again where that is safe and promises something. `reads`: it changes nothing."""
        faults = refusals = waited = 0
        while True:
            try:
                answer = send()
            except CloudError as error:
                delay = None
                if error.retry_after is not None:
                    refusals += 1
                    delay = max(error.retry_after, 0.05)
                    # The command was refused unseen, so any command may be repeated.
                    if refusals > THROTTLE_RETRIES or waited + delay > THROTTLE_TIME or delay > self.left():
                        raise
                    waited += delay
                    self._log(f"{command}: rate limited by the cloud API; retrying in {delay:g} s")
                elif error.passing and reads:
                    faults += 1
                    delay = 0.5 * 2 ** (faults - 1)
                    if faults > READ_RETRIES or delay > self.left():
                        raise
                    self._log(f"{error} Retrying in {delay:g} s")
                else:
                    if error.outcome_unknown and not reads:
                        self.changes += 1
                        if error.passing:
                            error.remedy = f"The request may still have succeeded: run again to check. {error.remedy}"
                    raise
            else:
                self.changes += not reads
                return answer
            self._sleep(delay)

    def wait(self, jobs, on_progress=None):
        """Wait until the deadline for all `jobs`; their results in order, each a dict or a CloudError.

        `on_progress(waiting, elapsed)` is called after each round with the jobs still waited for and the seconds.
        """
        jobs = list(jobs)
        began = answered = self._clock()
        while True:
            waiting = [job for job in jobs if not job.done]
            pause = self.poll_interval
            for job in waiting:
                try:
                    job.result = self.outcome(job)
                    answered = self._clock()
                    if isinstance(job.result, CloudError) and not job.resource:
                        self.changes -= 1
                except CloudError as error:
                    # It is the question that failed; the job, which it says nothing about, may be well.
                    internal = self.internal(error)
                    if not (error.passing or internal or error.retry_after is not None):
                        job.result = error
                        continue
                    if self._clock() - answered > JOB_OUTAGE:
                        self._give_up([job] if internal else waiting, error.text)
                    self._log(str(error))
                    pause = max(pause, error.retry_after or 0)
                    # The others would get no answer either.
                    if not internal:
                        break
            waiting = [job for job in waiting if not job.done]
            elapsed = self._clock() - began
            if on_progress:
                on_progress(waiting, elapsed)
            if waiting and not self.left():
                self._give_up(waiting, f"timed out after {elapsed:.0f} s")
                waiting = []
            if not waiting:
                return [job.result for job in jobs]
            self.pause(pause)

    def finish(self, jobs, on_progress=None):
        """Wait for jobs of which none may fail; their results. Raises the first error."""
        results = self.wait(jobs, on_progress)
        for result in results:
            if isinstance(result, CloudError):
                raise result
        return results

    def _give_up(self, jobs, text):
        for job in jobs:
            if not job.done:
                remedy = f"Job {job.jobid} may still be running in the cloud: run again to check the result, or increase job_timeout."
                job.result = self.error(job.command, text, remedy, outcome_unknown=True)
