# SPDX-License-Identifier: GPL-3.0-or-later
"""The dialect of older clients at /apibeta, whose every answer stays as embedded8 gave it.

apibeta.jsonl is an exchange with that release: calls with their answers, and how often time passed between them. Ids are
numbered and times are 0; an answer that is a text is compared as far as it goes.
"""

import json
import re
from pathlib import Path

from conftest import get

RECORDED = [json.loads(line) for line in Path(__file__).with_name("apibeta.jsonl").read_text().splitlines()]


def test_every_answer_is_that_of_the_release_before(server):
    server.scheduler.store.delete(*server.scheduler.store.tasks)
    server.scheduler.backup = lambda: "scheduler-backup-X"
    known = {}
    for step in RECORDED:
        if "turns" in step:
            server.turn(step["turns"])
            continue
        body = json.dumps(step["arguments"]).encode()
        url = f"{server.url}/apibeta/{step['call']}"
        status, text, _headers = get(url, body, {"Content-Type": "application/json"})
        text = re.sub(r"[0-9a-f]{8}-[0-9a-f-]{27}", lambda found: known.setdefault(found[0], f"ID{len(known)}"), text)
        text = re.sub(r"\b1[0-9]{12}\b", "0", text)
        answer = json.loads(text) if status == 200 else text[: len(step["answer"])]
        assert (status, answer) == (step["status"], step["answer"]), step["call"]


def test_every_call_is_recorded(aurora):
    assert {*aurora.api.CALLS} <= {step.get("call") for step in RECORDED}
