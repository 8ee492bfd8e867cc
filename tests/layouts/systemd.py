# SPDX-License-Identifier: GPL-3.0-or-later
"""systemd as far as units of a pretended machine go. What runs is told by files, so that all of the machine's processes see the same."""

from __future__ import annotations

import json
import os
import re
import shlex
import signal
import subprocess
import sys
import time
from pathlib import Path

from layouts import daemons

UNITS = Path("/etc/systemd/system")
RUNNING = Path("/run/layouts/units")
WANTED = UNITS / "multi-user.target.wants"
FIREWALL = "aurora-cluster-firewall.service"


def state(unit: str) -> dict[str, str]:
    """Return the unit's properties as `systemctl show` names them."""
    file, running = UNITS / unit, RUNNING / unit
    masked = os.path.realpath(file) == "/dev/null"
    known = json.loads(running.read_text()) if running.exists() else {}
    alive = running.exists() and (not known.get("pid") or Path("/proc", str(known["pid"])).exists())
    active = "active" if alive else "inactive"
    enabled = "masked" if masked else "enabled" if (WANTED / unit).is_symlink() else "disabled" if file.exists() else ""
    return {
        "Id": unit,
        "LoadState": "masked" if masked else "loaded" if file.exists() or running.exists() else "not-found",
        "ActiveState": active,
        "SubState": "running" if active == "active" else "dead",
        "UnitFileState": enabled,
        "Result": "success",
        "ExecMainStatus": "0",
        "NRestarts": "0",
        "MainPID": str(known.get("pid", 0)),
        "ActiveEnterTimestampMonotonic": "1"
        if daemons.noted("hangs", os.uname().nodename)
        else str(known.get("since", 0)),
    }


def record(verb: str, unit: str) -> None:
    """Add to the journal that all machines share, so that a test sees the sequence of the daemons."""
    if unit == "aurora-ports.service":
        return
    with open(daemons.CLUSTER / "journal", "a", encoding="utf-8") as journal:
        journal.write(f"{verb} {unit.removesuffix('.service')} {os.uname().nodename}\n")


def run_commands(unit: str, setting: str) -> int:
    """Run the commands of a setting, except those of the balancer's watcher, which need a real HAProxy."""
    text = "".join(file.read_text() for file in (UNITS / unit, *sorted(UNITS.glob(f"{unit}.d/*.conf"))))
    for prefixes, command in re.findall(
        rf"^{setting}=([-@:+!]*)(?!.*watcher\.py /etc/cluster-balancer )(.*)", text, re.MULTILINE
    ):
        if subprocess.run(shlex.split(command), check=False).returncode and "-" not in prefixes:
            sys.stderr.write(f"Job for {unit} failed: {command}\n")
            return 1
    return 0


def start(unit: str) -> int:
    found = state(unit)
    if found["LoadState"] != "loaded":
        sys.stderr.write(
            f"Failed to start {unit}: Unit {unit} {'is masked' if found['LoadState'] == 'masked' else 'not found'}.\n"
        )
        return 1 if found["LoadState"] == "masked" else 5
    if found["ActiveState"] == "active":
        return 0
    text = (UNITS / unit).read_text()
    if run_commands(unit, "ExecStartPre"):
        return 1
    pid = daemons.start(unit, text)
    record("start", unit)
    (RUNNING / unit).write_text(json.dumps({"pid": pid, "since": int(time.monotonic() * 1e6)}))
    return 0


def stop(unit: str) -> int:
    if state(unit)["LoadState"] == "not-found":
        sys.stderr.write(f"Failed to stop {unit}: Unit {unit} not loaded.\n")
        return 5
    pid = int(state(unit)["MainPID"])
    if pid and state(unit)["ActiveState"] == "active":
        os.kill(pid, signal.SIGTERM)
        wait_for_exit(pid)
    if (RUNNING / unit).exists():
        record("stop", unit)
    (RUNNING / unit).unlink(missing_ok=True)
    return 0


def kill(unit: str, number: signal.Signals) -> None:
    """Send a signal to the unit's daemon. A killed daemon starts again, as with Restart=always."""
    pid = int(state(unit)["MainPID"])
    os.kill(pid, number)
    if number == signal.SIGKILL:
        wait_for_exit(pid)
        start(unit)


def wait_for_exit(pid: int) -> None:
    while Path("/proc", str(pid)).exists():
        time.sleep(0.002)


def enable(unit: str) -> int:
    WANTED.mkdir(exist_ok=True)
    if not (WANTED / unit).is_symlink():
        (WANTED / unit).symlink_to(UNITS / unit)
    return 0


def disable(unit: str) -> int:
    if state(unit)["LoadState"] == "not-found":
        sys.stderr.write(f"Failed to disable unit: Unit file {unit} does not exist.\n")
        return 1
    (WANTED / unit).unlink(missing_ok=True)
    return 0


def mask(unit: str) -> int:
    if not os.path.lexists(UNITS / unit):
        (UNITS / unit).symlink_to("/dev/null")
    return 0


def unmask(unit: str) -> int:
    if os.path.realpath(UNITS / unit) == "/dev/null":
        (UNITS / unit).unlink()
    return 0


def restart(unit: str) -> int:
    if state(unit)["LoadState"] == "loaded":
        stop(unit)
    return start(unit)


def reload(unit: str) -> int:
    """A disabled frontend fails the balancer's reload, as in tests/system/test_cluster_balancer_reload.py."""
    if unit == "cluster-balancer.service" and " disabled\n" in Path("/etc/cluster-balancer/haproxy.cfg").read_text():
        sys.stderr.write(f"Job for {unit} failed.\n")
        return 1
    record("reload", unit)
    return run_commands(unit, "ExecReload")


def is_active(unit: str) -> int:
    print(state(unit)["ActiveState"])
    return 0 if state(unit)["ActiveState"] == "active" else 3


def is_enabled(unit: str) -> int:
    print(state(unit)["UnitFileState"] or "not-found")
    return 0 if state(unit)["UnitFileState"] == "enabled" else 1


VERBS = {
    "start": start,
    "stop": stop,
    "restart": restart,
    "reload": reload,
    "reload-or-restart": reload,
    "enable": enable,
    "disable": disable,
    "mask": mask,
    "unmask": unmask,
    "is-active": is_active,
    "is-enabled": is_enabled,
}
QUIET = ("daemon-reload", "try-reload-or-restart", "reset-failed", "list-unit-files", "list-units")


def control(_name: str, *words: str) -> int:
    """Do what systemctl was asked for; with an error for what is not pretended yet."""
    options = [word for word in words if word.startswith("-")]
    verb, *units = [word for word in words if not word.startswith("-")] or [""]
    units = [unit if "." in unit else f"{unit}.service" for unit in units]
    if "--version" in options:
        print("systemd 252 (252.38-1~deb12u1)")
        return 0
    if verb == "is-system-running":
        print("running")
        return 0
    if verb == "show":
        asked = [name for option in options if option.startswith("--property=") for name in option[11:].split(",")]
        for unit in units:
            for name, value in state(unit).items():
                if not asked or name in asked:
                    print(value if "--value" in options else f"{name}={value}")
        return 0
    if verb == "try-reload-or-restart" and units == [FIREWALL] and state(FIREWALL)["ActiveState"] == "active":
        return reload(FIREWALL)
    if verb in QUIET:
        return 0
    if verb == "kill":
        [name] = [option[9:] for option in options if option.startswith("--signal=")]
        for unit in units:
            kill(unit, signal.Signals[f"SIG{name.removeprefix('SIG')}"])
        return 0
    if verb not in VERBS:
        sys.stderr.write(
            f"tests/layouts/systemd.py does not know `systemctl {' '.join(words)}`: give it an answer there\n"
        )
        return 1
    status = 0
    for unit in units:
        status = VERBS[verb](unit) or status
        if "--now" in options:
            (start if verb == "enable" else stop)(unit)
    return status


def run_later(_name: str, *words: str) -> int:
    """systemd-run with a timer, which is stopped before its time."""
    [unit] = [word[7:] for word in words if word.startswith("--unit=")]
    (RUNNING / f"{unit}.timer").write_text("{}")
    return 0
