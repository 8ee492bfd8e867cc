# SPDX-License-Identifier: GPL-3.0-or-later
"""What job files would change in a cluster: `python3 -m aurora.client.deploy.plan`, for what aurora.client.deploy.files has read.

The plan is kept in a file, by which aurora.client.deploy.apply carries it out.
"""

import concurrent.futures
import json
import os
import re
import sys
from pathlib import Path
from typing import Any, NoReturn

from ...common.states import KEY
from ..client import Api, words
from ..clusters import clusters
from ..commands.command import ACTIVE, instance_of, last_event
from ..commands.quota import amounts
from ..commands.updates import GOING
from ..exit_codes import INTERRUPTED, Exit
from ..job_files import describe, same
from . import compare

AT_ONCE = 8  # questions to the scheduler
Plain = dict[str, Any]


def path_of(key: dict[str, str]) -> str:
    return "/".join(key[part] for part in KEY)


def key_of(path: str) -> dict[str, str]:
    return dict(zip(KEY, path.split("/"), strict=True))


def by_job(tasks: list[Plain]) -> dict[str, dict[int, Plain]]:
    """job -> instance -> the youngest of these tasks."""
    found: dict[str, dict[int, Plain]] = {}
    for task in sorted(tasks, key=lambda task: last_event(task).get("timestamp", 0)):
        found.setdefault(path_of(task["assignedTask"]["task"]["job"]), {})[instance_of(task)] = task
    return found


def configs(tasks: dict[str, dict[int, Plain]]) -> dict[str, dict[int, Plain]]:
    return {key: {i: task["assignedTask"]["task"] for i, task in mine.items()} for key, mine in tasks.items()}


class Cluster:
    """The scheduler's side of the plan."""

    def __init__(self, name: str) -> None:
        self.name, self.api = name, Api(name)

    def look(self, jobs: dict[str, Plain]) -> compare.Seen:
        """Return what the cluster has. Jobs are those of the files."""
        active = configs(by_job(self.api.call("getTasksStatus", query={"statuses": ACTIVE}).get("tasks", [])))
        crons = [job for job in self.api.call("getJobs").get("configs", []) if job.get("cronSchedule")]
        once = [key_of(key) for key, job in jobs.items() if not job["data"]["service"] and key not in active]
        query = {"jobKeys": once, "statuses": ["FINISHED", "FAILED"]}
        ended = by_job(self.api.call("getTasksStatus", query=query).get("tasks", []) if once else [])
        failed = {key for key, tasks in ended.items() if any(task["status"] == "FAILED" for task in tasks.values())}
        updates = self.updates(jobs)
        return compare.Seen(active, configs(ended), failed, {path_of(job["key"]): job for job in crons}, updates)

    def updates(self, jobs: dict[str, Plain]) -> dict[str, Plain]:
        """Return the updates that are under way, for the jobs of the files."""
        query, found = {"updateStatuses": GOING}, {}
        for update in self.api.call("getJobUpdateSummaries", jobUpdateQuery=query).get("updateSummaries", []):
            if (path := path_of(update["key"]["job"])) in jobs:
                result = self.api.call("getJobUpdateDetails", key=update["key"], query={"key": update["key"]})
                details = (result.get("detailsList") or [result.get("details", {})])[0]
                config = details["update"]["instructions"].get("desiredState", {}).get("task")
                found[path] = {"user": update.get("user") or "an unknown user", "config": config, "key": update["key"]}
        return found

    def ask(self, job: Plain, tiers: Plain, running: list[Plain]) -> compare.Wanted:
        """Return what the scheduler makes of a job, or why it takes it not. Nothing is created."""
        data = describe.with_tier(job["data"], tiers)
        try:
            made = describe.configuration(data, job["ports"], clusters().get(self.name, {}).get("images"))
        except describe.JobError as error:
            return compare.Wanted({"taskConfig": {"isService": data["service"]}}, {}, str(error))
        made["taskConfig"] = same.kept(made["taskConfig"], running)
        made = {name: value for name, value in made.items() if value is not None}
        response = self.api.request("populateJobConfig", description=made)
        if response.get("responseCode") != "OK":
            return compare.Wanted(made, {}, refusal(response))
        return compare.Wanted(made, self.api.content(response)["taskConfig"])

    def request(self, wanted: compare.Wanted, data: Plain) -> Plain:
        """Return the JobUpdateRequest."""
        made = {"taskConfig": wanted.description["taskConfig"], "instanceCount": wanted.description["instanceCount"]}
        return {**made, "settings": describe.settings(data)}

    def quotas(self, wanted: dict[str, Plain]) -> list[compare.Row]:
        has, refusals = {}, {}
        for role in wanted:
            response = self.api.request("getQuota", ownerRole=role)
            if response.get("responseCode") != "OK" or words(response):  # such as that there are none
                refusals[role] = refusal(response)
            has[role] = amounts(self.api.content(response).get("quota") or {})
        return compare.quotas({role: quota["amounts"] for role, quota in wanted.items()}, has, refusals)

    def plan(self, read: Plain, only: list[str], remove: list[str]) -> tuple[list[compare.Row], dict[str, Plain]]:
        """Return the rows, and for those that change something what apply.py does, by kind and key."""
        jobs, tiers = read["jobs"], self.api.call("getTierConfigs")
        seen = self.look(jobs)
        running = {key: [*found.values()] for key, found in [*seen.ended.items(), *seen.active.items()]}
        running |= {key: [job["taskConfig"]] for key, job in seen.crons.items()}
        with concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
            asked = [pool.submit(self.ask, job, tiers, running.get(key, [])) for key, job in jobs.items()]
            wanted = dict(zip(jobs, (one.result() for one in asked), strict=True))
        rows, steps = [], {}
        for row in [*self.quotas(read["quotas"]), *compare.plan(wanted, seen, only, remove)]:
            step: Plain = {"kind": row.kind, "state": row.state, "key": row.key}
            if row.kind == "quota":
                step["amounts"] = read["quotas"][row.key]["amounts"]
            elif row.state in (compare.CREATE, compare.UPDATE) and (row.state == compare.CREATE or row.kind == "cron"):
                step["description"] = wanted[row.key].description
            elif row.state == compare.UPDATE:
                step["request"] = self.request(wanted[row.key], jobs[row.key]["data"])
                if row.key in seen.updates:
                    step["update"] = seen.updates[row.key]["key"]
                elif not self.differs(step["request"]):
                    row = compare.Row(row.key, row.kind, compare.SAME)
            rows.append(row)
            if row.state in (compare.CREATE, compare.UPDATE, compare.REMOVE):
                steps[f"{row.kind} {row.key}"] = step
        return rows, steps

    def differs(self, request: Plain) -> bool:
        """Return whether the scheduler, too, sees a difference: the embedded one passes over what it does not use."""
        found = self.api.call("getJobUpdateDiff", request=request)
        return any(found.get(verb) for verb in ("add", "remove", "update"))


def refusal(response: Plain) -> str:
    """Return what the scheduler says, without the whole job that some versions repeat."""
    said = words(response) or f"request failed with {response.get('responseCode')}"
    return re.sub(r":? *JobConfiguration\(.*", "", said, flags=re.DOTALL)


def finish(error: BaseException) -> NoReturn:
    """End the program with what went wrong, for the module that has started it."""
    if isinstance(error, KeyboardInterrupt):
        sys.exit(INTERRUPTED)
    print(error, file=sys.stderr)
    sys.exit(getattr(error, "code", 1))


def write(path: Path, content: Any) -> None:
    """Replace a file by one that only its owner reads: jobs may have passwords."""
    beside = path.with_suffix(".new")
    with open(os.open(beside, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w") as out:
        json.dump(content, out)
    beside.replace(path)


def main() -> None:
    """Read {"cluster", "only", "remove", "keep", "read"} from standard input, print the rows, and write the steps to `keep`."""
    given = json.load(sys.stdin)
    try:
        cluster = Cluster(given["cluster"])
        rows, steps = cluster.plan(given["read"], given["only"], given["remove"])
    except (Exit, KeyboardInterrupt) as error:
        finish(error)
    write(Path(given["keep"]), {"cluster": given["cluster"], "steps": steps})
    files = {**given["read"]["jobs"], **{f"quota {role}": quota for role, quota in given["read"]["quotas"].items()}}
    shown = []
    for row in rows:
        about = files.get(f"quota {row.key}" if row.kind == "quota" else row.key, {})
        shown.append({**row._asdict(), "file": about.get("file", ""), "notes": about.get("notes", [])})
    json.dump(shown, sys.stdout)


if __name__ == "__main__":
    main()
