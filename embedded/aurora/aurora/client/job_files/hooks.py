# SPDX-License-Identifier: GPL-3.0-or-later
"""Hooks of a job file: its own code that runs around the calls for a job, with the arguments that upstream's client gives."""

import inspect
import traceback
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any, NamedTuple

from ..exit_codes import UNKNOWN, Exit, tell

Response = dict[str, Any]


class JobKey(NamedTuple):
    """As hooks know a job."""

    cluster: str
    role: str
    env: str
    name: str

    def __str__(self) -> str:
        return "/".join(self)

    def to_path(self) -> str:
        return str(self)

    @property
    def environment(self) -> str:
        return self.env


def add_attributes(value: Any) -> Any:
    """Return plain data with its fields as attributes, like a Thrift structure."""
    if isinstance(value, dict):
        return SimpleNamespace(**{name: add_attributes(item) for name, item in value.items()})
    return [add_attributes(item) for item in value] if isinstance(value, list) else value


class Config:
    """What hooks may ask of the job that the file describes."""

    def __init__(self, job: Any, key: JobKey, configuration: Callable[[], Any]) -> None:
        self.hooks, self._job, self._key, self._configuration = job.hooks, job, key, configuration

    def raw(self) -> Any:
        return self._job.raw

    def job(self) -> Any:
        return add_attributes(self._configuration())

    def job_key(self) -> JobKey:
        return self._key

    def instances(self) -> int:
        return self._job.data["instances"]

    def __getattr__(self, part: str) -> Callable[[], str]:
        if part not in ("cluster", "role", "environment", "name"):
            raise AttributeError(part)
        return lambda: getattr(self._key, part)


def run(hook: Any, event: str, method: str, config: Config, more: list[Any], given: dict[str, Any]) -> bool:
    """Whether the hook is content. What goes wrong in it is told, and counts as a no."""
    positional = [given[name] for name in POSITIONAL[method]]
    keywords = {name: value for name, value in given.items() if name not in POSITIONAL[method]}
    try:
        if callable(function := getattr(hook, f"{event}_{method}", None)):
            try:
                inspect.signature(function).bind(*more, *positional, **keywords)
            except TypeError:  # written by the documentation, which has other arguments: those that it knows
                known = {**given, "shards": given.get("instances", given.get("shards"))}
                wanted = [*inspect.signature(function).parameters][len(more) :]
                return bool(function(*more, **{name: known[name] for name in wanted if name in known}))
            return bool(function(*more, *positional, **keywords))
        if callable(function := getattr(hook, "generic_hook", None)):
            about = SimpleNamespace(config=config, job_key=config.job_key())
            return bool(function(about, event, method, *(more or [None]), tuple(positional), keywords))
    except Exception:
        tell(f"Error in {event}_{method} of {type(hook).__name__}:\n{traceback.format_exc()}")
        return False
    return True


POSITIONAL = {
    "create_job": ("config",),
    "start_job_update": ("config", "message"),
    "add_instances": ("job_key", "instance_id", "count"),
    "kill_job": ("job_key",),
    "restart": ("job_key", "shards", "restart_settings"),
    "start_cronjob": ("job_key",),
}


def call_with_hooks(config: Config, method: str, call: Callable[[], Response], given: dict[str, Any]) -> Response:
    """Make the call between its hooks: pre_, which may stop it, and post_ or err_."""

    def all_of(event: str, *more: Any) -> bool:
        content = [run(hook, event, method, config, [*more], given) for hook in config.hooks]  # each has its turn
        return all(content)

    if not all_of("pre"):
        raise Exit(UNKNOWN, f"Pre hooks stopped call to {method}")
    try:
        response = call()
    except Exception as error:
        all_of("err", error)
        raise
    all_of("post" if response.get("responseCode") == "OK" else "err", add_attributes(response))
    return response
