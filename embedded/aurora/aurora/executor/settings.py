# SPDX-License-Identifier: GPL-3.0-or-later
"""What an operator chooses for all tasks: the executor's command line, with upstream's options."""

from __future__ import annotations

import argparse
import sys
from typing import NamedTuple

from ..common import options
from .job import Logger, RotatePolicy

# Upstream's way into images needs them.
WITHOUT_EFFECT = "mesos-containerizer-path no-create-user"
GB = 2**30
LOGGER_MODES = ("standard", "rotate", "plain")


class Register(NamedTuple):
    """Where tasks are announced. Without an ensemble none is."""

    ensemble: str = ""
    path: str = "/aurora"
    hostname: str = ""
    auth_config: str = ""
    custom_path: bool = False
    # The seconds between leaving ZooKeeper and stopping. A file and no flag, so that a change reaches tasks that already run.
    delay_file: str = "/etc/aurora-cluster/aurora-executor-stop-delay"
    routes_file: str = (
        "/etc/aurora-cluster/aurora-executor-routes.json"  # the jobs that load balancers send requests to
    )


class Images(NamedTuple):
    """What this program may do about images that the agent does not bring."""

    allowed: bool = False
    registry: str = ""  # of names that say none: a URL, or a directory with archives; Docker's own by default
    directory: str = ""  # where they are unpacked: beside the agent's tasks
    limit: int = 20 * GB  # of those that nobody uses
    mount_point: str = "/mnt/mesos/sandbox"  # of the sandbox


class Settings(NamedTuple):
    stop_timeout: float | None = None  # the most seconds that a task has to end, after its last requests
    logger: Logger = Logger()
    preserve_env: bool = False
    nosetuid: bool = False
    nosetuid_health_checks: bool = False
    execute_as_user: str = ""
    register: Register = Register()
    limits: bool = True
    threads: int = 8192  # that a task may have where there are limits
    images: Images = Images()
    quota: bool = False  # whether processors that nobody else wants are not for it either
    archive_limit: int = 2 * GB  # of the archives that an agent keeps for one role

    def user_of(self, role: str) -> str:
        """Return the name of the user that a role's processes run as; an empty one stands for who runs this program."""
        return "" if self.nosetuid else self.execute_as_user or role


def parse(words: list[str] | None = None) -> Settings:
    parser = argparse.ArgumentParser(prog="thermos_executor", allow_abbrev=False)
    options.accept(parser, WITHOUT_EFFECT)
    parser.add_argument(
        "--stop_timeout_in_secs", type=int, help="longest time for a task to stop (default: what its job asks for)"
    )
    parser.add_argument("--preserve_env", action="store_true", help="pass the executor's environment to processes")
    parser.add_argument("--nosetuid", action="store_true", help="run processes as the executor's user")
    parser.add_argument(
        "--nosetuid-health-checks", action="store_true", help="run shell health checks as the executor's user"
    )
    parser.add_argument("--execute-as-user", default="", help="run processes as this user instead of the job's role")
    parser.add_argument(
        "--no-limits",
        action="store_true",
        help="do not enforce resource limits when Mesos cannot enforce them (not in Apache Aurora)",
    )
    parser.add_argument(
        "--max-threads",
        type=int,
        default=8192,
        help="maximum threads per task when Mesos cannot enforce limits (not in Apache Aurora)",
    )
    parser.add_argument(
        "--cpu-quota",
        action="store_true",
        help="cap CPU time at the reserved amount when Mesos cannot enforce limits, like cgroups_enable_cfs (not in Apache Aurora)",
    )
    parser.add_argument(
        "--archive-limit-gb",
        type=float,
        default=2,
        help="size of the archives of Unpack that an agent keeps for each role (not in Apache Aurora)",
    )
    logs = parser.add_argument_group("processes without their own logger")
    logs.add_argument("--runner-logger-destination", default="file", choices=["file", "console", "both", "none"])
    logs.add_argument("--runner-logger-mode", default="standard", choices=LOGGER_MODES)
    logs.add_argument("--runner-rotate-log-size-mb", type=int, default=100)
    logs.add_argument("--runner-rotate-log-backups", type=int, default=5)
    register = parser.add_argument_group("jobs with announce=Announcer(…)")
    register.add_argument(
        "--announcer-ensemble", default="", help="ZooKeeper ensemble (HOST:PORT,…); if unset, jobs are not announced"
    )
    register.add_argument("--announcer-serverset-path", default="/aurora")
    register.add_argument("--announcer-hostname", default="", help="hostname to announce instead of the agent's")
    register.add_argument(
        "--announcer-zookeeper-auth-config", default="", help="JSON file with ZooKeeper auth and acl settings"
    )
    register.add_argument(
        "--announcer-allow-custom-serverset-path", action="store_true", help="allow jobs to set their own zk_path"
    )
    images = parser.add_argument_group("jobs with container=Mesos(image=…) or Docker(image=…)")
    images.add_argument(
        "--images",
        action="store_true",
        help="pull images that the agent does not provide (the --image* options are not in Apache Aurora)",
    )
    images.add_argument(
        "--image-registry",
        default="",
        help="registry for unqualified image names: http(s)://HOST:PORT, or a directory of NAME:TAG.tar files",
    )
    images.add_argument(
        "--image-directory", default="", help="directory for unpacked images (default: images/ in the agent's work_dir)"
    )
    images.add_argument(
        "--image-limit-gb", type=float, default=20, help="remove unused images when the image store exceeds this size"
    )
    images.add_argument(
        "--sandbox-mount-point",
        default="/mnt/mesos/sandbox",
        help="path of the sandbox inside an image (as in Apache Aurora)",
    )
    given = parser.parse_args(options.drop_library_flags(parser.prog, sys.argv[1:] if words is None else words))
    rotate = RotatePolicy(given.runner_rotate_log_size_mb * 1024 * 1024, given.runner_rotate_log_backups)
    return Settings(
        given.stop_timeout_in_secs,
        Logger(given.runner_logger_destination, given.runner_logger_mode, rotate),
        given.preserve_env,
        given.nosetuid,
        given.nosetuid_health_checks,
        given.execute_as_user,
        Register(
            ",".join(given.announcer_ensemble.replace(",", " ").split()),  # kazoo refuses an empty item
            given.announcer_serverset_path,
            given.announcer_hostname,
            given.announcer_zookeeper_auth_config,
            given.announcer_allow_custom_serverset_path,
        ),
        not given.no_limits,
        given.max_threads,
        Images(
            given.images,
            given.image_registry,
            given.image_directory,
            int(given.image_limit_gb * GB),
            given.sandbox_mount_point,
        ),
        given.cpu_quota,
        int(given.archive_limit_gb * GB),
    )
