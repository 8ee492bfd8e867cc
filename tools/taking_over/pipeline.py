# SPDX-License-Identifier: GPL-3.0-or-later
"""A `consumer | loader` that runs through the upgrade, and then gets the new executor as docs/porting.md says."""

from __future__ import annotations

from taking_over.commands import Failed, run_on, wait_until_right
from taking_over.feature import SINCE_1_0, Feature
from taking_over.inventory import TOOLS

KEY, DIRECTORY = "example/www-data/prod/queue", "/srv/queue"
# The consumer acknowledges each message that it has printed. At SIGTERM, it finishes the 100 messages that it has fetched.
JOB = f'''
script = """cd {DIRECTORY}
number=$(wc -l <acked)
send() {{ number=$((number + 1)); echo $number && echo $number >>acked; }}
consume() {{
  trap 'stop=1' TERM
  until [ $stop ]; do if [ -e paused ]; then touch idle; else send; fi; sleep 0.5; done
  [ -e paused ] || for _ in $(seq 100); do send; done
}}
consume | while read message; do echo $message >>stored; sleep 0.02; done
"""
task = Task(processes=[Process(name="queue", cmdline=script)], resources=Resources(cpu=0.1, ram=32 * MB, disk=32 * MB))
jobs = [Service(cluster="example", role="www-data", environment="prod", name="queue", task=task, constraints={{"host": "{TOOLS}"}})]
'''


def read_messages(file: str) -> list[str]:
    return run_on(TOOLS, f"cat {DIRECTORY}/{file}").split()


def wait_for_messages() -> None:
    before = len(read_messages("stored"))
    wait_until_right(lambda: "" if len(read_messages("stored")) > before else f"{KEY} stores no more messages")


def compare_messages() -> str:
    acked, stored = read_messages("acked"), read_messages("stored")
    return "" if acked == stored else f"{KEY} has acknowledged {len(acked)} messages, and stored {len(stored)}"


class Pipeline(Feature):
    title, since = "a pipeline", SINCE_1_0
    also_open = False  # its only agent cannot be drained without a pause

    def switch_on(self) -> None:
        run_on(TOOLS, f"mkdir {DIRECTORY} && cd {DIRECTORY} && touch acked stored && chown --recursive www-data .")
        run_on(TOOLS, f"cat >{DIRECTORY}.aurora && aurora job create {KEY} {DIRECTORY}.aurora", given=JOB)
        wait_for_messages()

    def check(self) -> None:
        wait_for_messages()
        # The stop of the earlier executor can discard data, so the source pauses.
        run_on(TOOLS, f"touch {DIRECTORY}/paused")
        wait_until_right(lambda: "" if "idle" in run_on(TOOLS, f"ls {DIRECTORY}") else f"{KEY} does not pause")
        wait_until_right(compare_messages)
        run_on(TOOLS, f"aurora job restart --watch-secs=5 {KEY} && rm {DIRECTORY}/paused {DIRECTORY}/idle")
        wait_for_messages()
        # The new executor needs no pause.
        before = len(read_messages("acked"))
        run_on(TOOLS, f"aurora job killall --no-batching {KEY}")
        if problem := compare_messages():
            raise Failed(problem)
        if len(read_messages("acked")) < before + 100:
            raise Failed(f"the consumer of {KEY} could not deliver its last messages")
