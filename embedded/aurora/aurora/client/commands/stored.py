# SPDX-License-Identifier: GPL-3.0-or-later
"""`cron start`, `job add` and `job restart` run a job as the scheduler has stored it. Only hooks see --config and --bind."""

from typing import Any

from ...common.hidden import has_marker
from ..exit_codes import BAD_PARAMETER, Exit, tell
from ..job_files import same
from .command import ACTIVE, Command


def is_stored(command: Command, configs: list[dict[str, Any]], count: int | None) -> bool:
    from ..job_files import describe  # here, because most commands need no job schema

    job = describe.with_tier(command.loaded.data, command.api.call("getTierConfigs"))
    texts = {config.get("executorConfig", {}).get("data", "") for config in configs}
    wanted = describe.executor_text(job)
    return all(same.means(text, wanted) for text in texts) and count in (None, job["instances"])


def check_file(command: Command, configs: list[dict[str, Any]], remedy: str, count: int | None = None) -> None:
    """Refuse --bind unless it gives the job of these task configurations, with count instances."""
    if command.file and is_stored(command, configs, count):
        return
    fact = f"this command runs {command.name} as the scheduler has stored it"
    if command.file and has_marker(configs):
        doubt = f"{fact}. It is hidden from your login, so it cannot be compared with {command.file}"
        if command.options.bind:
            raise Exit(BAD_PARAMETER, f"Nothing has been changed: {doubt}. Leave out --bind")
        tell(f"WARNING: {doubt}")
        return
    if command.options.bind:
        why = f"{command.file} gives another job with these values" if command.file else "there is no --config"
        raise Exit(
            BAD_PARAMETER, f"Nothing has been changed: --bind has no effect, because {fact}, and {why}. {remedy}"
        )
    if command.file:
        tell(f"WARNING: {fact}, which differs from {command.file}. {remedy}")


def check_instances(command: Command, instances: list[int]) -> None:
    if command.file or command.options.bind:
        tasks = command.tasks(call="getTasksStatus", statuses=ACTIVE, instanceIds=instances)
        remedy = "To change a service, run `aurora update start` with its file"
        check_file(command, [task["assignedTask"]["task"] for task in tasks], remedy)
