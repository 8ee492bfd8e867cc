# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps a package of Aurora's scheduler on the controller. It connects to no machine."""

from __future__ import annotations

import os
import sys
import urllib.request
from typing import Any

from ansible.errors import AnsibleActionFail
from ansible_collections.aurora.cluster.plugins.module_utils._logins import (
    ENCODING_ADVICE,
    has_malformed_login,
    show_address,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._packages import releases

OPTIONS = {
    "release": {"type": "str", "required": True},
    "url": {"type": "str", "required": True},
    "directory": {"type": "path", "required": True},
}


def obstacle(release: releases.Release, reason: str) -> str:
    """Return what a user reads who gets no package: what was asked, why it failed, and the other ways."""
    there = release.path.exists()
    source = release.path if there else show_address(release.url)
    return (
        f"Cannot get the package for Aurora scheduler {release.release}. {source}: {reason}.\n"
        "Do one of the following:\n"
        f"- Download the file manually and {'replace' if there else 'save it as'} {release.path}\n"
        "- Set aurora_scheduler_release_url to a mirror, or set the https_proxy environment variable on the controller.\n"
        "- Unset aurora_scheduler_release and specify your own package (aurora_scheduler_package_source) or build (aurora_scheduler_archive_url).\n"
        "- Unset all of these variables to use the embedded scheduler, which is intended for evaluation."
    )


def avoid_system_proxies() -> None:
    """Keep Python from asking macOS for its proxies, which crashes a forked process such as Ansible's worker. Python asks only if no variable is set."""
    if sys.platform == "darwin" and not urllib.request.getproxies_environment():
        os.environ["no_proxy"] = "*"


class ActionModule(Action):
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result = super().run(tmp, task_vars)
        _checked, given = self.validate_argument_spec(OPTIONS)
        if has_malformed_login(given["url"]):
            raise AnsibleActionFail(f"aurora_scheduler_release_url has a malformed login or port: {ENCODING_ADVICE}.")
        avoid_system_proxies()
        release = releases.Release(given["release"], given["url"], given["directory"])
        try:
            kept = release.look() if self._task.check_mode else release.keep()
        except releases.Unusable as error:
            raise AnsibleActionFail(obstacle(release, str(error))) from None
        except OSError as error:
            raise AnsibleActionFail(
                f"Cannot save the package for Aurora scheduler {release.release} on the controller. {error.filename or release.path}: {error.strerror}. "
                "Fix the error, or set aurora_scheduler_release_directory to a different directory."
            ) from None
        return {**result, "changed": kept.new, "path": kept.path, "checksum": kept.checksum}
