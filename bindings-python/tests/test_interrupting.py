"""Ending what takes long: Ctrl-C, cancelling, closing, forks, threads."""

from __future__ import annotations

import asyncio
import gc
import os
import shlex
import signal
import subprocess
import sys
import textwrap
import threading
import time
import warnings
from collections.abc import Callable
from typing import Any

import pytest

import palette_maas
from palette_maas import maas, palette, testbed


def slow(bed: testbed.Testbed) -> None:
    bed.inject_fault(method="GET", path="*/zones/", kind="delay", ms=60_000)


async def until_received(bed: testbed.Testbed, name: str) -> None:
    while not any(name in request["body"] for request in bed.history()):
        await asyncio.sleep(0.01)


def test_ctrl_c_ends_a_blocking_call_before_its_response(
    bed: testbed.Testbed, client: maas.Client, request: pytest.FixtureRequest
) -> None:
    # A shell starts what runs in the background with SIGINT ignored, and Python leaves it so.
    before = signal.signal(signal.SIGINT, signal.default_int_handler)
    request.addfinalizer(lambda: signal.signal(signal.SIGINT, before))
    slow(bed)
    threading.Timer(0.3, lambda: os.kill(os.getpid(), signal.SIGINT)).start()
    began = time.monotonic()
    with pytest.raises(KeyboardInterrupt):
        client.zones.list()
    assert 0.2 < time.monotonic() - began < 20
    bed.clear_faults()
    assert len(client.zones.list()) == 3


def test_ctrl_c_ends_a_wait_of_a_program() -> None:
    program = """
        import signal, sys
        signal.signal(signal.SIGINT, signal.default_int_handler)
        from palette_maas import maas, testbed
        with testbed.start() as bed, maas.Client(bed.maas_url, bed.maas_api_key) as client:
            machine = client.machines.allocate()
            print("waiting", flush=True)
            try:
                client.machine(machine.system_id).wait_deployed()
            except KeyboardInterrupt:
                sys.exit(130)
    """
    child = subprocess.Popen(
        [sys.executable, "-c", textwrap.dedent(program)], stdout=subprocess.PIPE, text=True
    )
    assert child.stdout is not None and child.stdout.readline() == "waiting\n"
    time.sleep(0.2)
    began = time.monotonic()
    child.send_signal(signal.SIGINT)
    assert child.wait(timeout=60) == 130
    assert time.monotonic() - began < 20
    child.stdout.close()


def test_the_servers_of_a_shell_serve_until_ctrl_c() -> None:
    command = [sys.executable, "-W", "error", "-m", "palette_maas.testbed"]
    child = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
    assert child.stdout is not None
    lines = [shlex.split(child.stdout.readline()) for _ in range(6)]
    assert {line[0] for line in lines} == {"export"}
    variables = dict(line[1].split("=", 1) for line in lines)
    with maas.Client(variables["MAAS_URL"], variables["MAAS_API_KEY"]) as region:
        assert len(region.zones.list()) == 3
    with palette.Client(
        variables["PALETTE_URL"], variables["PALETTE_API_KEY"], project=variables["PALETTE_PROJECT"]
    ) as console:
        assert [gateway.metadata.name for gateway in console.gateways.list()] == ["maas-gateway"]
    child.send_signal(signal.SIGINT)
    assert child.wait(timeout=60) == 0
    child.stdout.close()


def test_other_threads_run_on_during_a_blocking_call(bed: testbed.Testbed, client: maas.Client) -> None:
    bed.inject_fault(method="GET", path="*/zones/", kind="delay", ms=2000)
    ticks: list[float] = []
    done = threading.Event()

    def tick() -> None:
        while not done.is_set():
            ticks.append(time.monotonic())
            time.sleep(0.01)

    thread = threading.Thread(target=tick)
    thread.start()
    client.zones.list()
    done.set()
    thread.join()
    assert len(ticks) > 20


def test_one_client_serves_many_threads(client: maas.Client) -> None:
    found: list[int] = []
    threads = [threading.Thread(target=lambda: found.append(len(client.zones.list()))) for _ in range(16)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert found == [3] * 16


@pytest.mark.asyncio
async def test_cancelling_a_task_ends_the_call() -> None:
    async with testbed.start() as bed:
        async with maas.AsyncClient(bed.maas_url, bed.maas_api_key, max_in_flight=1) as client:
            slow(bed)
            task = asyncio.create_task(client.zones.list())
            await asyncio.sleep(0.2)
            task.cancel()
            with pytest.raises(asyncio.CancelledError):
                await task
            # The only place in flight is free again, so the call in Rust is really gone.
            bed.clear_faults()
            assert len(await asyncio.wait_for(client.zones.list(), 30)) == 3


@pytest.mark.asyncio
async def test_wait_for_ends_the_call_and_the_loop_runs_on_meanwhile() -> None:
    async with testbed.start() as bed:
        async with maas.AsyncClient(bed.maas_url, bed.maas_api_key) as client:
            slow(bed)
            ticks = 0

            async def tick() -> None:
                nonlocal ticks
                while True:
                    ticks += 1
                    await asyncio.sleep(0.01)

            ticking = asyncio.create_task(tick())
            with pytest.raises(asyncio.TimeoutError):
                await asyncio.wait_for(client.zones.list(), 2)
            ticking.cancel()
            assert ticks > 10


@pytest.mark.asyncio
async def test_a_callback_runs_in_the_event_loop() -> None:
    async with testbed.start() as bed:
        async with maas.AsyncClient(bed.maas_url, bed.maas_api_key) as client:
            machine = await client.machines.allocate()
            threads: list[int] = []

            def look(_: palette_maas.WaitProgress) -> None:
                threads.append(threading.get_ident())
                raise LookupError

            with pytest.raises(LookupError):
                await client.machine(machine.system_id).wait_deployed(on_progress=look)
            assert threads == [threading.get_ident()]


@pytest.mark.asyncio
async def test_a_coroutine_function_is_awaited_after_each_poll() -> None:
    async with testbed.start(virtual_time=True) as bed:
        async with maas.AsyncClient(bed.maas_url, bed.maas_api_key, clock=bed.clock) as client:
            machine = client.machine(await client.machines.allocate(hostname="node01"))
            await machine.deploy()
            heard: list[str] = []

            async def tell(look: palette_maas.WaitProgress) -> None:
                heard.append(f"{look.looks} begins")
                await asyncio.sleep(0.01)
                heard.append(f"{look.looks} ends")

            with warnings.catch_warnings():
                warnings.simplefilter("error")
                await machine.wait_deployed(on_progress=tell)
                gc.collect()
            # One after another, and none after the wait.
            assert heard and heard == [f"{n} {what}" for n in range(1, len(heard) // 2 + 1) for what in ("begins", "ends")]

            async def tired(_: palette_maas.WaitProgress) -> None:
                raise LookupError

            waiting = client.machine(await client.machines.allocate(hostname="node02"))
            with pytest.raises(LookupError):
                await waiting.wait_deployed(on_progress=tired)


def test_a_blocking_call_refuses_what_it_cannot_await(bed: testbed.Testbed, client: maas.Client) -> None:
    async def tell(_: palette_maas.WaitProgress) -> None: ...

    machine = client.machine(client.machines.allocate())
    asked = len(bed.history())
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        with pytest.raises(palette_maas.InvalidInputError, match="`on_progress` is a coroutine function, which requires an `AsyncClient`"):
            machine.wait_deployed(on_progress=tell)
        assert len(bed.history()) == asked
        with pytest.raises(palette_maas.InvalidInputError, match="which a blocking call cannot await"):
            machine.wait_deployed(on_progress=lambda look: tell(look))
        gc.collect()


def test_a_coroutine_that_nobody_awaits_does_nothing(bed: testbed.Testbed) -> None:
    client = maas.AsyncClient(bed.maas_url, bed.maas_api_key)
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        client.zones.create("never")
        gc.collect()
    assert any("never awaited" in str(one.message) for one in caught)
    with maas.Client(bed.maas_url, bed.maas_api_key) as blocking:
        assert "never" not in [zone.name for zone in blocking.zones.list()]


def test_a_closed_client_refuses(bed: testbed.Testbed) -> None:
    client = maas.Client(bed.maas_url, bed.maas_api_key)
    zones = client.zones
    client.close()
    client.close()
    with pytest.raises(palette_maas.InvalidInputError, match="closed"):
        zones.list()
    assert repr(client) == "Client(closed)"


def notes(error: BaseException | None) -> str:
    """What a traceback shows beside the exception."""
    return "\n".join(getattr(error, "__notes__", []))


with_notes = pytest.mark.skipif(sys.version_info < (3, 11), reason="exceptions have no notes")


def interrupted(call: Callable[[], object], request: pytest.FixtureRequest) -> KeyboardInterrupt:
    before = signal.signal(signal.SIGINT, signal.default_int_handler)
    request.addfinalizer(lambda: signal.signal(signal.SIGINT, before))
    threading.Timer(0.5, lambda: os.kill(os.getpid(), signal.SIGINT)).start()
    with pytest.raises(KeyboardInterrupt) as caught:
        call()
    return caught.value


@with_notes
def test_ctrl_c_says_what_a_change_may_have_left(
    bed: testbed.Testbed, client: maas.Client, request: pytest.FixtureRequest
) -> None:
    bed.inject_fault(method="POST", path="*/machines/", kind="delay", ms=60_000)
    said = notes(interrupted(client.machines.allocate, request))
    assert said.startswith("OUTCOME_UNKNOWN: machine.allocate: interrupted after the request was sent")
    assert "`machines.list()`" in said and "`owner`" in said


@with_notes
def test_ctrl_c_says_which_machine_it_was_about(bed: testbed.Testbed, client: maas.Client, request: pytest.FixtureRequest) -> None:
    machine = client.machines.list(status="Ready")[0]
    bed.inject_fault(method="POST", path="*/machines/*", op="lock", kind="delay", ms=60_000)
    assert f"interrupted after the request for {machine.system_id} was sent; " in notes(interrupted(client.machine(machine).lock, request))


def test_ctrl_c_adds_nothing_to_what_only_reads(
    bed: testbed.Testbed, client: maas.Client, request: pytest.FixtureRequest
) -> None:
    slow(bed)
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        assert notes(interrupted(client.zones.list, request)) == ""


@with_notes
def test_what_a_callback_raises_says_which_steps_are_done(client: maas.Client) -> None:
    def tired(_: palette_maas.WaitProgress) -> None:
        raise LookupError("mine")

    with pytest.raises(LookupError, match="mine") as caught:
        client.machines.deploy_any(machines={}, deployment={}, on_progress=tired)
    assert "machine.deploy_any: interrupted; completed: machine.allocate, machine.deploy;" in notes(caught.value)


@with_notes
def test_the_machine_that_goes_on_deploying_is_named(client: maas.Client) -> None:
    def tired(_: palette_maas.WaitProgress) -> None:
        raise LookupError("mine")

    with pytest.raises(LookupError, match="mine") as caught:
        client.machines.deploy_any(machines={"hostname": "node03"}, deployment={}, on_progress=tired)
    machine = client.machines.find("node03")
    assert f"left behind: node03 ({machine.system_id})" in notes(caught.value)


@with_notes
@pytest.mark.asyncio
async def test_a_cancelled_deployment_names_the_machine() -> None:
    # Whenever the request is gone: while machines are chosen, taken or deployed.
    for state in ("Allocated", "Deploying"):
        async with testbed.start(paused=True) as bed:
            if state == "Allocated":
                bed.inject_fault(method="POST", path="*/machines/*/", kind="delay", ms=60_000)
            async with maas.AsyncClient(bed.maas_url, bed.maas_api_key, clock=bed.clock) as client:
                deploying = client.machines.deploy_any(machines={"min_cpu": 2}, deployment={"distro_series": "jammy"}, timeout=2400)
                request = asyncio.create_task(deploying)
                while not (left := [it for it in bed.leftovers() if state in str(it)]):
                    assert not request.done()
                    await asyncio.sleep(0.001)
                request.cancel()
                with pytest.warns(RuntimeWarning), pytest.raises(asyncio.CancelledError) as cancelled:
                    await request
                assert f"{left[0]['name']} ({left[0]['id']})" in notes(cancelled.value)


def test_an_error_of_the_call_itself_has_no_such_note(client: maas.Client) -> None:
    machine = client.machines.allocate()
    with pytest.raises(palette_maas.StateConflictError) as caught:
        client.machine(machine).lock()
    assert notes(caught.value) == ""


@with_notes
@pytest.mark.asyncio
async def test_a_cancelled_change_says_so_however_it_is_cancelled() -> None:
    async with testbed.start() as bed:
        async with maas.AsyncClient(bed.maas_url, bed.maas_api_key) as client:
            bed.inject_fault(method="POST", path="*/zones/", kind="delay", ms=60_000)
            said = "OUTCOME_UNKNOWN: zone.create: interrupted after the request was sent"

            async def create() -> None:
                await client.zones.create("one")

            task = asyncio.create_task(create())
            await until_received(bed, "one")
            task.cancel()
            with pytest.warns(RuntimeWarning, match=said) as warned, pytest.raises(asyncio.CancelledError) as cancelled:
                await task
            assert said in notes(cancelled.value)
            assert warned[0].filename == __file__
            with pytest.warns(RuntimeWarning, match=said), pytest.raises(asyncio.TimeoutError) as late:
                await asyncio.wait_for(client.zones.create("two"), 2)
            assert said in notes(late.value.__cause__)
            # In a group nobody ever sees the exception of what is cancelled because of another.
            with pytest.warns(RuntimeWarning, match=said), pytest.raises(BaseException, match="TaskGroup"):
                await grouped(client.zones.create("three"), until_received(bed, "three"))
            # Where warnings are errors the task is cancelled all the same.
            task = asyncio.create_task(client.zones.create("four"))
            await until_received(bed, "four")
            task.cancel()
            with warnings.catch_warnings(), pytest.raises(asyncio.CancelledError):
                warnings.simplefilter("error")
                await task


async def grouped(call: Any, sent: Any) -> None:
    async def fail() -> None:
        await sent
        raise LookupError

    group: Any = getattr(asyncio, "TaskGroup")()
    async with group:
        group.create_task(call)
        group.create_task(fail())


def test_a_program_that_is_stopped_prints_what_it_leaves() -> None:
    program = """
        import asyncio, signal
        signal.signal(signal.SIGINT, signal.default_int_handler)
        from palette_maas import maas, testbed
        async def main():
            async with testbed.start() as bed, maas.AsyncClient(bed.maas_url, bed.maas_api_key) as client:
                bed.inject_fault(method="POST", path="*/machines/", kind="delay", ms=60_000)
                async def announce():
                    while not any(request["method"] == "POST" for request in bed.history()):
                        await asyncio.sleep(0.01)
                    print("allocating", flush=True)
                announcing = asyncio.create_task(announce())
                await client.machines.allocate()
        asyncio.run(main())
    """
    child = subprocess.Popen(
        [sys.executable, "-c", textwrap.dedent(program)], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True
    )
    assert child.stdout is not None and child.stdout.readline() == "allocating\n"
    child.send_signal(signal.SIGINT)
    _, errors = child.communicate(timeout=60)
    assert "KeyboardInterrupt" in errors
    assert "OUTCOME_UNKNOWN: machine.allocate: interrupted after the request was sent" in errors
