# SPDX-License-Identifier: GPL-3.0-or-later
"""Images that a job file names by tag, of which a registry tells the digest. The registry is a double."""

import json
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
import test_job_files
from test_job_files import job

job_file = test_job_files.job_file
JOB = job("container=Docker(image='{{docker.image[library/nginx][1.25]}}')")


class Registry(BaseHTTPRequestHandler):
    """Knows one image, which it shows to who has asked for a token."""

    def do_GET(self):
        self.server.asked.append(self.path)
        self.finish_with(200, json.dumps({self.server.token: "pass"}).encode())

    def do_HEAD(self):
        if self.headers.get("Authorization") != "Bearer pass":
            where = f'realm="http://127.0.0.1:{self.server.server_port}/token",service="images",scope="pull"'
            self.finish_with(401, **{"WWW-Authenticate": f"Bearer {where}"})
        elif self.path == "/v2/library/nginx/manifests/1.25":
            self.finish_with(200, **{"Docker-Content-Digest": "sha256:abc"})
        else:
            self.finish_with(404)

    def finish_with(self, status, body=b"", **headers):
        self.send_response(status)
        for name, value in {**headers, "Content-Length": len(body)}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    log_message = print


@pytest.fixture
def registry(aurora, monkeypatch, tmp_path):
    server = HTTPServer(("127.0.0.1", 0), Registry)
    server.asked, server.token = [], "token"
    threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
    entry = {"name": "example", "docker_registry": f"http://127.0.0.1:{server.server_port}"}
    (tmp_path / "clusters.json").write_text(json.dumps([entry]))
    monkeypatch.setenv("AURORA_CONFIG_ROOT", str(tmp_path))
    monkeypatch.setenv("HOME", str(tmp_path))
    yield server
    server.shutdown()
    server.server_close()


def image_of(made):
    return made["taskConfig"]["container"]["docker"]["image"]


@pytest.mark.parametrize("name", ["token", "access_token"])  # the specification has both
def test_tag_becomes_the_digest_that_the_registry_tells(job_file, registry, name):
    registry.token = name
    assert image_of(job_file(JOB)) == f"127.0.0.1:{registry.server_port}/library/nginx@sha256:abc"
    assert registry.asked == ["/token?service=images&scope=pull"]


def test_image_that_is_bound_by_hand_needs_no_registry(job_file, registry):
    assert image_of(job_file(JOB, bindings=[("docker.image[library/nginx][1.25]", "nginx:1")])) == "nginx:1"
    assert registry.asked == []


def test_image_that_the_registry_does_not_have_is_told(job_file, registry):
    with pytest.raises(
        job_file.error, match=r"failed to get the digest of library/nginx:2 from \S+: .*404.*bind docker\.image.*--bind"
    ):
        job_file(JOB.replace("1.25", "2"))
