# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora-admin scheduler_…`: backups of a scheduler's storage, and going back to one."""

import argparse
import re

from ..client import Api
from ..exit_codes import tell
from .command import ACTIVE

Options = argparse.Namespace


def backups(api: Api) -> list[str]:
    return sorted(api.call("listBackups").get("backups", []))


def backup_now(api: Api, _given: Options) -> None:
    before = backups(api)
    api.call("performBackup")
    after = backups(api)
    print(*sorted({*after} - {*before})[-1:] or after[-1:])  # of the same minute there is one only


def list_backups(api: Api, _given: Options) -> None:
    print(*backups(api), sep="\n")


def stage(api: Api, given: Options) -> None:
    api.call("stageRecovery", backupId=given.backup)
    tell(
        f"Staged {given.backup}. Run scheduler_print_recovery_tasks to inspect it, or scheduler_commit_recovery to restore it"
    )


def print_tasks(api: Api, _given: Options) -> None:
    tasks = api.call("queryRecovery", query={"statuses": ACTIVE}).get("tasks", [])
    print("Role", "Job", "Shard", "Status", "Task ID", sep="\t")
    for task in sorted(tasks, key=lambda task: task["assignedTask"]["taskId"]):
        assigned = task["assignedTask"]
        job = assigned["task"]["job"]
        print(job["role"], job["name"], assigned["instanceId"], task["status"], assigned["taskId"], sep="\t")


def delete_tasks(api: Api, given: Options) -> None:
    api.call("deleteRecoveryTasks", query={"taskIds": re.findall(r"[^\s,]+", given.tasks)})
    tell("Deleted the tasks from the staged backup")


def commit(api: Api, _given: Options) -> None:
    api.call("commitRecovery")
    tell("The scheduler will restore the staged backup and restart")


def unload(api: Api, _given: Options) -> None:
    api.call("unloadRecovery")
    tell("Unloaded the staged backup; no changes were made")


def snapshot(api: Api, _given: Options) -> None:
    api.call("snapshot")
    tell("Created a snapshot of the scheduler storage")
