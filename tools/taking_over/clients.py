# SPDX-License-Identifier: GPL-3.0-or-later
"""A user who keeps the client and the settings of the earlier release, as on a laptop that no playbook reaches."""

from __future__ import annotations

import re

from taking_over.commands import Failed, Operator, run_as, run_on
from taking_over.feature import SINCE_1_5, SINCE_2_0, Feature
from taking_over.holdings import JOB_FILE
from taking_over.inventory import TOOLS

OLD_CLIENT = "/opt/earlier-release/aurora"
KEY = "example/www-data/prod/beating"


def install_settings(operator: Operator, login: str, user: str) -> None:
    operator.play("client_settings", client_settings_login=login)
    for file in operator.place.glob(f"client-settings/{login}/example.*"):
        install = f"umask 077; mkdir -p .aurora/clusters.d; cat >.aurora/clusters.d/{file.name}"
        run_as(user, install, given=file.read_text(encoding="utf-8"))


def keep_client() -> None:
    run_on(TOOLS, f"install -D /usr/bin/aurora {OLD_CLIENT} && useradd --create-home eve")


class OldClient(Feature):
    """The user has the settings that the earlier release wrote, with a login."""

    title, since = "the earlier client", SINCE_2_0
    also_open = False

    def switch_on(self) -> None:
        keep_client()
        install_settings(self.operator, "operator", "eve")
        self.check()

    def check(self) -> None:
        for command in (f"job status {KEY}", f"update start {KEY} {JOB_FILE}", f"task logs {KEY}/0"):
            run_as("eve", f"{OLD_CLIENT} {command}")
        if (said := run_as("eve", f"{OLD_CLIENT} job run {KEY} -- echo ran")) != "ran\n":
            raise Failed(f"`job run` of the earlier client printed {said!r}")


class OldClientWithoutLogin(Feature):
    """Before 2.0.0, reading needed no login."""

    title, since = "the earlier client", SINCE_1_5

    def switch_on(self) -> None:
        keep_client()
        run_as("eve", "mkdir .aurora && cp /etc/aurora/clusters.json .aurora")
        run_as("eve", f"{OLD_CLIENT} job status {KEY}")

    def check(self) -> None:
        said = run_as("eve", f"! {OLD_CLIENT} job status {KEY} 2>&1")
        if not (advice := re.search(r"add '(.+)' to ~/\.netrc", said)):
            raise Failed(f"the earlier client does not say how to log in: {said}")
        password = (self.operator.secrets / "operator").read_text(encoding="utf-8").strip()
        login = advice[1].replace("NAME", "operator").replace("PASSWORD", password)
        run_as("eve", "umask 077; cat >.netrc", given=f"{login}\n")
        for command in (f"job status {KEY}", f"update start {KEY} {JOB_FILE}"):
            run_as("eve", f"{OLD_CLIENT} {command}")
        # The settings of an open cluster lack the authority. The refusal of `site` names this step.
        if "ca_file" not in run_as("eve", "cat .aurora/clusters.json"):
            run_as("eve", "rm .aurora/clusters.json")
            install_settings(self.operator, "operator", "eve")
        run_as("eve", f"{OLD_CLIENT} task logs {KEY}/0")
