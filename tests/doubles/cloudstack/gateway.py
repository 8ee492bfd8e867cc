# SPDX-License-Identifier: GPL-3.0-or-later
"""The way from public addresses to real machines: what rules forward and let in, and nothing else.

A public address is one of this computer's own, 127.66.0.0/24. Nobody else can connect to it, and the firewall counts all
the same: who is not let in by a rule is hung up on.
"""

from __future__ import annotations

import ipaddress
import select
import socket
import socketserver
import threading
import time

from .cloud import Cloud
from .networking import forwarded_ports

NETWORK = "127.66.0.0/24"
INTERVAL = 0.2
# Static NAT passes on every port; the double listens on these.
NAT_PORTS = (22, 5050, 5051, 8081)


def lets_in(cloud: Cloud, address: dict, public_port: int, private_port: int, network: dict, source: str) -> bool:
    """Whether a connection from `source` to a port of a public address gets to the machine's port."""
    if "vpcid" in address:
        rules = [row for row in cloud.rows["acl"] if row["aclid"] == network.get("aclid")]
        rules = [row for row in rules if (row["traffictype"], row["action"]) == ("Ingress", "Allow")]
        port = private_port
    else:
        rules = [row for row in cloud.rows["firewallrule"] if row["ipaddressid"] == address["id"]]
        port = public_port
    return any(
        rule["protocol"] in ("tcp", "all")
        and int(rule.get("startport", 1)) <= port <= int(rule.get("endport", 65535))
        and any(ipaddress.ip_address(source) in ipaddress.ip_network(cidr) for cidr in rule["cidrlist"].split(","))
        for rule in rules
    )


def ways(cloud: Cloud, nat_ports: tuple[int, ...] = NAT_PORTS) -> dict[tuple[str, int], tuple[dict, dict, dict, int]]:
    """Return what each public port leads to: address, machine, network and the machine's port."""
    found = {}
    for rule in cloud.rows["portforwardingrule"]:
        address, machine = (
            cloud.by_id("publicipaddress", rule["ipaddressid"]),
            cloud.by_id("machine", rule["virtualmachineid"]),
        )
        if address and machine:
            network = cloud.by_id("network", rule["networkid"])
            for private, public in enumerate(forwarded_ports(rule), start=int(rule["privateport"])):
                found[address["ipaddress"], public] = (address, machine, network, private)
    for address in cloud.rows["publicipaddress"]:
        machine = cloud.by_id("machine", address.get("virtualmachineid"))
        if address["isstaticnat"] and machine:
            network = cloud.by_id("network", machine["nic"][0]["networkid"])
            found.update({(address["ipaddress"], port): (address, machine, network, port) for port in nat_ports})
    return found


class Handler(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        cloud, way = self.server.cloud, self.server.server_address
        with cloud.lock:
            found = ways(cloud).get(way)
            if not found:
                return
            address, machine, network, port = found
            if not lets_in(cloud, address, way[1], port, network, self.client_address[0]):
                return
            target = (machine["nic"][0].get("ipaddress"), port)
        try:
            inside = socket.create_connection(target, timeout=10)
        except OSError:
            return
        with inside:
            inside.settimeout(None)
            pairs = {self.request: inside, inside: self.request}
            while True:
                for ready in select.select(list(pairs), [], [])[0]:
                    data = ready.recv(65536)
                    if not data:
                        return
                    pairs[ready].sendall(data)


class Listener(socketserver.ThreadingTCPServer):
    daemon_threads = True
    allow_reuse_address = True

    def __init__(self, way: tuple[str, int], cloud: Cloud) -> None:
        self.cloud = cloud
        super().__init__(way, Handler)
        threading.Thread(target=self.serve_forever, kwargs={"poll_interval": 0.1}, daemon=True).start()

    def handle_error(self, *_arguments: object) -> None:
        """One side hung up."""


class Gateway(threading.Thread):
    """Listens on what rules name, as they come and go."""

    def __init__(self, cloud: Cloud) -> None:
        super().__init__(daemon=True)
        self._cloud = cloud
        self._listeners: dict[tuple[str, int], Listener] = {}

    def run(self) -> None:
        while True:
            with self._cloud.lock:
                wanted = set(ways(self._cloud))
            for way in self._listeners.keys() - wanted:
                listener = self._listeners.pop(way)
                listener.shutdown()
                listener.server_close()
            for way in wanted - self._listeners.keys():
                self._listeners[way] = Listener(way, self._cloud)
            time.sleep(INTERVAL)
