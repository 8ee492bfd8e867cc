# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert the container of a job file to the scheduler's format."""

import re
from typing import Any


class JobError(ValueError):
    """The job is invalid; the message gives the reason."""


def camel(data: dict[str, Any]) -> dict[str, Any]:
    """Return the dictionary with its keys in camel case: duration_secs -> durationSecs."""
    return {re.sub(r"_(\w)", lambda match: match[1].upper(), name): value for name, value in data.items()}


def container(given: dict[str, Any] | None) -> dict[str, Any]:
    """Return a container in the scheduler's format. Upstream accepts three forms: Mesos(...), Docker(...), Container(docker=Docker(...))."""
    given = given or {}
    docker = given.get("docker", given)
    if isinstance(docker.get("image"), str):
        return {"docker": {"image": docker["image"], "parameters": docker["parameters"]}}
    made: dict[str, Any] = {}
    if image := given.get("image"):
        made["image"] = {"docker" if "tag" in image else "appc": camel(image)}
    if "volumes" in given:
        made["volumes"] = [camel(volume) for volume in given["volumes"]]
    return {"mesos": made}
