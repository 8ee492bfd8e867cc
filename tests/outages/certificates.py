# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets the machines' certificates expire under running daemons, without a change of the clock."""

from __future__ import annotations

import datetime
import time
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization

from outages import truth
from outages.cluster import Cluster, require

LIFE = datetime.timedelta(days=730)
READERS = "zookeeper zookeeper-tls mesos-master mesos-agent thermos aurora-scheduler $(cd /etc/systemd/system; ls cluster-prom*)"
REPLACE = """
import pathlib
for file in pathlib.Path("/etc/aurora-cluster").glob("*.pem"):
    file.write_bytes(file.read_bytes().replace({old!r}, {new!r}))
"""


def sign_again(file: Path, end: datetime.datetime) -> bytes:
    signer = serialization.load_pem_private_key(file.with_name("ca.key").read_bytes(), None)
    old = x509.load_pem_x509_certificate(file.read_bytes())
    serial = x509.random_serial_number()
    builder = x509.CertificateBuilder(old.issuer, old.subject, old.public_key(), serial, extensions=[*old.extensions])
    signed = builder.not_valid_before(end - LIFE).not_valid_after(end).sign(signer, hashes.SHA256())
    return signed.public_bytes(serialization.Encoding.PEM)


def shorten_certificate(cluster: Cluster, machine: str, end: datetime.datetime) -> None:
    """Sign a machine's certificate again, and replace it on the controller and on the machine."""
    file = cluster.secrets / f"{machine}.crt"
    new = sign_again(file, end)
    cluster.run_on(machine, "python3", REPLACE.format(old=file.read_bytes().strip(), new=new.strip()))
    file.write_bytes(new)


def expire_certificates(cluster: Cluster) -> None:
    """The daemons must connect to each other before the end. If the computer is too busy for that, try a later end."""
    for seconds in (90, 240, 600):
        end = time.time() + seconds
        for machine in cluster.machines:
            shorten_certificate(cluster, machine, datetime.datetime.fromtimestamp(end, datetime.UTC))
        for machine in cluster.machines:
            cluster.run_on(machine, f"systemctl restart --no-block {READERS}")
        time.sleep(max(0, end + 2 - time.time()))
        if not truth.find_daemon_problem(cluster):
            return
    require(lambda: truth.find_daemon_problem(cluster), "with certificates that have just expired")
