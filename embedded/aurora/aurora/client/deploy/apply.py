# SPDX-License-Identifier: GPL-3.0-or-later
"""Carries out the plan that aurora.client.deploy.plan has kept, for some seconds at a time: `python3 -m aurora.client.deploy.apply`.

Between calls, the caller shows the progress. Changes continue in the cluster without this program, and its state is in a file
beside the plan. So it can be interrupted at any moment.
"""

import json
import sys
import time
from pathlib import Path
from typing import Any

from ...common.reasons import summarize_reason, word_update_failure
from ...common.states import TERMINAL
from ...protocol.replies import is_ok, refusal, words
from .. import _starts as starts
from ..client import Api
from ..commands import stalls
from ..commands.command import ACTIVE, BRIEF, id_of, instance_of, last_event, spans
from ..commands.updates import CLIENT_ID, ENDS, PAUSED
from ..commands.updates import GOING as UPDATING
from ..exit_codes import NETWORK, TIMEOUT, Exit
from ..job_files import same
from . import definitions, health, runs
from .order import AWAIT
from .plan import by_job, finish, key_of, path_of, write
from .run_store import RunStore

WAITING, GOING, DONE, FAILED, LEFT_OUT = "waiting", "going", "done", "failed", "left out"
ORDER = {AWAIT: 1, "create": 1, "update": 2, "remove": 4}
RAISE_QUOTA, GROW, LOWER_QUOTA = 0, 3, 5
AWAY = (NETWORK, TIMEOUT)  # what a command ends with when nobody leads
PAUSE = 1
Plain = dict[str, Any]


def turn_of(step: Plain, at: Plain) -> int:
    """Return when a step has its turn. Quotas rise first and fall last. Updates that need more of a quota follow the others."""
    if step["kind"] == "quota":
        return LOWER_QUOTA if step.get("lowers") and ("first" not in step or "raised" in at) else RAISE_QUOTA
    return GROW if step.get("grows") else ORDER[step["state"]]


def find_failure(tasks: list[Plain], since: int, service: bool = False) -> Plain | None:
    """Return the latest failed task. The scheduler has usually replaced it already."""
    failures = ("FAILED", "LOST", "FINISHED") if service else ("FAILED", "LOST")  # a service must not end
    failed = [task for task in tasks if task["status"] in failures]
    task = max(failed, key=lambda task: last_event(task).get("timestamp", 0), default=None)
    return task if task and last_event(task).get("timestamp", 0) >= since else None


def describe_failure(task: Plain) -> str:
    host, why = task["assignedTask"].get("slaveHost"), summarize_reason(task) or "no reason given"
    return f"instance {instance_of(task)} {task['status']}{f' on {host}' if host else ''}: {why}"


def executor_text(config: Plain) -> str:
    return config.get("executorConfig", {}).get("data", "")


def join_reasons(*reasons: str) -> str:
    """Return one reason on each line. The table of results shows only the first line."""
    return "\n  ".join(filter(None, reasons))


def trouble(tasks: dict[int, Plain]) -> str:
    """Return what keeps the instances from running."""
    bad = {i: task for i, task in tasks.items() if task["status"] not in ("RUNNING", *TERMINAL)}
    said = {f"instance {i} is {t['status']}: {summarize_reason(t) or 'no reason given'}" for i, t in bad.items()}
    return "; ".join(sorted(said)[:3])


class Carrier:
    """progress: step -> {"status", "said", "since", …}, which outlasts this program."""

    def __init__(self, plan: Plain, progress: dict[str, Plain], given: Plain) -> None:
        self.steps, self.given, self.api = plan["steps"], given, Api(plan["cluster"])
        self.guard, self.cluster = plan["guard"], plan["cluster"]
        self.store = RunStore(self.cluster, given.get("login", ""))
        self.progress = {name: progress.get(name, {"status": WAITING, "said": ""}) for name in self.steps}

    def named(self, status: str) -> list[str]:
        return [name for name, at in self.progress.items() if at["status"] == status]

    def mark(self, name: str, status: str, said: str = "", reached: float = 0, **more: Any) -> None:
        """Set how far a step is. reached is a number that grows with it, by which steps are known where nothing moves."""
        at = self.progress[name]
        # A failure is no progress: it would give the other stuck steps a new time limit.
        if status not in (at["status"], FAILED) or reached > at.get("reached", reached):
            at["since"] = time.time()
        at.update(status=status, said=said, reached=max(reached, at.get("reached", reached)), **more)

    # --- beginning ---------------------------------------------------------------------------------------------------

    def begin(self, name: str) -> None:
        """Make the call that a step consists of."""
        step = self.steps[name]
        try:
            if step["kind"] == "quota":
                self.set_quota(name, step)
            elif step["state"] == "remove":
                self.end(name, step)
            elif step["kind"] == "cron":
                self.api.call("scheduleCronJob", description=step["description"])
                self.mark(name, DONE, "scheduled")
            elif step["state"] == AWAIT:
                self.mark(name, GOING, "still running")
            elif "once" in step and self.join_other_run(name, step):
                return
            elif step["state"] == "create":
                self.create(step)
                self.mark(name, GOING, "created")
                if step["digest"]:
                    self.record(name, self.fetch_tasks([step["key"]])[step["key"]])
            else:
                self.update(name, step)
        except Exit as error:
            if error.code in AWAY:  # it may have been done or not, and is begun again, which does no harm
                raise
            self.mark(name, FAILED, str(error))

    def set_quota(self, name: str, step: Plain) -> None:
        """Set a quota. If some amounts rise and others fall, the step has two turns."""
        halfway = "first" in step and "raised" not in self.progress[name]
        resources = [{amount: value} for amount, value in step["first" if halfway else "amounts"].items()]
        self.api.call("setQuota", ownerRole=step["key"], quota={"resources": resources})
        if halfway:
            self.mark(name, WAITING, "raised", raised=True)
        else:
            self.mark(name, DONE, "set")

    def join_other_run(self, name: str, step: Plain) -> bool:
        """Take the result of a one-off job that somebody has started with the same settings since the plan, if there is one."""
        key, planned = step["key"], step["once"]
        record = self.store.read().get(key, {})
        tasks = self.fetch_tasks([key])[key]  # last, so that no job can start and end before createJob
        is_recorded = record.get("digest") == planned["digest"] and record["started"] != planned["started"]
        ids = [] if is_recorded and tasks and runs.knows_more(record, tasks) else [*map(id_of, tasks)]
        for task in definitions.add_data(self.api, tasks if ids else [], tasks):
            if not same.means(
                executor_text(task["assignedTask"]["task"]), executor_text(step["description"]["taskConfig"])
            ):
                self.progress[name].setdefault("old", []).append(id_of(task))
        if {*ids} - {*self.progress[name].get("old", [])}:
            self.mark(name, GOING, "started by another run")
        elif is_recorded:
            is_done = record["end"] == runs.FINISHED and record["instances"] >= step["description"]["instanceCount"]
            self.mark(name, DONE if is_done else FAILED, f"in another run, it {runs.describe(record)}")
        else:
            return False
        return True

    def create(self, step: Plain) -> None:
        try:
            self.api.call("createJob", description=step["description"])
        except Exit:
            # An earlier attempt may have done it, whose answer was lost, or somebody else has.
            groups = self.api.fetch_groups(key_of(step["key"]))
            new = executor_text(step["description"]["taskConfig"])
            if not groups or not all(same.means(executor_text(group["config"]), new) for group in groups):
                raise

    def record(self, name: str, tasks: list[Plain]) -> None:
        """Record what the tasks say of a one-off job that the scheduler has accepted."""
        step, at = self.steps[name], self.progress[name]
        if not (step.get("digest") and (tasks or "record" in at)):
            return
        count = step["description"]["instanceCount"]
        record = runs.make_record(step["digest"], count, tasks, at.get("record", {})) if tasks else at["record"]
        # A task that is killed while it waits leaves no trace.
        if record["end"] in (runs.UNKNOWN, runs.PENDING) and all(task["status"] == "KILLED" for task in tasks):
            record = {**record, "end": runs.KILLED}
        if record != at.get("record"):
            self.store.write({step["key"]: record})
            at["record"] = record

    def end(self, name: str, step: Plain) -> None:
        if step["kind"] == "cron":
            self.api.call("descheduleCronJob", job=key_of(step["key"]))
        self.api.call("killTasks", job=key_of(step["key"]), message="not defined in any job file")
        if step.get("recorded"):
            self.store.delete(step["key"])
        self.mark(name, GOING, "killing tasks")

    def update(self, name: str, step: Plain) -> None:
        if "update" in step:  # somebody has begun it before
            self.mark(name, GOING, "in progress", update=step["update"])
            return
        self.start_update(name, step)

    def start_update(self, name: str, step: Plain, unchanged: str = "") -> None:
        ours = {"key": CLIENT_ID, "value": f"{self.given['id']} {name}"}
        response = self.api.request("startJobUpdate", request={**step["request"], "metadata": [ours]}, message="")
        found = self.api.content(response)
        if "key" not in found and is_ok(response):
            # The upstream scheduler says so too while an update watches its last instances, as after a repeated call.
            query = {"jobKey": key_of(step["key"]), "updateStatuses": UPDATING}
            if active := self.api.call("getJobUpdateSummaries", jobUpdateQuery=query).get("updateSummaries"):
                self.mark(name, GOING, "in progress", update=active[0]["key"])
            else:
                self.mark(name, DONE, unchanged or words(response) or "unchanged")
        elif "key" in found and ours in (found.get("updateSummary") or {}).get("metadata", []):
            self.mark(name, GOING, "started", update=found["key"])
        else:
            self.mark(name, FAILED, refusal(response))

    # --- watching ----------------------------------------------------------------------------------------------------

    def fetch_tasks(self, keys: list[str]) -> dict[str, list[Plain]]:
        """Return the tasks of these jobs, without the tasks of earlier jobs with the same keys."""
        old = {task for step in [*self.steps.values(), *self.progress.values()] for task in step.get("old", [])}
        query, found = {"jobKeys": [*map(key_of, keys)]}, {key: list[Plain]() for key in keys}
        for task in self.api.call("getTasksWithoutConfigs", query=query).get("tasks", []) if keys else []:
            if task["assignedTask"]["taskId"] not in old:
                found.setdefault(path_of(task["assignedTask"]["task"]["job"]), []).append(task)
        return found

    def watch(self) -> None:
        """Look how far the steps are that were begun."""
        if not (going := self.named(GOING)):
            return
        updates = [name for name in going if "update" in self.progress[name]]
        found = self.fetch_tasks([self.steps[name]["key"] for name in going])
        for name in going:
            step = self.steps[name]
            tasks = found[step["key"]]
            self.record(name, tasks)
            mine = by_job(tasks).get(step["key"], {})
            if step["state"] == "remove":
                left = [i for i, task in mine.items() if task["status"] in ACTIVE]
                done = "descheduled" if step["kind"] == "cron" else "removed" if step.get("recorded") else "killed"
                self.mark(
                    name, GOING if left else DONE, f"{len(left)} tasks left" if left else done, 1 / (1 + len(left))
                )
            else:
                count = (step.get("request") or step["description"])["instanceCount"]
                mine = {i: task for i, task in mine.items() if i < count}
                if name in updates:
                    self.watch_update(name, mine)
                else:
                    self.watch_new(name, mine, [task for task in tasks if instance_of(task) < count])
            self.expire(name, mine)
            at = self.progress[name]
            failed = at["status"] == FAILED and step["state"] != "remove"
            if failed and (failure := find_failure(tasks, at.get("began", 0), step["kind"] == "service")):
                self.add_failure(name, failure)
            elif at["status"] == DONE and step["state"] != "remove":
                at["known"] = [task["assignedTask"]["taskId"] for task in tasks if task["status"] in TERMINAL]

    def add_failure(self, name: str, failure: Plain) -> None:
        at = self.progress[name]
        line = describe_failure(failure)
        if word_update_failure(failure) in at["said"]:  # the embedded scheduler's event has the reason
            line = line.partition(": ")[0]
        at["said"] = join_reasons(at["said"], line)
        if host := failure["assignedTask"].get("slaveHost"):
            at["task"] = {"host": host, "id": failure["assignedTask"]["taskId"]}

    def watch_done(self) -> None:
        """Fail the steps whose tasks have failed since the step was done."""
        names = [name for name in self.named(DONE) if "known" in self.progress[name]]
        found = self.fetch_tasks([self.steps[name]["key"] for name in names])
        for name in names:
            at, key = self.progress[name], self.steps[name]["key"]
            tasks = found[key]
            self.record(name, tasks)
            if self.steps[name]["kind"] == "job":  # it may use its max_task_failures
                tasks = [*by_job(tasks).get(key, {}).values()]
            new = [t for t in tasks if t["status"] != "LOST" and t["assignedTask"]["taskId"] not in at["known"]]
            ours = [t for t in new if "changed" not in at or instance_of(t) in at["changed"]]
            if failure := find_failure(ours, 0, self.steps[name]["kind"] == "service"):
                self.mark(name, FAILED, "failed after it had started")
                self.add_failure(name, failure)

    def watch_new(self, name: str, latest: dict[int, Plain], tasks: list[Plain]) -> None:
        """Watch a new job. A crashing service may be waiting for another job, so it gets the whole time limit."""
        step, since = self.steps[name], self.progress[name].setdefault("running", {})
        count, must_finish = step["description"]["instanceCount"], step.get("must_finish", False)
        verdict = starts.judge_start(tasks, since, time.time(), must_finish)
        starting = sum(task["status"] != "RUNNING" for task in verdict.waiting)
        finished = sum(task["status"] == "FINISHED" for task in latest.values())
        missing = {*range(count)} - {*latest} if must_finish or step["kind"] == "service" else set()
        if not latest or missing or (verdict.failed and not starting):
            why = "the job was killed by someone else"  # a task that is killed while it waits leaves no trace
            if failed := sum(task["status"] != "KILLED" for task in verdict.failed):
                why = f"{failed} of {count} instances failed"
            elif latest and missing and must_finish:
                why = f"instances {spans(missing)} have no result: they were killed, or the scheduler has pruned them"
            self.mark(name, FAILED, why)
        elif starting:
            settled = len(latest) - starting - len(verdict.failed)
            self.mark(name, GOING, f"{settled} of {len(latest)} tasks running", settled)
        elif not verdict.waiting:
            self.mark(name, DONE, "finished" if finished == len(latest) else f"running, {len(latest)} of {len(latest)}")
        elif must_finish:
            self.mark(name, GOING, f"running, {finished} of {count} tasks finished", count + finished)

    def watch_update(self, name: str, tasks: dict[int, Plain]) -> None:
        key = self.progress[name]["update"]
        result = self.api.call("getJobUpdateDetails", key=key, query={"key": key})
        details = (result.get("detailsList") or [result.get("details")])[0]
        if not details:
            self.mark(name, FAILED, f"update {key['id']} no longer exists on the scheduler")
            return
        status, events = details["update"]["summary"]["state"]["status"], details.get("instanceEvents") or []
        changed = {event["instanceId"] for event in events if event["action"] == "INSTANCE_UPDATED"}
        self.progress[name]["began"] = details["update"]["summary"]["state"].get("createdTimestampMs", 0)
        if status == "ROLLED_FORWARD":
            said = f"updated, {len(changed)} instance{'s' * (len(changed) != 1)}"
            if failed := {event["instanceId"] for event in events} - changed:
                said += f"; instances {spans(failed)} FAILED, which update_config allows"
            self.progress[name]["changed"] = sorted(changed)
            if key == self.steps[name].get(
                "update"
            ):  # an earlier run's update may have had another number of instances
                self.start_update(name, self.steps[name], said)
            else:
                self.mark(name, DONE, said)
        elif status in ENDS:
            messages = [event["message"] for event in details["updateEvents"] if event.get("message")]
            why = "; ".join(messages)
            self.mark(name, FAILED, join_reasons(f"{status}{why and ': '}{why}", trouble(tasks)))
        else:
            said = f"{status.lower().replace('_', ' ')}, {len(changed)} of {len(tasks)} instances updated"
            self.mark(name, GOING, said, len(events) + len(details["updateEvents"]))
            if status in PAUSED:
                self.mark(name, FAILED, f"the update is paused ({said}): resume it with `aurora update resume`")
            else:
                self.handle_pending(name, [*tasks.values()], details)

    def handle_pending(self, name: str, tasks: list[Plain], details: Plain) -> None:
        """Name the way out of an update that waits for an agent. After pending_timeout, take it."""
        at, limit = self.progress[name], self.given.get("pending_timeout")
        status, since = details["update"]["summary"]["state"]["status"], at.setdefault("pending", {})
        remedy = stalls.name_remedy(f"{self.cluster}/{self.steps[name]['key']}", status)
        if stalls.find_stalled(tasks, details, since, BRIEF):
            at["said"] += f", a task is PENDING. {remedy}"
        if limit and status == "ROLLING_FORWARD" and (stalled := stalls.find_stalled(tasks, details, since, limit)):
            stalls.roll_back(self.api, at["update"], stalls.describe_stall(self.api, stalled, limit))

    def expire(self, name: str, tasks: dict[int, Plain]) -> None:
        """Give up a step in which nothing has moved for too long. What it has begun goes on in the cluster."""
        at = self.progress[name]
        if at["status"] != GOING:
            return
        settings = self.steps[name].get("request", {}).get("settings", {})
        limit = self.given["timeout"] + settings.get("minWaitInInstanceRunningMs", 0) / 1000
        limit += self.given.get("pending_timeout", 0) if "update" in at else 0
        moved = max(other["since"] for other in self.progress.values() if "since" in other)
        if time.time() - moved > limit:
            abort = f"aurora update abort {self.cluster}/{self.steps[name]['key']}"
            still = f"The update is still open: `{abort}` ends it" if "update" in at else ""
            if self.steps[name].get("must_finish"):
                still = "The job goes on. Run this again to keep waiting, or raise jobs_timeout"
            said = f"no progress for {limit:.0f} s ({at['said']})"
            self.mark(name, FAILED, join_reasons(said, self.reasons(name, tasks), still))

    def reasons(self, name: str, tasks: dict[int, Plain]) -> str:
        """Return why tasks wait, as the scheduler says it, or else what became of them."""
        query = {"jobKeys": [key_of(self.steps[name]["key"])]}
        found = self.api.call("getPendingReason", query=query).get("reasons", [])
        pending = "; ".join(sorted({row["reason"] for row in found if row.get("reason")}))
        return f"PENDING: {pending}" if pending else trouble(tasks)

    # --- removals ----------------------------------------------------------------------------------------------------

    def find_unhealthy(self) -> str:
        """Return the first job of the files that neither runs nor has finished, with the reason."""
        for key, tasks in self.fetch_tasks([*self.guard["jobs"]]).items():
            job, known = self.guard["jobs"][key], {task["assignedTask"]["taskId"]: task for task in tasks}
            counted = ACTIVE if job["kind"] == "service" else (*ACTIVE, "FINISHED", "FAILED")
            latest = by_job([task for task in tasks if task["status"] in counted]).get(key, {})
            mine = {i: task for i, task in latest.items() if i < job["count"]}
            if len(mine) < (job["count"] if job["kind"] == "service" else 1):
                return f"{key} has {len(mine)} of {job['count']} instances"
            if why := health.describe_job(mine, known, time.time(), starts.STEADY):
                return f"{key} is not healthy: {why}"
        return ""

    def may_remove(self) -> bool:
        """Return whether removals may begin: an old job may be the only working copy. Leave them out after a failure."""
        removals = [name for name, step in self.steps.items() if step["state"] == "remove"]
        if any(self.progress[name]["status"] != WAITING for name in removals):
            return True
        why = self.guard["obstacle"] or next((f"{self.steps[n]['key']} has failed" for n in self.named(FAILED)), "")
        if not why:
            if not (why := self.find_unhealthy()):
                return True
            first = self.progress[removals[0]]
            if time.time() - first.setdefault("held", time.time()) <= self.given["timeout"]:
                first["said"] = f"waiting, because {why}"
                return False
        for name in self.named(WAITING):  # also the lower quotas, which count on the removals
            self.mark(name, LEFT_OUT, f"nothing is removed, because {why}")
        return False

    # --- the whole ---------------------------------------------------------------------------------------------------

    def find_blocked(self) -> set[str]:
        """Return the steps that wait for a job in their `after`. Leave a step out if that job cannot succeed."""
        statuses = {step["key"]: self.progress[name]["status"] for name, step in self.steps.items()}
        blocked = set()
        for name in self.named(WAITING):
            open_keys = [key for key in self.steps[name].get("after", []) if statuses[key] != DONE]
            lost = [f"{key} did not succeed" for key in open_keys if statuses[key] in (FAILED, LEFT_OUT)]
            if why := self.steps[name].get("obstacle") or ", ".join(lost):
                self.mark(name, LEFT_OUT, f"unchanged, because {why}")
                return self.find_blocked()  # other steps may wait for this step
            if open_keys:
                blocked.add(name)
        return blocked

    def turn(self, end: float) -> bool:
        """Begin what may begin, and look at what was begun. Return whether something is left to do."""
        self.watch()
        if not self.named(GOING):
            self.watch_done()
        blocked = self.find_blocked()
        if self.named(FAILED) and not self.given["keep_going"]:
            for name in self.named(WAITING):
                self.mark(name, LEFT_OUT, "an earlier job failed")
        ready = [name for name in self.named(WAITING) if name not in blocked]
        left = ready + self.named(GOING)
        if not left:
            return False
        now = min(turn_of(self.steps[name], self.progress[name]) for name in left)
        if now == ORDER["remove"] and not self.may_remove():
            return True
        for name in ready:
            rolling = self.steps[name]["state"] == "update" and self.steps[name]["kind"] == "service"
            if turn_of(self.steps[name], self.progress[name]) != now or (
                rolling and len(self.named(GOING)) >= self.given["at_once"]
            ):
                continue
            self.begin(name)
            if time.time() > end or (self.progress[name]["status"] == FAILED and not self.given["keep_going"]):
                break
        return True


def main() -> None:
    """Read {"keep", "id", "seconds", "at_once", "keep_going", "timeout", "pending_timeout", "login"} from standard input, and print the progress.

    `away` says why no scheduler could be asked, which passes when another one leads.
    """
    given = json.load(sys.stdin)
    kept, beside = Path(given["keep"]), Path(f"{given['keep']}.progress")
    before = json.loads(beside.read_text()) if beside.exists() else {}
    carrier, end = Carrier(json.loads(kept.read_text()), before, given), time.time() + given["seconds"]
    more, away = True, ""
    try:
        while (more := carrier.turn(end)) and time.time() < end:
            time.sleep(PAUSE)
    except (Exit, KeyboardInterrupt) as error:
        if getattr(error, "code", 0) not in AWAY:
            finish(error)
        away = str(error)
    finally:
        write(beside, carrier.progress)
    shown = {
        name: {key: at[key] for key in ("status", "said", "task") if key in at} for name, at in carrier.progress.items()
    }
    json.dump({"more": more, "away": away, "steps": shown}, sys.stdout)


if __name__ == "__main__":
    main()
