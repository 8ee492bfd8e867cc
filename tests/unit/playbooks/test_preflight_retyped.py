# SPDX-License-Identifier: GPL-3.0-or-later
"""Group variables as people type them, each of which a daemon would take for something else: preflight names every one."""

from __future__ import annotations

from preflight import address

TYPED = """
mesos_slave_attributes: {rack: 1.10, ssd: yes, id: 00123, window: 12:30, level: 2, zone: a}
mesos_slave_resources: {CPUS: 4, ram: 8192}
mesos_slave_options: {switch_user: "True", strict: "no"}
"""
SAID = [
    "host mesos-slave: mesos_slave_attributes: rack is 1.10, which Ansible reads as 1.1: put it in quotes "
    "and prefix it with a letter, as in 'r1.10', because Mesos would otherwise read it as 1.1",
    "host mesos-slave: mesos_slave_attributes: ssd is yes, which Ansible reads as true: put it in quotes",
    "host mesos-slave: mesos_slave_attributes: id is 00123, which Ansible reads as 83: put it in quotes "
    "and prefix it with a letter, as in 'r00123', because Mesos would otherwise read it as 123",
    "host mesos-slave: mesos_slave_attributes: window is 12:30, which Ansible reads as 750: put it in quotes",
    "host mesos-slave: mesos_slave_resources: CPUS is not a standard Mesos resource, so 'cpus' would default to the machine's full capacity: "
    "rename the resource to cpus, or set cpus as well",
    "host mesos-slave: mesos_slave_resources: ram is not a standard Mesos resource, so 'mem' would default to the machine's full capacity: "
    "rename the resource to mem, or set mem as well",
    "host mesos-slave: mesos_slave_options: invalid value 'no' for strict: expected true or false",
]


def test_values_that_a_daemon_takes_differently(checked, tmp_path):
    directory = tmp_path / "group_vars"
    directory.mkdir()
    (directory / "mesos_slave.yml").write_text(TYPED)
    assert sorted(checked().problems) == sorted(SAID)


def test_a_quorum_of_all_masters_is_worth_a_warning(checked):
    def change(groups):
        groups["mesos_master"]["hosts"].update({"master2": address(32), "master3": address(33)})
        groups["mesos_master"]["vars"] = {"mesos_master_quorum": 3}

    found = checked(change)
    assert found.problems == []
    assert (
        "mesos_master_quorum requires 3 of 3 members, so the group tolerates no failures: leave the variable unset"
        in " ".join(found.warnings)
    )


def test_values_of_other_people_s_roles_are_not_looked_into(checked):
    """An inventory may serve them too, and they gather facts and know variables that are none here."""
    foreign = {
        "mesos_hostname": "{{ ansible_hostname }}",
        "zookeeper_hostnames": "{{ mesos_hostname }}:2181",
        "devtools_home": "{{ ansible_env.HOME }}",
        "hosts_own_line": "{{ what_their_role_knows }}",
        "mesos_slave_ip": "{{ ansible_default_ipv4.address }}",
    }

    def change(groups):
        for group in groups.values():
            group["vars"] = dict(foreign)

    assert checked(change).problems == []

    def slip(groups):
        groups["mesos_slave"]["vars"] = {"mesos_slave_atributes": "{{ ansible_hostname }}"}

    (line,) = checked(slip).problems
    assert line.endswith("did you mean mesos_slave_attributes?")
