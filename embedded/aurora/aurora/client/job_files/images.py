# SPDX-License-Identifier: GPL-3.0-or-later
"""How a cluster's tasks get their image, which `images` in clusters.json tells, and what the scheduler hears of it therefore."""

import re
from typing import Any

from ...common.image_forms import wrong_name, wrong_parameter, wrong_path
from .containers import JobError, container

# The agent brings it, the executor does, or nobody. Clusters of which nothing is said are told all, as by upstream's client.
MESOS, EXECUTOR, NONE = "mesos", "executor", "none"


def told(given: dict[str, Any] | None, way: str | None) -> dict[str, Any]:
    """Return the scheduler's Container of a job's container. The executor reads the job's own text besides."""
    made = container(given)
    image = made.get("docker") or made["mesos"].get("image")
    if not image:
        return made
    if wrong := mistake(made, way in (MESOS, EXECUTOR)):
        raise JobError(f"container: {wrong}")
    if way not in (MESOS, EXECUTOR, NONE):
        return made
    if way == NONE:
        raise JobError(
            "container specifies an image, but image support is disabled on this cluster. An operator can enable it with mesos_slave_images"
        )
    if "appc" in image:
        raise JobError(
            "container specifies an AppcImage, which this cluster does not support: use DockerImage(name=…, tag=…)"
        )
    if way == EXECUTOR:  # the agent would refuse a task with an image
        return {"mesos": {}}
    if "docker" in made:  # which runs without Docker as well
        name, colon, tag = image["image"].rpartition(":")
        named = colon and "/" not in tag
        image = {"docker": {"name": name if named else image["image"], "tag": tag if named else "latest"}}
    return {"mesos": {"image": image}}  # volumes are the executor's: the agent wants their places on its own disk


def mistake(made: dict[str, Any], ours: bool) -> str:
    """Return what keeps each task from starting. Clusters whose tasks are not run by our executor may take more."""
    docker = made.get("docker")
    image = made["mesos"]["image"].get("docker") if not docker else {}
    name = docker["image"] if docker else f"{image['name']}:{image['tag']}" if image else ""
    if not ours:
        return wrong_name(name) if re.search(r"\s|://", name) else ""
    paths = [v[place] for v in made.get("mesos", {}).get("volumes", []) for place in ("containerPath", "hostPath")]
    found = [wrong_name(name)] if name else []
    found += [wrong_parameter(item["name"], item["value"]) for item in (docker or {}).get("parameters", [])]
    return next(filter(None, [*found, *map(wrong_path, paths)]), "")
