# SPDX-License-Identifier: GPL-3.0-or-later
"""Pieces of a log between the observer's handler and the client: as plain bytes, and as the JSON of older observers."""

import functools
import json
import os
import random
import threading
from types import SimpleNamespace

import pytest
from aurora.client.commands import logs, terminal
from aurora.client.exit_codes import Exit
from aurora.common import log_files, web
from aurora.observer.observer import Observer

TASK = {"assignedTask": {"taskId": "t", "instanceId": 0, "slaveHost": "127.0.0.1"}, "status": "RUNNING"}


@pytest.fixture
def agent(tmp_path, monkeypatch):
    """read() returns the output of one process, and the error that has cut it short, if any."""
    made = SimpleNamespace(log=tmp_path / "sandbox/.logs/web/0/stdout", is_old=False, sizes=[], meanwhile=lambda: False)
    made.log.parent.mkdir(parents=True)

    class Handler(Observer):
        def find(self, _parts):
            return tmp_path, {}

        def get_j(self, _parts):
            self.send_json({"t": {"web": {"state": "RUNNING", "process_run": 0}}})

        def asked(self):
            return {name: value for name, value in super().asked().items() if not (made.is_old and name == "raw")}

        def send(self, status, body, *kind, **headers):
            if len(body) > 1000:
                made.sizes.append(len(body))
                if made.meanwhile():  # the connection breaks within the body
                    write, self.close_connection = self.wfile.write, True
                    self.wfile.write = lambda data: write(data[:1000])
            super().send(status, body, *kind, **headers)

    def read(several=False):
        command, options = SimpleNamespace(cluster="example"), SimpleNamespace(process=None)
        job = SimpleNamespace(command=command, options=options, scheduler="", stream="stdout", several=several)
        job.note = lambda _instance, text: pytest.fail(text)
        items = [*logs.Reader(job, TASK, None).read_once()]
        error = items.pop() if isinstance(items[-1], Exit) else None
        return "".join(items), error

    with web.Server(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=functools.partial(server.serve_forever, 0.01), daemon=True).start()
        (tmp_path / "clusters.json").write_text(json.dumps([{"name": "example", "observer_port": server.server_port}]))
        for name in ("AURORA_CONFIG_ROOT", "HOME"):
            monkeypatch.setenv(name, str(tmp_path))
        made.read = read
        yield made
        server.shutdown()


def number_lines(first, count):
    return "".join(f"{number:097}é\n" for number in range(first, first + count))


@pytest.mark.parametrize("is_old", [False, True])
def test_letters_and_other_bytes_are_the_same_at_each_border(agent, is_old):
    data = ("€" * 20).encode() + b"\xff \xe2\x82 \xf0\x9f\x98\x80\n"
    agent.is_old = is_old
    agent.log.write_bytes(data * 25_000 + b"\xc3")
    text, error = agent.read()
    assert (text == agent.log.read_text(errors="replace") + "\n", error) == (True, None)


def test_pieces_are_large_unless_many_readers_hold_one(agent):
    agent.log.write_text(number_lines(0, 40_000))
    agent.read()
    assert (len(agent.sizes), max(agent.sizes)) == (5, log_files.LARGE_PIECE)
    agent.sizes.clear()
    agent.read(several=True)
    assert max(agent.sizes) == log_files.PIECE


def test_the_log_may_rotate_between_two_pieces(agent):
    def rotate():
        if len(agent.sizes) == 2:
            os.rename(agent.log, f"{agent.log}.1")
            agent.log.write_text(number_lines(30_000, 10_000))

    agent.log.write_text(number_lines(0, 30_000))
    agent.meanwhile = rotate
    text, error = agent.read()
    assert (text == number_lines(0, 40_000), error) == (True, None)


def test_a_piece_that_is_cut_is_fetched_again_or_is_an_error(agent):
    agent.log.write_text(whole := number_lines(0, 30_000))
    agent.meanwhile = lambda: len(agent.sizes) == 2
    text, error = agent.read()
    assert (text == whole, error) == (True, None)
    agent.sizes.clear()
    agent.meanwhile = lambda: len(agent.sizes) >= 2
    text, error = agent.read()
    assert (whole.startswith(text[:-1]), "is not responding: IncompleteRead" in str(error)) == (True, True)


def test_the_quick_search_finds_each_control_character():
    chance = random.Random(0)
    for code in [*range(0x2100), *range(0xD700, 0xE100), 0x1F600]:
        text = f"{chance.choice(['a', 'é', '€'])}{chr(code)}z"
        assert terminal.has_control(text) == bool(terminal.CONTROL.search(text)), code
