# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora-admin sla_…`: which hosts can go down without a job missing what it was promised."""

import argparse

from ...common.text import read_text
from ..client import Api
from ..exit_codes import BAD_CONFIG, Exit
from . import uptime
from .command import parse
from .machines import names

Options = argparse.Namespace
MIN_INSTANCES, PERCENTAGE, DURATION = 20, 95.0, 1800  # what host_drain looks at


def groups(hosts: list[str], grouping: str) -> list[list[str]]:
    """Hosts that go down together: each for itself, or all."""
    return [hosts] if grouping == "none" else [[host] for host in hosts]


def overrides(path: str | None) -> dict[str, tuple[float, int]]:
    """job -> (percentage, seconds) of a file whose lines are CLUSTER/ROLE/ENV/NAME PERCENTAGE DURATION."""
    found = {}
    for number, line in enumerate(read_text(path).split("\n") if path else [], 1):
        words = line.partition("#")[0].split()
        try:
            if words:
                job, least, time = words
                parse(job, instances=False)
                found[job] = uptime.percentage(least), uptime.duration(time)
        except (ValueError, argparse.ArgumentTypeError, Exit) as error:
            raise Exit(BAD_CONFIG, f"{path}, line {number}: expected JOB PERCENTAGE DURATION: {error}") from None
    return found


def probe(api: Api, given: Options) -> None:
    hosts = names(given.hosts, given.filename)
    domain = uptime.Domain(api, given.min_job_instance_count, hosts)
    for group in groups(hosts, given.grouping):
        show(domain.without({*group}, {}, (given.percentage, given.duration)), group)


def show(fates: list[uptime.Fate], hosts: list[str]) -> None:
    for host in hosts:
        for fate in fates:
            wait = "n/a" if fate.wait is None else fate.wait
            print(host, fate.job, f"{fate.percentage:.2f}", fate.safe, wait, sep="\t")


def list_safe(api: Api, given: Options) -> None:
    default, wanted = (given.percentage, given.duration), overrides(given.override_file)
    chosen, left = None, []
    if (given.include_hosts, given.include_file) != (None, None):
        chosen = names(given.include_hosts, given.include_file)
    if given.exclude_hosts or given.exclude_file:
        left = names(given.exclude_hosts, given.exclude_file, may_be_empty=True)
    domain = uptime.Domain(api, given.min_job_instance_count, chosen)
    for group in groups([host for host in domain.hosts() if chosen is None or host in chosen], given.grouping):
        fates = domain.without({*group}, wanted, default)
        if not all(fate.safe for fate in fates):
            continue
        for host in (host for host in group if host not in left):
            if not given.list_jobs:
                print(host)
            for fate in fates if given.list_jobs else ():
                print(host, fate.job, f"{fate.percentage:.2f}", wanted.get(fate.job, default)[1], sep="\t")


def unsafe(api: Api, hosts: list[str], default: tuple[float, int]) -> list[uptime.Fate]:
    """The jobs that would miss their promise if these hosts went down now."""
    domain = uptime.Domain(api, MIN_INSTANCES, hosts)
    return [fate for fate in domain.without({*hosts}, {}, default) if not fate.safe]
