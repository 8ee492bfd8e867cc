# SPDX-License-Identifier: GPL-3.0-or-later
"""What the executor takes of a container. The client asks the same, so that a mistake shows before a task starts."""

from __future__ import annotations

import re

# A name as registries take it, with a tag or a digest.
PART = r"[A-Za-z0-9]+(?:[._-]+[A-Za-z0-9]+)*"
TAG, DIGEST = r":[\w][\w.-]{0,127}", r"@sha256:[0-9a-f]{64}"
NAME = re.compile(rf"{PART}(?::\d+)?(?:/{PART})*(?:{TAG}|{DIGEST})?", re.ASCII)
VARIABLE = re.compile(r"[A-Za-z_]\w*=", re.ASCII)
VOLUME = re.compile(r"/[^:]*:/[^:]*(:r[ow])?")


def wrong_name(text: str) -> str:
    """Return why this is no image, or nothing."""
    if NAME.fullmatch(text):
        return ""
    said = f"{text[:200]!r} is not a valid image name (example: shop/web:7)"
    if both := re.fullmatch(rf"(.*){TAG}({DIGEST})", text):
        return f"{said}: specify either a tag or a digest, for example {both[1]}{both[2]}"
    if re.match(r"https?://", text):
        return f"{said}: remove the {text.partition('//')[0]}// prefix"
    return f"{said}: remove the whitespace" if re.search(r"\s", text) else said


def wrong_path(path: str) -> str:
    """Return why no volume can be at this path, or nothing."""
    if path.startswith("/") and "\0" not in path and ".." not in path.split("/"):
        return ""
    return f"invalid volume path {path[:200]!r}: must be absolute and must not contain '..'"


def wrong_parameter(name: str, value: str) -> str:
    """Return why this parameter for Docker cannot be honoured without Docker, or nothing."""
    known = {"env": VARIABLE.match, "volume": VOLUME.fullmatch, "net": re.compile("host").fullmatch}
    known |= {"e": known["env"], "v": known["volume"], "network": known["net"]}
    name = name.lstrip("-")
    if name in known and known[name](value):
        return (
            next((wrong for path in value.split(":")[:2] if (wrong := wrong_path(path))), "") if name[0] == "v" else ""
        )
    return (
        f"unsupported parameter {name}={value[:100]} in container=Docker(…). Use env=NAME=VALUE, "
        "volume=/HOST/PATH:/PATH[:ro] or net=host"
    )
