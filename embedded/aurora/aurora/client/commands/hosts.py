# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora-admin host_…`: hosts that are taken out of service, emptied and taken back."""

import argparse
import os
import subprocess
from pathlib import Path

from ..client import Api
from ..exit_codes import BAD_PARAMETER, FAILED, Exit, tell, wait
from . import safety
from .machines import names

PAUSE, PATIENCE = 2, 300  # seconds; upstream looks every 5 s, and gives up after 5 minutes as well
Options = argparse.Namespace


def modes(api: Api, call: str, hosts: list[str]) -> dict[str, str]:
    """host -> its mode after this call."""
    found = api.call(call, hosts={"hostNames": hosts}).get("statuses", [])
    return {status["host"]: status["mode"] for status in sorted(found, key=lambda status: status["host"])}


def meant(api: Api, given: Options) -> list[str]:
    return check_known(api, names(given.hosts, given.filename))


def check_known(api: Api, hosts: list[str]) -> list[str]:
    """Return the hosts. A host that no agent has ever offered is refused before anything is changed."""
    if unknown := {*hosts} - {*modes(api, "maintenanceStatus", hosts)}:
        raise Exit(
            BAD_PARAMETER,
            f"Unknown host {', '.join(sorted(unknown))}: the scheduler has received no offers from an agent with this name",
        )
    return hosts


def show(found: dict[str, str]) -> None:
    """As upstream's, to stderr."""
    for host, mode in found.items():
        tell(f"{host} is in state: {mode}")


def status(api: Api, given: Options) -> None:
    show(modes(api, "maintenanceStatus", meant(api, given)))


def deactivate(api: Api, given: Options) -> None:
    show(modes(api, "startMaintenance", meant(api, given)))


def activate(api: Api, given: Options) -> None:
    show(modes(api, "endMaintenance", meant(api, given)))


def drain(api: Api, given: Options) -> None:
    """However the command ends, --unsafe_hosts_file gets the hosts that may still have tasks: scripts go by that file."""
    undrained = names(given.hosts, given.filename)
    try:
        drain_groups(api, given, undrained)
    finally:
        if undrained and given.unsafe_hosts_file:
            try:
                Path(given.unsafe_hosts_file).write_text("\n".join([*undrained, ""]))
            except OSError as error:
                tell(f"Cannot write the hosts that were not drained ({', '.join(undrained)}): {error}")


def drain_groups(api: Api, given: Options, undrained: list[str]) -> None:
    """One host after another, or all at once with --grouping=none. Where a job would miss its promise, a host is left out."""
    script = given.post_drain_script and os.path.abspath(given.post_drain_script)
    if script and not os.access(script, os.X_OK):
        raise Exit(BAD_PARAMETER, f"Post-drain script not found or not executable: {given.post_drain_script}")
    overridden = [given.override_percentage, given.override_duration, given.override_reason]
    if any(overridden) and not all(overridden):
        raise Exit(
            BAD_PARAMETER, "All --override_* options are required when attempting to override default SLA values."
        )
    promise = given.override_percentage or safety.PERCENTAGE, given.override_duration or safety.DURATION
    hosts = check_known(api, [*undrained])
    modes(api, "startMaintenance", hosts)  # so that nothing moves to those that are next
    for group in safety.groups(hosts, given.grouping):
        if fates := safety.unsafe(api, group, promise):
            safety.show(fates, group)
            continue
        empty(api, group)
        undrained[:] = [host for host in undrained if host not in group]
        for host in group if script else ():
            if code := subprocess.call([script, host]):
                raise Exit(
                    FAILED, f"{script} {host} exited with code {code}. Hosts already DRAINED: {', '.join(group)}"
                )
    show(modes(api, "maintenanceStatus", hosts))
    if undrained:
        raise Exit(
            FAILED,
            f"Some jobs would be left with too few tasks, so these hosts were not drained: {', '.join(undrained)}",
        )


def empty(api: Api, hosts: list[str]) -> None:
    """Have their tasks moved, and return once they have none."""

    def drained() -> bool:
        waiting = [host for host, mode in modes(api, "maintenanceStatus", hosts).items() if mode != "DRAINED"]
        if waiting:
            tell(f"Waiting for hosts to be in DRAINED: {', '.join(waiting)}")
        return not waiting

    modes(api, "drainHosts", hosts)
    wait("Failed to move all hosts into DRAINED, but draining continues", drained, PATIENCE, PAUSE)


def sla_drain(api: Api, given: Options) -> None:
    """Leave it to the scheduler when each task can move; does not wait."""
    hosts, promise = meant(api, given), {"percentage": given.default_percentage}
    policy = {"percentageSlaPolicy": {**promise, "durationSecs": given.default_duration}}
    timeout = given.force_drain_timeout
    found = api.call("slaDrainHosts", hosts={"hostNames": hosts}, defaultSlaPolicy=policy, timeoutSecs=timeout)
    show({status["host"]: status["mode"] for status in found.get("statuses", [])})
