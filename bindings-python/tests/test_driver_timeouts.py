"""Every driver method accepts `timeout`, and stops at it."""

import inspect

import pytest
from driver_methods import BACK_ENDS, DOCUMENTS, create_driver, finish, list_calls

from palette_maas import Error, testbed
from palette_maas.pools import PoolDriver


@pytest.mark.asyncio
@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize("back_end", BACK_ENDS)
async def test_every_query_times_out_on_a_silent_server(back_end, is_async, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with testbed.start() as bed, testbed.environment(bed):
        driver = create_driver(back_end, bed, is_async)
        bed.inject_fault(method="*", path="*", kind="delay", ms=600_000)

        codes = {}
        for method, call in list_calls(back_end, driver).items():
            if call.func.__annotations__["return"].startswith("Operation["):
                continue
            with pytest.raises(Error) as caught:
                await finish(call(timeout=0.03))
            codes[method] = caught.value.code
    assert codes == dict.fromkeys(codes, "TIMEOUT")

    methods = inspect.getmembers(type(driver), inspect.isfunction)
    assert [
        name for name, method in methods if name[0] != "_" and "timeout" not in inspect.signature(method).parameters
    ] == []


@pytest.mark.parametrize("method", ["apply", "reconcile"])
def test_operation_times_out_between_polls(client, method):
    with pytest.raises(Error) as caught:
        getattr(PoolDriver(client), method)(DOCUMENTS["pools"], timeout=60).result()
    assert caught.value.code == "TIMEOUT"
