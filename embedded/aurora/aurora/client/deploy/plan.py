# SPDX-License-Identifier: GPL-3.0-or-later
"""What job files would change in a cluster: `python3 -m aurora.client.deploy.plan`, for what aurora.client.deploy.files has read.

The plan is kept in a file, by which aurora.client.deploy.apply carries it out.
"""

import concurrent.futures
import functools
import json
import os
import sys
import time
from pathlib import Path
from typing import Any, NoReturn

from ...common.states import KEY, TERMINAL
from ...protocol.replies import is_ok, refusal, words
from ..client import Api
from ..clusters import clusters
from ..commands.command import ACTIVE, id_of, instance_of, last_event
from ..commands.quota import amounts
from ..commands.updates import GOING
from ..exit_codes import INTERRUPTED, Exit
from ..hidden import refuse_hidden
from ..job_files import describe, same
from . import compare, definitions, health, order, quota_use, refusals, runs
from .run_store import RunStore
from .scope import add_short_forms, remove_cluster, within

AT_ONCE = 8  # questions to the scheduler
CHANGES = (compare.CREATE, compare.UPDATE, compare.REMOVE)
Plain = dict[str, Any]


class NoMatchError(Exception):
    """A key of `only` selects nothing."""


def path_of(key: dict[str, str]) -> str:
    return "/".join(key[part] for part in KEY)


def key_of(path: str) -> dict[str, str]:
    return dict(zip(KEY, path.split("/"), strict=True))


def by_job(tasks: list[Plain]) -> dict[str, dict[int, Plain]]:
    """job -> instance -> the youngest of these tasks."""
    found: dict[str, dict[int, Plain]] = {}
    for task in sorted(tasks, key=lambda task: (task["status"] in ACTIVE, last_event(task).get("timestamp", 0))):
        found.setdefault(path_of(task["assignedTask"]["task"]["job"]), {})[instance_of(task)] = task
    return found


def configs(tasks: dict[str, dict[int, Plain]]) -> dict[str, dict[int, Plain]]:
    return {key: {i: task["assignedTask"]["task"] for i, task in mine.items()} for key, mine in tasks.items()}


def is_one_off(job: Plain) -> bool:
    return not (job["service"] or job.get("cron_schedule"))


def list_added_instances(instructions: Plain) -> set[int]:
    def list_instances(groups: list[Plain]) -> set[int]:
        spans = (span for group in groups for span in group.get("instances", []))
        return {instance for span in spans for instance in range(span["first"], span["last"] + 1)}

    return list_instances([instructions.get("desiredState", {})]) - list_instances(instructions.get("initialState", []))


class Cluster:
    """The scheduler's side of the plan."""

    def __init__(self, name: str, limits: dict[str, int] | None = None, login: str = "") -> None:
        self.name, self.api, self.limits = name, Api(name), refusals.DEFAULT_LIMITS | (limits or {})
        self.notes: list[str] = []
        self.quota_answers: dict[str, Plain] = {}
        self.latest: set[str] = set()  # the id of the last task of each instance
        self.guard: Plain = {}  # what removals depend on
        self.store = RunStore(name, login)
        self.stored: dict[str, Plain] = {}  # the records of one-off jobs
        self.unwritten: dict[str, Plain] = {}  # newer records, from what the scheduler knows
        self.known: dict[str, list[Plain]] = {}  # all tasks of the files' one-off jobs
        self.earlier: dict[str, list[Plain]] = {}  # the same, before the plan has read anything else
        self.obstacle = ""  # why this user cannot write records

    def fetch_one_offs(self, jobs: dict[str, Plain]) -> dict[str, list[Plain]]:
        """Return all tasks of the files' one-off jobs."""
        keys, found = [key_of(key) for key, job in jobs.items() if is_one_off(job["data"])], dict[str, list[Plain]]()
        for task in self.api.call("getTasksWithoutConfigs", query={"jobKeys": keys}).get("tasks", []) if keys else []:
            found.setdefault(path_of(task["assignedTask"]["task"]["job"]), []).append(task)
        return found

    def read_records(self, jobs: dict[str, Plain], removes: bool) -> dict[str, Plain]:
        """Return the records that count, because the scheduler knows less of their jobs, or nothing."""
        if removes or any(is_one_off(job["data"]) for job in jobs.values()):
            self.stored, self.obstacle = self.store.read(), self.store.find_obstacle()
        if self.obstacle and not self.store.login:  # so that jobs_remove keeps the records
            self.stored = {key: record for key, record in self.stored.items() if key in jobs}
        for key, tasks in self.fetch_one_offs(jobs).items():
            if not runs.knows_more(self.stored.get(key, {}), tasks):
                self.known[key] = tasks
        return {key: record for key, record in self.stored.items() if key not in self.known}

    def check_records(self, rows: list[compare.Row], wanted: dict[str, compare.Wanted]) -> list[compare.Row]:
        """Find the records that are out of date. Return the rows, with refusals if ZooKeeper rejects our login.

        A user without a login, such as a team member, cannot get one, and must still be able to deploy.
        """
        for key in (
            row.key for row in rows if (row.kind, row.state) == ("job", compare.SAME) and row.key in self.known
        ):
            old, count = self.stored.get(key, {}), wanted[key].description["instanceCount"]
            if (record := runs.make_record(wanted[key].digest, count, self.known[key], old)) != old:
                self.unwritten[key] = record
        writing = {row.key for row in rows if (row.kind, row.state) == ("job", compare.CREATE)}
        writing |= {row.key for row in rows if row.state == compare.REMOVE and row.key in self.stored}
        if not self.obstacle:
            return rows
        refused = writing if self.store.login else set()
        for key in sorted({*writing, *self.unwritten} - refused):
            self.notes.append(f"{key} will run again once the scheduler has forgotten it, because {self.obstacle}")
        self.unwritten, why = {}, f"its record cannot be written, because {self.obstacle}"
        return [row._replace(state=compare.REFUSED, why=why) if row.key in refused else row for row in rows]

    def fetch_crons(self, scope: list[str]) -> dict[str, Plain]:
        """Return the cron jobs of the roles in scope. getJobs also sends a definition of each other job of its role."""
        summaries = self.api.call("getRoleSummary").get("summaries", [])
        selected = [key.partition("/")[0] for key in scope]
        roles = [one["role"] for one in summaries if one.get("cronJobCount") and within(one["role"], selected)]
        with concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
            found = pool.map(lambda role: self.api.call("getJobs", ownerRole=role).get("configs", []), roles)
            return {path_of(job["key"]): job for jobs in found for job in jobs if job.get("cronSchedule")}

    def add_data(self, tasks: dict[str, dict[int, Plain]], selected: dict[str, Plain]) -> dict[str, dict[int, Plain]]:
        """Return the tasks, those of the selected jobs with their executor data."""

        def complete(key: str) -> list[Plain]:
            mine = [*tasks[key].values()]
            return definitions.add_data(self.api, mine, self.earlier.get(key, [])) if key in selected else mine

        with concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
            return by_job([task for mine in pool.map(complete, tasks) for task in mine])

    def look(self, jobs: dict[str, Plain], only: list[str], removes: bool) -> compare.Seen:
        """Return what the cluster has. Jobs are those of the files."""
        scope = add_short_forms(only, self.name) or ["*"]
        selected = {key: job for key, job in jobs.items() if within(key, scope)}
        self.earlier = self.fetch_one_offs(jobs)
        active = self.api.call("getTasksWithoutConfigs", query={"statuses": ACTIVE}).get("tasks", [])
        tasks = self.add_data(by_job(active), selected)
        ending = {key for key, mine in tasks.items() if all(task["status"] == "KILLING" for task in mine.values())}
        crons = self.fetch_crons([*scope, self.name])  # select() must know whether a role has the cluster's name
        once = [key_of(key) for key, job in selected.items() if not job["data"]["service"] and key not in crons]
        query = {"jobKeys": once, "statuses": ["FINISHED", "FAILED"]}
        ended = by_job(self.api.call("getTasksWithoutConfigs", query=query).get("tasks", []) if once else [])
        ended = self.add_data(ended, selected)
        failed = {key: {i for i, task in mine.items() if task["status"] == "FAILED"} for key, mine in ended.items()}
        for key in jobs:
            self.latest.update(map(id_of, (ended.get(key, {}) | tasks.get(key, {})).values()))
        troubles = self.find_troubles({key: mine for key, mine in tasks.items() if key in jobs})
        updates, records, sound = self.updates(selected), self.read_records(jobs, removes), {}
        for key, known in self.known.items():
            sound[key] = {instance_of(t) for t in runs.list_last_run(known) if t["status"] in (*ACTIVE, "FINISHED")}
        return compare.Seen(configs(tasks), configs(ended), failed, crons, updates, ending, troubles, sound, records)

    def find_troubles(self, tasks: dict[str, dict[int, Plain]]) -> dict[str, str]:
        now = time.time()
        ids = [t["ancestorId"] for mine in tasks.values() for t in mine.values() if health.may_be_restarting(t, now)]
        before = self.api.call("getTasksWithoutConfigs", query={"taskIds": ids}).get("tasks", []) if ids else []
        known = {task["assignedTask"]["taskId"]: task for task in before}
        return {key: health.describe_job(mine, known, now) for key, mine in tasks.items()}

    def find_doubt(self, read: Plain, remove: list[str], key: str) -> str:
        """Return why a job that no file defines may be missing by mistake, or an empty string."""
        for path in read["without_jobs"]:
            return f"{path} does not define `jobs`. Restore or delete the file, or write `jobs = []` in it"
        for name, files in read["elsewhere"].items():
            # Other clusters need not be in clusters.json. Their names are doubtful only if they took this job, or look like a slip.
            misspelt = sorted(name.strip().lower()) == sorted(self.name.lower())
            # A cluster that shares a job with this one is a second cluster. The whole key shows that the operator means this job.
            moved = key in files and key not in remove and files.keys().isdisjoint(read.get("keys", ()))
            if (moved or misspelt) and name not in clusters():
                path = files.get(key) or next(iter(files.values()))
                remedy = "Correct the name, or add the cluster to /root/.aurora/clusters.json on the devtools machines"
                remedy += "" if misspelt else f", or name the job: jobs_remove={key}"
                return f"{path} has jobs for cluster {name!r}, which is not in clusters.json. {remedy}"
        return ""

    def updates(self, jobs: dict[str, Plain]) -> dict[str, Plain]:
        """Return the updates that are under way, with their configurations for these jobs."""
        query, found = {"updateStatuses": GOING}, {}
        for update in self.api.call("getJobUpdateSummaries", jobUpdateQuery=query).get("updateSummaries", []):
            instructions: Plain = {}
            if (path := path_of(update["key"]["job"])) in jobs:
                result = self.api.call("getJobUpdateDetails", key=update["key"], query={"key": update["key"]})
                details = (result.get("detailsList") or [result.get("details", {})])[0]
                instructions = details["update"]["instructions"]
            found[path] = {
                "user": update.get("user") or "an unknown user",
                "config": instructions.get("desiredState", {}).get("task"),
                "adds": list_added_instances(instructions),
                "key": update["key"],
            }
        return found

    def ask(self, job: Plain, tiers: Plain, running: list[Plain]) -> compare.Wanted:
        """Return what the scheduler makes of a job, or why it takes it not. Nothing is created."""
        data = describe.with_tier(job["data"], tiers)
        try:
            refuse_hidden(running)
            made = describe.configuration(data, job["ports"], clusters().get(self.name, {}).get("images"))
        except (describe.JobError, Exit) as error:
            return compare.Wanted({"taskConfig": {"isService": data["service"]}}, {}, str(error))
        made["taskConfig"] = same.kept(made["taskConfig"], running)
        made = {name: value for name, value in made.items() if value is not None}
        response = self.api.request("populateJobConfig", description=made)
        if not is_ok(response):
            return compare.Wanted(made, {}, refusal(response))
        digest = runs.compute_digest(job["data"]) if is_one_off(data) else ""
        return compare.Wanted(made, self.api.content(response)["taskConfig"], digest=digest)

    def request(self, wanted: compare.Wanted, data: Plain) -> Plain:
        """Return the JobUpdateRequest."""
        made = {"taskConfig": wanted.description["taskConfig"], "instanceCount": wanted.description["instanceCount"]}
        return {**made, "settings": describe.settings(data)}

    def ask_quota(self, role: str) -> Plain:
        if role not in self.quota_answers:
            self.quota_answers[role] = self.api.request("getQuota", ownerRole=role)
        return self.quota_answers[role]

    def is_embedded(self) -> bool:
        """Return whether the scheduler is the embedded one: only that adds a message where a role has no quota."""
        return bool(words(self.ask_quota("role-without-quota")))

    def quotas(self, wanted: dict[str, Plain]) -> list[compare.Row]:
        has, refused = {}, {}
        for role in wanted:
            response = self.ask_quota(role)
            if not is_ok(response):
                refused[role] = refusal(response)
            elif not words(response):
                has[role] = amounts(self.api.content(response).get("quota") or {})
        return compare.quotas({role: quota["amounts"] for role, quota in wanted.items()}, has, refused)

    def select(self, read: Plain, seen: compare.Seen, only: list[str], remove: list[str]) -> list[list[str]]:
        """Return only and remove without the cluster's name. Raises NoMatchError."""
        known = {*read["jobs"], *read["quotas"], *seen.active, *seen.crons, *seen.records}
        roles = {key.partition("/")[0] for key in known}
        short = {key: remove_cluster(key, self.name, roles) for key in (*only, *remove)}
        removed = {short[key] for key in remove}  # these may be gone already
        if idle := [
            key for key in only if short[key] not in removed and not any(within(job, [short[key]]) for job in known)
        ]:
            raise NoMatchError(
                f"jobs_only: {', '.join(idle)} matches no job in the files or in cluster {self.name}. "
                "Specify ROLE, ROLE/ENV or ROLE/ENV/NAME; a run with --check and without jobs_only lists all jobs"
            )
        return [[short[key] for key in keys] for keys in (only, remove)]

    def hold_back_quota(self, row: compare.Row, wanted: dict[str, float]) -> compare.Row:
        """Return the row of a quota that must not rise: with jobs_only, the files may be those of the role's own team."""
        answer = self.ask_quota(row.key)
        has, unlimited = amounts(self.api.content(answer).get("quota") or {}), bool(words(answer))
        if row.state not in CHANGES or unlimited or all(value <= has.get(name, 0) for name, value in wanted.items()):
            return row
        why = f"jobs_only raises no quota ({row.why}). To allow that, add -e jobs_raise_quotas=true"
        return row._replace(state=compare.LEFT, why=why)

    def plan(
        self, read: Plain, only: list[str], remove: list[str], raise_quotas: bool = False
    ) -> tuple[list[compare.Row], dict[str, Plain]]:
        """Return the rows, and the steps for apply.py, by kind and key."""
        tiers, seen = self.api.call("getTierConfigs"), self.look(read["jobs"], only, bool(remove))
        only, remove = self.select(read, seen, only, remove)
        jobs, quotas = (
            {k: v for k, v in read[name].items() if within(k, only or ["*"])} for name in ("jobs", "quotas")
        )
        running = {
            key: compare.list_distinct(found) for key, found in (seen.ended | seen.active).items() if key in jobs
        }
        running |= {key: [job["taskConfig"]] for key, job in seen.crons.items()}
        with concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
            asked = [pool.submit(self.ask, job, tiers, running.get(key, [])) for key, job in jobs.items()]
            wanted = dict(zip(jobs, (one.result() for one in asked), strict=True))
        rows, steps, doubt = {}, {}, functools.partial(self.find_doubt, read, remove)
        quota_rows = self.quotas(quotas)
        if only and not raise_quotas:
            quota_rows = [self.hold_back_quota(row, quotas[row.key]["amounts"]) for row in quota_rows]
        applied = {row.key for row in quota_rows if row.state != compare.LEFT}
        left_out = {*read["unselected_quotas"], *read["quotas"]} - applied
        job_rows = self.check_records(compare.plan(wanted, seen, only, remove, read["unread"], doubt), wanted)
        for row in [*quota_rows, *job_rows]:
            step: Plain = {"kind": row.kind, "state": row.state, "key": row.key}
            if row.kind == "quota":
                step["amounts"] = quotas[row.key]["amounts"]
            elif row.state in (compare.CREATE, compare.UPDATE):
                step |= self.make_call(row, wanted[row.key], jobs[row.key]["data"], seen)
                row = self.check_call(row, step)
            elif row.state == compare.REMOVE and row.key in self.stored:
                step["recorded"], row = True, row._replace(why=f"{row.why}; the record of its run will be deleted")
            rows[row.key] = row
            if row.state in CHANGES:
                steps[row.key] = step
        for key, why in self.check_quotas(steps, wanted, seen).items():
            if "/" in key and (role := key.partition("/")[0]) in left_out:
                why += f". jobs_only leaves out the quota in the files; jobs_only={role} with jobs_raise_quotas=true includes it"
            rows[key] = rows[key]._replace(state=compare.REFUSED, why=why)
            del steps[key]
        after = {key: describe.list_after(job["data"]) for key, job in jobs.items()}
        order.Order(rows, steps, wanted, seen).arrange(after, {*read["jobs"], *read.get("keys", ())})
        self.list_old_tasks(steps)
        self.guard_removals(rows, steps, wanted)
        unwanted = [key for key, row in rows.items() if "/" in key and key not in wanted and row.state != compare.LEFT]
        idle = [key for key in remove if not any(within(job, [key]) for job in unwanted)]
        self.notes += [f"jobs_remove: there is nothing to remove below {key}" for key in idle]
        for step in steps.values() if self.obstacle else ():
            step["digest"] = ""  # so that apply.py records nothing
        return [*rows.values()], {f"{step['kind']} {key}": step for key, step in steps.items()}

    def is_forgotten(self, row: compare.Row) -> bool:
        return (row.kind, row.state) == ("job", compare.SAME) and row.key not in self.known

    def guard_removals(self, rows: dict[str, compare.Row], steps: Plain, wanted: dict[str, compare.Wanted]) -> None:
        """Keep which jobs must be healthy before a removal, and say in the rows what rules removals out."""
        if not (removed := [key for key, step in steps.items() if step["state"] == compare.REMOVE]):
            return
        ours = [row for key, row in rows.items() if key in wanted or row.kind == "quota"]
        bad = (row for row in ours if row.failed or row.state == compare.REFUSED)
        obstacle = next((f"{row.key} {'has failed' if row.failed else 'is refused'}" for row in bad), "")
        jobs = {
            row.key: {"kind": row.kind, "count": wanted[row.key].description["instanceCount"]}
            for row in ours
            if row.kind in ("service", "job") and not obstacle and not self.is_forgotten(row)
        }
        self.guard = {"obstacle": obstacle, "jobs": jobs}
        for key in removed if obstacle else ():
            rows[key] = rows[key]._replace(why=f"{rows[key].why}, but it stays because {obstacle}")

    def make_call(self, row: compare.Row, wanted: compare.Wanted, data: Plain, seen: compare.Seen) -> Plain:
        """Return the arguments with which a job is created or updated."""
        if row.state == compare.CREATE or row.kind == "cron":
            step = {"description": wanted.description, "digest": wanted.digest}
            if row.kind == "job":  # what apply.py needs to notice another run's start
                step["once"] = {"digest": wanted.digest, "started": self.stored.get(row.key, {}).get("started")}
                step["old"] = [*map(id_of, self.earlier.get(row.key, []))]
            return step
        begun = {"update": seen.updates[row.key]["key"]} if row.key in seen.updates else {}
        return {"request": self.request(wanted, data), **begun}

    def check_call(self, row: compare.Row, step: Plain) -> compare.Row:
        """Return the row, or another one if the scheduler would refuse the call or find nothing to do."""
        embedded = self.is_embedded()
        if "description" in step:
            why = "" if embedded else refusals.check_job(step["description"], self.limits)
        else:
            response = self.api.request("getJobUpdateDiff", request=step["request"])
            found = self.api.content(response)
            if not is_ok(response):
                why = refusal(response)
            elif "update" not in step and not any(found.get(verb) for verb in ("add", "remove", "update")):
                return compare.Row(row.key, row.kind, compare.SAME)  # the embedded one ignores what it does not use
            elif embedded:
                why = refusals.check_embedded_update(step["request"], self.limits)
            else:
                why = refusals.check_update(step["request"], self.limits)
        return row._replace(state=compare.REFUSED, why=why) if why else row

    def check_quotas(self, steps: Plain, wanted: dict[str, compare.Wanted], seen: compare.Seen) -> dict[str, str]:
        """Return key -> reason for the steps that do not fit. A quota that falls gets the amounts to set `first`."""
        refused, by_role = dict[str, str](), dict[str, Plain]()
        for key, step in steps.items():
            by_role.setdefault(key.partition("/")[0], {})[key] = step
        for role, mine in by_role.items():
            unlimited = bool(words(self.ask_quota(role)))  # in the embedded scheduler, until it gets a quota
            if unlimited and role not in mine:
                continue
            answer, quota = self.api.content(self.api.accept(self.ask_quota(role))), mine.pop(role, None)
            old = quota_use.read_amounts(answer.get("prodSharedConsumption" if unlimited else "quota") or {})
            new = tuple(quota["amounts"][name] for name in quota_use.NAMES) if quota else old
            highest = quota_use.take_larger(old, new)
            jobs = {
                key: (wanted[key].config, wanted[key].description["instanceCount"]) for key in mine if key in wanted
            }
            use = quota_use.Role(role, seen, mine, jobs)
            needed = use.follow(quota_use.read_amounts(answer.get("prodSharedConsumption") or {}), highest)
            refused |= use.refused
            if quota and highest != new:
                quota["lowers"] = True
                if highest != old:
                    quota["first"] = dict(zip(quota_use.NAMES, highest, strict=True))
                if excess := quota_use.describe_excess(needed, new):
                    refused[role] = f"too low for the role's production jobs, which will use {excess}"
        return refused

    def list_old_tasks(self, steps: Plain) -> None:
        """Give each job that is created the ids of the ended tasks with its key. They say nothing about the new job."""
        watched = (key for key, step in steps.items() if "description" in step and "old" not in step)
        keys = [key_of(key) for key in watched if steps[key]["kind"] != "cron"]
        query = {"jobKeys": keys, "statuses": [*TERMINAL]}
        for task in self.api.call("getTasksWithoutConfigs", query=query).get("tasks", []) if keys else []:
            step = steps[path_of(task["assignedTask"]["task"]["job"])]
            if step["state"] != order.AWAIT or id_of(task) not in self.latest:
                step.setdefault("old", []).append(id_of(task))


def finish(error: BaseException) -> NoReturn:
    """End the program with the error message, which the module shows."""
    if isinstance(error, KeyboardInterrupt):
        sys.exit(INTERRUPTED)
    print(error, file=sys.stderr)
    sys.exit(getattr(error, "code", 1))


def write(path: Path, content: Any) -> None:
    """Replace a file, readable only by its owner: jobs may have passwords."""
    beside = path.with_suffix(".new")
    with open(os.open(beside, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w") as out:
        json.dump(content, out)
    beside.replace(path)


def main() -> None:
    """Read {"cluster", "only", "raise_quotas", "remove", "limits", "login", "check", "keep", "read"} from standard input.

    Print the rows, and write the plan to `keep`. If "check" is false, record what the scheduler knows of one-off jobs.
    Without "read", compare the cluster once more with the files of the kept plan.
    """
    given = json.load(sys.stdin)
    read, cluster = given.get("read"), Cluster(given["cluster"], given["limits"], given.get("login", ""))
    try:
        if read is None:  # a key of `only` may now match nothing, because its job is removed
            read, given["only"] = json.loads(Path(f"{given['keep']}.read").read_text()), []
        rows, steps = cluster.plan(read, given["only"], given["remove"], given.get("raise_quotas", False))
        if cluster.unwritten and not given.get("check", True):  # an older controller does not say
            cluster.store.write(cluster.unwritten)
    except NoMatchError as error:
        json.dump({"no_match": str(error)}, sys.stdout)
        return
    except (Exit, KeyboardInterrupt) as error:
        finish(error)
    write(Path(given["keep"]), {"cluster": given["cluster"], "steps": steps, "guard": cluster.guard})
    write(Path(f"{given['keep']}.read"), read)
    shown = []
    for row in rows:
        about = read["quotas" if row.kind == "quota" else "jobs"].get(row.key, {})
        shown.append({**row._asdict(), "file": about.get("file", ""), "notes": about.get("notes", [])})
    json.dump({"plan": shown, "notes": [*read["notes"], *cluster.notes]}, sys.stdout)


if __name__ == "__main__":
    main()
