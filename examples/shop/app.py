# SPDX-License-Identifier: GPL-3.0-or-later
"""A shop that counts its orders in Redis."""

from __future__ import annotations

import os
import socket
from pathlib import Path

from flask import Flask
from redis import Redis

VERSION = "1.0"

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
    return f"Shop {VERSION} on {socket.gethostname()}\n"


@app.get("/orders")
def count_orders() -> str:
    return f"Orders: {int(store.get('orders') or 0)}\n"


@app.post("/orders")
def add_order() -> str:
    return f"Order {store.incr('orders')} is accepted\n"
