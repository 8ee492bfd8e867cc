#!/usr/bin/env python
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stands in for ssh, so that one simulated agent answers for many (tests/bench/_fleet.py). It never opens a network connection.

A simulated machine answers by itself. Any other machine is a copy: it gets the answer that the model gave to the same call of this run.
The directory ANSWERS has the model's answers, each machine's calls, and the processor seconds of this program.
"""

import os
import re
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(__file__), "../../layouts"))
import stand_in

MODULE = re.compile(rb"module_fqn='(?:[a-z_]+\.)*([a-z_]+)'")
# plays/tasks/hold_back.yml asks only the first agent, without options. No copy may get that answer for its own question.
WITHOUT_OPTIONS = re.compile(rb'"ANSIBLE_MODULE_ARGS": *\{"_ansible_')
FED = re.compile(r"python3\W*$|dd of=")  # the commands that read a module or a file
BLOCK = re.compile(r"(# BEGIN aurora\.cluster hosts.*?# END aurora)")  # which is the same on all machines
PATIENCE = 300  # seconds for the model to answer


def count_call(address: str, payload: bytes) -> str:
    """Note a call, and return the path of the model's answer to it."""
    found = MODULE.search(payload)
    module = found[1].decode() if found else "shell"
    if module == "machine_info" and WITHOUT_OPTIONS.search(payload):
        module = "first_agent"
    with open(f"{os.environ['ANSWERS']}/{address}", "a+", encoding="utf-8") as calls:
        calls.write(f"{module}\n")
        calls.seek(0)
        return f"{os.environ['ANSWERS']}/{module}.{calls.read().split().count(module)}"


def ask_machine(payload: bytes) -> str:
    """Return the exit status, a line break and the output. This replaces the standard input and output."""
    for stream in (0, 1):
        os.dup2(os.memfd_create("stream"), stream)
    os.pwrite(0, payload, 0)
    status = stand_in.ssh()
    return f"{status}\n{os.pread(1, os.fstat(1).st_size, 0).decode()}"


def copy_answer(path: str, address: str) -> str:
    deadline = time.monotonic() + PATIENCE
    while not os.path.exists(path):
        if time.monotonic() > deadline:
            sys.exit(f"The model did not get the call {os.path.basename(path)}")
        time.sleep(0.05)
    with open(path, encoding="utf-8") as kept:
        parts = BLOCK.split(kept.read())
    name = f"agent-{address.replace('.', '-')}"
    model_address = re.compile(re.escape(os.environ["MODEL_ADDRESS"]) + r"\b")
    parts[::2] = [model_address.sub(address, part).replace(os.environ["MODEL"], name) for part in parts[::2]]
    return re.sub(r'"time": [0-9.]+', f'"time": {time.time()}', "".join(parts))


def main() -> None:
    if "-O" in sys.argv or len(sys.argv) < 5:  # no command for a machine
        return
    address, command = sys.argv[-2:]
    # For a command without input Ansible leaves its end open.
    payload = sys.stdin.buffer.read() if FED.search(command) else b""
    path, output = count_call(address, payload), os.dup(1)
    is_simulated = os.path.exists(f"{os.environ['MACHINES']}/{address}")
    answer = ask_machine(payload) if is_simulated else copy_answer(path, address)
    if address == os.environ["MODEL_ADDRESS"]:
        with open(f"{path}.new", "w", encoding="utf-8") as kept:
            kept.write(answer)
        os.rename(kept.name, path)
    status, _newline, text = answer.partition("\n")
    with open(output, "w", encoding="utf-8") as stream:
        stream.write(text)
    with open(f"{os.environ['ANSWERS']}/seconds", "a", encoding="utf-8") as seconds:
        seconds.write(f"{time.process_time()}\n")
    os._exit(int(status))  # without the end of the interpreter, which nobody would count


if __name__ == "__main__":
    main()
