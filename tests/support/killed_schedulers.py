# SPDX-License-Identifier: GPL-3.0-or-later
"""Kill the schedulers of a Scenario whose machines all run ZooKeeper and a scheduler, and see their units take them out of the election."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._look import znodes
from leaders import Daemons, Watch, wait_for

WITHDRAW = "/usr/local/lib/cluster-scheduler/withdraw_scheduler.py ended /run/cluster-scheduler/settings.json"


def wait_for_candidates(scenario) -> None:
    def count_locks():
        with znodes.connect(",".join(f"{address}:2181" for address in scenario.addresses.values())) as session:
            return sum("lock" in name for name in session.children("/aurora/scheduler"))

    wait_for("a lock of each scheduler", lambda: count_locks() == len(scenario.addresses), 600)


def kill_scheduler(machine) -> None:
    assert machine.check_output(f"/usr/bin/python3 -BES {WITHDRAW}") == "", "a living scheduler lost its znodes"
    invocation = machine.check_output("systemctl show --property=InvocationID --value aurora-scheduler")
    machine.check_output("systemctl kill --kill-who=main --signal=KILL aurora-scheduler")
    journal = f"journalctl _SYSTEMD_INVOCATION_ID={invocation}"
    wait_for("the deletion", lambda: "has left the leader election" in machine.check_output(journal), 60)


def kill_standby_and_leader(scenario) -> float:
    """Return the seconds without a leader."""
    wait_for_candidates(scenario)
    with Watch(Daemons(scenario, "scheduler")) as watch:
        leader = watch.terms[watch.find_leader()].machine
        kill_scheduler(scenario.machine(next(name for name in scenario.addresses if name != leader)))
        wait_for_candidates(scenario)
        kill_scheduler(scenario.machine(leader))
        wait_for("another leader", lambda: watch.terms[watch.find_leader()].machine != leader)
    wait_for_candidates(scenario)
    return sum(watch.list_gaps())
