# SPDX-License-Identifier: GPL-3.0-or-later
"""The upstream scheduler on loopback, from the archive that the variable AURORA names."""

import json
import os
import subprocess

from conftest import free_port, get, until, words


def unpack_upstream(cluster):
    home = cluster.base / "upstream"
    if not home.exists():
        home.mkdir()
        archive = os.path.abspath(os.environ["AURORA"])
        subprocess.run(["tar", "-xf", archive, "--strip-components=1", "-C", home], check=True)
    return home


def start_upstream(cluster, *more, **environment):
    """Start the build that AURORA names, and return its address when it leads."""
    home, database, port = unpack_upstream(cluster), cluster.base / "upstream-log", free_port()
    subprocess.run([cluster.base / "mesos/usr/bin/mesos-log", "initialize", f"--path={database}"], check=True)
    flags = words(
        zk_endpoints=cluster.zk,
        mesos_master_address=f"zk://{cluster.zk}/mesos",
        backup_dir=cluster.base / "backups",
        native_log_file_path=database,
        thermos_executor_path=cluster.root / "usr/share/aurora/bin/thermos_executor.pex",
        ip="127.0.0.1",
        hostname="127.0.0.1",
        http_port=port,
    )
    cluster.spawn(
        "upstream",
        home / "bin/aurora-scheduler",
        *flags,
        *more,
        JAVA_OPTS="-Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xbootclasspath/a:/usr/share/java/jaxb-api.jar",
        JDK_JAVA_OPTIONS="--add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/java.util=ALL-UNNAMED",
        MESOS_NATIVE_JAVA_LIBRARY=str(cluster.base / "mesos/usr/lib/mesos/libmesos.so"),
        **environment,
    )
    url = f"http://127.0.0.1:{port}"
    process = cluster.processes["upstream"]
    until(
        "the upstream scheduler leads", lambda: process.poll() is not None or get(f"{url}/leaderhealth")[0] == 200, 600
    )
    assert process.poll() is None, (cluster.base / "upstream.log").read_text()[-2000:]
    until("it has registered", lambda: json.loads(get(f"{url}/vars.json")[1]).get("framework_registered"), 600)
    return url
