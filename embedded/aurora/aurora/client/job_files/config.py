# SPDX-License-Identifier: GPL-3.0-or-later
"""`.aurora` files: the job language on pystachio, and the jobs that a file has, as plain data."""

import contextlib
import graphlib
import json
import logging
import os
import re
import sys
import traceback
import types
import warnings
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, ClassVar, NamedTuple

with warnings.catch_warnings():
    warnings.simplefilter("ignore")  # pystachio's regular expressions are older than Python's warning about them
    # pystachio would load this large library for a feature that job files do not use.
    sys.modules.setdefault("pkg_resources", None)  # type: ignore[arg-type]
    from pystachio import Empty, Ref
    from pystachio.config import Config, FileExecutor, exec_function, relativize

    from . import describe, misfit, python2, schema, stand_ins, templates, unpack

    if sys.modules["pkg_resources"] is None:
        del sys.modules["pkg_resources"]

import itertools

from ...common.text import read_source, read_text
from ...protocol.structures import ENUMERATIONS
from ..exit_codes import Exit, tell
from ..watch_time import find_least_watch

HOW_TO_BIND = "use --bind NAME=VALUE"  # the playbook jobs has another way
PORT = re.compile(r"\{\{thermos\.ports\[([^\[\]{}]+)\]\}\}")
ON_THE_AGENT = re.compile(r"mesos\.(instance|hostname)|thermos\.(task_id|ports\[.*)")
IMAGE = re.compile(r"docker\.image\[([^\[\]]+)\]\[([^\[\]]+)\]")
VIEW = re.compile(r"dict_(keys|values|items)\(\[|<(\w+ object|built-in \w+) ")  # in a text, where Python 2 had a list
LARGEST, MOST_INCLUDES = 10 * 2**20, 100  # bytes of one file; levels of includes
ALIASES = [("mesos.role", "{{role}}"), ("mesos.cluster", "{{cluster}}"), ("thermos.user", "{{role}}")]


# Upstream's modules, from which some files import the words that they have anyway, and where they write messages.
UPSTREAMS = ["apache", "apache.aurora", "apache.aurora.config", "apache.aurora.config.schema", "apache.thermos"]
UPSTREAMS += ["apache.aurora.config.schema.base", "apache.thermos.config", "apache.thermos.config.schema"]
UPSTREAMS += ["twitter", "twitter.common", "gen.apache.aurora.api.ttypes", "gen.apache.aurora.api.constants"]
# ResponseCode.OK and its like, which hooks compare with what a scheduler answers.
WORDS = {name: types.SimpleNamespace(**{word: word for word in values}) for name, values in ENUMERATIONS.items()}

templates.limit_expansion()


class ConfigError(Exception):
    """The job file cannot be used; the message says why."""


class UnreadableError(Exception):
    """A file has no usable text; the message names it. A file that includes it is not at fault."""


class Job(NamedTuple):
    """One job of a file."""

    data: dict[str, Any]  # upstream's structure Job with its defaults
    ports: list[str]  # those that the scheduler has to choose
    hooks: list[Any]  # what the file wants to be called around the calls for this job
    raw: Any  # pystachio's job, which hooks may ask for


def check_size(path: str) -> None:
    if os.path.getsize(path) > LARGEST:
        limit = f"{LARGEST // 2**20} MB, the limit for one job file"
        raise UnreadableError(f"{os.path.normpath(path)} is larger than {limit}. Split the file")


class Reader(FileExecutor):
    """Reads a job file, and those that it includes."""

    reading: ClassVar[list[str]] = []

    @classmethod
    def compile_into(cls, context: Any, from_path: str, config_file: str) -> None:
        path = relativize(from_path, config_file)
        if len(cls.reading) > MOST_INCLUDES:
            real = [*map(os.path.realpath, cls.reading)]
            if again := next((index for index, name in enumerate(real) if name in real[:index]), 0):
                circle = cls.reading[real.index(real[again]) : again + 1]
                raise ConfigError(f"the includes form a circle: {' -> '.join(map(os.path.normpath, circle))}")
            raise ConfigError(f"includes are nested more than {MOST_INCLUDES} levels deep, which is the limit")
        check_size(path)
        try:
            text = read_source(path)
        except ValueError as error:
            if not from_path:
                raise
            raise UnreadableError(f"{os.path.normpath(path)}: {error}") from None
        context.loadables[context.key(from_path, config_file)] = text
        cls.reading.append(path)
        try:
            exec_function(python2.read(text, config_file, tell), context.environment)
        finally:
            cls.reading.pop()


class File(Config):
    EXECUTORS: ClassVar[list[Any]] = [Reader, *Config.EXECUTORS]

    @classmethod
    def load_schema(cls, environment: dict[str, Any], schema_text: str | None = None) -> None:
        super().load_schema(environment, schema_text)
        environment.update(schema.NAMES | python2.NAMES, Unpack=unpack.make_word(Reader.reading, tell))
        for name in UPSTREAMS:
            vars(sys.modules.setdefault(name, types.ModuleType(name))).update(WORDS | schema.NAMES, log=logging)


@contextlib.contextmanager
def told(path: str) -> Iterator[None]:
    """Whatever goes wrong while a job file is read becomes a ConfigError that names the file and the line."""
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("error", BytesWarning)  # of b'…' in a command
            yield
    except (ConfigError, describe.JobError, templates.ExpansionError) as error:
        raise ConfigError(f"{path}: {error}") from None
    except UnreadableError as error:
        raise ConfigError(str(error)) from None
    except MemoryError:
        raise ConfigError(f"{path}: not enough memory to read the file. Split the file") from None
    except KeyboardInterrupt:
        raise
    except BaseException as error:  # the file is a program and may fail in any way
        cause: BaseException = (isinstance(error, Config.InvalidConfigError) and error.__context__) or error
        frames = traceback.extract_tb(cause.__traceback__)
        at = [(f.filename, f.lineno) for f in frames if f.filename == path or not re.search(r"\.py$|^<", f.filename)]
        what = f"{type(cause).__name__}: {cause}"
        if isinstance(cause, SyntaxError):
            at = [(cause.filename or path, cause.lineno)] if cause.lineno else at
            what = cause.msg if isinstance(cause, python2.Ambiguous) else f"SyntaxError: {cause.msg}"
        if getattr(cause, "name", None) == "Packer":
            what += " (Packer is a Twitter-internal tool, not part of Aurora)"
        what += python2.remedy(f"{what}: {getattr(cause, 'text', '')}")
        file, line = at[-1] if at else (path, None)
        included = f", included by {path}" if file != path else ""
        raise ConfigError(f"{file}{(line and f', line {line}') or ''}{included}: {what}") from error


def listed(path: str, read_json: bool) -> tuple[list[Any], list[Any]]:
    """(pystachio's jobs, the hooks) of a file."""
    if read_json:
        check_size(path)
        made = json.loads(read_text(path), parse_float=stand_ins.number)
        made = made.get("jobs", [made]) if isinstance(made, dict) else made
        return [schema.typed("Job", job) for job in made], []
    environment = File(path).environment
    if (jobs := environment.get("jobs")) is None:
        raise ConfigError("the file does not define a `jobs` list")
    return list_jobs(jobs), [*environment.get("hooks", [])]


def list_jobs(jobs: Any) -> list[Any]:
    """Return the value of a file's variable `jobs` as a list."""
    if isinstance(jobs, (str, Mapping)) or not isinstance(jobs, Iterable):
        raise ConfigError(f"`jobs` must be a list, not {type(jobs).__name__}: write jobs = [Service(…)]")
    found = [*jobs]
    if others := [type(job).__name__ for job in found if not hasattr(job, "cluster")]:
        raise ConfigError(f"`jobs` must be a list of jobs, but it contains a {others[0]}")
    return found


def named(jobs: list[Any], bindings: Any) -> list[tuple[str, Any]]:
    """(cluster/role/environment/name, pystachio's job) of all jobs."""
    bound, found = {Ref.from_address(name): value for name, value in [*ALIASES, *bindings]}, []
    for job in (job.bind(bound) for job in jobs):
        parts = {part: getattr(job, part)() for part in ("cluster", "role", "environment", "name")}
        found.append(("/".join(f"(no {part})" if v is Empty else str(v) for part, v in parts.items()), job))
    return found


def names(path: str, bindings: Any = (), read_json: bool = False) -> list[str]:
    """The keys of all jobs of a file. Raises ConfigError."""
    with told(path):
        return [name for name, _job in named(listed(path, read_json)[0], bindings)]


def interpolate(job: Any) -> tuple[Any, list[Any]]:
    """Return the job with its bindings and the digests of {{docker.image[NAME][TAG]}}, and the unbound references."""
    filled, unbound = job.interpolate()
    images = {ref: match for ref in unbound if (match := IMAGE.fullmatch(ref.address()))}
    if not images:
        return filled, unbound
    digests = {ref: find_digest(str(job.cluster()), *match.groups()) for ref, match in images.items()}
    return job.bind(digests).interpolate()


def find_digest(cluster: str, name: str, tag: str) -> str:
    from . import registry  # here, because its libraries take long to load

    try:
        return registry.image(cluster, name, tag)
    except registry.RegistryError as error:
        remedy = f"try again, or bind docker.image[{name}][{tag}] to the image ({HOW_TO_BIND})"
        raise ConfigError(f"{error}; {remedy}") from None
    except Exit as error:
        raise ConfigError(str(error)) from None


def load(path: str, key: str, bindings: Any = (), read_json: bool = False) -> Job:
    """The job `cluster/role/environment/name` of a file. Raises ConfigError."""
    with told(path):
        jobs, hooks = listed(path, read_json)
        known = named(jobs, bindings)
        found = [job for name, job in known if name == key]
        if not found:
            shown = [
                repr(name) if re.search(r"\s", name.replace("(no ", "")) else name for name, _job in known
            ]  # so that blanks are seen
            raise ConfigError(f"job {key} not found; jobs in this file: {', '.join(shown) or 'none'}")
        if len(found) > 1:
            raise ConfigError(f"job {key} is defined {len(found)} times")
        return whole(path, found[0], hooks)


def whole(path: str, job: Any, hooks: list[Any]) -> Job:
    """The job with all that it leaves to defaults and bindings, checked. Raises ConfigError, or what told makes one of."""
    if wrong := misfit.mistake(path, job):
        raise ConfigError(wrong)
    try:
        job, unbound = interpolate(job)
    except (misfit.CoercionError, BytesWarning) as error:
        said = misfit.explain(path, job, error)
        raise ConfigError(said + python2.remedy(f"{type(error).__name__}: {error}")) from None
    text = json.dumps(job.get())
    if "{{" in text:  # json_dumps interpolates once more, which takes as long as the first time
        text = job.json_dumps()
    if strangers := sorted({ref.address() for ref in unbound if not ON_THE_AGENT.fullmatch(ref.address())}):
        raise ConfigError(f"unbound variables: {', '.join(strangers)} ({HOW_TO_BIND})")
    if view := VIEW.search(text):
        raise ConfigError(f"a string contains {view[0]!r}: convert the value with list(…) first")
    if not (checked := job.check()).ok():
        raise ConfigError(checked.message())
    data = json.loads(text)
    describe.check(data)
    check_processes(data["task"])
    if (update := data.get("update_config")) and isinstance(job.update_config().watch_secs(), schema.Unset):
        update["watch_secs"] = max(update["watch_secs"], find_least_watch(data))
    return Job(data, ports(data), hooks if data["enable_hooks"] else [], job)


def ports(job: dict[str, Any]) -> list[str]:
    """Those that commands and the announcer name. A name of the portmap stands for another one, or for a fixed number."""
    portmap, wanted = (
        job.get("announce", {}).get("portmap", {}),
        {*PORT.findall(json.dumps(job["task"]["processes"], ensure_ascii=False))},
    )
    found = set()
    for name in wanted | {*portmap}:
        seen = {name}
        while name in portmap:
            name = portmap[name]
            if name in seen and portmap.get(name) != name:
                raise ConfigError(f"portmap: {name} refers to itself")
            if name in seen:
                break
            seen.add(name)
        found |= set() if name.isdigit() else {name}
    return sorted(found)


def check_processes(task: dict[str, Any]) -> None:
    known = {process["name"] for process in task["processes"]}
    for name in known:
        if not re.fullmatch(r"[^./][^/]*", name):
            raise ConfigError(f"invalid process name {name!r}: must not contain '/' or start with '.'")
    if not known:
        raise ConfigError("a task must have at least one process")
    before: graphlib.TopologicalSorter[str] = graphlib.TopologicalSorter()
    for line in (constraint["order"] for constraint in task["constraints"]):
        if twice := [name for name in line if line.count(name) > 1]:
            raise ConfigError(f"the process name {twice[0]} is twice in one order: give each process its own name=")
        for first, second in itertools.pairwise(line):
            before.add(second, first)
    if strangers := set(before.static_order()) - known:  # static_order raises CycleError
        raise ConfigError(f"an order constraint refers to an unknown process: {', '.join(strangers)}")
