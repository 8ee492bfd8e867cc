# SPDX-License-Identifier: GPL-3.0-or-later
"""Sequences of calls about the jobs, cron jobs, updates and quota of one role, made from a seed. Many are meant to be refused."""

import json
import random

NAMES = ("one", "two", "three")
# Valid schedules have their run on a leap day, so that the clock starts nothing.
SCHEDULES = ("7 3 29 2 *", "7 3 29 FEB *", "*/20 3 29 2 0-6", "1-5/2,,9 3 29 feb-feb *")
BAD_SCHEDULES = ("@daily", "7 3 29 2", " 7 3 29 2 *", "7 3 * 2 7", "7 3 29 2 1", "5/10 3 29 2 *", "9-1 3 29 2 *")
UPDATE_CHANGES = ("abortJobUpdate", "pauseJobUpdate", "resumeJobUpdate", "rollbackJobUpdate")
WEIGHTS = {"startJobUpdate": 6, "createJob": 4, "scheduleCronJob": 4, "killTasks": 4, "abortJobUpdate": 6}
WEIGHTS |= {"descheduleCronJob": 3, "addInstances": 3, "setQuota": 3, "replaceCronTemplate": 2, "getJobUpdateDiff": 2}
WEIGHTS |= {"pauseJobUpdate": 2, "resumeJobUpdate": 2, "rollbackJobUpdate": 2, "restartShards": 1, "startCronJob": 1}


def make_resources(cpus, ram, disk):
    """Processors are binary fractions, so that the order of a sum does not decide."""
    return [{"numCpus": cpus}, {"ramMb": ram}, {"diskMb": disk}]


class Calls:
    def __init__(self, seed):
        self.random, self.role = random.Random(seed), f"role{seed}"

    def rarely(self):
        return self.random.random() < 0.1

    def make_key(self):
        return {"role": self.role, "environment": "prod", "name": self.random.choice(NAMES)}

    def make_count(self):
        return self.random.choice((0, 4001)) if self.rarely() else self.random.randint(1, 3)

    def make_config(self, key, service):
        choose = self.random.choice
        text = {"task": {"processes": [{"name": "main", "cmdline": choose(("echo a", "echo b"))}]}}
        dedicated = {"name": "dedicated", "constraint": {"value": {"negated": False, "values": [f"{self.role}/db"]}}}
        return {
            "job": key,
            "owner": {"user": "ann"},
            "isService": service != self.rarely(),
            "tier": choose(("preferred", "preferred", "preemptible")),
            "resources": make_resources(choose((0.25, 0.5, 1.0)), choose((16, 64)), choose((16, 64))),
            "constraints": [dedicated] if self.rarely() else [],
            "executorConfig": {"name": "AuroraExecutor", "data": json.dumps(text)},
            "container": {"mesos": {}},
            "maxTaskFailures": 1,
        }

    def make_job(self, key, cron):
        job = {"key": key, "owner": {"user": "ann"}, "instanceCount": self.make_count()}
        job["taskConfig"] = self.make_config(key, service=not cron)
        if cron != self.rarely():
            job["cronSchedule"] = self.random.choice(BAD_SCHEDULES if self.rarely() else SCHEDULES)
            policies = ("RUN_OVERLAP",) if self.rarely() else ("KILL_EXISTING", "CANCEL_NEW")
            job["cronCollisionPolicy"] = self.random.choice(policies)
        return job

    def make_request(self, key):
        """All instances are in one batch, because no task starts, and so no batch ends."""
        settings = {"updateGroupSize": 0 if self.rarely() else 100, "rollbackOnFailure": True}
        if self.random.random() < 0.2:
            instance = self.random.randint(0, 3)
            settings["updateOnlyTheseInstances"] = [{"first": instance, "last": instance}]
        return {"taskConfig": self.make_config(key, True), "instanceCount": self.make_count(), "settings": settings}

    def make_quota(self):
        choose = self.random.choice
        cpus = -1.0 if self.rarely() else choose((0.0, 1.0, 2.0, 3.0, 4.0))
        return {"ownerRole": self.role, "quota": {"resources": make_resources(cpus, choose((128, 512)), 256)}}

    def make_arguments(self, call):
        """The changes of an update get only the job, because each scheduler makes its own ids."""
        key, some = self.make_key(), self.random.sample(range(3), self.random.randint(1, 2))
        if call in ("createJob", "scheduleCronJob"):
            return {"description": self.make_job(key, cron=call == "scheduleCronJob")}
        if call == "replaceCronTemplate":
            return {"config": self.make_job(key, cron=True)}
        if call in ("startJobUpdate", "getJobUpdateDiff"):
            return {"request": self.make_request(key)}
        if call == "killTasks":
            return {"job": key, "instances": self.random.choice(([], some))}
        if call == "restartShards":
            return {"job": key, "shardIds": some}
        if call == "addInstances":
            return {"key": {"jobKey": key, "instanceId": some[0]}, "count": self.make_count()}
        return self.make_quota() if call == "setQuota" else {"job": key}

    def make_sequence(self, length):
        """It begins with a quota, because the schedulers differ for a role without one."""
        first = {"ownerRole": self.role, "quota": {"resources": make_resources(2.0, 256, 256)}}
        calls = self.random.choices([*WEIGHTS], [*WEIGHTS.values()], k=length)
        return [("setQuota", first), *((call, self.make_arguments(call)) for call in calls)]
