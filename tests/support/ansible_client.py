#!/usr/bin/env python
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks ansible_server.py for a run. As a program, this file stands in for ansible-playbook: run_ansible.py links it beside the server's socket."""

from __future__ import annotations

import json
import os
import socket
import sys


def ask(directory: str, files: list[int], **wanted: object) -> int:
    """Return the exit status of a run that has `files` as its standard input, output and error."""
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(f"{directory}/socket")
        socket.send_fds(connection, [b"\n"], files)
        connection.sendall(json.dumps(wanted).encode() + b"\n")
        return int(connection.recv(16))


if __name__ == "__main__":
    run = {"command": sys.argv, "cwd": os.getcwd(), "env": dict(os.environ)}
    sys.exit(ask(os.path.dirname(sys.argv[0]), [0, 1, 2], timeout=int(os.getenv("RUN_ANSIBLE_TIMEOUT", "0")), **run))
