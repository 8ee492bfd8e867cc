#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""screenshot.py SECRETS ADDRESS FILE: log in to a page of a cluster as operator, and save a picture of it."""

from __future__ import annotations

import base64
import hashlib
import shutil
import sys
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from playwright.sync_api import sync_playwright


def hash_key(certificate: Path) -> str:
    key = x509.load_pem_x509_certificate(certificate.read_bytes()).public_key()
    digest = hashlib.sha256(key.public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)).digest()
    return base64.b64encode(digest).decode()


def take_picture(secrets: Path, address: str, file: str) -> None:
    password = (secrets / "operator").read_text(encoding="utf-8").strip()
    # Chromium has no option for an authority, but accepts a list of keys.
    trusted = "--ignore-certificate-errors-spki-list=" + ",".join(map(hash_key, secrets.glob("*.crt")))
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=shutil.which("chromium"), args=[trusted])
        page = browser.new_page(
            viewport={"width": 1220, "height": 620}, http_credentials={"username": "operator", "password": password}
        )
        answer = page.goto(address, wait_until="networkidle")
        if answer and not answer.ok:
            sys.exit(f"{address} answers with the status {answer.status}")
        page.wait_for_timeout(8000)  # some pages ask for their data later
        page.screenshot(path=file)


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    take_picture(Path(sys.argv[1]), sys.argv[2], sys.argv[3])
