"""While a simulator has replaced the environment, nothing that was built from the replaced variables can write."""

import os
import re
import subprocess
import sys
from contextlib import contextmanager
from pathlib import Path

import pytest
from driver_methods import BACK_ENDS, DOCUMENTS, TABLE, clear_history, create_driver, finish, list_calls

from palette_maas import Error, InvalidInputError, maas, palette, testbed
from palette_maas.pools import PoolDriver


@pytest.fixture
def production(tmp_path, monkeypatch):
    """The developer's real servers. Under the name `localhost`, the package does not recognize its simulator."""
    monkeypatch.chdir(tmp_path)
    with testbed.start(healthy=True, speed=5000) as bed:
        monkeypatch.setenv("MAAS_URL", bed.maas_url.replace("127.0.0.1", "localhost"))
        monkeypatch.setenv("MAAS_API_KEY", bed.maas_api_key)
        monkeypatch.setenv("PALETTE_URL", bed.palette_url.replace("127.0.0.1", "localhost"))
        monkeypatch.setenv("PALETTE_API_KEY", bed.palette_api_key)
        yield bed


@contextmanager
def simulator():
    with testbed.start() as bed, testbed.environment(bed):
        yield bed


@pytest.mark.asyncio
@pytest.mark.parametrize("kind", ["Client", "AsyncClient"])
@pytest.mark.parametrize("create", [lambda kind: kind(), lambda kind: kind.from_env()], ids=["constructor", "from_env"])
async def test_clients_read_but_do_not_write(production, kind, create):
    region, tenant = create(getattr(maas, kind)), create(getattr(palette, kind))
    machine = region.machine("static-deployed")
    writes = [
        machine.release,
        region.machines.allocate,
        lambda: region.call("POST", "zones/"),
        lambda: tenant.projects.create(name="new"),
        lambda: tenant.call("DELETE", "/v1/projects/new"),
    ]
    with simulator():
        for write in writes:
            with pytest.raises(InvalidInputError, match=r"(?s)refusing to write.*from_env"):
                await finish(write())
        assert {request["method"] for request in production.history()} <= {"GET"}
        assert (await finish(machine.get())).status == "Deployed"
        assert list(await finish(tenant.clusters.list())) == []
    assert (await finish(region.machines.allocate())).status == "Allocated"


@pytest.mark.asyncio
@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize("back_end", BACK_ENDS)
async def test_every_driver_method_reads_or_is_refused(production, back_end, is_async):
    calls = list_calls(back_end, create_driver(back_end, production, is_async))
    refused = set()
    with simulator():
        # Writes come first, because a request of a failed read can arrive after the history has been cleared.
        for method, call in sorted(calls.items(), key=lambda item: bool(re.match(TABLE["reads"], item[0]))):
            clear_history(production)
            try:
                await finish(call())
            except Error as error:
                if "refusing to write" in error.message and not production.history():
                    refused.add(method)
    assert refused == {method for method in calls if not re.match(TABLE["reads"], method)}
    assert production.leftovers() == []


def test_driver_that_a_test_builds_from_an_earlier_client_is_refused(production):
    client = maas.Client.from_env()
    with simulator(), pytest.raises(InvalidInputError, match="refusing to write"):
        PoolDriver(client).apply(DOCUMENTS["pools"]).result()
    assert production.history() == []


@pytest.mark.usefixtures("production")
def test_running_operations_explicit_urls_and_other_simulators_are_unaffected():
    explicit = maas.Client(os.environ["MAAS_URL"], os.environ["MAAS_API_KEY"])
    operation = PoolDriver.from_env(interval=0.05).apply(DOCUMENTS["pools"])
    next(operation)
    with simulator():
        outer = maas.Client.from_env()
        with simulator():
            operation.result()
            assert [client.machines.allocate().status for client in (explicit, outer)] == ["Allocated"] * 2


def test_setup_and_cleanup_of_other_fixtures_reach_the_simulator(production):
    Path("test_user.py").write_text("""
import os, pytest
from palette_maas import maas

@pytest.fixture(autouse=True)
def cleanup():
    maas.Client.from_env().machines.allocate()
    yield
    maas.Client.from_env().machine("static-deployed").release()

def test_user(testbed):
    assert len(testbed.leftovers()) == 1
""")
    Path("test_unrelated.py").write_text("""
import os, pytest

@pytest.fixture
def testbed():
    return os.environ["MAAS_URL"]

def test_unrelated(testbed):
    assert "localhost" in testbed
""")
    subprocess.run([sys.executable, "-m", "pytest", "--rootdir", "."], check=True)
    assert production.history() == []
