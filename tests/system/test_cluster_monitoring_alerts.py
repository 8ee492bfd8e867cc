# SPDX-License-Identifier: GPL-3.0-or-later
"""The alerts of the role cluster_monitoring, tested by Prometheus' own program."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

import pytest
import yaml

ROOT = Path(__file__).parents[2]
RULES = ROOT / "roles/cluster_monitoring/files/rules.yml"
PROMTOOL = ROOT / ".cache/promtool"
DAY = 86400
AURORA = "master_frameworks_Aurora_5e1c_9a_0000"
GOOD, BAD = (
    f'haproxy_backend_http_responses_total{{machine="a", route="*", code="{code}"}}' for code in ("2xx", "5xx")
)
INSTANCES = 'haproxy_backend_active_servers{machine="a", route="*"}'
JOB = '{machine="a", role="shop", aurora_job="shop/prod/dump"}'
GAP = "1x4 stale _x9 1x6"
HEALTHY = {
    f"aurora_cron_scheduled{JOB}": 1,
    f"aurora_cron_last_run_failed{JOB}": "1x10 0x9",
    GOOD: "0+60x20",
    BAD: "0+20x20",
    'master_frameworks_active{machine="a"}': 2,
    'master_frameworks_active{machine="b"}': 0,
    f"{AURORA}_subscribed": 1,
    f"{AURORA}_events_subscribed": 1,
    "master_frameworks_Aurora_5e1c_9a_0001_subscribed": 0,  # an earlier framework
    'up{component="zookeeper", instance="a:2181", machine="a"}': 1,
    'up{component="mesos_master", instance="a:5050", machine="a"}': 1,
    'up{component="aurora_scheduler", instance="a:8081", machine="a"}': 1,
    'up{job="tasks", instance="a:31000"}': 0,
    'haproxy_backend_active_servers{machine="a", proxy="no-route"}': 0,
    INSTANCES: 2,
    'zk_leads{machine="a"}': 1,
    'zk_leads{machine="b"}': 0,
    'master_elected{machine="a"}': 1,
    'registrar_state_store_ms{machine="a"}': 3,
    'registrar_log_recovered{machine="a"}': 1,
    'framework_registered{machine="a"}': 1,
    'slave_registered{machine="a"}': 1,
    'master_elected{machine="b"}': 0,
    'master_slaves_connected{machine="a"}': 1,
    'master_slaves_connected{machine="b"}': 0,
    'task_store_PENDING{machine="a"}': 0,
    # One crash long ago, and a failed backup before the series begin.
    'task_store_THROTTLED{machine="a"}': "0 1 1 0x17",
    'scheduler_backup_failed{machine="a"}': 3,
    'certificate_expiry_seconds{machine="a"}': 31 * DAY,
    'certificate_lifetime_seconds{machine="a"}': 730 * DAY,
    'certificate_expiry_seconds{machine="b"}': 3 * DAY,
    'certificate_lifetime_seconds{machine="b"}': 7 * DAY,
    'authority_expiry_seconds{machine="a"}': 31 * DAY,
    'master_cpus_percent{machine="a"}': 0.5,
    'master_mem_percent{machine="a"}': 0.5,
    'jvm_memory_heap_mb_used{machine="a"}': 100,
    'jvm_memory_heap_mb_max{machine="a"}': 500,
    'node_filesystem_avail_bytes{machine="a", fstype="ext4", mountpoint="/"}': 50,
    'node_filesystem_size_bytes{machine="a", fstype="ext4", mountpoint="/"}': 100,
    'node_filesystem_avail_bytes{machine="a", fstype="tmpfs", mountpoint="/run"}': 0,
    'node_filesystem_size_bytes{machine="a", fstype="tmpfs", mountpoint="/run"}': 100,
    'node_filesystem_files_free{machine="a", fstype="ext4", mountpoint="/"}': 50,
    'node_filesystem_files{machine="a", fstype="ext4", mountpoint="/"}': 100,
    'node_filesystem_readonly{machine="a", fstype="ext4", mountpoint="/"}': 0,
    # btrfs counts no inodes.
    'node_filesystem_files_free{machine="a", fstype="btrfs", mountpoint="/home"}': 0,
    'node_filesystem_files{machine="a", fstype="btrfs", mountpoint="/home"}': 0,
    'node_filesystem_avail_bytes{machine="a", fstype="ext4", mountpoint="/mnt/image"}': 0,
    'node_filesystem_size_bytes{machine="a", fstype="ext4", mountpoint="/mnt/image"}': 100,
    'node_filesystem_files_free{machine="a", fstype="ext4", mountpoint="/mnt/image"}': 0,
    'node_filesystem_files{machine="a", fstype="ext4", mountpoint="/mnt/image"}': 100,
    'node_filesystem_readonly{machine="a", fstype="ext4", mountpoint="/mnt/image"}': 1,
    'node_memory_MemAvailable_bytes{machine="a"}': 50,
    'node_memory_MemTotal_bytes{machine="a"}': 100,
    'node_nf_conntrack_entries{machine="a"}': 6000,
    'node_nf_conntrack_entries_limit{machine="a"}': 8192,
    'node_nf_conntrack_entries{machine="b"}': "100x18 8192 8192",  # a short burst
    'node_nf_conntrack_entries_limit{machine="b"}': 8192,
}
# What is otherwise when an alert fires; None is a figure that is no longer reported.
WRONG = {
    "DaemonDoesNotAnswer": {'up{component="mesos_slave", instance="a:5051", machine="a"}': 0},
    "NoZooKeeperLeader": {'zk_leads{machine="a"}': 0},
    "NoMesosLeader": {'master_elected{machine="a"}': None},
    "MasterHasNoRegistry": {'registrar_log_recovered{machine="b"}': 0},
    "NoAuroraLeader": {'framework_registered{machine="b"}': 1},
    "AuroraFrameworkInactive": {f"{AURORA}_subscribed": 0},
    "AgentIsNotRegistered": {'slave_registered{machine="a"}': 0},
    # The embedded scheduler leaves out a state that no task has.
    "ServiceKeepsCrashing": {'task_store_THROTTLED{machine="a"}': "1 stale 1 1 stale " * 4},
    "CronJobFailed": {f"aurora_cron_last_run_failed{JOB}": 1},
    "RouteHasNoInstance": {'haproxy_backend_active_servers{machine="a", route="shop"}': 0},
    "RouteFailsRequests": {BAD: "0+70x20"},
    "BalancerCannotReadZooKeeper": {'haproxy_backend_active_servers{machine="a", proxy="watcher"}': 0},
    "BackupFailed": {'scheduler_backup_failed{machine="a"}': "0x10 1x9"},
    "TasksArePending": {'task_store_PENDING{machine="a"}': 2},
    "ClusterIsFull": {'master_mem_percent{machine="a"}': 0.95},
    "SchedulerHeapIsFull": {'jvm_memory_heap_mb_used{machine="a"}': 490},
    "DiskIsFull": {'node_filesystem_avail_bytes{machine="a", fstype="ext4", mountpoint="/"}': 5},
    "DiskIsReadOnly": {'node_filesystem_readonly{machine="a", fstype="ext4", mountpoint="/"}': "0x3 1x16"},
    "DiskHasNoInodes": {'node_filesystem_files_free{machine="a", fstype="ext4", mountpoint="/"}': 5},
    "MemoryIsFull": {'node_memory_MemAvailable_bytes{machine="a"}': 1},
    "ConnectionTableIsFull": {'node_nf_conntrack_entries{machine="a"}': 7000},
    "CertificateExpiresSoon": {'certificate_expiry_seconds{machine="a"}': 29 * DAY},
    "CertificateHasExpired": {'certificate_expired{machine="a"}': "_x20 1"},
    "AuthorityExpiresSoon": {'authority_expiry_seconds{machine="a"}': 29 * DAY},
}
OTHER_CAUSES = [
    ("AuroraFrameworkInactive", {'master_frameworks_active{machine="a"}': 0}),
    ("DiskIsReadOnly", {'node_filesystem_emergency_ro{machine="a", mountpoint="/"}': 1}),
    ("NoMesosLeader", {'registrar_state_store_ms{machine="a"}': None}),
    ("AgentIsNotRegistered", {'slave_registered{machine="b"}': 1}),
    ("CertificateExpiresSoon", {'certificate_expiry_seconds{machine="b"}': DAY}),
    (
        "DiskIsFull",
        {
            'node_filesystem_avail_bytes{machine="a", fstype="xfs", mountpoint="/mnt/data"}': 0,
            'node_filesystem_size_bytes{machine="a", fstype="xfs", mountpoint="/mnt/data"}': 100,
        },
    ),
]


@pytest.fixture(scope="module")
def promtool():
    if not PROMTOOL.exists():
        subprocess.run([ROOT / "tools/setup.sh", "test"], check=True)

    def run(*arguments: object) -> subprocess.CompletedProcess:
        return subprocess.run([PROMTOOL, *map(str, arguments)], check=False, capture_output=True, text=True)

    return run


def case(series: dict[str, float | str | None], alerts: list[str]) -> dict:
    told = [
        {"series": name, "values": value.strip() if isinstance(value, str) else f"{value}x20"}
        for name, value in series.items()
        if value is not None
    ]
    firing = [{"labels": f'{{alertname="{alert}"}}', "value": 1} for alert in alerts]
    asked = {"expr": 'count by (alertname) (ALERTS{alertstate="firing"})', "eval_time": "20m", "exp_samples": firing}
    return {"interval": "1m", "input_series": told, "promql_expr_test": [asked]}


def test_each_alert_fires_for_its_cause_alone(promtool, tmp_path):
    known = [rule["alert"] for group in yaml.safe_load(RULES.read_text())["groups"] for rule in group["rules"]]
    assert known == list(WRONG)
    cases = [
        case(HEALTHY, []),
        case({}, []),
        case({"master_elected": 1, "master_frameworks_active": 0}, []),  # an inventory without schedulers
        case({**HEALTHY, f"{AURORA}_subscribed": "1x18 0 0"}, []),  # a failover
        case({'certificate_expired{machine="a"}': 1}, ["CertificateHasExpired", "DaemonDoesNotAnswer"]),
        *(case({**HEALTHY, **wrong}, [alert]) for alert, wrong in [*WRONG.items(), *OTHER_CAUSES]),
    ]
    (tmp_path / "cases.yml").write_text(yaml.safe_dump({"rule_files": [str(RULES)], "tests": cases}))
    done = promtool("test", "rules", tmp_path / "cases.yml")
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize(
    ("job", "scrapes", "firing", "quiet"),
    [
        pytest.param("cluster", "0000000000001" * 8, range(8, 104), range(8), id="a loop with rare answers"),
        pytest.param("cluster", "100" * 20, range(24, 60), range(68, 120), id="a quick loop"),
        pytest.param("cluster", "100000000" * 12, range(54, 108), range(8), id="a loop just below 2 minutes"),
        pytest.param("cluster", "1111110" * 15, range(49, 105), range(8), id="a loop that mostly answers"),
        pytest.param("cluster", "0" * 40, range(8, 40), range(44, 120), id="an outage that ends"),
        pytest.param("cluster", "100000000", (), range(120), id="a slow restart"),
        pytest.param("cluster", "111000" * 5, (), range(120), id="five restarts in a row"),
        pytest.param("tasks", "100" * 40, (), range(120), id="a task"),
    ],
)
def test_a_crash_loop_keeps_firing_and_a_restart_does_not_fire(promtool, tmp_path, job, scrapes, firing, quiet):
    """Each digit is one scrape, and the daemon answers all later scrapes. Another daemon restarts once meanwhile."""
    series = [
        {"series": f'up{{job="{job}", instance="a:5051"}}', "values": " ".join(scrapes.ljust(120, "1"))},
        {"series": 'up{job="cluster", instance="b:5051"}', "values": "1x30 0x6 1x90"},
    ]
    questions = [
        {
            "expr": 'count by (instance) (ALERTS{alertstate="firing"})',
            "eval_time": f"{15 * scrape}s",
            "exp_samples": [{"labels": '{instance="a:5051"}', "value": 1}] if scrape in firing else [],
        }
        for scrape in (*firing, *quiet)
    ]
    test = {"interval": "15s", "input_series": series, "promql_expr_test": questions}
    cases = {"rule_files": [str(RULES)], "evaluation_interval": "15s", "tests": [test]}
    (tmp_path / "cases.yml").write_text(yaml.safe_dump(cases))
    done = promtool("test", "rules", tmp_path / "cases.yml")
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize(
    ("good", "bad", "instances", "firing"),
    [
        pytest.param("0+900x20 18000x60", "0x24 15+15x56", "2x80", range(42, 80), id="a busy route hangs"),
        pytest.param("0x80", "0+1x80", "2x80", range(24, 80), id="a quiet route fails for good"),
        pytest.param("0x80", "0x8 1 1 1 2 2 2 3 3 3 4 4 4 5 5 5 6 6 6 7x54", "2x80", (), id="a few errors"),
        pytest.param("0x80", "0x20 500 1000 1500x58", "2x80", (), id="one burst"),
        pytest.param("0x80", "0x20 15+15x39 600x19", "2x20 0x39 2x19", (), id="no instance, and the minutes after"),
    ],
)
def test_failing_requests_fire_only_if_they_last_and_no_other_alert_says_so(
    promtool, tmp_path, good, bad, instances, firing
):
    """firing: the scrapes at which the alert must fire. Without any, it must never fire."""
    series = [
        {"series": name, "values": values} for name, values in {GOOD: good, BAD: bad, INSTANCES: instances}.items()
    ]
    questions = [
        {
            "expr": 'count by (route) (ALERTS{alertname="RouteFailsRequests", alertstate="firing"})',
            "eval_time": f"{15 * scrape}s",
            "exp_samples": [{"labels": '{route="*"}', "value": 1}] if firing else [],
        }
        for scrape in firing or range(80)
    ]
    test = {"interval": "15s", "input_series": series, "promql_expr_test": questions}
    cases = {"rule_files": [str(RULES)], "evaluation_interval": "15s", "tests": [test]}
    (tmp_path / "cases.yml").write_text(yaml.safe_dump(cases))
    done = promtool("test", "rules", tmp_path / "cases.yml")
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize(
    ("alert", "series"),
    [
        ("TasksArePending", {f"aurora_job_tasks_pending{JOB}": 2, "task_store_PENDING": 2}),
        ("ServiceKeepsCrashing", {f"aurora_job_tasks_throttled{JOB}": "1 stale " * 10, "task_store_THROTTLED": 1}),
        ("CronJobFailed", {f"aurora_cron_last_run_failed{JOB}": 1, f"aurora_cron_scheduled{JOB}": 1}),
        # Aurora has forgotten the failed run, and later has no leader for two minutes.
        (
            "CronJobFailed",
            {f"aurora_cron_last_run_failed{JOB}": "1 stale", f"aurora_cron_scheduled{JOB}": "1x9 stale _ 1x9"},
        ),
        # Then it has no leader for ten minutes.
        (
            "CronJobFailed",
            {
                f"aurora_cron_last_run_failed{JOB}": "1 stale",
                f"aurora_cron_scheduled{JOB}": GAP,
                "aurora_cron_jobs": GAP,
            },
        ),
        (
            None,
            {
                f"aurora_cron_last_run_failed{JOB}": "1x9 stale",
                f"aurora_cron_scheduled{JOB}": "1x9 stale",
                "aurora_cron_jobs": "1x9 0x10",
            },
        ),
        (None, {f"aurora_cron_last_run_failed{JOB}": "1 0 stale", f"aurora_cron_scheduled{JOB}": 1}),
    ],
)
def test_one_alert_names_the_job_and_its_role(promtool, tmp_path, alert, series):
    labels = (
        f'{{__name__="ALERTS", alertname="{alert}", alertstate="firing", role="shop", aurora_job="shop/prod/dump"}}'
    )
    asked = {"expr": "ALERTS", "eval_time": "20m", "exp_samples": [{"labels": labels, "value": 1}] if alert else []}
    test = {**case(series, []), "promql_expr_test": [asked]}
    (tmp_path / "cases.yml").write_text(yaml.safe_dump({"rule_files": [str(RULES)], "tests": [test]}))
    done = promtool("test", "rules", tmp_path / "cases.yml")
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize(
    ("at_a", "alerts"),
    [
        (0, ['alertname="RouteHasNoInstance"']),
        (2, ['alertname="RouteHasNoInstance", machine="b"', 'alertname="RouteFailsRequests"']),
    ],
)
def test_a_route_that_is_empty_at_one_balancer_names_it_and_silences_nothing(promtool, tmp_path, at_a, alerts):
    series = {INSTANCES: at_a, INSTANCES.replace('"a"', '"b"'): 0, BAD: "0+70x20"}
    firing = [{"labels": f'ALERTS{{{alert}, alertstate="firing", route="*"}}', "value": 1} for alert in alerts]
    test = {**case(series, []), "promql_expr_test": [{"expr": "ALERTS", "eval_time": "20m", "exp_samples": firing}]}
    (tmp_path / "cases.yml").write_text(yaml.safe_dump({"rule_files": [str(RULES)], "tests": [test]}))
    done = promtool("test", "rules", tmp_path / "cases.yml")
    assert done.returncode == 0, done.stdout + done.stderr


def test_a_jobs_metric_is_renamed_if_the_alerts_read_that_name():
    settings = (ROOT / "roles/cluster_monitoring/vars/main/prometheus.yml").read_text()
    renamed = yaml.safe_load(re.findall(r'\[__name__\]\s+regex: ("[^"]+")', settings)[-1])
    names = ["ALERTS", "ALERTS_FOR_STATE", "aurora_cron_jobs", "master_elected", "ALERTS_SENT", "orders_total"]
    assert [name for name in names if not re.fullmatch(renamed, name)] == ["ALERTS_SENT", "orders_total"]


def test_every_alert_says_what_is_wrong_and_what_to_do():
    for group in yaml.safe_load(RULES.read_text())["groups"]:
        for rule in group["rules"]:
            assert {*rule["annotations"]} == {"summary", "description"}, rule["alert"]
