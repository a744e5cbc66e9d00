"""`borrow` releases its machines, however its block ends."""

import asyncio

import pytest

from palette_maas import errors, maas

CANDIDATES = {"hostname": ["node01", "node02"]}


def allocated(client):
    return [it.hostname for it in client.machines.list(**CANDIDATES) if it.status not in ("Ready", "Releasing")]


def test_machines_are_released_after_the_block(client):
    with client.machines.borrow(2, machines=CANDIDATES, concurrency=1) as machines:
        assert [it.status for it in machines] == ["Deployed", "Deployed"]
    assert allocated(client) == []


def test_machines_are_released_if_the_block_closes_the_client(bed, client):
    closed = maas.Client(bed.maas_url, bed.maas_api_key, clock=bed.clock)
    with closed.machines.borrow(2, machines=CANDIDATES):
        closed.close()
    assert allocated(client) == []


def test_interrupted_deployment_is_released(client):
    def interrupt(_):
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt), client.machines.borrow(2, machines=CANDIDATES, on_progress=interrupt):
        pytest.fail("the block ran")
    assert allocated(client) == []


def test_failed_release_does_not_hide_the_error_of_the_block(client):
    def work():
        with client.machines.borrow(2, machines=CANDIDATES):
            client.machine("node01").lock()
            raise LookupError

    with pytest.warns(RuntimeWarning, match="cannot release"), pytest.raises(LookupError):
        work()
    assert allocated(client) == ["node01"]
    client.machine("node01").unlock()
    client.machine("node01").release()


def test_unset_filter_does_not_match_every_machine(client):
    with pytest.raises(errors.InvalidInputError), client.machines.borrow(1, machines={"tags": None}):
        pytest.fail("the block ran")


@pytest.mark.filterwarnings("error")
def test_repeatedly_cancelled_task_ends_after_the_release(bed, client):
    async def work(started):
        async with (
            maas.AsyncClient(bed.maas_url, bed.maas_api_key, clock=bed.clock) as awaited,
            awaited.machines.borrow(2, machines=CANDIDATES, on_progress=lambda _: started.set()),
        ):
            await asyncio.Event().wait()

    async def cancel():
        started = asyncio.Event()
        task = asyncio.create_task(work(started))
        await asyncio.wait_for(started.wait(), 60)
        while task.cancel():
            await asyncio.sleep(0.001)
        assert task.cancelled()

    asyncio.run(cancel())
    assert allocated(client) == []
