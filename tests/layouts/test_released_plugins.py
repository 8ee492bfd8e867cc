# SPDX-License-Identifier: GPL-3.0-or-later
"""The examples of the modules, filters and lookups of 1.5.0 give what their pages say."""

from __future__ import annotations

import base64
import json
import tarfile

import pytest
from cryptography import x509
from layouts.conftest import remove_all
from layouts.sample_project import Project
from released_samples import SAMPLES, load_sample, read_sample

pytestmark = pytest.mark.xdist_group("released plugins")

NODE, ENSEMBLE = "inventory.json", "inventories/ensemble.yml"
ENTRY = {"address": "192.0.2.11", "names": ["zk1"]}
BUILDS = {"aurora-scheduler": {"file": "aurora-scheduler-0.25.0.tar", "checksum": "sha256:00"}}
ENDPOINTS = "zk1:2181,zk2:2181,zk3:2181"
ZK_URL = f"zk://{ENDPOINTS}/mesos"
SERVERS = [{"host": host, "ports": [2181]} for host in ("zk1", "zk2", "zk3")]
MASTER = {"host": "zk1", "ports": [5050]}
# The variables of each filter's example, with their values.
FILTERS = {
    "builds": {"kept": BUILDS},
    "cluster_members": {"members": {"zookeeper": SERVERS, "mesos_master": [MASTER]}},
    "hosts_entries": {
        "peers": [{**ENTRY, "address": "198.51.100.11"}],
        "controller": [ENTRY],
        "qualified": [{"address": "198.51.100.11", "names": ["zk1.example.org", "zk1"]}],
    },
    "local_subnet": {"instances_local_subnet": "10.91.137"},
    "members": {"members": [MASTER]},
    "mesos_zk": {"mesos_slave_master": ZK_URL},
    "zk_endpoints": {"zk_endpoints": ENDPOINTS},
    "zk_url": {"mesos_slave_master": ZK_URL},
}


@pytest.fixture(scope="module")
def project(clusters):
    """One machine with ZooKeeper and a Mesos master."""
    remove_all(clusters)
    project = Project(zk1=11)
    try:
        hosts = {"hosts": {"zk1": {"ansible_host": "192.0.2.11"}}}
        project.write(NODE, json.dumps({"aurora_cluster": {"children": {"zookeeper": hosts, "mesos_master": hosts}}}))
        project.play(NODE, "aurora.cluster.site")
        yield project
    finally:
        project.machines.remove()


def run_on_machine(project, tasks, **variables):
    return project.run_tasks(NODE, tasks, hosts="zk1", vars=variables)


def show(expression):
    return {"ansible.builtin.debug": {"msg": f"{{{{ {expression} }}}}"}}


def test_each_filter_has_its_values_here():
    assert {path.stem for path in SAMPLES.glob("plugins/filter/*")} == {*FILTERS, "cluster_status"}


@pytest.mark.parametrize("name", FILTERS)
def test_a_filter(project, name):
    """On the ensemble of the README of the role zookeeper."""
    sample = load_sample(f"plugins/filter/{name}.yml")
    zk1 = {"ansible_host": "192.0.2.11", "cluster_address": "198.51.100.11"}
    cluster = {"aurora_cluster": {"children": {"mesos_master": {"hosts": {"zk1": zk1}}}}}
    project.write("ensemble.json", json.dumps(load_sample(ENSEMBLE) | cluster))
    project.write("builds/builds.json", json.dumps(BUILDS))
    given = {"aurora_cluster_builds": str(project.home / "builds"), "instances_local_cluster": "aurora"}
    results = project.run_tasks("ensemble.json", [*map(show, sample)], hosts="localhost", vars=given | sample)
    assert {variable: result["msg"] for variable, result in zip(sample, results, strict=False)} == FILTERS[name]


def test_the_filter_cluster_status(project):
    status, check = load_sample("plugins/filter/cluster_status.yml")
    [assertion] = check["tasks"]
    keep = {"ansible.builtin.copy": {"content": "{{ status | to_json }}", "dest": "status.json"}}
    check["tasks"].append(keep | {"vars": assertion["vars"]})
    project.write("status.yml", json.dumps([status, check]))
    assert "All assertions passed" in project.play(NODE, "status.yml")
    found = json.loads((project.home / "status.json").read_text())
    assert (found["problems"], found["symptoms"], found["machines"]["zk1"]["address"]) == ([], [], "192.0.2.11")
    assert found["components"]["mesos_master"]["leaders"] == ["zk1"]
    assert found["headline"] in found["text"][0]
    assert found.keys() >= {"advice", "unchecked", "warnings", "agents", "routes", "certificates", "backup_problem"}


def test_the_filter_cluster_units(project):
    """It has no example. docs/porting.md showed its arguments."""
    [units] = run_on_machine(project, [show("inventory_hostname | aurora.cluster.cluster_units(groups, hostvars)")])
    assert units["msg"] == ["zookeeper", "mesos-master"]


def test_the_module_hosts_file(project):
    before = project.run_command("zk1", "cat /etc/hosts")
    others = (
        "## vagrant-hostmanager-start\n192.0.2.21 old1\n## vagrant-hostmanager-end\n"
        "# BEGIN cluster hosts\n192.0.2.22 old2\n# END cluster hosts\n"
    )
    names, of_inventory, as_text, adopt, remove = load_sample("plugins/modules/hosts_file.yml")
    read = {"ansible.builtin.command": "grep -v ^# /etc/hosts"}
    add_others = {"ansible.builtin.shell": f"printf %s '{others}' >>/etc/hosts"}
    tasks = [names, read, of_inventory, read, as_text, read, add_others, adopt, read, remove, read]
    entries = [{"address": "192.0.2.31", "names": ["old1", "old2"]}]
    project.run_command("zk1", "printf '127.0.0.1 localhost\\n127.0.1.1 zk1\\n' >/etc/hosts")
    try:
        results = run_on_machine(project, tasks, cluster_entries=entries)
    finally:
        project.run_command("zk1", f"printf %s '{before}' >/etc/hosts")
    files = [result["stdout_lines"] for task, result in zip(tasks, results, strict=False) if task is read]
    both = {"192.0.2.11 zk1.example.org zk1", "2001:db8::11 zk1.example.org zk1"}
    assert [{" ".join(line.split()) for line in lines if line} - {"127.0.0.1 localhost"} for lines in files] == [
        both,
        {"192.0.2.11 zk1", "127.0.1.1 zk1"},  # only the first task releases the name
        {*both, "127.0.1.1 zk1"},
        {"192.0.2.31 old1 old2", "127.0.1.1 zk1"},
        {"127.0.1.1 zk1"},
    ]
    assert others in project.run_command("zk1", f"cat {results[tasks.index(adopt)]['backup_file']}")


def test_the_module_machine_info(project):
    machine, problem, ports = run_on_machine(project, load_sample("plugins/modules/machine_info.yml"))
    assert (machine["problem"], problem["skipped"]) == (None, True)
    assert [directory["found"] for directory in machine["directories"]] == ["/var/lib/zookeeper"]
    [holder] = ports["results"]
    assert holder["msg"].startswith("port 5050 is held by ")
    assert holder["msg"].endswith(", unit mesos-master.service")


def test_the_module_machine_report(project):
    report, _fetched = run_on_machine(project, load_sample("plugins/modules/machine_report.yml"))
    with tarfile.open(project.home / "reports/zk1.tar.gz") as archive:
        names = [member.name for member in archive if member.isfile()]
    assert len(names) == len(report["files"])
    assert [name for name in names if "journal" in name], names


def test_the_module_cluster_lock(project):
    hold, stop, release = load_sample("plugins/modules/cluster_lock.yml")
    look = {"ansible.builtin.stat": {"path": "/run/aurora-cluster/lock"}}
    lock, stopped, held, _released, free = run_on_machine(project, [hold, stop, look, release, look])
    assert (lock["acquired"], lock["other"], stopped["skipped"]) == (True, {}, True)
    assert (held["stat"]["size"] > 0, free["stat"].get("size", 0)) == (True, 0)


def test_the_lookup_brought_file(project):
    keystore = bytes(range(256))
    (project.home / "keystore.jks").write_bytes(keystore)
    place = {"/srv/keystore.jks": str(project.home / "keystore.jks")}
    run_on_machine(project, load_sample("plugins/lookup/brought_file.yml", place))
    assert base64.b64decode(project.run_command("zk1", "base64 /etc/zookeeper/keystore.jks")) == keystore
    assert project.run_command("zk1", "stat -c '%U %G %a' /etc/zookeeper/keystore.jks") == "root zookeeper 640\n"


def test_the_lookup_password(project):
    project.write("shop/group_vars/all.yml", read_sample("plugins/lookup/password.yml"))
    project.write("shop/inventory.json", (project.home / NODE).read_text())
    tasks = [show("aurora_cluster_job_roles.shop.secrets.database"), show("lookup('aurora.cluster.password', 'other')")]
    first, second = (
        [result["msg"] for result in project.run_tasks("shop/inventory.json", tasks, hosts="zk1")] for _run in range(2)
    )
    database, other = first
    assert (first, len(database) >= 16, database != other) == (second, True, True)


def test_the_lookup_secrets(project):
    [shown] = run_on_machine(project, load_sample("plugins/lookup/secrets.yml"))
    authority = x509.load_pem_x509_certificate(shown["msg"].encode())
    assert authority == x509.load_pem_x509_certificate((project.home / "secrets/ca.crt").read_bytes())
    assert authority.extensions.get_extension_for_class(x509.BasicConstraints).value.ca
