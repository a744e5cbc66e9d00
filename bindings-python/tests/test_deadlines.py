"""A timeout ends every operation and wait, whatever the server or a hook does."""

import asyncio
import logging
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from driver_methods import BACK_ENDS, DOCUMENTS, create_driver, finish, list_calls
from test_claims_calls import list_calls as list_api_calls

from palette_maas import Error, maas, palette, testbed
from palette_maas.driver import DocumentSet
from palette_maas.pools import AsyncPoolDriver, PoolDriver, PoolsDocument

# Half of the time after which a request would end by itself.
PATIENCE_S = 60


@pytest.fixture
def silent(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with testbed.start() as bed, testbed.environment(bed):
        bed.inject_fault(method="*", path="*", kind="delay", ms=600_000)
        yield bed


async def code_of(operation):
    with pytest.raises(Error) as caught:
        await asyncio.wait_for(finish(operation), PATIENCE_S)
    return caught.value.code


@pytest.mark.asyncio
@pytest.mark.parametrize("back_end", BACK_ENDS)
async def test_every_operation_ends_and_logs_one_warning(back_end, silent, caplog):
    driver = create_driver(back_end, silent, is_async=True)
    operations = {
        method: call(timeout=0.1)
        for method, call in list_calls(back_end, driver).items()
        if call.func.__annotations__["return"].startswith("Operation[")
    }
    documents = DocumentSet([PoolsDocument.from_dict(DOCUMENTS["pools"] | {"name": name}) for name in ("lab", "lab2")])
    operations["apply a set"] = driver.apply(documents, timeout=0.1)
    operations["delete a set"] = driver.delete(documents, timeout=0.1)

    codes = await asyncio.gather(*map(code_of, operations.values()))
    assert dict(zip(operations, codes, strict=True)) == dict.fromkeys(operations, "TIMEOUT")
    warnings = [record.getMessage() for record in caplog.records if record.levelno == logging.WARNING]
    assert len(warnings) == len(operations), warnings
    assert all("lab" in warning for warning in warnings)


def test_every_wait_ends(silent):
    clients = {"maas": maas.Client.from_env(), "palette": palette.Client.from_env()}
    waits = [call for call in list_api_calls() if call.function.__name__.startswith("wait")]
    assert len(waits) > 15
    with ThreadPoolExecutor(len(waits)) as threads:
        results = {call.name: threads.submit(call.run, clients, timeout=0.1) for call in waits}
        codes = {name: result.result(PATIENCE_S).code for name, result in results.items()}
    assert codes == dict.fromkeys(codes, "TIMEOUT")


def test_announced_step_is_not_sent_after_the_deadline():
    with testbed.start(healthy=True) as bed:
        operation = PoolDriver(maas.Client(bed.maas_url, bed.maas_api_key)).apply(DOCUMENTS["pools"], timeout=1)
        next(operation)
        time.sleep(1.1)
        with pytest.raises(Error, match="TIMEOUT"):
            operation.result()
        assert {request["method"] for request in bed.history()} <= {"GET"}


@pytest.mark.asyncio
async def test_hook_that_never_returns_does_not_outlast_the_deadline(bed, client):
    await asyncio.to_thread(PoolDriver(client).apply(DOCUMENTS["pools"]).result)

    async def is_ready(_machine):
        await asyncio.Event().wait()

    driver = AsyncPoolDriver(maas.AsyncClient(bed.maas_url, bed.maas_api_key), is_ready=is_ready)
    assert await code_of(driver.apply(DOCUMENTS["pools"], timeout=1)) == "TIMEOUT"
