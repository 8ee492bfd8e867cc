# SPDX-License-Identifier: GPL-3.0-or-later
"""What a scheduler keeps besides tasks: a cron job, a quota, and the last updates of a job. `clients` is a machine with the operator's login."""

from __future__ import annotations

import json

ROLE = "archive"
CRON = """
jobs = [Job(
    cluster='example', role='archive', environment='prod', name='leap', tier='preferred', instances=2,
    cron_schedule='7 3 29 2 *', cron_collision_policy='CANCEL_NEW',
    task=Task(processes=[Process(name='main', cmdline='true')], resources=Resources(cpu=0.25, ram=16*MB, disk=16*MB)))]
"""
# What read_cron_and_quota returns after create_cron_and_quota.
CREATED = {
    "schedule": "7 3 29 2 *",
    "quota": {"numCpus": 1.5, "ramMb": 300, "diskMb": 400},
    "prodSharedConsumption": {"numCpus": 0.5, "ramMb": 32, "diskMb": 32},
}


def create_cron_and_quota(clients) -> None:
    clients.check_output(f"aurora-admin set_quota example {ROLE} 1.5 300MB 400MB")
    clients.check_output(
        f"printf %%s %s >leap.aurora && aurora cron schedule example/{ROLE}/prod/leap leap.aurora", CRON
    )


def spoil_cron_and_quota(clients) -> None:
    clients.check_output(f"aurora cron deschedule example/{ROLE}/prod/leap")
    clients.check_output(f"aurora-admin set_quota example {ROLE} 9 9MB 9MB")


def read_cron_and_quota(clients, role: str = ROLE) -> dict:
    found = {"schedule": clients.check_output(f"aurora cron show example/{role}/prod/leap").partition("\t ")[2]}
    amounts = json.loads(clients.check_output(f"aurora quota get --write-json example/{role}"))
    for name in ("quota", "prodSharedConsumption"):
        found[name] = {kind: amount for resource in amounts[name]["resources"] for kind, amount in resource.items()}
    return found


def list_updates(clients, key: str) -> list[tuple[str, str]]:
    """Return id and status of a job's updates, the latest first."""
    updates = json.loads(clients.check_output(f"aurora update list --write-json {key}"))
    return [(update["id"], update["status"]) for update in updates]
