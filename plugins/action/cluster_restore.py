# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The decisions of playbooks/restore.yml. Each step reads what the playbook has registered before it."""

from __future__ import annotations

import json
import os
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import agent_names, cluster_name
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import match_names
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import backup, restore, unfinished_work
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import unfinished
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import read_hosts_once

Values = dict[str, Any]
OPTIONS = {
    "step": {"required": True, "choices": ["read", "check", "report"]},
    "source": {},
    "over_tasks": {"type": "bool"},
    "start_unfinished": {"type": "bool"},
}
NO_WORK: Values = {"watched": [], "finished_ids": [], "replaced_ids": [], "doubtful": [], "unwanted": [], "records": {}}
OVER_TASKS = "To restore anyway, add -e restore_over_tasks=true: only tasks that are in the backup will keep running."


class ActionModule(Action):
    _requires_connection = False

    def run(self, tmp: None = None, task_vars: Values | None = None) -> Values:
        super().run(tmp, task_vars)
        options, variables = self.validate_argument_spec(OPTIONS)[1], task_vars or {}
        self.groups, self.hostvars = variables["groups"], read_hosts_once(variables["hostvars"])
        self.cluster = cluster_name(self.groups, self.hostvars)
        if options["step"] == "read":
            return self.read_source(options["source"] or "")
        if options["step"] == "check":
            return self.check(variables, options["over_tasks"], options["start_unfinished"])
        return self.report(variables)

    def read_source(self, source: str) -> Values:
        path, machines = os.path.realpath(os.path.expanduser(source)), self.groups["aurora_cluster"]
        if source and (manifest := backup.backup_contents(path)):
            ids = [task["id"] for task in manifest.get("unfinished_tasks", [])]
            return {"path": path, "manifest": manifest, "survivor": "", "task_ids": ids}
        if (survivor := match_names([source.strip()], machines)[0]) in machines:
            return {"manifest": {}, "survivor": survivor, "task_ids": []}
        named = source if source == source.strip() else json.dumps(source)  # a blank at its end is seen only in quotes
        problem = f"({named}) is not a readable backup" if source else "is not set"
        return {
            "refusal": f"restore_from {problem}. Specify a directory created by aurora.cluster.backup, for example "
            f"-e restore_from=backups/{self.cluster}-20261217T100000Z, or the inventory's name of a surviving machine."
        }

    def check(self, variables: Values, over_tasks: bool, start: bool | None) -> Values:
        source, recovery = variables["__aurora_cluster_source"], variables["__aurora_cluster_plan"]["recovery"]
        manifest = source["manifest"]
        running = restore.list_running(self.hostvars, variables["ansible_play_hosts"], variables["__state"]["tasks"])
        components, refusals, notes = [], [], []
        # An interrupted restore may have replaced the state that had the results.
        records = unfinished.find_records(unfinished.collect_answers(self.hostvars, variables["ansible_play_hosts"]))
        work = {**NO_WORK, **plain(records.get("restore", {}).get("work", {}))}
        if manifest:
            components = backup.backup_components(variables["__aurora_cluster_chosen"], self.groups, self.hostvars)
            files = backup.compute_checksums(source["path"], manifest["files"])
            refusals = backup.backup_problems(manifest, files, self.groups, self.hostvars, self.cluster, components)
            if cost := restore.describe_running(running, manifest, components, recovery["lost"]):
                notes.append(cost)
                refusals += [] if over_tasks else [f"{cost} {OVER_TASKS}"]
            known = self.gather_knowledge(variables["ansible_play_hosts"], work)
            decision = self.decide_work(variables, components, known, start)
            refusals += decision.refusals
            notes += decision.notes
            work = {"watched": decision.watched, "finished_ids": decision.finished, "doubtful": decision.doubtful}
            work |= {"replaced_ids": decision.replaced, "unwanted": []}
            work["records"] = known.records if "zookeeper" in components else {}
        elif start is not None and not work["watched"]:
            notes.append("restore_start_unfinished is only for a backup. A survivor's unfinished tasks start again.")
        if start is not None:
            work["unwanted"] = [] if start else work["doubtful"]
        return {
            "components": components,
            "running": running,
            "refusals": refusals,
            "notes": notes,
            "work": work,
            "must_hold": bool(manifest) or not start,  # the way out if the scheduler cannot end the tasks
            "loss": restore.describe_loss(manifest, components, recovery),
            "options": {
                "restore_from": source["survivor"] or source["path"],
                "restore_components": ",".join(components),
                # After the stop, no majority looks lost any more, and the run would ask for this option.
                "restore_over_tasks": bool(components and running),
                "restore_start_unfinished": "" if start is None else str(start).lower(),
            },
        }

    def gather_knowledge(self, hosts: list[str], earlier: Values) -> unfinished_work.Knowledge:
        known = unfinished_work.Knowledge()
        runs: Values = {}
        known.add(earlier)
        for host in hosts:
            for name in ("__got_running", "__got_results", "__got_records"):
                known.add(plain(self.hostvars[host][name]))
            runs |= plain(self.hostvars[host]["__got_results"].get("runs", {}))
        known.close_records(runs)
        return known

    def decide_work(
        self, variables: Values, components: list[str], known: unfinished_work.Knowledge, start: bool | None
    ) -> unfinished_work.Decision:
        manifest, decision = plain(variables["__aurora_cluster_source"]["manifest"]), unfinished_work.Decision()
        if "aurora_scheduler" not in manifest["components"] or not self.groups.get("aurora_scheduler"):
            return decision
        if restore.find_job_holder(manifest) in components:
            obstacle = self.find_obstacle(variables["__state"]["agents"])
            decision = unfinished_work.decide(manifest.get("unfinished_tasks", []), known, start, obstacle)
            if "unfinished_tasks" not in manifest:
                decision.notes.append(unfinished_work.UNLISTED)
        answers = [self.hostvars[host]["__got_records"] for host in variables["ansible_play_hosts"]]
        if "zookeeper" in components and not known.records and not any("records" in answer for answer in answers):
            decision.notes.append(unfinished_work.NO_RECORDS)
        return decision

    def find_obstacle(self, agents: list[Values]) -> str:
        """Return why the run cannot stop every agent, or "". Any agent that runs would get the restored tasks immediately."""
        if not self.groups.get("mesos_master"):
            return "the inventory does not have the Mesos masters"
        ours = agent_names(self.groups.get("mesos_slave", []), self.hostvars)
        others = sorted({agent["name"] for agent in agents}.difference(ours))
        return f"the inventory does not have the agents {', '.join(others)}" if others else ""

    def report(self, variables: Values) -> Values:
        saved = variables["__aurora_cluster_source"]["manifest"] or variables["__aurora_cluster_plan"]["recovery"]
        jobs = next((answer.get("json") for answer in variables["__got_jobs"].get("results", [])), None)
        tasks, running = variables["__got_tasks"], variables["__aurora_cluster_restore"]["running"]
        return {
            "summary": backup.restored(saved, variables["__got_there"]["members"], jobs, tasks, running),
            "failure": restore.describe_failure(tasks, self.cluster),
        }
