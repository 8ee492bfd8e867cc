# SPDX-License-Identifier: GPL-3.0-or-later
"""Rolling updates, in batches, and back again when too many instances fail.

The table `updates` has the latest one of each job, by the job's path. The table `history` has the earlier ones, by their ids.
"""

import collections
import logging
import time
import uuid
from typing import Any

from ..common.reasons import word_update_failure
from ..common.states import ACTIVE, TERMINAL
from .configs import groups, same
from .tasks import CONFIG, KEY, MESSAGE, Refused, Updating, check_shape, job_of, path_of

Fields = dict[str, Any]

log = logging.getLogger("updates")
MOST_COMPARED = 50_000  # instances; a diff needs no login, and must not fill the memory
PAUSES = {"ROLLING_FORWARD": "ROLL_FORWARD_PAUSED", "ROLLING_BACK": "ROLL_BACK_PAUSED"}
GOING = (*PAUSES, *PAUSES.values())
ENDS = ("ROLLED_FORWARD", "ROLLED_BACK", "ABORTED", "FAILED", "ERROR")
# What a client asks for -> status -> the next one
CHANGES = {"pause": PAUSES, "resume": {paused: status for status, paused in PAUSES.items()}}
CHANGES["abort"] = dict.fromkeys(GOING, "ABORTED")
CHANGES["rollback"] = dict.fromkeys(("ROLLING_FORWARD", "ROLL_FORWARD_PAUSED"), "ROLLING_BACK")
SETTINGS = {"batch_size": int, "watch_secs": int, "max_per_shard_failures": int, "max_total_failures": int}
SETTINGS |= {"rollback_on_failure": bool, "wait_for_batch_completion": bool}
# before: [[instances, their configuration]]; done: the instances that have arrived, forward or back
# reverted, if any: the instances that a rollback had to change
UPDATE = {"id": str, "job": KEY, "user": str, "status": str, "settings": SETTINGS, "config": CONFIG, "before": [list]}
UPDATE |= {"instances": [int], "remove": [int], "done": [int], "events": [{"timestampMs": int, "status": str}]}


def check(update, path):
    check_shape(update, UPDATE, "update")
    if path != path_of(update["job"]) or update["status"] not in GOING + ENDS or not update["events"]:
        raise Refused("the update record has an invalid job key, status or event list")


def check_earlier(update: Fields, name: str) -> None:
    check_shape(update, UPDATE, "update")
    if name != update["id"] or update["status"] not in ENDS or not update["events"]:
        raise Refused("the update record has an invalid ID, status or event list")


def list_failures(tasks: list[Fields], target: Fields | None, update: Fields) -> list[Fields]:
    """Return those of an instance's tasks that the update started for this target, and that have ended by themselves."""
    ended = [t for t in tasks if t["status"] in ("FAILED", "FINISHED") and t.get("update") == update["id"]]
    return [task for task in ended if same(task["assignedTask"]["task"], target, "limited" in update)]


def count_failures(tasks: list[Fields], target: Fields | None, update: Fields) -> int:
    """Ended tasks may be pruned, so each task also says how many have ended before it."""
    later = [t for t in tasks if t.get("ends") and t.get("update") == update["id"]]
    ends = [t["ends"] for t in later if same(t["assignedTask"]["task"], target, "limited" in update)]
    return max([len(list_failures(tasks, target, update)), *ends])


def explain_failures(failures: list[Fields], cluster: str) -> str:
    """Return the first instance that has failed, its last reason, and how to read its output."""
    if not failures:
        return "too many instances have failed, and their tasks are no longer kept"
    instance, *more = sorted({task["assignedTask"]["instanceId"] for task in failures})
    own = [task for task in failures if task["assignedTask"]["instanceId"] == instance]
    last = max(own, key=lambda task: task["taskEvents"][-1]["timestamp"])
    who = f"instance {instance} and {len(more)} more" if more else f"instance {instance}"
    command = f"aurora task logs --previous --stderr {cluster}/{path_of(job_of(last))}/{instance}"
    return f"{who} {word_update_failure(last)} `{command}`"


def progress(tasks, target, update, age):
    """How far an instance, which has had these tasks, is on its way to its target: a configuration, or None."""
    if count_failures(tasks, target, update) > update["settings"]["max_per_shard_failures"]:
        return "failed"
    if not (active := next((task for task in tasks if task["status"] in ACTIVE), None)):
        return "waits" if target else "done"
    if not same(active["assignedTask"]["task"], target, "limited" in update):
        return "changes" if active["status"] == "KILLING" else "waits"
    return "done" if active["status"] == "RUNNING" and age(active) >= update["settings"]["watch_secs"] else "changes"


def batch(settings, over):
    """(the size of the present batch, how much of it is over) when so many instances are. Of several sizes the last is repeated."""
    *first, last = settings.get("batch_sizes") or [settings["batch_size"]]
    for size in first:
        if over < size:
            return size, over
        over -= size
    return last, over % last


class Updates:
    def __init__(self, scheduler):
        self.scheduler, self.store, self.known = scheduler, scheduler.store, scheduler.store.tables["updates"]
        self.history = scheduler.store.tables["history"]

    def find(self, query, earlier=False):
        """The latest update of each job of a role or environment, or of one job, the youngest first; earlier: those before too."""
        # One is in both tables if its successor could not be stored.
        kept = {u["id"]: u for u in (*self.known.values(), *(reversed(self.history.values()) if earlier else ()))}
        found = [u for u in kept.values() if all(u["job"].get(part) == value for part, value in query.items())]
        return sorted(found, key=lambda update: -update["events"][0]["timestampMs"])

    def prune(self) -> None:
        """Forget the ended updates of jobs without tasks, and the updates that are too old or too many."""
        jobs = {path_of(job_of(task)) for task in self.store.tasks.values()}
        for path, update in [*self.known.items()]:
            if path not in jobs and update["status"] in ENDS:
                self.store.delete(path, "updates")
        jobs.update(self.known)
        for name, update in [*self.history.items()]:
            if path_of(update["job"]) not in jobs:
                self.store.delete(name, "history")
        self.trim_history({})

    def trim_history(self, query: Fields) -> None:
        """An active update is not counted. The latest one of a job stays however old it is."""
        flags, younger = self.scheduler.flags, collections.Counter[str]()
        for update in self.find(query, earlier=True):
            path, age = path_of(update["job"]), time.time() - update["events"][0]["timestampMs"] / 1000
            many = younger[path] >= flags.job_update_history_per_job_threshold
            if update["id"] in self.history and (many or age > flags.job_update_history_pruning_threshold):
                self.store.delete(update["id"], "history")
            younger[path] += update["status"] in ENDS

    def refuse_during(self, key):
        update = self.known.get(path_of(key))
        if path_of(key) in self.scheduler.creating:
            raise Refused(f"Job {path_of(key)} is still being created")
        if update and update["status"] in GOING:
            raise Updating(f"Job {path_of(key)} is being updated; wait for update {update['id']} or abort it")

    def is_rolling(self, key: Fields) -> bool:
        return self.known.get(path_of(key), {}).get("status") in PAUSES

    def is_limited(self, key: Fields) -> bool:
        return key["role"] in self.store.tables["quotas"]

    def configs(self, key):
        """{active instance: its configuration}, without those that are being killed."""
        check_shape(key, KEY, "job")
        found = [task["assignedTask"] for task in self.scheduler.tasks(*ACTIVE, job=key) if task["status"] != "KILLING"]
        return {assigned["instanceId"]: assigned["task"] for assigned in found}

    def add(self, key, instance, count):
        """More instances like one that there is. Returns their numbers."""
        self.refuse_during(key)
        self.scheduler.crons.refuse_template(key)
        old = self.configs(key)
        if instance not in old or count < 1:
            raise Refused(f"Instance {instance} of {path_of(key)} is not active, or {count} is not above 0")
        self.scheduler.check(old[instance], len(old) + count)
        self.scheduler.quotas.check_instances(old[instance], count)
        last = max(task["assignedTask"]["instanceId"] for task in self.scheduler.tasks(*ACTIVE, job=key))
        new = [*range(last + 1, last + 1 + count)]
        self.scheduler.capacity.check_growth(old[instance], new)
        for number in new:
            self.scheduler.set_status(self.scheduler.make_task(old[instance], number), "PENDING")
        return new

    def diff(self, key, description, only=None, trim=False, any_count=False):
        """What an update would do with which instances, or with only those that are given; trim: of these it removes any
        that the job has no longer; any_count: also for a number of instances that no job may have."""
        old, config, count = self.configs(key), description["taskConfig"], description["instanceCount"]
        self.scheduler.check(config, 1 if any_count and 0 <= count <= MOST_COMPARED else count)
        self.scheduler.crons.refuse_template(key)
        limited = self.is_limited(key)
        wanted = {*old, *range(count)} if only is None else {*only}
        meant = [i for i in sorted({*old, *range(count)}) if i in wanted]
        new = [i for i in meant if i < count or not (trim or only is None)]
        changed = {i: old[i] for i in new if i in old and not same(config, old[i], limited)}
        change = {"add": [i for i in new if i not in old], "remove": [i for i in meant if i not in new]}
        return change | {
            "update": groups(changed, limited),
            "unchanged": [i for i in new if i in old and i not in changed],
        }

    def start(self, description, instances=None, message=None, trim=False, login=None):
        """The new update's id, or None where nothing would change. Without a login, its author is whom the client names."""
        config, settings = description["taskConfig"], description["settings"]
        key, user = config["job"], login or str(config.get("owner", {}).get("user", ""))
        change, old = self.diff(key, description, instances, trim, any_count=trim), self.configs(key)
        touched = sorted([*change["add"], *change["remove"], *(i for group, _old in change["update"] for i in group)])
        check_shape(settings, SETTINGS, "settings")
        if not config["isService"]:
            raise Refused("Updates are not supported for non-service tasks.")
        if settings["batch_size"] < 1 or min(settings[name] for name in SETTINGS) < 0:
            raise Refused("update_config: batch_size must be above 0, and no other number below it")
        if not touched:
            self.refuse_during(key)  # unlike upstream: that update may still roll back
            return None
        self.scheduler.check(config, description["instanceCount"])
        if settings["max_total_failures"] >= description["instanceCount"]:
            raise Refused("update_config: max_total_failures must be below the number of instances")
        update = {"id": str(uuid.uuid4()), "job": key, "user": user, "settings": settings, "config": config}
        update |= {"instances": touched, "remove": change["remove"], "done": [], "events": []}
        update |= {"metadata": description["metadata"]} if description.get("metadata") else {}
        update |= {"limited": True} if self.is_limited(key) else {}
        update["before"] = groups({i: old[i] for i in touched if i in old}, "limited" in update)
        self.scheduler.quotas.check_update(update)
        self.scheduler.capacity.check_growth(config, {*touched} - {*change["remove"]}, change["remove"])
        self.refuse_during(key)  # last, as upstream, because only this refusal names the other update
        if latest := self.known.get(path_of(key)):
            self.store.put(latest["id"], latest, "history")
        self.to(update, "ROLLING_FORWARD", message)
        return update["id"]

    def to(self, update, status, message=None, login=None):
        path = path_of(update["job"])
        log.info("update of %s is %s: %s", path, status, message)
        message = message and str(message)[:MESSAGE]
        event = {"status": status, "timestampMs": int(time.time() * 1000), "message": message}
        event |= {"user": login} if login else {}
        try:
            self.store.put(path, {**update, "status": status, "events": [*update["events"], event]}, "updates")
        except Refused as error:  # it has become too large
            if status in GOING:
                raise
            log.error("deleting update %s because its final state could not be stored: %s", update["id"], error)
            self.store.delete(path, "updates")
        if status in ENDS:
            self.trim_history(update["job"])
        self.scheduler.news.set()

    def change(self, verb, key, message=None, login=None):
        update = self.known.get(path_of(key), {"status": "unknown"})
        if update["status"] not in CHANGES[verb]:
            raise Refused(f"The update of {path_of(key)} is {update['status']}, which does not let it {verb}")
        self.to(update | ({"done": []} if verb == "rollback" else {}), CHANGES[verb][update["status"]], message, login)

    def tick(self):
        for update in [update for update in self.known.values() if update["status"] in PAUSES]:
            try:
                self.advance(update, update["status"] == "ROLLING_BACK")
            except Exception as error:
                log.exception("update %s cannot continue", update["id"])
                self.to(update, "ERROR", error)

    def advance(self, update, back):
        """Change as many instances as a batch has room for, by what the tasks say, so that another leader can go on."""
        settings, tasks, found = update["settings"], collections.defaultdict(list), collections.defaultdict(list)
        for task in self.scheduler.tasks(*ACTIVE, *TERMINAL, job=update["job"]):
            tasks[task["assignedTask"]["instanceId"]].append(task)
        targets = {i: config for instances, config in update["before"] for i in instances}
        if not back:
            targets = {i: update["config"] for i in update["instances"] if i not in update["remove"]}
        for i in sorted({*update["instances"]} - {*update["done"]}, reverse=back):
            found[progress(tasks[i], targets.get(i), update, self.scheduler.age)].append(i)
        if found["done"]:
            update = {**update, "done": update["done"] + found["done"]}
            self.store.put(path_of(update["job"]), update, "updates")
        if len(found["failed"]) > settings["max_total_failures"]:
            failures = [task for i in found["failed"] for task in list_failures(tasks[i], targets.get(i), update)]
            text = explain_failures(failures, self.scheduler.flags.cluster_name)
            if back or not settings["rollback_on_failure"]:
                return self.to(update, "FAILED", text)
            return self.to({**update, "done": []}, "ROLLING_BACK", text)
        if not found["waits"] and not found["changes"]:
            return self.to(update, "ROLLED_BACK" if back else "ROLLED_FORWARD")
        free = settings["batch_size"] - len(found["changes"])
        if settings["wait_for_batch_completion"]:
            over = len(update["done"]) + len(found["failed"])
            size, part = batch(settings, over)
            free = 0 if found["changes"] else size - part
            if free == size and over != update.get("paused", 0) and settings.get("pauses") and not back:
                return self.to({**update, "paused": over}, "ROLL_FORWARD_PAUSED", "batch completed")
        changed = found["waits"][: max(0, free)]
        if back and changed:
            reverted = sorted({*update.get("reverted", ()), *changed})
            self.store.put(path_of(update["job"]), {**update, "reverted": reverted}, "updates")
        for i in changed:
            if active := next((task for task in tasks[i] if task["status"] in ACTIVE), None):
                self.scheduler.stop_task(active, "KILLING")
            else:
                task = self.scheduler.make_task(targets[i], i, update=update["id"])
                self.scheduler.set_status(task, "PENDING", f"Update {update['id']}")
        return None
