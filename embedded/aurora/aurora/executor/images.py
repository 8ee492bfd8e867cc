# SPDX-License-Identifier: GPL-3.0-or-later
"""Which image a job wants its processes to run in, and who brings it: the agent, or this program."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from pathlib import Path
from typing import NamedTuple

from ..common.image_forms import wrong_name, wrong_parameter, wrong_path
from .inside import Inside, Volume
from .job import Assignment, JobError, _plain
from .role import Declared
from .settings import Settings
from .store import Store, Unpacked

DOCKER = "container=Docker(…)"


class Image(NamedTuple):
    name: str
    volumes: list[Volume]
    variables: dict[str, str]  # of the environment, as the job wants them
    brought: bool  # by the agent


# --- as job files have them ------------------------------------------------------------------------------------------


class Parameter(NamedTuple):
    name: str
    value: str


class Docker(NamedTuple):
    image: str
    parameters: list[Parameter] = []  # noqa: RUF012 - nobody changes it


class DockerImage(NamedTuple):
    name: str
    tag: str


class Mount(NamedTuple):
    container_path: str
    host_path: str
    mode: str = "RW"


class Mesos(NamedTuple):
    image: DockerImage
    volumes: list[Mount] = []  # noqa: RUF012 - nobody changes it


# --- reading them ----------------------------------------------------------------------------------------------------


def refused(what: str) -> JobError:
    return JobError(f"Task initialization failed: {what}")


def wanted(given: Assignment) -> Image:
    """Return the image of a task. Some clients tell the agent of it, and all have it in the job's text."""
    agent, text = given.container["agent"], given.container["text"]
    if agent.get("docker"):
        raise refused(
            f"{DOCKER} was submitted for the Docker containerizer, which is not supported. Enable mesos_slave_images "
            "and submit the job with this cluster's client, which converts the job to run without Docker."
        )
    told = agent.get("mesos") or {}
    docker = text.get("docker") or (text if isinstance(text.get("image"), str) else None)
    volumes, variables = list[Volume](), dict[str, str]()
    if docker:
        said = _plain(Docker, docker, "container")
        name, (volumes, variables) = said.image, parameters(said.parameters)
    else:
        image, more = text.get("image"), text.get("volumes") or []
        if told.get("image"):  # that is what counts, whatever the text says
            image = told["image"].get("docker") or {"image_id": ""}
            names = {"container_path": "containerPath", "host_path": "hostPath", "mode": "mode"}
            more = [{k: item.get(v) for k, v in names.items()} for item in told.get("volumes") or []] or more
        if isinstance(image, dict) and "image_id" in image:
            raise refused("AppcImage(…) is not supported. Use DockerImage(name=…, tag=…).")
        mesos = _plain(Mesos, {"image": image, "volumes": more}, "container")
        name = f"{mesos.image.name}:{mesos.image.tag}"
        volumes = [Volume(item.container_path, item.host_path, item.mode == "RO") for item in mesos.volumes]
    for wrong in (wrong_name(name), *(wrong_path(path) for one in volumes for path in (one.inside, one.outside))):
        if wrong:
            raise refused(f"{wrong}.")
    return Image(name, volumes, variables, bool(told.get("image")))


def parameters(given: Iterable[Parameter]) -> tuple[list[Volume], dict[str, str]]:
    """Return the volumes and variables among Docker's parameters. What would have no effect is refused by its name."""
    volumes, variables = list[Volume](), dict[str, str]()
    for name, value in ((item.name.lstrip("-"), item.value) for item in given):
        if wrong := wrong_parameter(name, value):
            raise refused(f"{wrong}.")
        if name in ("env", "e"):
            variables[value.partition("=")[0]] = value.partition("=")[2]
        elif name in ("volume", "v"):
            outside, inside, *mode = value.split(":")
            volumes.append(Volume(inside, outside, mode == ["ro"]))
    return volumes, variables


def enter(
    given: Assignment, run: str, settings: Settings, stopped: Callable[[], object], declared: Declared | None = None
) -> Inside:
    """Return the sandbox of a task that has an image. It takes long where the image is new here."""
    image, chosen = wanted(given), settings.images
    if image.brought:
        found = Unpacked(Path(run) / "taskfs", {})
        if not found.files.is_dir():
            raise refused(f"the agent did not provide the image {image.name}.")
    elif chosen.allowed:
        found = Store(chosen, Path(run), stopped).bring(image.name)
    else:
        raise refused(
            f"the job requires the image {image.name}, but image support is disabled on this cluster. Set mesos_slave_images, which passes "
            "--images to the executor."
        )
    role, variables = settings.user_of(given.role), {**found.variables, **image.variables}
    memory = given.job.task.resources.ram
    contents = found.files, image.volumes, variables
    return Inside(run, role, settings.preserve_env, *contents, chosen.mount_point, memory, declared)
