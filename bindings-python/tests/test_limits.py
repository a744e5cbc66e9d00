"""Oversized and endless input fails with an error that names the limit, and the process survives."""

import gzip
import itertools
import json
import os
import subprocess
import sys
import threading
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

import palette_maas
from palette_maas import maas, palette, testbed
from palette_maas.driver import ClusterDocument

UNIX = pytest.mark.skipif(os.name != "posix", reason="needs /dev/zero and yes")


@contextmanager
def server(respond, status=200):
    """Serves the bytes of `respond(path)` with gzip on loopback, and yields the URL."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            self.rfile.read(int(self.headers.get("content-length") or 0))
            body = gzip.compress(respond(self.path), 1)
            self.send_response(status)
            self.send_header("content-encoding", "gzip")
            self.send_header("content-length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        do_POST = do_GET

        def log_message(self, *_):
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as listening:
        threading.Thread(target=listening.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield f"http://127.0.0.1:{listening.server_port}"
        finally:
            listening.shutdown()


def error_of(call):
    with pytest.raises(palette_maas.Error) as raised:
        call()
    return raised.value


def pages(tokens, key="listmeta"):
    return lambda _: json.dumps({"items": [], key: {"continue": str(next(tokens))}}).encode()


def cli(*arguments, **variables):
    command = [sys.executable, "-m", "palette_maas", *arguments]
    return subprocess.run(command, env=os.environ | variables, capture_output=True, text=True, timeout=60)


def test_list_with_too_many_elements_fails():
    zones = b"[" + b'{"id":1},' * 200_000 + b'{"id":1}]'
    with server(lambda _: zones) as url:
        error = error_of(maas.Client(url + "/MAAS", "a:b:c").zones.list)
    assert error.code == "TOO_LARGE"
    assert "200000 elements" in error.message


def test_small_response_with_too_many_objects_fails():
    machine = b'{"system_id":"abcdef","interface_set":[' + b"{}," * 500_000 + b"{}]}"
    with server(lambda _: machine) as url:
        error = error_of(maas.Client(url + "/MAAS", "a:b:c").machine("abcdef").get)
    assert error.code == "TOO_LARGE"
    assert "500000 JSON objects" in error.message


def test_oversized_error_response_keeps_its_status():
    with server(lambda _: b"x" * (2 << 20), status=403) as url:
        error = error_of(maas.Client(url + "/MAAS", "a:b:c").zones.list)
    assert error.status == 403
    assert len(str(error)) < 1000


def test_server_text_cannot_add_a_line_to_an_error():
    body = json.dumps({"code": "Bad", "message": "no\npalette-maas: done\x1b[2K"}).encode()
    with server(lambda _: body, status=400) as url:
        error = error_of(lambda: list(palette.Client(url, "k" * 20).clusters.list()))
    assert "palette-maas: done" in str(error)
    assert str(error).isprintable()


def test_endless_empty_pages_fail_in_the_library_and_the_cli():
    uid = "a" * 24
    with server(pages(itertools.count())) as url:
        error = error_of(lambda: list(palette.Client(url, "k" * 20).cluster(uid).events()))
        listed = cli("palette", "cluster", "events", uid, PALETTE_URL=url, PALETTE_API_KEY="k" * 20, PALETTE_PROJECT="")
    assert error.code == "TOO_LARGE"
    assert "100 empty pages" in error.message
    assert listed.returncode == 1
    assert "100 empty pages" in listed.stderr


def test_cycle_of_pages_fails():
    with server(pages(itertools.cycle("abc"))) as url:
        error = error_of(lambda: list(palette.Client(url, "k" * 20).clusters.list()))
    assert error.code == "SERVER_ERROR"


def status_through_kubernetes(folder, url, user):
    kubeconfig = {
        "current-context": "lab",
        "contexts": [{"name": "lab", "context": {"cluster": "lab", "user": "lab"}}],
        "clusters": [{"name": "lab", "cluster": {"server": url}}],
        "users": [{"name": "lab", "user": user}],
    }
    (folder / "kubeconfig").write_text(json.dumps(kubeconfig))
    with testbed.start() as servers, testbed.environment(servers):
        return cli("status", "edge", "--backend", "cluster-api", KUBECONFIG=str(folder / "kubeconfig"))


def test_endless_empty_pages_from_kubernetes_fail(tmp_path):
    kinds = ["clusters", "kubeadmcontrolplanes", "kubeadmconfigtemplates", "maasclusters"]
    found = {"metadata": {"name": "edge"}, "resources": [{"name": kind} for kind in kinds]}
    page = pages(itertools.count(), key="metadata")
    with server(lambda path: page(path) if "limit=" in path else json.dumps(found).encode()) as url:
        status = status_through_kubernetes(tmp_path, url, {"token": "a-token"})
    assert "100 empty pages" in status.stderr


@UNIX
def test_endless_output_of_a_credential_plugin_fails(tmp_path):
    plugin = {"apiVersion": "client.authentication.k8s.io/v1", "command": "yes"}
    with server(lambda _: b"{}") as url:
        status = status_through_kubernetes(tmp_path, url, {"exec": plugin})
    assert "limit of 1 MiB" in status.stderr


@UNIX
def test_endless_document_fails():
    assert "limit of 32 MiB" in error_of(lambda: ClusterDocument.read("/dev/zero")).message


def test_client_accepts_the_secret_that_log_in_returns():
    with testbed.start() as servers:
        key = maas.Client(servers.maas_url).log_in("admin", "admin")
        assert maas.Client(servers.maas_url, key).whoami().username == "admin"
