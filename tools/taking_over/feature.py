# SPDX-License-Identifier: GPL-3.0-or-later
"""The moments of a takeover at which a feature acts, in their order."""

from __future__ import annotations

from typing import Any, ClassVar

from taking_over.commands import Operator
from taking_over.load import Page

SINCE_1_0 = "roles/cluster_balancer"  # 1.0.0 is the first release with this role
SINCE_1_5 = "plugins/module_utils/_netrc.py"
SINCE_2_0 = "plugins/modules/scheduler_login.py"
SINCE_3_0 = "plugins/modules/cluster_secrets.py"


class Feature:
    title: ClassVar[str]
    since: ClassVar[str]  # a file that the releases with this feature have
    also_open: ClassVar[bool] = True  # whether the cluster without passwords has it too
    variables: ClassVar[dict[str, Any]] = {}
    upgrade_variables: ClassVar[dict[str, Any]] = {}  # steps of docs/porting.md, which the earlier release would refuse
    groups: ClassVar[dict[str, list[str]]] = {}

    def __init__(self, operator: Operator) -> None:
        self.operator = operator

    def prepare(self) -> None:
        """Change the new machines, before `site` of the earlier release."""

    def switch_on(self) -> None:
        """Do what is left after `site` of the earlier release."""

    def look(self) -> dict[str, Any]:
        """Return what must stay as it is."""
        return {}

    def list_pages(self) -> list[Page]:
        """Return what must answer each request during the upgrade."""
        return []

    def check(self) -> None:
        """Fail unless the feature works."""
        raise NotImplementedError

    def check_outage(self) -> None:
        """Fail unless the feature survives or repairs an outage. No requests are sent meanwhile."""

    def switch_off(self) -> None:
        """Remove what `reset` does not."""

    def clean_up(self) -> None:
        """Remove what `destroy` does not. This also follows a failure at any moment."""
