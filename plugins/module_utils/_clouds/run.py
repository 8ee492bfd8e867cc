# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a module for the machines of a cluster does, from the wish to the report."""

from __future__ import annotations

import traceback
from contextlib import contextmanager

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.apply import Apply, Progress, settle
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.arguments import InstancesModule
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import CloudError, Problems
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.plan import (
    Plan,
    difference,
    is_leaving,
    is_ours,
    is_untagged,
    make_plan,
    make_removal,
)
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.provider import STOPPED, Machine, Part
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.wishes import wish_problems

OUTCOMES = {"deployed": "deploy", "started": "start", "destroyed": "destroy"}
LISTING = "the list of machines"


@contextmanager
def collected(problems):
    """Have Problems that are raised inside appended to `problems`."""
    try:
        yield
    except Problems as error:
        problems += error.problems


class Run:
    def __init__(self, module, provider):
        self.module = module
        self.params = module.params
        self.provider = provider
        self.client = provider.client
        self.cluster = self.params["cluster"]
        self.before = {}
        self.after = {}
        # Machines that did not come to rest in time, and the ids of all that there were.
        self.stuck = []
        self.there = set()
        # Why parts could not be detached from the machines that go.
        self.undetached = {}
        self.detached = False

    def run(self):
        problems = wish_problems(self.params, self.provider.missing)
        if self.params["state"] == "present":
            self.present(problems)
        elif problems:
            raise Problems(problems)
        else:
            self.provider.prepare()
            self.absent()

    def wanted(self, problems):
        """The wanted machines, looked up; all that is wrong, with the `problems` that are known already, in one message."""
        found = None
        try:
            if self.params["machines"]:
                self.provider.prepare()
                for part in self.provider.parts:
                    with collected(problems):
                        part.check()
                with collected(problems):
                    found = self.provider.resolve(self.params["machines"])
        except CloudError:
            # What is known to be wrong is so whatever the cloud says.
            if not problems:
                raise
        if problems:
            raise Problems(problems)
        return found

    def present(self, problems):
        wanted = self.wanted(problems)
        purge = self.params["purge"]
        names = None if purge else {machine.name for machine in wanted}
        machines = self.mark_unstarted(self.machines(names))
        plan = make_plan(wanted, machines, self.cluster, purge)
        plan.problems += self.provider.obstacles(plan.steps, machines)
        if plan.problems:
            raise Problems(plan.problems)
        removed = self.plan_removal(plan, machines, whole=False) if purge else []
        self.tell_warnings()
        for part in self.provider.parts:
            if change := part.change(plan):
                if part in removed:
                    self.note(f"{part.label} of purged machines", self.before[part.label], "absent")
                self.note(part.label, *change)
        self.note_machines(plan)
        self.report_check(plan)
        self.detach(removed)
        for part in self.provider.parts:
            part.prepare()
        self.finish(plan, self.provider.parts)

    def absent(self):
        wishes = self.params["machines"]
        names = None if wishes is None else {wish["name"] for wish in wishes}
        machines = self.machines(names)
        if any(is_untagged(machine, self.cluster) for machine in machines):
            machines = self.mark_unstarted(machines)
        plan = make_removal(names, machines, self.cluster)
        if plan.problems:
            raise Problems(plan.problems)
        self.note_machines(plan)
        removed = self.plan_removal(plan, machines, whole=names is None)
        self.tell_warnings()
        self.report_check(plan)
        self.detach(removed)
        self.finish(plan, removed=removed)

    def plan_removal(self, plan: Plan, machines: list[Machine], whole: bool) -> list[Part]:
        """Return the parts that lose something with the machines that the plan destroys, and note the difference."""
        parts = []
        going = [step.machine for step in plan.steps if step.action == "destroy"]
        staying = [machine for machine in machines if machine not in going]
        for part in self.provider.parts:
            if whole or part.per_machine:
                before = part.removal(going, staying, whole)
                if before is not None:
                    self.note(part.label, before, "absent")
                    parts.append(part)
        self.provider.look_for_remains(going, whole)
        return parts

    def detach(self, parts: list[Part]) -> None:
        """A refusal keeps no machine from going, because machines cost money."""
        for part in parts:
            try:
                self.detached = part.detach() or self.detached
            except CloudError as error:
                self.undetached[part.label] = str(error)

    def machines(self, names):
        """The cloud's machines. An earlier run's jobs are waited for, unless nothing is to be changed anyway."""
        if self.module.check_mode:
            return self.provider.machines()
        machines, self.stuck = settle(self.provider, self.cluster, names)
        self.there = {machine.id for machine in machines}
        return machines

    def mark_unstarted(self, machines: list[Machine]) -> list[Machine]:
        own = [machine for machine in machines if is_ours(machine, self.cluster) or is_untagged(machine, self.cluster)]
        stopped = [machine for machine in own if machine.state == STOPPED]
        unstarted = self.provider.find_unstarted(stopped) if stopped else set()
        return [machine._replace(never_ran=machine.id in unstarted) for machine in machines]

    def explain_stopped(self, plan: Plan, ours: list[Machine], failed: dict[str, list[str]]) -> None:
        """Add to the error of each machine that could not start what becomes of the machine."""
        if LISTING in failed:
            return
        stopped = {machine.name for machine in ours if machine.state == STOPPED}
        for step in plan.steps:
            if step.wanted and step.name in stopped and step.name in failed:
                advice = self.provider.unstarted_advice if step.is_new else ""
                failed[step.name].append(f"The machine stays stopped, and the next run starts it. {advice}".strip())

    def note(self, name, before, after):
        self.before[name] = before
        self.after[name] = after

    def note_machines(self, plan):
        for text in plan.warnings:
            self.module.warn(text)
        before, after = difference(plan)
        self.before.update(before)
        self.after.update(after)

    def tell_warnings(self):
        for source in [self.provider, *self.provider.parts]:
            for text in source.warnings:
                self.module.warn(text)
            source.warnings.clear()

    @property
    def result(self):
        return {
            "diff": {"before": self.before, "after": self.after},
            "calls": self.client.calls,
            **self.provider.result,
        }

    def report(self, machine):
        return {**machine.report, **self.provider.more(machine)}

    def report_check(self, plan):
        """In check mode, tell what would happen and end."""
        if not self.module.check_mode:
            return
        self.provider.warn_of_remains()
        self.tell_warnings()
        outcomes = {
            outcome: sorted(step.name for step in plan.steps if step.action == action)
            for outcome, action in OUTCOMES.items()
        }
        outcomes["new"] = sorted(step.name for step in plan.steps if step.is_new)
        there = [self.report(step.machine) for step in plan.steps if step.machine]
        self.module.exit_json(changed=bool(self.after), machines=there, **outcomes, **self.result)

    def ours(self, plan, failed):
        """The cluster's machines as they are now."""
        machines = [step.machine for step in plan.steps if step.machine]
        if self.after:
            try:
                machines = self.provider.machines()
            except CloudError as error:
                failed.setdefault(LISTING, []).append(str(error))
        return [machine for machine in machines if is_ours(machine, self.cluster)]

    def finish(self, plan, parts=(), removed=()):
        """Carry the plan out and tell how things are. `parts` are finished, `removed` go once all machines have."""
        apply = Apply(self.provider, self.there)
        stuck = {machine.id for machine in self.stuck}
        apply.run([step for step in plan.steps if not (step.machine and step.machine.id in stuck)])
        failed = apply.failed
        for machine in self.stuck:
            # What is being destroyed is in the way of nothing but the removal of what it uses.
            if removed or not is_leaving(machine):
                said = f"Skipped because the machine is still in state {machine.facts['state']}. Check the machine in the cloud console, then run again."
                failed.setdefault(str(machine), []).append(said)
        for step in plan.steps:
            if self.detached and step.action == "destroy" and step.name in failed:
                failed[step.name].append(
                    "Its public access may be gone already. To keep the machine, list it and provision."
                )
        ours = self.ours(plan, failed)
        listed_anew = False
        for part in parts:
            try:
                listed_anew = part.finish(ours) or listed_anew
            except CloudError as error:
                failed.setdefault(part.label, []).append(str(error))
        if listed_anew:
            ours = self.ours(plan, failed)
        for part in [] if failed else removed:
            try:
                stays = part.remove() is False
            except CloudError as error:
                failed.setdefault(part.label, []).append(str(error))
                continue
            if stays:
                for side in (self.before, self.after):
                    del side[part.label]
        for label, reason in self.undetached.items():
            failed.setdefault(label, []).append(reason)
        self.provider.warn_of_remains()
        self.tell_warnings()
        outcomes = {outcome: sorted(apply.done.get(outcome, [])) for outcome in OUTCOMES}
        existing = {machine.name for machine in ours}.union(outcomes["deployed"])
        outcomes["new"] = sorted(step.name for step in plan.steps if step.is_new and step.name in existing)
        self.explain_stopped(plan, ours, failed)
        reports = sorted((self.report(machine) for machine in ours), key=lambda report: str(report["name"]))
        if failed:
            self.module.fail_json(
                msg=failure_text(failed),
                failed_parts={name: " ".join(reasons) for name, reasons in failed.items()},
                changed=self.client.changes > 0,
                machines=reports,
                **outcomes,
                **self.result,
            )
        self.module.exit_json(changed=bool(self.after), machines=reports, **outcomes, **self.result)


def failure_text(failed):
    head = "Some changes failed; everything not listed below is up to date. Fix these errors and run again:"
    return "\n".join([head] + [f"- {name}: {' '.join(reasons)}" for name, reasons in sorted(failed.items())])


def teller(module):
    """What is told while it waits goes to the system's log, and to the file that somebody follows."""
    path = module.params["progress_file"]

    def append(text):
        try:
            with open(path, "a", encoding="utf-8") as stream:
                stream.write(text)
        except OSError as error:
            module.fail_json(msg=f"progress_file: cannot write to {path} ({error.strerror}). Specify a different path.")

    def tell(text):
        module.log(text)
        if path:
            append(f"{text}\n")

    if path:
        append("")
    return tell


def main(spec, provider_class):
    """Run a module with this argument spec against `provider_class(module, on_progress)`, a provider.Provider."""
    module = InstancesModule(argument_spec=spec, supports_check_mode=True)
    provider = None

    def done():
        client = getattr(provider, "client", None)
        return {"changed": client.changes > 0, "calls": client.calls} if client else {"changed": False}

    try:
        provider = provider_class(module, Progress(teller(module)))
        Run(module, provider).run()
    except Problems as error:
        text = "\n".join(f"- {problem}" for problem in error.problems)
        module.fail_json(msg=f"Nothing was changed in the cloud:\n{text}")
    except CloudError as error:
        module.fail_json(msg=str(error), **done())
    except Exception:
        # What Python says is for whoever repairs the module, and -vvv shows it.
        last = getattr(getattr(provider, "client", None), "last", None)
        module.fail_json(
            msg=f"Cannot process the cloud API response{f' to {last}' if last else ''}. Run again with -vvv and send the "
            "output to the collection maintainers.",
            exception=traceback.format_exc(),
            **done(),
        )
