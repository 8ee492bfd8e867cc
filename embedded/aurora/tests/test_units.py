# SPDX-License-Identifier: GPL-3.0-or-later
"""Parts that need no cluster: flags, job files, a task's processes, the observer's files, client exits."""

import json
import os
import subprocess

import pytest
from aurora import VERSION
from aurora.common import options
from aurora.scheduler import flags
from conftest import MANDATORY, REPO, SOURCE, words

# Imports what a program, which is an archive, needs, and says whose kazoo it has.
PROGRAM = """
import importlib, sys
sys.path.insert(0, sys.argv[1])
importlib.import_module("aurora.scheduler.main" if "scheduler" in sys.argv[1] else "aurora.executor.announcer")
print(sys.modules["kazoo.client"].__file__)
"""

# --- flags -----------------------------------------------------------------------------------------------------------


def test_every_listed_default_is_valid():
    values, notes = flags.parse(words())
    assert notes == []
    assert (values.http_port, values.max_leading_duration, values.thermos_executor_ram) == (0, 86400, 128)
    assert values.allowed_job_environments.search("staging12")
    assert not values.allowed_job_environments.search("production")


def test_preflight_knows_the_flags():
    lines = (REPO / "plugins/plugin_utils/_preflight/flags/aurora_scheduler.yml").read_text().splitlines()
    names = [line.removeprefix("  - ") for line in lines if line.startswith("  - ")]
    assert names == sorted(flags.known())
    assert len(names) == 139


@pytest.mark.parametrize(
    ("word", "reason"),
    [
        ("-http_prt=1", "unknown flag -http_prt"),
        ("--http_port=1", "unknown flag --http_port"),
        ("http_port=1", "unknown flag http_port"),
        ("-http_port", "-http_port requires a value"),
        ("-http_port=eighty", "-http_port=eighty: must be an integer"),
        (
            "-zk_session_timeout=15s",
            "-zk_session_timeout=15s: must be a number followed by ms, secs, mins, hrs or days",
        ),
        ("-zk_session_timeout=15 secs", "-zk_session_timeout=15 secs: must be a number followed by"),
        ("-hold_offers_forever=yes", "-hold_offers_forever=yes: must be true or false"),
        ("-thermos_executor_ram=128", "-thermos_executor_ram=128: must be a number followed by KB, MB"),
        ("-thermos_executor_cpu=x", "-thermos_executor_cpu=x: must be a number"),
        ("-thermos_executor_cpu=nan", "-thermos_executor_cpu=nan: must be a number"),
        ("-thermos_executor_cpu=-1", "-thermos_executor_cpu=-1: must be a number"),
        ("-allowed_job_environments=(", "-allowed_job_environments=(: must be a regular expression"),
        ("-mesos_driver=V2", "-mesos_driver=V2: must be one of SCHEDULER_DRIVER, V0_DRIVER, V1_DRIVER"),
        ("-http_authentication_mechanism=NEGOTIATE", "must be one of NONE, BASIC"),
        ("-zk_in_proc=true", "is not supported by the embedded scheduler"),
        ("-mesos_role=web", "-mesos_role=web is not supported"),
        ("-max_registration_delay=1.5mins", "-max_registration_delay=1.5mins: must be a number followed by"),
        ("-cluster_name=again", "-cluster_name is specified more than once"),
    ],
)
def test_bad_flag_is_refused_with_its_reason(word, reason):
    with pytest.raises(flags.FlagError) as refusal:
        flags.parse([*words(), word])
    assert reason in str(refusal.value)


def test_flags_are_read_from_a_file(tmp_path):
    (tmp_path / "secret").write_text("# no flag\n\n-zk_digest_credentials=aurora:a b\n")
    values, _notes = flags.parse([*words(), f"@{tmp_path}/secret"])
    assert values.zk_digest_credentials == "aurora:a b"
    with pytest.raises(flags.FlagError, match="No such file"):
        flags.parse([*words(), f"@{tmp_path}/none"])


def test_refusal_of_an_unknown_flag_does_not_show_its_value():
    with pytest.raises(flags.FlagError) as refusal:
        flags.parse(words(zk_digest_credential="aurora:hush"))
    assert str(refusal.value) == "unknown flag -zk_digest_credential"


@pytest.mark.parametrize("name", MANDATORY)
def test_missing_mandatory_flag_is_named(name):
    with pytest.raises(flags.FlagError, match=f"a value for the -{name} flag must be supplied"):
        flags.parse([word for word in words() if not word.startswith(f"-{name}=")])


@pytest.mark.parametrize(
    ("name", "value"), [("zk_endpoints", "zk1"), ("serverset_path", "aurora/"), ("native_log_zk_group_path", "/a/")]
)
def test_malformed_mandatory_value_is_refused(name, value):
    with pytest.raises(flags.FlagError, match=f"-{name}={value}: must be"):
        flags.parse(words(**{name: value}))


def test_flag_without_effect_is_said():
    _values, notes = flags.parse(words(native_log_quorum_size=2, offer_order="RANDOM"))
    assert notes == ["-native_log_quorum_size=2 has no effect in the embedded scheduler"]


# --- command lines ---------------------------------------------------------------------------------------------------


def test_executor_says_what_has_no_effect_and_refuses_the_unknown(installed):
    program = installed / "usr/share/aurora/bin/thermos_executor.pex"
    done = subprocess.run([program, "--no-create-user", "--nosetuids"], capture_output=True, text=True, check=False)
    assert done.returncode == 2
    assert "--no-create-user has no effect in the embedded implementation" in done.stderr
    assert "unrecognized arguments: --nosetuids" in done.stderr


def test_agent_durations():
    assert options.amount("1.5mins", options.SECONDS, r"[\d.]+") == 90


# --- programs ---------------------------------------------------------------------------------------------------------


def test_status_that_nobody_reads_is_no_error(installed, tmp_path):
    for number in range(200):  # more than a pipe's buffer of Python holds
        directory = tmp_path / f"slaves/s/frameworks/f/executors/thermos-{number}/runs/r/checkpoints"
        directory.mkdir(parents=True)
        task = {"taskId": f"{number:0100}", "state": "RUNNING", "user": "u", "started": 1, "processes": []}
        (directory / "task.json").write_text(json.dumps(task))
    script = f"{installed}/usr/bin/thermos --mesos-root={tmp_path} status | true"
    done = subprocess.run(["bash", "-c", script], capture_output=True, text=True, check=True)
    assert (done.stdout, done.stderr) == ("", "")


# --- packages and clients --------------------------------------------------------------------------------------------


@pytest.mark.system
def test_second_build_does_nothing(tmp_path):
    command = ["/usr/bin/python3", str(SOURCE / "build.py"), str(tmp_path)]
    first = subprocess.run(command, capture_output=True, text=True, check=True).stdout
    assert len(first.splitlines()) == 4  # with the wheel
    before = {p.name: (p.stat().st_mtime_ns, p.read_bytes()) for p in tmp_path.glob("*.deb")}
    assert subprocess.run(command, capture_output=True, text=True, check=True).stdout == ""
    assert {p.name: (p.stat().st_mtime_ns, p.read_bytes()) for p in tmp_path.glob("*.deb")} == before
    (tmp_path / ".aurora-embedded.stamp").unlink()
    subprocess.run(command, capture_output=True, text=True, check=True)
    assert {p.name: p.read_bytes() for p in tmp_path.glob("*.deb")} == {
        name: data for name, (_time, data) in before.items()
    }


@pytest.mark.parametrize("name", ["usr/sbin/aurora-scheduler", "usr/share/aurora/bin/thermos_executor.pex"])
def test_program_runs_without_the_libraries_of_the_clients(installed, tmp_path, name):
    """python3-kazoo is there for the clients and for people's own programs. It brings gevent and eventlet."""
    for module in ("jinja2", "markupsafe"):
        (tmp_path / module).symlink_to(f"/usr/lib/python3/dist-packages/{module}")
    command = ["/usr/bin/python3", "-S", "-c", PROGRAM, installed / name]
    environment = {"PYTHONPATH": str(tmp_path), "PATH": "/usr/bin:/bin"}
    done = subprocess.run(command, capture_output=True, text=True, check=False, env=environment)
    assert (done.returncode, done.stdout.strip()) == (0, str(installed / name / "kazoo/client.pyc")), done.stderr


def test_users_of_the_clients_have_kazoo():
    needed = {}
    for control in (SOURCE / "debian").glob("*/DEBIAN/control"):
        lines = dict(line.split(": ", 1) for line in control.read_text().splitlines() if not line.startswith(" "))
        needed[lines["Package"]] = "python3-kazoo" in lines["Depends"].split(", ")
    assert needed == {"aurora-executor": False, "aurora-scheduler": False, "aurora-tools": True}


@pytest.mark.parametrize(
    ("arguments", "code", "said"),
    [
        (["--version"], 0, VERSION),
        (["version"], 0, VERSION),
        (
            ["job", "status", "nowhere/a/prod/b"],
            6,
            "Unknown cluster nowhere; clusters defined in clusters.json: example, kerberos",
        ),
        (["job", "kill", "example/a/prod"], 6, "Invalid job key"),
        (["job", "kill", "example/a/prod/b"], 6, "The instances list cannot be omitted"),
        (
            ["job", "kill", "example/a/prod/b/1-x"],
            6,
            "Invalid job key example/a/prod/b/1-x: expected CLUSTER/ROLE/ENV/NAME[/0,2-5]",
        ),
        (["job", "create", "example/a/prod/b", "missing.aurora"], 3, "Error loading configuration: missing.aurora"),
        (
            ["job", "list", "kerberos/a"],
            3,
            "does not support Kerberos. Enable password authentication on the scheduler (-http_auth",
        ),
        (["job", "list", "example/a"], 7, "No scheduler found: ZooKeeper at 127.0.0.1:1 is not responding"),
    ],
)
def test_client_exit_codes(installed, tmp_path, arguments, code, said):
    entry = {"name": "example", "zk": "127.0.0.1", "zk_port": 1, "scheduler_zk_path": "/aurora/scheduler"}
    secured = {**entry, "name": "kerberos", "auth_mechanism": "KERBEROS"}
    (tmp_path / "clusters.json").write_text(json.dumps([entry, secured]))
    environment = {**os.environ, "AURORA_CONFIG_ROOT": str(tmp_path), "HOME": str(tmp_path / "home")}
    done = subprocess.run(
        [installed / "usr/bin/aurora", *arguments],
        capture_output=True,
        text=True,
        check=False,
        env=environment,
        cwd=tmp_path,
    )
    assert (done.returncode, said in done.stdout + done.stderr) == (code, True), done.stdout + done.stderr


def test_full_disk_is_told(installed):
    with open("/dev/full", "w") as full:
        done = subprocess.run(
            [installed / "usr/bin/aurora", "version"], stdout=full, stderr=subprocess.PIPE, text=True, check=False
        )
    assert (done.returncode, done.stderr) == (1, "aurora: [Errno 28] No space left on device\n")


def test_admin_refuses_what_is_no_number(installed):
    program = installed / "usr/bin/aurora-admin"
    done = subprocess.run([program, "query", "--shards=a", "example"], capture_output=True, text=True, check=False)
    assert (done.returncode, "argument --shards: invalid numbers value: 'a'" in done.stderr) == (6, True)


def test_admin_names_the_command_that_it_does_not_have(installed):
    program = installed / "usr/bin/aurora-admin"
    done = subprocess.run([program, "no_such", "example"], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr) == (5, "aurora-admin: unknown command no_such\n")
    assert (installed / "usr/bin/aurora_admin").resolve() == program.resolve()


def test_startup_turns_the_environment_into_flags(installed, tmp_path):
    """The script with its two paths pointed at copies; what it starts prints its arguments."""
    text = (installed / "usr/bin/aurora-scheduler-startup").read_text()
    defaults = (
        installed / "etc/default/aurora-scheduler"
    ).read_text() + 'EXTRA_SCHEDULER_ARGS="-framework_name=My -ip=127.0.0.1"\n'
    (tmp_path / "defaults").write_text(defaults)
    (tmp_path / "show").write_text("#!/bin/sh\nprintf '%s\\n' \"$@\"\n")
    (tmp_path / "show").chmod(0o755)
    text = text.replace("/etc/default/aurora-scheduler", str(tmp_path / "defaults")).replace(
        "/usr/sbin/aurora-scheduler", str(tmp_path / "show")
    )
    done = subprocess.run(["bash", "-c", text], capture_output=True, text=True, check=True)
    values, _notes = flags.parse(done.stdout.splitlines())
    assert (values.mesos_master_address, values.http_port, values.framework_name) == (
        "zk://localhost:2181/mesos",
        8081,
        "My",
    )
