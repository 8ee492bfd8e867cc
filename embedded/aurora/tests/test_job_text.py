# SPDX-License-Identifier: GPL-3.0-or-later
"""The text of a job, which Aurora's client and ours have to write alike: its scheduler compares letters."""

import re

import test_job_files
from test_job_files import data, job

job_file = test_job_files.job_file
FULL = """
run = Process(name='run', cmdline='x', logger=Logger(mode=LoggerMode('rotate'), rotate=RotatePolicy(log_size=5)))
task = Task(name='t', processes=[run], resources=Resources(cpu=1.5, ram=64*MB, disk=1*GB), constraints=order('run'))
jobs = [
    Service(
        cluster='example', role='www-data', environment='prod', name='hello', task=task, instances=4, contact='a', tier='preferred',
        constraints={'rack': 'a', 'host': 'limit:1', 'zone': 'b', 'x': 'y', 'dedicated': 'r/a'},
        announce=Announcer(portmap={'health': 'http', 'admin': 'http', 'a': 'b'}), metadata=[Metadata(key='a', value='b')],
        container=Mesos(image=DockerImage(name='a', tag='b'), volumes=[Volume(container_path='/a', host_path='/b', mode='RO')]),
        sla_policy=CountSlaPolicy(count=1, duration_secs=3), partition_policy=PartitionPolicy(delay_secs=4),
        lifecycle=LifecycleConfig(http=HttpLifecycleConfig(port='x')),
    )
]
"""
# As Aurora's own structures gave them with Python 2.7 and pystachio 0.8.5.
NAMES = """
health_check_config health_checker http expected_response_code endpoint expected_response min_consecutive_successes
initial_interval_secs max_consecutive_failures timeout_secs interval_secs cron_collision_policy enable_hooks cluster
priority container image tag name volumes host_path container_path mode service max_task_failures environment
production role announce primary_port portmap admin a health metadata key value partition_policy reschedule
delay_secs sla_policy count duration_secs tier executor_config data name lifecycle http graceful_shutdown_endpoint
graceful_shutdown_wait_secs shutdown_wait_secs port shutdown_endpoint task processes daemon name ephemeral
max_failures min_duration cmdline logger destination rotate backups log_size mode final name finalization_wait
max_failures max_concurrency resources gpu disk ram cpu constraints order name contact constraints x host rack zone
dedicated
"""


def test_names_are_in_the_order_of_auroras_client(job_file):
    text = job_file(FULL)["taskConfig"]["executorConfig"]["data"]
    assert re.findall(r'"(\w+)":', text) == NAMES.split()


def test_structures_that_nobody_has_given_have_another_order(job_file):
    """As there."""
    http = data(job_file(job()))["lifecycle"]["http"]
    assert [*http][2:] == ["port", "shutdown_wait_secs", "shutdown_endpoint"]


def test_logger_of_a_job_is_for_each_process_without_its_own(config, tmp_path):
    def read_text(of_job, of_process):
        (tmp_path / "a.aurora").write_text(f"""
processes = [Process(name=name, cmdline='x', {of_process}) for name in 'ab']
processes.append(Process(name='c', cmdline='x', logger=Logger(destination='none')))
task = Task(processes=processes, resources=Resources(cpu=1, ram=MB, disk=MB))
jobs = [Job(cluster='example', role='r', environment='prod', task=task, {of_job})]
""")
        return test_job_files.described(config, tmp_path / "a.aurora", "example/r/prod/a")["taskConfig"][
            "executorConfig"
        ]

    plain = "logger=Logger(mode='plain')"
    assert read_text(plain, "") == read_text("", plain) != read_text("", "")
