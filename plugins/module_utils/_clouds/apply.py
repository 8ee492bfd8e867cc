# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Carry out a plan for machines: all jobs side by side, and what goes wrong with one leaves the others alone."""

from __future__ import annotations

import time

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.client import Job
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import CloudError
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.plan import is_leaving, is_ours
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.provider import FAILED, MOVING

PROGRESS_INTERVAL = 30


class Progress:
    """Tells `log` what is still waited for: when that changes, and every half a minute."""

    def __init__(self, log):
        self._log = log
        self._told = None
        self._at = 0.0

    def __call__(self, waiting, elapsed):
        names = sorted({job.label for job in waiting})
        if names and (names != self._told or not 0 <= elapsed - self._at < PROGRESS_INTERVAL):
            since = time.strftime("%H:%M:%S", time.localtime(min(job.began for job in waiting)))
            self._log(f"Waiting for {', '.join(names)} [{elapsed:.0f} s elapsed, started at {since}]")
            self._at = elapsed
        self._told = names


def settle(provider, cluster, names=None):
    """The machines, once none of the cluster's is on its way from one state to another, and those that still are.

    Others than `names`, if given, matter only while they are being destroyed: until then they hold their groups and room.
    One that is stuck leaves half of the time to the others.
    """
    client = provider.client
    half = client.left() / 2
    waited = {}
    while True:
        machines = provider.machines()
        moving = [
            machine
            for machine in machines
            if (is_ours(machine, cluster) or machine.begun == cluster)
            and (is_leaving(machine) or (machine.state == MOVING and (names is None or machine.name in names)))
        ]
        if not moving or client.left() < half or not client.left():
            return machines, moving
        for machine in moving:
            waited.setdefault(machine.id, Job("settle", None)).label = f"{machine} ({machine.facts['state']})"
        waiting = [waited[machine.id] for machine in moving]
        provider.on_progress(waiting, time.time() - min(job.began for job in waiting))
        client.pause(client.poll_interval)


class Apply:
    """Starts what a plan says and waits for it. `failed` maps each machine to the reasons why it is not as wanted.

    `there` are the ids of the machines that there were before.
    """

    def __init__(self, provider, there):
        self._there = there
        # Deployments of this run that the cloud says have failed.
        self._failures = []
        self._provider = provider
        self._client = provider.client
        self._jobs = []
        # Whether an answer never came, and whether the cloud has turned out to give none at all.
        self._doubtful = self._silent = False
        self.failed = {}
        self.done = {}

    def run(self, steps):
        for step in [step for step in steps if step.action == "destroy"]:
            self._start(step, "destroyed", self._provider.destroy, step.machine)
        # A name, an address and a place within the quota are free once the machine that had them is gone.
        if self._jobs and any(step.is_new for step in steps):
            self._wait()
        for step in steps:
            if step.action == "deploy":
                self._deploy(step)
            elif step.action == "start" and step.machine.never_ran:
                self._start(step, "started", self._provider.start_first, step.machine, step.wanted)
            elif step.action == "start":
                self._start(step, "started", self._provider.start, step.machine)
            if step.machine and step.action in ("start", "keep") and (step.add_tags or step.remove_tags):
                self._tag(step, step.machine.id, step.remove_tags, step.add_tags)
        untagged = self._wait()
        for step, job in untagged:
            self._tag_late(step, job)
        if untagged:
            self._wait()
        self._tidy()

    def _tidy(self):
        """Remove what is left of machines that this very run failed to make, so that the next one can make them.

        Never a machine that was there before, nor one in another state than a failure leaves: it may have run, and hold data.
        """
        if not self._failures or not self._client.left():
            return
        try:
            machines = {machine.id: machine for machine in self._provider.machines()}
        except CloudError:
            # The next run finds and names them.
            return
        for step, job in self._failures:
            machine = machines.get(job.resource)
            if not machine or machine.id in self._there:
                continue
            if machine.state == FAILED:
                self._start(step, "tidied", self._provider.destroy, machine)
        self._wait()

    def _fail(self, name, error):
        self.failed.setdefault(name, []).append(str(error))
        self._doubtful = self._doubtful or error.outcome_unknown

    def _obstacle(self, outcome):
        """Why nothing more is started, or None. One lost answer is no reason, if the cloud answers the next question."""
        # A machine that was deployed gets its tag in any case, or nobody would know whose it is.
        if outcome != "tagged" and not self._client.left():
            return "Skipped because job_timeout had expired."
        if self._doubtful and not self._silent:
            try:
                self._provider.alive()
                self._doubtful = False
            except CloudError:
                self._silent = True
        return "Skipped because the cloud API stopped responding." if self._silent else None

    def _start(self, step, outcome, command, *arguments):
        """Start a command for a machine; return what it returned, a job or several, or None if the cloud refused it."""
        if obstacle := self._obstacle(outcome):
            self.failed.setdefault(step.name, []).append(obstacle)
            return None
        try:
            started = command(*arguments)
        except CloudError as error:
            self._fail(step.name, error)
            return None
        for job in started if isinstance(started, list) else [started]:
            job.label = step.name
            self._jobs.append((step, outcome, job))
        return started

    def _deploy(self, step):
        job = self._start(step, "deployed", self._provider.deploy, step.wanted)
        # Tagged at once: from here on it is found again, whatever becomes of its deployment and of this run.
        if job is not None and job.resource and not self._provider.tags_with_deployment:
            job.tagged = True
            self._tag(step, job.resource, {}, step.wanted.tags)

    def _tag(self, step, resource, remove, add):
        self._start(step, "tagged", self._provider.tag, resource, remove, add)

    def _tag_late(self, step, job):
        """Tag a machine whose id only the end of its deployment told, if anything did."""
        if job.resource:
            self._tag(step, job.resource, {}, step.wanted.tags)
        else:
            self.failed.setdefault(step.name, []).append(
                "The machine was deployed but not tagged because the cloud API did not return the machine ID. Run again."
            )

    def _wait(self):
        """Wait for all jobs. Returns the deployments that succeeded and whose machines have no tags yet."""
        jobs, self._jobs = self._jobs, []
        results = self._client.wait([job for _step, _outcome, job in jobs], self._provider.on_progress)
        untagged = []
        for (step, outcome, job), result in zip(jobs, results, strict=False):
            if isinstance(result, CloudError):
                self._fail(step.name, result)
                if outcome == "deployed" and job.resource and not result.outcome_unknown:
                    self._failures.append((step, job))
                continue
            self.done.setdefault(outcome, []).append(step.name)
            if outcome == "deployed" and not (self._provider.tags_with_deployment or job.tagged):
                untagged.append((step, job))
        return untagged
