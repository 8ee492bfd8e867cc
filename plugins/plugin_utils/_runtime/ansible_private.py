# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The only file that imports private parts of ansible-core. A later release may drop each of them, and the name is then None."""

from __future__ import annotations

import copy
import functools
import inspect
import multiprocessing
import os
from collections.abc import Collection, Mapping
from typing import Any, NamedTuple

from ansible.errors import AnsibleError
from ansible.release import __version__
from ansible.vars.hostvars import HostVars, HostVarsVars

try:
    from ansible._internal._datatag._tags import Origin
except ImportError:
    Origin = None

try:
    from ansible.utils.collection_loader._collection_finder import _get_collection_playbook_path as find_playbook
except ImportError:
    find_playbook = None

try:
    from ansible._internal._templating._utils import Omit, TemplateContext
except ImportError:
    Omit = TemplateContext = None

try:
    from ansible._internal._plugins._strategy import StrategyContext
except ImportError:
    StrategyContext = None

try:
    from ansible.parsing.vault import VaultSecretsContext
except ImportError:
    VaultSecretsContext = None


def list_vault_passwords() -> tuple[tuple[str, Any], ...]:
    """Return vault id and secret of each password that this run was given."""
    if VaultSecretsContext is None:
        raise _make_error("find the vault's passwords")
    context = VaultSecretsContext.current(optional=True)
    return tuple(context.secrets or ()) if context else ()


def find_task_variables() -> Mapping[str, Any]:
    """Return the variables of the task whose template is being evaluated, without templating; or none if that is unknown."""
    context = TemplateContext.current(optional=True) if TemplateContext else None
    return getattr(getattr(context, "templar", None), "available_variables", {})


def find_host_variables(variables: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the variables behind hostvars[host], without templating; or none if that is unknown."""
    return getattr(variables, "_vars", {}) if isinstance(variables, HostVarsVars) else {}


class Play(NamedTuple):
    identity: str  # another one for each import of a playbook
    path: str


def find_play() -> Play | None:
    """Return the play whose task this process runs; or None in the parent of the tasks, or if that is unknown."""
    worker: Any = multiprocessing.current_process()
    try:
        play = worker._task.get_play()
        return Play(play._uuid, play.get_path().rpartition(":")[0])
    except AttributeError:
        return None


def list_unreachable_hosts() -> list[str] | None:
    """Return the hosts that this run has lost, or None if that is unknown. No variable distinguishes lost from failed hosts."""
    try:
        return [*StrategyContext.current().tqm._unreachable_hosts]
    except (AttributeError, ReferenceError):
        return None


def find_exit_status() -> int:
    """Return the status with which a playbook ends, or 0 if that is unknown. Only a callback can ask, when it gets the statistics.

    No event and no statistic reports that any_errors_fatal or run_once has failed a host.
    """
    frame = inspect.currentframe()
    while frame and frame.f_globals.get("__name__") != "ansible.executor.playbook_executor":
        frame = frame.f_back
    status = frame and frame.f_locals.get("result")
    return status if isinstance(status, int) else 0


def drop_omitted(value: Any) -> Any:
    """Return a dictionary without the keys whose value is `omit`. Ansible drops them only after the last filter of a template."""
    if Omit is None or not isinstance(value, dict):
        return value
    return {key: item for key, item in value.items() if item is not Omit}


def find_origin(value: object) -> Any:
    """Return where Ansible has read a value, with path, line_num and col_num; or None if that is unknown."""
    return Origin.get_tag(value) if Origin else None


def require_origins(purpose: str) -> None:
    """Fail if this ansible-core does not tell where values are from. The purpose would be unsafe without that."""
    if Origin is None:
        raise _make_error(purpose)


def _make_error(purpose: str) -> AnsibleError:
    return AnsibleError(
        f"With ansible-core {__version__}, this release of aurora.cluster cannot {purpose}. "
        "Upgrade the collection, or use an earlier ansible-core."
    )


def get_loader(hostvars: Any) -> Any:
    try:
        return hostvars._loader
    except AttributeError:
        raise _make_error("read the inventory's variables") from None


class _OtherFacts:
    """A view of Ansible's fact cache without some facts."""

    def __init__(self, cache: Any, hidden: Collection[str]) -> None:
        self._cache, self._hidden = cache, hidden

    def get(self, host: str) -> dict[str, Any]:
        return {name: value for name, value in self._cache.get(host).items() if name not in self._hidden}


def read_without_facts(hostvars: Any, host: str, facts: Collection[str]) -> dict[str, Any]:
    """Return a host's variables without templating, as if it lacked these facts."""
    try:
        manager, inventory = copy.copy(hostvars._variable_manager), hostvars._inventory
        manager._fact_cache = _OtherFacts(manager._fact_cache, facts)
    except AttributeError:
        raise _make_error("tell facts from variables, unless inject_facts_as_vars is false") from None
    return manager.get_vars(host=inventory.get_host(host), include_hostvars=False)


def read_hosts_once(value: Any) -> Any:
    """Return hostvars as a view that composes each host's variables only once, and any other value unchanged.

    Ansible composes them again for each hostvars[host]. All readers of the view share what raw_get returns, so none may change it.
    """
    if not isinstance(value, HostVars):
        return value
    view = copy.copy(value)
    view.raw_get = functools.cache(value.raw_get)
    return view


def find_playbook_path(name: str) -> str | None:
    """Return the file of a playbook that the command line names, or None if that is unknown."""
    if find_playbook is None:
        return os.path.abspath(name) if os.path.isfile(name) else None
    in_collection = find_playbook(name)
    return in_collection[1] if in_collection else os.path.abspath(name)
