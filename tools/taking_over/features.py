# SPDX-License-Identifier: GPL-3.0-or-later
"""What an operator can switch on. Each feature says how, and asks the running system after the upgrade whether it still works."""

from __future__ import annotations

import re
import shlex
import time
from pathlib import Path
from typing import Any, ClassVar
from urllib.parse import urlencode

from taking_over.clients import OLD_CLIENT, OldClient, OldClientWithoutLogin, install_settings
from taking_over.commands import MACHINES_DIRECTORY, PATIENCE, Failed, ask, run_as, run_on, wait_until_right
from taking_over.feature import SINCE_1_5, Feature
from taking_over.holdings import JOB_FILE
from taking_over.inventory import MASTER, TOOLS
from taking_over.load import Page
from taking_over.machines import CloudInit, DataDisk
from taking_over.pipeline import Pipeline
from taking_over.releases import has_file

WEB, SHOP = "web.example.org", "shop.example.org"
LOST_JOB = "example/www-data/prod/beating"


def find_address(machine: str) -> str:
    return run_on(machine, "echo $SSH_CONNECTION").split()[2]


class Tls(Feature):
    """With a login that is in ~/.netrc of an ordinary user, as teams had before job roles."""

    title, since = "TLS", "playbooks/secure.yml"
    also_open = False
    variables: ClassVar[dict[str, Any]] = {
        "aurora_cluster_security": "tls",
        "aurora_scheduler_users": {"bob": "example-of-bob, web"},
        "aurora_scheduler_roles": {"web": "thrift.AuroraSchedulerManager:*:www-data"},
    }

    def switch_on(self) -> None:
        run_on(TOOLS, "useradd --create-home bob")
        run_as("bob", "umask 077; cat >.netrc", given=f"machine {MASTER} login bob password example-of-bob\n")
        self.check()

    def check(self) -> None:
        run_as("bob", f"aurora update start example/www-data/prod/beating {JOB_FILE}")
        if (status := ask(TOOLS, "status", f"https://{MASTER}:5050/state")) != 401:
            raise Failed(f"the master answers a request without a login with status {status}")


class Proxy(Feature):
    """The upgrade adds it, unless the inventory has asked for it."""

    title, since = "the scheduler's proxy", "roles/aurora_scheduler/templates/aurora-proxy.conf.j2"

    def check(self) -> None:
        if (status := ask(TOOLS, "status", f"https://{MASTER}:8443/leaderhealth")) != 200:
            raise Failed(f"the proxy answers with status {status}")


class NamedProxy(Proxy):
    variables: ClassVar[dict[str, Any]] = {"aurora_scheduler_tls_port": 8443}

    def switch_on(self) -> None:
        self.check()


class Monitoring(Feature):
    title, since = "monitoring", "playbooks/monitoring.yml"
    variables: ClassVar[dict[str, Any]] = {
        "cluster_monitoring_alerts_to": "http://127.0.0.1:9999/hook",  # so that there is an Alertmanager
        "cluster_monitoring_health_timeout": PATIENCE,
    }

    def fetch(self, path: str) -> Any:
        return ask(TOOLS, "fetch", f"{self.operator.scheme}://{TOOLS}:9090/api/v1/{path}")["data"]

    def query(self, text: str, moment: str = "") -> dict[str, str]:
        found = self.fetch(f"query?{urlencode({'query': text, 'time': moment})}")["result"]
        return {str(sorted(series["metric"].items())): series["value"][1] for series in found}

    def switch_on(self) -> None:
        self.operator.play("monitoring")
        self.check()
        (self.operator.place / "moment").write_text(str(int(time.time())), encoding="utf-8")
        self.check()  # the samples up to that moment have then arrived

    def look(self) -> dict[str, Any]:
        return self.query("up", (self.operator.place / "moment").read_text(encoding="utf-8"))

    def check(self) -> None:
        begin = int(time.time())

        def find_silent_targets() -> str:
            answering = self.query(f"up == 1 and timestamp(up) > {begin}")
            targets = self.fetch("targets")["activeTargets"]
            if targets and len(answering) == len(targets):
                return ""
            errors = [target["lastError"] for target in targets if target["lastError"]]
            return f"Prometheus has new samples of {len(answering)} of its {len(targets)} targets: {errors}"

        wait_until_right(find_silent_targets)
        run_on(TOOLS, "amtool --alertmanager.url=http://localhost:9093 alert query")


class JobMetrics(Monitoring):
    """The exporter logs in to the scheduler for these, and is up without them."""

    title, since = "monitoring, with the metrics of jobs", "roles/cluster_monitoring/files/job_metrics.py"

    def check(self) -> None:
        super().check()
        samples = f"timestamp(aurora_job_tasks_pending) > {int(time.time())}"
        wait_until_right(lambda: "" if self.query(samples) else "Prometheus has no new samples of the jobs")


class NightlyBackup(Feature):
    """The units are written on a machine, because this computer may have no systemd, and must not keep a timer."""

    title, since = "nightly backups", "playbooks/backup_schedule.yml"
    unit = "aurora-cluster-backup-example"

    def schedule(self, when: str) -> None:
        self.operator.play(
            "backup_schedule",
            backup_schedule=when,
            backup_keep=14,
            ansible_connection="ssh",
            ansible_host=TOOLS,
            ansible_user="root",
            ansible_ssh_common_args=f"-F {MACHINES_DIRECTORY}/ssh_config",
            # Another takeover has a machine of the same name, and Ansible would use its open connection.
            ansible_control_path_dir=str(self.operator.place / "control"),
            ansible_python_interpreter="/usr/bin/python3",
        )

    def list_backups(self) -> set[Path]:
        return {file.parent for file in self.operator.place.glob("backups/example-*/zookeeper*.tar.gz")}

    def switch_on(self) -> None:
        self.schedule("daily")
        self.check()

    def look(self) -> dict[str, Any]:
        return {backup.name: sorted(file.name for file in backup.iterdir()) for backup in self.list_backups()}

    def check(self) -> None:
        """Run the unit's command on this computer, with only the unit's directory and environment."""
        run_on(TOOLS, f"systemctl is-active {self.unit}.timer")
        unit = run_on(TOOLS, f"cat /etc/systemd/system/{self.unit}.service")
        [command], [directory], variables = (
            re.findall(f"^{key}=(.*)$", unit, re.MULTILINE) for key in ("ExecStart", "WorkingDirectory", "Environment")
        )
        environment = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LANG": "C.UTF-8", "HOME": str(Path.home())}
        environment.update(word.partition("=")[::2] for line in variables for word in shlex.split(line))
        before = self.list_backups()
        self.operator.run(*shlex.split(command), directory=Path(directory), environment=environment)
        if len(self.list_backups() - before) != 1:
            raise Failed(f"the command of {self.unit}.service made no backup, see {self.operator.log}")

    def check_outage(self) -> None:
        """Lose a job and the user's znodes, and get them back from the backup of the earlier release."""

        def list_stored() -> dict[str, Any]:
            znodes = ask(TOOLS, "cluster", MASTER, "https")["znodes"]
            own = {path: content for path, content in znodes.items() if content}
            return own | {LOST_JOB: LOST_JOB in run_on(TOOLS, "aurora job list example").split()}

        stored = list_stored()
        run_on(TOOLS, f"aurora job killall --no-batching {LOST_JOB}")
        ask(TOOLS, "empty", MASTER)
        if (left := list_stored()) != {LOST_JOB: False}:
            raise Failed(f"a restore would prove nothing, because the cluster still has {sorted(left)}")
        oldest = str(min(self.list_backups()))
        self.operator.play("restore", restore_from=oldest, restore_over_tasks=True, aurora_cluster_confirm="example")
        restored = list_stored()
        if missing := [name for name, content in stored.items() if not content or restored.get(name) != content]:
            raise Failed(f"the restore of {oldest} did not bring back {missing}")

    def switch_off(self) -> None:
        self.schedule("never")


class Route(Feature):
    title, since = "a route", "roles/cluster_balancer"
    variables: ClassVar[dict[str, Any]] = {
        "cluster_balancer_routes": {WEB: "www-data/prod/hello_web", SHOP: "shop/prod/web"},
        "cluster_balancer_certificates": {SHOP: "authority"},
        "cluster_balancer_health_timeout": PATIENCE,
        "hello_world_timeout": PATIENCE,
    }
    groups: ClassVar[dict[str, list[str]]] = {"cluster_balancer": [TOOLS]}

    def list_pages(self) -> list[Page]:
        return [Page(find_address(TOOLS), WEB, "Hello Web")]

    def check(self) -> None:
        """Replace the tasks of the earlier executor, while the requests go on."""
        run_on(TOOLS, "aurora job restart example/www-data/prod/hello_web")


class Team(Feature):
    """The team of the release's docs/teams.md, and a second one. The members keep the settings that the earlier release wrote."""

    title, since = "two teams", "playbooks/client_settings.yml"
    also_open = False
    key, secret = "example/shop/prod/web", "example-of-the-database"
    other_key, mark = "example/bank/prod/web", "only-for-the-bank"
    variables: ClassVar[dict[str, Any]] = {
        "aurora_cluster_logins": {"ann": "example-of-ann", "carl": "example-of-carl"},
        "aurora_cluster_job_roles": {
            "shop": {"uid": 2001, "logins": ["ann"], "secrets": {"database": secret}, "directories": ["/srv/shop"]},
            "bank": {"uid": 2002, "logins": ["carl"], "secrets": {"database": "example-of-the-ledger"}},
        },
    }
    upgrade_variables: ClassVar[dict[str, Any]] = {"aurora_cluster_colocated_agents": True}

    def switch_on(self) -> None:
        run_on(TOOLS, "useradd --create-home ann")
        install_settings(self.operator, "ann", "ann")
        page = (self.operator.collection / "docs/teams.md").read_text(encoding="utf-8")
        [job] = [block for block in re.findall(r"```python\n(.*?)```", page, re.DOTALL) if "web = " in block]
        run_as("ann", "cat >web.aurora", given=f"{job}jobs = [web(instances=2)]\n")
        run_as("ann", f"aurora update start --wait {self.key} web.aurora")
        run_on(TOOLS, "useradd --create-home carl")
        install_settings(self.operator, "carl", "carl")
        job = job.replace("set -e", f"set -e; echo {self.mark}")
        run_as("carl", "cat >web.aurora", given=f"{job}jobs = [web(role='bank')]\n")
        run_as("carl", f"aurora update start --wait {self.other_key} web.aurora")

    def list_pages(self) -> list[Page]:
        text = f"The password has {len(self.secret)} characters"
        return [Page(find_address(TOOLS), SHOP, text, self.operator.secrets / "ca.crt")]

    def check(self) -> None:
        clients = run_on(TOOLS, f"ls {OLD_CLIENT} 2>/dev/null; echo aurora").split()
        for client in clients:
            if "GET / " not in run_as("ann", f"{client} task logs --stderr {self.key}/0 2>&1"):
                raise Failed(f"ann does not see the requests in the output of {self.key}, with {client}")
        run_as("ann", f"{clients[0]} job restart {self.key}")
        said = run_as("ann", "! aurora job killall example/www-data/prod/waiting 2>&1")
        if "ann" not in said:
            raise Failed(f"ann cannot kill a job of another role, but not because of her login: {said}")
        self.check_other_team(clients)

    def check_other_team(self, clients: list[str]) -> None:
        for client in clients:
            for command in (f"task logs {self.other_key}/0", f"job status --write-json {self.other_key}"):
                if self.mark not in run_as("carl", f"{client} {command}"):
                    raise Failed(f"carl does not see his own job with `{client} {command}`")
                if self.mark in run_as("ann", f"{client} {command} 2>&1 || true"):
                    raise Failed(f"ann reads the other team's job with `{client} {command}`")


def choose_features(commit: str, is_open: bool) -> list[type[Feature]]:
    proxy = Proxy if is_open or has_file(commit, SINCE_1_5) else NamedProxy
    client = OldClient if has_file(commit, OldClient.since) else OldClientWithoutLogin
    monitoring = JobMetrics if has_file(commit, JobMetrics.since) else Monitoring
    features = (DataDisk, CloudInit, Tls, proxy, Route, client, Team, Pipeline, NightlyBackup, monitoring)
    return [feature for feature in features if has_file(commit, feature.since) and (feature.also_open or not is_open)]
