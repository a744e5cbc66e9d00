"""An operation's events reach each reader and the log, even while another task waits for the result."""

import asyncio
import logging
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest
from driver_methods import DOCUMENTS

from palette_maas import Error, testbed
from palette_maas.pools import AsyncPoolDriver, PoolDriver

POOLS = DOCUMENTS["pools"]
# The user data has no header, which causes a warning.
SUSPICIOUS = POOLS | {"pools": [POOLS["pools"][0] | {"user_data": "packages:\n- nginx\n"}]}


@pytest.fixture(autouse=True)
def environment(bed):
    with testbed.environment(bed):
        yield


@pytest.fixture(scope="module")
def expected():
    """The kinds of the events that a sole reader gets."""
    with testbed.start(virtual_time=True, healthy=True) as bed, testbed.environment(bed):
        return [event.kind for event in PoolDriver.from_env().apply(POOLS)]


async def read(operation):
    return [event.kind async for event in operation]


@pytest.mark.asyncio
async def test_readers_beside_a_task_get_every_event(expected):
    operation = AsyncPoolDriver.from_env().apply(POOLS)
    _, first, second = await asyncio.gather(asyncio.create_task(operation), read(operation), read(operation))
    assert first == second == await read(operation) == expected != []


def test_reader_beside_a_thread_gets_every_event(expected):
    operation = PoolDriver.from_env().apply(POOLS)
    with ThreadPoolExecutor() as threads:
        result = threads.submit(operation.result)
        assert [event.kind for event in operation] == expected
        assert result.result() == operation.result()


@pytest.mark.asyncio
async def test_cancelled_reader_does_not_stop_the_task():
    driver = AsyncPoolDriver.from_env()
    operation = driver.apply(POOLS)
    task = asyncio.create_task(operation)
    reader = asyncio.create_task(read(operation))
    await anext(operation)
    reader.cancel()

    await task
    assert not (await driver.preview(POOLS)).has_changes


@pytest.mark.asyncio
async def test_reader_and_task_both_get_the_failure(bed):
    bed.inject_fault(method="*", path="*", kind="status", status=401)
    operation = AsyncPoolDriver.from_env().apply(POOLS)
    outcomes = await asyncio.gather(asyncio.create_task(operation), read(operation), return_exceptions=True)
    assert [isinstance(outcome, Error) for outcome in outcomes] == [True, True]


@pytest.mark.asyncio
async def test_progress_writer_that_needs_awaiting_is_refused():
    operation = AsyncPoolDriver.from_env().apply(POOLS)
    with pytest.raises(Error, match="put_nowait"):
        operation.show_progress(asyncio.Queue().put)
    await operation


def test_with_block_that_starts_nothing_warns(bed):
    with pytest.warns(RuntimeWarning, match="never started") as warned, PoolDriver.from_env().apply(POOLS):
        pass
    assert [warning.filename for warning in warned] == [__file__]
    assert bed.history() == []


def test_steps_warnings_and_decisions_are_logged_at_their_levels(caplog):
    with caplog.at_level(logging.DEBUG, "palette_maas.driver"):
        PoolDriver.from_env().apply(SUSPICIOUS).result()

    for text, level in [
        ("cloud-init", "WARNING"),
        ("reading machines", "INFO"),
        ("operation ended", "INFO"),
        ("tick", "DEBUG"),
    ]:
        assert {record.levelname for record in caplog.records if text in record.getMessage()} == {level}, text


def test_program_without_logging_prints_no_warning():
    events = f"pools.PoolDriver.from_env().apply({SUSPICIOUS})"
    program = f"import logging; from palette_maas import pools; assert 'warning' in [event.kind for event in {events}]"
    process = subprocess.run(
        [sys.executable, "-Wignore::UserWarning", "-c", program], capture_output=True, text=True, check=False
    )
    assert (process.returncode, process.stdout, process.stderr) == (0, "", "")
