"""Clients and drivers work in a forked child, and the parent is undisturbed."""

import asyncio
import multiprocessing
import re
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from driver_methods import DOCUMENTS, finish

from palette_maas import Error, maas, palette, testbed
from palette_maas.driver import AsyncDriver, Driver
from palette_maas.pools import AsyncPoolDriver, PoolDriver

pytestmark = [
    pytest.mark.skipif("fork" not in multiprocessing.get_all_start_methods(), reason="this system cannot fork"),
    pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning"),
]
READS = {
    **dict.fromkeys([maas.Client, maas.AsyncClient], lambda client: client.zones.list()),
    **dict.fromkeys([palette.Client, palette.AsyncClient], lambda client: client.gateways.list()),
    **dict.fromkeys([Driver, AsyncDriver], lambda driver: driver.preview(DOCUMENTS["cluster"])),
    **dict.fromkeys([PoolDriver, AsyncPoolDriver], lambda driver: driver.preview(DOCUMENTS["pools"])),
}


def run_in_child(work):
    context = multiprocessing.get_context("fork")
    results = context.SimpleQueue()
    child = context.Process(target=lambda: results.put(work()))
    child.start()
    child.join(timeout=120)
    child.kill()
    assert child.exitcode == 0
    return results.get()


@pytest.mark.parametrize("is_used_first", [False, True])
@pytest.mark.parametrize("kind", READS, ids=str)
def test_every_client_and_driver_works_in_a_child_and_a_grandchild(bed, kind, is_used_first):
    with testbed.environment(bed):
        inherited = kind.from_env()

    async def read():
        return len(list(await finish(READS[kind](inherited))))

    def count():
        return asyncio.run(read())

    if is_used_first:
        count()
    assert run_in_child(lambda: [count(), run_in_child(count), count()]) == [count()] * 3


def test_child_shares_virtual_time(bed, client):
    started = bed.clock.now()
    driver = PoolDriver(client)
    run_in_child(lambda: bool(driver.apply(DOCUMENTS["pools"]).result()))

    assert (bed.clock.now() - started).total_seconds() > 120
    assert not driver.preview(DOCUMENTS["pools"]).has_changes


def test_closing_in_the_child_does_not_disturb_the_parent(bed, client):
    client.zones.list()
    run_in_child(lambda: (client.close(), bed.stop()))
    assert len(client.zones.list()) == 3


def test_request_in_flight_does_not_block_the_child(bed):
    client = maas.Client(bed.maas_url, bed.maas_api_key, max_in_flight=1)
    bed.inject_fault(method="*", path="*/zones/", kind="delay", ms=1500, count=1)
    with ThreadPoolExecutor() as threads:
        pending = threads.submit(client.zones.list)
        time.sleep(0.3)
        assert run_in_child(lambda: client.whoami().username) == "admin"
        assert len(pending.result()) == 3


def test_operation_continues_only_in_the_parent(client):
    driver = PoolDriver(client)
    operation = driver.apply(DOCUMENTS["pools"])
    next(operation)

    def wait():
        with pytest.raises(Error) as caught:
            operation.result()
        return caught.value.message

    assert "fork" in run_in_child(wait)
    operation.result()
    assert not driver.preview(DOCUMENTS["pools"]).has_changes


def test_child_that_leaves_a_borrow_block_releases_nothing(client):
    loan = client.machines.borrow(1)
    with loan as (machine,):
        run_in_child(lambda: loan.__exit__(None, None, None))
        assert client.machine(machine).get().status == machine.status


def test_children_use_their_own_connections_and_nonces():
    nonces, connections = [], set()

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_GET(self):
            nonces.append(re.search(r'oauth_nonce="([^"]+)"', self.headers["authorization"])[1])
            connections.add(self)
            self.wfile.write(b"HTTP/1.1 200 OK\r\ncontent-type: application/json\r\ncontent-length: 2\r\n\r\n[]")

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        with maas.Client(f"http://127.0.0.1:{server.server_port}/MAAS", "a:b:c") as client:
            for _ in range(4):
                client.zones.list()
                run_in_child(lambda: len(client.zones.list()))
        server.shutdown()
    assert len(set(nonces)) == len(nonces) == 8
    assert len(connections) >= 5
