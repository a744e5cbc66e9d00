"""Indexes, slices, limits and filters of Palette's paginated lists."""

import json
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qs, urlsplit

import pytest

from palette_maas import palette

UID = "0123456789abcdef01234567"


@pytest.fixture
def server():
    """A client of a Palette whose lists have 120 items, and the queries that it has sent."""
    queries = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            query = parse_qs(urlsplit(self.path).query)
            queries.append(query)
            start = int(query.get("continue", ["0"])[0])
            items = [{"metadata": {"name": str(number)}, "status": {"state": "Running"}} for number in range(120)]
            following = str(start + 50) if start + 50 < 120 else ""
            body = json.dumps({"items": items[start : start + 50], "listmeta": {"continue": following}}).encode()
            self.send_response(200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_):
            pass

    with HTTPServer(("127.0.0.1", 0), Handler) as listener:
        threading.Thread(target=listener.serve_forever, args=(0.01,), daemon=True).start()
        yield palette.Client(f"http://127.0.0.1:{listener.server_port}", "k" * 20), queries
        listener.shutdown()


@pytest.mark.parametrize(
    ("position", "pages"),
    [
        *[(0, 1), (49, 1), (50, 2), (-1, 3)],
        *[(slice(3), 1), (slice(40, 60, 5), 2), (slice(-2, None), 3), (slice(5, 1, -1), 3), (slice(0), 0)],
    ],
)
def test_index_fetches_only_the_pages_that_it_needs(server, position, pages):
    client, queries = server
    found = client.cluster(UID).events()[position]
    names = [event.name for event in found] if isinstance(position, slice) else found.name
    assert names == [str(number) for number in range(120)][position]
    assert len(queries) == pages


def test_index_beyond_the_end_raises(server):
    with pytest.raises(IndexError):
        server[0].cluster(UID).events()[120]


def test_limit_returns_the_newest_events(server):
    client, queries = server
    assert len(list(client.cluster(UID).events(limit=60))) == 60
    assert [query["orderBy"] for query in queries] == [["metadata.creationTimestamp=-1"]] * 2


@pytest.mark.filterwarnings("error")
def test_filter_with_an_unknown_state_suggests_the_known_one(server):
    client, _ = server
    assert client.gateways.list(state="running")
    with pytest.warns(UserWarning, match="did you mean `Running`"):
        assert not client.gateways.list(state="Runing")
