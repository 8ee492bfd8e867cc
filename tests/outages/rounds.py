# SPDX-License-Identifier: GPL-3.0-or-later
"""One round: faults, `status`, an operation, the recovery, and the checks between them."""

from __future__ import annotations

import contextlib
import dataclasses
import json
import random
import re
import time
from collections.abc import Iterator

from outages import operations, settings, truth, workload
from outages.cluster import ENSEMBLES, PATIENCE, Cluster, Failed, Outcome, require, wait_until_right
from outages.draw import ALL_KINDS, RANKS, Step, Story
from outages.faults import Emptied, Expired, Fault, FullDisk, Killed, KilledRun, PowerCut
from outages.mistakes import BadAgent
from outages.verdicts import ManualStep, Verdict, find_hidden_outage, find_wrong_blame, names_cause, read_verdict
from outages.watch import MAJORITY, Watch, watch

SETTLING = 30  # seconds in which sessions expire, and daemons notice a fault
LONGEST_ALERT = 480  # seconds after the faults; the alert for a full disk waits five minutes
WARNING = re.compile(r"\b(stop|restart)\w*\b.*\b(together|with the other members)\b", re.IGNORECASE)


def find_problem(cluster: Cluster) -> str:
    """Return why the cluster is not healthy."""
    routes = (truth.find_route_problem(cluster, balancer) for balancer in cluster.balancers)
    return truth.find_daemon_problem(cluster) or workload.find_wrong_counts(cluster) or next(filter(None, routes), "")


class Round:
    def __init__(self, cluster: Cluster, story: Story) -> None:
        self.cluster, self.story = cluster, story
        self.faults: list[Fault] = []
        self.active: list[Fault] = []
        self.began = time.monotonic()
        self.asked = time.time()  # when the last status began
        self.ran_site = False  # whether the last command that could change something was a site that succeeded
        self.findings: list[str] = []
        self.verdict: Verdict | None = None  # the last one, unless something has changed since
        self.old_alerts = {alert["activeAt"] for alert in truth.list_alerts(cluster, cluster.monitors)}
        self.drained = self.find_machine(story.operation) if story.operation.kind == "drain" else ""

    def play(self) -> list[str]:
        """Return the collection's mistakes."""
        try:
            try:
                self.begin_faults()
                self.check_quorums("after the faults")
                self.check_status()
                if self.may_mend():
                    self.check_alerts()
                    self.operate()
                else:  # the alerts' minutes pass meanwhile
                    self.operate()
                    self.check_alerts()
            finally:
                self.end_faults()
            self.heal()
            self.check_end()
        except Failed as error:
            self.report(str(error))
        return self.findings

    def may_mend(self) -> bool:
        """Tell whether the operation can end a fault."""
        return self.story.operation.kind in ("site", "restart") and not all(fault.is_outside for fault in self.faults)

    def report(self, problem: str, when: str = "") -> None:
        if problem:
            self.findings.append(f"{when}: {problem}" if when else problem)
            self.cluster.note(f"WRONG: {self.findings[-1]}")

    def find_machine(self, step: Step) -> str:
        if step.place not in RANKS:
            return step.place or self.cluster.machines[0]
        for machine in self.cluster.machines:
            if truth.ask_mode(self.cluster, step.daemon, machine) == step.place:
                return machine
        raise Failed(f"{step.daemon} has no {step.place} before the round")

    def begin_faults(self) -> None:
        chance = random.Random(self.story.seed)
        for step in self.story.faults:
            self.faults.append(ALL_KINDS[step.kind](self.cluster, step.daemon, self.find_machine(step), chance))
        for step, fault in zip(self.story.faults, self.faults, strict=False):
            self.cluster.note(f"fault {step} on {', '.join(fault.list_machines())}")
            self.active.append(fault)
            fault.begin()
        self.began = time.monotonic()
        time.sleep(SETTLING)

    def end_faults(self) -> None:
        while self.active:
            self.active.pop().end()
        self.cluster.note("the outside causes are gone")

    def list_sound(self, daemon: str) -> list[str]:
        harmed = {machine for fault in self.faults for machine in fault.list_harmed(daemon)}
        if self.has_expired():  # a killed daemon cannot connect again
            harmed |= {fault.machine for fault in self.faults if isinstance(fault, Killed) and fault.daemon == daemon}
        return [machine for machine in self.cluster.machines if machine not in harmed]

    def list_reachable(self) -> list[str]:
        isolated = {fault.machine for fault in self.active if fault.isolates}
        return [machine for machine in self.cluster.machines if machine not in isolated]

    def list_bad_agents(self) -> list[str]:
        return [fault.machine for fault in self.faults if isinstance(fault, BadAgent)]

    def has_expired(self) -> bool:
        return any(isinstance(fault, Expired) for fault in self.faults)

    def list_quorums(self) -> dict[str, list[str]]:
        """Return the ensembles that must work in spite of the faults, with their sound members."""
        if self.has_expired() and len(self.faults) > 1:
            return {}  # an election needs new connections
        quorums = {}
        for ensemble in ENSEMBLES:
            if len(sound := self.list_sound(ensemble)) < MAJORITY:
                break
            quorums[ensemble] = sound
        return quorums

    def find_quorum_problem(self, ensemble: str) -> str:
        return truth.find_ensemble_problem(self.cluster, ensemble, self.list_reachable(), MAJORITY)

    def check_quorums(self, when: str) -> None:
        quorums = self.list_quorums()
        problem = wait_until_right(lambda: next(filter(None, map(self.find_quorum_problem, quorums)), ""))
        closed = {self.drained, *self.list_bad_agents()}
        agents = [machine for machine in self.list_sound("mesos_slave") if machine not in closed]
        if not problem and agents and len(quorums) == len(ENSEMBLES):
            problem = workload.try_new_task(self.cluster, agents[0])
        self.report(problem, when)

    def ask_status(self) -> Verdict:
        self.asked = time.time()
        empty = truth.list_empty_balancers(self.cluster)
        self.verdict = read_verdict(self.cluster.try_play("status"))
        if empty and not self.story.begins_empty:  # such a round has no job yet
            self.report(find_hidden_outage(self.verdict, empty & truth.list_empty_balancers(self.cluster)))
        return self.verdict

    def check_status(self) -> None:
        # A daemon that is just restarting may be named once. A false "healthy" gets no second chance.
        for pause in (0, SETTLING):
            time.sleep(pause)
            verdict = self.ask_status()
            if verdict.healthy:
                lasting = "the fault lasts" if any(fault.lasts for fault in self.faults) else ""
                self.report(lasting or self.find_daemon_problem(SETTLING), "status says healthy")
                return
            if not (problem := find_wrong_blame(verdict, self.faults, self.cluster.machines)):
                return
        self.report(problem)

    def find_daemon_problem(self, seconds: float) -> str:
        return wait_until_right(lambda: truth.find_daemon_problem(self.cluster), seconds)

    def list_cluster_alerts(self) -> set[str]:
        return {fault.cluster_alert for fault in self.faults} - {""}

    def find_stale_alerts(self) -> str:
        firing = {alert["labels"]["alertname"] for alert in truth.list_alerts(self.cluster, self.cluster.monitors)}
        return ", ".join(f"{name} still fires" for name in firing & self.list_cluster_alerts())

    def check_alerts(self) -> None:
        gone = {fault.machine for fault in self.faults if isinstance(fault, (PowerCut, Emptied))}
        monitors = [machine for machine in self.cluster.monitors if machine not in gone]
        lasting = [fault for fault in self.faults if fault.lasts and fault.alerts]
        if self.story.begins_empty or not monitors or not (lasting or self.list_cluster_alerts()):
            self.cluster.note("no alert is due: no lasting fault has one, or no Prometheus runs")
            return

        def find_silence() -> str:
            firing = [
                one for one in truth.list_alerts(self.cluster, monitors) if one["activeAt"] not in self.old_alerts
            ]
            names = sorted({alert["labels"]["alertname"] for alert in firing})
            if silent := self.list_cluster_alerts().difference(names):
                return f"{sorted(silent)} do not fire; these fire: {names}"
            for machine in {machine for fault in lasting for machine in fault.list_machines()}:
                fitting = "|".join(fault.alerts for fault in lasting if machine in fault.list_machines())
                about = [alert["labels"]["alertname"] for alert in firing if machine in json.dumps(alert)]
                if not any(re.search(fitting, name) for name in about):
                    return f"no fitting alert names {machine}; these fire: {names}"
            self.cluster.note(f"alerts: {names}")
            return ""

        self.report(wait_until_right(find_silence, self.began + LONGEST_ALERT - time.monotonic()))

    @contextlib.contextmanager
    def count_losses(self, when: str) -> Iterator[Watch]:
        """Report the tasks and the requests that a command costs."""
        agents = [machine for machine in self.list_sound("mesos_slave") if machine != self.drained]
        before = workload.list_processes(self.cluster, agents)
        quorums = {name: sound for name, sound in self.list_quorums().items() if not self.find_quorum_problem(name)}
        balancers = [machine for machine in self.cluster.balancers if machine in self.list_sound("cluster_balancer")]
        with watch(self.cluster, quorums, self.list_reachable()) as seen:
            yield seen
        if lost := before - workload.list_processes(self.cluster, agents):
            self.report(f"tasks were lost: {sorted(lost)}", when)
        summary = f"{len(seen.failed_requests)} of {seen.requests} requests failed {seen.failed_requests[:3]}"
        self.cluster.note(summary)
        if seen.failed_requests and balancers and any("web" in process.instance for process in before):
            self.report(summary, when)

    def check_stops(self, seen: Watch, outcome: Outcome, when: str, recovers: bool) -> None:
        if seen.lost_quorums and not (recovers and WARNING.search(outcome.said)):
            self.report(f"a working quorum was lost: {seen.lost_quorums}", when)

    def operate(self) -> None:
        step = dataclasses.replace(self.story.operation, place=self.drained)
        if step.kind == "none":
            return
        with self.count_losses(f"during {step}") as seen:
            outcome, missing = operations.RUN[step.kind](self.cluster, step)
        self.ran_site = step.kind == "site" and not outcome.status
        # The advice still holds after a refusal, a backup or a drain. "Healthy" is always asked again.
        is_untouched = step.kind in ("backup", "drain") or "Nothing has been changed" in outcome.said
        if not (is_untouched and self.verdict and self.verdict.commands):
            self.verdict = None
        self.check_stops(seen, outcome, f"during {step}", recovers=self.has_expired())
        if not outcome.status:
            self.report(missing, f"{step} reports success")
        elif not names_cause(outcome, self.faults):
            self.report(outcome.said[-600:], f"{step} stopped without the cause")
        self.check_quorums(f"after {step}")

    def heal(self) -> None:
        """Run what `status` prints, at most one command or manual step for each fault, until it says healthy."""
        commands_left, deadline = len(self.faults), time.monotonic() + PATIENCE
        if any(fault.is_outside for fault in self.faults):
            broken = [fault.machine for fault in self.faults if fault.lasts and not fault.is_outside]
            wait_until_right(
                lambda: truth.find_daemon_problem(self.cluster, broken), 4 * SETTLING
            )  # it heals by itself
            self.verdict = None
        while not (verdict := self.verdict or self.ask_status()).healthy:
            self.verdict = None
            if (verdict.manual_steps or verdict.commands) and commands_left:
                if verdict.manual_steps:
                    self.take_manual_step(verdict.manual_steps[0])
                else:
                    self.run_advice(verdict.commands[0], is_last=commands_left == 1)
                commands_left, deadline = commands_left - 1, time.monotonic() + 4 * SETTLING
            elif time.monotonic() > deadline:
                given = len(self.faults) - commands_left
                raise Failed(f"the cluster does not heal, after {given} printed commands: {verdict.problems}")
            else:
                self.find_daemon_problem(2 * SETTLING)
        if problem := self.find_daemon_problem(SETTLING):
            raise Failed(f"status says healthy, but {problem}")
        if self.ran_site and not verdict.is_settled and any(isinstance(f, (KilledRun, Emptied)) for f in self.faults):
            self.report("site has succeeded, but a second run would change something")

    def take_manual_step(self, step: ManualStep) -> None:
        when = f"after `{step.script}` on {step.machine}"
        self.cluster.note(f"{step.machine}# {step.script}")
        with self.count_losses(when) as seen:
            self.cluster.run_on(step.machine, step.script)
            wait_until_right(lambda: find_problem(self.cluster), 4 * SETTLING)  # unlike a playbook, it does not wait
        self.ran_site = False
        self.check_stops(seen, Outcome(0, ""), when, recovers=False)

    def run_advice(self, command: str, is_last: bool) -> None:
        if "aurora.cluster.restore" in command:  # its first run shows the plan, and asks
            if not (asked := re.search(r"-e\s+(aurora_cluster_confirm=[\w-]+)", self.cluster.run(command).said)):
                raise Failed(f"`{command}` has not asked for a confirmation")
            command += f" -e {asked[1]}"
        when = f"during `{command}`"
        with self.count_losses(when) as seen:
            outcome = self.cluster.run(command)
        self.ran_site = "aurora.cluster.site" in command and not outcome.status
        self.check_stops(seen, outcome, when, recovers=self.has_expired() or "aurora_cluster_confirm" in command)
        # The command for the first of two faults may end by naming the second.
        if outcome.status and (is_last or not names_cause(outcome, self.faults)):
            self.report(f"it failed: {outcome.said[-600:]}", when)

    def check_end(self) -> None:
        cluster, healed = self.cluster, self.asked
        if self.drained:
            cluster.play("undrain", machines=self.drained)
        if self.story.begins_empty:
            workload.start_jobs(cluster)
        # One member always keeps all jobs, so not even a confirmed recovery may lose one.
        if lost := workload.find_lost_jobs(cluster):
            raise Failed(f"jobs were lost: {lost}")
        for fault in self.faults:
            fault.clean_up()
        for machine in {self.faults[-1].machine, self.drained, *self.list_bad_agents()} - {""}:
            self.report(workload.try_new_task(cluster, machine), "status says healthy")
        for step in (*self.story.faults, self.story.operation):
            if step.kind in ("site", "killed-run") and settings.find_old_setting(
                cluster, step.daemon, cluster.machines
            ):
                self.finish_change(step.daemon)
        if any(isinstance(fault, FullDisk) for fault in self.faults):
            self.finish_full_disk()
        require(lambda: find_problem(cluster) or workload.find_missed_cron(cluster, healed), "in the end")
        require(self.find_stale_alerts, "in the end")

    def run_last_site(self) -> None:
        with self.count_losses("during the last site") as seen:
            self.cluster.play("site")
        self.check_stops(seen, Outcome(0, ""), "during the last site", recovers=False)

    def finish_change(self, daemon: str) -> None:
        self.run_last_site()
        self.report(settings.find_old_setting(self.cluster, daemon, self.cluster.machines), "site reports success")

    def finish_full_disk(self) -> None:
        """The manual asks for site after a full disk. A member may serve before that, but lose its writes."""
        self.run_last_site()
        if self.ask_status().warns_of_files:
            self.report("a member still has a damaged file", "site reports success")
