# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a component needs on a machine, from how its role describes it (`__<role>_about` in its vars), and from what is the machine's own."""

from __future__ import annotations

import base64
import functools
import hashlib
import json
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Any

import jinja2
from ansible_collections.aurora.cluster.plugins.module_utils import _job_roles
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.module_utils._look.look import meaning
from ansible_collections.aurora.cluster.plugins.module_utils._look.znodes import TLS_FILE
from ansible_collections.aurora.cluster.plugins.module_utils._netrc import describe_block
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.settings import holds_secret

TEMPLATES = Path(__file__).parents[3] / "roles/_common/templates"
# Path to content, owner, group, mode, whether it is secret, and its form if it has settings.
Files = dict[str, dict[str, Any]]


@functools.cache
def _template(name: str) -> jinja2.Template:
    """Return a template of the role _common. Ansible's lookup of this kind would copy all variables of the machine each time."""
    environment = jinja2.Environment(
        trim_blocks=True,
        keep_trailing_newline=True,
        undefined=jinja2.StrictUndefined,
        autoescape=False,  # noqa: S701 - plain text, no HTML
        finalize=lambda value: "" if value is None else value,
    )
    return environment.from_string((TEMPLATES / name).read_text(encoding="utf-8"))


def load_templates() -> None:
    """Compile the templates in the process that starts the others."""
    for name in ("environment.j2", "unit.service.j2"):
        _template(name)


def unit_files(daemon: Mapping[str, Any], files: Iterable[str], mark: str = "") -> Files:
    """Return a daemon's environment and unit; files are the paths of the others that it reads, and mark names how the cluster is secured."""
    unit = f"/etc/systemd/system/{daemon['unit']}"
    read = sorted([*files, daemon["environment_file"]])
    environment = _template("environment.j2").render(
        daemon=daemon, _common_secured=bool(mark), _common_security_mark=mark
    )
    return {
        daemon["environment_file"]: {
            "content": environment,
            "owner": "root",
            "group": daemon["group"],
            "mode": "0640",
            "secret": holds_secret(daemon["environment"]),
            "form": "environment",
        },
        unit: {
            "content": _template("unit.service.j2").render(daemon=daemon, paths=[*read, unit]),
            "owner": "root",
            "group": "root",
            "mode": "0644",
            "form": "unit",
        },
    }


def daemon_files(daemon: Mapping[str, Any], mark: str, read: Callable[[str], str]) -> Files:
    """Return all that a daemon reads: its own files, those that a user brings along, its environment and its unit."""
    files = dict(daemon.get("files") or {})
    for path, file in (daemon.get("user_files") or {}).items():
        mode = file.get("mode", "0640")
        if isinstance(mode, int):  # 0640 without quotes
            mode = f"{mode:04o}"
        files[path] = {
            "content": file["content"] if "content" in file else read(file["src"]),
            "owner": file.get("owner", "root"),
            "group": file.get("group", daemon["group"]),
            "mode": mode,
            "secret": str(mode).endswith("0"),  # what every user of the machine may read is none
        }
    return {**files, **unit_files(daemon, files, mark)}


def digests(files: Mapping[str, Mapping[str, Any]]) -> Files:
    """Return files without their contents, with the SHA-256 of each, and of what a settings file (`form`) says."""
    found = {path: {name: value for name, value in file.items() if name != "content"} for path, file in files.items()}
    for path, file in files.items():
        if "content" in file:
            # Bytes of a file from the controller that are no text stand there as Python escapes them.
            content = str(file["content"]).encode(errors="surrogateescape")
            found[path]["sha256"] = hashlib.sha256(content).hexdigest()
            if "form" in file:
                found[path]["meaning"] = meaning(str(file["form"]), content)
    return found


def packed(files: Mapping[str, Mapping[str, Any]]) -> str:
    """Return files as one text without spaces, which Ansible keeps out of all logs."""
    known = digests(files)
    whole = {path: {**known[path], "content": str(file["content"])} for path, file in files.items()}
    return base64.b64encode(json.dumps(whole).encode()).decode()


class Component:
    """A component on one machine.

    about is the role's description; machine has what is there for all components: files, directories, identity and mark, as in _common's vars.
    """

    def __init__(self, about: Mapping[str, Any], machine: Mapping[str, Any], read: Callable[[str], str]) -> None:
        self.about, self.machine = about, machine
        self.daemons = about.get("daemons") or []
        self.files = {daemon["unit"]: daemon_files(daemon, machine["mark"], read) for daemon in self.daemons}
        self.own_files: Files = {**about.get("files", {}), **machine["files"]}
        # ZooKeeper's turns come before all servers have TLS, and its own logins stay on the machine.
        if about.get("component") == "zookeeper":
            self.own_files.pop(TLS_FILE, None)
        self.programs = [program for daemon in self.daemons for program in daemon["programs"]]
        self.programs += about.get("programs", [])

    def wanted(self) -> dict[str, Any]:
        """Return what the plan compares with what was seen."""
        shared = self.machine["identity"] if "settings" in self.about else []
        wanted = {
            "programs": self.programs,
            "identity": [*self.about.get("identity", []), *shared],
            "hostname": self.about.get("hostname", ""),
        }
        # This becomes a fact. Ansible tags each value with its file and line, and a fact cache would decode these tags for every task.
        return json.loads(json.dumps(wanted, default=str))

    def claim(self) -> dict[str, Any]:
        """Return the option `claim` of both modules: what the component uses on a machine (module_utils/_ownership.py)."""
        files = [*self._daemons_files(), *self.about.get("files", {})]
        state = tuple(f"{path.rstrip('/')}/" for path in self.about.get("state", {}).get("directories", []))
        packages = [program["name"] for program in self.programs if "name" in program and "version" in program]
        return {
            "component": self.about["component"],
            "files": files,
            "replaces": [path for daemon in self.daemons for path in daemon.get("user_files") or {}]
            + [path for path in files if path.startswith(state)]
            + [path for daemon in self.daemons for path in daemon.get("directories", {})],
            "links": self.about.get("links", []),
            "archives": [*dict.fromkeys(program["directory"] for program in self.programs if "directory" in program)],
            "packages": [*dict.fromkeys([*packages, *self.about.get("also_installs", [])])],
        }

    def to_look_at(self) -> dict[str, Any]:
        """Return the options of component_facts."""
        names = ("component", "state", "ask", "foreign", "job_roles")
        options = {name: self.about[name] for name in names if name in self.about}
        if "state" in self.about:
            patterns = COMPONENTS[self.about["component"]].state_files
            options["state"] = {**self.about["state"], "patterns": [*patterns]}
        if "settings" in self.about:
            settings = self.about["settings"]
            options["settings"] = {**settings, "names": [*settings["names"], "security"]}
        if block := self.about.get("netrc"):
            options["netrc"] = describe_block(block)
        return {
            **options,
            "claim": self.claim(),
            "needed": [need["name"] for need in self.about.get("needs", [])],
            "daemons": [
                {
                    "unit": daemon["unit"],
                    "masked": daemon.get("masked", []),
                    "packages": [program["name"] for program in daemon["programs"] if "version" in program],
                    "archives": [program["directory"] for program in daemon["programs"] if "directory" in program],
                    "files": {**daemon.get("directories", {}), **digests(self.files[daemon["unit"]])},
                }
                for daemon in self.daemons
            ],
            "files": digests(self.own_files),
            "packages": [program["name"] for program in self.programs if "name" in program],
            "archives": [program["directory"] for program in self.programs if "directory" in program],
        }

    def to_write(self, seen: Mapping[str, Any]) -> dict[str, Any]:
        """Return the options of component_files; seen is what component_facts told."""
        directories = {
            path: rights for daemon in self.daemons for path, rights in daemon.get("directories", {}).items()
        }
        mounts, netrc = seen.get("mounts") or {}, self.about.get("netrc")
        checked = {
            "component": self.about["component"],
            "directories": self.about.get("state", {}).get("directories", []),
            "units": mounts.get("units"),
            "left": mounts.get("left"),
        }
        return {
            "files": packed({**self._daemons_files(), **self.own_files}),
            "directories": {**directories, **self.about.get("directories", {}), **self.machine["directories"]},
            "masked": sorted({unit for daemon in seen["daemons"].values() for unit in daemon["unmasked"]}),
            "unwanted": seen["unwanted"],
            "claim": self.claim(),
            **({"mounts": checked} if checked["units"] else {}),
            **({"job_roles": self.about["job_roles"]} if "job_roles" in self.about else {}),
            **({"netrc": base64.b64encode(netrc.encode()).decode()} if netrc else {}),
        }

    def to_remove(self, seen: Mapping[str, Any]) -> dict[str, Any]:
        """Return the options with which component_files removes all units and files of the component. What others need too, stays."""
        claim, ownership = self.claim(), seen.get("ownership", {})
        secrets = [_job_roles.DIRECTORY] if "job_roles" in self.about else []
        return {
            "claim": claim,
            "paths": [*claim["files"], *claim["links"], *ownership.get("files", []), *secrets],
            "unwanted": [*self.files, *seen["unwanted"]],
        }

    def _daemons_files(self) -> Files:
        return {path: file for files in self.files.values() for path, file in files.items()}
