# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora update` and `aurora job diff`: what a file would change, and updates from their start to their end."""

import difflib
import json
import os
import subprocess
import sys
import tempfile
import time
import uuid
from pathlib import Path
from typing import Any

from ...common.states import KEY, TERMINAL
from ...protocol.replies import is_ok, words
from ..exit_codes import BAD_PARAMETER, DIFFERS, FAILED, TIMEOUT, UNKNOWN, Exit, tell
from ..hidden import refuse_hidden
from ..job_files import same
from ..watch_time import note_long_update, note_short_update
from . import failures, stalls
from .command import BRIEF, Command, Task, created, has_been, id_of, last_event, members, moment, parse, spans
from .jobs import json_of
from .terminal import make_safe

ENDS = {"ROLLED_FORWARD": 0, "ROLLED_BACK": FAILED, "ABORTED": FAILED, "FAILED": UNKNOWN, "ERROR": UNKNOWN}
BLOCKED = ("ROLL_FORWARD_AWAITING_PULSE", "ROLL_BACK_AWAITING_PULSE")
PAUSED = ("ROLL_FORWARD_PAUSED", "ROLL_BACK_PAUSED")
GOING = ("ROLLING_FORWARD", "ROLLING_BACK", *PAUSED, *BLOCKED)
GROUPS = {"all": (*GOING, *ENDS), "active": GOING, "paused": PAUSED, "inactive": (*ENDS,), "blocked": BLOCKED}
GROUPS |= {"succeeded": ("ROLLED_FORWARD",), "failed": ("ROLLED_BACK", "ERROR", "FAILED")}
COLUMNS = "{job:47} {id:36} {status:19} {user:11} {started:19} {lastModified:19} {message}"
TITLES = {"job": "JOB", "id": "UPDATE ID", "status": "STATUS", "user": "CREATED BY"}
TITLES |= {"started": "STARTED", "lastModified": "LAST MODIFIED", "message": "MESSAGE"}
MOST_MESSAGES = 100  # a message comes only with the whole record of its update, packed files included
CLIENT_ID = "org.apache.aurora.client.update_id"
DONE = {"pause": "Update has been paused.", "resume": "Update has been resumed.", "abort": "Update has been aborted."}
DONE["rollback"] = "Update rollback has started."
Update = dict[str, Any]


def request(command: Command, loaded: Any, key: dict[str, str] | None = None) -> dict[str, Any]:
    """The JobUpdateRequest of a job, with the texts of running tasks where they mean the same."""
    from ..job_files import describe  # here, because most commands need no job schema

    if "cron_schedule" in loaded.data:
        raise Exit(FAILED, 'Cron jobs may only be updated with "aurora cron schedule" command')
    made = command.configuration(loaded)
    settings = command.made(describe.settings, loaded.data, command.instances)
    config = {**made["taskConfig"], "job": key or command.job}
    config = same.kept(config, [group["config"] for group in command.api.fetch_groups(config["job"])])
    return {"taskConfig": config, "instanceCount": made["instanceCount"], "settings": settings}


# --- diff ------------------------------------------------------------------------------------------------------------


def show_change(command: Command, wanted: dict[str, Any]) -> dict[str, list[dict[str, Any]]]:
    """Say which instances an update would touch; return the groups to add, remove and update."""
    change = command.api.call("getJobUpdateDiff", FAILED, request=wanted)
    print("This job update will:")
    for verb, title in (("add", "add"), ("remove", "remove"), ("unchanged", "not change")):
        if instances := [i for group in change.get(verb, []) for i in members(group)]:
            print(f"{title} instances: {spans(instances)}")
    return {verb: sorted(change.get(verb, []), key=members) for verb in ("add", "remove", "update")}


def lines(config: dict[str, Any]) -> list[str]:
    """A task's configuration as text that can be compared, whatever the order of its sets."""
    refuse_hidden(config)
    shown = {name: value for name, value in config.items() if name != "owner"}
    for name in ("constraints", "metadata", "resources", "mesosFetcherUris"):
        shown[name] = sorted(shown.get(name) or [], key=str)
    return json.dumps({**shown, "executorConfig": json_of(config)}, indent=2, sort_keys=True).splitlines()


def differences(old: list[str], new: list[str], file: str) -> str:
    if not (viewer := os.environ.get("DIFF_VIEWER")):
        return "\n".join(difflib.unified_diff(old, new, "scheduler", file, lineterm=""))
    with tempfile.TemporaryDirectory() as directory:
        paths = [Path(directory, name) for name in ("scheduler", "file")]
        for path, text in zip(paths, (old, new), strict=True):
            path.write_text("\n".join([*text, ""]))
        done = subprocess.run([viewer, *paths], capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1):  # as diff has it
        raise Exit(FAILED, f"Error running {viewer}: {done.stderr}")
    return done.stdout


def cron_lines(job: dict[str, Any]) -> list[str]:
    about = {name: job.get(name) for name in ("cronSchedule", "instanceCount")}
    about["cronCollisionPolicy"] = job.get("cronCollisionPolicy") or "KILL_EXISTING"
    return [*json.dumps(about, indent=2).splitlines(), *lines(job["taskConfig"])]


def diff_cron(command: Command, loaded: Any, key: dict[str, str]) -> bool:
    """Return whether it differs from the scheduler's template. getJobUpdateDiff refuses cron jobs."""
    made = command.describe_cron(loaded)
    old = next((job for job in command.crons(key["role"]) if job["key"] == key), None)
    config = same.kept({**made["taskConfig"], "job": key}, [old["taskConfig"]] if old else [])
    description = {**made, "key": key, "taskConfig": config}
    local = command.api.call("populateJobConfig", FAILED, description=description)["taskConfig"]
    new = cron_lines({**made, "taskConfig": local})
    print("Scheduling this cron job will:")
    if not old:
        print(f"create it, with the schedule {made['cronSchedule']}")
    elif cron_lines(old) == new:
        print("not change it")
    else:
        print(f"change it from its next run\nwith diff:\n\n{differences(cron_lines(old), new, str(command.file))}")
    return not old or cron_lines(old) != new


def diff_instances(command: Command, loaded: Any, key: dict[str, str]) -> bool:
    """Return whether an update would touch an instance."""
    wanted = request(command, loaded, key)
    job = {"key": key, "owner": wanted["taskConfig"]["owner"], "instanceCount": wanted["instanceCount"]}
    description = {**job, "taskConfig": wanted["taskConfig"]}
    local = command.api.call("populateJobConfig", FAILED, description=description)["taskConfig"]
    change = show_change(command, wanted)
    for group in change["update"]:
        print(f"update instances: {spans(members(group))}\nwith diff:\n")
        print(differences(lines(group["config"]), lines(local), str(command.file)), end="\n\n")
    return any(change.values())


def diff(command: Command) -> None:
    key = command.job
    if command.options.source:
        command.cluster, key, _none = parse(command.options.source, instances=False)
    loaded = command.read()
    compare = diff_cron if "cron_schedule" in loaded.data else diff_instances
    if compare(command, loaded, key) and command.options.exit_code:
        sys.exit(DIFFERS)


# --- updates ---------------------------------------------------------------------------------------------------------


def summaries(command: Command, **query: Any) -> list[Update]:
    return command.api.call("getJobUpdateSummaries", jobUpdateQuery=query).get("updateSummaries", [])


def list_details(command: Command, **query: Any) -> list[Update]:
    """Return the JobUpdateDetails of the latest updates that match, the youngest first."""
    return command.api.call("getJobUpdateDetails", query={**query, "limit": MOST_MESSAGES}).get("detailsList", [])


def read_message(found: Update) -> str:
    """Return the message with which an update was started, in one line."""
    first: Update = min(found["updateEvents"], key=lambda event: event["timestampMs"], default={})
    return " ".join((first.get("message") or "").split())


def key_of(command: Command) -> dict[str, Any]:
    """The key of the update that has the given id, or is active where none is given."""
    if wanted := getattr(command.options, "id", None):
        return {"job": command.job, "id": wanted}
    if found := summaries(command, jobKey=command.job, updateStatuses=GOING):
        return found[0]["key"]
    raise Exit(BAD_PARAMETER, "No active update found for this job.")


def start(command: Command) -> None:
    from .awaited import check_awaited  # here, because most commands need no job schema

    loaded = command.read()
    wanted = request(command, loaded)
    check_awaited(command, loaded.data)
    for note in note_short_update(loaded.data):
        tell(f"WARNING: {note}")
    if command.options.strict and (absent := {*(command.instances or ())} - {*command.active()}):
        tell(f"Instances {spans(absent)} are not active. --strict does not stop an update, as in Apache's client")
    for group in show_change(command, wanted)["update"]:
        print(f"update instances: {spans(members(group))}")
    key = begin(command, wanted, command.options.message, loaded)
    for note in note_long_update(loaded.data) if key else ():
        tell(note)
    waits = command.options.wait or command.options.pending_timeout
    if key and waits:
        follow(command, key)
    elif waits:
        refuse_failed_version(command)
        if limit := command.options.pending_timeout:
            late = f"{command.name} has PENDING tasks, and no update to roll back"
            command.watch(late, lambda tasks: all(task["status"] != "PENDING" for task in tasks), limit)


def refuse_failed_version(command: Command) -> None:
    """An update that was not rolled back leaves its version behind, so the same update then has nothing to change."""
    from ..deploy.health import describe_job

    updates = summaries(command, jobKey=command.job)
    last = max(updates, key=lambda update: update["state"]["createdTimestampMs"], default=None)
    if not last or (status := last["state"]["status"]) not in ("FAILED", "ERROR", "ABORTED"):
        return
    if trouble := describe_job(command.active(), {id_of(task): task for task in command.tasks()}, time.time()):
        remedy = f"Correct the job file, or run `aurora job revert {command.name}`"
        raise Exit(ENDS[status], f"The last update, {last['key']['id']}, is {status}, and {trouble}. {remedy}")


def begin(command: Command, wanted: dict[str, Any], message: str | None, loaded: Any = None) -> dict[str, Any] | None:
    """Start an update. Return its key, or None if it would change nothing."""
    ours = {"key": CLIENT_ID, "value": str(uuid.uuid4())}
    given = {"message": message, "instances": command.instances, "metadata": {CLIENT_ID: ours["value"]}}
    call = command.hooked("start_job_update", "startJobUpdate", loaded, **given)
    response = call(request={**wanted, "metadata": [*wanted.get("metadata", []), ours]}, message=message)
    result = command.api.content(response)
    if "key" not in result and is_ok(response):
        # The upstream scheduler says so too while an update watches its last instances, and may still roll back.
        if not (active := summaries(command, jobKey=command.job, updateStatuses=GOING)):
            print(words(response) or "Job is unchanged by proposed update.")
            return None
        result = {"key": active[0]["key"], "updateSummary": active[0]}
        reason = f"Job {command.name} is being updated; wait for update {result['key']['id']} or abort it"
        response = {"responseCode": "INVALID_REQUEST", "details": [{"message": reason}]}
    if ours not in (result.get("updateSummary") or {}).get("metadata", []):  # else an earlier attempt has begun it
        if "key" in result and not is_ok(response):
            waiting = f"`aurora update wait {command.name} {result['key']['id']}`"
            tell(f"An update is active. Follow it with {waiting}, or run `aurora update rollback {command.name}`")
        command.api.accept(response)
    page = command.api.page(*command.job.values(), "update", result["key"]["id"])
    print(f"Job update has started. View your update progress at {page}", flush=True)
    command.open(page)
    return result["key"]


def find_failures(command: Command, update: dict[str, Any]) -> list[Task]:
    """Return the tasks that ended by themselves during an update, the likely cause of its failure first."""
    state, desired = update["update"]["summary"]["state"], update["update"]["instructions"].get("desiredState")
    begun, ended = state["createdTimestampMs"], state["lastModifiedTimestampMs"]
    turn = min((e["timestampMs"] for e in update["updateEvents"] if e["status"] == "ROLLING_BACK"), default=ended)
    version = lines(desired["task"]) if desired else None
    new, old = list[Task](), list[Task]()
    for task in command.tasks(call="getTasksStatus", statuses=TERMINAL):
        end = last_event(task).get("timestamp", 0)
        if created(task) < begun or end > ended or has_been(task, "KILLING"):
            continue
        if lines(task["assignedTask"]["task"]) == version:
            new.append(task)
        elif end > turn:  # the rollback has failed too; before the turn, the old version is not the update's doing
            old.append(task)
    new.sort(key=lambda task: abs(turn - last_event(task).get("timestamp", 0)))
    return new + old


def handle_pending(command: Command, key: dict[str, Any], pending: list[Task], since: dict[str, float]) -> None:
    """Name the way out of an update that waits for an agent. After --pending-timeout, take it."""
    update, limit = details(command, key), getattr(command.options, "pending_timeout", None)
    status = update["update"]["summary"]["state"]["status"]
    remedy = stalls.name_remedy(command.name, status)
    if stalls.find_stalled(pending, update, since, BRIEF) and command.told.get(key["id"]) != remedy:
        command.told[key["id"]] = remedy
        tell(f"The update waits for an agent. {remedy}")
    if limit and (stalled := stalls.find_stalled(pending, update, since, limit)):
        why = stalls.describe_stall(command.api, stalled, limit)
        since.clear()
        if status == "ROLLING_FORWARD":
            stalls.roll_back(command.api, key, why)
        elif status == "ROLLING_BACK":
            raise Exit(TIMEOUT, make_safe(f"Update {key['id']} is still rolling back: {why}. {remedy}"))


def follow(command: Command, key: dict[str, Any], wanted: str = "ROLLED_FORWARD") -> None:
    """Return once the update is over, and say its states, and what keeps its tasks waiting."""
    shown, pause = None, getattr(command.options, "healthcheck_interval_seconds", None) or 1
    pending_since: dict[str, float] = {}
    while shown not in ENDS:
        time.sleep(pause if shown else 0)
        if not (found := summaries(command, key=key)):
            raise Exit(BAD_PARAMETER, f"No update {key['id']} found.")
        if (status := found[0]["state"]["status"]) != shown:
            shown, pending_since = status, {}
            print(f"Current state {shown}", flush=True)
            if shown in PAUSED:
                tell(f"Waiting until somebody runs `aurora update resume {command.name}` or aborts the update")
        command.report(pending := command.tasks(statuses=["PENDING"]))
        if pending and shown in ("ROLLING_FORWARD", "ROLLING_BACK"):
            handle_pending(command, key, pending, pending_since)
    if shown != wanted:
        update = details(command, key)
        failed = find_failures(command, update)
        messages = [event["message"] for event in update["updateEvents"] if event.get("message")]
        reasons = failures.drop_repeats(messages, failed)
        code = FAILED if wanted == "ROLLED_BACK" and shown == "ROLLED_FORWARD" else ENDS[shown] or FAILED
        why = make_safe(f": {'; '.join(reasons)}") if reasons else ""
        causes = failures.explain(command, failed)
        raise Exit(code, "\n".join([f"Update {key['id']} is {shown}{why}", *causes]))
    if shown == "ROLLED_FORWARD":
        name_tolerated_failures(command, details(command, key))


def name_tolerated_failures(command: Command, update: dict[str, Any]) -> None:
    if not update["update"]["instructions"].get("settings", {}).get("maxFailedInstances"):
        return
    if failed := failures.pick_first(find_failures(command, update)):
        tell(
            f"WARNING: instances {spans(failed)} have failed, which max_total_failures allows. "
            f"To undo the update, run `aurora job revert {command.name}`"
        )


def wait(command: Command) -> None:
    follow(command, key_of(command))


def change(command: Command) -> None:
    verb, key = command.options.verb, key_of(command)
    command.api.call(f"{verb}JobUpdate", key=key, message=command.options.message)
    print(DONE[verb], flush=True)
    if getattr(command.options, "wait", False):
        follow(command, key, "ROLLED_BACK")


pause = resume = abort = rollback = change


def summary(command: Command, update: Update) -> dict[str, Any]:
    key, state = update["key"], update["state"]
    shown = {"job": "/".join([command.cluster, *(key["job"][part] for part in KEY)]), "id": key["id"]}
    shown |= {"user": update.get("user", ""), "status": state["status"]}
    started, last = moment(state["createdTimestampMs"]), moment(state["lastModifiedTimestampMs"])
    return {**shown, "started": started, "lastModified": last, "last_modified": last}


def list_(command: Command) -> None:
    if command.parts[:1] == [""]:  # the scheduler would list all roles
        raise Exit(BAD_PARAMETER, f"The role in {command.options.key} is empty. For all roles, use {command.cluster}")
    states = [state for group in command.options.status for state in GROUPS.get(group, [group])]
    query: dict[str, Any] = {"updateStatuses": states, "user": command.options.user}
    if len(command.parts) == 3:
        query["jobKey"] = dict(zip(KEY, command.parts, strict=True))
    elif command.parts:
        query["role"] = command.parts[0]
    query = {name: value for name, value in query.items() if value}
    found = summaries(command, **query)
    rows = [summary(command, u) for u in found if command.parts[1:2] in ([], [u["key"]["job"]["environment"]])]
    messages = {one["update"]["summary"]["key"]["id"]: read_message(one) for one in list_details(command, **query)}
    for row in rows:
        row["message"] = messages.get(row["id"])
    if command.options.write_json:
        print(json.dumps(rows, indent=2))
    elif rows:
        for row in (TITLES, *rows):
            print(COLUMNS.format_map({**row, "message": row["message"] or ""}).rstrip())
        if len(found) > MOST_MESSAGES:
            tell(f"Only the latest {MOST_MESSAGES} updates show their messages. For the others, name a job")


def details(command: Command, key: dict[str, Any]) -> dict[str, Any]:
    result = command.api.call("getJobUpdateDetails", key=key, query={"key": key})
    if found := result.get("detailsList") or [result[name] for name in ("details",) if name in result]:
        return found[0]
    raise Exit(BAD_PARAMETER, f"No update {key['id']} found.")


def info(command: Command) -> None:
    found = details(command, key_of(command))
    update, events = found["update"]["summary"], found.get("instanceEvents") or []
    shown, metadata = summary(command, update), sorted((m["key"], m["value"]) for m in update.get("metadata") or [])
    done = sorted({e["instanceId"] for e in events if e["action"] in ("INSTANCE_UPDATED", "INSTANCE_ROLLED_BACK")})
    if command.options.write_json:
        instances = [
            {"instance": e["instanceId"], "timestamp": e["timestampMs"], "action": e["action"]} for e in events
        ]
        more = {"updateId": shown["id"], "update_events": found["updateEvents"], "instance_update_events": instances}
        more |= {"metadata": [{name: value} for name, value in metadata], "events": found["updateEvents"], "done": done}
        print(json.dumps(shown | more, indent=2))
        return
    print("Job: {job}, UpdateID: {id}\nStarted {started}, last activity: {lastModified}".format_map(shown))
    print(f"Current status: {shown['status']}, instances done: {spans(done) or 'none'}\nUpdate events:")
    for event in found["updateEvents"]:
        print(f"  Status: {event['status']} at {moment(event['timestampMs'])} {event.get('message') or ''}")
    if events:
        print("Instance events:")
    for event in events:
        print(f"  Instance {event['instanceId']} at {moment(event['timestampMs'])}: {event['action']}")
    if metadata:
        print("Metadata:", *(f"  {name}: {value}" for name, value in metadata), sep="\n")
