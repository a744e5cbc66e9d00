"""Progress lines, and operations as asyncio tasks."""

import asyncio

import pytest

from palette_maas.pools import AsyncPoolDriver, PoolDriver, PoolsDocument

DOCUMENT = {"name": "lab", "pools": [{"name": "web", "size": 1, "image": "ubuntu/jammy"}]}


def test_progress_shows_each_state_once_and_leaves_the_events_alone(client, capsys):
    driver = PoolDriver(client)
    events = list(driver.apply(DOCUMENT).show_progress())
    lines = capsys.readouterr().err.splitlines()
    assert [line.split(": ")[-1] for line in lines[1:]] == ["deploying", "ready"]
    assert len(events) > len(lines)
    assert not any("progress_line" in event for event in events)
    driver.delete("lab").show_progress(lines.append).result()
    assert lines[-1].endswith("removed")
    assert capsys.readouterr().err == ""


def test_operation_runs_as_a_task_and_stops_when_the_task_is_cancelled(client):
    async def main():
        driver = AsyncPoolDriver(client)
        assert (await asyncio.create_task(driver.apply(DOCUMENT))).name == "lab"
        for has_started in (False, True):
            started = asyncio.Event()
            watch = driver.reconcile(DOCUMENT).show_progress(lambda _, started=started: started.set())
            task = asyncio.create_task(watch)
            if has_started:
                await started.wait()
            task.cancel()
            with pytest.raises(asyncio.CancelledError):
                await task
            assert "finished" in repr(watch)

    asyncio.run(main())


def test_several_tasks_can_wait_for_one_operation(client):
    async def main():
        operation = AsyncPoolDriver(client).apply(DOCUMENT)
        first, second = await asyncio.gather(asyncio.ensure_future(operation), asyncio.shield(operation))
        assert first.name == "lab"
        assert first is second is await asyncio.wait_for(operation, 60)

    asyncio.run(main())


def test_document_converts_to_plain_dicts():
    fields = PoolsDocument.from_dict(DOCUMENT).to_dict()
    assert fields == DOCUMENT
    assert type(fields["pools"][0]) is dict
