# SPDX-License-Identifier: GPL-3.0-or-later
"""A shop that counts its orders in Redis."""

from __future__ import annotations

import hashlib
import os
import socket
from pathlib import Path

from flask import Flask, Response, abort, render_template
from redis import Redis

VERSION = "1.0"
STYLE = Path(__file__).with_name("static").joinpath("shop.css").read_bytes()
STYLE_DIGEST = hashlib.sha256(STYLE).hexdigest()[:12]

secrets = Path(os.environ["AURORA_SECRETS"])
store = Redis(
    host=(secrets / "redis_host").read_text(),
    password=(secrets / "redis_password").read_text(),
    socket_timeout=10,
)
app = Flask(__name__)


@app.get("/")
def show_front_page() -> str:
    """The health check requests this page. It needs no Redis, so a failure of Redis restarts no instance."""
    return render_template("front.html", version=VERSION, host=socket.gethostname(), style=STYLE_DIGEST) + "\n"


@app.get("/styles/<digest>.css")
def send_stylesheet(digest: str) -> Response:
    """During a release, the page may have come from another version. So the migration stores each stylesheet in Redis."""
    style = STYLE if digest == STYLE_DIGEST else store.hget("styles", digest)
    if style is None:
        abort(404)
    return Response(style, mimetype="text/css")


@app.get("/orders")
def count_orders() -> str:
    return f"Orders: {int(store['orders'])}\n"


@app.post("/orders")
def add_order() -> str:
    return f"Order {store.incr('orders')} is accepted\n"
